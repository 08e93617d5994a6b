package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.driver.Deadlines;
import io.stretchc.driver.HostException;
import io.stretchc.driver.ssh.HostScript.Exit;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.RebootHost;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reboots a host and starts its servers, which would otherwise wait if no other host of their site runs one. Repeating
 * it for the same plan continues where it was interrupted.
 */
record HostReboot(SshHosts hosts, String planId, RebootHost action) {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    String run() throws HostException {
        if (!readState().has("finished")) {
            request();
            awaitBoot();
        }
        hosts.refreshAll(); // Any host may have recorded a loss meanwhile.
        HostInventory inventory = hosts.inventory();
        for (ServerLocation server : action.rebootedServers()) {
            if (inventory.isLost(server)) {
                throw new HostException(Messages.format(
                        "The %s stays stopped: it was declared lost during the reboot. Create a new plan.",
                        server.describe()));
            }
            start(server);
        }
        return Messages.format("Rebooted host `%s`, and started %s.", action.host(), action.restartedServers());
    }

    private ReportSection readState() throws HostException {
        return ReportSection.parse(hosts.query(action.host(), newScript().call("report_reboot")))
                .getOrDefault("reboot", ReportSection.EMPTY);
    }

    private void request() throws HostException {
        List<String> instances =
                action.rebootedServers().stream().map(ServerLocation::instance).toList();
        ProcessResult result;
        try {
            result = hosts.run(
                    action.host(),
                    newScript().call("lock_host").callWithAll("reboot_host", instances),
                    Deadlines.OPERATION);
        } catch (HostException e) {
            return; // The reboot itself ends the connection. The record of the host shows whether it was requested.
        }
        if (!result.isSuccess()) {
            throw new HostException(Messages.format("Host `%s` was not rebooted:", action.host()) + "\n"
                    + hosts.describeOutput(result));
        }
    }

    private void awaitBoot() throws HostException {
        long deadline = hosts.clock().nanos() + Deadlines.REBOOT.toNanos();
        while (hosts.clock().nanos() < deadline) {
            Optional<ReportSection> state = findState();
            if (state.filter(found -> found.has("finished")).isPresent()) {
                return;
            }
            if (state.filter(found -> !found.has("requested")).isPresent()) {
                throw new HostException(
                        Messages.format("Host `%s` was not rebooted: the connection to it was lost.", action.host()));
            }
            hosts.pause(POLL_INTERVAL);
        }
        throw new HostException(Messages.format(
                "%s [is|are] down: host `%s` has not come back within %s minutes. Check its console.",
                action.restartedServers(), action.host(), Deadlines.REBOOT.toMinutes()));
    }

    private Optional<ReportSection> findState() {
        try {
            return Optional.of(readState());
        } catch (HostException e) {
            return Optional.empty(); // It is shutting down, or booting.
        }
    }

    private void start(ServerLocation server) throws HostException {
        HostScript script = hosts.newScript(server, hosts.report(action.host())).call("resume_server");
        ProcessResult result = hosts.run(action.host(), script, Deadlines.OPERATION);
        if (!result.isSuccess()) {
            String outcome = Exit.START_FAILED.isIn(result) ? "did not come up" : "may be down";
            throw new HostException(Messages.format(
                            "The %s %s after the reboot of host `%s`:", server.describe(), outcome, action.host())
                    + "\n" + hosts.describeOutput(result));
        }
    }

    private HostScript newScript() {
        return hosts.newScript().set("plan", planId);
    }
}
