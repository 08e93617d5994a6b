package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.Bytes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that {@code max_payload} does not exceed {@code max_pending}. Otherwise nats-server does not start, although
 * {@code nats-server -t} accepts the file up to 2.12 (2.10.27, 2.12.15, 2.15.3).
 */
final class LimitRules implements Rule {
    private static final long DEFAULT_MAX_PAYLOAD = 1 << 20;

    private static final long DEFAULT_MAX_PENDING = 64 << 20;

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        for (ClusterModel cluster : topology.clusters()) {
            Optional<ServerModel> invalid = cluster.all()
                    .filter(s -> !s.hasSchemaErrors() && maxPayload(s) > maxPending(s))
                    .findFirst();
            if (invalid.isPresent()) {
                ServerModel server = invalid.get();
                Path path = server.path().child("limits").child("max_payload");
                diagnostics.add(Code.TP115, path, """
                    Server `%s` will not start: `max_payload` (%s bytes) exceeds `max_pending` (%s bytes).

                    Set `max_pending` to at least ten times `max_payload`.""", server.name(), maxPayload(server), maxPending(server));
            }
        }
    }

    private static long maxPayload(ServerModel server) {
        return bytesOrDefault(server.limits().maxPayload(), DEFAULT_MAX_PAYLOAD);
    }

    private static long maxPending(ServerModel server) {
        return bytesOrDefault(server.limits().maxPending(), DEFAULT_MAX_PENDING);
    }

    private static long bytesOrDefault(@Nullable Bytes declared, long defaultBytes) {
        return Bytes.limitOrZero(declared) == 0 ? defaultBytes : Bytes.limitOrZero(declared);
    }
}
