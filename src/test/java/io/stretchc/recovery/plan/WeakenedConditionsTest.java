package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.platform.json.WireNames;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No condition after a step can be left out of a plan without the simulator noticing, unless others imply it. */
@Tag("slow")
class WeakenedConditionsTest {
    private static final List<String> VERSIONS = List.of("2.9.10", "2.10.27", "2.12.8", "2.12.15", "2.15.1");

    /** The condition, and the others of the step. */
    private static final Set<String> IMPLIED = Set.of(
            "await_members: meta_led of [meta_led, meta_current]",
            // in the model, an arbiter joins with the election that it decides
            "await_members: meta_current of [meta_led, meta_current]",
            "await_stream: stream_off of [stream_whole, stream_off]",
            "await_stream: stream_off of [stream_current, stream_off]",
            "await_stream: stream_off of [new_peers_filled, stream_off]",
            // the model moves a replica at once, so the step before the wait shows it
            "await_stream: replicas_leaving of [stream_whole, replicas_leaving]",
            "reboot_host: meta_current of [restarted, meta_current, majority_without]",
            "reboot_host: majority_without of [restarted, meta_current, majority_without]",
            "recreate_stream: stream_tagged of [stream_tagged, stream_whole]",
            "restart_server: meta_current of [restarted, meta_current, majority_without]",
            "restart_server: majority_without of [restarted, meta_current, majority_without]",
            "restore_stream: stream_tagged of [stream_tagged, stream_whole]",
            // its stream was whole before, and no condition says which server leads it
            "resume_copying: stream_whole of [stream_whole, stream_off]",
            "resume_copying: stream_off of [stream_whole, stream_off]",
            "start_server: answering of [answering, meta_current]",
            "start_server: meta_current of [answering, meta_current]",
            "upgrade_server: meta_current of [runs_release, meta_current, majority_without]",
            "configure_server: meta_current of [server_tagged, restarted, meta_current, majority_without]",
            "configure_server: majority_without of [server_tagged, restarted, meta_current, majority_without]",
            // a server that has read its configuration since has its new tags, and other tags show that it has
            "configure_server: reconfigured of [server_tagged, reconfigured]",
            "configure_server: server_tagged of [server_tagged, reconfigured]",
            "configure_server: server_tagged of [server_tagged, restarted, meta_current, majority_without]",
            "upgrade_server: majority_without of [runs_release, meta_current, majority_without]",
            // of a census that calls no site lost
            "take_census: answering of [answering, silent]",
            "take_census: silent of [answering, silent]");

    @Test
    @Tag("exhaustive")
    void everyPostconditionIsNeeded() {
        assertThat(findImpliedConditions(sampledScenarios())).isSubsetOf(IMPLIED);
    }

    @Test
    @Tag("exhaustive")
    void onAllVersionsExactlyTheListedPostconditionsAreImplied() {
        assertThat(findImpliedConditions(allScenarios())).isEqualTo(new TreeSet<>(IMPLIED));
    }

    @Test
    void stepWithoutPostconditionsIsConfirmationOrCheck() {
        assertOnlyConfirmationsAndChecksNeedNoPostcondition(sampledScenarios());
    }

    @Test
    @Tag("exhaustive")
    void onAllVersionsStepWithoutPostconditionsIsConfirmationOrCheck() {
        assertOnlyConfirmationsAndChecksNeedNoPostcondition(allScenarios());
    }

    private static Set<String> findImpliedConditions(List<PlannedScenario> scenarios) {
        var implied = new TreeSet<String>();
        for (PlannedScenario scenario : scenarios) {
            for (Step step : scenario.plan().steps()) {
                for (Condition c : step.after()) {
                    var others = new ArrayList<>(step.after());
                    others.remove(c);
                    if (holds(scenario, step, others)) {
                        implied.add(name(step.action()) + ": " + name(c) + " of "
                                + step.after().stream()
                                        .map(WeakenedConditionsTest::name)
                                        .toList());
                    }
                }
            }
        }
        return implied;
    }

    private static void assertOnlyConfirmationsAndChecksNeedNoPostcondition(List<PlannedScenario> scenarios) {
        for (PlannedScenario scenario : scenarios) {
            for (Step step : scenario.plan().steps()) {
                assertThat(holds(scenario, step, List.of()))
                        .as("%s, %s", scenario.word(), step.id())
                        .isEqualTo(step.action().completionEvidence() != Action.CompletionEvidence.REPLY);
            }
        }
    }

    private static boolean holds(PlannedScenario scenario, Step step, List<Condition> after) {
        Plan weaker = AlteredPlans.steps(scenario.plan(), s -> s.equals(step) ? AlteredPlans.after(s, after) : s);
        return Simulator.prove(scenario.start(), weaker).holds();
    }

    /** Returns each scenario on one version; the versions take turns. */
    private static List<PlannedScenario> sampledScenarios() {
        return IntStream.range(0, PlannedScenario.WORDS.size())
                .mapToObj(i -> PlannedScenario.of(PlannedScenario.WORDS.get(i), VERSIONS.get(i % VERSIONS.size())))
                .toList();
    }

    private static List<PlannedScenario> allScenarios() {
        return PlannedScenario.WORDS.stream()
                .flatMap(word -> VERSIONS.stream()
                        .filter(v -> !(v.equals("2.12.15") && word.equals("bridge"))) // nothing can bridge it
                        .map(v -> PlannedScenario.of(word, v)))
                .toList();
    }

    private static String name(Object record) {
        return WireNames.kindOf(record.getClass());
    }
}
