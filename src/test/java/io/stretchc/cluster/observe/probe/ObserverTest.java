package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.stretchc.cluster.GoldenTexts;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.observe.ManyStreams;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Snapshots;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Observes fake clusters that reply as servers of several versions do, or with malformed data. */
final class ObserverTest {

    @RegisterExtension
    final GoldenTexts wording = new GoldenTexts();

    private record FixedReplies(List<String> ping, Map<String, String> jsz) implements Snapshots.Answers {
        @Override
        public String answer(String server, String what, String payload) {
            return what.equals("JSZ") ? jsz.getOrDefault(server, "") : "";
        }
    }

    private static String ping(String name) {
        return "{\"server\":" + server(name, "2.10.27") + ",\"statsz\":{\"start\":\"2026-01-01T00:00:00Z\"}}";
    }

    private static String server(String name, String version) {
        return "{\"name\":\"" + name + "\",\"id\":\"N" + name + "\",\"cluster\":\"C\",\"ver\":\"" + version
                + "\",\"jetstream\":true}";
    }

    private static String jsz(String name, String leader, String details) {
        return "{\"server\":" + server(name, "2.10.27") + ",\"data\":{\"accounts\":" + (details.isEmpty() ? 0 : 1)
                + ",\"meta_cluster\":{\"leader\":\"" + leader + "\",\"cluster_size\":2},\"account_details\":[" + details
                + "]}}";
    }

    private static String stream(String leader, String replica, int messages) {
        return "{\"id\":\"A\",\"stream_detail\":[{\"name\":\"S\",\"cluster\":{\"leader\":\"" + leader
                + "\",\"replicas\":[{\"name\":\"" + replica + "\",\"current\":true}]},\"config\":{\"num_replicas\":2,"
                + "\"metadata\":{\"token\":\"abc\"}},\"state\":{\"messages\":" + messages + "}}]}";
    }

    /** The connected host reboots during the first ping, and the client reconnects before the next request. */
    private static final class ReconnectedCluster implements Snapshots.Answers {
        private boolean hasReconnected;

        @Override
        public List<String> ping() {
            return hasReconnected ? List.of(ObserverTest.ping("a")) : List.of();
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            hasReconnected = true;
            return subject.equals("$SYS.REQ.USER.INFO")
                    ? new Reply.Answer("{\"data\":{\"account\":\"SYS\"}}")
                    : Snapshots.Answers.super.ask(subject, payload, deadline);
        }

        @Override
        public String answer(String server, String what, String payload) {
            return what.equals("JSZ") ? jsz("a", "a", "") : "";
        }
    }

    @Test
    void pingThatIsLostWithItsConnectionDoesNotBlameTheCredentials() throws QueryFault {
        ClusterSnapshot snapshot = Snapshots.of(new ReconnectedCluster());

        assertThat(snapshot.server(new ServerName("a"))).isPresent();
    }

    @Test
    void serverIsLeaderOnlyIfItNamesItself() throws QueryFault {
        var cluster = new FixedReplies(
                List.of(ping("a"), ping("b")),
                Map.of("Na", jsz("a", "dead", stream("dead", "b", 1)), "Nb", jsz("b", "a", stream("b", "a", 2))));

        ClusterSnapshot snapshot = Snapshots.of(cluster);

        assertThat(snapshot.meta().live().leader()).isNull();
        assertThat(snapshot.meta().size()).isEqualTo(2);
        StreamState stream = snapshot.streams().get(0);
        assertThat(stream.live().leader()).isEqualTo(new ServerName("b"));
        assertThat(stream.members()).extracting(Member::label).containsExactlyInAnyOrder("a", "b");
        assertThat(stream.live().replicas())
                .extracting(StreamState.Replica::messages)
                .containsExactly(1L, 2L);
    }

    @Test
    void serversThatLackTheAssignmentOfAStreamDoNotLeadIt() throws QueryFault {
        ClusterSnapshot snapshot = Snapshots.of(new FixedReplies(
                List.of(ping("a"), ping("b")),
                Map.of("Na", jsz("a", "", withoutPeers("a", "")), "Nb", jsz("b", "", withoutPeers("b", "")))));

        StreamState stream = snapshot.streams().get(0);
        assertThat(stream.live().unassigned()).isTrue();
        assertThat(stream.live().leader()).isNull();
        assertThat(stream.members()).extracting(Member::label).containsExactlyInAnyOrder("a", "b");
        assertThat(snapshot.gaps()).extracting(Gap::kind).doesNotContain(Gap.Kind.STREAM);
    }

