package io.stretchc.cluster.observe;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Observes a cluster whose answers a test provides. */
public final class Snapshots {
    private static final Timeouts SHORT =
            new Timeouts(Duration.ofMillis(1), Duration.ofMillis(1), Duration.ofSeconds(5), Duration.ofSeconds(5), 2);

    private Snapshots() {}

    /** Observes the cluster. */
    public static ClusterSnapshot of(ClusterQuery system) throws QueryFault {
        return of(system, new TreeMap<>());
    }

    /** Observes the cluster, with logins to accounts. */
    static ClusterSnapshot of(ClusterQuery system, SortedMap<String, ClusterQuery> accounts) throws QueryFault {
        return new Observer(system, accounts, SHORT, InstantSource.system()).observe(Expected.NOTHING);
    }

    /** A cluster that makes each answer when it is asked for it. */
    public interface Answers extends ClusterQuery {
        /** The answers of all servers to a ping. */
        List<String> ping();

        /** The answer of one server; empty if none comes in time. */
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
