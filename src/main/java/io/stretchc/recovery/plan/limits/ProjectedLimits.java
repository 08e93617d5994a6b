package io.stretchc.recovery.plan.limits;

import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Trait;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The limits and tags of the servers after the steps so far. A server that gets its configuration has the declared ones. */
final class ProjectedLimits {

    private final PlanningContext context;
    private final SortedMap<ServerName, List<String>> hostTags;
    private final Set<ServerName> configured = new HashSet<>();

    ProjectedLimits(PlanningContext context) {
        this.context = context;
        hostTags = new TreeMap<>(context.hostTags());
    }

    void record(Action action) {
        ServerName server = action.server();
        if (server == null) {
            return;
        }
        if (action.is(Trait.CONFIGURES_SERVER) || action.is(Trait.STARTS_SERVER)) {
            configured.add(server);
        }
        if (action.is(Trait.STARTS_SERVER)) {
            context.model(server).ifPresent(model -> hostTags.put(server, model.tags()));
        }
        action.configuredTags().ifPresent(tags -> hostTags.put(server, tags));
    }

    /** Returns the servers that can take a replica with these placement tags. */
    List<ServerName> candidates(List<String> tags) {
        return hostTags.entrySet().stream()
                .filter(host -> Tag.matches(host.getValue(), tags))
                .map(Map.Entry::getKey)
                .toList();
    }

    ServerLimits of(ServerName server) {
        Optional<ServerState> running = context.snapshot().server(server);
        return configured.contains(server) || running.isEmpty()
                ? context.model(server).map(ServerLimits::declaredBy).orElse(ServerLimits.NONE)
                : ServerLimits.of(running.get(), context.cluster());
    }

    /** Returns the limits by which requests to create a stream or consumer are checked. */
    ServerLimits ofMetaLeader() {
        ServerName leader = context.metaLeader();
        return leader == null ? ServerLimits.ofMetaLeader(context.snapshot(), context.cluster()) : of(leader);
    }

    /** Returns the limit of {@code file} or {@code memory} storage; 0 if it is unknown. */
    long storage(ServerName server, String storage) {
        return configured.contains(server)
                ? declaredStorage(context, server, storage)
                : context.snapshot()
                        .server(server)
                        .map(state -> state.live().usage().limit(storage))
                        .orElse(0L);
    }

    /** Returns the storage limit that the topology sets; 0 if it sets none. */
    static long declaredStorage(PlanningContext context, ServerName server, String storage) {
        return context.model(server)
                .map(ServerModel::limits)
                .map(limits -> limits.storage(storage))
                .orElse(0L);
    }
}