    @Test
    void oneServerWithTheAssignmentNamesThePeers() throws QueryFault {
        ClusterSnapshot snapshot = Snapshots.of(new FixedReplies(
                List.of(ping("a"), ping("b")),
                Map.of("Na", jsz("a", "", withoutPeers("a", "")), "Nb", jsz("b", "", stream("", "a", 1)))));

        StreamState stream = snapshot.streams().get(0);
        assertThat(stream.live().unassigned()).isFalse();
        assertThat(stream.live().leader()).isNull();
        assertThat(stream.members()).extracting(Member::label).containsExactlyInAnyOrder("a", "b");
    }

    /** The server has restarted, and has not applied the log of the meta group yet (2.10.27). */
    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void aServerThatLacksTheAssignmentDoesNotRivalTheLeader(String restarted, String leader) throws QueryFault {
        String stale = withoutPeers(restarted, ",\"consumer_detail\":[{\"name\":\"C\"}]");
        String group = "{\"leader\":\"%s\",\"replicas\":[{\"name\":\"%s\"}]}".formatted(leader, restarted);
        String led = """
                {"id":"A","stream_detail":[{"name":"S","cluster":%s,"config":{"num_replicas":2},
                 "consumer_detail":[{"name":"C","cluster":%s}]}]}""".formatted(group, group);
        ClusterSnapshot snapshot = Snapshots.of(new FixedReplies(
                List.of(ping("a"), ping("b")),
                Map.of("N" + restarted, jsz(restarted, leader, stale), "N" + leader, jsz(leader, leader, led))));

        StreamState stream = snapshot.streams().get(0);
        assertThat(stream.live().leader()).isEqualTo(new ServerName(leader));
        assertThat(stream.members()).extracting(Member::label).containsExactlyInAnyOrder("a", "b");
        assertThat(stream.consumers().get(0).members()).hasSize(2);
        assertThat(snapshot.gaps()).extracting(Gap::kind).doesNotContain(Gap.Kind.STREAM);
    }

    @Test
    void theLastPeerOfAnAssignedStreamLeadsIt() throws QueryFault {
        String assigned = withoutPeers("a", ",\"stream_raft_group\":\"S-R3F-x\"");
        ClusterSnapshot snapshot =
                Snapshots.of(new FixedReplies(List.of(ping("a")), Map.of("Na", jsz("a", "", assigned))));

        assertThat(snapshot.streams().get(0).live().leader()).isEqualTo(new ServerName("a"));
    }

    private static String withoutPeers(String server, String more) {
        return "{\"id\":\"A\",\"stream_detail\":[{\"name\":\"S\",\"cluster\":{\"leader\":\"" + server
                + "\"},\"config\":{\"num_replicas\":3},\"state\":{\"messages\":1}" + more + "}]}";
    }

    @Test
    void groupWithTwoClaimantsHasNoLeader() throws QueryFault {
        var cluster = new FixedReplies(
                List.of(ping("a"), ping("b")),
                Map.of("Na", jsz("a", "a", stream("a", "b", 1)), "Nb", jsz("b", "b", stream("b", "a", 2))));

        ClusterSnapshot snapshot = Snapshots.of(cluster);

        assertThat(snapshot.meta().live().leader()).isNull();
        assertThat(snapshot.meta().live().claims()).containsExactly(new ServerName("a"), new ServerName("b"));
        assertThat(snapshot.streams().get(0).live().leader()).isNull();
        assertThat(snapshot.gaps())
                .filteredOn(gap ->
                        gap.subject().equals("stream A/S") && gap.reason().contains("a, b"))
                .singleElement()
                .satisfies(gap -> wording.expect(gap.reason()));
    }

