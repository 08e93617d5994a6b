package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.Expectation;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.ExpectedEndStates;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The standard {@link EndCheck}: verifies the invariants that the plan's scenario is expected to establish, except for
 * the streams that the plan leaves to their owners.
 */
public record PlannedEnd(ResolvedTopology topology, Plan plan, Comparison comparison) implements EndCheck {
    /** Compares a running server with its compiled configuration; see {@link EndCheck#unlike}. */
    @FunctionalInterface
    public interface Comparison {
        Optional<String> unlike(ServerName server, ClusterSnapshot snapshot);

        /** See {@link EndCheck#confirms}. */
        default boolean confirms(ServerName server, ClusterSnapshot snapshot) {
            return true;
        }
    }

    /** Creates a check that does not compare configurations. */
    public PlannedEnd(ResolvedTopology topology, Plan plan) {
        this(topology, plan, (server, snapshot) -> Optional.empty());
    }

    @Override
    public Optional<String> unlike(ServerName server, ClusterSnapshot snapshot) {
        return comparison.unlike(server, snapshot);
    }

    @Override
    public boolean confirms(ServerName server, ClusterSnapshot snapshot) {
        return comparison.confirms(server, snapshot);
    }

    @Override
    public List<String> broken(
            ClusterSnapshot snapshot, @Nullable ClusterSnapshot earlier, @Nullable SiteName without) {
        return describeViolations(snapshot, earlier, finding -> false);
    }

    @Override
    public List<Finding> findUnconfirmed(ClusterSnapshot snapshot, @Nullable ClusterSnapshot earlier) {
        ResolvedTopology current = ReplacementResolver.of(topology, snapshot).topology();
        return expectationIn(snapshot, current)
                .findUnconfirmed(new CheckContext(current, snapshot, earlier, null, ConfigComparison.UNKNOWN))
                .stream()
                .filter(finding -> !plan.streamsLeftToOwners().containsKey(streamOf(finding)))
                .toList();
    }

    private Expectation expectationIn(ClusterSnapshot snapshot, ResolvedTopology current) {
        return ExpectedEndStates.of(World.of(snapshot, current), plan.scenario())
                .invariants();
    }

    @Override
    public EndCheck since(ClusterSnapshot start, Set<StreamId> verifiedCopies) {
        var inherited = new InheritedCopyProblems(topology, plan, start);
        Predicate<Finding> isExempt = finding -> finding.invariant() == Invariant.IV211
                && (verifiedCopies.contains(streamOf(finding)) || inherited.contains(finding));
        return (snapshot, earlier, without) -> Stream.concat(
                        describeViolations(snapshot, earlier, isExempt).stream(),
                        Expectation.describeFailedListings(start, snapshot).stream())
                .toList();
    }

    private static StreamId streamOf(Finding finding) {
        return new StreamId(finding.about().account(), finding.about().stream());
    }

    private List<String> describeViolations(
            ClusterSnapshot snapshot, @Nullable ClusterSnapshot earlier, Predicate<Finding> isExempt) {
        ResolvedTopology current = ReplacementResolver.of(topology, snapshot).topology();
        Predicate<Finding> isAnnounced = new AnnouncedOutages(plan, current, snapshot).toExemption();
        Set<StreamId> unrepaired = findStreamsLeftUnrepaired();
        snapshot.streams().stream()
                .filter(this::hasUnavailableOrigin)
                .map(StreamId::of)
                .forEach(unrepaired::add);
        unrepaired.addAll(StalledMirrors.in(plan, snapshot).streams());
        unrepaired.addAll(NewlyHaltedStreams.in(plan, snapshot).streams());
        return expectationIn(snapshot, current)
                .describeViolations(
                        new CheckContext(
                                withUndeclaredMembers(current, snapshot),
                                snapshot,
                                earlier,
                                null,
                                ConfigComparison.UNKNOWN),
                        finding -> unrepaired.contains(streamOf(finding))
                                || isExempt.test(finding)
                                || isAnnounced.test(finding)
                                || dependsOnOtherSite(finding, snapshot),
                        server -> !isReturnedToService(server, current));
    }

    /**
     * The plan of one mirrored site cannot keep its mirrors connected: a new password of the link, for example, works only
     * once both sites have it. The plan for both sites waits for the mirrors.
     */
    private boolean dependsOnOtherSite(Finding finding, ClusterSnapshot snapshot) {
        return topology.backbone().isMirroredSite()
                && finding.invariant() == Invariant.IV211
                && streamOf(finding)
                        .in(snapshot)
                        .filter(stream -> stream.config().parsed().hasExternalOrigin())
                        .isPresent();
    }

    /** An earlier failover or drain is no violation, unless this plan is to end it. */
    private boolean isReturnedToService(ServerName server, ResolvedTopology current) {
        Scenario scenario = plan.scenario();
        SiteName site = scenario.site();
        boolean isInReturningSite = site != null
                && scenario.lost() == null
                && current.backbone()
                        .server(server)
                        .filter(model -> site.equals(model.site()))
                        .isPresent();
        return isInReturningSite
                || plan.steps().stream()
                        .map(Step::action)
                        .filter(action -> action.role() != Role.STAND_IN)
                        .anyMatch(action -> server.equals(action.startedServer())
                                || (action.is(Trait.CONFIGURES_SERVER) && server.equals(action.server())));
    }

    /** A mirror or source cannot follow an origin that stays unavailable until its owner acts. */
    private boolean hasUnavailableOrigin(StreamState stream) {
        return stream.live().origins().stream()
                .map(origin -> plan.streamsLeftToOwners().get(new StreamId(stream.account(), origin.name())))
                .anyMatch(OwnerTask.State.UNAVAILABLE::equals);
    }

    /**
     * Finds the streams that are left to their owners, and the lost ones that no step recreates. Such a stream stays listed
     * without a replica, or the removal of its peers brings it back, perhaps with too few replicas (2.15.4).
     */
    private Set<StreamId> findStreamsLeftUnrepaired() {
        var streams = new HashSet<StreamId>();
        plan.losses().stream().filter(loss -> loss.impact().hasNoSurvivor()).forEach(loss -> streams.add(loss.id()));
        plan.steps().forEach(step -> streams.remove(step.action().stream()));
        streams.addAll(plan.streamsLeftToOwners().keySet());
        return streams;
    }

    /**
     * Adds the running meta group members that the topology no longer declares and this plan does not remove. They are
     * no violation, because a later plan removes them.
     */
    private ResolvedTopology withUndeclaredMembers(ResolvedTopology current, ClusterSnapshot snapshot) {
        List<ServerName> undeclared = snapshot.ownClusterServers().stream()
                .filter(s -> snapshot.meta().hasMember(s.name())
                        && plan.steps().stream()
                                .flatMap(step -> Stream.ofNullable(step.action().removedMetaPeer()))
                                .noneMatch(p -> p.id().equals(s.peer())))
                .map(ServerState::name)
                .filter(n -> current.backbone().all().noneMatch(m -> m.name().equals(n)))
                .toList();
        return undeclared.isEmpty() ? current : FailureScope.regroup(current, FailureScope.encode(undeclared));
    }
}
