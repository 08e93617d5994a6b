package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * A problem of a stream, of servers or of the meta group.
 *
 * @param account the account of the stream; empty if it is not about a stream
 * @param stream its name
 * @param text a sentence with the numbers
 * @param servers the servers concerned
 */
public record Problem(
        @JsonProperty("account") String account,
        @JsonProperty("stream") String stream,
        @JsonProperty("reason") ProblemKind reason,
        @JsonProperty("text") String text,
        @JsonProperty("servers") List<ServerName> servers)
        implements Comparable<Problem> {
    private static final Comparator<Problem> ORDER = Comparator.comparing(Problem::reason)
            .thenComparing(Problem::account)
            .thenComparing(Problem::stream)
            .thenComparing(Problem::text);

    /** Returns whether one of these problems is of this kind. */
    public static boolean has(List<Problem> troubles, ProblemKind reason) {
        return troubles.stream().anyMatch(t -> t.reason() == reason);
    }

    /** The servers that have a problem of this kind. */
    public static List<ServerName> servers(List<Problem> troubles, ProblemKind reason) {
        return troubles.stream()
                .filter(t -> t.reason() == reason)
                .flatMap(t -> t.servers().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** The number of streams that have one of these problems. */
    public static long streams(List<Problem> troubles, Predicate<Problem> which) {
        return troubles.stream()
                .filter(t -> !t.reason().ofServers() && which.test(t))
                .map(t -> t.account() + " " + t.stream())
                .distinct()
                .count();
    }

    @Override
    public int compareTo(Problem other) {
        return ORDER.compare(this, other);
    }
}
