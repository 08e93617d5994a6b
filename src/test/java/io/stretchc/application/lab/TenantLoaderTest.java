package io.stretchc.application.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.lab.nats.OperatorIssuer;
import io.stretchc.lab.process.LabOperator;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class TenantLoaderTest {
    private static final LabOperator OPERATOR = OperatorIssuer.issue(ClusterFixture.TOPOLOGY.source(), 2);
    private static final List<ServerState> SERVERS =
            ClusterFixture.healthy().snapshot().servers();

    @Test
    void serversAreMadeToLoadEveryTenant() throws QueryFault {
        assertThat(load(OPERATOR, (server, account) -> true)).isEmpty();
    }

    @Test
    void oneServerWithoutOneTenantIsNotReady() throws QueryFault {
        String slowServer = SERVERS.get(SERVERS.size() - 1).live().id();
        String tenant = OPERATOR.findAccount("tenant2").orElseThrow().id();

        assertThat(load(OPERATOR, (server, account) -> !(server.equals(slowServer) && account.equals(tenant))))
                .isEqualTo("`us_3` has enabled JetStream for account `tenant2`");
    }

    @Test
    void tenantWithoutJetStreamIsNotAwaited() throws QueryFault {
        String topology = Topologies.STRETCH.replace(
                "accounts:\n", "accounts:\n  - { name: CORE, jetstream: { enabled: false } }\n");
        LabOperator operator = OperatorIssuer.issue(Topologies.resolve(topology).source(), 2);
        String core = operator.findAccount("CORE").orElseThrow().id();

        assertThat(load(operator, (server, account) -> !account.equals(core))).isEmpty();
    }

    private static String load(LabOperator operator, BiPredicate<String, String> enablesJetStream) throws QueryFault {
        return new TenantLoader(new Servers(enablesJetStream, new ArrayList<>()), operator, Duration.ZERO)
                .load(SERVERS);
    }

    /** Servers that know only the accounts that were requested. The predicate takes the ids of server and account. */
    private record Servers(BiPredicate<String, String> enablesJetStream, List<String> requested)
            implements ClusterQuery {
        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            if (subject.equals("$SYS.REQ.ACCOUNT.NSUBS")) {
                requested.add(JsonText.parseOrMissing(payload).path("acc").asText());
                return new Reply.TimedOut();
            }
            String server = subject.replace("$SYS.REQ.SERVER.", "").replace(".JSZ", "");
            return new Reply.Answer(requested.stream()
                    .filter(account -> enablesJetStream.test(server, account))
                    .map(account -> "{\"id\":\"" + account + "\"}")
                    .collect(Collectors.joining(",", "{\"data\":{\"account_details\":[", "]}}")));
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            throw new UnsupportedOperationException(subject);
        }

        @Override
        public void close() {}
    }
}