    @Test
    void secretInStreamConfigIsKeptInMemoryAndRedactedInTheFile() throws QueryFault, IOException {
        ClusterSnapshot snapshot =
                Snapshots.of(new FixedReplies(List.of(ping("a")), Map.of("Na", jsz("a", "a", stream("a", "b", 1)))));

        var file = new ByteArrayOutputStream();
        new SnapshotCodec().write(snapshot, file);

        assertThat(snapshot.streams().get(0).config().json()).contains("\"token\":\"abc\"");
        assertThat(file.toString(StandardCharsets.UTF_8)).doesNotContain("\"abc\"");
        Matcher config = Pattern.compile("\\{\"metadata\":\\{\"token\":\"([^\"]+)\"},\"num_replicas\":2}")
                .matcher(file.toString(StandardCharsets.UTF_8));
        assertThat(config.find()).isTrue();
        wording.expect(config.group(1));
        assertThat(snapshot.gaps()).extracting(Gap::kind).contains(Gap.Kind.STREAM);
    }

    @Test
    void serverWithoutJszReplyBecomesAGap() throws QueryFault {
        ClusterSnapshot snapshot =
                Snapshots.of(new FixedReplies(List.of(ping("a"), ping("b")), Map.of("Na", jsz("a", "a", ""))));

        assertThat(snapshot.servers())
                .extracting(ServerState::jetstream)
                .containsExactly(JetStream.ENABLED, JetStream.UNKNOWN);
        assertThat(snapshot.gaps()).singleElement().matches(g -> g.isAboutServer(new ServerName("b")));
    }

    @Test
    void malformedRepliesBecomeGapsNotExceptions() throws QueryFault {
        String cut = jsz("a", "a", stream("a", "b", 1)).replaceFirst("\"state\".*", "");
        for (String garbage : List.of(
                "",
                "nonsense",
                "[]",
                "null",
                "{}",
                "{\"data\":[]}",
                "{\"data\":{\"account_details\":[7]}}",
                cut,
                jsz("other", "a", ""),
                "{\"server\":{},\"error\":\"x\"}",
                "{\"data\":{\"account_details\":{\"a\":[[]]}}}")) {
            ClusterSnapshot snapshot = Snapshots.of(
                    new FixedReplies(List.of(ping("a"), "rubbish", "{\"server\":7}"), Map.of("Na", garbage)));

            assertThat(snapshot.servers()).as(garbage).hasSize(1);
            assertThat(snapshot.gaps())
                    .as(garbage)
                    .anyMatch(g -> g.kind() == Gap.Kind.OTHER)
                    .anyMatch(g -> g.isAboutServer(new ServerName("a")));
        }
    }

    @Test
    void serverMissedByTheConnectedServerIsObservedAfterReconnecting() throws QueryFault {
        String leaderJsz = jsz("a", "a", "")
                .replace(
                        "\"cluster_size\":2",
                        "\"cluster_size\":2,\"replicas\":[{\"name\":\"b\",\"current\":true,\"active\":1000}]");
        var cluster = new Snapshots.Answers() {
            private boolean switched;

            @Override
            public List<String> ping() {
                return switched
                        ? List.of(ObserverTest.ping("a"), ObserverTest.ping("b"))
                        : List.of(ObserverTest.ping("a"));
            }

            @Override
            public String answer(String server, String what, String payload) {
                if (!what.equals("JSZ")) {
                    return "";
                }
                return server.equals("Na") ? leaderJsz : jsz("b", "a", "");
            }

            @Override
            public boolean switchServer() {
                switched = true;
                return true;
            }
        };

        assertThat(Snapshots.of(cluster).servers())
                .extracting(ServerState::name)
                .contains(new ServerName("b"));
    }

    /** The last heartbeat is 1.2 s old, so it vouches for the server for another 0.8 s. */
    @Test
    void serverWithRecentHeartbeatIsAwaitedUntilTheHeartbeatExpires() throws QueryFault {
        String leaderJsz = jsz("a", "a", "")
                .replace(
                        "\"cluster_size\":2",
                        "\"cluster_size\":2,\"replicas\":[{\"name\":\"b\",\"current\":true,\"active\":1200000000}]");
        var pauses = new ArrayList<Duration>();
        var pings = new AtomicInteger();
        var cluster = new Snapshots.Answers() {
            @Override
            public List<String> ping() {
                pings.incrementAndGet();
                return List.of(ObserverTest.ping("a"));
            }

            @Override
            public String answer(String server, String what, String payload) {
                return what.equals("JSZ") ? leaderJsz : "";
            }

            @Override
            public void pause(Duration time) {
                pauses.add(time);
            }
        };

        Snapshots.of(cluster);

        assertThat(pauses).contains(Duration.ofMillis(800));
        assertThat(pings).hasValue(2);
    }

