package io.stretchc.application.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.LabHome;
import io.stretchc.lab.process.LabState;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.recovery.stages.StagedPlan;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;

/**
 * Gives the running clusters of a mirrored lab their streams, mirrors and roles, with {@code plan} and {@code apply}.
 * These change the lab, so it must not be locked.
 *
 * @param commandLine runs a command line of stretchc in this process, and returns its exit code
 */
public record MirroredDeployment(
        Console console, LabHome home, LabState lab, ToIntBiFunction<Console, String[]> commandLine) {
    private static final int MAX_PLAN_BYTES = 64 << 20;

    /** Deploys what is missing, but leaves a change of the roles to the operator. Returns false if a command failed. */
    public boolean run() throws LocalServerException {
        console.showActivity("Creating the streams and their mirrors");
        String topology = home.topologyCopy(lab.name(), lab.backbone()).toString();
        Path planFile = home.createDeploymentDirectory(lab.name()).resolve("plan.yaml");
        if (!runCommand("plan", topology, "-o", planFile.toString())) {
            return false;
        }
        StagedPlan plan = read(planFile);
        if (plan.operation() != StagedPlan.Operation.CHANGE
                || !plan.irreversibleStages().isEmpty()) {
            console.say("Note: the lab needs a plan that `lab up` does not apply: "
                    + Messages.escapeControls(plan.title()) + ". To create it, run: stretchc plan "
                    + DisplayedArgument.quote(lab.topology().toString()) + " --lab " + lab.name());
            return true;
        }
        return runCommand("apply", planFile.toString(), "--topology", topology, "--yes");
    }

    /** Shows the output of the command only if it fails. */
    private boolean runCommand(String... arguments) {
        var output = new StringWriter();
        var writer = new PrintWriter(output);
        String[] forLab = Stream.concat(
                        Stream.of(arguments), Stream.of("--lab", lab.name().text()))
                .toArray(String[]::new);
        if (commandLine.applyAsInt(console.withStreams(writer, writer), forLab) == ExitCode.OK.number()) {
            return true;
        }
        console.say("Warning: the streams and their mirrors are incomplete, because `stretchc " + arguments[0]
                + "` failed:");
        console.err().print(output);
        return false;
    }

    private static StagedPlan read(Path planFile) throws LocalServerException {
        try (InputStream in = Files.newInputStream(planFile)) {
            return StagedPlanCodec.read(in, MAX_PLAN_BYTES).plan();
        } catch (IOException e) {
            throw LocalServerException.unreachable("cannot read the plan " + planFile);
        }
    }
}
