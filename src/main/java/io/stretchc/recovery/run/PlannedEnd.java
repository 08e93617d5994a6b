package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.CheckContext;
import io.stretchc.cluster.status.Configurations;
import io.stretchc.cluster.status.ReplacementResolver;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.simulate.ScenarioTarget;
import io.stretchc.recovery.simulate.World;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks at the end of a plan that the cluster is in the state that the plan leads to. */
public record PlannedEnd(ResolvedTopology topology, Plan plan, Comparison comparison) implements EndCheck {
    /** Says in what a server differs from its compiled configuration. */
    @FunctionalInterface
    public interface Comparison {
        Optional<String> unlike(ServerName server, ClusterSnapshot now);

        /** See {@link EndCheck#confirms}. */
        default boolean confirms(ServerName server, ClusterSnapshot now) {
            return true;
        }
    }

    /** An end without compiled configurations. */
    public PlannedEnd(ResolvedTopology topology, Plan plan) {
        this(topology, plan, (server, now) -> Optional.empty());
    }

    @Override
    public Optional<String> unlike(ServerName server, ClusterSnapshot now) {
        return comparison.unlike(server, now);
    }

    @Override
    public boolean confirms(ServerName server, ClusterSnapshot now) {
        return comparison.confirms(server, now);
    }

    @Override
    public List<String> broken(ClusterSnapshot now, @Nullable ClusterSnapshot earlier, @Nullable SiteName without) {
        ResolvedTopology there = ReplacementResolver.of(topology, now).topology();
        return ScenarioTarget.of(World.of(now, there), plan.scenario())
                .holds()
                .broken(new CheckContext(withLeaving(there, now), now, earlier, null, Configurations.UNKNOWN));
    }

    /** Members that run and that the topology no longer has stay, if this plan does not remove them: another one will. */
    private ResolvedTopology withLeaving(ResolvedTopology there, ClusterSnapshot now) {
        List<ServerName> leaving = now.members().stream()
                .filter(s -> now.meta().counts(s.name())
                        && plan.steps().stream()
                                .flatMap(step -> Stream.ofNullable(step.action().leavesMetaGroup()))
                                .noneMatch(p -> p.id().equals(s.peer())))
                .map(ServerState::name)
                .filter(n -> there.backbone().all().noneMatch(m -> m.name().equals(n)))
                .toList();
        return leaving.isEmpty() ? there : FailureScope.withUndeclared(there, FailureScope.named(leaving));
    }
}
