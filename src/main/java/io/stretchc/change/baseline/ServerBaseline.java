package io.stretchc.change.baseline;

import io.stretchc.change.diff.ClusterChanges;
import io.stretchc.change.diff.LiveMatch;
import io.stretchc.change.diff.LiveMatch.Verdict;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.cluster.status.membership.RunningStandbys;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ObservedConfiguration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Works out which configuration each server runs, and from that, how it must change. {@code --from} is only a hint. For
 * each running server, the first of these that applies is its baseline:
 *
 * <ol>
 *   <li>The target topology, if the server's digest confirms it. The server needs no change.
 *   <li>{@code --from}, if the digest or the fingerprints confirm that.
 *   <li>The target topology, if the fingerprints confirm it.
 *   <li>An earlier Git revision of {@code --from}, if the server last loaded its configuration while that revision was
 *       current, and reports nothing that contradicts it. This finds unapplied commits even without a digest.
 *   <li>{@code --from}, if the server reports nothing that contradicts it. That proves nothing, so the server at least
 *       reloads.
 *   <li>What the server reports. If only its digest differs, the setting is unknown and the server restarts.
 * </ol>
 */
final class ServerBaseline {
    private final TopologyComparison comparison;
    private final ClusterSnapshot snapshot;
    private final ResolvedTopology target;
    private final Map<ServerName, LiveMatch> againstTarget;
    private final SortedSet<ServerName> confirmed = new TreeSet<>();
    private final SortedSet<ServerName> withKnownDigest = new TreeSet<>();
    private final SortedSet<ServerName> contradicting = new TreeSet<>();
    private final SortedMap<String, List<ServerName>> onEarlierRevision = new TreeMap<>();
    private final Map<String, Optional<Candidate>> candidatesByRevision = new HashMap<>();
    private final List<String> notices = new ArrayList<>();

    /** A topology that servers may run: how they match it, and how the target differs from it. */
    private record Candidate(Map<ServerName, LiveMatch> matches, Map<ServerName, ServerChange> changes) {}

    ServerBaseline(TopologyComparison comparison, ClusterSnapshot snapshot, ResolvedTopology target) {
        this.comparison = comparison;
        this.snapshot = snapshot;
        this.target = target;
        this.againstTarget = LiveMatch.of(comparison, snapshot, target);
        againstTarget.forEach((server, match) -> {
            if (match.isProven()) {
                confirmed.add(server);
            }
        });
    }

    /** Returns the changes of all servers, given the topology that {@code --from} names. */
    List<ServerChange> changesFromTopology(String name, ResolvedTopology from, TopologyRevisions revisions) {
        Map<ServerName, LiveMatch> againstFrom = LiveMatch.of(comparison, snapshot, from);
        var changes = new ArrayList<ServerChange>();
        for (ServerChange declared : comparison.servers(from, target)) {
            LiveMatch live = againstTarget.get(declared.name());
            changes.add(
                    live != null && wasManagedElsewhere(declared.name(), from)
                            ? live.difference()
                            : correctByTopology(declared, againstFrom.get(declared.name()), revisions));
        }
        noteMismatches(name);
        return changes;
    }

    /** After a merge of topologies, the servers of the other clusters are not new, and only their reports are known. */
    private boolean wasManagedElsewhere(ServerName name, ResolvedTopology from) {
        return target.backbone()
                .server(name)
                .filter(server -> ClusterChanges.isExternal(server.cluster(), from.backbone()))
                .isPresent();
    }

    private ServerChange correctByTopology(
            ServerChange declared, @Nullable LiveMatch claimed, TopologyRevisions revisions) {
        ServerName server = declared.name();
        LiveMatch live = againstTarget.get(server);
        if (live == null) {
            return declared;
        }
        if (live.verdict() == Verdict.CONFIRMED) {
            return live.difference();
        }
        if (claimed == null) {
            return declared; // the server has joined since, and restarts with its configuration
        }
        if (claimed.verdict() == Verdict.CONFIRMED) {
            withKnownDigest.add(server);
        }
        if (claimed.isProven()) {
            confirmed.add(server);
            return declared;
        }
        if (live.isProven()) {
            return live.difference();
        }
        Optional<ServerChange> fromEarlier = findChangeFromEarlierRevision(declared, revisions);
        if (fromEarlier.isPresent()) {
            return orReload(fromEarlier.get(), live);
        }
        if (!contradicts(claimed)) {
            return orReload(declared, live);
        }
        contradicting.add(server);
        return contradicts(live) ? live.addTo(declared) : orReload(declared, live);
    }

