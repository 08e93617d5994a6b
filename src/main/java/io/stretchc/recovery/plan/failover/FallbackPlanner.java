package io.stretchc.recovery.plan.failover;

import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.plan.warning.UnderReplicatedWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Plans new replicas for streams with unreachable peers, while the meta group has a leader and no entire site is down.
 * The meta group is not changed, because the unreachable servers may come back. {@link FallbackChoice} decides what
 * happens to each stream.
 *
 * <ol>
 *   <li>Check that the same servers are still unreachable.
 *   <li>Give spare servers their temporary tags, so that they are candidates before any peer is removed.
 *   <li>For each stream, replace its dead peers one at a time, or move it to a fallback.
 *   <li>Verify the cluster.
 * </ol>
 */
public final class FallbackPlanner extends AbstractScenarioPlanner {
    private static final int MAX_WAITING_STREAM_WARNINGS = 20;

    private final List<StreamAssessment> selectedStreams;
    private final TemporaryTagAllocator temporaryTags;
    private final List<FallbackDecision> decisions = new ArrayList<>();

    public FallbackPlanner(PlanningContext context, Scenario.Fallback scenario) {
        super(context, scenario, context.hostTags());
        selectedStreams = context.streams(scenario.streams());
        temporaryTags = new TemporaryTagAllocator(context);
    }

    @Override
    protected void decide() {
        decisions.addAll(new FallbackChoice(context, placements, temporaryTags).decideAll(selectedStreams));
    }

    @Override
    protected PlanResult buildSteps() {
        if (decisions.isEmpty()) {
            return new PlanResult.NothingToDo("All replicas of all streams are on reachable servers.");
        }
        List<UnderReplicatedWarning> waitReasons = decisions.stream()
                .filter(FallbackDecision.Wait.class::isInstance)
                .map(FallbackDecision.Wait.class::cast)
                .map(FallbackDecision.Wait::warning)
                .toList();
        if (waitReasons.size() == decisions.size()) {
            return new PlanResult.NothingToDo(summarize(waitReasons));
        }
        var deadPeers = new TreeSet<ServerName>();
        decisions.forEach(decision ->
                deadPeers.addAll(context.filterUnreachable(decision.stream().peers())));

        steps.cluster().addPreflightCheck(context.survivors(), deadPeers);
        temporaryTags.addRetagSteps(steps);
        decisions.forEach(decision -> decision.addSteps(moves));
        steps.cluster()
                .verify(null)
                .addWithReason("Runs the checks of `stretchc verify`, allowing for the unreachable servers, temporary"
                        + " tags and fallback placements.");

        waitReasons.stream().limit(MAX_WAITING_STREAM_WARNINGS).forEach(findings::warn);
        temporaryTags.describeTemporaryTags().ifPresent(findings::warn);
        if (!deadPeers.isEmpty()) {
            findings.warn(new FollowUpWarning.MoveBackAfterFallback(
                    List.copyOf(deadPeers), SuggestedCommands.plan("--lost", List.of(FailureScope.encode(deadPeers)))));
        }
        addCommonWarnings();
        String strategy = "The meta group has a quorum, and every site is reachable. Missing replicas are rebuilt"
                + " on other servers; no peer is removed from the meta group.";
        return finish(new Strategy(null, strategy));
    }
}
