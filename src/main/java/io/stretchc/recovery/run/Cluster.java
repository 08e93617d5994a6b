package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;

/** The live cluster. Several threads may use it at the same time. */
public interface Cluster {
    /** Observes the cluster, as fast as the servers answer. The snapshot leaves out servers that did not answer for most of a second. */
    ClusterSnapshot look() throws QueryFault;

    /** The connection to the system account. */
    ClusterQuery system() throws QueryFault;

    /**
     * Restores a missing stream completely from its backup, whose content was checked when the plan began.
     *
     * @param sending is called when the cluster waits for the content, before any of it is sent
     */
    default Call.Reply restore(RestoreStream action, Sending sending) throws QueryFault {
        throw new UnsupportedOperationException(action.stream().toString());
    }

    /** The call that creates the consumers which the archive of a restored stream lacks; empty if it lacks none. */
    default Optional<Call> restoreConsumers(StreamId stream) {
        return Optional.empty();
    }

    /** Announces that content is about to be sent. */
    interface Sending {
        void begins() throws RecorderFault;
    }

    /** Lists the streams of which no answering server has a copy, as the meta leader reports them. */
    default Unheld unheld() throws QueryFault {
        return new Unheld(List.of(), List.of());
    }

    /**
     * The streams without a copy on any answering server.
     *
     * @param unseen the accounts whose streams could not be listed, with the reasons, as sentences
     */
    record Unheld(List<StreamState> streams, List<String> unseen) {}

    /** Describes another run of {@code apply} that works on the cluster; empty when there is none. */
    default Optional<String> otherRun() throws QueryFault {
        return Optional.empty();
    }

    /** The connection to an account; empty when there is no login to it. */
    Optional<ClusterQuery> account(String name) throws QueryFault;
}
