package io.stretchc.cluster.snapshot;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What an observation says about a claim: yes, no, or unknown. Only {@link #isYes} may pass a check, end a wait or
 * allow a step.
 */
public sealed interface CheckResult {

    @SuppressWarnings("ClassInitializationDeadlock") // no other code creates a Yes
    CheckResult YES = new Yes();

    @SuppressWarnings("ClassInitializationDeadlock") // no other code creates a No
    CheckResult NO = new No();

    /** The observation confirms the claim. */
    record Yes() implements CheckResult {}

    /** The observation contradicts the claim. */
    record No() implements CheckResult {}

    /**
     * The observation lacks the evidence for either result.
     *
     * @param reason what is missing, as a clause without a full stop
     */
    record Unknown(String reason) implements CheckResult {}

    /** Returns the result of a claim for which all evidence was observed. */
    static CheckResult of(boolean isTrue) {
        return isTrue ? YES : NO;
    }

    static CheckResult unknown(String reason) {
        return new Unknown(reason);
    }

    default boolean isYes() {
        return this instanceof Yes;
    }

    default boolean isNo() {
        return this instanceof No;
    }

    /** Returns the result of both claims together: no if either is contradicted, otherwise unknown if either is. */
    default CheckResult and(CheckResult other) {
        return isYes() || other.isNo() ? other : this;
    }

    /** Evaluates a claim if this result confirms what it rests on. Otherwise returns this result. */
    default CheckResult then(BooleanSupplier claim) {
        return isYes() ? of(claim.getAsBoolean()) : this;
    }

    /** Returns what is missing, if the result is unknown. */
    default Optional<String> unknownReason() {
        return this instanceof Unknown unknown ? Optional.of(unknown.reason()) : Optional.empty();
    }
}
