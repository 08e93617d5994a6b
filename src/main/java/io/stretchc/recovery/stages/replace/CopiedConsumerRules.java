package io.stretchc.recovery.stages.replace;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.stages.replace.ReplacementRules.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds a consumer that keeps a stream from being copied by a mirror, or that its copy could not have. */
record CopiedConsumerRules(PendingReplacement pending) {
    Optional<Obstacle> findObstacle() {
        StreamReplacement replacement = pending.replacement();
        if (replacement.makesWorkQueue()) {
            return findUnfitForQueue();
        }
        return replacement.isWorkQueue() && replacement.usesMirror()
                ? findExpiringWorker().or(this::findUnfitForInterest)
                : Optional.empty();
    }

    /** In a work queue, each message has at most one consumer, which must acknowledge it. */
    private Optional<Obstacle> findUnfitForQueue() {
        var taken = new ArrayList<String>();
        for (ConsumerState consumer : PendingReplacement.findCopiedConsumers(pending.source())) {
            var settings = new StreamSettings(consumer.json());
            List<String> stated = ConsumerSpec.filtersOf(settings::get);
            List<String> filters = stated.isEmpty() ? List.of(">") : stated;
            if (!settings.get("ack_policy").asText().equals("explicit")
                    || !ConsumerStart.deliversAll(ConsumerStart.withOriginalStart(consumer.json()))
                    || filters.stream()
                            .anyMatch(filter -> taken.stream().anyMatch(other -> Subjects.overlap(filter, other)))) {
                return Optional.of(
                        new Obstacle(Messages.format("a work queue cannot have consumer `%s`", consumer.name()), """
                        Delete that consumer, or keep the retention. Each consumer needs `ack_policy: explicit`, \
                        `deliver_policy: all`, and subjects that no other has."""));
            }
            taken.addAll(filters);
        }
        return Optional.empty();
    }

    private Optional<Obstacle> findExpiringWorker() {
        return pending.source().consumers().stream()
                .filter(consumer ->
                        !consumer.durable() || new StreamSettings(consumer.json()).has("inactive_threshold"))
                .findFirst()
                .map(
                        consumer -> new Obstacle(
                                Messages.format(
                                        "its copy would consume the jobs of consumer `%s` if that expired",
                                        consumer.name()),
                                "Make that consumer durable and without `inactive_threshold`, or delete it. Its jobs stay in the queue."));
    }

    private Optional<Obstacle> findUnfitForInterest() {
        ReplacementForm result = pending.result();
        if (result.isWorkQueue() || !result.removesAcknowledged()) {
            return Optional.empty();
        }
        return PendingReplacement.findCopiedConsumers(pending.source()).stream()
                .filter(consumer -> consumer.replicas() > 0
                        && consumer.replicas() != pending.source().config().replicas())
                .findFirst()
                .map(consumer -> new Obstacle(
                        Messages.format(
                                "consumer `%s` of an interest stream needs as many replicas as the stream",
                                consumer.name()),
                        "Delete that consumer, or give it these replicas with `nats consumer edit --replicas`."));
    }
}
