package io.stretchc.recovery.mirroring.status;

import static io.stretchc.recovery.mirroring.StatusFixture.EAST;
import static io.stretchc.recovery.mirroring.StatusFixture.JOBS;
import static io.stretchc.recovery.mirroring.StatusFixture.NOW;
import static io.stretchc.recovery.mirroring.StatusFixture.ORDERS;
import static io.stretchc.recovery.mirroring.StatusFixture.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Instruction;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Remedy;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.StatusFixture;
import io.stretchc.recovery.mirroring.state.Checkpoint;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.status.MirrorStatus.State;
import io.stretchc.recovery.mirroring.status.MirroringProblem.Kind;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MirroringAssessmentTest {
    private static final String PLAN = "stretchc plan t.yaml -o plan.yaml";
    private static final String STATUS = "stretchc status t.yaml";
    private static final String CHECKPOINT = "stretchc checkpoint t.yaml";

    private final StatusFixture sites = StatusFixture.healthy();

    private static MirrorStatus ordersIn(StatusFixture fixture) throws QueryFault {
        return fixture.assess().mirrors().stream()
                .filter(mirror -> mirror.stream().equals(ORDERS))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void remedyOfOneSiteSuggestsThePlanThatCanChangeItsStreams() throws QueryFault {
        MirroredStatus.Site site = sites.status().sites().get(0);
        var remedy = new Remedy("Run `stretchc plan TOPOLOGY`, then `stretchc verify TOPOLOGY`.");
        var advisor = new MirroringAdvisor(sites.topology(), sites.state(), sites.assess(), "t.yaml");

        NextStep step = advisor.adapt(site, NextStep.manual(new NextStep.Advice("", remedy), site.arguments()))
                .orElseThrow();

        assertThat(step.text()).contains("`" + PLAN + "`", "`stretchc verify t.yaml --in-site east`");
    }

    private static void assertProblems(StatusFixture fixture, Kind... kinds) throws QueryFault {
        assertThat(fixture.assess().problems())
                .extracting(MirroringProblem::kind)
                .containsExactly(kinds);
    }

    private static void assertCommands(StatusFixture fixture, String... commands) throws QueryFault {
        assertThat(fixture.status().nextSteps()).extracting(NextStep::command).containsExactly(commands);
    }

    private static List<Invariant> invariantsWith(Verdict verdict, StatusFixture fixture) throws QueryFault {
        return new MirroringChecks(fixture.assess(), fixture.state())
                .evaluate().stream()
                        .filter(finding -> finding.verdict() == verdict)
                        .map(Finding::invariant)
                        .distinct()
                        .toList();
    }

    @Test
    void streamsThatEndAlikeAreCurrentWithoutARequest() throws QueryFault {
        assertProblems(sites);
        assertThat(sites.assess().mirrors())
                .containsExactly(
                        new MirrorStatus(JOBS, State.OPTED_OUT, null, null),
                        new MirrorStatus(ORDERS, State.CURRENT, 0L, null));
        assertThat(sites.messageRequests).isZero();
        assertThat(invariantsWith(Verdict.HOLDS, sites)).hasSize(5);
        assertCommands(sites, "stretchc verify t.yaml");
    }

    @Test
    void recreatedOriginWithTheSameSequencesHasDiverged() throws QueryFault {
        sites.origin().messages.clear();
        sites.origin().append(3, 2, 1);

        assertThat(ordersIn(sites)).isEqualTo(new MirrorStatus(ORDERS, State.DIVERGED, null, null));
        assertThat(sites.status().health()).isEqualTo(Health.CRITICAL);
        assertThat(invariantsWith(Verdict.BROKEN, sites)).containsExactly(Invariant.IV504);
        assertCommands(sites, "nats stream backup --context=app-west -- ORDERS backup-ORDERS");
    }

    @Test
    void mirrorOfADeletedOriginHasDiverged() throws QueryFault {
        sites.streamsOf(EAST).remove(ORDERS);

        assertProblems(sites, Kind.DIVERGED);
    }

    @Test
    void cutLinkShowsTheMissingMessagesAndTheAgeOfTheOldest() throws QueryFault {
        sites.mirror().hasContact = false;
        sites.origin().append(12, 5);

        assertThat(ordersIn(sites)).isEqualTo(new MirrorStatus(ORDERS, State.DISCONNECTED, 2L, NOW.minusSeconds(12)));
        assertProblems(sites, Kind.DISCONNECTED);
        assertThat(sites.assess().drift()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"30, CURRENT, HEALTHY", "31, BEHIND, DEGRADED"})
    void mirrorInContactIsBehindOnlyIfItLacksAnOldMessage(long age, State state, Health health) throws QueryFault {
        sites.origin().append(age);

        assertThat(ordersIn(sites)).isEqualTo(new MirrorStatus(ORDERS, state, 1L, NOW.minusSeconds(age)));
        assertThat(sites.status().health()).isEqualTo(health);
    }

    @ParameterizedTest
    @ValueSource(strings = {"east", "west"})
    void lagIsUnknownWhileASiteIsUnreachable(String site) throws QueryFault {
        sites.without(new SiteName(site));

        assertThat(ordersIn(sites).missing()).isNull();
        assertThat(ordersIn(sites).lagAt(NOW)).isEmpty();
        assertThat(invariantsWith(Verdict.BROKEN, sites)).containsExactly(Invariant.IV501);
        assertThat(invariantsWith(Verdict.HOLDS, sites)).isEmpty();
    }

    @Test
    void lagIsUnknownIfTheMessagesCannotBeRead() throws QueryFault {
        sites.origin().append(1);
        sites.rejectsRequests = true;

        assertThat(ordersIn(sites)).isEqualTo(new MirrorStatus(ORDERS, State.UNKNOWN, null, null));
        assertThat(sites.assess().checkpoints()).isEmpty();
        assertThat(sites.status().health()).isEqualTo(Health.UNKNOWN);
    }

    @Test
    void lagIsUnknownWithoutALeader() throws QueryFault {
        sites.origin().hasLeader = false;

        assertThat(ordersIn(sites).missing()).isNull();
        assertProblems(sites, Kind.NOT_COMPARED);
    }

    @Test
    void unreachablePrimaryLeadsToAFailoverAfterAConfirmation() throws QueryFault {
        sites.without(EAST);

        assertCommands(sites, STATUS, "stretchc plan --lost east t.yaml -o failover.yaml");
        assertThat(sites.status().nextSteps()).allMatch(step -> step.choice() != null);
        assertThat(sites.assess().checkpoints())
                .extracting(MirroringStatus.SavedPositions::time)
                .containsExactly(NOW.minusSeconds(8));
    }

    @Test
    void primaryThatTheMirrorsStillHearIsNoReasonToFailOver() throws QueryFault {
        sites.without(EAST).mirror().hasContact = true;

        assertCommands(sites, STATUS);
    }

    @Test
    void otherPrimaryInTheTopologyIsAPendingSwitchover() throws QueryFault {
        sites.declaringPrimary(WEST);

        assertThat(sites.assess().isPrimary(EAST)).isTrue();
        assertThat(sites.status().health()).isEqualTo(Health.HEALTHY);
        assertThat(sites.assess().drift()).extracting(MirroringProblem::kind).containsExactly(Kind.SWITCHOVER_PENDING);
        assertThat(new MirroringChecks(sites.assess(), sites.state()).findExpected())
                .isEmpty();
        assertCommands(sites, PLAN);
    }

    @Test
    void failoverLeavesNoStandbyWhichVerifyExpects() throws QueryFault {
        StatusFixture failedOver = StatusFixture.failedOver().without(EAST);
        var checks = new MirroringChecks(failedOver.assess(), failedOver.state());

        assertProblems(failedOver, Kind.NO_STANDBY, Kind.SWITCHOVER_PENDING);
        assertThat(failedOver.status().health()).isEqualTo(Health.FAILED_OVER);
        assertThat(checks.evaluate())
                .filteredOn(finding -> finding.verdict() == Verdict.BROKEN)
                .containsExactlyElementsOf(checks.findExpected());
    }

    @Test
    void returningPrimaryAcceptsWritesAndHasUnmirroredMessages() throws QueryFault {
        StatusFixture returned = StatusFixture.failedOver().declaringPrimary(WEST);
        returned.origin().append(60, 59);

        assertThat(returned.assess().problems())
                .extracting(MirroringProblem::kind, MirroringProblem::messages)
                .containsExactly(
                        tuple(Kind.WRITABLE_IN_BOTH, 0L),
                        tuple(Kind.UNMIRRORED_MESSAGES, 2L),
                        tuple(Kind.NO_STANDBY, 0L));
        assertCommands(returned, PLAN);
    }

    @Test
    void formerPrimaryWithoutFurtherMessagesOnlyAwaitsItsDemotion() throws QueryFault {
        StatusFixture returned = StatusFixture.failedOver().declaringPrimary(WEST);
        returned.origin().listenOn(StreamForms.parkedSubject("ORDERS"));

        assertProblems(returned, Kind.NOT_DEMOTED, Kind.NO_STANDBY);
    }

    @Test
    void parkedStreamOfThePrimaryIsCriticalAndLeftToThisAssessment() throws QueryFault {
        sites.origin().listenOn(StreamForms.parkedSubject("ORDERS"));

        assertProblems(sites, Kind.PARKED);
        assertCommands(sites, PLAN);
        assertThat(MirroringAssessment.viewOf(sites.topology(), sites.state(), EAST)
                        .omittedStreams())
                .containsExactly("APP/ORDERS");
        assertCommands(sites.without(WEST), "stretchc plan --lost west t.yaml -o failover.yaml");
    }

    @Test
    void siteWithOlderRolesHasNotFinished() throws QueryFault {
        sites.recordRoles(EAST, new SiteRoles(EAST, 2, /* isStandbyLost= */ false));

        assertProblems(sites, Kind.ROLES_DIFFER, Kind.CHECKPOINT_STALE);
        assertCommands(sites, PLAN); // A checkpoint refuses in this state.
    }

    @Test
    void sitesWithoutRolesHaveNoPrimary() throws QueryFault {
        sites.streamsOf(EAST).clear();
        sites.streamsOf(WEST).clear();

        assertThat(sites.assess().roles()).isNull();
        assertCommands(sites, PLAN);
    }

    @Test
    void missingMirrorIsDrift() throws QueryFault {
        sites.streamsOf(WEST).remove(ORDERS);

        assertThat(sites.assess().drift()).extracting(MirroringProblem::kind).containsExactly(Kind.MIRROR_MISSING);
        assertCommands(sites, PLAN);
    }

    @Test
    void copyOfADeclaredConsumerMustExistAndBePaused() throws QueryFault {
        sites.mirror().consumers.clear();
        assertProblems(sites, Kind.CONSUMER_DIFFERS);

        sites.mirror().addConsumer("billing", "{}");
        assertProblems(sites, Kind.CONSUMER_DIFFERS);
        assertCommands(sites, CHECKPOINT);
    }

    @Test
    void undeclaredConsumerWithoutACopyIsOnlyAWarning() throws QueryFault {
        sites.origin().addConsumer("audit", "{}");

        assertProblems(sites, Kind.CONSUMER_NOT_SAVED);
        assertThat(sites.status().health()).isEqualTo(Health.HEALTHY);
    }

    @Test
    void copyWithAStartSequenceStandsForAConsumerThatCannotBeReset() throws QueryFault {
        sites.origin().addConsumer("audit", "{\"deliver_policy\":\"new\"}");
        sites.mirror()
                .addConsumer(
                        "audit", sites.origin().consumers.get(1).startingAt(1).configOfCopy(NOW));

        assertProblems(sites, Kind.UNSUPPORTED, Kind.CONSUMER_POLICY_REPLACED);
        assertThat(sites.status().mirroring().mirrors())
                .extracting(MirrorStatus::state)
                .containsOnlyOnce(State.UNSUPPORTED);
    }

    @ParameterizedTest
    @CsvSource({"0, 301", "7, 1"})
    void oldCheckpointOrOneOfAnotherEpochIsStale(long epoch, long age) throws QueryFault {
        sites.checkpoint = Optional.of(new Checkpoint(epoch, NOW.minusSeconds(age), new TreeMap<>()));

        assertProblems(sites, Kind.CHECKPOINT_STALE);
        assertCommands(sites, CHECKPOINT);
    }

    @Test
    void messagesThatOnlyOneSiteHasAreCounted() throws QueryFault {
        sites.origin().messages.remove(2L);
        sites.stream(EAST, new StreamId("APP", "ADHOC")).listenOn("adhoc");
        sites.stream(WEST, JOBS).listenOn(StreamForms.parkedSubject("JOBS"));
        sites.stream(WEST, JOBS).append(9, 8);
        StatusFixture.Stored tail = sites.stream(WEST, SavedTail.idOf(ORDERS, 1));
        tail.listenOn(StreamForms.parkedSubject("ORDERS_TAIL_1"));
        tail.config.setAll(SavedTail.settingsFor(ORDERS));
        tail.append(7, 6, 5);

        assertThat(sites.assess().problems())
                .extracting(MirroringProblem::kind, MirroringProblem::messages)
                .containsExactly(
                        tuple(Kind.DELETIONS_NOT_MIRRORED, 1L),
                        tuple(Kind.UNDECLARED, 0L),
                        tuple(Kind.LEFT_IN_STANDBY, 2L),
                        tuple(Kind.SAVED_TAIL, 3L));
    }

    @Test
    void undeclaredStreamInBothSitesIsCriticalOnlyIfItWasPromoted() throws QueryFault {
        var events = new StreamId("APP", "EVENTS");
        sites.stream(EAST, events).listenOn("events");
        sites.stream(WEST, events).listenOn("events");
        assertThat(sites.assess().problemsOf(Kind.WRITABLE_IN_BOTH)).isEmpty();

        sites.stream(EAST, events)
                .config
                .putObject("metadata")
                .put("stretchc.epoch", "0")
                .put("stretchc.fork_sequence", "1")
                .put("stretchc.fork_time", "2026-01-01T00:00:00Z")
                .put("stretchc.opened_after", "1");

        assertThat(sites.assess().problemsOf(Kind.WRITABLE_IN_BOTH))
                .extracting(MirroringProblem::stream)
                .containsExactly(events);
    }

    @ParameterizedTest
    @CsvSource({"201, 0", "3600, 1"})
    void messageThatHasJustExpiredInTheOriginIsNoDeletion(long maxAge, int problems) throws QueryFault {
        sites.origin().config.put("max_age", Duration.ofSeconds(maxAge).toNanos());
        sites.origin().messages.remove(1L);

        assertThat(sites.assess().problemsOf(Kind.DELETIONS_NOT_MIRRORED)).hasSize(problems);
    }

    @Test
    void planOfOneSiteBecomesThePlanThatCanChangeItsStreams() throws QueryFault {
        assertThat(adaptPlanOf(EAST, sites)).contains(PLAN);
        assertThat(adaptPlanOf(EAST, StatusFixture.healthy().without(WEST)))
                .contains("stretchc plan --lost west t.yaml -o plan.yaml");
        assertThat(adaptPlanOf(WEST, StatusFixture.healthy().without(EAST)))
                .contains("stretchc plan t.yaml --in-site west");

        sites.streamsOf(EAST).remove(ORDERS);
        assertThat(adaptPlanOf(EAST, sites))
                .as("`plan` refuses to bury the last copy")
                .isEmpty();
    }

    private static Optional<String> adaptPlanOf(SiteName site, StatusFixture fixture) throws QueryFault {
        NextStep step =
                NextStep.run(NextStep.Kind.PLAN, "Run:", Instruction.Stretchc.plan(), "t.yaml --in-site " + site);
        return new MirroringAdvisor(fixture.topology(), fixture.state(), fixture.assess(), "t.yaml")
                .adapt(new MirroredStatus.Site(site, "", List.of(), null, "", ""), step)
                .map(NextStep::command);
    }
}