    @Test
    void timeoutShortensTheTimeoutOfLaterObservations() throws QueryFault {
        var now = new AtomicReference<>(Instant.EPOCH);
        var timeouts = new ArrayList<Duration>();
        var cluster = new Snapshots.Answers() {
            @Override
            public List<String> ping() {
                return List.of(ObserverTest.ping("a"));
            }

            @Override
            public String answer(String server, String what, String payload) {
                return what.equals("JSZ") ? jsz("a", "a", "") : "";
            }
        };
        var unresponsiveAccount = new Snapshots.Answers() {
            @Override
            public List<String> ping() {
                return List.of();
            }

            @Override
            public String answer(String server, String what, String payload) {
                return "";
            }

            @Override
            public Reply ask(String subject, String payload, Duration deadline) {
                timeouts.add(deadline);
                now.updateAndGet(t -> t.plus(deadline).plusMillis(1));
                return new Reply.TimedOut();
            }
        };
        var observer =
                new Observer(cluster, new TreeMap<>(Map.of("APP", unresponsiveAccount)), Timeouts.DEFAULT, now::get);

        observer.observe(ExpectedCluster.NONE);
        observer.observe(ExpectedCluster.NONE);

        assertThat(timeouts).containsExactly(Duration.ofSeconds(8), Duration.ofSeconds(3));
    }

    /** Behind a busy link, a reply can arrive after the ping has timed out. */
    @Test
    void serverThatGreetsButMissesThePingIsQueriedDirectly() throws QueryFault {
        var cluster = new Snapshots.Answers() {
            @Override
            public List<String> ping() {
                return List.of(ObserverTest.ping("a"));
            }

            @Override
            public List<Doorkeeper> doorkeepers() {
                return List.of(new Doorkeeper("Nb", "b", "C", "2.10.27"));
            }

            @Override
            public String answer(String server, String what, String payload) {
                return switch (what) {
                    case "STATSZ" -> ObserverTest.ping("b");
                    case "JSZ" -> jsz(server.substring(1), "a", "");
                    default -> "";
                };
            }
        };

        assertThat(Snapshots.of(cluster).servers())
                .extracting(ServerState::jetstream)
                .containsExactly(JetStream.ENABLED, JetStream.ENABLED);
    }

    /**
     * As with {@code max_pending: 2MB}: the large reply breaks the connection each time, and the short one gets
     * through.
     */
    @Test
    void replyThatBreaksTheConnectionLeavesItsServerPartiallyObserved() throws QueryFault {
        var cluster = new Snapshots.Answers() {
            @Override
            public List<String> ping() {
                return List.of(ObserverTest.ping("a"), ObserverTest.ping("b"));
            }

            @Override
            public String answer(String server, String what, String payload) {
                return what.equals("JSZ") ? jsz(server.substring(1), "b", "") : "";
            }

            @Override
            public Reply ask(String subject, String payload, Duration deadline) {
                return subject.endsWith("Nb.JSZ") && payload.contains("streams")
                        ? new Reply.Lost()
                        : Snapshots.Answers.super.ask(subject, payload, deadline);
            }
        };

        ClusterSnapshot snapshot = Snapshots.of(cluster);

        assertThat(snapshot.partiallyObservedServers()).containsExactly(new ServerName("b"));
        assertThat(snapshot.meta().live().leader()).isEqualTo(new ServerName("b"));
        assertThat(snapshot.gaps())
                .anyMatch(
                        g -> g.isAboutServer(new ServerName("b")) && g.reason().contains("max_pending"));
    }

