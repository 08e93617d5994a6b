package io.stretchc.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Parses server replies that are reduced to the fields that are read. */
final class ServerAnswerTest {
    @Test
    void onlyAServerThatKnowsOfNoOtherIsAlone() {
        assertThat(ServerAnswer.alone(answer("", 1, ""))).isTrue();
        assertThat(ServerAnswer.alone(answer(",\"cluster\":\"C\"", 1, ""))).isFalse();
        assertThat(ServerAnswer.alone(answer("", 2, ""))).isFalse();
        assertThat(ServerAnswer.alone(answer("", 1, ",\"routes\":[{\"rid\":3}]")))
                .isFalse();
        assertThat(ServerAnswer.alone(answer("", 1, ",\"gateways\":[{\"gwid\":3}]")))
                .isFalse();
        assertThat(ServerAnswer.alone("{\"server\":{\"name\":\"a\",\"id\":\"N1\"}}"))
                .isFalse();
        assertThat(ServerAnswer.alone("no answer of a server")).isFalse();
    }

    /** Servers have several routes to each other, of which some are new. */
    @Test
    void theShortestTimeOfTheRoutesToAServerCounts() {
        String routes = "[{\"remote_name\":\"b\",\"rtt\":\"1.5ms\"},{\"remote_name\":\"b\",\"rtt\":\"850µs\"},"
                + "{\"remote_name\":\"b\",\"rtt\":\"0s\"},{\"remote_name\":\"c\"}]";

        assertThat(ServerAnswer.trips(JsonText.tree(routes)))
                .containsExactly(new ServerState.Trip(new ServerName("b"), Duration.ofNanos(850_000)));
    }

    private static String answer(String cluster, int known, String more) {
        return "{\"server\":{\"name\":\"a\",\"id\":\"N1\",\"ver\":\"2.15.1\"" + cluster
                + "},\"statsz\":{\"active_servers\":" + known + more + "}}";
    }
}
