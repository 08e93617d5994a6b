package io.stretchc.recovery.mirroring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.platform.json.JsonText;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A durable consumer in one site.
 *
 * @param config its configuration, as JSON
 * @param ackFloor the stream sequence up to which it has acknowledged every message; empty without a leader
 */
public record SiteConsumer(String name, String config, OptionalLong ackFloor) {

    /** The end of the pause of a consumer whose site is not the primary. It tells that pause from any other. */
    static final Instant STANDBY_PAUSE = Instant.parse("2200-01-01T00:00:00Z");

    static SiteConsumer of(ConsumerState consumer) {
        ConsumerState.Live live = consumer.live();
        return new SiteConsumer(
                consumer.name(),
                consumer.json(),
                live == null ? OptionalLong.empty() : OptionalLong.of(ackFloorOf(live)));
    }

    /** A consumer that starts late may report no ack floor until its first acknowledgement. */
    private static long ackFloorOf(ConsumerState.Live live) {
        return live.ackPending() == 0 && live.deliveredConsumerSequence() == 0
                ? Math.max(live.ackFloor(), live.delivered())
                : live.ackFloor();
    }

    /** Returns this consumer with a start that nats-server can reset it to, in place of its own deliver policy. */
    SiteConsumer startingAt(long sequence) {
        ObjectNode changed = ParsedConsumerConfig.parse(config).toTree();
        changed.put("deliver_policy", "by_start_sequence").put("opt_start_seq", sequence);
        return new SiteConsumer(name, JsonText.toLine(changed), ackFloor);
    }

    /** Returns whether a copy of it can have the same {@code deliver_policy}. */
    public boolean canBeReset() {
        return ConsumerSpec.canBeReset(deliverPolicy());
    }

    boolean deliversAll() {
        return deliverPolicy().equals("all");
    }

    private String deliverPolicy() {
        return setting("deliver_policy").asText("all");
    }

    long startSequence() {
        return setting("opt_start_seq").asLong();
    }

    boolean isPausedAt(Instant now) {
        return pauseEnd().filter(now::isBefore).isPresent();
    }

    /** Returns whether it is paused only because its site is not the primary. */
    public boolean isPausedAsStandby() {
        return pauseEnd().filter(STANDBY_PAUSE::equals).isPresent();
    }

    /** Returns the configuration with the pause of a standby. A pause that an operator has set stays as it is. */
    String configAsStandby(Instant now) {
        return isPausedAt(now) ? config : configPausedUntil(STANDBY_PAUSE.toString());
    }

    /** Returns the configuration with another pause; an empty time means none. */
    String configPausedUntil(String time) {
        ObjectNode changed = ParsedConsumerConfig.parse(config).toTree();
        return JsonText.toLine(
                time.isEmpty()
                        ? changed.without(ConsumerEdit.PAUSE_UNTIL)
                        : changed.put(ConsumerEdit.PAUSE_UNTIL, time));
    }

    private Optional<Instant> pauseEnd() {
        return ApiValues.parseTime(setting(ConsumerEdit.PAUSE_UNTIL).asText());
    }

    private JsonNode setting(String name) {
        return JsonText.parseOrMissing(config).path(name);
    }
}
