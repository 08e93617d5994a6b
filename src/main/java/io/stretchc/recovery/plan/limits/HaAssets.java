package io.stretchc.recovery.plan.limits;

import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.release.ServerFact;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Counts the replicated streams and consumers of each server against its {@code max_ha_assets}. */
public final class HaAssets {
    private final PlanningContext context;
    private final ProjectedLimits servers;
    private final Map<ServerName, Integer> counts;

    /** Starts with the present counts and limits. */
    public HaAssets(PlanningContext context) {
        this(context, new ProjectedLimits(context));
    }

    HaAssets(PlanningContext context, ProjectedLimits servers) {
        this.context = context;
        this.servers = servers;
        counts = JetStreamLimits.countHaAssets(
                context.streams().stream().map(StreamAssessment::state).toList());
    }

    void add(ServerName server, int assets) {
        counts.merge(server, assets, Integer::sum);
    }

    /** Says in a clause why a server cannot have that many assets more. */
    Optional<String> explainShortage(ServerName server, int furtherAssets) {
        long limit = servers.of(server).maxHaAssets();
        int assets = counts.getOrDefault(server, 0) + furtherAssets;
        return limit > 0 && assets > limit
                ? Optional.of(Messages.format(
                        "`%s` would have %s replicated streams and consumers, and `max_ha_assets` is %s",
                        server, assets, limit))
                : Optional.empty();
    }

    /**
     * Counts the new replicas of a stream on the candidates with the fewest assets, which the meta leader prefers. If too
     * few have room, it counts nothing, and returns a clause that says why.
     */
    public Optional<String> reserve(StreamAssessment stream, List<ServerName> candidates, int replicas) {
        int assets = JetStreamLimits.countHaAssets(stream.state(), replicas);
        List<ServerName> others = Lists.without(candidates, stream.holders());
        int missing = Math.min(others.size(), replicas - (candidates.size() - others.size()));
        if (assets == 0 || missing <= 0) {
            return Optional.empty();
        }
        List<ServerName> withRoom = others.stream()
                .filter(server -> explainShortage(server, assets).isEmpty())
                .sorted(Comparator.comparing(server -> counts.getOrDefault(server, 0)))
                .toList();
        if (withRoom.size() < missing) {
            return Optional.of(others.stream()
                    .flatMap(server -> explainShortage(server, assets).stream())
                    .collect(Collectors.joining("; ")));
        }
        withRoom.subList(0, missing).forEach(server -> add(server, assets));
        return Optional.empty();
    }

    /** Like {@link #reserve}, for the replicas with which the meta leader replaces removed peers. */
    public Optional<String> reserveReplacements(StreamAssessment stream, List<ServerName> candidates, int replicas) {
        return reserve(stream, candidates, replicas)
                .filter(shortage -> !ServerFact.HA_ASSETS_LIMIT_ONLY_REQUESTS.isTrueFor(context.version()));
    }
}
