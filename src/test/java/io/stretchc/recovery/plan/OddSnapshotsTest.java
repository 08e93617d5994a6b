package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.SnapshotConsistency;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plans for random snapshots with several faults at once: missing replicas, empty stores, unnamed peers and missing
 * leaders. Every scenario must give a safe plan, a refusal with a remedy, or nothing to do.
 */
public class OddSnapshotsTest {
    private static final List<String> VERSIONS =
            List.of("2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.5", "2.15.1");

    private static final List<Scenario> SCENARIOS = List.of(
            new Scenario.Recover(new SiteName("us")),
            new Scenario.Recover(new SiteName("emea")),
            new Scenario.Bridge(new SiteName("us")),
            new Scenario.Restore(new SiteName("us")),
            new Scenario.Restore(new SiteName("us"), true),
            new Scenario.Return(new SiteName("us")),
            new Scenario.Readmit(List.of(new ServerName("us_1")), false),
            new Scenario.Readmit(List.of(new ServerName("us_2"), new ServerName("emea_3")), true),
            new Scenario.Purge(),
            new Scenario.Fallback(List.of(), false),
            new Scenario.Fallback(List.of(), true),
            new Scenario.Fallback(List.of(new StreamId("APP", "foo")), false),
            new Scenario.Replace(new ServerName("us_2"), null),
            new Scenario.Replace(new ServerName("emea_1"), new ServerName("emea_2")),
            new Scenario.Home());

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 150);
    }

    static LongStream moreSeeds() {
        return LongStream.rangeClosed(1_000, 9_000);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void oddSnapshotGetsSafePlanOrRefusal(long seed) {
        check(seed);
    }

    @Test
    void unreachableArbiterIsNotTakenForTheHostOfAnUnreportedStream() {
        check(8466);
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @MethodSource("moreSeeds")
    void manyMoreOddSnapshotsGetSafePlanOrRefusal(long seed) {
        check(seed);
    }

    /** The odd snapshot of this seed. An arbiter runs in some, and one server runs another release. */
    public static ClusterSnapshot odd(long seed) {
        var random = new Random(seed);
        int version = random.nextInt(VERSIONS.size());
        var world = healthy(VERSIONS.get(version));
        if (seed % 3 == 0) {
            world.joined("emea_4");
        }
        if (seed % 5 == 0) {
            world.server("us_3").version = VERSIONS.get((version + 1) % VERSIONS.size());
        }
        return new Oddity(random).of(world.snapshot());
    }

    private static void check(long seed) {
        ClusterSnapshot odd = odd(seed);
        if (SnapshotConsistency.findContradiction(odd).isPresent()) {
            return; // it is not read
        }
        for (Scenario scenario : SCENARIOS) {
            var input = new PlanInput(LostSite.RICH, LostSite.SOURCE, odd, "sha256:s", null);
            PlanResult result = Planner.plan(input, scenario);
            if (result instanceof PlanResult.Planned planned) {
                // The verifier refuses a plan that this state cannot complete, and throws for a bug of the planner.
                assertThatCode(() -> new PlanVerifier().verify(input, result))
                        .as("seed %d, %s: %s%n%s", seed, scenario, LostSite.ids(planned.plan()), Oddity.summarize(odd))
                        .doesNotThrowAnyException();
            } else if (result instanceof PlanResult.Refused refused) {
                assertThat(refused.reasons()).isNotEmpty().allSatisfy(OddSnapshotsTest::assertHasCompleteRemedy);
            }
        }
    }

    /** The operator can paste every suggested {@code plan} and {@code status} command into a shell. */
    private static void assertHasCompleteRemedy(Refusal refusal) {
        assertThat(refusal.suggestedRemedy().render("prod.yaml"))
                .isNotEmpty()
                .doesNotContainPattern("`stretchc (plan|status)[^`]*(?<! prod\\.yaml)`");
    }

    private static io.stretchc.cluster.status.ClusterFixture healthy(String version) {
        var world = ClusterFixture.healthy();
        var em2 = new ClusterFixture.Stream("emea_2", "emea_3", "us_3");
        em2.placement = List.of("ha:2");
        var r1 = new ClusterFixture.Stream("emea_2");
        r1.replicas = 1;
        r1.placement = List.of();
        var usr3 = new ClusterFixture.Stream("us_1", "us_2", "us_3");
        usr3.placement = List.of("dc:1");
        world.with("em2", em2).with("r1em", r1).with("usr3", usr3);
        for (String s : List.of("emea_1", "emea_2", "emea_3", "us_1", "us_2", "us_3")) {
            world.server(s).version = version;
        }
        return world;
    }

    /** Injects one fault into a snapshot. */
    private record Oddity(Random random) {
        /** Summarizes a snapshot for a failure message. */
        static String summarize(ClusterSnapshot odd) {
            var text = new StringBuilder("answer: ");
            odd.servers()
                    .forEach(s -> text.append(s.name())
                            .append(s.jetstream() == ServerState.JetStream.DISABLED ? "(off) " : " "));
            text.append("\nmeta: ")
                    .append(odd.meta().size())
                    .append(" of ")
                    .append(labels(odd.meta().members()))
                    .append(" led by ")
                    .append(odd.meta().live().leader());
            odd.streams()
                    .forEach(s -> text.append('\n')
                            .append(s.name())
                            .append(" R")
                            .append(s.config().replicas())
                            .append(' ')
                            .append(s.config().placementTags())
                            .append(' ')
                            .append(labels(s.members()))
                            .append(" led by ")
                            .append(s.live().leader())
                            .append(", copies ")
                            .append(s.live().replicas().stream()
                                    .map(c -> c.server() + ":" + c.lastSequence())
                                    .toList()));
            return text.toString();
        }

        private static List<String> labels(List<Member> members) {
            return members.stream().map(m -> m.label() + stateMark(m.live())).toList();
        }

        private static String stateMark(Member.Live state) {
            if (state.offline()) {
                return "!";
            }
            return state.current() ? "" : "?";
        }

        ClusterSnapshot of(ClusterSnapshot whole) {
            ClusterSnapshot now = whole;
            if (random.nextInt(4) > 0) {
                now = killed(now, random.nextBoolean() ? "us" : "emea");
            }
            int changes = random.nextInt(5);
            for (int i = 0; i < changes; i++) {
                now = changed(now);
            }
            return now;
        }

        private ClusterSnapshot killed(ClusterSnapshot now, String prefix) {
            ClusterSnapshot left = now;
            for (ServerState s : now.servers()) {
                if (s.name().text().startsWith(prefix) && random.nextInt(6) > 0) {
                    left = without(left, s.name());
                }
            }
            return left;
        }

        private ClusterSnapshot changed(ClusterSnapshot now) {
            return switch (random.nextInt(9)) {
                case 0 ->
                    now.servers().isEmpty()
                            ? now
                            : without(now, any(now.servers()).name());
                case 1 ->
                    now.servers().isEmpty()
                            ? now
                            : emptied(now, any(now.servers()).name());
                case 2 ->
                    now.servers().isEmpty()
                            ? now
                            : switchedOff(now, any(now.servers()).name());
                case 3 -> meta(now, new MetaGroup(now.meta().size(), List.of(), new MetaGroup.Live(null, List.of())));
                case 4 -> forgotten(now);
                case 5 ->
                    streams(
                            now,
                            now.streams().stream()
                                    .filter(s -> random.nextInt(3) > 0)
                                    .toList());
                case 6 -> resized(now);
                default ->
                    streams(now, now.streams().stream().map(this::changed).toList());
            };
        }

        private <T> T any(List<T> list) {
            return list.get(random.nextInt(list.size()));
        }

        /** A member leaves the list of the meta leader, or its name is known no more. */
        private ClusterSnapshot forgotten(ClusterSnapshot now) {
            var members = new ArrayList<>(now.meta().members());
            if (members.isEmpty()) {
                return now;
            }
            int at = random.nextInt(members.size());
            Member m = members.remove(at);
            if (m.is(
                    now.meta().live().leader() == null
                            ? new ServerName("-")
                            : now.meta().live().leader())) {
                return now;
            }
            int size = members.size();
            if (random.nextBoolean()) {
                members.add(new Member(null, m.peer(), m.live()));
                size++;
            }
            return meta(now, new MetaGroup(size, members, now.meta().live()));
        }

        private ClusterSnapshot resized(ClusterSnapshot now) {
            int size = Math.max(0, now.meta().size() + random.nextInt(4) - 1);
            return meta(
                    now, new MetaGroup(size, now.meta().members(), now.meta().live()));
        }

        private ClusterSnapshot without(ClusterSnapshot now, ServerName gone) {
            ServerName leader = now.meta().live().leader();
            boolean led = leader != null && !leader.equals(gone);
            var left = new ClusterSnapshot(
                    now.cluster(),
                    now.domain(),
                    now.servers().stream().filter(s -> !s.name().equals(gone)).toList(),
                    new MetaGroup(
                            now.meta().size(),
                            now.meta().members(),
                            new MetaGroup.Live(led ? leader : null, led ? List.of(leader) : List.of())),
                    now.streams(),
                    now.gaps());
            return emptied(left, gone);
        }

        /** Removes the server's replica. */
        private ClusterSnapshot emptied(ClusterSnapshot now, ServerName server) {
            return streams(
                    now,
                    now.streams().stream()
                            .map(s -> stream(
                                    s,
                                    s.config(),
                                    s.members(),
                                    new StreamState.Live(
                                            server.equals(s.live().leader())
                                                    ? null
                                                    : s.live().leader(),
                                            s.live().replicas().stream()
                                                    .filter(c -> !c.server().equals(server))
                                                    .toList())))
                            .toList());
        }

        private ClusterSnapshot switchedOff(ClusterSnapshot now, ServerName server) {
            ServerName leader = now.meta().live().leader();
            ClusterSnapshot left = server.equals(leader)
                    ? meta(
                            now,
                            new MetaGroup(now.meta().size(), now.meta().members(), new MetaGroup.Live(null, List.of())))
                    : now;
            return emptied(
                    new ClusterSnapshot(
                            left.cluster(),
                            left.domain(),
                            left.servers().stream()
                                    .map(s -> s.name().equals(server) ? off(s) : s)
                                    .toList(),
                            left.meta(),
                            left.streams(),
                            left.gaps()),
                    server);
        }

        private static ServerState off(ServerState s) {
            return new ServerState(
                    s.name(),
                    s.peer(),
                    s.version(),
                    s.cluster(),
                    s.domain(),
                    s.site(),
                    s.tags(),
                    ServerState.JetStream.DISABLED,
                    new ServerState.Live(
                            s.live().id(), s.live().started(), s.live().configDigest(), null, 0, 0));
        }

        private StreamState changed(StreamState s) {
            List<ServerName> names = IntStream.rangeClosed(1, 3)
                    .boxed()
                    .flatMap(i -> java.util.stream.Stream.of("us_" + i, "emea_" + i))
                    .map(ServerName::new)
                    .toList();
            var members = new ArrayList<>(s.members());
            var copies = new ArrayList<>(s.live().replicas());
            StreamConfig config = s.config();
            ServerName leader = s.live().leader();
            switch (random.nextInt(8)) {
                case 6 -> {
                    // the meta leader names it, and no server that answers has anything of it
                    members.clear();
                    copies.clear();
                    leader = null;
                    config = new StreamConfig(0, null, List.of(), List.of(), "", "", "{}");
                }
                case 0 -> {
                    if (!members.isEmpty()) {
                        Member m = members.remove(random.nextInt(members.size()));
                        leader = leader != null && m.is(leader) ? null : leader;
                    }
                }
                case 1 -> {
                    ServerName more = any(names);
                    if (members.stream().noneMatch(m -> m.is(more))) {
                        members.add(new Member(
                                more, more.peerId(), new Member.Live(random.nextBoolean(), false, 0, Duration.ZERO)));
                    }
                }
                case 2 -> leader = null;
                case 3 -> {
                    if (!copies.isEmpty()) {
                        StreamState.Replica c = copies.remove(random.nextInt(copies.size()));
                        leader = c.server().equals(leader) ? null : leader;
                    }
                }
                case 4 -> {
                    if (!copies.isEmpty()) {
                        int at = random.nextInt(copies.size());
                        StreamState.Replica c = copies.get(at);
                        long last = random.nextInt(10);
                        copies.set(at, new StreamState.Replica(c.server(), last, 0, last == 0 ? 0 : 1, last));
                    }
                }
                case 5 ->
                    config = new StreamConfig(
                            random.nextInt(6),
                            config.placementCluster(),
                            random.nextBoolean() ? config.placementTags() : List.of("ha:2"),
                            config.subjects(),
                            config.storage(),
                            config.retention(),
                            config.json());
                default -> {
                    members.replaceAll(m -> random.nextBoolean()
                            ? new Member(m.name(), m.peer(), new Member.Live(false, true, 3, Duration.ofMinutes(3)))
                            : m);
                    Collections.shuffle(members, random);
                }
            }
            return stream(s, config, members, new StreamState.Live(leader, copies));
        }

        private static StreamState stream(
                StreamState s, StreamConfig config, List<Member> members, StreamState.Live live) {
            return new StreamState(s.account(), s.name(), config, members, s.consumers(), live);
        }

        private static ClusterSnapshot meta(ClusterSnapshot now, MetaGroup meta) {
            return new ClusterSnapshot(now.cluster(), now.domain(), now.servers(), meta, now.streams(), now.gaps());
        }

        private static ClusterSnapshot streams(ClusterSnapshot now, List<StreamState> streams) {
            return new ClusterSnapshot(now.cluster(), now.domain(), now.servers(), now.meta(), streams, now.gaps());
        }
    }
}
