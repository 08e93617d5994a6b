package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.util.List;
import java.util.TreeMap;

/**
 * Obtains the operator's consent to a plan. An approval names a plan id, so that nobody approves one plan and applies
 * another. Consent given to an earlier run is in the plan's journal, and still counts.
 */
record Approval(Console console, ApplyOptions options, Plan plan, String planId, Progress progress, String user) {
    private static final int MIN_ID_DIGITS = 12;
    private static final int MAX_LISTED_STEPS = 20;
    private static final String APPROVED_BY_ID = "id";
    private static final String APPROVED_BY_YES = "yes";
    private static final String APPROVED_AT_TERMINAL = "terminal";

    /** Refuses an approval that names another plan. */
    void checkId() throws ApplyFailure {
        if (options.approve() != null && !matchesPlanId(options.approve())) {
            throw ApplyFailure.refused(Reason.APPROVAL_OF_OTHER_PLAN, """
                    The approval names the id `%s`, but the id of this plan is %s. Read the plan with `stretchc show`,
                    then approve its id with at least its first %s digits.""", options.approve(), planId, MIN_ID_DIGITS);
        }
    }

    /** Refuses wrong options, and missing ones that nobody can be asked for, before the cluster is contacted. */
    void checkOptions(Driver driver) throws ApplyFailure {
        checkId();
        for (SiteName site : options.attested()) {
            if (!plan.sitesToAttest().isEmpty() && !plan.sitesToAttest().contains(site)) {
                throw ApplyFailure.refused(Reason.ATTESTATION_OF_OTHER_SITE, """
                        The plan needs no attestation that the site `%s` is lost; it needs one for
                        %s.""", site, plan.sitesToAttest());
            }
        }
        if (!canAsk()) {
            obtainConsent(driver);
        }
    }

    /** Collects the consent that the plan needs. What is missing is asked for at a terminal, and refused elsewhere. */
    Consent obtainConsent(Driver driver) throws ApplyFailure {
        String given = approvalMethod();
        if (given.equals(APPROVED_AT_TERMINAL) && progress.approved().isEmpty()) {
            askApproval(plan.irreversible());
        }
        var attested = new TreeMap<SiteName, String>();
        for (SiteName site : plan.sitesToAttest()) {
            if (progress.attested(site).isPresent()) {
                attested.put(site, progress.attested(site).get().reason());
            } else if (options.attested().contains(site)) {
                attested.put(site, String.valueOf(options.reason()));
            } else {
                requireAnswer(
                        site.text(),
                        Messages.format("""
                        From outside, a site that is cut off looks like one that is dead. If the servers of `%s` are not
                        running and will not start by themselves, type the name of the site:""", site),
                        Messages.format("""
                        Nobody has confirmed that the site `%s` is gone, and from outside a network partition looks the
                        same. If you know that it is gone, give `--attest-lost %s --reason
                        "..."`.""", site, Messages.sanitize(site.text())));
                attested.put(site, askReason(site));
            }
        }
        return new Consent(
                progress.approved().map(Entry.Approved::how).orElse(given), user, attested, decideCopies(driver));
    }

    /** Returns how this run is approved, as the journal names it. {@code --yes} covers no irreversible step. */
    private String approvalMethod() {
        if (options.approve() != null) {
            return APPROVED_BY_ID;
        }
        return options.yes() && plan.irreversible().isEmpty() ? APPROVED_BY_YES : APPROVED_AT_TERMINAL;
    }
    /** Returns how the operator knows that a site is lost, for the journal. */
    private String askReason(SiteName site) throws ApplyFailure {
        String reason = options.reason();
        if (reason == null || reason.isBlank()) {
            reason = console.ask(
                    Messages.format("How do you know that `%s` is down? The journal records this:", site) + " ");
        }
        if (reason.isBlank()) {
            throw ApplyFailure.refused(
                    Reason.ATTESTATION_WITHOUT_REASON,
                    "Declaring the site `%s` lost needs a reason. Nothing was done.",
                    site);
        }
        return reason;
    }

    /** Decides who copies the stores of the surviving servers. Nothing is asked if that step is already done. */
    private Consent.Copies decideCopies(Driver driver) throws ApplyFailure {
        if (options.noCopies()) {
            return Consent.Copies.DECLINED;
        }
        if (options.copiesMade()) {
            return Consent.Copies.MADE_BY_OPERATOR;
        }
        boolean isCopyPending = plan.steps().stream()
                .anyMatch(step -> !step.action().serversToCopy().isEmpty() && !progress.isDone(step.id()));
        if (!isCopyPending || driver.copies()) {
            return Consent.Copies.MADE;
        }
        requireAnswer("copied", """
                Copy the stores of the servers that the step `copy-stores` names, then type `copied`:""", Messages.format("""
                The stores of the survivors should be copied before the quorum is forced, but stretchc cannot copy
                them here: copy them and give `--copies-made`, or go on without copies and give
                `--no-copy-stores`."""));
        return Consent.Copies.MADE_BY_OPERATOR;
    }

    private void askApproval(List<Step> irreversible) throws ApplyFailure {
        if (!canAsk() && options.yes()) {
            StepId first = irreversible.get(0).id();
            throw ApplyFailure.refused(Reason.IRREVERSIBLE_STEPS_NEED_ID, """
                    `--yes` does not approve what cannot be undone, and the plan has %s such [step|steps], from `%s` on. Give
                    `--approve %s` when you have read the plan.""", irreversible.size(), first, shortId());
        }
        boolean isReversible = irreversible.isEmpty();
        if (canAsk()) {
            console.say("The plan " + shortId() + " has " + plan.steps().size() + " steps; "
                    + (isReversible ? "all can be undone." : irreversible.size() + " cannot be undone:"));
            irreversible.stream().limit(MAX_LISTED_STEPS).forEach(s -> console.say("  " + s.id()));
        }
        requireAnswer(
                isReversible ? "yes" : shortId(),
                isReversible
                        ? "Type `yes` to approve it:"
                        : "Type the first " + MIN_ID_DIGITS + " digits of its id to approve it:",
                Messages.format("""
                        The plan is not approved yet. Read it with `stretchc show`, then give `--approve
                        %s`%s.""", shortId(), isReversible ? ", or `--yes`" : ""));
    }

    /**
     * Requires the operator to type an answer.
     *
     * @param refusal the refusal if there is no terminal
     */
    private void requireAnswer(String expectedAnswer, String question, String refusal) throws ApplyFailure {
        if (!canAsk()) {
            throw ApplyFailure.refused(Reason.CONSENT_MISSING, "%s", refusal);
        }
        if (!console.ask(question + " ").replaceFirst("^sha256:", "").equals(expectedAnswer)) {
            throw ApplyFailure.refused(
                    Reason.WRONG_ANSWER, "The answer was not `%s`. Nothing was done.", expectedAnswer);
        }
    }

    private boolean canAsk() {
        return options.canAsk(console);
    }

    private boolean matchesPlanId(String given) {
        String digits = given.startsWith("sha256:") ? given.substring("sha256:".length()) : given;
        return digits.length() >= MIN_ID_DIGITS
                && planId.substring("sha256:".length()).startsWith(digits);
    }

    private String shortId() {
        return Plan.shortId(planId);
    }
}