    @Test
    void leafNodesAreUnknownIfLeafzTimesOut() throws QueryFault {
        String ping = ping("a").replace("\"jetstream\"", "\"time\":\"2026-01-01T00:00:00Z\",\"jetstream\"");
        for (int connected : List.of(0, 1)) {
            String varz = "{\"data\":{\"leafnodes\":" + connected + "}}";
            var cluster = new Snapshots.Answers() {
                @Override
                public List<String> ping() {
                    return List.of(ping);
                }

                @Override
                public String answer(String server, String what, String payload) {
                    return switch (what) {
                        case "JSZ" -> jsz("a", "a", "");
                        case "VARZ" -> varz;
                        case "ACCOUNTZ" -> "{\"data\":{\"accounts\":[]}}";
                        default -> "";
                    };
                }
            };

            ServerState.Links links =
                    Snapshots.of(cluster).servers().get(0).live().links();
            assertThat(Objects.requireNonNull(links).leafNodes()).isEqualTo(connected == 0 ? List.of() : null);
        }
    }

    @Test
    void releaseCandidateIsParsedAsItsVersion() throws QueryFault {
        String candidate = "{\"server\":" + server("a", "2.11.0-RC.1") + "}";
        String odd = "{\"server\":" + server("b", "devel") + "}";

        ClusterSnapshot snapshot = Snapshots.of(new FixedReplies(List.of(candidate, odd), Map.of()));

        assertThat(snapshot.servers())
                .extracting(ServerState::version)
                .containsExactly(new ServerVersion(2, 11, 0), new ServerVersion(0, 0, 0));
        assertThat(snapshot.gaps()).anyMatch(g -> g.reason().contains("devel"));
    }

    @Test
    void credentialsOfANonSystemAccountFailAsALoginError() {
        assertThat(observeWithoutPingReplies(new ClusterQuery.Reply.Answer("{\"data\":{\"account\":\"ACC1\"}}")))
                .hasMessageContaining("`ACC1`")
                .returns(QueryFault.Reason.LOGIN, QueryFault::reason);
        assertThat(observeWithoutPingReplies(new ClusterQuery.Reply.NobodyThere()))
                .returns(QueryFault.Reason.LOGIN, QueryFault::reason);
    }

    @Test
    void accountsWithoutStreamsAppearInTheSettings() throws QueryFault {
        ClusterSnapshot snapshot = Snapshots.of(new Snapshots.Answers() {
            @Override
            public List<String> ping() {
                return List.of(ObserverTest.ping("a"));
            }

            @Override
            public String answer(String server, String what, String payload) {
                return "{\"server\":" + ObserverTest.server("a", "2.10.27") + ",\"data\":"
                        + switch (what) {
                            case "VARZ" -> "{\"server_name\":\"a\",\"port\":4222}";
                            case "ACCOUNTZ" -> "{\"accounts\":[\"IDLE\",\"CORE\"]}";
                            default -> "{\"accounts\":1,\"account_details\":[{\"id\":\"IDLE\"}]}";
                        }
                        + "}";
            }
        });

        assertThat(snapshot.servers())
                .singleElement()
                .satisfies(s -> assertThat(s.live().settings())
                        .contains("\"accounts\":{\"CORE\":{},\"IDLE\":{\"jetstream\":true}}"));
    }

    /** A suspended server keeps its connections (SIGSTOP, 2.10.27), so other credentials would not help. */
    @Test
    void unresponsiveConnectedServerFailsAsALostConnection() {
        assertThat(observeWithoutPingReplies(new ClusterQuery.Reply.TimedOut()))
                .hasMessageContaining("$SYS.REQ.>")
                .returns(QueryFault.Reason.LOST, QueryFault::reason);
    }

    private static QueryFault observeWithoutPingReplies(ClusterQuery.Reply aboutUser) {
        var cluster = new Snapshots.Answers() {
            @Override
            public List<String> ping() {
                return List.of();
            }

            @Override
            public String answer(String server, String what, String payload) {
                return "";
            }

            @Override
            public Reply ask(String subject, String payload, Duration deadline) {
                return aboutUser;
            }
        };
        return catchThrowableOfType(QueryFault.class, () -> Snapshots.of(cluster));
    }

    /** 2.10.27 reports no origin for a mirror that has stopped copying. */
    @Test
    void mirrorWithoutReportedOriginHasNoContactWithIt() throws QueryFault {
        String mirror =
                stream("a", "b", 1).replace("\"num_replicas\":2", "\"num_replicas\":2,\"mirror\":{\"name\":\"O\"}");

        ClusterSnapshot snapshot =
                Snapshots.of(new FixedReplies(List.of(ping("a")), Map.of("Na", jsz("a", "a", mirror))));

        assertThat(snapshot.streams().get(0).live().origins())
                .containsExactly(new StreamState.Origin("O", 0, null, null));
    }

