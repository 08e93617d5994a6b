package io.stretchc.cluster.observe.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Parses server replies that are reduced to the fields that are read. */
final class ServerReplyParserTest {
    @Test
    void serverIsStandaloneOnlyWithoutClusterRoutesGatewaysOrPeers() {
        assertThat(ServerReplyParser.isStandalone(pingReply("", 1, ""))).isTrue();
        assertThat(ServerReplyParser.isStandalone(pingReply(",\"cluster\":\"C\"", 1, "")))
                .isFalse();
        assertThat(ServerReplyParser.isStandalone(pingReply("", 2, ""))).isFalse();
        assertThat(ServerReplyParser.isStandalone(pingReply("", 1, ",\"routes\":[{\"rid\":3}]")))
                .isFalse();
        assertThat(ServerReplyParser.isStandalone(pingReply("", 1, ",\"gateways\":[{\"gwid\":3}]")))
                .isFalse();
        assertThat(ServerReplyParser.isStandalone("{\"server\":{\"name\":\"a\",\"id\":\"N1\"}}"))
                .isFalse();
        assertThat(ServerReplyParser.isStandalone("no answer of a server")).isFalse();
    }

    /** Servers have several routes to each other, of which some are new. */
    @Test
    void roundTripIsTheShortestNonZeroTimeOfAllRoutes() {
        String routes = "[{\"remote_name\":\"b\",\"rtt\":\"1.5ms\"},{\"remote_name\":\"b\",\"rtt\":\"850µs\"},"
                + "{\"remote_name\":\"b\",\"rtt\":\"0s\"},{\"remote_name\":\"c\"}]";

        assertThat(ServerReplyParser.parseRoundTrips(JsonText.parseOrMissing(routes)))
                .containsExactly(new ServerState.RoundTrip(new ServerName("b"), Duration.ofNanos(850_000)));
    }

    private static String pingReply(String cluster, int known, String more) {
        return "{\"server\":{\"name\":\"a\",\"id\":\"N1\",\"ver\":\"2.15.1\"" + cluster
                + "},\"statsz\":{\"active_servers\":" + known + more + "}}";
    }
}
