package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import java.util.List;

/**
 * The instructions for performing a step manually.
 *
 * @param commands command lines for a POSIX shell, with every word quoted; empty if no command can perform the step
 * @param instructions the result to expect from the commands or, if there are none, what the operator has to do
 */
public record ByHand(
        @JsonProperty("commands") @Stored(mayBeEmpty = true, pattern = "nats( [^\\n\\r]*)?")
        List<String> commands,

        @JsonProperty("expect") @Stored(mayBeEmpty = true) String instructions) {
    /** Creates the instructions for a step that no command can perform. */
    public ByHand(String expect) {
        this(List.of(), expect);
    }
}
