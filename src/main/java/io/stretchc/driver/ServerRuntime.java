package io.stretchc.driver;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StopServer;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The interface of all built-in drivers. It adds to the public {@link Driver} what {@code apply} asks before the first
 * step. {@code ServerRuntimeContract} tests each implementation for the capabilities that it declares.
 */
public interface ServerRuntime extends Driver {
    /** Returns what this runtime does without the operator. */
    Set<Capability> capabilities();

    /** Checks the hosts that these steps will touch, and leaves them as they were. */
    default List<HostProblem> preflight(List<Step> steps) {
        return List.of();
    }

    /**
     * Makes the copies of a server's store independent of that store, which {@link #copy} puts off so that clients do
     * not wait for it. The text of the outcome is empty if nothing is left to do.
     */
    default Outcome completeCopies(ServerName server, CopyProgress progress) {
        return new Outcome.Acted("");
    }

    /** Stops a server, and starts it empty with its compiled configuration. Both calls can be repeated. */
    default Outcome restartEmpty(ClusterModel cluster, ConfigureServer action) {
        ServerModel server = cluster.all()
                .filter(model ->
                        model.name().equals(action.server()) && !model.role().differsFrom(action.role()))
                .findFirst()
                .orElseThrow();
        Outcome stopped = stop(new StopServer(server.name(), server.role()));
        return stopped instanceof Outcome.Acted
                ? start(new StartServer(
                        server.name(), server.role(), Objects.requireNonNull(server.declaredSite()), /* blank= */ true))
                : stopped;
    }

    @Override
    default boolean copies() {
        return capabilities().contains(Capability.COPY_STORE);
    }
}