    /** A server that nothing identifies may not stay unchanged. */
    private static ServerChange orReload(ServerChange change, LiveMatch live) {
        return live.verdict() == Verdict.UNCONFIRMED ? live.addTo(change) : change;
    }

    private Optional<ServerChange> findChangeFromEarlierRevision(ServerChange declared, TopologyRevisions revisions) {
        ServerName server = declared.name();
        Optional<String> revision =
                snapshot.server(server).flatMap(ServerBaseline::loadTime).flatMap(revisions::findSupersededRevisionAt);
        Optional<Candidate> earlier = revision.flatMap(name -> candidatesByRevision.computeIfAbsent(
                name, key -> revisions.read(key).map(this::toCandidate)));
        if (revision.isEmpty() || earlier.isEmpty()) {
            return Optional.empty();
        }
        LiveMatch match = earlier.get().matches().get(server);
        ServerChange change = earlier.get().changes().get(server);
        if (match == null || contradicts(match) || change == null || change.equals(declared)) {
            return Optional.empty();
        }
        if (!match.isProven() && change.effect().compareTo(declared.effect()) < 0) {
            return Optional.empty(); // a load time alone is too weak a reason to plan less
        }
        if (match.verdict() == Verdict.CONFIRMED) {
            withKnownDigest.add(server);
        }
        onEarlierRevision
                .computeIfAbsent(revision.get(), key -> new ArrayList<>())
                .add(server);
        return Optional.of(change);
    }

