package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.GitFile;
import io.stretchc.nats.ClusterLock;
import io.stretchc.platform.system.LocalHost;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;

/**
 * Who runs {@code apply}, as the journal and the cluster lock name it.
 *
 * @param run the name of the run within its journal
 * @param actor who started the pipeline; empty outside one
 */
public record RunIdentity(String run, String user, String actor) {
    /** In the order of precedence. If a GitHub job is run again, its triggering actor is the person who did that. */
    private static final List<String> ACTOR_VARIABLES =
            List.of("STRETCHC_ACTOR", "GITHUB_TRIGGERING_ACTOR", "GITHUB_ACTOR", "GITLAB_USER_LOGIN");

    public static RunIdentity create(Console console) {
        String user = console.environment().getOrDefault("USER", "");
        String actor = ACTOR_VARIABLES.stream()
                .map(variable -> console.environment().getOrDefault(variable, ""))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
        return new RunIdentity(
                UUID.randomUUID().toString().substring(0, 8),
                user.isEmpty() ? System.getProperty("user.name", "?") : user,
                Messages.sanitize(actor));
    }

    /** Describes this run for another one that cannot get the lock. */
    public ClusterLock.Holder asLockHolder(Console console, String planId) {
        Instant now = console.clock().now();
        String description = Messages.format(
                "run %s of %s on %s, process %s, plan %s, started at %s",
                run,
                user,
                LocalHost.name(console.environment()),
                String.valueOf(ProcessHandle.current().pid()),
                Plan.shortId(planId),
                now.truncatedTo(ChronoUnit.SECONDS));
        return new ClusterLock.Holder(description, now);
    }

    /** Writes that a run begins, with the consent that no earlier run has recorded. */
    public void journalStart(JournalFile journal, Consent consent, Path topology, Instant now) throws RecorderFault {
        journal.write(new Entry.Run(
                now, run, user, actor, GitFile.findCheckedOutRevision(topology).orElse("")));
        if (journal.progress.approved().isEmpty()) {
            journal.write(new Entry.Approved(now, consent.how(), user));
        }
        for (var attested : consent.attested().entrySet()) {
            if (journal.progress.attested(attested.getKey()).isEmpty()) {
                journal.write(new Entry.Attested(now, attested.getKey(), attested.getValue(), user));
            }
        }
    }
}
