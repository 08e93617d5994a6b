package io.stretchc.cluster.status;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects what the checks find: each problem once, as {@code status} and as {@code verify} show it. Texts have places for values,
 * as for {@link Messages#text}.
 */
record Findings(CheckContext evidence, List<Finding> findings, List<Problem> troubles) {
    static final String META = "meta group";
    static final String SERVERS = "servers";

    Findings(CheckContext evidence) {
        this(evidence, new ArrayList<>(), new ArrayList<>());
    }

    /** Members have the names by which people know them. */
    @FormatMethod
    static String text(@FormatString String text, @Nullable Object... values) {
        return Messages.text(text, Arrays.stream(values).map(Findings::labelled).toArray());
    }

    private static @Nullable Object labelled(@Nullable Object value) {
        return value instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof Member
                ? list.stream().map(m -> ((Member) m).label()).sorted().toList()
                : value;
    }

    /** A problem of servers or of the meta group. While servers did not tell everything, nobody knows what the meta group lacks. */
    @FormatMethod
    void cluster(
            @Nullable Invariant invariant,
            ProblemKind reason,
            String subject,
            Collection<ServerName> servers,
            @FormatString String text,
            @Nullable Object... values) {
        String sentence = text(text, values);
        if (invariant != null
                && subject.equals(META)
                && evidence.now().meta().now().leader() == null
                && evidence.partial()) {
            unknown(invariant, subject, "%s%s", evidence.notTold(), sentence);
            return;
        }
        troubles.add(new Problem("", "", reason, sentence, List.copyOf(servers)));
        if (invariant != null) {
            findings.add(new Finding(invariant, subject, Verdict.BROKEN, sentence));
        }
    }

    /** The same problem of several servers, if there are any: their names end the text. */
    void servers(@Nullable Invariant invariant, ProblemKind reason, Collection<ServerName> servers, String text) {
        if (!servers.isEmpty()) {
            cluster(invariant, reason, SERVERS, servers, "%s %s.", Messages.joined(text), servers);
        }
    }

    /**
     * A problem of a stream.
     *
     * @param invariant null for what breaks none
     */
    @FormatMethod
    void stream(
            @Nullable Invariant invariant,
            ProblemKind reason,
            StreamState stream,
            List<Member> members,
            @FormatString String text,
            @Nullable Object... values) {
        String sentence = text(text, values);
        stream(invariant, reason, stream.account(), stream.name(), evidence.names(members), sentence);
    }

    void stream(
            @Nullable Invariant invariant,
            ProblemKind reason,
            String account,
            String stream,
            List<ServerName> servers,
            String sentence) {
        troubles.add(new Problem(account, stream, reason, sentence, servers));
        if (invariant != null) {
            Verdict verdict = reason.unclear() ? Verdict.UNKNOWN : Verdict.BROKEN;
            findings.add(new Finding(invariant, CheckContext.subject(account, stream), verdict, sentence));
        }
    }

    /** A problem of a consumer, which is one of its stream. */
    @FormatMethod
    void consumer(
            Invariant invariant,
            StreamState stream,
            ConsumerState consumer,
            @FormatString String text,
            @Nullable Object... values) {
        String sentence = text(text, values);
        troubles.add(
                new Problem(stream.account(), stream.name(), ProblemKind.CONSUMER_NOT_INTACT, sentence, List.of()));
        findings.add(new Finding(invariant, CheckContext.subject(stream, consumer), Verdict.BROKEN, sentence));
    }

    /** What follows from another problem of the stream: {@code status} does not say it again. */
    @FormatMethod
    void follows(Invariant invariant, StreamState stream, @FormatString String text, @Nullable Object... values) {
        findings.add(new Finding(invariant, CheckContext.subject(stream), Verdict.BROKEN, text(text, values)));
    }

    /** What was seen does not suffice for a verdict. */
    @FormatMethod
    void unknown(Invariant invariant, String subject, @FormatString String text, @Nullable Object... values) {
        findings.add(new Finding(invariant, subject, Verdict.UNKNOWN, text(text, values)));
    }
}
