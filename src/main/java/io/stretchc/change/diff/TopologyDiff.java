package io.stretchc.change.diff;

import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a change of the topology means for servers, accounts, streams and fault tolerance.
 *
 * @param cluster the name of the cluster after the change
 * @param runningVersion the version that runs before the change; null if it is unknown
 * @param servers all servers, including those of leaf clusters
 * @param changedStandbys the number of configurations of standby servers that differ
 * @param accounts the changed settings of accounts, by cluster
 * @param streams the streams that change
 * @param undeclaredStreams the running streams that the topology does not mention, which are no difference
 * @param lifecycle the changed keys of {@code lifecycle}
 * @param before what the cluster survives before the change
 * @param after what it survives after the change
 */
public record TopologyDiff(
        String cluster,
        @Nullable ServerVersion runningVersion,
        List<ServerChange> servers,
        int changedStandbys,
        List<Accounts> accounts,
        List<StreamChange> streams,
        List<String> undeclaredStreams,
        List<LifecycleChange> lifecycle,
        SurvivalTable before,
        SurvivalTable after,
        List<Warning> warnings,
        StandbySurvival standby) {

    /** Creates the difference for a topology with one cluster. */
    public TopologyDiff(
            String cluster,
            @Nullable ServerVersion runningVersion,
            List<ServerChange> servers,
            int changedStandbys,
            List<Accounts> accounts,
            List<StreamChange> streams,
            List<String> undeclaredStreams,
            List<LifecycleChange> lifecycle,
            SurvivalTable before,
            SurvivalTable after,
            List<Warning> warnings) {
        this(
                cluster,
                runningVersion,
                servers,
                changedStandbys,
                accounts,
                streams,
                undeclaredStreams,
                lifecycle,
                before,
                after,
                warnings,
                new StandbySurvival(null, null));
    }

    /** What the standby of mirrored clusters survives; null for a topology with one cluster. */
    public record StandbySurvival(
            @Nullable SurvivalTable before, @Nullable SurvivalTable after) {}

    /** Returns what each cluster survives before the change, the primary first. */
    public List<SurvivalTable> tablesBefore() {
        return Stream.concat(Stream.of(before), Stream.ofNullable(standby.before()))
                .toList();
    }

    /** Returns what each cluster survives after the change. */
    public List<SurvivalTable> tablesAfter() {
        return Stream.concat(Stream.of(after), Stream.ofNullable(standby.after()))
                .toList();
    }

    /**
     * The changed settings of the accounts of one cluster.
     *
     * @param permissions the old and new values of those settings that grant or deny access to subjects
     */
    public record Accounts(
            String cluster, List<ServerChange.ClassifiedChange> settings, List<PermissionChange> permissions) {
        /** Returns the changed settings without those that {@link #permissions} has with complete values. */
        public List<SettingChange> settingsBesidesPermissions() {
            return settings.stream()
                    .map(ServerChange.ClassifiedChange::change)
                    .filter(change -> permissions.isEmpty() || !PermissionComparison.covers(change))
                    .toList();
        }
    }

    /** Adds a warning for each finding that the topology did not have before. */
    public TopologyDiff with(List<Diagnostic> findings, List<Diagnostic> previousFindings) {
        Set<String> known =
                previousFindings.stream().map(TopologyDiff::identify).collect(Collectors.toSet());
        return with(
                servers,
                findings.stream().filter(f -> !known.contains(identify(f))).map(f -> new SettingWarning.NewFinding(f)));
    }

    /** The finding that counts the streams without a quorum reads differently with each stream. The fault tolerance shows those. */
    private static String identify(Diagnostic finding) {
        return finding.code() + (finding.code() == Code.PL116 ? "" : finding.message());
    }

    /** Leaves out unreachable servers, which cannot be compared, and warns of them. */
    public TopologyDiff withoutUnreachable(List<ServerName> unreachable) {
        if (unreachable.isEmpty()) {
            return this;
        }
        List<ServerChange> others =
                servers.stream().filter(s -> !unreachable.contains(s.name())).toList();
        return with(others, Stream.of(new MembershipWarning.ServersUnreachable(unreachable)));
    }

    /** Adds that hosts have not installed, adopted or fenced these servers as the topology requires. */
    public TopologyDiff withUnpreparedHosts(List<ServerLocation> unprepared) {
        return unprepared.isEmpty()
                ? this
                : with(servers, Stream.of(new MembershipWarning.HostsUnprepared(unprepared)));
    }

    /**
     * Returns this difference with what the hosts add to it.
     *
     * @param fullyCompared the servers whose configuration files were read
     */
    public TopologyDiff withInspectedServers(List<ServerChange> changes, Set<ServerName> fullyCompared) {
        var remaining = new ArrayList<Warning>();
        for (Warning warning : warnings) {
            if (warning instanceof IncompleteComparison.PartlyCompared partly) {
                List<ServerName> others = partly.servers().stream()
                        .filter(server -> !fullyCompared.contains(server))
                        .toList();
                if (!others.isEmpty()) {
                    remaining.add(new IncompleteComparison.PartlyCompared(others));
                }
            } else {
                remaining.add(warning);
            }
        }
        return new TopologyDiff(
                cluster,
                runningVersion,
                changes,
                changedStandbys,
                accounts,
                streams,
                undeclaredStreams,
                lifecycle,
                before,
                after,
                List.copyOf(remaining),
                standby);
    }

    TopologyDiff withWarnings(List<Warning> additional) {
        return with(servers, additional.stream());
    }

    private TopologyDiff with(List<ServerChange> others, Stream<Warning> additionalWarnings) {
        List<Warning> all = Stream.concat(warnings.stream(), additionalWarnings).toList();
        return new TopologyDiff(
                cluster,
                runningVersion,
                others,
                changedStandbys,
                accounts,
                streams,
                undeclaredStreams,
                lifecycle,
                before,
                after,
                all,
                standby);
    }

    /** Returns the warnings about files and variables, which matter even if nothing differs. */
    public List<String> configurationProblems() {
        return warnings.stream()
                .filter(w -> w.kind() == Warning.Kind.VARIABLE || w.kind() == Warning.Kind.FILES)
                .map(Warning::text)
                .toList();
    }

    /** Returns the warnings of one severity. */
    public List<Warning> warnings(Severity severity) {
        return warnings.stream().filter(w -> w.severity() == severity).toList();
    }

    /** Returns whether a reviewer has anything to read, even if the cluster itself does not change. */
    public boolean needsReview() {
        return hasDifferences()
                || !lifecycle.isEmpty()
                || !warnings(Severity.ERROR).isEmpty();
    }

    /** Returns whether servers, accounts or streams must change. */
    public boolean hasDifferences() {
        return changedStandbys > 0
                || !accounts.isEmpty()
                || !streams.isEmpty()
                || warnings.stream().anyMatch(w -> w.kind().isDifference())
                || servers.stream().anyMatch(s -> s.effect() != ServerChange.Effect.NONE);
    }
}
