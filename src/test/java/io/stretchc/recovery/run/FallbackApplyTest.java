package io.stretchc.recovery.run;

import static io.stretchc.recovery.run.ApplyFailures.assertStopped;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StalePeerFixtures;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The calls with which the engine sets temporary tags and replaces a stream's peer, and their order. */
class FallbackApplyTest {
    private static final String WRITE_TEMPORARY_TAGS = "write the tags [unique:us_3, dc:1, ha:2, ha:1] of us_3";

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.1"})
    void aFallbackWritesTheTagsThenReloadsThenRemovesThePeer(String version) throws Exception {
        var run = SimulatedRun.of("fallback", version);

        run.runToEnd();

        List<String> calls = run.cluster().calls();
        assertThat(run.violations()).isEmpty();
        assertThat(calls).hasSize(3).first().isEqualTo(WRITE_TEMPORARY_TAGS);
        assertThat(calls.get(1)).startsWith("$SYS.REQ.SERVER.").contains(".RELOAD");
        assertThat(calls.get(2)).isEqualTo("$JS.API.STREAM.PEER.REMOVE.foo {\"peer\":\"us_2\"}");
    }

    /** A server can hold back the statistics with its new tags for a second. */
    @Test
    void thePeerIsRemovedOnlyWhenTheMetaLeaderCanKnowTheTags() throws Exception {
        var run = SimulatedRun.of("fallback", "2.10.27");

        run.runToEnd();

        assertTagsHadTimeToArrive(run);
    }

    @Test
    void aResumedRunAlsoWaitsUntilTheMetaLeaderCanKnowTheTags() throws Exception {
        var run = SimulatedRun.of("fallback", "2.10.27");
        Step retag = run.scenario().plan().steps().stream()
                .filter(step -> step.action().retaggedServer() != null)
                .findFirst()
                .orElseThrow();

        run.runUntil(retag.id().toString());
        run.runToEnd();

        assertTagsHadTimeToArrive(run);
    }

    private static void assertTagsHadTimeToArrive(SimulatedRun run) {
        List<Instant> calls = run.cluster().journal.stream()
                .filter(Entry.Call.class::isInstance)
                .map(Entry::at)
                .toList();
        assertThat(calls).hasSize(2);
        assertThat(Duration.between(calls.get(0), calls.get(1))).isGreaterThan(Duration.ofSeconds(1));
    }

    /** Otherwise the new peer could help elect a leader that lacks acknowledged messages (2.10.27). */
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.1"})
    void aStreamLeaderStepsDownBeforeItsReplicaIsRemoved(String version) throws Exception {
        var seen = StalePeerFixtures.arbiterWithReplica(version);
        Plan plan = LostSite.planned(LostSite.result(seen, LostSite.RICH, new Scenario.Purge(), null));
        var run = new SimulatedRun(
                new PlannedScenario("purge", World.of(seen.snapshot(), LostSite.RICH), LostSite.RICH, plan));
        run.cluster().elects(new StreamId("APP", "foo"));
        assertThat(run.cluster().leader(new StreamId("APP", "foo"))).isEqualTo(new ServerName("us_4"));

        run.runToEnd();

        List<String> calls = run.cluster().calls();
        int removal = calls.indexOf("$JS.API.STREAM.PEER.REMOVE.foo {\"peer\":\"us_4\"}");
        assertThat(run.violations()).isEmpty();
        assertThat(removal).isPositive();
        assertThat(calls.get(removal - 1)).startsWith("$JS.API.STREAM.LEADER.STEPDOWN.foo");
    }

    @Test
    void aReloadUsesASignalBeforeVersion210() throws Exception {
        var run = SimulatedRun.of("fallback", "2.9.10");

        run.runToEnd();

        assertThat(run.cluster().calls()).startsWith(WRITE_TEMPORARY_TAGS, "signal us_3 to reload");
    }

    @Test
    void tagsThatTheServerRejectsAreRevertedInItsFile() {
        var run = SimulatedRun.of("fallback", "2.10.27");
        run.cluster().reloadFault = "config reload not supported for ServerName";

        assertStopped(run::runToEnd, Reason.CALL_FAILED)
                .hasMessageContaining("config reload not supported for ServerName");

        assertThat(run.cluster().writtenTags("us_3")).containsExactly("unique:us_3", "dc:1", "ha:2");
        assertThat(run.cluster().calls()).noneMatch(c -> c.contains("PEER.REMOVE"));
    }
}
