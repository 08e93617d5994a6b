package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Something that an observation could not see. Create gaps with the factory methods, and test them with {@link #kind},
 * {@link #isAboutServer} and {@link #isAboutAccount}: snapshot files store the kind as a prefix of the subject, and
 * only this class knows that encoding.
 *
 * @param subject what could not be seen, for display, such as {@code account ORDERS} or {@code server us_1}
 * @param reason why, for display
 */
public record Gap(
        @JsonProperty("subject") String subject,
        @JsonProperty("reason") String reason) implements Comparable<Gap> {
    private static final String ALL_ACCOUNTS = "accounts";

    private static final String MISSING_CREDENTIALS = "no credentials, ";

    /** How earlier versions began that reason. */
    private static final String FORMER_MISSING_CREDENTIALS = "No credentials for account ";

    private static final String FAILED_LISTING = "cannot list ";

    private static final String RAFT_GROUPS = "Raft groups";

    private static final String MISSING_PERMISSION = "the system user may not publish to ";

    private static final String REDACTION =
            "a value in its configuration appears to be a secret, and is redacted in output";

    /** The kind of object that a gap is about. */
    public enum Kind {
        SERVER("server "),
        ACCOUNT("account "),
        STREAM("stream "),
        /** No particular object, such as a malformed reply to the server ping. */
        OTHER("");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }
    }

    public static Gap ofServer(ServerName server, String reason) {
        return new Gap(Kind.SERVER.prefix + server.text(), reason);
    }

    public static Gap ofAccount(String account, String reason) {
        return new Gap(Kind.ACCOUNT.prefix + account, reason);
    }

    /** Creates the gap of an account whose streams could not be listed for lack of credentials. */
    public static Gap ofMissingCredentials(String account, String explanation) {
        return ofAccount(account, MISSING_CREDENTIALS + explanation);
    }

    /**
     * Creates the gap of an account with credentials whose streams or consumers could not be listed.
     *
     * @param explanation what was not listed and why, such as {@code its streams: request timed out}
     */
    public static Gap ofFailedListing(String account, String explanation) {
        return ofAccount(account, FAILED_LISTING + explanation);
    }

    /** Creates a gap in the state of accounts that cannot be attributed to any one of them. */
    public static Gap ofAccounts(String reason) {
        return new Gap(ALL_ACCOUNTS, reason);
    }

    public static Gap ofStream(String account, String stream, String reason) {
        return new Gap(Kind.STREAM.prefix + account + "/" + stream, reason);
    }

    /** Creates the gap of a stream that was inspected, but whose configuration is not written out in full. */
    public static Gap ofRedaction(String account, String stream) {
        return ofStream(account, stream, REDACTION);
    }

    /** Creates a gap in the discovery of servers that cannot be attributed to any one of them. */
    public static Gap ofCensus(String reason) {
        return new Gap("discovery", reason);
    }

    /** Creates the gap of a server that was asked about its Raft groups, and gave no answer. */
    public static Gap ofUnreportedRaftGroups(ServerName server) {
        return new Gap(RAFT_GROUPS, "`" + server.text() + "` did not report its Raft groups");
    }

    /** Creates the gap of credentials that cannot ask an endpoint about Raft groups. */
    public static Gap ofDeniedRaftGroups(String endpoint) {
        return new Gap(RAFT_GROUPS, MISSING_PERMISSION + "`$SYS.REQ.SERVER.*." + endpoint + "`");
    }

    public Kind kind() {
        for (Kind kind : List.of(Kind.SERVER, Kind.ACCOUNT, Kind.STREAM)) {
            if (subject.startsWith(kind.prefix)) {
                return kind;
            }
        }
        return Kind.OTHER;
    }

    /** Returns the account, if this is a gap of kind {@link Kind#ACCOUNT}. */
    public Optional<String> account() {
        return kind() == Kind.ACCOUNT ? Optional.of(subject.substring(Kind.ACCOUNT.prefix.length())) : Optional.empty();
    }

    /** Returns whether the observation had no credentials for the account, or none that the servers accepted. */
    public boolean isMissingCredentials() {
        return kind() == Kind.ACCOUNT
                && (reason.startsWith(MISSING_CREDENTIALS) || reason.startsWith(FORMER_MISSING_CREDENTIALS));
    }

    /** Returns whether the meta leader did not list the streams or consumers of an account that has credentials. */
    public boolean isFailedListing() {
        return kind() == Kind.ACCOUNT && reason.startsWith(FAILED_LISTING);
    }

    /** Returns whether this is a gap {@linkplain #ofAccounts in the state of accounts}. */
    public boolean isAboutAllAccounts() {
        return subject.equals(ALL_ACCOUNTS);
    }

    public boolean isUnreportedRaftGroups() {
        return subject.equals(RAFT_GROUPS) && !isDeniedRaftGroups();
    }

    public boolean isDeniedRaftGroups() {
        return subject.equals(RAFT_GROUPS) && reason.startsWith(MISSING_PERMISSION);
    }

    /** Returns whether only the output is incomplete. Updates and backups use the real configuration. */
    public boolean isRedaction() {
        return kind() == Kind.STREAM && reason.equals(REDACTION);
    }

    /** Returns the subject, with the name of its account in place of the id. */
    String subjectWithName(UnaryOperator<String> nameOfAccount) {
        String path = subject.substring(kind().prefix.length());
        int accountEnd = kind() == Kind.STREAM ? path.lastIndexOf('/') : path.length();
        if (kind() == Kind.SERVER || kind() == Kind.OTHER || accountEnd < 0) {
            return subject;
        }
        return kind().prefix + nameOfAccount.apply(path.substring(0, accountEnd)) + path.substring(accountEnd);
    }

    public boolean isAboutServer(ServerName server) {
        return subject.equals(Kind.SERVER.prefix + server.text());
    }

    public boolean isAboutAccount(String account) {
        return subject.equals(Kind.ACCOUNT.prefix + account);
    }

    @Override
    public int compareTo(Gap other) {
        int bySubject = subject.compareTo(other.subject);
        return bySubject != 0 ? bySubject : reason.compareTo(other.reason);
    }
}
