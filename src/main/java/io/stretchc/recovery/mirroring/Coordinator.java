package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.ProgressListener;
import io.stretchc.recovery.run.Recorder;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StepId;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs the stages of a {@link MirroredPlan} in order. It sends no change itself: the engine applies the steps of each stage.
 *
 * <p>A run needs no journal to continue: {@link PlanPosition} tells from the sites which stages lie behind. All others run
 * again, and {@link StageWork} finds only what is left to do. {@link SwitchoverUndo} handles a failure.
 */
public final class Coordinator {
    private final Setup setup;
    private final Observations observations;
    private final PlanPosition position;
    private final StageWork work;
    private final Set<String> warnings = new LinkedHashSet<>();

    /** The plan and the collaborators of a run. */
    public record Setup(
            MirroredPlan plan,
            MirroredTopology topology,
            Sites sites,
            Recorder recorder,
            Clock clock,
            ProgressListener listener) {}

    /**
     * Creates a coordinator for one run.
     *
     * @param progress that of earlier runs; it only spares the plans of single clusters a second run
     */
    public Coordinator(Setup setup, Progress progress) {
        this.setup = setup;
        this.observations =
                new Observations(setup.topology(), setup.sites(), findAbsentSite(setup.plan(), setup.topology()));
        this.position = new PlanPosition(setup.plan(), setup.topology(), progress, warnings::add);
        this.work = new StageWork(setup, observations, warnings::add);
    }

    /** Returns the standby site if the plan works without it. */
    private static @Nullable SiteName findAbsentSite(MirroredPlan plan, MirroredTopology topology) {
        return plan.lostSite() != null
                ? plan.lostSite()
                : plan.finalRoles()
                        .filter(SiteRoles::isStandbyLost)
                        .map(roles -> topology.otherSite(roles.primary()))
                        .orElse(null);
    }

    /** Returns the sites that a run contacts. */
    public static List<SiteName> contactedSites(MirroredPlan plan, MirroredTopology topology) {
        SiteName absent = findAbsentSite(plan, topology);
        return topology.sites().stream().filter(site -> !site.equals(absent)).toList();
    }

    /** Returns what this run could not do although it continued, as sentences. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Refuses a plan that was created for other roles. One that has begun may also meet those that its stages record. */
    public void checkRoles() throws ApplyFailure, QueryFault {
        if (position.progress().runs() == 0) {
            position.checkFirstRun(observations.current());
        }
        position.checkRoles(observations.current());
    }

    /**
     * Runs the stages.
     *
     * @param pauseAfter the stage after which to stop; null to run all
     * @return whether the last stage has run
     */
    public boolean run(@Nullable StepId pauseAfter) throws ApplyFailure, QueryFault, RecorderFault {
        List<Stage> stages = setup.plan().stages();
        for (int i = 0; i < stages.size(); i++) {
            Stage stage = stages.get(i);
            try {
                runUnlessDone(
                        stage,
                        "Stage " + (i + 1) + "/" + stages.size() + ": " + Messages.escapeControls(stage.title()));
            } catch (ApplyFailure e) {
                throw new SwitchoverUndo(setup, observations, work).handle(e);
            }
            if (stage.id().equals(pauseAfter) && i + 1 < stages.size()) {
                return false;
            }
        }
        return true;
    }

    private void runUnlessDone(Stage stage, String label) throws ApplyFailure, QueryFault, RecorderFault {
        MirroredState state = new StageRun(setup, stage, observations).observe();
        position.checkRoles(state);
        if (position.liesBehind(stage, state)) {
            setup.listener().say(label + ": skipped (already done)");
            return;
        }
        if (stage.kind() == Stage.Kind.CHANGE_SITE) {
            position.requireConfirmedRoles(state);
        }
        Clock clock = setup.clock();
        long startNanos = clock.nanos();
        setup.recorder().write(new Entry.Begin(clock.now(), stage.id()));
        if (stage.kind().isSitePlan()) {
            setup.listener().say(label); // The plan of the site has output of its own.
        }
        work.run(stage);
        long nanos = clock.nanos() - startNanos;
        setup.recorder()
                .write(new Entry.Done(
                        clock.now(), stage.id(), Duration.ofNanos(nanos).toMillis(), Entry.How.CALLED));
        setup.listener().say(label + ": ok, " + Messages.formatSeconds(nanos));
    }
}
