package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.diag.Issue;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.ServerName;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * A problem of a stream, of servers or of the meta group, as {@code status} prints it.
 *
 * @param account the id of the account; empty if the problem is not about a stream or an account
 * @param accountName the name under which that account is displayed
 * @param stream the name of the stream; empty if the problem is not about a stream
 * @param text a sentence with the numbers
 * @param servers the affected servers
 */
public record Problem(
        @JsonProperty("account") String account,
        @JsonProperty("account_name") String accountName,
        @JsonProperty("stream") String stream,
        @JsonProperty("reason") ProblemKind kind,
        @JsonProperty("text") String text,
        @JsonProperty("servers") List<ServerName> servers)
        implements Issue, Comparable<Problem> {
    private static final Comparator<Problem> ORDER = Comparator.comparing(Problem::kind)
            .thenComparing(Problem::account)
            .thenComparing(Problem::stream)
            .thenComparing(Problem::text);

    @Override
    public Severity severity() {
        return kind.severity();
    }

    /** Returns {@code ACCOUNT/STREAM} with the name of the account. Any other problem names its subject in its text. */
    @Override
    public String subject() {
        return kind.isClusterScoped() ? "" : DisplayedNames.stream(accountName, stream);
    }

    public static boolean containsKind(List<Problem> problems, ProblemKind kind) {
        return problems.stream().anyMatch(t -> t.kind() == kind);
    }

    /** Returns the servers that are affected by problems of the given kind. */
    public static List<ServerName> affectedServers(List<Problem> problems, ProblemKind kind) {
        return problems.stream()
                .filter(t -> t.kind() == kind)
                .flatMap(t -> t.servers().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Counts the streams that have a matching problem. */
    public static long countStreams(List<Problem> problems, Predicate<Problem> filter) {
        return problems.stream()
                .filter(t -> !t.kind().isClusterScoped() && filter.test(t))
                .map(t -> t.account() + " " + t.stream())
                .distinct()
                .count();
    }

    @Override
    public int compareTo(Problem other) {
        return ORDER.compare(this, other);
    }
}
