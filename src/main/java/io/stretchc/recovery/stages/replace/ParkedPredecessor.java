package io.stretchc.recovery.stages.replace;

import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import java.util.List;

/**
 * The stream that a failover of a super-cluster has parked, when its replacement is to get its name back. It may have messages
 * that were never mirrored, so it is not deleted, but renamed first.
 */
public final class ParkedPredecessor {
    private ParkedPredecessor() {}

    /** Returns the name that it gets. */
    public static String nameOf(String stream) {
        return stream + "_PARKED";
    }

    /** A replacement takes a parked stream for a step of its own, so this one first gets another subject that no client uses. */
    private static String subjectOf(String stream) {
        return "_stretchc.former." + nameOf(stream);
    }

    /** Returns whether a stream is one, also while it is being renamed. */
    public static boolean is(ReplacementForm form) {
        ReplacementForm before = form.restored();
        return form.findOrigin().isEmpty()
                && (before.isParked() || before.subjects().equals(List.of(subjectOf(form.name()))));
    }

    /** Returns the form in which it can be renamed. */
    public static ReplacementForm reopened(ReplacementForm parked) {
        return parked.withSubject(subjectOf(parked.name()));
    }

    /** Returns the stream as it will be. */
    static StreamState forecast(StreamState parked) {
        StreamConfig before = parked.config();
        String name = nameOf(parked.name());
        ReplacementForm form = reopened(new ReplacementForm(before.json()).restored())
                .copyAs(name, List.of())
                .finished();
        var config = new StreamConfig(
                before.replicas(),
                before.placementCluster(),
                before.placementTags(),
                form.subjects(),
                before.storage(),
                before.retention(),
                form.json());
        return new StreamState(
                parked.account(),
                name,
                config,
                parked.members(),
                List.of(),
                new StreamState.Live(parked.live().leader(), parked.live().replicas()));
    }
}
