package io.stretchc.compiler.mirroring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A setting of a stream or consumer whose value the standby cannot take over, by the {@link SettingTable}. Declarations
 * and live configurations are judged alike.
 *
 * @param name the field of a block follows the name of the block and a dot
 * @param cause a clause
 */
public record UnsupportedSetting(String name, String cause) {
    private static final String UNTESTED = "no test shows that it survives a promotion";

    /** Finds them in the settings of a stream, as a topology declares them or as a server reports them. */
    public static List<UnsupportedSetting> ofStream(ObjectNode settings) {
        ObjectNode flat = settings.deepCopy();
        flat.putIfAbsent(
                StreamRequest.PLACEMENT_CLUSTER, settings.path("placement").path("cluster"));
        return Stream.of(find(SettingTable.STREAM, flat, ""), findExtra(settings), findLimitsOfInterest(settings))
                .flatMap(found -> found)
                .toList();
    }

    /** See {@link MirrorFeed}. Until it expires, finished messages count towards the limits. */
    private static Stream<UnsupportedSetting> findLimitsOfInterest(JsonNode settings) {
        return Stream.of("max_msgs", "max_bytes", "max_msgs_per_subject")
                .filter(limit -> settings.path("retention").asText().equals("interest")
                        && settings.path(limit).asLong() > 0)
                .map(
                        limit -> new UnsupportedSetting(
                                limit,
                                "an interest stream keeps finished messages for up to two minutes when its standby fails, and that limit would then reject or discard pending ones"));
    }

    /** Finds them in the settings of a consumer. */
    public static List<UnsupportedSetting> ofConsumer(JsonNode settings) {
        return Stream.concat(find(SettingTable.CONSUMER, settings, ""), findExtra(settings))
                .toList();
    }

    private static Stream<UnsupportedSetting> find(SettingTable table, JsonNode settings, String prefix) {
        return table.settings().stream()
                .filter(setting -> settings.has(setting.name()))
                .flatMap(setting -> find(setting, settings.get(setting.name()), prefix + setting.name()));
    }

    private static Stream<UnsupportedSetting> find(ApiSetting setting, JsonNode value, String name) {
        if (!setting.isSupportedByMirroring(value)) {
            return Stream.of(new UnsupportedSetting(name, explain(name, setting, value.asText())));
        }
        return setting.type() == ApiSetting.Type.BLOCK ? find(setting.fields(), value, name + ".") : Stream.empty();
    }

    private static Stream<UnsupportedSetting> findExtra(JsonNode settings) {
        return settings.path(DeclaredSettings.EXTRA)
                .propertyStream()
                .map(field -> new UnsupportedSetting(DeclaredSettings.EXTRA + "." + field.getKey(), UNTESTED));
    }

    private static String explain(String name, ApiSetting setting, String value) {
        return switch (name) {
            case "retention" ->
                "the mirror of a work queue takes the jobs that no worker's consumer covers, and keeps finished ones in the queue while it is down";
            case "allow_msg_counter" -> "nats-server enables counters neither on a mirror nor at its promotion";
            case "allow_msg_schedules" -> "a mirror does not track schedules";
            case "sealed" -> "a sealed stream can be neither parked nor promoted";
            case "first_seq" -> "a mirror cannot have a first sequence, and no update can add one";
            case "mirror", "mirror_direct" -> "it is a mirror itself, and no update can change the origin of a mirror";
            case "sources" -> "its sources would continue to write after it is parked";
            case StreamRequest.PLACEMENT_CLUSTER -> "the other site is another cluster";
            case "consumer_limits.max_ack_pending" -> "that limit rejects the consumer of its mirror";
            case "consumer_limits.inactive_threshold" ->
                Messages.format(
                        "a limit below %s s rejects the consumer of its mirror",
                        setting.mirroring().minimum().toSeconds());
            case "deliver_policy" ->
                Messages.format("nats-server cannot reset a consumer with `deliver_policy: %s`", value);
            case "ack_policy" -> "it feeds a mirror or source, which stays in its site";
            default -> UNTESTED;
        };
    }

    /**
     * Returns whether these consumers use up the {@code max_consumers} of a stream or of its account. A promotion and a
     * failback need one more, to read the stream.
     */
    public static boolean leavesNoConsumer(Topology topology, AccountName account, long streamLimit, int consumers) {
        long accountLimit = topology.access().accounts().stream()
                .filter(declared -> declared.name().equals(account))
                .flatMap(declared -> Stream.ofNullable(declared.jetstream().maxConsumers()))
                .findFirst()
                .orElse(0);
        return LongStream.of(accountLimit, streamLimit).anyMatch(limit -> limit > 0 && limit <= consumers);
    }
}
