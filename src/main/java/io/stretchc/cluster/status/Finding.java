package io.stretchc.cluster.status;

import io.stretchc.language.diag.Issue;
import io.stretchc.language.diag.Severity;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on one invariant for one subject, as {@code verify} prints it.
 *
 * @param evidence a sentence with names and numbers
 * @param problem the same defect as {@code status} reports it; null if it reports none, or only its cause
 * @param notChecked what an invariant that holds does not cover, as noun phrases
 * @param isInconclusive whether the verdict is unknown although no reply is missing
 */
public record Finding(
        Invariant invariant,
        Subject about,
        Verdict verdict,
        String evidence,
        @Nullable Problem problem,
        List<String> notChecked,
        boolean isInconclusive)
        implements Issue, Comparable<Finding> {
    private static final Comparator<Finding> ORDER = Comparator.comparing(Finding::verdict)
            .thenComparing(Finding::invariant)
            .thenComparing(finding -> finding.about().text())
            .thenComparing(Finding::evidence);

    /**
     * What a finding is about.
     *
     * @param text such as {@code stream acc1/foo}, with the id of the account; {@code cluster} for an invariant that
     *     holds
     * @param displayed the same with the name of the account
     * @param account the id of the account; empty if the finding is not about an account, a stream or a consumer
     * @param accountName the name under which that account is displayed
     * @param stream the name of the stream; empty if it is not about a stream or a consumer
     */
    public record Subject(String text, String displayed, String account, String accountName, String stream) {
        /** Creates a subject that is no part of an account. */
        public static Subject of(String text) {
            return new Subject(text, text, "", "", "");
        }
    }

    /** Creates a finding that leaves nothing out. */
    public Finding(Invariant invariant, Subject about, Verdict verdict, String evidence, @Nullable Problem problem) {
        this(invariant, about, verdict, evidence, problem, List.of(), /* isInconclusive= */ false);
    }

    /** Creates a finding about servers, hosts or the whole cluster. */
    public Finding(Invariant invariant, String subject, Verdict verdict, String evidence) {
        this(invariant, Subject.of(subject), verdict, evidence, null);
    }

    /** Marks an unknown verdict that no missing reply has caused: the check does not apply, or the replies do not decide it. */
    public Finding asInconclusive() {
        return new Finding(invariant, about, verdict, evidence, problem, notChecked, /* isInconclusive= */ true);
    }

    /** Returns whether the verdict is unknown because something was not seen. That fails {@code verify}. */
    public boolean lacksEvidence() {
        return verdict == Verdict.UNKNOWN && !isInconclusive;
    }

    @Override
    public Severity severity() {
        return switch (verdict) {
            case BROKEN -> Severity.ERROR;
            case UNKNOWN -> Severity.WARNING;
            case HOLDS -> Severity.HINT;
        };
    }

    @Override
    public String subject() {
        return about.displayed();
    }

    @Override
    public String text() {
        return evidence;
    }

    @Override
    public String remedy() {
        return verdict == Verdict.BROKEN ? invariant.remedy() : "";
    }

    @Override
    public int compareTo(Finding other) {
        return ORDER.compare(this, other);
    }
}
