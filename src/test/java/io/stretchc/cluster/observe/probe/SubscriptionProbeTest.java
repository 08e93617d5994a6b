package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Tenants;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SubscriptionProbeTest {
    private static final String NONE = "{\"data\":{\"num_subscriptions\":0}}";
    private static final String SUBSCRIBED = "{\"data\":{\"subscriptions_list\":[{\"subject\":\"foo.>\"}]}}";
    private static final String EXISTS = """
            {"data":{"account_details":[{"stream_detail":[{"name":"lone","config":{"subjects":["foo.>"]}}]}]}}""";

    /** Answers SUBSZ without and with a test subject, and JSZ. */
    private record Server(String page, String matching, String jsz) implements ClusterQuery {
        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            if (subject.endsWith(".JSZ")) {
                return new Reply.Answer(jsz);
            }
            return new Reply.Answer(payload.contains("\"test\":\"foo.any\"") ? matching : page);
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            return List.of();
        }

        @Override
        public void close() {}
    }

    private static Optional<ServerHealth> probe(String version, Server server) throws QueryFault {
        ClusterFixture world = Tenants.healthy(version);
        Tenants.add(world, "lone", "emea_1");
        return new SubscriptionProbe(server, Timeouts.DEFAULT)
                .probe(world.snapshot())
                .server(new ServerName("emea_1"))
                .map(state -> state.live().health());
    }

    @Test
    void aStreamWithoutItsSubscriptionIsInactive() throws QueryFault {
        assertThat(probe("2.10.27", new Server(NONE, NONE, EXISTS))
                        .orElseThrow()
                        .inactiveStreams())
                .containsExactly(new ServerHealth.InactiveStream(Tenants.SHOP, "lone"));
    }

    @Test
    void aSubscriptionBeyondTheFirstPageCounts() throws QueryFault {
        assertThat(probe("2.10.27", new Server(NONE, SUBSCRIBED, EXISTS))).isEmpty();
    }

    @Test
    void aStreamThatWasDeletedMeanwhileIsNotInactive() throws QueryFault {
        assertThat(probe("2.10.27", new Server(NONE, NONE, "{\"data\":{}}"))).isEmpty();
    }

    @Test
    void aMissingAnswerIsUnknown() throws QueryFault {
        for (Server server :
                List.of(new Server("", NONE, EXISTS), new Server(NONE, "", EXISTS), new Server(NONE, NONE, ""))) {
            assertThat(probe("2.10.27", server).orElseThrow().subscriptionsUnknown())
                    .isTrue();
        }
    }

    @Test
    void laterVersionsAreNotAsked() throws QueryFault {
        assertThat(probe("2.12.15", new Server(NONE, NONE, EXISTS))).isEmpty();
    }
}
