package io.stretchc.application.plan;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.host.StoreVolume;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.warning.DataWarning;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Says in a plan which of its store backups can take space that a server's limit needs.
 *
 * @param inspection measures the volumes of these servers
 */
record StoreBackupWarnings(ClusterSnapshot snapshot, Function<List<ServerName>, List<StoreVolume>> inspection) {
    PlanResult.Planned addTo(PlanResult.Planned planned) {
        List<ServerState> servers = planned.plan().steps().stream()
                .flatMap(step -> step.action().serversToCopy().stream())
                .distinct()
                .flatMap(name -> snapshot.server(name).stream())
                .filter(server ->
                        !StoreVolume.isNegligible(server.live().usage().storage(), 0))
                .toList();
        if (servers.isEmpty()) {
            return planned;
        }
        List<StoreVolume> volumes =
                inspection.apply(servers.stream().map(ServerState::name).toList());
        PlanResult.Planned result = planned;
        for (ServerState server : servers) {
            ServerState.Usage usage = server.live().usage();
            Optional<StoreVolume> volume = volumes.stream()
                    .filter(candidate -> isOn(candidate, server))
                    .findFirst();
            boolean mayFill = volume.map(found ->
                            found.withBackup(sumStorage(found, servers)).mayFill())
                    .orElse(!StoreVolume.isNegligible(usage.storage(), usage.storageLimit()));
            if (mayFill) {
                result = result.withWarning(
                        new DataWarning.BackupMayFillVolume(server.name(), usage.storage(), volume.isPresent()));
            }
        }
        return result;
    }

    private static long sumStorage(StoreVolume volume, List<ServerState> servers) {
        return servers.stream()
                .filter(server -> isOn(volume, server))
                .mapToLong(server -> server.live().usage().storage())
                .sum();
    }

    private static boolean isOn(StoreVolume volume, ServerState server) {
        return ServerLocation.names(volume.servers()).contains(server.name());
    }
}