    /** 2.10.27 reported a lag of zero for hours while it copied nothing. */
    @Test
    void sourceLagIsComputedWhenTheLeaderWronglyReportsZero() throws QueryFault {
        String streams = "{\"id\":\"A\",\"stream_detail\":["
                + singleReplicaStream("O", 3400, "")
                + ","
                + singleReplicaStream("COPY", 100, ",\"sources\":[{\"name\":\"O\"}]")
                        .replace("\"state\"", "\"sources\":[{\"name\":\"O\",\"lag\":0,\"active\":5}],\"state\"")
                + "]}";

        ClusterSnapshot snapshot =
                Snapshots.of(new FixedReplies(List.of(ping("a")), Map.of("Na", jsz("a", "a", streams))));

        assertThat(snapshot.streams().get(0).live().origins())
                .extracting(StreamState.Origin::lag)
                .containsExactly(3300L);
    }

    private static String singleReplicaStream(String name, int messages, String config) {
        return "{\"name\":\"" + name + "\",\"cluster\":{\"leader\":\"a\"},\"config\":{\"num_replicas\":1" + config
                + "},\"state\":{\"messages\":" + messages + ",\"last_seq\":" + messages + "}}";
    }

    /** Two replicas of a stream. The follower is queried after further messages have arrived. */
    private record Arriving(AtomicInteger asked, int later, int readingsToCatchUp) implements Snapshots.Answers {
        Arriving(AtomicInteger asked, int later) {
            this(asked, later, 2);
        }

        @Override
        public List<String> ping() {
            return List.of(ObserverTest.ping("a"), ObserverTest.ping("b"));
        }

        @Override
        public String answer(String server, String what, String payload) {
            if (what.equals("VARZ")) {
                return "{}";
            }
            String name = server.substring(1);
            long last = 20;
            if (name.equals("a")) {
                last = asked.incrementAndGet() % readingsToCatchUp == 0 ? later : 10;
            }
            return "{\"server\":" + ObserverTest.server(name, "2.10.27")
                    + ",\"data\":{\"accounts\":1,\"account_details\":[{\"id\":\"A\",\"stream_detail\":[{\"name\":\"S\","
                    + "\"config\":{\"num_replicas\":2},\"state\":{\"messages\":" + last + ",\"last_seq\":" + last
                    + "},\"cluster\":{\"leader\":\"a\",\"replicas\":[{\"name\":\"" + (name.equals("a") ? "b" : "a")
                    + "\",\"current\":true}]}}]}]}}";
        }
    }

    @Test
    void leaderThatStoresAMessageLaterThanItsFollowerIsNotBehind() throws QueryFault {
        ClusterSnapshot slowLeader = Snapshots.of(new Arriving(new AtomicInteger(), 20, 5));

        assertThat(slowLeader.streams().get(0).findReplicaAheadOfLeader()).isEmpty();
    }

    @Test
    void leaderIsBehindOnlyIfLaterQueriesConfirmIt() throws QueryFault {
        ClusterSnapshot busy = Snapshots.of(new Arriving(new AtomicInteger(), 25));
        ClusterSnapshot behind = Snapshots.of(new Arriving(new AtomicInteger(), 10));

        ClusterSnapshot polled = new Observer(
                        new Arriving(new AtomicInteger(), 25),
                        new TreeMap<>(),
                        Timeouts.DEFAULT,
                        InstantSource.system())
                .withoutConfigurations()
                .observe(ExpectedCluster.NONE);

        var lists = new Account(
                new ClusterQuery.Reply.Answer("{\"total\":2,\"streams\":[\"S\",\"GONE\"]}"),
                new ClusterQuery.Reply.NobodyThere());
        ClusterSnapshot readTwice =
                Snapshots.of(new Arriving(new AtomicInteger(), 25), new TreeMap<>(Map.of("A", lists)));

        assertThat(busy.streams().get(0).findReplicaAheadOfLeader()).isEmpty();
        assertThat(readTwice.streams())
                .filteredOn(s -> s.name().equals("S"))
                .singleElement()
                .matches(s -> s.findReplicaAheadOfLeader().isEmpty());
        assertThat(polled.streams().get(0).findReplicaAheadOfLeader()).isEmpty();
        assertThat(behind.streams().get(0).findReplicaAheadOfLeader())
                .get()
                .matches(c -> c.server().text().equals("b"));
    }