    /** Returns when a server last loaded its configuration; empty if it did not report a valid time. */
    private static Optional<Instant> loadTime(ServerState server) {
        try {
            return Optional.ofNullable(server.live().configLoadTime())
                    .map(time -> OffsetDateTime.parse(time).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private Candidate toCandidate(ResolvedTopology revision) {
        ResolvedTopology running = RunningStandbys.withStandInsAsServers(
                ReplacementResolver.of(revision, snapshot).topology(), snapshot);
        return new Candidate(
                LiveMatch.of(comparison, snapshot, running),
                comparison.servers(running, target).stream()
                        .collect(Collectors.toMap(ServerChange::name, Function.identity())));
    }

    /** Returns the changes of all servers, given the configuration files that {@code --from} names. */
    List<ServerChange> changesFromFiles(
            PreviousConfiguration.ConfigurationFiles from, List<ServerChange> declaredChanges) {
        Map<String, ServerConf> byName = indexByName(from.files());
        var changes = new ArrayList<ServerChange>();
        for (ServerChange declared : declaredChanges) {
            changes.add(correctByFile(declared, byName.get(declared.name().text())));
        }
        noteMismatches(from.name());
        return changes;
    }

    /**
     * Returns the changes of all servers, given the files that a driver has read from their hosts.
     *
     * @param ofFiles how those files differ from the target
     * @param reported the changes that the reports of the servers show, which count for the other servers
     */
    List<ServerChange> changesFromHosts(
            List<ServerConf> files, Map<ServerName, ServerChange> ofFiles, List<ServerChange> reported) {
        Map<String, ServerConf> byName = indexByName(files);
        var changes = new ArrayList<ServerChange>();
        for (ServerChange change : reported) {
            ServerChange ofFile = ofFiles.get(change.name());
            if (ofFile == null) {
                changes.add(change);
            } else {
                changes.add(correctByFile(ofFile, byName.get(change.name().text())));
                confirmed.add(change.name());
            }
        }
        return changes;
    }

    private static Map<String, ServerConf> indexByName(List<ServerConf> files) {
        var byName = new HashMap<String, ServerConf>();
        files.forEach(file -> byName.put(file.name(), file));
        return byName;
    }

    private ServerChange correctByFile(ServerChange declared, @Nullable ServerConf file) {
        ServerName server = declared.name();
        LiveMatch live = againstTarget.get(server);
        if (live == null) {
            return declared;
        }
        if (live.verdict() == Verdict.CONFIRMED) {
            return live.difference();
        }
        Optional<String> runningDigest =
                snapshot.server(server).map(state -> state.live().configDigest());
        if (runningDigest.isPresent() && file != null && file.digest() != null) {
            if (runningDigest.get().equals(file.digest())) {
                confirmed.add(server);
                withKnownDigest.add(server);
                return declared;
            }
        } else if (file == null || snapshot.loadedFilesOf(server).equals(file.fingerprints())) {
            boolean isExplained = declared.effect() != Effect.NONE || !contradicts(live);
            return isExplained ? live.addReportedTo(declared) : live.addTo(declared);
        }
        contradicting.add(server);
        return contradicts(live) ? live.addTo(declared) : orReload(declared, live);
    }

    private boolean contradicts(LiveMatch match) {
        boolean acceptsOtherDigests = target.source().acceptsOtherConfigurations();
        return match.verdict() == Verdict.CONTRADICTED && !(acceptsOtherDigests && match.differsOnlyByDigest());
    }

    private void noteMismatches(String from) {
        onEarlierRevision.forEach((revision, servers) -> notices.add(Messages.format("""
                %s last loaded [its|their] configuration before `%s` was committed. The plan uses `%s` as the
                baseline there.""", servers, from, revision)));
        if (!contradicting.isEmpty()) {
            notices.add(Messages.format("""
                %s [is|are] not running `%s`. The plan uses the live configuration as the baseline there.""", contradicting, from));
        }
    }

    /** Returns sentences about the servers whose baseline turned out not to be {@code --from}. */
    List<String> notices() {
        return notices;
    }

    /** Returns whether a server's own report is all that is known of the configuration that it runs. */
    boolean restsOnReport(ServerName server, PreviousConfiguration previous) {
        return previous instanceof PreviousConfiguration.Unknown
                ? !confirmed.contains(server)
                : contradicting.contains(server);
    }

    /** Returns the servers that stay unchanged although only a part of their configuration could be compared. */
    List<ServerName> findUnseen(Collection<ServerChange> changes, InstalledState installed) {
        Set<ServerName> unchanged = changes.stream()
                .filter(change -> change.effect() == Effect.NONE)
                .map(ServerChange::name)
                .collect(Collectors.toSet());
        return installed.findUnseen(againstTarget).stream()
                .filter(server -> unchanged.contains(server) && !withKnownDigest.contains(server))
                .toList();
    }

    /** Says what was not compared on the servers of {@link #findUnseen}; empty without any. */
    Optional<String> describeUnchecked(List<ServerName> unseen) {
        List<ServerName> names =
                unseen.stream().filter(name -> !confirmed.contains(name)).toList();
        if (names.isEmpty()) {
            return unseen.isEmpty() ? Optional.empty() : Optional.of(Messages.format("""
                    Not checked on %s: the values of secrets, and manual edits of the compiled files that
                    [it has|they have] loaded.""", unseen));
        }
        String cause = target.source().acceptsOtherConfigurations()
                ? "The topology accepts other configurations (IV108)."
                : "The snapshot does not show which files they have loaded.";
        return Optional.of(Messages.format("""
                Not checked on %s: users, permissions, secrets and other settings that servers do not report. %s""", names, cause));
    }

    /** Returns what these servers run now, which {@code apply} checks before it replaces their configurations. */
    List<ObservedConfiguration> observedConfigurations(Collection<ServerName> servers) {
        var observed = new ArrayList<ObservedConfiguration>();
        for (ServerName name : new TreeSet<>(servers)) {
            LiveMatch match = againstTarget.get(name);
            if (match != null) {
                snapshot.server(name)
                        .ifPresent(
                                server -> observed.add(ObservedConfiguration.of(server, match.reportedDifferences())));
            }
        }
        return observed;
    }
}
