package io.stretchc.drill.report;

import java.util.List;

/**
 * One command that a drill ran, or one action that is not a command.
 *
 * @param command the command line; empty for an action
 * @param asExpected whether the drill expected this exit code
 * @param nanos the duration
 * @param output the last lines of the output
 */
public record DrillStage(
        String name, List<String> command, int exitCode, boolean asExpected, long nanos, List<String> output) {}
