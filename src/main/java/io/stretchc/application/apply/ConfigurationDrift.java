package io.stretchc.application.apply;

import static io.stretchc.recovery.plan.ObservedConfiguration.formatValue;

import io.stretchc.change.diff.LiveMatch;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ObservedConfiguration;
import io.stretchc.recovery.plan.ObservedConfiguration.ReportedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds servers whose configuration somebody changed after the plan was created, so that applying it would overwrite
 * that change. A server may run the configuration that the plan saw, or the one that the plan gives it.
 *
 * @param matches how each running server matches the topology of the plan
 * @param configuredEarlier the servers that a run without a journal has evidently configured
 */
record ConfigurationDrift(
        ClusterSnapshot snapshot, Map<ServerName, LiveMatch> matches, Set<ServerName> configuredEarlier) {
    /** Describes each changed value; empty if there is none. */
    List<String> findChanges(List<ObservedConfiguration> planned) {
        var changes = new ArrayList<String>();
        for (ObservedConfiguration before : planned) {
            LiveMatch match = matches.get(before.server());
            if (match != null && !runsTarget(before.server(), match)) {
                List<String> values = changedValues(before, match);
                changes.addAll(
                        values.isEmpty() ? changedDigest(before, match).stream().toList() : values);
            }
        }
        return changes;
    }

    /** A plan lets a server keep tags that streams still need, so tags alone are no difference. */
    private boolean runsTarget(ServerName server, LiveMatch match) {
        boolean looksLikeTarget = !match.differsOnlyByDigest()
                && match.reportedDifferences().stream().allMatch(ConfigurationDrift::isTags);
        return match.isProven() || (looksLikeTarget && configuredEarlier.contains(server));
    }

    private static boolean isTags(SettingChange change) {
        return change.kind().equals("server_tags");
    }

    private static List<String> changedValues(ObservedConfiguration before, LiveMatch match) {
        return match.reportedDifferences().stream()
                .filter(change -> !isTags(change))
                .map(ReportedChange::of)
                .filter(change -> !before.changes().contains(change))
                .map(change -> Messages.format(
                        "`%s` of server `%s` is now %s, but the plan expects %s",
                        change.setting(),
                        before.server(),
                        formatValue(change.before()),
                        formatValue(expectedValue(before, change))))
                .toList();
    }

    /** Returns the value that the plan saw. A setting that the plan does not change had its target value. */
    private static String expectedValue(ObservedConfiguration before, ReportedChange current) {
        return before.changes().stream()
                .filter(change -> change.setting().equals(current.setting()))
                .map(ReportedChange::before)
                .findFirst()
                .orElse(current.after());
    }

    private Optional<String> changedDigest(ObservedConfiguration before, LiveMatch match) {
        String cause = match.verdict() == LiveMatch.Verdict.UNCONFIRMED
                ? " (to compare it with the plan, set every environment variable that the configuration uses)"
                : ": a setting that servers do not report has changed, such as a user or a permission";
        return snapshot.server(before.server())
                .map(server -> server.live().configDigest())
                .filter(digest -> !before.digest().isEmpty() && !digest.equals(before.digest()))
                .map(digest ->
                        "server " + Messages.quote(before.server()) + " has a different configuration digest" + cause);
    }
}
