package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.ServerState.Links;
import io.stretchc.cluster.snapshot.ServerState.MetaLog;
import io.stretchc.cluster.snapshot.ServerState.Usage;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.platform.json.JsonText;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The monitoring replies of one server. Those that were not requested or did not arrive are missing nodes.
 *
 * @param identity the server as its reply to the ping describes it
 * @param hasAllStreams whether all pages of the JSZ reply were read
 * @param jsz the first page of the JSZ reply
 * @param varz the data of the VARZ reply
 * @param accounts the server's accounts, and whether each has JetStream; null if ACCOUNTZ did not respond
 * @param leafNodes the names of the connected leaf nodes; null if unknown
 * @param routes the routes of the ROUTEZ reply
 */
public record ServerReplies(
        ServerState identity,
        boolean hasAllStreams,
        JsonNode jsz,
        JsonNode varz,
        @Nullable SortedMap<String, Boolean> accounts,
        @Nullable List<String> leafNodes,
        JsonNode routes,
        @Nullable MetaLog metaLog) {
    private static final JsonNode MISSING = MissingNode.getInstance();

    public static ServerReplies fromArchive(ServerState identity, JsonNode jsz, JsonNode varz) {
        int reported = JszParser.accountNames(jsz).size();
        boolean lacksAccounts =
                reported > 0 && reported < jsz.path("data").path("accounts").asInt();
        return new ServerReplies(
                identity, !jsz.isMissingNode() && !lacksAccounts, jsz, varz, new TreeMap<>(), null, MISSING, null);
    }

    /** For a server whose streams could not be read. */
    static ServerReplies withoutStreams(ServerState identity, JsonNode jsz) {
        return new ServerReplies(
                identity, /* hasAllStreams= */ false, jsz, MISSING, new TreeMap<>(), null, MISSING, null);
    }

    public ServerReport toReport() {
        JsonNode data = jsz.path("data");
        JsonNode meta = data.path("meta_cluster");
        var usage = new Usage(
                data.path("storage").asLong(),
                data.path("memory").asLong(),
                data.path("config").path("max_storage").asLong(),
                data.path("config").path("max_memory").asLong());
        var live = new ServerState.Live(
                identity.live().id(),
                identity.live().started(),
                varz.path("config_digest").textValue(),
                varz.path("config_load_time").textValue(),
                meta.isMissingNode() ? null : RaftGroupParser.parseMetaView(meta, metaLog),
                usage,
                // Settings without accounts would suggest that the accounts were removed.
                accounts == null ? null : ReportedSettings.of(varz, accounts),
                links(),
                limits(data.path("limits")),
                null,
                fingerprints());
        return new ServerReport(identity.with(jetStreamState(), live), meta, ReportedSettings.isOperatorMode(varz));
    }

    /** Those of VARZ belong to its load time; the server may have reloaded since the ping. */
    private @Nullable List<String> fingerprints() {
        return varz.has("server_name")
                ? Fingerprints.among(JsonText.texts(varz.path("tags"))).tags()
                : identity.live().fingerprints();
    }

    private @Nullable ServerLimits limits(JsonNode jetStreamLimits) {
        long maxConnections = varz.path("max_connections").asLong();
        var limits = new ServerLimits(
                Math.max(0, jetStreamLimits.path("max_ha_assets").asLong()),
                Math.max(0, jetStreamLimits.path("max_ack_pending").asLong()),
                Math.max(0, jetStreamLimits.path("max_request_batch").asLong()),
                Math.max(0, jetStreamLimits.path("max_duplicate_window").asLong()),
                Math.max(0, jetStreamLimits.path("default_max_consumers").asLong()),
                maxConnections > 0 && varz.path("connections").asLong() >= maxConnections ? maxConnections : 0);
        return limits.equals(ServerLimits.NONE) ? null : limits;
    }

    private JetStream jetStreamState() {
        if (!hasAllStreams || jsz.has("error")) {
            return JetStream.UNKNOWN;
        }
        return jsz.path("data").path("disabled").asBoolean() ? JetStream.DISABLED : JetStream.ENABLED;
    }

    private @Nullable Links links() {
        Links pinged = identity.live().links();
        if (pinged == null) {
            return null;
        }
        List<String> expiries = varz.findValuesAsText("tls_cert_not_after");
        String firstExpiry = expiries.isEmpty() ? null : Collections.min(expiries);
        JsonNode slowConsumers = varz.path("slow_consumer_stats");
        long slowLinks = slowConsumers.path("routes").asLong()
                + slowConsumers.path("gateways").asLong();
        return new Links(
                pinged.serverTime(),
                pinged.routes(),
                pinged.gateways(),
                leafNodes,
                firstExpiry,
                slowLinks,
                ServerReplyParser.parseRoundTrips(routes));
    }
}
