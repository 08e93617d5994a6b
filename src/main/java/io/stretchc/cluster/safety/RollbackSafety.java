package io.stretchc.cluster.safety;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.release.ApiLevel;
import io.stretchc.release.SettingSupport;
import io.stretchc.release.SettingValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the streams and consumers that need a newer nats-server than the one to which a rollback leads. From 2.11.9 on,
 * such a server keeps their data but does not serve them; an older one ignores the settings that it does not know.
 */
public final class RollbackSafety {
    private static final int MAX_LISTED = 10;

    private RollbackSafety() {}

    /** Describes each such stream or consumer with what it needs, as in "stream `APP/A` (`allow_atomic`)". */
    public static List<String> findUnsupported(ClusterSnapshot snapshot, ServerVersion target) {
        var unsupported = new ArrayList<String>();
        for (StreamState stream : snapshot.streams()) {
            String name = StreamPath.of(snapshot.accountName(stream.account()), stream.name());
            describeNeeds(SettingTable.STREAM, stream.config().json(), target)
                    .ifPresent(needs -> unsupported.add("stream " + Messages.quote(name) + " (" + needs + ")"));
            for (ConsumerState consumer : stream.consumers()) {
                describeNeeds(SettingTable.CONSUMER, consumer.json(), target)
                        .ifPresent(needs -> unsupported.add(
                                "consumer " + Messages.quote(name + "/" + consumer.name()) + " (" + needs + ")"));
            }
        }
        return unsupported;
    }

    /** The API level alone is not enough: neither the consumer of a source nor the policy `prioritized` raises it. */
    private static Optional<String> describeNeeds(SettingTable table, String json, ServerVersion target) {
        var settings = new ArrayList<>(SettingSupport.findUnsupported(table, json, target));
        JsonNode config = JsonText.parseOrMissing(json);
        for (SettingValue value : SettingValue.values()) {
            if (config.path(value.setting()).asText().equals(value.text())
                    && !value.fact().isTrueFor(target)) {
                settings.add(value.setting() + ": " + value.text());
            }
        }
        if (!settings.isEmpty()) {
            return Optional.of(Messages.quoteAll(settings));
        }
        int level = ApiLevel.requiredBy(json);
        return ApiLevel.isSupported(target, level) ? Optional.empty() : Optional.of("API level " + level);
    }

    /** Joins the first few of these descriptions, and counts the rest. */
    public static String summarize(List<String> unsupported) {
        return Messages.joinAbbreviated(unsupported, MAX_LISTED, MAX_LISTED);
    }
}
