package io.stretchc.application.mirroring;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.mirroring.ApplicationStreams;
import io.stretchc.recovery.mirroring.stages.Coordinator;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.sync.Deletions;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs {@code stretchc checkpoint}: copies the consumers, deletions and stream settings of the primary to the standby. */
public record CheckpointRun(Console console, Connection connection, MirroredFile file) {

    /**
     * Takes one checkpoint, and returns a sentence about the result.
     *
     * @param confirmedDeleted as {@code ACCOUNT/STREAM}, the streams whose mirrors lose what their origins may have lost
     */
    public String run(List<String> confirmedDeleted) throws ApplyFailure, QueryFault, RecorderFault {
        MirroredTopology topology = file.topology();
        List<StreamId> confirmed =
                confirmedDeleted.stream().map(this::requireMirrored).toList();
        try (var connections = new SiteConnections(console, connection, topology, "")) {
            connections.setLocking(SiteConnections.Locking.GIVE_WAY);
            MirroredState state = connections.observe(topology.sites());
            if (!state.unreachable().isEmpty()) {
                SiteName site = state.unreachable().firstKey();
                throw QueryFault.unreachable(
                        Messages.format("""
                        no checkpoint was taken: site `%s` is unreachable

                        %s""", site, state.unreachable().get(site)));
            }
            SiteRoles roles = requireSettledRoles(state);
            SiteName standby = topology.otherSite(roles.primary());
            if (connections.cluster(standby).otherRun().isPresent()) {
                if (!confirmed.isEmpty()) {
                    throw ApplyFailure.refused(
                            ApplyFailure.Reason.UNMIRRORED_MESSAGES,
                            "no messages were removed: an apply is running\n\nRun this command again when it has ended.");
                }
                return "Skipped: an apply is running, and takes a checkpoint itself.";
            }
            var stage =
                    new Stage(new StepId("checkpoint"), Stage.Kind.COPY_CONSUMERS, SiteView.of(standby, roles), null);
            var plan = new StagedPlan(
                    StagedPlan.Operation.CHANGE,
                    topology.name(),
                    file.source(),
                    roles,
                    null,
                    List.of(),
                    List.of(),
                    List.of(stage));
            var sites = new LiveSites(console, connection, file, connections, LiveSites.Writes.WITHOUT_PLAN);
            if (!confirmed.isEmpty()) {
                Deletions.copyConfirmed(sites, topology, stage, confirmed);
            }
            var coordinator = new Coordinator(
                    new Coordinator.Setup(plan, topology, sites, entry -> {}, console.clock(), line -> {}),
                    new Progress());
            coordinator.run(null);
            requireClosed(standby, state, coordinator.warnings());
            if (!coordinator.warnings().isEmpty()) {
                throw ApplyFailure.refused(
                        ApplyFailure.Reason.UNMIRRORED_MESSAGES,
                        "the checkpoint is incomplete\n\n%s",
                        String.join("\n", coordinator.warnings()));
            }
            return Messages.format(
                    "Saved the consumer positions and deletions of site `%s` in site `%s`.", roles.primary(), standby);
        }
    }

    private StreamId requireMirrored(String path) {
        Stream<StreamId> declared = file.topology().source().streams().stream()
                .filter(StreamSpec::isMirrored)
                .map(StreamId::of);
        Stream<StreamId> ofApplications = file.topology().applicationAccounts().stream()
                .map(account -> new StreamId(account.text(), path.substring(path.lastIndexOf('/') + 1)));
        return Stream.concat(declared, ofApplications)
                .filter(stream -> stream.path().equals(path))
                .findFirst()
                .orElseThrow(() -> new CommandExitException(ExitCode.USAGE, Messages.format("""
                        `--confirm-deleted` names `%s`, which is no mirrored stream of the topology

                        Name the stream as ACCOUNT/STREAM, as `stretchc status` does.""", path)));
    }

    private SiteRoles requireSettledRoles(MirroredState state) throws ApplyFailure {
        return state.roles()
                .filter(roles -> state.sites().values().stream()
                        .allMatch(site -> site.roles().equals(Optional.of(roles))))
                .orElseThrow(() -> ApplyFailure.refused(ApplyFailure.Reason.ROLES_CHANGED, """
                        no checkpoint was taken: the sites do not agree on their roles

                        A deployment, a switchover or a failback has not finished. Plan the rest: stretchc plan %s""", arguments()));
    }

    /** An application can open a stream where the standby has no guard, or with subjects that the guard does not hold. */
    private void requireClosed(SiteName standby, MirroredState state, List<String> warnings) throws ApplyFailure {
        List<StreamId> open = new ApplicationStreams(file.topology(), state)
                .addToTopology().source().streams().stream()
                        .map(StreamId::of)
                        .filter(stream -> state.find(standby, stream)
                                .filter(SiteStream::acceptsWrites)
                                .isPresent())
                        .toList();
        if (!open.isEmpty()) {
            ApplyFailure failure =
                    ApplyFailure.refused(ApplyFailure.Reason.UNMIRRORED_MESSAGES, """
                    %s [accepts|accept] writes in the standby `%s`

                    What clients publish there does not reach the primary, and the primary's messages are not mirrored. \
                    An application has sent its stream configuration to that site. Keep clients away from it, and plan \
                    the repair: stretchc plan %s""", open, standby, arguments());
            throw failure.withMessage(Stream.concat(Stream.of(failure.getMessage()), warnings.stream())
                    .collect(Collectors.joining("\n")));
        }
    }

    private String arguments() {
        return DisplayedArgument.quote(file.name()) + connection.toArguments();
    }
}
