package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.GapComparison;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Gives three replicas every combination of faults, and judges the repair by the sequences that each really has. Clients
 * have published 1 to 100, purged 1 to 10, and deleted 40 to 44. The planner sees only what servers report.
 */
final class ReplicaChoiceTest {
    /** The first one leads. */
    private static final List<ServerName> SERVERS =
            Stream.of("emea_1", "us_1", "us_2").map(ServerName::new).toList();

    private static final SortedSet<Long> ACKNOWLEDGED = without(range(11, 100), range(40, 44));
    private static final Instant BEFORE_FIRST_MESSAGE = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant FIRST_MESSAGE = BEFORE_FIRST_MESSAGE.plusSeconds(60);
    private static final Instant AFTER_FIRST_MESSAGE = FIRST_MESSAGE.plusSeconds(60);

    private static final Set<Kind> LISTED = Set.of(Kind.LOG, Kind.BUCKET, Kind.SEALED_LOG);

    enum Kind {
        LOG("limits", ""),
        BUCKET("limits", ",\"allow_rollup_hdrs\":true"),
        UNLISTABLE_LOG("limits", ",\"max_consumers\":1"),
        SEALED_LOG("limits", ",\"deny_delete\":true,\"deny_purge\":true"),
        UNLISTABLE_SEALED_LOG("limits", ",\"deny_delete\":true,\"deny_purge\":true,\"max_consumers\":1"),
        WORK_QUEUE("workqueue", ""),
        INTEREST("interest", ""),
        INTEREST_WITHOUT_DELETIONS("interest", ",\"deny_delete\":true");

        final String retention;
        final String settings;

        Kind(String retention, String settings) {
            this.retention = retention;
            this.settings = settings;
        }
    }

    private enum Fault {
        NONE,
        LOST_FIRST_BLOCK,
        LOST_MIDDLE_BLOCK,
        LOST_OTHER_BLOCK_OF_THAT_SIZE,
        LOST_EVERYTHING,
        MISSED_PURGE,
        MISSED_DELETION,
        LOST_BLOCK_AND_MISSED_PURGE,
        LAGS,
        LAGS_AND_LOST_BLOCK,
        UNREACHABLE;

        SortedSet<Long> sequences() {
            return switch (this) {
                case NONE, UNREACHABLE -> ACKNOWLEDGED;
                case LOST_FIRST_BLOCK -> without(ACKNOWLEDGED, range(11, 30));
                case LOST_MIDDLE_BLOCK -> without(ACKNOWLEDGED, range(50, 62));
                case LOST_OTHER_BLOCK_OF_THAT_SIZE -> without(ACKNOWLEDGED, range(70, 82));
                case LOST_EVERYTHING -> new TreeSet<>();
                case MISSED_PURGE -> without(range(1, 100), range(40, 44));
                case MISSED_DELETION -> range(11, 100);
                case LOST_BLOCK_AND_MISSED_PURGE -> without(MISSED_PURGE.sequences(), range(70, 86));
                case LAGS -> without(ACKNOWLEDGED, range(91, 100));
                case LAGS_AND_LOST_BLOCK -> without(LAGS.sequences(), range(11, 60));
            };
        }

        boolean lags() {
            return this == LAGS || this == LAGS_AND_LOST_BLOCK;
        }

        boolean isDamage() {
            return this != NONE && this != LAGS && this != UNREACHABLE;
        }
    }

    /** @param haveAllRestarted whether the servers without a fault have restarted too, so that restarts show nothing */
    private record Case(Kind kind, List<Fault> faults, boolean haveAllRestarted, Set<ServerName> standIns) {
        Case(Kind kind, Fault... faults) {
            this(kind, List.of(faults), /* haveAllRestarted= */ true, Set.of());
        }

        Fault faultOf(ServerName server) {
            return faults.get(SERVERS.indexOf(server));
        }

