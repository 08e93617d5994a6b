package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * One part of a drill: a command line of this program, or an action without one.
 *
 * @param command the words of the command line, as a person would type them; empty when it is no command
 * @param exitCode the exit code of the command
 * @param asExpected whether the exit code is an expected one
 * @param nanos the duration
 * @param output the last lines of the output
 */
public record Stage(
        @JsonProperty("name") String name,
        @JsonProperty("words") List<String> command,
        @JsonProperty("exit") int exitCode,
        @JsonProperty("as_expected") boolean asExpected,
        @JsonProperty("nanos") long nanos,
        @JsonProperty("said") List<String> output) {}
