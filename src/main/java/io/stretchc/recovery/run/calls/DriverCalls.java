package io.stretchc.recovery.run.calls;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.RebootHost;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the calls that go to the {@link Driver}: they start, stop and reconfigure servers, and copy their stores. */
public record DriverCalls(Driver driver, Cluster cluster, ServerVersion version, ClusterSnapshot snapshot) {
    private static final Logger LOG = LoggerFactory.getLogger(DriverCalls.class);

    /** A run never repeats a driver call that succeeded: it would restart the server, or ask the operator, again. */
    private static final Duration NO_RETRY = Duration.ofDays(1);

    Call copyStores(List<ServerName> servers, CopyReporter reporter) {
        return new Call("copy the stores of " + Messages.quoteAll(servers), NO_RETRY, () -> {
            var results = new ArrayList<String>();
            for (ServerName server : servers) {
                Reply reply = toReply(invoke("copy", server, () -> driver.copy(server, reporter.begin(server))));
                if (!reply.mayHaveSucceeded()) {
                    return reply;
                }
                results.add(reply.text());
            }
            return Reply.success(String.join("\n", results));
        });
    }

    Call prepare(PrepareServers action) {
        return driverCall(
                "prepare " + Messages.quoteAll(ServerLocation.names(action.preparedServers())),
                () -> driver.prepare(action));
    }

    Call prune(KeptStore store) {
        return driverCall("delete " + Messages.quote(store.id()), () -> driver.prune(store));
    }

    Call fence(FenceServers action) {
        return driverCall(
                "fence " + Messages.quoteAll(ServerLocation.names(action.fencedServers())), () -> driver.fence(action));
    }

    Call start(StartServer action) {
        String name = Messages.quote(action.server());
        if (action.needsEmptyStore() && isReachable(action.server())) {
            // An interrupted run has started the server, and the driver would take its store away.
            return new Call("start " + name, NO_RETRY, () -> Reply.success("Server " + name + " is already running."));
        }
        return driverCall("start " + name, () -> invoke("start", action.server(), () -> driver.start(action)));
    }

    Call stop(StopServer action) {
        return driverCall(
                "stop " + Messages.quote(action.server()),
                () -> invoke("stop", action.server(), () -> driver.stop(action)));
    }

    Call restart(RestartServer action) {
        ServerName server = action.server();
        String process = snapshot.server(server)
                .map(state -> ", which runs as " + state.live().id())
                .orElse("");
        return driverCall(
                "restart " + Messages.quote(server) + process,
                () -> invoke("restart", server, () -> driver.restart(action, isReachable(server))));
    }

    Call reboot(RebootHost action) {
        return driverCall(
                "reboot host " + Messages.quote(action.host()),
                () -> invoke("reboot", action.server(), () -> driver.reboot(action)));
    }

    Call upgrade(UpgradeServer action) {
        ServerName server = action.server();
        String detail = "restart " + Messages.quote(server) + " with nats-server " + action.to();
        return driverCall(detail, () -> invoke("upgrade", server, () -> driver.upgrade(action, isReachable(server))));
    }

    /**
     * Writes the tags into the configuration file and reloads it. If the server rejects the change, the old tags are
     * written back, because the server would not start with that file. Empty while the server is unreachable.
     */
    Optional<Call> retag(RetagServer action) {
        String detail = "tags " + Messages.quoteAll(action.tags()) + " for " + action.server();
        return snapshot.server(action.server())
                .map(server -> new Call(detail, NO_RETRY, () -> {
                    Reply reply = reload(invoke("retag", server.name(), () -> driver.retag(action)), server);
                    if (isFatal(reply)) {
                        invoke(
                                "restore tags",
                                server.name(),
                                () -> driver.retag(new RetagServer(server.name(), server.tags())));
                    }
                    return reply;
                }));
    }

    Call configureByRestart(ConfigureServer action) {
        ServerName server = action.server();
        return new Call(
                "new configuration for " + Messages.quote(server) + ", by a restart",
                NO_RETRY,
                () -> confirm(action, toReply(configure(action))));
    }

