package io.stretchc.recovery.plan.failover;

import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.plan.context.SiteSpread;
import io.stretchc.recovery.plan.failover.FallbackChoice.Falling;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Plans how streams with a silent server get their replicas back while no whole site is silent: on a server that has their tags or is lent them, or at a fallback of their placement; otherwise they wait. First a server's tags change, then one member of a stream is replaced at a time. The meta group is not changed: the silent servers may come back.
 */
public final class FallbackPlanner extends AbstractScenarioPlanner {
    private final TemporaryTagAllocator lending;
    private final List<Falling> all;

    public FallbackPlanner(PlanningContext facts, Scenario.Fallback scenario) {
        super(facts, scenario, ReturningServers.NONE, facts.hostTags());
        lending = new TemporaryTagAllocator(facts, homes);
        all = new FallbackChoice(facts, homes, lending, new SiteSpread(facts)).of(facts.streams(scenario.streams()));
    }

    @Override
    public PlanResult way() {
        List<String> waiting =
                all.stream().filter(f -> f.steps() == null).map(Falling::why).toList();
        if (waiting.size() == all.size()) {
            return new PlanResult.NothingToDo(
                    all.isEmpty() ? "Every stream has its replicas on servers that answer." : few(waiting));
        }
        var silent = new TreeSet<ServerName>();
        all.forEach(f -> silent.addAll(facts.filterUnreachable(f.fate().peers())));
        steps.census(List.of(), silent, facts.survivors);
        lending.steps(steps);
        all.stream().flatMap(f -> Stream.ofNullable(f.steps())).forEach(s -> s.accept(change));
        steps.verify(null)
                .because("The invariants must hold in the cluster as it is now, except for the silent servers, the lent"
                        + " tags and the changed placements, which `stretchc verify` names.");
        waiting.stream().limit(20).forEach(warnings::add);
        warnings.addAll(lending.warnings());
        warnOf("""
                When %s [is|are] back: `stretchc plan fallback --undo` brings everything home. If never: `stretchc plan
                replace`.""", silent);
        commonWarnings(List.of());
        return planned(new Strategy(
                null,
                "The meta group has a leader, " + Messages.of(String.valueOf(facts.leader()))
                        + ", and no whole site is silent: replicas are placed elsewhere, and no server is removed from the"
                        + " meta group."));
    }
}
