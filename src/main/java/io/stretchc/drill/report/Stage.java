package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * One part of a drill: a command line of this program, or an action without one.
 *
 * @param words the words of the command line, as a person would type them; empty when it is no command
 * @param exit the exit code of the command
 * @param asExpected whether the exit code is an expected one
 * @param nanos the duration
 * @param said the last lines of the output
 */
public record Stage(
        @JsonProperty("name") String name,
        @JsonProperty("words") List<String> words,
        @JsonProperty("exit") int exit,
        @JsonProperty("as_expected") boolean asExpected,
        @JsonProperty("nanos") long nanos,
        @JsonProperty("said") List<String> said) {}
