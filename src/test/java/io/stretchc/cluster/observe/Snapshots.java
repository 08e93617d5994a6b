package io.stretchc.cluster.observe;

import io.stretchc.cluster.observe.probe.Observer;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Observes fake clusters. */
public final class Snapshots {
    private static final Timeouts SHORT =
            new Timeouts(Duration.ofMillis(1), Duration.ofMillis(1), Duration.ofSeconds(5), Duration.ofSeconds(5), 2);

    private Snapshots() {}

    public static ClusterSnapshot of(ClusterQuery system) throws QueryFault {
        return of(system, new TreeMap<>());
    }

    /** Observes a cluster with connections to other accounts. */
    public static ClusterSnapshot of(ClusterQuery system, SortedMap<String, ClusterQuery> accounts) throws QueryFault {
        return new Observer(system, accounts, SHORT, InstantSource.system()).observe(ExpectedCluster.NONE);
    }

    public static Observer observerOf(ClusterQuery system) {
        return new Observer(system, new TreeMap<>(), SHORT, InstantSource.system());
    }

    /** A fake cluster that computes each reply on demand. */
    public interface Answers extends ClusterQuery {
        /** Returns the replies of all servers to a ping. */
        List<String> ping();

        /** Returns one server's reply to a monitoring request; empty for a timeout. */
        String answer(String server, String what, String payload);

        @Override
        default List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            return ping();
        }

        @Override
        default Reply ask(String subject, String payload, Duration deadline) {
            String[] tokens = subject.split("\\.", -1);
            String text = tokens.length < 5 ? "" : answer(tokens[3], tokens[4], payload);
            return text.isEmpty() ? new Reply.TimedOut() : new Reply.Answer(text);
        }

        @Override
        default void close() {}
    }
}
