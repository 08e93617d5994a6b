package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.Age;
import io.stretchc.language.topology.Bytes;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the limits of servers. One whose {@code max_payload} exceeds its {@code max_pending} does not start, although
 * {@code nats-server -t} accepts the file up to 2.12 (2.10.27, 2.12.15, 2.15.3).
 */
final class LimitRules implements Rule {
    private static final long DEFAULT_MAX_PAYLOAD = 1 << 20;

    private static final long DEFAULT_MAX_PENDING = 64 << 20;

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        for (ClusterModel cluster : topology.clusters()) {
            List<ServerModel> servers =
                    cluster.all().filter(s -> !s.hasSchemaErrors()).toList();
            checkPayload(servers, diagnostics);
            checkSyncInterval(servers, diagnostics);
            ServerVersion version = cluster.version();
            if (version != null) {
                checkConnections(servers, version, diagnostics);
            }
        }
    }

    private static void checkPayload(List<ServerModel> servers, Diagnostics diagnostics) {
        for (ServerModel server : servers) {
            Path path = server.path().child("limits").child("max_payload");
            if (maxPending(server) < 0) {
                boolean starts = maxPayload(server) < 0;
                diagnostics.add(
                        starts ? Code.TP120 : Code.TP115,
                        server.path().child("limits").child("max_pending"),
                        """
                    Server `%s` cannot run with `max_pending: -1`: nats-server has no value for an unlimited buffer.

                    Set `max_pending` to at least ten times `max_payload`.""",
                        server.name());
                return;
            }
            if (maxPayload(server) > Integer.MAX_VALUE) {
                diagnostics.add(Code.TP109, path, """
                    Server `%s` will not start: `max_payload` must be less than 2GB.

                    Use a smaller value. nats-server recommends at most 8MB.""", server.name());
                return;
            }
            if (maxPayload(server) > maxPending(server)) {
                diagnostics.add(Code.TP115, path, """
                    Server `%s` will not start: `max_payload` (%s bytes) exceeds `max_pending` (%s bytes).

                    Set `max_pending` to at least ten times `max_payload`.""", server.name(), maxPayload(server), maxPending(server));
                return;
            }
        }
    }

    private static void checkSyncInterval(List<ServerModel> servers, Diagnostics diagnostics) {
        servers.stream()
                .filter(server -> server.votes()
                        && server.syncInterval() != null
                        && !server.syncInterval().equals("always")
                        && Age.parseServerSyntax(server.syncInterval()).isEmpty())
                .findFirst()
                .ifPresent(server ->
                        diagnostics.add(Code.TP109, server.path().child("sync_interval"), """
                        Server `%s` will not start: `sync_interval` is too long for nats-server.

                        Use a duration such as `2m`, or `always`.""", server.name()));
    }

    private static void checkConnections(List<ServerModel> servers, ServerVersion version, Diagnostics diagnostics) {
        servers.stream()
                .filter(server -> server.rejectsAllClientsOn(version))
                .findFirst()
                .ifPresent(server -> diagnostics.add(
                        Code.TP117,
                        server.path().child("limits").child("max_connections"),
                        """
                    Server `%s` will reject every client: since nats-server %s, that is the meaning of
                    `max_connections: %s`.

                    For no limit, set `max_connections: 2147483647`.""",
                        server.name(),
                        ServerFact.NO_CONNECTIONS_BELOW_ONE.since(),
                        server.limits().maxConnections()));
    }

    static long maxPayload(ServerModel server) {
        return bytesOrDefault(server.limits().maxPayload(), DEFAULT_MAX_PAYLOAD);
    }

    private static long maxPending(ServerModel server) {
        return bytesOrDefault(server.limits().maxPending(), DEFAULT_MAX_PENDING);
    }

    private static long bytesOrDefault(@Nullable Bytes declared, long defaultBytes) {
        return declared == null || declared.count() == 0 ? defaultBytes : declared.count();
    }
}
