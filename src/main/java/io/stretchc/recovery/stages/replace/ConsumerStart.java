package io.stretchc.recovery.stages.replace;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.compiler.compile.OriginalStart;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonText;
import io.stretchc.release.ServerFact;

/** Decides how the copy of a durable consumer gets the position of its original. */
public record ConsumerStart(ServerVersion version) {
    /** Returns whether the copy has the start of its original, and is then reset to its position. */
    public boolean isReset(String config) {
        return ServerFact.CONSUMERS_CAN_BE_RESET.isTrueFor(version)
                && (deliversAll(config) || startsAtSequence(config));
    }

    /** Returns whether the copy needs another {@code deliver_policy}, at least once its original has acknowledged a message. */
    public boolean changesPolicy(String config) {
        return !isReset(config)
                && OriginalStart.find(JsonText.parseOrMissing(config)).isEmpty();
    }

    /** Returns the configuration with which a copy that is not reset continues after an ack floor. */
    public String configAfter(String config, long ackFloor) {
        if (ackFloor == 0 && deliversAll(config)) {
            return config;
        }
        ObjectNode moved = ParsedConsumerConfig.parse(config).toTree();
        OriginalStart.startAt(
                moved, Math.max(ackFloor + 1, moved.path("opt_start_seq").asLong()));
        return JsonText.toLine(moved);
    }

    /** Returns the configuration with the start that the consumer was first created with. */
    public static String withOriginalStart(String config) {
        ObjectNode restored = ParsedConsumerConfig.parse(config).toTree();
        OriginalStart.restore(restored);
        return JsonText.toLine(restored);
    }

    static boolean deliversAll(String config) {
        return policyOf(config).equals("all");
    }

    private static boolean startsAtSequence(String config) {
        return policyOf(config).equals("by_start_sequence");
    }

    private static String policyOf(String config) {
        return JsonText.parseOrMissing(config).path("deliver_policy").asText("all");
    }
}
