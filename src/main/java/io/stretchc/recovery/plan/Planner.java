package io.stretchc.recovery.plan;

import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.BRIDGE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.CONVERGE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.EVACUATE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.FALLBACK;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.HOME;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.PURGE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.READMIT;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.RECOVER;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.REPLACE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.RESTART;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.RESTORE;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.RETURN;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.STILL;
import static io.stretchc.recovery.plan.PlanPreconditions.Purpose.UPGRADE;

import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.change.ConvergePlanner;
import io.stretchc.recovery.plan.context.Readmission;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.plan.failback.HomePlanner;
import io.stretchc.recovery.plan.failback.ReadmitPlanner;
import io.stretchc.recovery.plan.failback.RestorePlanner;
import io.stretchc.recovery.plan.failback.ReturnPlanner;
import io.stretchc.recovery.plan.failover.BridgePlanner;
import io.stretchc.recovery.plan.failover.FallbackPlanner;
import io.stretchc.recovery.plan.failover.RecoverPlanner;
import io.stretchc.recovery.plan.maintenance.EvacuatePlanner;
import io.stretchc.recovery.plan.maintenance.PurgePlanner;
import io.stretchc.recovery.plan.maintenance.RefillPlanner;
import io.stretchc.recovery.plan.maintenance.ReplacePlanner;
import io.stretchc.recovery.plan.maintenance.StalePeers;
import io.stretchc.recovery.plan.maintenance.UpgradePlanner;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes the plan for a scenario, refuses it with reasons, or says that there is nothing to do. Has no side effects. */
public final class Planner implements Scenario.Visitor<PlanResult> {
    private final PlanInput input;

    private Planner(PlanInput input) {
        this.input = input;
    }

    /** Makes a plan; the same input gives the same result. */
    public static PlanResult plan(PlanInput input, Scenario scenario) {
        return scenario.accept(new Planner(input));
    }

    @Override
    public PlanResult recover(Scenario.Recover scenario) {
        return possible(RECOVER, facts(scenario.site()), f -> new RecoverPlanner(f, scenario));
    }

    @Override
    public PlanResult bridge(Scenario.Bridge scenario) {
        return possible(BRIDGE, facts(scenario.site()), f -> new BridgePlanner(f, scenario));
    }

    @Override
    public PlanResult restore(Scenario.Restore scenario) {
        PlanningContext facts = facts(scenario.site());
        if (scenario.sameNames()) {
            return readmitted(scenario, facts, new Readmission(facts, facts.declaredVotersInSite(), false, true));
        }
        ReturningServers coming = ReturningServers.replaced(facts);
        return unless(
                new PlanPreconditions(coming.neverGone(facts) ? STILL : RESTORE, facts, List.of(), coming, null).all(),
                () -> new RestorePlanner(facts, scenario, coming));
    }

    @Override
    public PlanResult bringBack(Scenario.Return scenario) {
        PlanningContext facts = facts(scenario.site());
        ReturningServers coming = ReturningServers.originals(facts);
        return unless(
                new PlanPreconditions(RETURN, facts, List.of(), coming, null).all(),
                () -> new ReturnPlanner(facts, scenario, coming));
    }

    @Override
    public PlanResult readmit(Scenario.Readmit scenario) {
        PlanningContext facts = facts(null);
        return readmitted(scenario, facts, new Readmission(facts, scenario.servers(), scenario.keepStores(), false));
    }

    private static PlanResult readmitted(Scenario scenario, PlanningContext facts, Readmission back) {
        return unless(
                new PlanPreconditions(READMIT, facts, List.of(), back.coming, back).all(),
                () -> new ReadmitPlanner(facts, scenario, back));
    }

    @Override
    public PlanResult replace(Scenario.Replace scenario) {
        return possible(REPLACE, facts(null), f -> new ReplacePlanner(f, scenario));
    }

    @Override
    public PlanResult purge(Scenario.Purge scenario) {
        PlanningContext facts = facts(null);
        var traces = new StalePeers(facts);
        PlanResult purged = possible(PURGE, facts, f -> new PurgePlanner(f, scenario, traces));
        List<String> dead = traces.neededByStreams();
        if (!(purged instanceof PlanResult.Refused) || dead.isEmpty()) {
            return purged;
        }
        SiteName together = FailureScope.named(dead);
        PlanResult recovered = plan(input.about(together), new Scenario.Recover(together));
        return recovered instanceof PlanResult.Planned ? recovered : purged;
    }

    @Override
    public PlanResult fallback(Scenario.Fallback scenario) {
        PlanningContext facts = facts(null);
        return unless(
                new PlanPreconditions(
                                scenario.undo() ? HOME : FALLBACK,
                                facts,
                                scenario.streams(),
                                ReturningServers.NONE,
                                null)
                        .all(),
                () -> scenario.undo()
                        ? new HomePlanner(facts, scenario, facts.streams(scenario.streams()), false)
                        : new FallbackPlanner(facts, scenario));
    }

    @Override
    public PlanResult home(Scenario.Home scenario) {
        return possible(HOME, facts(null), f -> new HomePlanner(f, scenario, f.streams(), true));
    }

    @Override
    public PlanResult refill(Scenario.Refill scenario) {
        return possible(STILL, facts(null), f -> new RefillPlanner(f, scenario));
    }

    @Override
    public PlanResult upgrade(Scenario.Upgrade scenario) {
        return possible(UPGRADE, facts(null), f -> new UpgradePlanner(f, scenario));
    }

    @Override
    public PlanResult converge(Scenario.Converge scenario) {
        return possible(
                scenario.restart().isEmpty() ? CONVERGE : RESTART, running(), f -> new ConvergePlanner(f, scenario));
    }

    @Override
    public PlanResult evacuate(Scenario.Evacuate scenario) {
        return possible(EVACUATE, running(), f -> new EvacuatePlanner(f, scenario));
    }

    private PlanningContext facts(@Nullable SiteName site) {
        return new PlanningContext(input, site);
    }

    /** The facts with replacements in place of the servers that they replaced. */
    private PlanningContext running() {
        return new PlanningContext(input.asItRuns(), null);
    }

    private static PlanResult possible(
            PlanPreconditions.Purpose purpose,
            PlanningContext facts,
            Function<PlanningContext, AbstractScenarioPlanner> way) {
        return unless(PlanPreconditions.refusals(purpose, facts), () -> way.apply(facts));
    }

    private static PlanResult unless(List<Refusal> refusals, Supplier<AbstractScenarioPlanner> way) {
        return refusals.isEmpty() ? way.get().plan() : new PlanResult.Refused(refusals);
    }
}
