package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.Consent;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Obtains the operator's consent to a plan. An approval names a plan id, so that nobody approves one plan and applies
 * another. Consent given to an earlier run is in the plan's journal, and still counts.
 */
public record Approval(
        Console console, ApplyOptions options, Approvable plan, String planId, Progress progress, String user) {
    private static final int MIN_ID_DIGITS = 12;

    private static final String FAST_COPY_ADVICE =
            "Writes wait for the backup, so prefer a snapshot of the file system,"
                    + " or hard links as described under \"Store backups\" in reference/stores.md.";

    private static final String APPROVED_BY_ID = "id";
    private static final String APPROVED_BY_YES = "yes";
    private static final String APPROVED_AT_TERMINAL = "terminal";

    /** Refuses an approval that names another plan. */
    public void checkId() throws ApplyFailure {
        if (options.approve() != null && !matchesPlanId(options.approve())) {
            throw ApplyFailure.refused(
                    Reason.APPROVAL_OF_OTHER_PLAN,
                    """
                    `--approve %s` does not match this plan

                    The ID of this plan is %s.

                    Review the plan with %s, then pass `--approve %s`.""",
                    Messages.sanitize(options.approve()),
                    planId,
                    showCommand(),
                    shortId());
        }
    }

    /** Refuses wrong options, and missing ones that nobody can be asked for, before the cluster is contacted. */
    public void checkOptions(BooleanSupplier driverCopies) throws ApplyFailure {
        checkId();
        for (SiteName site : options.attested()) {
            if (!plan.sitesToAttest().isEmpty() && !plan.sitesToAttest().contains(site)) {
                throw ApplyFailure.refused(Reason.ATTESTATION_OF_OTHER_SITE, """
                    the plan does not declare site `%s` lost

                    It fails over from %s. Check the value of `--attest-lost`.""", site, plan.sitesToAttest());
            }
        }
        if (!canAsk()) {
            obtainConsent(driverCopies);
        }
    }

    /** Collects the consent that the plan needs. What is missing is asked for at a terminal, and refused elsewhere. */
    public Consent obtainConsent(BooleanSupplier driverCopies) throws ApplyFailure {
        String given = approvalMethod();
        if (given.equals(APPROVED_AT_TERMINAL) && progress.approved().isEmpty()) {
            askApproval();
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
                        "Site",
                        Messages.format("""
                    stretchc cannot tell a site that is down from one that is partitioned. Failing over from a
                    running site causes split-brain.

                    To confirm that the servers of site `%s` are down and fenced, type its name.""", site),
                        Messages.format("""
                    the failover needs your confirmation that site `%s` is down

                    stretchc cannot tell a site that is down from one that is partitioned. Failing over from a
                    running site causes split-brain.

                    Confirm that its servers are down and fenced, then pass `--attest-lost %s --reason "..."`.""", site, Messages.sanitize(site.text())));
                attested.put(site, askReason(site));
            }
        }
        return new Consent(
                progress.approved().map(Entry.Approved::how).orElse(given), user, attested, decideCopies(driverCopies));
    }

    /** Returns how this run is approved, as the journal names it. */
    private String approvalMethod() {
        if (options.approve() != null) {
            return APPROVED_BY_ID;
        }
        return options.yes() && !plan.needsApprovalById() ? APPROVED_BY_YES : APPROVED_AT_TERMINAL;
    }
    /** Returns how the operator knows that a site is lost, for the journal. */
    private String askReason(SiteName site) throws ApplyFailure {
        String reason = options.reason();
        if (reason == null || reason.isBlank()) {
            console.err().println();
            reason = console.ask(
                    Messages.format(
                            "How did you verify that site `%s` is down? The journal records your answer.", site),
                    "Reason");
        }
        if (reason.isBlank()) {
            throw ApplyFailure.refused(
                    Reason.ATTESTATION_WITHOUT_REASON,
                    "a reason is required to declare site `%s` lost\n\nNo changes were made.",
                    site);
        }
        return reason;
    }

    /** Decides who copies the stores of the surviving servers. Nothing is asked if that step is already done. */
    private Consent.Copies decideCopies(BooleanSupplier driverCopies) throws ApplyFailure {
        if (options.noCopies()) {
            return Consent.Copies.DECLINED;
        }
        if (options.copiesMade()) {
            return Consent.Copies.MADE_BY_OPERATOR;
        }
        List<ServerName> serversToCopy = plan.serversToCopy(progress);
        if (serversToCopy.isEmpty() || driverCopies.getAsBoolean()) {
            return Consent.Copies.MADE;
        }
        requireAnswer(
                "copied",
                "Answer",
                Messages.format("""
                    The plan needs a store backup of %s. Copy the store directory of [that server|each of them]
                    while it runs, then type `copied`. %s""", serversToCopy, FAST_COPY_ADVICE),
                Messages.format("""
                    the plan needs a store backup of %s

                    stretchc cannot copy stores here: the topology has no `lifecycle.copy` command.

                    Copy the store directories manually, then pass `--copies-made`. To continue without a store
                    backup, pass `--no-copy-stores`.

                    %s""", serversToCopy, FAST_COPY_ADVICE));
        return Consent.Copies.MADE_BY_OPERATOR;
    }

    private void askApproval() throws ApplyFailure {
        if (!canAsk()) {
            throw missingApproval();
        }
        printSummary();
        if (options.yes()) {
            console.say(Messages.format(
                    "`--yes` cannot approve %s. To skip this question, pass `--approve %s`.", nameRisks(), shortId()));
        }
        String answer = console.ask(
                Messages.format("Apply plan %s to cluster `%s`? Type `yes` to approve.", shortId(), plan.cluster()),
                "Answer");
        if (!answer.equals("yes")) {
            throw cancelled("yes");
        }
    }

    private ApplyFailure missingApproval() {
        if (options.yes()) {
            return ApplyFailure.refused(
                    Reason.IRREVERSIBLE_STEPS_NEED_ID, """
                    `--yes` cannot approve a plan with %s

                    %s

                    Review the plan with %s, then pass `--approve %s`.""", nameRisks(), listRisks(), showCommand(), shortId());
        }
        return ApplyFailure.refused(
                Reason.CONSENT_MISSING, """
                    the plan is not approved

                    Review it with %s, then pass `--approve %s`%s.""", showCommand(), shortId(), plan.needsApprovalById() ? "" : " or `--yes`");
    }

    private void printSummary() {
        if (!options.isPlanShown()) {
            plan.printSummary(console);
        }
        console.err().println();
        console.say(plan.irreversibleSteps().isEmpty() ? "No step is irreversible." : listIrreversibleSteps());
        console.err().println();
    }

    private String nameRisks() {
        if (!plan.irreversibleSteps().isEmpty()) {
            return "irreversible steps";
        }
        return plan.messageEffects().isEmpty() ? "data at risk" : "steps that skip or repeat messages";
    }

    private String listRisks() {
        if (!plan.irreversibleSteps().isEmpty()) {
            return listIrreversibleSteps();
        }
        return plan.messageEffects().isEmpty()
                ? "Streams with messages or consumers at risk:" + ApplyFailure.formatList(plan.streamsWithDataAtRisk())
                : "Affected messages:" + ApplyFailure.formatList(plan.messageEffects());
    }

    private String listIrreversibleSteps() {
        return "Irreversible steps:" + ApplyFailure.formatList(plan.irreversibleSteps());
    }

    /**
     * Requires the operator to type an answer.
     *
     * @param label the short prompt below the question
     * @param refusal the refusal if there is no terminal
     */
    private void requireAnswer(String expectedAnswer, String label, String question, String refusal)
            throws ApplyFailure {
        if (!canAsk()) {
            throw ApplyFailure.refused(Reason.CONSENT_MISSING, "%s", refusal);
        }
        console.err().println();
        if (!console.ask(question, label).equals(expectedAnswer)) {
            throw cancelled(expectedAnswer);
        }
    }

    private static ApplyFailure cancelled(String expectedAnswer) {
        return ApplyFailure.refused(
                Reason.WRONG_ANSWER, "apply cancelled: you did not type `%s`\n\nNo changes were made.", expectedAnswer);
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

    /** Returns the command in backticks. The file name is not shortened, so that the command can be pasted. */
    private String showCommand() {
        return "`stretchc show " + DisplayedArgument.quote(options.file()) + "`";
    }
}
