package io.stretchc.change.baseline;

import io.stretchc.change.diff.LiveMatch;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.checks.UnseenSettings;
import io.stretchc.cluster.status.membership.RunningStandbys;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Refuses a change that may give servers other route credentials outside their stages, which would partition them. Servers do
 * not report these credentials.
 */
public final class UnstagedRouteCredentials {
    private final TopologyComparison comparison;
    private final ClusterSnapshot snapshot;
    private final ResolvedTopology target;
    private final InstalledState installed;

    /** Creates the check for a cluster as it is before the first stage. */
    public UnstagedRouteCredentials(
            TopologyComparison comparison,
            ClusterSnapshot snapshot,
            ResolvedTopology target,
            InstalledState installed) {
        this.comparison = comparison;
        this.snapshot = snapshot;
        this.target = RunningStandbys.withStandInsAsServers(target, snapshot);
        this.installed = installed;
    }

    /** Refuses to give only some servers a new value of the password that others need too. */
    public Optional<Refusal> refusePartialChange(List<ServerName> restarted) {
        return findVariable().flatMap(variable -> {
            List<ServerName> affected = installed.secretChanges().entrySet().stream()
                    .filter(server -> server.getValue().stream()
                            .anyMatch(found -> found.change().kind().equals(SettingChange.nameOfVariable(variable))))
                    .map(Map.Entry::getKey)
                    .toList();
            return affected.size() > 1 && restarted.stream().anyMatch(affected::contains)
                    ? Optional.of(Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                            The selected server would be partitioned: `%s` has a new route password, which needs stages.

                            Run `stretchc plan TOPOLOGY` without `--target`.""", variable))
                    : Optional.empty();
        });
    }

    /** Refuses if servers have loaded other files, of which neither a driver nor the previous configuration knows. */
    public Optional<Refusal> refuseOtherFiles(PreviousConfiguration previous) {
        List<ServerName> unread = findUnreadServers();
        if (unread.isEmpty()) {
            return Optional.empty();
        }
        // The fingerprint of a server's own file covers the route user and the name of the variable.
        Map<ServerName, String> texts = comparison.compiler().texts(target.backbone());
        List<ServerName> different = unread.stream()
                .filter(name -> snapshot.loadedFilesOf(name)
                        .partsDifferingFrom(Fingerprints.inText(texts.getOrDefault(name, "")))
                        .contains(Fingerprints.Part.SERVER))
                .toList();
        List<ServerName> unknown = different.isEmpty() ? different : selectUnexplained(different, previous);
        if (unknown.size() < 2) {
            return Optional.empty();
        }
        return Optional.of(Refusal.of(Refusal.Reason.PRECONDITION_UNMET, """
                The change could partition the cluster: it may have new route credentials, which need stages. %s
                have loaded other files than the compiled ones, and do not report these credentials.

                Pass the topology that the servers run: `stretchc plan --from OLD TOPOLOGY`.""", unknown));
    }

    /** Refuses if servers have the files of this or the previous topology, but another value of some variable. */
    public Optional<Refusal> refuseOtherValues(PreviousConfiguration previous) {
        List<ServerName> unread = findUnreadServers();
        if (unread.isEmpty()) {
            return Optional.empty();
        }
        var different = new TreeSet<>(selectWithOtherValues(unread, target));
        if (previous instanceof PreviousConfiguration.ClaimedTopology claimed
                && findVariable(asItRuns(claimed)).equals(findVariable())) {
            different.addAll(selectWithOtherValues(unread, asItRuns(claimed)));
        }
        if (different.size() < 2) {
            return Optional.empty();
        }
        return Optional.of(Refusal.of(
                Refusal.Reason.PRECONDITION_UNMET,
                """
                The change could partition the cluster: `%s` may have a new route password, which needs stages.
                Only the digests of %s differ, and they do not show which value does.

                Put a new route password into a new variable. If it is unchanged, run `stretchc plan --restart
                TOPOLOGY`, or copy the files of the hosts and set %s.""",
                findVariable().orElseThrow(),
                different,
                UnseenSettings.COPIES_VARIABLE));
    }

    private List<ServerName> selectWithOtherValues(List<ServerName> servers, ResolvedTopology topology) {
        Map<ServerName, LiveMatch> matches = LiveMatch.of(comparison, snapshot, topology);
        String accounts = comparison.compiler().accounts(topology.backbone()).text();
        Map<ServerName, String> texts = comparison.compiler().texts(topology.backbone());
        return servers.stream()
                .filter(name -> matches.containsKey(name) && matches.get(name).differsOnlyByDigest())
                .filter(name -> snapshot.loadedFilesOf(name)
                        .identify(Fingerprints.inTexts(texts.getOrDefault(name, ""), accounts)))
                .toList();
    }

    private ResolvedTopology asItRuns(PreviousConfiguration.ClaimedTopology claimed) {
        return ClusterDifferences.asItRuns(claimed.topology(), snapshot);
    }

    private Optional<String> findVariable() {
        return findVariable(target);
    }

    private static Optional<String> findVariable(ResolvedTopology topology) {
        return topology.backbone().servers().stream()
                .flatMap(server -> RouteAuthorization.findPasswordVariable(server).stream())
                .findFirst();
    }

    /** Returns the running servers with a route password whose loaded files no driver has read. */
    private List<ServerName> findUnreadServers() {
        if (findVariable().isEmpty() || target.source().lifecycle().managesHosts()) {
            return List.of();
        }
        return ServerModel.names(target.backbone().servers()).stream()
                .filter(name ->
                        snapshot.server(name).isPresent() && !installed.loaded().containsKey(name))
                .toList();
    }

    private List<ServerName> selectUnexplained(List<ServerName> servers, PreviousConfiguration previous) {
        var baseline = new ServerBaseline(comparison, snapshot, target);
        if (previous instanceof PreviousConfiguration.ClaimedTopology claimed) {
            var unused = baseline.changesFromTopology(claimed.name(), asItRuns(claimed), claimed.revisions());
        } else if (previous instanceof PreviousConfiguration.ConfigurationFiles files) {
            var unused = baseline.changesFromFiles(
                    files, comparison.of(files.files(), target).servers());
        }
        return servers.stream()
                .filter(name -> baseline.restsOnReport(name, previous))
                .toList();
    }
}
