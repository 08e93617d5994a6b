package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveStores;
import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.report.StoreAdvice;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.StoreInspection;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.run.calls.CopyReporter;
import java.nio.file.Path;
import java.util.List;

/**
 * Does the part of a plan's store backups that takes time, after its last step. The cluster has recovered by then, so a
 * failure is only a warning.
 */
record StoreBackupCompletion(Console console, ApplyOptions options, Plan plan, ServerRuntime driver) {
    /** Also warns of the volumes on which the backups take space that the servers may need. */
    void run(LiveStores stores, ClusterSnapshot snapshot, Path topologyFile) {
        if (options.noCopies() || options.copiesMade()) {
            return;
        }
        List<ServerName> servers = plan.steps().stream()
                .flatMap(step -> step.action().serversToCopy().stream())
                .distinct()
                .toList();
        servers.forEach(this::complete);
        if (servers.isEmpty() || !stores.areAccessible()) {
            return;
        }
        StoreInventory inventory =
                stores.inspectHostsOf(servers, snapshot, StoreInspection.Scope.BACKUPS_AND_OLD_STORES);
        inventory.volumesAtRisk().forEach(volume -> console.say("Warning: " + volume.describeRisk()));
        StoreAdvice.findNextStep(inventory, options.commandArguments(topologyFile))
                .ifPresent(step -> console.say(step.text() + "\n  " + step.command()));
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