        SortedSet<Long> sequencesOn(ServerName server) {
            return faultOf(server).sequences();
        }

        List<ServerName> reachable() {
            return SERVERS.stream()
                    .filter(server -> faultOf(server) != Fault.UNREACHABLE)
                    .toList();
        }
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"LOG", "WORK_QUEUE", "INTEREST"})
    @org.junit.jupiter.api.Tag("exhaustive")
    void theKeptStateIsRightWithFurtherSettings(Kind kind) {
        theKeptStateIsWhatClientsAcknowledgedOrThePlanBoundsAndSavesTheDifference(kind);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOG", "WORK_QUEUE", "INTEREST"})
    void theKeptStateIsWhatClientsAcknowledgedOrThePlanBoundsAndSavesTheDifference(Kind kind) {
        int repairs = 0;
        for (Case drawn : allCases(kind)) {
            Optional<Plan> plan = planRepair(drawn);
            if (plan.isPresent()) {
                repairs++;
                keptBy(plan.get()).forEach(kept -> checkKept(drawn, plan.get(), kept));
            }
        }
        assertThat(repairs).isGreaterThan(300);
    }

    private static void checkKept(Case drawn, Plan plan, ServerName kept) {
        assertThat(drawn.faultOf(kept).lags()).as("%s keeps %s", drawn, kept).isFalse();
        SortedSet<Long> result = drawn.sequencesOn(kept);
        var saved = new TreeSet<Long>();
        var available = new TreeSet<Long>();
        drawn.reachable().forEach(server -> available.addAll(drawn.sequencesOn(server)));
        savedBy(plan).forEach(server -> saved.addAll(drawn.sequencesOn(server)));
        // In a work queue and an interest stream, the ack floor proves that nobody needs the purged messages.
        available.removeIf(sequence -> sequence <= 10 && !drawn.kind().retention.equals("limits"));
        SortedSet<Long> discarded = without(available, result);
        SortedSet<Long> restored = without(without(result, ACKNOWLEDGED), drawn.sequencesOn(SERVERS.get(0)));
        LossEntry loss = plan.losses().get(0);

        assertThat((long) discarded.size()).as("discarded in %s", drawn).isLessThanOrEqualTo(loss.countDeleted());
        assertThat(without(discarded, saved)).as("unsaved in %s", drawn).isEmpty();
        assertThat((long) restored.size())
                .as("restored in %s", drawn)
                .isLessThanOrEqualTo(Objects.requireNonNull(loss.choice()).restored());
        if (!discarded.isEmpty() || !restored.isEmpty()) {
            assertThat(plan.needsApprovalById()).as("%s", drawn).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void oneDamagedReplicaIsAlwaysRepaired(Kind kind) {
        List<Case> cases = allCases(kind).stream()
                .filter(drawn ->
                        drawn.faults().stream().filter(Fault.NONE::equals).count() == 2)
                .filter(drawn -> drawn.faults().stream().anyMatch(fault -> fault.isDamage() && !fault.lags()))
                .toList();

        assertThat(cases)
                .hasSizeGreaterThan(12)
                .allSatisfy(drawn -> assertThat(planRepair(drawn))
                        .as("%s", drawn)
                        .hasValueSatisfying(plan -> checkOneFault(drawn, plan)));
    }

    /**
     * Two replicas can each have lost messages in the middle, and without a listing servers report that exactly as they do a
     * leader that has missed a deletion. Clients then keep what they read, within a bound that needs approval.
     */
    private static void checkOneFault(Case drawn, Plan plan) {
        boolean mayFollowersHaveLost = drawn.kind().retention.equals("interest")
                || (drawn.haveAllRestarted() && !LISTED.contains(drawn.kind()));
        if (mayFollowersHaveLost && drawn.faults().get(0) == Fault.MISSED_DELETION) {
            assertThat(keptBy(plan)).containsExactly(SERVERS.get(0));
            assertThat(Objects.requireNonNull(plan.losses().get(0).choice()).restored())
                    .isGreaterThanOrEqualTo(without(Fault.MISSED_DELETION.sequences(), ACKNOWLEDGED)
                            .size());
            assertThat(plan.needsApprovalById()).isTrue();
        } else {
            assertThat(keptBy(plan)).allMatch(server -> drawn.faultOf(server) == Fault.NONE);
        }
    }

    @Test
    void aLeaderThatStartsBeyondAllConsumersOfAnInterestStreamIsNotKept() {
        for (Fault fault : List.of(Fault.LOST_FIRST_BLOCK, Fault.LOST_EVERYTHING)) {
            Plan plan = planRepair(new Case(Kind.INTEREST_WITHOUT_DELETIONS, fault, fault, Fault.NONE))
                    .orElseThrow();

            assertThat(keptBy(plan)).containsExactly(SERVERS.get(2));
            assertThat(plan.needsApprovalById()).isTrue();
        }
    }

    /** Servers report a lost first block exactly as they do its deletion by a client. */
    @Test
    void aRestartedFollowerDoesNotBringBackTheUndeliveredMessagesThatAClientMayHaveDeleted() {
        Plan plan = planRepair(new Case(Kind.INTEREST, Fault.LOST_FIRST_BLOCK, Fault.LOST_FIRST_BLOCK, Fault.NONE))
                .orElseThrow();

        assertThat(keptBy(plan)).contains(SERVERS.get(0)).doesNotContain(SERVERS.get(2));
        assertThat(savedBy(plan))
                .as("the gaps of an interest stream cannot be listed")
                .isEqualTo(SERVERS);
        assertThat(plan.needsApprovalById()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void twoEmptyStandInsLoseAgainstOneSurvivor(Kind kind) {
        for (int survivor = 0; survivor < SERVERS.size(); survivor++) {
            ServerName expected = SERVERS.get(survivor);
            List<Fault> faults = SERVERS.stream()
                    .map(server -> server.equals(expected) ? Fault.NONE : Fault.LOST_EVERYTHING)
                    .toList();
            var standIns = new TreeSet<>(SERVERS);
            standIns.remove(expected);
            ClusterSnapshot snapshot = observe(new Case(kind, faults, /* haveAllRestarted= */ true, standIns));

            assertThat(ReplicaDamage.find(snapshot, snapshot.streams().get(0))
                            .orElseThrow()
                            .completeServers())
                    .containsExactly(expected);
        }
    }

    @Test
    void twoNewReplicasOfABusyInterestStreamDoNotOutvoteTheLeader() {
        var drawn = new Case(Kind.INTEREST, Fault.NONE, Fault.LOST_FIRST_BLOCK, Fault.LOST_FIRST_BLOCK);

        assertThat(keptBy(planRepair(drawn).orElseThrow())).containsExactly(SERVERS.get(0));
    }

    @ParameterizedTest
    @EnumSource
    void twoFollowersWithEquallyManyGapsDoNotOutvoteTheLeader(Kind kind) {
        var drawn = new Case(kind, Fault.NONE, Fault.LOST_MIDDLE_BLOCK, Fault.LOST_OTHER_BLOCK_OF_THAT_SIZE);

        assertThat(keptBy(planRepair(drawn).orElseThrow())).containsExactly(SERVERS.get(0));
    }

    @Test
    void aFollowerIsKeptIfAMajorityHasEachOfItsMessages() {
        var drawn = new Case(Kind.LOG, Fault.LOST_MIDDLE_BLOCK, Fault.LOST_OTHER_BLOCK_OF_THAT_SIZE, Fault.NONE);

        assertThat(keptBy(planRepair(drawn).orElseThrow())).containsExactly(SERVERS.get(2));
    }

    @ParameterizedTest
    @EnumSource(names = {"SEALED_LOG", "UNLISTABLE_SEALED_LOG"})
    void aDeletionFromBeforeTheStreamWasSealedIsNotUndone(Kind kind) {
        Plan plan = planRepair(new Case(kind, Fault.NONE, Fault.NONE, Fault.MISSED_DELETION))
                .orElseThrow();

        assertThat(keptBy(plan)).contains(SERVERS.get(0)).doesNotContain(SERVERS.get(2));
        assertThat(savedBy(plan)).contains(SERVERS.get(2));
        assertThat(plan.needsApprovalById()).isTrue();
    }

    @Test
    void aServerThatNeverRestartedWinsAgainstTwoThatDid() {
        var faults = List.of(Fault.LOST_MIDDLE_BLOCK, Fault.LOST_MIDDLE_BLOCK, Fault.NONE);

        Plan plan = planRepair(new Case(Kind.LOG, faults, /* haveAllRestarted= */ false, Set.of()))
                .orElseThrow();

        assertThat(keptBy(plan)).containsExactly(SERVERS.get(2));
        assertThat(plan.needsApprovalById()).isTrue();
    }

    @Test
    void withoutAMajorityClientsKeepReadingWhatTheLeaderHas() {
        Plan plan = planRepair(new Case(Kind.LOG, Fault.NONE, Fault.MISSED_PURGE, Fault.MISSED_DELETION))
                .orElseThrow();

        assertThat(keptBy(plan)).containsExactly(SERVERS.get(0));
        assertThat(savedBy(plan)).containsExactly(SERVERS.get(1), SERVERS.get(2));
    }

    @Test
    void aDisputeWaitsForTheReplicaThatCouldDecideIt() {
        assertThat(planRepair(
                        new Case(Kind.WORK_QUEUE, Fault.LOST_MIDDLE_BLOCK, Fault.NONE, Fault.LAGS_AND_LOST_BLOCK)))
                .isEmpty();
    }

    private static List<Case> allCases(Kind kind) {
        var cases = new ArrayList<Case>();
        for (Fault leader : Fault.values()) {
            if (leader.lags() || leader == Fault.UNREACHABLE) {
                continue;
            }
            for (Fault first : Fault.values()) {
                // The followers are alike, so their order does not matter.
                for (Fault second : EnumSet.range(first, Fault.UNREACHABLE)) {
                    List<Fault> faults = List.of(leader, first, second);
                    cases.add(new Case(kind, faults, /* haveAllRestarted= */ true, Set.of()));
                    cases.add(new Case(kind, faults, /* haveAllRestarted= */ false, Set.of()));
                }
            }
        }
        return cases;
    }

    /** Returns the verified plan, if it discards a replica. */
    private static Optional<Plan> planRepair(Case drawn) {
        var input = new PlanInput(ClusterFixture.TOPOLOGY, new Plan.Source("", ""), observe(drawn), "", null);
        PlanResult result = new PlanVerifier().verify(input, Planner.plan(input, new Scenario.Refill()));
        return result instanceof PlanResult.Planned planned
                        && actionsOf(planned.plan()).anyMatch(action -> action.is(Trait.CHANGES_REPLICAS))
                ? Optional.of(planned.plan())
                : Optional.empty();
    }

    /** Returns the servers onto which the plan may scale the stream down. */
    private static List<ServerName> keptBy(Plan plan) {
        return actionsOf(plan)
                .filter(action -> action.is(Trait.MOVES_LEADER))
                .findFirst()
                .orElseThrow()
                .preferredLeaders();
    }

    /** Returns the servers whose stores are copied before any replica changes. */
    private static List<ServerName> savedBy(Plan plan) {
        return actionsOf(plan)
                .takeWhile(action -> !action.is(Trait.CHANGES_REPLICAS))
                .filter(CopyStores.class::isInstance)
                .flatMap(action -> ((CopyStores) action).serversToCopy().stream())
                .toList();
    }

    private static Stream<Action> actionsOf(Plan plan) {
        return plan.steps().stream().map(Step::action);
    }

    private static ClusterSnapshot observe(Case drawn) {
        ClusterFixture world = ClusterFixture.healthy().withClock("emea_1", FIRST_MESSAGE.plusSeconds(600));
        ClusterFixture.Stream fixture = world.stream("foo");
        fixture.retention = drawn.kind().retention;
        fixture.more = drawn.kind().settings;
        // The floor is read after the replicas, and so can be past their first message.
        fixture.ackFloor = 12;
        fixture.delivered = 14;
        drawn.standIns().forEach(server -> world.server(server.text()).tags = List.of(Tag.NO_STREAMS));
        SERVERS.stream()
                .filter(server -> !drawn.reachable().contains(server))
                .forEach(server -> world.killed(server.text()));
        ClusterSnapshot healthy = world.snapshot();
        StreamState stream = healthy.streams().get(0);
        List<Member> members = stream.members().stream()
                .map(member -> member.withKeepsUp(
                        !drawn.faultOf(Objects.requireNonNull(member.name())).lags()))
                .toList();
        List<Replica> replicas =
                drawn.reachable().stream().map(server -> report(drawn, server)).toList();
        List<ServerState> servers = healthy.servers().stream()
                .map(server -> hasRestarted(drawn, server.name()) ? restarted(server) : server)
                .toList();
        stream = stream.with(members, stream.consumers(), new StreamState.Live(SERVERS.get(0), replicas));
        ClusterSnapshot snapshot = healthy.with(servers, healthy.meta(), List.of(stream));
        StreamState compared = ReplicaReadings.compareIdle(snapshot, stream)
                .map(stream::withComparison)
                .orElse(stream);
        return snapshot.with(servers, healthy.meta(), List.of(withListings(drawn, snapshot, compared)));
    }

    private static StreamState withListings(Case drawn, ClusterSnapshot snapshot, StreamState stream) {
        var limits = new JetStreamLimits(List.of(), snapshot);
        return GapComparison.begin(snapshot, stream)
                .filter(begun -> GapComparison.isPossibleFor(snapshot, stream, limits))
                .map(begun -> begun.followedBy(begun.servers().stream()
                        .collect(Collectors.toMap(
                                server -> server,
                                server -> SequenceSet.of(
                                        drawn.sequencesOn(server).stream().mapToLong(Long::longValue))))))
                .map(listed -> listed.addTo(snapshot, stream))
                .orElse(stream);
    }

    private static boolean hasRestarted(Case drawn, ServerName server) {
        return drawn.haveAllRestarted()
                || (SERVERS.contains(server) && drawn.faultOf(server).isDamage());
    }

    private static ServerState restarted(ServerState server) {
        ServerState.Live live = server.live();
        return server.with(
                server.jetstream(),
                new ServerState.Live(
                        live.id(),
                        AFTER_FIRST_MESSAGE.toString(),
                        live.configDigest(),
                        live.configLoadTime(),
                        live.meta(),
                        live.usage(),
                        live.settings(),
                        live.links()));
    }

    private static Replica report(Case drawn, ServerName server) {
        SortedSet<Long> sequences = drawn.sequencesOn(server);
        long last = drawn.faultOf(server).lags() ? 90 : 100;
        return new Replica(
                server,
                sequences.size(),
                sequences.size() * 10L,
                sequences.isEmpty() ? last + 1 : sequences.first(),
                last,
                /* renumbered= */ false,
                sequences.isEmpty() ? null : FIRST_MESSAGE);
    }

    private static SortedSet<Long> range(long first, long last) {
        return new TreeSet<>(LongStream.rangeClosed(first, last).boxed().toList());
    }

    private static SortedSet<Long> without(Collection<Long> all, Collection<Long> removed) {
        var rest = new TreeSet<>(all);
        rest.removeAll(removed);
        return rest;
    }
}
