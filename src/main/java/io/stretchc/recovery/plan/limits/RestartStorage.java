package io.stretchc.recovery.plan.limits;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StoppedReplicas;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Predicts the storage limits with which servers come back from a restart, and refuses if one could be full then. */
record RestartStorage(PlanningContext context, List<Action> actions) {

    /** The share of the free disk space that a server without {@code max_file_store} takes as its limit when it starts. */
    private static final double DERIVED_FRACTION = 0.75;

    private record Prediction(ServerName server, long needed, long limit) {
        boolean isFull() {
            return needed > 0 && needed >= limit;
        }

        String describe() {
            return Messages.format("`%s` needs %s bytes, and could get %s", server, needed, Math.max(0, limit));
        }
    }

    List<Refusal> findRefusals() {
        var refusals = new ArrayList<Refusal>();
        refuseIfFull(this::predictDerivedLimit, """
                They have no `max_file_store`, and this version derives it from the disk space that is free when a server
                starts""").ifPresent(refusals::add);
        for (String storage : ServerState.STORAGE_TYPES) {
            refuseIfFull(
                            (action, server) -> predictDeclaredLimit(action, server, storage),
                            Messages.format("The topology lowers their `max_%s_store` below its use", storage))
                    .ifPresent(refusals::add);
        }
        return refusals;
    }

    private Optional<Refusal> refuseIfFull(
            BiFunction<Action, ServerState, Optional<Prediction>> predict, String cause) {
        List<Prediction> full = actions.stream()
                .flatMap(action -> action.restartedServers().stream()
                        .flatMap(server -> context.snapshot().server(server).stream())
                        .flatMap(server -> predict.apply(action, server).stream()))
                .filter(Prediction::isFull)
                .distinct()
                .toList();
        if (full.isEmpty()) {
            return Optional.empty();
        }
        List<ServerName> servers = full.stream().map(Prediction::server).toList();
        // Other servers cannot restart while a stream has a stopped replica.
        boolean hasStoppedReplica =
                !new StoppedReplicas(context).serversToRestart().isEmpty();
        return Optional.of(Refusal.of(
                Reason.INSUFFICIENT_STORAGE,
                """
                Streams could reject writes after the restart, because the storage of %s could then be full. %s: %s.

                In the topology, set the limit under `limits` to what the disks can hold. Then run %s.""",
                servers,
                Messages.joinLines(cause),
                full.stream().map(Prediction::describe).collect(Collectors.joining("; ")),
                hasStoppedReplica ? SuggestedCommands.plan("--target", servers) : "`stretchc plan TOPOLOGY`"));
    }

    /**
     * The present limit is a share of what was free at the last start. No server reports how much it has stored since, so
     * the prediction assumes all of it. A server that is full already loses nothing by a restart.
     */
    private Optional<Prediction> predictDerivedLimit(Action action, ServerState server) {
        ServerVersion version = Objects.requireNonNullElse(action.installs(), server.version());
        ServerState.Usage usage = server.live().usage();
        if (ProjectedLimits.declaredStorage(context, server.name(), "file") > 0
                || ServerFact.DERIVED_LIMIT_INCLUDES_USAGE.isTrueFor(version)
                || usage.storageLimit() <= 0
                || usage.isFull("file")) {
            return Optional.empty();
        }
        long limit = usage.storageLimit() - Math.round(usage.storage() * DERIVED_FRACTION);
        return Optional.of(new Prediction(server.name(), countNeededBytes(server, "file"), limit));
    }

    private Optional<Prediction> predictDeclaredLimit(Action action, ServerState server, String storage) {
        long limit = ProjectedLimits.declaredStorage(context, server.name(), storage);
        return action.is(Trait.CONFIGURES_SERVER)
                        && limit > 0
                        && limit < server.live().usage().limit(storage)
                ? Optional.of(new Prediction(server.name(), countNeededBytes(server, storage), limit))
                : Optional.empty();
    }

    /** A server does not load a stream whose {@code max_bytes} no longer fit. Reservations may equal the limit. */
    private long countNeededBytes(ServerState server, String storage) {
        long reserved = context.streams(stream -> stream.holders().contains(server.name()))
                .map(stream -> stream.state().config())
                .filter(config -> config.storage().equals(storage))
                .mapToLong(config -> config.parsed().maxBytes())
                .sum();
        return Math.max(server.live().usage().used(storage), reserved - 1);
    }
}
