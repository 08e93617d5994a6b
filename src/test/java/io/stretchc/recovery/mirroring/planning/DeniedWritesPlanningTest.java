package io.stretchc.recovery.mirroring.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.MirroredPlanResult;
import io.stretchc.recovery.mirroring.SitePlanner;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.simulate.SimulatedSites;
import io.stretchc.recovery.mirroring.simulate.SimulatedStream;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.hosts.HostSteps;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.steps.HostAction;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** When a plan starts a site with writes denied, and when it lifts that denial. */
class DeniedWritesPlanningTest {
    private static final SiteName EAST = new SiteName("east");
    private static final SiteName WEST = new SiteName("west");
    private static final String TEXT = """
            format: 1
            cluster:
              name: SHOP
              server_version: 2.15.4
              mirroring: { primary: east, authorization: { user: link, password: { env: LINK } } }
            sites:
              - { name: east, servers: [{ name: east_1, host: h1 }] }
              - { name: west, servers: [{ name: west_1, host: h2 }] }
            accounts:
              - { name: SYS, system: true, users: [{ user: admin, password: { env: ADMIN } }] }
              - { name: APP, users: [{ user: app, password: { env: APP } }] }
            streams: [{ name: ORDERS, account: APP, subjects: ["orders.>"] }]
            lifecycle: { kind: ssh }
            """;
    private static final MirroredTopology TOPOLOGY =
            MirroredTopology.of(Topologies.resolve(TEXT).source()).orElseThrow();

    private final SimulatedSites sites = new ModelSites(TOPOLOGY);
    private final Set<SiteName> denying = new HashSet<>();
    private final Set<SiteName> partlyFenced = new HashSet<>();

    @Test
    void aStoppedPrimaryStartsWithWritesDeniedBeforeItAcceptsThem() throws QueryFault {
        run(WEST);

        assertThat(planned(MirroredPlanner.planNext(input())).stages())
                .extracting(Stage::view)
                .containsExactly(SiteView.denyingWrites(EAST), SiteView.ofServers(EAST));
    }

    @Test
    void fencedServersOfARunningSiteStartBeforeAnythingElse() throws QueryFault {
        run(EAST);
        run(WEST);
        partlyFenced.add(EAST);

        assertThat(planned(MirroredPlanner.planNext(input())).stages())
                .extracting(Stage::view)
                .containsExactly(SiteView.denyingWrites(EAST));
    }

    @Test
    void aStoppedSurvivorOnlyStartsWithWritesDenied() throws ApplyFailure, QueryFault {
        assertThat(planned(MirroredPlanner.planWithout(WEST, input())).stages())
                .extracting(Stage::view)
                .containsExactly(SiteView.denyingWrites(EAST));
    }

    @Test
    void aFailoverLiftsTheDenialOfTheNewPrimary() throws ApplyFailure, QueryFault {
        run(WEST);
        denying.add(WEST);

        assertThat(planned(MirroredPlanner.planWithout(EAST, input())).stages())
                .filteredOn(stage -> stage.kind() == Stage.Kind.CHANGE_SITE)
                .extracting(Stage::view)
                .containsExactly(SiteView.ofServers(WEST));
    }

    @Test
    void aRestartedPrimaryAcceptsWritesOnlyAfterTheOtherSiteIsAttestedLostAndFenced() throws ApplyFailure, QueryFault {
        run(EAST);
        denying.add(EAST);

        StagedPlan plan = planned(MirroredPlanner.planWithout(WEST, input()));

        assertThat(plan.sitesToAttest()).containsExactly(WEST);
        assertThat(plan.stages())
                .extracting(Stage::kind)
                .containsSubsequence(Stage.Kind.FENCE, Stage.Kind.CHECK_STOPPED, Stage.Kind.CHANGE_SITE);
    }

    @Test
    void aRestartedPrimaryDoesNotFenceASiteThatRuns() {
        run(EAST);
        run(WEST);
        denying.add(EAST);

        assertThatThrownBy(() -> MirroredPlanner.planWithout(WEST, input())).isInstanceOf(ApplyFailure.class);
    }

    /** Lets a site run with the streams of its first role. */
    private void run(SiteName site) {
        var streams = new TreeMap<StreamId, SimulatedStream>();
        for (StreamSpec declared : TOPOLOGY.resolve(SiteView.of(site, SiteRoles.initial(EAST)))
                .source()
                .streams()) {
            StreamId id = StreamId.of(declared);
            streams.put(id, SimulatedStream.of(declared));
        }
        sites.running().put(site, streams);
    }

    private MirroredPlanner.Input input() throws QueryFault {
        return new MirroredPlanner.Input(
                TOPOLOGY,
                Topologies.source(TEXT),
                sites.observe(TOPOLOGY.sites()),
                sites,
                new PlannerWithHosts(),
                sites);
    }

    private static StagedPlan planned(MirroredPlanResult result) {
        assertThat(result).isInstanceOf(MirroredPlanResult.Planned.class);
        return ((MirroredPlanResult.Planned) result).plan();
    }

    /** Its plans have one step on hosts, since only the order of the stages matters here. */
    private final class PlannerWithHosts implements SitePlanner {
        @Override
        public Downtime inspect(SiteName site) {
            return Downtime.STOPPED;
        }

        @Override
        public boolean isPartlyFenced(SiteName site) {
            return partlyFenced.contains(site);
        }

        @Override
        public boolean deniesWrites(SiteName site) {
            return denying.contains(site);
        }

        @Override
        public PlanResult plan(SiteView view) {
            return new PlanResult.Planned(planFencing(view.site()).orElseThrow());
        }

        @Override
        public Optional<Plan> planFencing(SiteName site) {
            ResolvedTopology topology = TOPOLOGY.resolve(SiteView.ofServers(site));
            var input = new PlanInput(
                    topology,
                    Topologies.source(TEXT),
                    ClusterSnapshot.ofStoppedCluster(topology.backbone()),
                    "sha256:s",
                    null);
            var steps = new HostSteps(input, new HostInventory(new TreeMap<>(), new TreeMap<>()), version -> List.of());
            return Optional.of(steps.planFencing(
                    List.of(ServerLocation.of(topology.backbone().servers().get(0))),
                    HostAction.FenceServers.Cause.PROMOTION));
        }
    }
}
