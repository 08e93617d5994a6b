package io.stretchc.recovery.mirroring.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.platform.json.JsonText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A durable consumer in one site.
 *
 * @param config its configuration, as JSON
 * @param ackFloor the stream sequence up to which it has acknowledged every message; empty without a leader
 * @param ackedAboveFloor an upper bound for the later messages that it has acknowledged, and that a copy delivers again
 * @param created null if no server reports it
 */
public record SiteConsumer(
        String name,
        String config,
        OptionalLong ackFloor,
        long ackedAboveFloor,
        boolean hasUnfinishedMessages,
        @Nullable Instant created) {

    /** The end of the pause of a consumer whose site is not the primary. It tells that pause from any other. */
    public static final Instant STANDBY_PAUSE = Instant.parse("2200-01-01T00:00:00Z");

    private static final String INACTIVE_THRESHOLD = "inactive_threshold";
    private static final String METADATA = "metadata";

    /** The keys in the metadata of a copy that have the values of its original, until it opens. */
    private static final String SAVED_THRESHOLD = "stretchc.original_inactive_threshold";

    private static final String SAVED_PAUSE = "stretchc.original_pause_until";

    private static final String SAVED_POLICY = "stretchc.original_deliver_policy";

    /** Creates a consumer that has acknowledged its messages in order. */
    public SiteConsumer(String name, String config, OptionalLong ackFloor) {
        this(name, config, ackFloor, 0, /* hasUnfinishedMessages= */ false, null);
    }

    public static SiteConsumer of(ConsumerState consumer) {
        ConsumerState.Live live = consumer.live();
        return live == null
                ? new SiteConsumer(consumer.name(), consumer.json(), OptionalLong.empty())
                : new SiteConsumer(
                        consumer.name(),
                        consumer.json(),
                        OptionalLong.of(ackFloorOf(live, consumer.json())),
                        countAckedAboveFloor(live),
                        live.pending() + live.ackPending() > 0,
                        consumer.created());
    }

    /** Stream sequences also count filtered and deleted messages, and consumer sequences count redeliveries. */
    private static long countAckedAboveFloor(ConsumerState.Live live) {
        long delivered = Math.min(
                live.delivered() - live.ackFloor(), live.deliveredConsumerSequence() - live.ackFloorConsumer());
        return live.ackPending() == 0 ? 0 : Math.max(0, delivered - live.ackPending());
    }

    /** A consumer that starts late may report no ack floor until its first acknowledgement. */
    private static long ackFloorOf(ConsumerState.Live live, String config) {
        boolean isFloorBehind = live.ackPending() == 0
                && live.delivered() > live.ackFloor()
                && (live.deliveredConsumerSequence() == 0 || mayHaveGivenUp(JsonText.parseOrMissing(config)));
        return isFloorBehind ? live.delivered() : live.ackFloor();
    }

    /**
     * The ack floor stays below a message that has reached {@code max_deliver} (2.15.4). That cannot be told from a message
     * that a consumer delays: it may count as delivered before it is pending.
     */
    private static boolean mayHaveGivenUp(JsonNode config) {
        return config.path("max_deliver").asLong() > 0
                && Stream.of("replay_policy", "rate_limit_bps")
                        .noneMatch(setting -> ApiValues.isSet(setting, config.path(setting)));
    }

    /** Returns this consumer with a start that nats-server can reset it to, in place of its own deliver policy. */
    public SiteConsumer startingAt(long sequence) {
        ObjectNode changed = ParsedConsumerConfig.parse(config).toTree();
        changed.withObjectProperty(METADATA).put(SAVED_POLICY, deliverPolicy());
        changed.put("deliver_policy", "by_start_sequence")
                .put("opt_start_seq", sequence)
                .remove("opt_start_time");
        return new SiteConsumer(name, JsonText.toLine(changed), ackFloor);
    }

    /** Returns whether a copy of it can have the same {@code deliver_policy}. */
    public boolean canBeReset() {
        return SettingTable.CONSUMER
                .find("deliver_policy")
                .orElseThrow()
                .isSupportedByMirroring(setting("deliver_policy"));
    }

    public Optional<Instant> startTime() {
        return ApiValues.parseTime(setting("opt_start_time").asText());
    }

    /** nats-server does not wait for such a start time: it delivers the messages that arrive before it too. */
    public boolean startsAfter(Instant now) {
        return startTime().filter(now::isBefore).isPresent();
    }

    public boolean deliversAll() {
        return deliverPolicy().equals("all");
    }

    private String deliverPolicy() {
        return setting("deliver_policy").asText("all");
    }

    public long startSequence() {
        return setting("opt_start_seq").asLong();
    }

    public boolean isPausedAt(Instant now) {
        return pauseEnd().filter(now::isBefore).isPresent();
    }

    /** Returns whether it is a copy that is {@linkplain #startingAt started at a sequence}, unlike its original. */
    public boolean hasReplacedDeliverPolicy() {
        return setting(METADATA).has(SAVED_POLICY);
    }

    /** Returns whether nats-server deletes it when it is idle; for a copy, once it is opened. */
    public boolean expiresWhenIdle() {
        return setting(INACTIVE_THRESHOLD).asLong() > 0 || setting(METADATA).has(SAVED_THRESHOLD);
    }

    /** Returns whether it has the pause of a site that is not the primary, or is a copy that is not fully opened. */
    public boolean isPausedAsStandby() {
        return hasStandbyPause() || setting(METADATA).has(SAVED_PAUSE);
    }

    private boolean hasStandbyPause() {
        return pauseEnd().filter(STANDBY_PAUSE::equals).isPresent();
    }

    /** Returns its configuration in a parked stream. A pause that an operator has set stays as it is. */
    public String configAsStandby(Instant now) {
        return isPausedAt(now) ? config : configPausedUntil(STANDBY_PAUSE.toString());
    }

    /**
     * Returns the configuration of its copy. That is paused until it opens, however long the original is, and it never
     * expires: nobody uses it, and a pause does not stop the timer of {@code inactive_threshold} (2.14, 2.15).
     */
    public String configOfCopy(Instant now) {
        ObjectNode copy = ParsedConsumerConfig.parse(config).toTree();
        if (copy.path(INACTIVE_THRESHOLD).asLong() > 0) {
            copy.withObjectProperty(METADATA)
                    .put(SAVED_THRESHOLD, copy.remove(INACTIVE_THRESHOLD).asText());
        }
        if (isPausedAt(now) && !hasStandbyPause()) {
            copy.withObjectProperty(METADATA).set(SAVED_PAUSE, copy.get(ConsumerEdit.PAUSE_UNTIL));
        }
        return JsonText.toLine(copy.put(ConsumerEdit.PAUSE_UNTIL, STANDBY_PAUSE.toString()));
    }

    /**
     * Returns the next step in restoring the configuration of its original. A pause is a request of its own, so a saved
     * one is restored before its record is removed.
     */
    public String configWhenOpening() {
        JsonNode saved = setting(METADATA);
        if (hasStandbyPause() && saved.has(SAVED_PAUSE)) {
            return configPausedUntil(saved.get(SAVED_PAUSE).asText());
        }
        ObjectNode opened = ParsedConsumerConfig.parse(hasStandbyPause() ? configPausedUntil("") : config)
                .toTree();
        if (saved.has(SAVED_THRESHOLD)) {
            opened.put(INACTIVE_THRESHOLD, saved.get(SAVED_THRESHOLD).asLong());
        }
        if (opened.get(METADATA) instanceof ObjectNode metadata) {
            metadata.remove(List.of(SAVED_THRESHOLD, SAVED_PAUSE, SAVED_POLICY));
        }
        return JsonText.toLine(opened);
    }

    /** Returns the configuration with another pause; an empty time means none. */
    private String configPausedUntil(String time) {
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
