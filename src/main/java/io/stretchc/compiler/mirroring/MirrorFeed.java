package io.stretchc.compiler.mirroring;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;

/**
 * The consumer through which a standby mirrors an interest stream. The one that nats-server would create never expires, so the
 * origin would keep every finished message for as long as the standby is down. This one expires, which releases them.
 */
public final class MirrorFeed {
    /** Outlasts an election and a restart in the standby. */
    public static final Duration INACTIVE_THRESHOLD = Duration.ofMinutes(1);

    private static final String PREFIX = "stretchc_mirror_";

    private MirrorFeed() {}

    public static boolean isNeededBy(StreamSpec stream) {
        return stream.isMirrored() && stream.config().retention().equals("interest");
    }

    /** Names the origin's site, so that the copy of it in a restored mirror has no subscriber, and expires. */
    public static String name(SiteName originSite) {
        return PREFIX + originSite;
    }

    public static boolean isName(String consumer) {
        return consumer.startsWith(PREFIX);
    }

    static String deliverSubject(StreamSpec stream, SiteName originSite) {
        return "$JS.M." + name(originSite) + "." + stream.name();
    }

    /** Returns the body of the request that creates it. It does not count towards {@code max_consumers}. */
    public static String creationRequest(StreamSpec stream, SiteName originSite) {
        long limit = stream.config().consumerLimit("inactive_threshold");
        ObjectNode request = JsonNodeFactory.instance
                .objectNode()
                .put("stream_name", stream.name().text());
        request.putObject("config")
                .put("durable_name", name(originSite))
                .put("description", "Feeds the mirror in the standby site. Managed by stretchc.")
                .put("deliver_subject", deliverSubject(stream, originSite))
                .put("ack_policy", "flow_control")
                .put("flow_control", true)
                .put("idle_heartbeat", Duration.ofSeconds(1).toNanos())
                .put("inactive_threshold", Math.min(INACTIVE_THRESHOLD.toNanos(), limit > 0 ? limit : Long.MAX_VALUE))
                .put("sourcing", true);
        return JsonText.toLine(request);
    }
}
