package io.stretchc.application.drill;

import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.application.lab.MirroredLoadStreams;
import io.stretchc.application.session.ExitCode;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.drill.report.Milestone;
import io.stretchc.drill.report.MirroredOperation;
import io.stretchc.lab.ledger.StreamTimeline;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.stages.StagedPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Switches mirrored clusters over and back, cuts their link, kills the primary, fails over, lets that site return, and
 * fails back, and replays the saved messages. The clients of the load follow the primary, and checkpoints run on a schedule.
 */
final class MirroredDrill {
    private static final int CHECKPOINT_INTERVAL_SECONDS = 5;
    private static final Duration CHECKPOINT_EXIT_TIMEOUT = Duration.ofMinutes(1);

    private final DrillSession session;
    private final Optional<DrillContents> contents;
    private final SiteName primary;
    private final SiteName standby;

    /** The commands of one operation. */
    private interface Procedure {
        void run() throws DrillException;
    }

    MirroredDrill(DrillSession session, Optional<DrillContents> contents) {
        this.session = session;
        this.contents = contents;
        this.primary = session.target().site();
        this.standby =
                MirroredTopology.of(session.topology().source()).orElseThrow().otherSite(primary);
    }

    void run() throws DrillException {
        String account = session.target().account().orElseThrow();
        var auditor = new MirroredDrillAudit(session, account);
        checkContents("the deployment");
        Process load =
                session.startLoad(MirroredLoadStreams.namesIn(session.topology().source(), account), "none");
        Process checkpoints = startCheckpoints();

        session.topologyFile().edit(draft -> draft.setPrimary(standby.text()));
        measure(MirroredOperation.Kind.SWITCHOVER, standby, () -> switchOver(standby));
        session.topologyFile().edit(draft -> draft.setPrimary(primary.text()));
        measure(MirroredOperation.Kind.SWITCHOVER, primary, () -> switchOver(primary));
        measure(MirroredOperation.Kind.FAILOVER, standby, () -> failOver(checkpoints));
        long failoverEpoch = auditor.readEpoch(standby);
        Process laterCheckpoints = startCheckpoints();
        measure(MirroredOperation.Kind.FAILBACK, primary, this::failBack);

        session.stopLoad(load);
        stopCheckpoints(laterCheckpoints);
        session.progress().begin(DrillPhase.AUDIT);
        session.results().recordAudit(auditor.audit(primary, failoverEpoch));
        replay();
        checkNothingIsLeft();
    }

    private void checkContents(String operation) {
        contents.ifPresent(checked -> checked.check(operation));
    }

    private void replay() throws DrillException {
        session.progress().begin(DrillPhase.REPLAY);
        contents.ifPresent(checked -> checked.applications().beginReplay());
        // Its applications remove messages, so only their ledger tells that the primary had no copy of a saved one.
        session.shell().runOrFail("replay", session.commandLine(List.of("replay"), "--yes", "--allow-duplicates"));
        contents.ifPresent(checked -> checked.applications().endReplay());
        checkContents("the replay");
    }

    /** Clients work undisturbed before and after an operation, so that its effects are not counted for another one. */
    private void measure(MirroredOperation.Kind kind, SiteName newPrimary, Procedure procedure) throws DrillException {
        session.warmUp();
        Instant from = Instant.now();
        procedure.run();
        awaitWrites();
        session.hold();
        session.results().recordOperation(kind, newPrimary, from, Instant.now());
        checkContents("the " + kind.word() + " to " + newPrimary);
    }

    private void switchOver(SiteName site) throws DrillException {
        session.progress().begin(DrillPhase.SWITCH_OVER, "site " + site);
        session.mark(Milestone.Kind.CHANGE_STARTED);
        new MirroredDrillPlan(session, StagedPlan.Operation.SWITCHOVER).planAndApply();
        session.mark(Milestone.Kind.APPLIED);
    }

