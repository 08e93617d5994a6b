package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Key;
import java.util.List;

/**
 * How a person does a step.
 *
 * @param commands command lines for a POSIX shell, with every word quoted; empty when no command can do it
 * @param expect what to see, or what to do when there is no command
 */
public record ByHand(
        @JsonProperty("commands") @Key(mayBeEmpty = true, pattern = "nats( .*)?")
        List<String> commands,

        @JsonProperty("expect") @Key(mayBeEmpty = true) String expect) {
    /** A step that no command does. */
    public ByHand(String expect) {
        this(List.of(), expect);
    }
}
