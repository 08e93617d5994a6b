package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.CopyReporter;
import io.stretchc.recovery.run.Driver.Outcome;

/**
 * Does the part of a plan's store backups that takes time, after its last step. The cluster has recovered by then, so a
 * failure is only a warning.
 */
record StoreBackupCompletion(Console console, ApplyOptions options, Plan plan, ServerRuntime driver) {
    void run() {
        if (options.noCopies() || options.copiesMade()) {
            return;
        }
        plan.steps().stream()
                .flatMap(step -> step.action().serversToCopy().stream())
                .distinct()
                .forEach(this::complete);
    }

    private void complete(ServerName server) {
        Outcome outcome = driver.completeCopies(server, new CopyReporter(console.clock(), console).begin(server));
        if (outcome instanceof Outcome.Failed failed) {
            console.say("Warning: " + failed.why());
        } else if (outcome instanceof Outcome.Acted acted && !acted.what().isEmpty()) {
            console.say(acted.what());
        }
    }
}
