package io.stretchc.recovery.run.session;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.compiler.compile.OriginalStart;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.ConsumerPosition;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Compares a consumer with the position that it had before its replicas changed. */
record PositionComparison(ConsumerPosition before, StreamState stream, ConsumerState consumer) {
    /** The deliver policies with a fixed start. A server resets only consumers that have one of them. */
    private static final Set<String> FIXED_STARTS = Set.of("", "all", "by_start_sequence", "by_start_time");

    /** Returns the present position of a consumer; empty if it has acknowledged nothing, or no replica reports it. */
    static Optional<ConsumerPosition> readPosition(ConsumerState consumer, ClusterSnapshot snapshot) {
        ConsumerState.Live live = consumer.live();
        long ackFloor = live != null
                ? live.ackFloor()
                : consumer.replicaPositions().stream()
                        .mapToLong(ConsumerState.ReplicaPosition::ackFloor)
                        .reduce(0, Math::max);
        // Any server can become the meta leader, whose clock dates a new consumer.
        Optional<Instant> earliestClock = snapshot.servers().stream()
                .flatMap(server -> server.time().stream())
                .min(Comparator.naturalOrder());
        Instant existedAt = Stream.concat(earliestClock.stream(), Stream.ofNullable(consumer.created()))
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        boolean hasOnlySkipped = live != null
                && live.ackFloorConsumer() == 0
                && consumer.parsedConfig().isFiltered();
        return ackFloor == 0 || hasOnlySkipped
                ? Optional.empty()
                : Optional.of(new ConsumerPosition(
                        consumer.name(), ackFloor, live == null ? 0 : live.ackFloorConsumer(), existedAt, null));
    }

    /** Returns empty if the consumer was deleted, even if it was created again. */
    static Optional<PositionComparison> of(ConsumerPosition before, StreamState stream) {
        return stream.consumer(before.consumer())
                .filter(consumer ->
                        consumer.created() == null || !consumer.created().isAfter(before.existedAt()))
                .map(consumer -> new PositionComparison(before, stream, consumer));
    }

    StreamId streamId() {
        return StreamId.of(stream);
    }

    boolean isKept() {
        return before.fellTo() == null && !isUnknown() && !isLost();
    }

    boolean isUnknown() {
        return consumer.live() == null;
    }

    /** Returns whether the consumer repeats messages, or has started anew at the end of its stream and so skips some. */
    boolean isLost() {
        ConsumerState.Live live = consumer.live();
        if (live == null) {
            return false;
        }
        long firstSequence = stream.replicaOn(stream.live().leader())
                .map(StreamState.Replica::firstSequence)
                .orElse(0L);
        // An ack floor that has passed only messages for others can differ between replicas.
        boolean lacksAcknowledgements = before.deliveries() == 0 || live.ackFloorConsumer() < before.deliveries();
        boolean repeatsMessages =
                live.ackFloor() < before.ackFloor() && firstSequence <= before.ackFloor() && lacksAcknowledgements;
        return repeatsMessages || (!hasFixedStart() && live.deliveredConsumerSequence() < before.deliveries());
    }

    long ackFloor() {
        return Objects.requireNonNull(consumer.live()).ackFloor();
    }

    private boolean hasFixedStart() {
        return FIXED_STARTS.contains(
                consumer.parsedConfig().toTree().path("deliver_policy").asText());
    }

    /** Beyond the end of its stream, a reset would make the consumer skip new messages. */
    boolean canBeReset(ClusterSnapshot snapshot) {
        return snapshot.oldestVersion()
                        .filter(ServerFact.CONSUMERS_CAN_BE_RESET::isTrueFor)
                        .isPresent()
                && hasFixedStart()
                && stream.maxOverReplicas(StreamState.Replica::lastSequence) >= before.ackFloor();
    }

    /** Returns the impact, the cause and the way out of a position that is not kept. */
    String describe(CliCommands cli) {
        String floor = String.valueOf(before.ackFloor());
        if (isUnknown()) {
            return Messages.format("""
                    Consumer `%s` has no leader, so it is unknown whether it has kept its ack floor of %s.""", consumer.name(), floor);
        }
        String loss = Messages.format(
                """
                Consumer `%s` has lost its position with its former replicas, and repeats or skips messages: its ack floor went from %s
                to %s.""", consumer.name(), floor, String.valueOf(Objects.requireNonNullElse(before.fellTo(), ackFloor())));
        return isLost()
                ? loss
                        + " To continue where it was, recreate it with the following commands, and run this command again: "
                        + String.join(" && ", formatRecreation(cli))
                : loss + " It has passed its former position since. Check its application, and run this command again.";
    }

    /** An interest stream discards the messages that no consumer waits for, so a copy of the consumer keeps them meanwhile. */
    private List<String> formatRecreation(CliCommands cli) {
        ObjectNode config = ParsedConsumerConfig.parse(JsonRedaction.redact(consumer.json()))
                .toTree();
        JsonRedaction.removePlaceholders(config);
        OriginalStart.startAt(config, before.ackFloor() + 1);
        var commands = new ArrayList<>(List.of(
                cli.forConsumer(streamId(), consumer.name(), "rm -f"),
                cli.createConsumer(streamId(), consumer.name(), JsonText.toLine(config))));
        if (stream.config().hasInterestRetention()) {
            String copy = consumer.name() + "_copy";
            config.retain("deliver_policy", "opt_start_seq", "filter_subject", "filter_subjects")
                    .put("durable_name", copy)
                    .put("ack_policy", "explicit");
            commands.add(0, cli.createConsumer(streamId(), copy, JsonText.toLine(config)));
            commands.add(cli.forConsumer(streamId(), copy, "rm -f"));
        }
        return commands;
    }
}
