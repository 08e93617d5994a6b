package io.stretchc.application.mirroring;

import io.stretchc.application.session.Console;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.driver.HostException;
import io.stretchc.driver.kubernetes.NackCheck;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;

/** Checks that no NACK controller would undo a plan that replaces the streams of a site with mirrors. */
record DemotionPreflight(Console console, MirroredTopology topology, SiteConnections connections) {
    /** Refuses a plan that has not begun. */
    void check(StagedPlan plan) throws ApplyFailure {
        for (Stage stage : plan.stages()) {
            Optional<String> conflict = findConflict(stage);
            if (conflict.isPresent()) {
                throw ApplyFailure.refused(ApplyFailure.Reason.HOST_NOT_READY, """
                        site `%s` is not ready for this plan

                        This run made no changes. %s""", stage.site(), conflict.get());
            }
        }
    }

    /** Stops a run before a stage changes streams. A resumed run is checked only here, so that it opens parked streams. */
    void check(Stage stage) throws ApplyFailure {
        Optional<String> conflict = findConflict(stage);
        if (conflict.isPresent()) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.HOST_NOT_READY, """
                    site `%s` is not ready to get its mirrors

                    %s

                    Then run this command again to resume.""", stage.site(), conflict.get());
        }
    }

    private Optional<String> findConflict(Stage stage) {
        boolean mayConflict = stage.kind() == Stage.Kind.DEMOTE
                && topology.source().lifecycle().kind() == Lifecycle.Kind.KUBERNETES;
        return mayConflict ? findConflict(stage.site()) : Optional.empty();
    }

    /** A switchover needs nothing else from the Kubernetes API, so it continues without an answer. */
    private Optional<String> findConflict(SiteName site) {
        List<Action> deletions = topology.source().streams().stream()
                .filter(StreamSpec::isMirrored)
                .<Action>map(stream -> new DeleteStream(StreamId.of(stream), List.of()))
                .toList();
        var check = new NackCheck(topology.source().lifecycle().kubernetes().targetOf(site), console.environment());
        try {
            return connections.isLab(site) ? Optional.empty() : check.findConflict(deletions);
        } catch (HostException | CredentialsException e) {
            console.say(Messages.format("""
                    Warning: site `%s` could not be checked for a NACK controller, which would undo this plan. %s""", site, e.getMessage()));
            return Optional.empty();
        }
    }
}
