package io.stretchc.recovery.simulate;

import java.util.Optional;

/** The result of applying an action to a {@link World}. */
public sealed interface Outcome {
    /** Returns the world after the action. */
    World world();

    /** Returns why the action did not have its intended effect; empty if it had. */
    default String reason() {
        return "";
    }

    /** Returns the typed form of {@link #reason}; empty if the action had its effect. */
    default Optional<ViolationCause> cause() {
        return Optional.empty();
    }

    /** Returns whether a plan can continue. */
    default boolean isSuccess() {
        return cause().isEmpty();
    }

    /** The action had its intended effect. */
    record Done(World world) implements Outcome {}

    /** The intended state held already; nothing changed. */
    record AlreadyDone(World world) implements Outcome {}

    /** The server refuses; nothing changed. */
    record Refused(World world, ViolationCause failure, String reason) implements Outcome {
        @Override
        public Optional<ViolationCause> cause() {
            return Optional.of(failure);
        }
    }

    /** The request is never answered, and waiting does not help. The world may have changed. */
    record Stuck(World world, ViolationCause failure, String reason) implements Outcome {
        @Override
        public Optional<ViolationCause> cause() {
            return Optional.of(failure);
        }
    }
}
