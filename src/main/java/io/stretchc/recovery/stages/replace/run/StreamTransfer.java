package io.stretchc.recovery.stages.replace.run;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import java.time.Duration;
import java.util.List;

/** Takes streams from one account to another, in archives that nats-server makes and restores. */
public interface StreamTransfer {
    /**
     * Creates a stream in the new account from an archive of the one with its name in the former account.
     *
     * @return the names of the consumers in the archive
     */
    List<String> copy(ReplacementForm stream) throws ApplyFailure, QueryFault;

    /**
     * Returns for how long a stream in the former account may still know the ID of a message that it has removed, if it removes
     * no further one.
     */
    Duration findLifeOfRemovedIds(String stream) throws QueryFault;

    /** Returns whether the new account has a parked stream of this name, also one that is still being restored. */
    boolean isAssigned(String stream) throws QueryFault;

    /** Returns how far the slowest replica of a stream in the new account has come, which its leader may overstate. */
    long findReplicatedEnd(String stream) throws QueryFault;
}