    /** A server without a meta leader, whose Raft log has entries after its last Raft snapshot. */
    private record Leaderless(String version) implements Snapshots.Answers {
        @Override
        public List<String> ping() {
            return List.of("{\"server\":" + ObserverTest.server("a", version) + "}");
        }

        @Override
        public String answer(String server, String what, String payload) {
            return "{\"server\":" + ObserverTest.server("a", version) + ",\"data\":"
                    + (what.equals("RAFTZ")
                            ? "{\"SYS\":{\"_meta_\":{\"applied\":9,\"pindex\":11,\"wal\":{\"first_seq\":7,\"last_seq\":11}}}}}"
                            : "{\"meta_cluster\":{\"name\":\"C\",\"cluster_size\":6}}}");
        }
    }

    @Test
    void metaLogIsReadOnlyOnVersionsWhereEmptyVotesDiffer() throws QueryFault {
        assertThat(log("2.12.15")).isEqualTo(new ServerState.MetaLog(11, 3));
        assertThat(log("2.11.17")).as("an empty server votes like any other").isNull();
    }

    private static ServerState.@Nullable MetaLog log(String version) throws QueryFault {
        return Objects.requireNonNull(Snapshots.of(new Leaderless(version))
                        .servers()
                        .get(0)
                        .live()
                        .meta())
                .log();
    }

    @Test
    void tenThousandStreamsAreObservedCompletely() throws QueryFault {
        ClusterSnapshot snapshot = Snapshots.of(new ManyStreams(10_000));

        assertThat(snapshot.streams())
                .hasSize(10_000)
                .allMatch(s -> s.members().size() == 3
                        && s.live().replicas().size() == 3
                        && s.live().leader() != null
                        && s.consumers().get(0).live() != null);
    }

    /** An account whose meta leader lists a stream and its consumers. */
    private record Account(Reply streams, Reply consumers) implements ClusterQuery {
        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            return List.of();
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            return switch (subject) {
                case "$JS.API.STREAM.NAMES" -> streams;
                case "$JS.API.CONSUMER.NAMES.S" -> consumers;
                default -> new Reply.NobodyThere();
            };
        }

        @Override
        public void close() {}
    }

    private static ClusterSnapshot withAccount(ClusterQuery.Reply consumers) throws QueryFault {
        var cluster = new FixedReplies(List.of(ping("a")), Map.of("Na", jsz("a", "a", stream("a", "b", 1))));
        var account = new Account(new ClusterQuery.Reply.Answer("{\"total\":1,\"streams\":[\"S\"]}"), consumers);
        return Snapshots.of(cluster, new TreeMap<>(Map.of("A", account)));
    }

    @Test
    void consumerWithoutReachableReplicaIsListedByNameOnly() throws QueryFault {
        ClusterSnapshot snapshot = withAccount(new ClusterQuery.Reply.Answer("{\"total\":1,\"consumers\":[\"c1\"]}"));

        assertThat(snapshot.streams().get(0).consumers()).containsExactly(ConsumerState.listedOnly("c1"));
        assertThat(snapshot.gaps()).noneMatch(g -> g.isAboutAccount("A"));
    }

    @Test
    void streamsAreNotRequestedWhileTooFewServersRespondToElectAMetaLeader() throws QueryFault {
        var answer = new ClusterQuery.Reply.Answer("{\"total\":1,\"streams\":[\"S\"]}");

        ClusterSnapshot snapshot =
                Snapshots.of(new Leaderless("2.10.27"), new TreeMap<>(Map.of("A", new Account(answer, answer))));

        assertThat(snapshot.streams()).isEmpty();
        assertThat(snapshot.gaps()).anyMatch(g -> g.isAboutAccount("A"));
    }

    @Test
    void consumersThatCannotBeListedAreAGap() throws QueryFault {
        ClusterSnapshot snapshot = withAccount(new ClusterQuery.Reply.TimedOut());

        assertThat(snapshot.streams().get(0).consumers()).isEmpty();
        assertThat(snapshot.gaps()).anyMatch(g -> g.isAboutAccount("A"));
    }
}
