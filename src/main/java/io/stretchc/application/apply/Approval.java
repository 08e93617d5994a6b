package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.util.List;
import java.util.TreeMap;

/**
 * Records who agreed to what. An approval names a plan id, so that nobody approves one plan and has another one carried out. Consent given to an earlier run is in the journal of the same plan, and still counts.
 */
record Approval(Console console, ApplyOptions options, Plan plan, String id, Progress progress, String by) {
    private static final int SHORTEST_ID = 12;

    /** Refuses an approval that names another plan. */
    void checkId() throws ApplyFailure {
        if (options.approve() != null && !matches(options.approve())) {
            throw ApplyFailure.refused("""
                    The approval names the id `%s`, but the id of this plan is %s. Read the plan with `stretchc show`,
                    then approve its id with at least its first %s digits.""", options.approve(), id, SHORTEST_ID);
        }
    }

    /** Returns what is wrong with the options, before anything is sent to the cluster. */
    void early(Driver driver) throws ApplyFailure {
        checkId();
        for (SiteName site : options.attested()) {
            if (!plan.attested().isEmpty() && !plan.attested().contains(site)) {
                throw ApplyFailure.refused("""
                        The plan needs no attestation that the site `%s` is lost; it needs one for
                        %s.""", site, plan.attested());
            }
        }
        if (!asks()) {
            consent(driver);
        }
    }

    /** Collects the consent that is needed. What is missing is asked of a person at a terminal, and refused elsewhere. */
    Consent consent(Driver driver) throws ApplyFailure {
        boolean yes = options.yes() && plan.irreversible().isEmpty();
        String given = options.approve() != null ? "id" : yes ? "yes" : "terminal";
        if (given.equals("terminal") && progress.approved().isEmpty()) {
            approve(plan.irreversible());
        }
        var attested = new TreeMap<SiteName, String>();
        for (SiteName site : plan.attested()) {
            if (progress.attested(site).isPresent()) {
                attested.put(site, progress.attested(site).get().reason());
            } else if (options.attested().contains(site)) {
                attested.put(site, String.valueOf(options.reason()));
            } else {
                ask(site.text(), Messages.text("""
                        From outside, a site that is cut off looks like one that is dead. If the servers of `%s` are not
                        running and will not start by themselves, type the name of the site:""", site), Messages.text("""
                        Nobody has confirmed that the site `%s` is gone, and from outside a network partition looks the
                        same. If you know that it is gone, give `--attest-lost %s --reason
                        "..."`.""", site, Messages.plain(site.text())));
                attested.put(site, askReason(site));
            }
        }
        return new Consent(progress.approved().map(Entry.Approved::how).orElse(given), by, attested, copies(driver));
    }

    /** How the operator knows that a site is lost, for the journal. */
    private String askReason(SiteName site) throws ApplyFailure {
        String reason = options.reason();
        if (reason == null || reason.isBlank()) {
            reason = console.ask(
                    Messages.text("How do you know that `%s` is down? The journal records this:", site) + " ");
        }
        if (reason.isBlank()) {
            throw ApplyFailure.refused("Declaring the site `%s` lost needs a reason. Nothing was done.", site);
        }
        return reason;
    }

    /** Who copies the stores of the survivors. Nothing is asked if the journal has that step as done or skipped. */
    private Consent.Copies copies(Driver driver) throws ApplyFailure {
        if (options.noCopies()) {
            return Consent.Copies.DECLINED;
        }
        if (options.copiesMade()) {
            return Consent.Copies.MADE_BY_OPERATOR;
        }
        boolean pending =
                plan.steps().stream().anyMatch(step -> !step.action().copies().isEmpty() && !progress.done(step.id()));
        if (!pending || driver.copies()) {
            return Consent.Copies.MADE;
        }
        ask("copied", """
                Copy the stores of the servers that the step `copy-stores` names, then type `copied`:""", Messages.text("""
                The stores of the survivors should be copied before the quorum is forced, but stretchc cannot copy
                them here: copy them and give `--copies-made`, or go on without copies and give
                `--no-copy-stores`."""));
        return Consent.Copies.MADE_BY_OPERATOR;
    }

    private void approve(List<Step> irreversible) throws ApplyFailure {
        if (!asks() && options.yes()) {
            StepId first = irreversible.get(0).id();
            throw ApplyFailure.refused("""
                    `--yes` does not approve what cannot be undone, and the plan has %s such [step|steps], from `%s` on. Give
                    `--approve %s` when you have read the plan.""", irreversible.size(), first, shortId());
        }
        boolean undone = irreversible.isEmpty();
        if (asks()) {
            console.say("The plan " + shortId() + " has " + plan.steps().size() + " steps; "
                    + (undone ? "all can be undone." : irreversible.size() + " cannot be undone:"));
            irreversible.stream().limit(20).forEach(s -> console.say("  " + s.id()));
        }
        ask(
                undone ? "yes" : shortId(),
                undone
                        ? "Type `yes` to approve it:"
                        : "Type the first " + SHORTEST_ID + " digits of its id to approve it:",
                Messages.text("""
                        The plan is not approved yet. Read it with `stretchc show`, then give `--approve
                        %s`%s.""", shortId(), undone ? ", or `--yes`" : ""));
    }

    /**
     * Asks for a word.
     *
     * @param otherwise what to say where nobody can be asked
     */
    private void ask(String wanted, String question, String otherwise) throws ApplyFailure {
        if (!asks()) {
            throw ApplyFailure.refused("%s", otherwise);
        }
        if (!console.ask(question + " ").replaceFirst("^sha256:", "").equals(wanted)) {
            throw ApplyFailure.refused("The answer was not `%s`. Nothing was done.", wanted);
        }
    }

    /** Returns whether a person can be asked. */
    private boolean asks() {
        return options.canAsk(console);
    }

    private boolean matches(String given) {
        String digits = given.startsWith("sha256:") ? given.substring("sha256:".length()) : given;
        return digits.length() >= SHORTEST_ID
                && id.substring("sha256:".length()).startsWith(digits);
    }

    private String shortId() {
        return Plan.shortId(id);
    }
}
