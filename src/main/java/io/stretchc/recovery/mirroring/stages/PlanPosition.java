package io.stretchc.recovery.mirroring.stages;

import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Tells from the roles that the sites have recorded whether a plan still applies, and which of its stages lie behind.
 *
 * @param warnings receives sentences for the operator
 */
record PlanPosition(StagedPlan plan, MirroredTopology topology, Progress progress, Consumer<String> warnings) {

    /** Refuses unless the sites have the roles that the plan was created for, or roles that one of its stages records. */
    void checkRoles(MirroredState state) throws ApplyFailure {
        SiteRoles live = state.roles().orElse(null);
        List<SiteRoles> expected = Stream.concat(
                        Stream.ofNullable(plan.roles()),
                        plan.stages().stream()
                                .flatMap(stage -> Stream.ofNullable(stage.view().roles())))
                .toList();
        if (live == null || expected.isEmpty() || expected.contains(live) || mayMissNewestRecord(state)) {
            return;
        }
        throw stale(live);
    }

    /** Refuses to begin unless the sites have the very roles that the plan was created for: another plan has run since. */
    void checkFirstRun(MirroredState state) throws ApplyFailure {
        SiteRoles live = state.roles().orElse(null);
        if (live != null && plan.roles() != null && !live.equals(plan.roles()) && !mayMissNewestRecord(state)) {
            throw stale(live);
        }
    }

    private static ApplyFailure stale(SiteRoles live) {
        return ApplyFailure.refused(
                ApplyFailure.Reason.ROLES_CHANGED,
                """
                the plan is stale: the sites have changed their roles since it was created

                Site `%s` is the primary, in epoch %s, and has %s standby. Create a new plan.""",
                live.primary(),
                live.epoch(),
                live.isStandbyLost() ? "no" : "a");
    }

    /** The plan of a site can let it accept writes, which is only safe while no other site has taken over. */
    void requireConfirmedRoles(MirroredState state) throws ApplyFailure {
        if (mayMissNewestRecord(state)) {
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.ROLES_CHANGED, """
                    cannot confirm the roles of the sites: %s [is|are] unreachable

                    No further changes were made. Restore the connection, then run this command again, or create a new plan.""", state.unreachable().keySet());
        }
    }

    /** Returns whether a site is unreachable, and no other has a record as new as the one that the plan was created for. */
    private boolean mayMissNewestRecord(MirroredState state) {
        SiteRoles planned = plan.roles();
        return planned != null
                && !state.unreachable().isEmpty()
                && state.roles()
                        .filter(live -> SiteRoles.BY_AGE.compare(live, planned) >= 0)
                        .isEmpty();
    }

    boolean liesBehind(Stage stage, MirroredState state) {
        SiteRoles live = state.roles().orElse(null);
        SiteRoles wanted = stage.view().roles();
        if (live != null && wanted != null && live.epoch() > wanted.epoch()) {
            return true;
        }
        if (stage.kind() != Stage.Kind.CHANGE_SITE) {
            return false;
        }
        if (progress.isDone(stage.id()) || (stage.view().deniesWrites() && hasRejoinBegun(stage.site(), state))) {
            return true;
        }
        if (live != null && wanted != null && hasSwitchoverBegun(live, state)) {
            warnings.accept(Messages.format("""
                    The changes of site `%s` were skipped, because the switchover had begun. Run `plan` again to see \
                    whether any are left.""", stage.site()));
            return true;
        }
        return false;
    }

    /** The plan of a site must not meet the streams that a later stage has parked. */
    private boolean hasSwitchoverBegun(SiteRoles live, MirroredState state) {
        return plan.finalRoles().orElseThrow().epoch() > live.epoch()
                && new StageContext(topology, SiteView.of(live.primary(), live), state).hasParkedStreams();
    }

    /** Without its journal, a run must not deny the writes of a site again that has rejoined meanwhile. */
    private boolean hasRejoinBegun(SiteName site, MirroredState state) {
        SiteRoles planned = plan.roles();
        return planned != null
                && planned.isStandbyLost()
                && !planned.primary().equals(site)
                && state.site(site)
                        .flatMap(SiteState::roles)
                        .filter(own -> own.epoch() >= planned.epoch())
                        .isPresent();
    }
}
