package io.stretchc.cluster.status.report;

import io.stretchc.cluster.status.Problem;
import java.util.List;

/**
 * A row in the table of streams.
 *
 * @param path {@code ACCOUNT/STREAM}, sanitized
 * @param upReplicas the number of its peers that are running
 * @param replicas the configured number of replicas; 0 if it is unknown
 * @param details a few words for each problem
 * @param furtherProblems the problems whose text says more than the row
 */
public record StreamStatus(
        String path,
        Condition condition,
        int upReplicas,
        int replicas,
        Writable writable,
        List<String> details,
        List<Problem> furtherProblems) {
    /** The state of a stream in a word, the worst first. */
    public enum Condition {
        DATA_AT_RISK("data at risk"),
        OFFLINE("offline"),
        NO_QUORUM("no quorum"),
        NO_LEADER("no leader"),
        /** It is declared and has no reachable replica, but nothing shows whether it was ever created. */
        EXISTENCE_UNKNOWN("unknown"),
        MISSING("missing"),
        DEGRADED("degraded"),
        DRIFTED("drifted"),
        CATCHING_UP("catching up"),
        UNKNOWN("unknown"),
        WARNING("warning"),
        /** All replicas are in one site. Hundreds of streams can be so, and a warning sums them up. */
        ONE_SITE("one site"),
        OK("ok");

        private final String title;

        Condition(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }

        /** Returns whether the stream needs an operator. */
        public boolean isProblem() {
            return compareTo(DRIFTED) <= 0;
        }
    }

    /** Whether a stream can store new messages. */
    public enum Writable {
        YES("yes"),
        NO("no"),
        /** It or its leader was not observed, or it is close to a limit at which it rejects messages. */
        UNKNOWN("unknown"),
        /** The stream does not exist. */
        NOT_APPLICABLE("-");

        private final String title;

        Writable(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }
}
