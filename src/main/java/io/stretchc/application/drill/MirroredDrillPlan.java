package io.stretchc.application.drill;

import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.drill.report.AppliedPlan;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.steps.StepId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Creates one plan for the mirrored clusters of a drill, and applies it in a separate process. Each command runs once.
 *
 * @param operation what the plan must be for
 */
record MirroredDrillPlan(DrillSession session, StagedPlan.Operation operation) {

    /** Runs {@code plan} with these options, and {@code apply} with the approval and attestation of an operator. */
    void planAndApply(String... planOptions) throws DrillException {
        Path file = session.outputDirectory().resolve(session.results().nextPlanNumber() + "-" + name() + "-plan.yaml");
        var command = new ArrayList<>(session.commandLine(List.of("plan"), planOptions));
        command.addAll(List.of("-o", file.toString()));
        session.shell().runOrFail("plan " + name(), command);
        StagedPlanCodec.Saved saved = read(file);
        if (saved.plan().operation() != operation) {
            throw new DrillException("The plan " + Messages.quote(file) + " is not for a " + name() + ": "
                    + saved.plan().title() + ".");
        }
        CommandResult result = apply(file, saved);
        session.results().recordAppliedPlan(summarize(file, saved.plan()));
        if (!result.isSuccess()) {
            throw result.toFailure();
        }
    }

    private String name() {
        return operation.name().toLowerCase(Locale.ROOT);
    }

    private static StagedPlanCodec.Saved read(Path file) throws DrillException {
        try (InputStream in = Files.newInputStream(file)) {
            return StagedPlanCodec.read(in, DrillApply.MAX_PLAN_BYTES);
        } catch (IOException e) {
            throw new DrillException("Cannot read the plan " + Messages.quote(file) + ".");
        }
    }

    private CommandResult apply(Path file, StagedPlanCodec.Saved saved) throws DrillException {
        var arguments = new ArrayList<>(List.of("apply", file.toString(), "--topology", session.topologyPath()));
        arguments.addAll(List.of("--lab", session.labName(), "--approve", saved.id()));
        SiteName lost = saved.plan().lostSite();
        if (lost != null) {
            arguments.addAll(List.of("--attest-lost", lost.text(), "--reason", "killed by the drill"));
        }
        DrillShell shell = session.shell();
        Path log = file.resolveSibling(file.getFileName() + ".log");
        shell.progress().command(DrillShell.formatCommand(arguments));
        long startNanos = System.nanoTime();
        Process process = shell.startProcess(log, List.of(), arguments);
        shell.progress().showActivity(() -> DrillShell.findCurrentWait(DrillApply.readLog(log)));
        int exitCode = DrillShell.awaitExit(process, "apply", DrillApply.EXIT_TIMEOUT);
        var result = new CommandResult(arguments, exitCode, DrillApply.readLog(log), "");
        shell.recordStage("apply " + name(), result, result.isSuccess(), startNanos);
        return result;
    }

    /** Reports the stages, and not the steps within them. */
    private AppliedPlan summarize(Path file, StagedPlan plan) {
        Set<StepId> stages = plan.stages().stream().map(stage -> stage.id()).collect(Collectors.toSet());
        List<Entry> entries = DrillApply.readJournal(file).stream()
                .filter(entry -> stages.contains(entry.step()))
                .toList();
        return DrillApply.summarize(entries, name(), 0);
    }
}