    /**
     * Installs the new configuration file and reloads it. A server that rejects it keeps running with the old
     * configuration, so the old file is put back. Empty while the server is unreachable.
     */
    Optional<Call> configureByReload(ConfigureServer action) {
        String name = Messages.quote(action.server());
        return snapshot.server(action.server())
                .map(server -> new Call("new configuration for " + name + ", by a reload", NO_RETRY, () -> {
                    Outcome written = configure(action);
                    Reply reply = reload(written, server);
                    boolean isUnwritten = written instanceof Outcome.Failed;
                    // A command of the operator's may have failed because it reloaded the server itself.
                    if (!isFatal(reply) || (isUnwritten && driver.mayRollBack())) {
                        return confirm(action, reply);
                    }
                    LOG.debug("Driver: revert {}", server.name());
                    String remedy = driver.revert(server.name())
                            ? "The previous configuration file was restored."
                            : "Restore the previous configuration file: the server may not start with the new one.";
                    return Reply.permanentFailure("Server " + name + " did not load its new configuration: "
                            + reply.text().replaceFirst("[.]$", "") + ".\n" + remedy);
                }));
    }

    /** Lets the driver check a server that has loaded its new configuration. */
    private Reply confirm(ConfigureServer action, Reply loaded) {
        if (!loaded.mayHaveSucceeded()) {
            return loaded;
        }
        Reply confirmed = toReply(driver.confirm(action));
        return confirmed.mayHaveSucceeded()
                ? Reply.success((loaded.text() + " " + confirmed.text()).strip())
                : confirmed;
    }

    private Outcome configure(ConfigureServer action) {
        return invoke("configure", action.server(), () -> driver.configure(action, isReachable(action.server())));
    }

    /**
     * Makes a server reload the file that the driver has written: by a request from 2.10 on, before that by a signal.
     */
    private Reply reload(Outcome written, ServerState server) throws QueryFault {
        if (written instanceof Outcome.ByPerson manualStep) {
            return Reply.success(
                    manualStep.what().replace(ConfigureServer.ID, server.live().id()));
        }
        if (!(written instanceof Outcome.Acted acted)) {
            return toReply(written);
        }
        if (!ServerFact.RELOAD_BY_REQUEST.isTrueFor(version)) {
            Reply signalled = toReply(invoke("reload", server.name(), () -> driver.reload(server.name())));
            return signalled.mayHaveSucceeded() ? Reply.success(acted.what() + " " + signalled.text()) : signalled;
        }
        String subject = "$SYS.REQ.SERVER." + server.live().id() + ".RELOAD";
        JetStreamApi.Response response = new JetStreamApi(cluster).request(JetStreamApi.SYSTEM_ACCOUNT, subject, "");
        if (!(response.reply() instanceof ClusterQuery.Reply.Answer)) {
            return JetStreamApi.toReply(JetStreamApiError.unavailable("no response to the reload request"));
        }
        return response.isSuccess() ? Reply.success(acted.what() + " Reloaded the server.") : response.toReply();
    }

    /** Makes a reachable server reload the file that it has now. Returns whether it has. */
    public boolean reloadInstalled(ServerName server) throws QueryFault {
        Optional<ServerState> running = snapshot.server(server);
        return running.isPresent()
                && reload(new Outcome.Acted(""), running.get()).mayHaveSucceeded();
    }

    private boolean isReachable(ServerName server) {
        return snapshot.server(server).isPresent();
    }

    private static boolean isFatal(Reply reply) {
        return !reply.mayHaveSucceeded() && !reply.isRetryable();
    }

    private static Call driverCall(String detail, Supplier<Outcome> operation) {
        return new Call(detail, NO_RETRY, () -> toReply(operation.get()));
    }

    /** Runs a driver operation. The log has only the kind of outcome, since its text may quote a command's output. */
    private static Outcome invoke(String operationName, ServerName server, Supplier<Outcome> operation) {
        LOG.debug("Driver: {} {}", operationName, server);
        Outcome outcome = operation.get();
        LOG.debug(
                "Driver: {} {} returned {}",
                operationName,
                server,
                outcome.getClass().getSimpleName());
        return outcome;
    }

    /** A manual step counts as a success: the operator has been asked, and the step waits for the result. */
    private static Reply toReply(Outcome outcome) {
        if (outcome instanceof Outcome.Failed failed) {
            return Reply.permanentFailure(failed.why());
        }
        if (outcome instanceof Outcome.ByPerson manualStep) {
            return Reply.success(manualStep.what());
        }
        return Reply.success(((Outcome.Acted) outcome).what());
    }
}
