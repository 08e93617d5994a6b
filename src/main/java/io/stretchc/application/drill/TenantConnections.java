package io.stretchc.application.drill;

import io.stretchc.application.lab.LabAccess;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.drill.codec.TenantRequests.Request;
import io.stretchc.drill.random.TenantStream;
import io.stretchc.drill.random.TenantStream.Tenant;
import io.stretchc.lab.nats.TenantClient;
import io.stretchc.lab.process.LabState;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;

/** A connection for each tenant, to the servers that a lab runs now. */
final class TenantConnections implements AutoCloseable {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

    private final Map<Tenant, TenantClient> clients = new HashMap<>();

    /** Work on one of many items. */
    interface Task<T, R> {
        R run(T item) throws DrillException;
    }

    private TenantConnections() {}

    static TenantConnections open(LabState lab, List<Tenant> tenants) throws DrillException {
        var connections = new TenantConnections();
        for (Tenant tenant : tenants) {
            try {
                connections.clients.put(
                        tenant,
                        TenantClient.connect(LabAccess.findApplicationSettings(lab, tenant.id())
                                .orElseThrow()));
            } catch (QueryFault e) {
                connections.close();
                throw new DrillException("Tenant " + Messages.quote(tenant.name()) + " cannot connect: "
                        + Messages.toOneLine(e.getMessage()));
            }
        }
        return connections;
    }

    TenantClient ownerOf(TenantStream stream) {
        return Objects.requireNonNull(clients.get(stream.tenant()));
    }

    /** Sends a request as the owner of a stream. */
    Reply request(TenantStream stream, Request request) {
        return ownerOf(stream).request(request.subject(), request.payload(), REQUEST_TIMEOUT);
    }

    /** Runs a task for each item, several at a time, and returns the results in the order of the items. */
    static <T, R> List<R> forEach(List<T> items, int maxConcurrent, Task<T, R> task) throws DrillException {
        List<Callable<R>> calls =
                items.stream().<Callable<R>>map(item -> () -> task.run(item)).toList();
        return Threads.runAll("tenant", maxConcurrent, calls, DrillException.class, DrillShell::interrupted);
    }

    @Override
    public void close() {
        clients.values().forEach(TenantClient::close);
    }
}
