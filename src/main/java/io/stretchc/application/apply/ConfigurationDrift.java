package io.stretchc.application.apply;

import static io.stretchc.recovery.plan.ObservedConfiguration.shown;

import io.stretchc.change.diff.LiveMatch;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Quote;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.ObservedConfiguration;
import io.stretchc.recovery.plan.ObservedConfiguration.ReportedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds servers whose configuration somebody changed after the plan was created, so that applying it would overwrite
 * that change. A server may run the configuration that the plan saw, or the one that the plan gives it.
 */
final class ConfigurationDrift {
    private ConfigurationDrift() {}

    /** Describes each changed value; empty if there is none. */
    static List<String> find(
            List<ObservedConfiguration> planned,
            TopologyComparison tools,
            ClusterSnapshot seen,
            ResolvedTopology target) {
        if (planned.isEmpty()) {
            return List.of();
        }
        Map<ServerName, LiveMatch> matches = LiveMatch.of(tools, seen, target);
        var found = new ArrayList<String>();
        for (ObservedConfiguration before : planned) {
            LiveMatch now = matches.get(before.server());
            if (now != null && !runsTarget(now)) {
                List<String> values = changedValues(before, now);
                found.addAll(
                        values.isEmpty() ? changedDigest(before, seen).stream().toList() : values);
            }
        }
        return found;
    }

    /** A plan lets a server keep tags that streams still need, so tags alone are no difference. */
    private static boolean runsTarget(LiveMatch match) {
        return !match.differsOnlyByDigest()
                && match.reportedDifferences().stream().allMatch(ConfigurationDrift::isTags);
    }

    private static boolean isTags(SettingChange change) {
        return change.kind().equals("server_tags");
    }

    private static List<String> changedValues(ObservedConfiguration before, LiveMatch now) {
        return now.reportedDifferences().stream()
                .filter(change -> !isTags(change))
                .map(ReportedChange::of)
                .filter(change -> !before.changes().contains(change))
                .map(change -> Quote.text(
                        "`%s` of server `%s` is now %s, and the plan expects %s",
                        change.setting(), before.server(), shown(change.before()), shown(expected(before, change))))
                .toList();
    }

    /** The value that the plan saw. A setting that the plan does not change had its target value. */
    private static String expected(ObservedConfiguration before, ReportedChange current) {
        return before.changes().stream()
                .filter(change -> change.setting().equals(current.setting()))
                .map(ReportedChange::before)
                .findFirst()
                .orElse(current.after());
    }

    private static Optional<String> changedDigest(ObservedConfiguration before, ClusterSnapshot seen) {
        return seen.server(before.server())
                .map(server -> server.now().configDigest())
                .filter(digest -> !before.digest().isEmpty() && !digest.equals(before.digest()))
                .map(digest -> Quote.text("""
                        server `%s` has loaded a configuration with another digest, so a setting that it does not report
                        has changed, such as a user or a permission""", before.server()));
    }
}
