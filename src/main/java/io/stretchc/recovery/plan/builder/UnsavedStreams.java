package io.stretchc.recovery.plan.builder;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.EmptyLeaderRisk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the streams that take an {@link EmptyLeaderRisk}, and that {@code apply} cannot back up before. Without the account's
 * credentials, the plan backs up the store instead, unless that would delay a failover. The others are data at risk.
 */
record UnsavedStreams(PlanningContext context, Scenario scenario, PlanBuilder builder) {
    /** Inserts the store backup before the stream steps among which the first such step is. */
    void insertStoreBackup() {
        List<Step> steps = builder.sequence().steps();
        Map<StreamId, Step> risky = EmptyLeaderRisk.findSteps(steps, context.snapshot(), context.version());
        List<StreamAssessment> streams =
                find(risky).filter(stream -> !isInMemory(stream)).toList();
        if (streams.isEmpty() || scenario.lost() != null) {
            return;
        }
        Set<Step> needingBackup =
                streams.stream().map(stream -> risky.get(stream.id())).collect(Collectors.toSet());
        Step position = steps.stream()
                .takeWhile(step -> !needingBackup.contains(step))
                .filter(step -> step.action().stream() == null)
                .reduce((earlier, later) -> later)
                .orElse(null);
        List<ServerName> holders = streams.stream()
                .flatMap(stream -> stream.holders().stream())
                .distinct()
                .sorted()
                .toList();
        builder.sequence().insertAfterEach(step -> {
            if (step.equals(position)) {
                builder.cluster()
                        .copyStores(holders)
                        .addWithReason("These stores have the only replicas of streams that move, and a backup of a"
                                + " stream needs its account's credentials.");
            }
        });
    }

    List<LossEntry> findLosses() {
        return find(EmptyLeaderRisk.findSteps(builder.sequence().steps(), context.snapshot(), context.version()))
                .map(stream ->
                        LossReport.entry(stream, LossEntry.Impact.SINGLE_UNSAVED, stream.holders(), explain(stream)))
                .toList();
    }

    private Stream<StreamAssessment> find(Map<StreamId, Step> risky) {
        Set<ServerName> copied = builder.sequence().steps().stream()
                .flatMap(step -> step.action().serversToCopy().stream())
                .collect(Collectors.toSet());
        return context.streams(stream -> risky.containsKey(stream.id()) && stream.lastSequence() > 0)
                .filter(stream -> isInMemory(stream)
                        || !(context.hasCredentialsFor(stream.id()) || copied.containsAll(stream.holders())));
    }

    private static boolean isInMemory(StreamAssessment stream) {
        return stream.state().config().isMemoryStorage();
    }

    private String explain(StreamAssessment stream) {
        return Messages.format(
                """
                All messages are lost if the server of the only replica stalls as the stream gets a second peer, and `apply` is
                killed or cut off in the same seconds. On nats-server %s, the empty peer is then elected. The stream cannot be
                saved before, because %s.""",
                context.version(),
                isInMemory(stream) ? "it uses memory storage" : "that needs its account's credentials");
    }
}
