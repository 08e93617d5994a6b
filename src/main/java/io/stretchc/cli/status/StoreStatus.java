package io.stretchc.cli.status;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveStores;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.driver.StoreInspection;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Adds the store backups and old stores to the status of live clusters. {@code --watch} measures them once a minute. */
final class StoreStatus {
    private static final Duration MAX_AGE = Duration.ofMinutes(1);

    private final String file;
    private final Map<String, Measured> byCluster = new HashMap<>();

    private record Measured(Instant time, StoreInventory inventory) {}

    StoreStatus(String file) {
        this.file = file;
    }

    ClusterStatus addTo(
            ClusterStatus status, Console console, LiveTopology topology, ClusterSnapshot snapshot, String arguments) {
        Instant now = console.clock().now();
        Measured measured = byCluster.get(status.cluster());
        if (measured == null || now.isAfter(measured.time().plus(MAX_AGE))) {
            measured = new Measured(now, inspect(console, topology, snapshot));
            byCluster.put(status.cluster(), measured);
        }
        return status.withStores(measured.inventory(), arguments);
    }

    /** A machine that monitors the cluster may lack what the driver needs, which must not cost it the status. */
    private StoreInventory inspect(Console console, LiveTopology topology, ClusterSnapshot snapshot) {
        try {
            return LiveStores.withHosts(
                    console,
                    topology,
                    file,
                    inspected -> new LiveStores(console, inspected).inspect(snapshot, StoreInspection.Scope.ALL));
        } catch (CommandExitException e) {
            var uninspected = new TreeMap<String, String>();
            String reason = Messages.toOneLine(String.valueOf(e.getMessage()));
            topology.topology().backbone().servers().forEach(server -> uninspected.put(server.host(), reason));
            return new StoreInventory(List.of(), List.of(), uninspected);
        }
    }
}
