package io.stretchc.recovery.plan.maintenance;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.plan.warning.VersionWarning;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Rollbacks;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Upgrades;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says what speaks against a rollback, and what the operator must know about one.
 *
 * @param newest the newest version that runs
 * @param target an older version
 */
record RollbackChecks(PlanningContext context, ServerVersion newest, ServerVersion target) {
    private static final String SOURCE_SNAPSHOTS_FLAG = "js_snapshot_sources";

    List<Refusal> findRefusals() {
        if (!Rollbacks.isPossible(newest, target)) {
            return List.of(refuseDistance());
        }
        return Stream.of(checkSourceSnapshots(), checkConnectedClusters())
                .flatMap(Optional::stream)
                .toList();
    }

    private Refusal refuseDistance() {
        ServerVersion furthest = Rollbacks.furthestFrom(newest);
        if (furthest.equals(newest)) {
            return Refusal.of(Reason.DOWNGRADE, """
                    Servers cannot be rolled back from nats-server %s to %s. No older minor version is known to read
                    their stores.

                    Choose a version of %s.%s, or restore backups into a new cluster.""", newest, target, newest.major(), newest.minor());
        }
        return Refusal.of(
                Reason.DOWNGRADE,
                """
                Servers cannot be rolled back from nats-server %s to %s in one plan. Only the previous minor version is
                known to read their stores and Raft logs.

                Roll back to %s first: %s.""",
                newest,
                target,
                furthest,
                SuggestedCommands.plan("--upgrade-to", List.of(furthest)));
    }

    private Optional<Refusal> checkSourceSnapshots() {
        List<ServerModel> flagged = context.cluster().servers().stream()
                .filter(server -> server.extra().block("feature_flags").list(SOURCE_SNAPSHOTS_FLAG).stream()
                        .anyMatch(flag -> !flag.equals(new Setting.Literal("false"))))
                .toList();
        if (flagged.isEmpty() || !isLost(ServerFact.SOURCE_SNAPSHOTS_UNDERSTOOD)) {
            return Optional.empty();
        }
        return Optional.of(
                Refusal.of(Reason.DOWNGRADE, """
                Streams with sources would lose replicas. With the feature flag `%s`, %s [writes|write] Raft snapshots
                that nats-server %s rejects.

                Remove the flag from the topology. The plan then turns it off before the rollback.""", SOURCE_SNAPSHOTS_FLAG, ServerModel.names(flagged), target));
    }

    /** The plan does not restart the servers of connected clusters, with which it shares the meta group. */
    private Optional<Refusal> checkConnectedClusters() {
        return context.snapshot().servers().stream()
                .filter(server -> !context.isRunning(server.name())
                        && context.snapshot().meta().hasMember(server.peer()))
                .flatMap(server -> Upgrades.describeIncompatibility(target, server.version()).stream()
                        .map(harm -> Refusal.of(Reason.DOWNGRADE, """
                                nats-server %s cannot share the meta group with server `%s` of cluster `%s`: %s.

                                Roll that cluster back first.""", target, server.name(), server.cluster(), harm)))
                .findFirst();
    }

    /**
     * Returns the streams in which a deleted subject can get an earlier message back. Only the index of a stream says
     * which messages its limit for each subject has removed.
     */
    private List<StreamId> findStreamsThatMayReviveMessages() {
        if (!Rollbacks.rebuildsIndexes(newest, target)) {
            return List.of();
        }
        return context.streamIds(stream -> !stream.state().config().isMemoryStorage()
                && settingOf(stream, "max_msgs_per_subject").asLong() > 0);
    }

    private static JsonNode settingOf(StreamAssessment stream, String name) {
        return JsonText.parseOrMissing(stream.state().config().json()).path(name);
    }

    List<PlanWarning> findWarnings() {
        var warnings = new ArrayList<PlanWarning>();
        warnings.add(new VersionWarning.RollbackKeepsConfiguration(target));
        List<StreamId> reviving = findStreamsThatMayReviveMessages();
        if (!reviving.isEmpty()) {
            warnings.add(new VersionWarning.OverwrittenMessagesMayReturn(reviving, target));
        }
        if (isLost(ServerFact.CONSUMERS_CAN_BE_RESET)) {
            warnings.add(new VersionWarning.ResetCrashesOlderServers(target));
        }
        List<StreamId> scheduling = context.streamIds(
                stream -> settingOf(stream, "allow_msg_schedules").asBoolean());
        if (isLost(ServerFact.SCHEDULES_REPEAT) && !scheduling.isEmpty()) {
            warnings.add(new VersionWarning.RepeatingSchedulesStop(scheduling, target));
        }
        if (isLost(ServerFact.ARCHIVES_BY_MESSAGE)) {
            warnings.add(new VersionWarning.BackupsUnreadable(newest, target));
        }
        return warnings;
    }

    private boolean isLost(ServerFact fact) {
        return fact.isTrueFor(newest) && !fact.isTrueFor(target);
    }
}