    private void failOver(Process checkpoints) throws DrillException {
        session.progress().begin(DrillPhase.CUT_LINK);
        // A scheduler in either site would lose the other one with the link. This machine still reaches both.
        stopCheckpoints(checkpoints);
        long checkpointAt =
                contents.map(checked -> checked.applications().now()).orElse(0L);
        session.shell().runOrFail("checkpoint", session.commandLine(List.of("checkpoint")));
        session.runLabCommand("cut link", "partition", primary + "|" + standby);
        session.mark(Milestone.Kind.LINK_CUT);
        session.hold();

        session.beginInTarget(DrillPhase.KILL);
        session.mark(Milestone.Kind.KILLED);
        session.runLabCommand("kill", "kill", primary.text());
        contents.ifPresent(checked -> checked.applications().recordLossOfPrimary(checkpointAt));

        session.beginInTarget(DrillPhase.FAIL_OVER);
        new MirroredDrillPlan(session, StagedPlan.Operation.FAILOVER).planAndApply("--lost", primary.text());
        session.mark(Milestone.Kind.APPLIED);
    }

    private void failBack() throws DrillException {
        session.beginInTarget(DrillPhase.REJOIN);
        session.runLabCommand("restore link", "heal");
        session.runLabCommand("start", "start", primary.text());
        session.mark(Milestone.Kind.STARTED_MANUALLY);
        new MirroredDrillPlan(session, StagedPlan.Operation.FAILBACK).planAndApply();
        session.mark(Milestone.Kind.FAILBACK_APPLIED);
    }

    /** Waits until every stream has acknowledged another message. */
    private void awaitWrites() throws DrillException {
        Map<String, Long> before = countAcks();
        DrillShell.await(() -> countAcks().entrySet().stream()
                .filter(stream -> stream.getValue().equals(before.get(stream.getKey())))
                .map(stream -> "stream " + Messages.quote(stream.getKey()) + " acknowledges no messages (see load.log)")
                .findFirst()
                .orElse(""));
    }

    private Map<String, Long> countAcks() throws DrillException {
        return session
                .readClientView()
                .orElseThrow(() -> new DrillException("Cannot read the ledger of the load."))
                .streams(0, 0)
                .stream()
                .collect(Collectors.toMap(StreamTimeline::name, StreamTimeline::acked));
    }

    private Process startCheckpoints() throws DrillException {
        List<String> arguments =
                session.commandLine(List.of("checkpoint"), "--every", String.valueOf(CHECKPOINT_INTERVAL_SECONDS));
        session.progress().command(DrillShell.formatCommand(arguments) + " &");
        session.shell()
                .recordSuccess(
                        "start checkpoints",
                        new CommandResult(arguments, ExitCode.OK.number(), "", ""),
                        System.nanoTime());
        return session.shell().startProcess(checkpointLog(), List.of(), arguments);
    }

    private void stopCheckpoints(Process checkpoints) throws DrillException {
        if (!checkpoints.isAlive()) {
            throw new DrillException("`stretchc checkpoint` exited with code " + checkpoints.exitValue() + ". See "
                    + checkpointLog() + ".");
        }
        checkpoints.destroy();
        DrillShell.awaitExit(checkpoints, "checkpoint", CHECKPOINT_EXIT_TIMEOUT);
    }

    private Path checkpointLog() {
        return session.outputDirectory().resolve("checkpoint.log");
    }

    private void checkNothingIsLeft() throws DrillException {
        session.progress().begin(DrillPhase.VERIFY);
        CommandResult result = session.shell()
                .run("plan without changes", session.commandLine(List.of("plan"), "--detailed-exitcode"), ExitCode.OK);
        if (!result.isSuccess()) {
            throw result.hasExitCode(ExitCode.DIFFERENT) ? result.toViolation() : result.toFailure();
        }
        session.mark(Milestone.Kind.VERIFIED);
    }
}
