package io.stretchc.application.apply;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.nats.CredentialsException;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StepId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run of {@code apply} that differs between one cluster and mirrored ones. {@link ApplyRun} calls the methods
 * up to {@link #complete} in the order in which they are declared.
 */
public interface ApplyTarget extends AutoCloseable {
    /** Returns the plan that is in effect: the approved one, or a successor from the journal. */
    Approvable approvable();

    /** Returns the search that has found the topology of the plan. */
    PlanTopology topologySource();

    /** Checks what needs no cluster, and returns whether stores can be copied without the operator. */
    BooleanSupplier chooseDriver() throws ApplyFailure, CredentialsException;

    /**
     * Takes the locks, and refuses unless the plan may be applied in the present state.
     *
     * @return why nothing is left to do; empty if something is
     */
    Optional<String> check() throws ApplyFailure, QueryFault, CredentialsException, RecorderFault;

    void printDryRun() throws ApplyFailure, QueryFault, RecorderFault;

    /** Repeats the checks that may be outdated after the operator has taken this long to approve. */
    void confirm(Duration approvalTime) throws ApplyFailure, QueryFault, CredentialsException;

    /** Does what must precede the first step, and is not journaled. */
    default void prepare() throws ApplyFailure, QueryFault, CredentialsException {}

    Entry.Opened journalHeader(Instant now);

    /** Returns the entries of an earlier run whose journal is missing. */
    default List<Entry> reconstructedEntries() {
        return List.of();
    }

    void printStart();

    /** Runs the steps and the final verification, and journals its result. */
    Engine.End run(Consent consent, @Nullable StepId pauseAfter) throws ApplyFailure, RecorderFault;

    /** Prints that all steps are done, and the checks that have failed. */
    void printFinished(List<String> violations);

    /** Does what follows a finished plan, and names the next command. */
    void complete() throws ApplyFailure, QueryFault, CredentialsException;

    /** Lets clients write again if the plan has stopped them. Returns the failure of the journal, with the outcome. */
    default ApplyFailure restoreWritesWithoutJournal(ApplyFailure failure) {
        return failure;
    }

    /** Is called on another thread when the process must exit. Returns whether {@link #run} undoes something first. */
    default boolean interrupt() {
        return false;
    }

    /** Returns what clients notice if the process exits now, as a sentence. May be called on another thread. */
    default Optional<String> describeInterruption() {
        return Optional.empty();
    }

    /** Returns the message of a failure, followed by the command if its remedy is a new plan. */
    String explain(ApplyFailure failure);

    @Override
    void close();
}
