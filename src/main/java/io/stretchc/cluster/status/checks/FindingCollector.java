package io.stretchc.cluster.status.checks;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects what the checks report. Most methods record a defect twice: as a {@link Problem} for {@code status}, and as
 * a {@link Finding} for {@code verify}. A null invariant makes it a warning, which has no finding. Messages are format
 * strings of {@link Messages#format}.
 *
 * @param unconfirmed those of the unknown findings that a second snapshot can decide
 * @param notChecked what the checks of each invariant leave out
 */
record FindingCollector(
        CheckContext context,
        List<Finding> findings,
        List<Problem> problems,
        List<Finding> unconfirmed,
        Map<Invariant, List<String>> notChecked) {
    static final String META_GROUP = "meta group";
    static final String SERVERS = "servers";

    /** Begins with the defects that the context knows. */
    FindingCollector(CheckContext context) {
        this(context, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new EnumMap<>(Invariant.class));
        context.defects().forEach(defect -> defect.reportTo(this));
    }

    /** Formats like {@link Messages#format}, and writes a list of {@link Member}s as their sorted names. */
    @FormatMethod
    static String text(@FormatString String text, @Nullable Object... values) {
        return Messages.format(
                text,
                Arrays.stream(values).map(FindingCollector::withMemberNames).toArray());
    }

    private static @Nullable Object withMemberNames(@Nullable Object value) {
        return value instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof Member
                ? list.stream().map(m -> ((Member) m).label()).sorted().toList()
                : value;
    }

    /** Reports a problem of servers, or of the whole cluster. */
    @FormatMethod
    void addClusterProblem(
            @Nullable Invariant invariant,
            ProblemKind kind,
            String subject,
            Collection<ServerName> servers,
            @FormatString String text,
            @Nullable Object... values) {
        add(invariant, kind, Finding.Subject.of(subject), List.copyOf(servers), text(text, values));
    }

    void addAccountProblem(@Nullable Invariant invariant, ProblemKind kind, String account, String sentence) {
        add(invariant, kind, context.subjectOfAccount(account), List.of(), sentence);
    }

    private void add(
            @Nullable Invariant invariant,
            ProblemKind kind,
            Finding.Subject subject,
            List<ServerName> servers,
            String sentence) {
        var problem = new Problem(subject.account(), subject.accountName(), subject.stream(), kind, sentence, servers);
        problems.add(problem);
        if (invariant != null) {
            Verdict verdict = kind.isInconclusive() ? Verdict.UNKNOWN : Verdict.BROKEN;
            findings.add(new Finding(invariant, subject, verdict, sentence, problem));
        }
    }

    /** Reports a problem of the meta group, or an unknown verdict if a partially observed server may be its leader. */
    @FormatMethod
    void addMetaGroupProblem(
            Invariant invariant,
            ProblemKind kind,
            Collection<ServerName> servers,
            @FormatString String text,
            @Nullable Object... values) {
        if (context.snapshot().meta().live().leader() == null && context.isPartiallyObserved()) {
            addUnknown(invariant, META_GROUP, "%s%s", context.uncertaintyPrefix(), text(text, values));
        } else {
            addClusterProblem(invariant, kind, META_GROUP, servers, text, values);
        }
    }

    /** Reports a problem that the given servers share, unless there are none. Their names are appended to the text. */
    void addProblemOfServers(
            @Nullable Invariant invariant, ProblemKind kind, Collection<ServerName> servers, String text) {
        if (!servers.isEmpty()) {
            addClusterProblem(invariant, kind, SERVERS, servers, "%s %s.", Messages.joinLines(text), servers);
        }
    }

    /**
     * Reports a problem of a stream.
     *
     * @param members the members that are affected
     */
    @FormatMethod
    void addStreamProblem(
            @Nullable Invariant invariant,
            ProblemKind kind,
            StreamState stream,
            List<Member> members,
            @FormatString String text,
            @Nullable Object... values) {
        String sentence = text(text, values);
        addStreamProblem(invariant, kind, stream.account(), stream.name(), context.namesOf(members), sentence);
    }

    /**
     * Reports a problem of a stream that may be absent from the snapshot. An inconclusive kind gives the verdict {@link
     * Verdict#UNKNOWN}.
     */
    void addStreamProblem(
            @Nullable Invariant invariant,
            ProblemKind kind,
            String account,
            String stream,
            List<ServerName> servers,
            String sentence) {
        add(invariant, kind, context.subject(account, stream), servers, sentence);
    }

    /** Reports a problem of a consumer. {@code status} lists it under the stream. */
    @FormatMethod
    void addConsumerProblem(
            Invariant invariant,
            ProblemKind kind,
            StreamState stream,
            ConsumerState consumer,
            @FormatString String text,
            @Nullable Object... values) {
        add(invariant, kind, context.subject(stream, consumer), List.of(), text(text, values));
    }

    /** Reports a violation that follows from another problem of the stream, and that {@code status} therefore omits. */
    @FormatMethod
    void addConsequence(
            Invariant invariant, StreamState stream, @FormatString String text, @Nullable Object... values) {
        findings.add(new Finding(invariant, context.subject(stream), Verdict.BROKEN, text(text, values), null));
    }

    /** Reports that the observation does not suffice for a verdict, which fails {@code verify}. */
    @FormatMethod
    void addUnknown(Invariant invariant, String subject, @FormatString String text, @Nullable Object... values) {
        findings.add(new Finding(invariant, subject, Verdict.UNKNOWN, text(text, values)));
    }

    @FormatMethod
    void addUnknown(
            Invariant invariant, Finding.Subject subject, @FormatString String text, @Nullable Object... values) {
        findings.add(new Finding(invariant, subject, Verdict.UNKNOWN, text(text, values), null));
    }

    /** Reports an unknown verdict that no missing reply has caused; see {@link Finding#asInconclusive}. */
    @FormatMethod
    void addInconclusive(Invariant invariant, String subject, @FormatString String text, @Nullable Object... values) {
        addInconclusive(invariant, Finding.Subject.of(subject), text, values);
    }

    @FormatMethod
    void addInconclusive(
            Invariant invariant, Finding.Subject subject, @FormatString String text, @Nullable Object... values) {
        findings.add(new Finding(invariant, subject, Verdict.UNKNOWN, text(text, values), null).asInconclusive());
    }

    /** Names something that a check cannot cover with these credentials, on this version or from this machine. */
    @FormatMethod
    void addNotChecked(Invariant invariant, @FormatString String nounPhrase, @Nullable Object... values) {
        notChecked.computeIfAbsent(invariant, key -> new ArrayList<>()).add(text(nounPhrase, values));
    }

    /** Reports what is a violation only if the stream is idle, which takes a second snapshot to show. */
    @FormatMethod
    void addUnconfirmed(
            Invariant invariant, Finding.Subject subject, @FormatString String text, @Nullable Object... values) {
        Finding finding = new Finding(invariant, subject, Verdict.UNKNOWN, text(text, values), null).asInconclusive();
        findings.add(finding);
        unconfirmed.add(finding);
    }
}
