package io.stretchc.change.diff;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.converge.ForeseenRefusals;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Set;

/**
 * A change that {@code plan} will refuse. Once it is merged, it also blocks every later change.
 *
 * @param detail the reason, and what to do instead
 * @param streams the streams whose declarations are the cause, each as {@code account/name}
 */
public record RefusedChange(Kind kind, String detail, List<String> streams, Set<String> causingKeys)
        implements CriticalWarning {
    private static final Set<String> SERVER_KEYS =
            Set.of("authorization", "tls", "routes", "gateway", "ports", "server_version", "servers", "sites", "extra");

    static RefusedChange ofServers(Kind kind, String detail) {
        return new RefusedChange(kind, detail, List.of(), SERVER_KEYS);
    }

    static RefusedChange of(Warning obstacle) {
        return ofServers(obstacle.kind(), obstacle.text());
    }

    static RefusedChange of(ForeseenRefusals.Foreseen foreseen) {
        String detail = Messages.joinLines(
                        foreseen.refusal().problem() + " " + foreseen.refusal().remedy())
                .strip();
        StreamId stream = foreseen.stream();
        return stream == null
                ? new RefusedChange(Kind.REFUSED, detail, List.of(), Set.of("streams", "sites"))
                : new RefusedChange(Kind.REFUSED, detail, List.of(stream.path()), Set.of());
    }

    @Override
    public String impact() {
        return "`plan` will refuse this change.";
    }

    @Override
    public String idPrefix() {
        return "refused";
    }

    @Override
    public List<?> facts() {
        return List.of(detail);
    }
}
