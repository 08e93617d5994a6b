package io.stretchc.cluster.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.safety.Rejection.Cause;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadCheckTest {
    private static final ServerName SERVER = new ServerName("n1");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.12.15 | 2.12.0  | 2.11.17 | "subject_transform":{"src":"a.*","dest":"a.{{partition(3)}}.{{wildcard(1)}}"}
            2.12.15 | 2.12.0  | 2.11.17 | "republish":{"src":"a","dest":"b.{{random(3)}}"}
            2.12.15 | 2.12.0  | 2.11.17 | "sources":[{"name":"A","subject_transforms":[{"src":"a","dest":"{{random(3)}}"}]}]
            2.10.27 | 2.10.29 | 2.11.17 | "subject_transform":{"src":"a.*","dest":"a.{{left(1,2)}}"}
            2.14.9  | 2.15.2  | 2.14.10 | "republish":{"src":">","dest":"$JS.API.>"}
            2.12.9  | 2.14.1  | 2.12.10 | "allow_msg_schedules":true,"discard":"new"
            """)
    void streamIsRejectedOnlyByVersionsWithTheRule(String running, String accepting, String rejecting, String setting) {
        ClusterFixture cluster = running(running, "");
        cluster.stream("foo").more = "," + setting;

        assertThat(check(cluster, "", accepting, ServerLimits.NONE)).isEmpty();
        assertOnly(check(cluster, "", rejecting, ServerLimits.NONE), Cause.VERSION, "stream `APP/foo`");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.11.17 | 2.11.16 | 2.12.0  | "priority_groups":["a"]
            2.11.17 | 2.11.16 | 2.12.0  | "ack_wait":-1
            2.11.17 | 2.11.16 | 2.12.0  | "backoff":[5,-1]
            2.11.6  | 2.11.5  | 2.11.7  | "deliver_subject":"d","priority_policy":"overflow","priority_groups":["a"]
            2.12.15 | 2.14.9  | 2.14.10 | "deliver_subject":"$JS.EVENT.x"
            2.12.15 | 2.12.5  | 2.12.4  | "filter_subjects":["a.*.c","a.b.*"]
            2.10.27 | 2.10.23 | 2.10.22 | "max_deliver":2,"backoff":[5,6]
            """)
    void consumerIsRejectedOnlyByVersionsWithTheRule(
            String running, String accepting, String rejecting, String setting) {
        ClusterFixture cluster = running(running, setting);

        assertThat(check(cluster, "", accepting, ServerLimits.NONE)).isEmpty();
        assertOnly(check(cluster, "", rejecting, ServerLimits.NONE), Cause.VERSION, "consumer `APP/foo/");
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, 2.11.1, 2.10.28, *.events", "2.10.27, 2.11.1, 2.11.2, $NRG.x", "2.10.16, 2.10.14, 2.10.17, >"
    })
    void subjectNeedsNoAckOnlyOnVersionsThatReserveIt(
            String running, String accepting, String rejecting, String subject) {
        ClusterFixture cluster = running(running, "");
        cluster.stream("foo").subjects = List.of(subject);

        assertThat(check(cluster, "", accepting, ServerLimits.NONE)).isEmpty();
        assertOnly(check(cluster, "", rejecting, ServerLimits.NONE), Cause.VERSION, "stream `APP/foo`");
        cluster.stream("foo").more = ",\"no_ack\":true";
        assertThat(check(cluster, "", rejecting, ServerLimits.NONE)).isEmpty();
    }

    @Test
    void ruleThatTheRunningVersionEvidentlyLacksBlocksNothing() {
        ClusterFixture cluster = running("2.14.11", "");
        cluster.stream("foo").more = ",\"subject_transform\":{\"src\":\"a\",\"dest\":\"{{unheard(1)}}\"}";

        assertThat(check(cluster, "", "2.15.4", ServerLimits.NONE)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.15.4  | extra: { jetstream: { max_ack_pending: %s } }       | 1000 | consumer
            2.15.4  | extra: { jetstream: { disk_max_stream_bytes: %s } } | 5000 | stream
            2.12.4  | jetstream: { max_file: %s }                         | 5000 | stream
            2.12.4  | jetstream: { max_consumers: %s }                    | 4    | stream
            """)
    void limitOfAnAccountRejectsWhatExceedsIt(String version, String keys, int needed, String subject) {
        ClusterFixture cluster = running(version, "\"max_ack_pending\":1000");
        cluster.stream("foo").more = ",\"max_bytes\":5000,\"max_consumers\":4";

        assertThat(check(cluster, keys.formatted(needed), version, ServerLimits.NONE))
                .isEmpty();
        assertOnly(
                check(cluster, keys.formatted(needed - 1), version, ServerLimits.NONE), Cause.ACCOUNT_LIMIT, subject);
    }

    @Test
    void newerVersionsLoadStreamsBeyondTheQuotasOfTheirAccount() {
        ClusterFixture cluster = running("2.12.15", "");
        cluster.stream("foo").more = ",\"max_bytes\":5000";
        String keys = "jetstream: { max_file: 4000 }";

        assertThat(check(cluster, keys, "2.12.15", ServerLimits.NONE)).isEmpty();
        assertOnly(check(cluster, keys, "2.11.17", ServerLimits.NONE), Cause.ACCOUNT_LIMIT, "stream");
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0, 0, some replicated", "0, 999, 0, 0, consumer", "0, 0, 49, 0, consumer", "0, 0, 0, 119, stream"
    })
    void limitOfAServerRejectsWhatExceedsIt(int assets, int pending, int batch, int window, String subject) {
        ClusterFixture cluster = running("2.14.11", "\"max_ack_pending\":1000,\"max_batch\":50");
        cluster.stream("foo").more = ",\"duplicate_window\":120";

        assertThat(check(cluster, "", "2.14.11", new ServerLimits(2, 1000, 50, 120, 0, 0)))
                .isEmpty();
        assertOnly(
                check(cluster, "", "2.14.11", new ServerLimits(assets, pending, batch, window, 0, 0)),
                Cause.SERVER_LIMIT,
                subject);
    }

    private static void assertOnly(List<Rejection> rejections, Cause cause, String subject) {
        assertThat(rejections).singleElement().satisfies(rejection -> {
            assertThat(rejection.cause()).isEqualTo(cause);
            assertThat(rejection.subject()).startsWith(subject);
        });
    }

    private static ClusterFixture running(String version, String consumerSettings) {
        var stream = new ClusterFixture.Stream("n1", "n2", "n3");
        stream.consumerConfig = "{" + consumerSettings + "}";
        ClusterFixture cluster = ClusterFixture.of(topology("")).with("foo", stream);
        stream.members.forEach(server -> cluster.server(server).version = version);
        return cluster;
    }

    private static ResolvedTopology topology(String accountKeys) {
        return Topologies.resolve("""
                format: 1
                cluster: { name: C }
                sites: [{ name: a, servers: [{ name: n1, host: n1 }, { name: n2, host: n2 }, { name: n3, host: n3 }] }]
                accounts:
                  - { name: SYS, system: true, users: [{ user: sys, password: { env: PW } }] }
                  - { name: APP, %s }
                """.formatted(accountKeys));
    }

    private static List<Rejection> check(
            ClusterFixture cluster, String accountKeys, String version, ServerLimits limits) {
        var start = new LoadCheck.Start(SERVER, ServerVersion.parse(version).orElseThrow(), limits);
        return new LoadCheck(topology(accountKeys).source(), cluster.snapshot()).findRejections(start);
    }
}
