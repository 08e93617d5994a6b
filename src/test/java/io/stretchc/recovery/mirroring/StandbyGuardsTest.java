package io.stretchc.recovery.mirroring;

import static io.stretchc.recovery.mirroring.simulate.ModelSites.EAST;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.JOBS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.ORDERS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.SETTINGS;
import static io.stretchc.recovery.mirroring.simulate.ModelSites.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.status.MirroringProblem;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Start-up code cannot open a stream in the standby. */
class StandbyGuardsTest {
    private static final StreamId GUARD_IN_WEST = new StreamId("APP", "stretchc_guard_west");

    @ParameterizedTest
    @EnumSource(names = {"CHANGE", "SWITCHOVER", "FAILBACK", "FAILBACK_AND_SWITCHOVER"})
    void onlyThePrimaryAcceptsAConfiguration(Situation situation) throws StretchcException {
        ModelOperator operator = situation.arrange();
        List<ModelApplication> applications = Stream.of(ORDERS, SETTINGS, JOBS)
                .map(stream -> ModelApplication.of(operator.sites, stream, config -> {}))
                .toList();

        operator.apply(operator.plan());

        assertThat(operator.plan().plan().stages()).isEmpty();
        SiteName standby = operator.topology().otherSite(operator.primary);
        assertThat(applications).noneMatch(application -> application.startIn(standby));
        assertThat(applications).allMatch(application -> application.startIn(operator.primary));
    }

    @Test
    void formerPrimaryIsGuardedBeforeItsStreamsAreDeleted() throws StretchcException {
        ModelOperator operator = Situation.SWITCHOVER.arrange();
        ModelApplication application = ModelApplication.of(operator.sites, ORDERS, config -> {});

        assertThat(operator.interrupt(operator.plan(), "move the clients"::equals))
                .isTrue();

        assertThat(application.startIn(EAST)).isFalse();
    }

    @Test
    void guardFollowsTheSubjectsAndCapturesNoneThatHasAWildcard() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        operator.entries = List.of(
                "{ name: ORDERS, account: APP, subjects: [first, \"new.*.>\"] }", "{ name: AUDIT, account: APP }");

        operator.apply(operator.plan());

        assertThat(operator.sites.get(WEST, GUARD_IN_WEST).form().subjects())
                .containsExactly("AUDIT", "new._stretchc_guard._stretchc_guard");
    }

    @Test
    void nextPlanGuardsAnExistingDeployment() throws StretchcException {
        ModelOperator operator = Situation.deployed();
        operator.sites.stored(WEST).remove(GUARD_IN_WEST);
        operator.sites.rejectsControlWrites = true;
        operator.apply(operator.plan());
        assertThat(operator.warnings).singleElement().asString().contains("may be able to open its streams");

        operator.sites.rejectsControlWrites = false;
        operator.apply(operator.plan());

        assertThat(operator.sites.find(WEST, GUARD_IN_WEST)).isPresent();
        assertThat(operator.plan().plan().stages()).isEmpty();
    }

    @Test
    void statusWarnsOfAMissingGuard() throws QueryFault {
        StatusFixture sites = StatusFixture.healthy();
        assertThat(sites.assess().problems()).isEmpty();

        sites.streamsOf(WEST).remove(GUARD_IN_WEST);

        assertThat(sites.assess().problems())
                .extracting(MirroringProblem::kind)
                .containsExactly(MirroringProblem.Kind.UNGUARDED);
    }

    @ParameterizedTest
    @CsvSource({"2, 1, 0, false", "3, 1, 0, true", "3, 2, 0, false", "0, 1, 3, false", "0, 1, 4, true"})
    void guardTakesNoRoomThatTheMirrorsNeed(int maxStreams, int streams, int maxHaAssets, boolean isGuarded) {
        MirroredTopology topology = MirroredTopology.of(Topologies.read("""
                format: 1
                cluster:
                  name: SHOP
                  server_version: 2.15.4
                  mirroring: { primary: east, authorization: { user: link, password: { env: LINK_PASSWORD } } }
                defaults: { store_dir: /var/lib/nats, extra: { jetstream: { limits: { max_ha_assets: %d } } } }
                sites:
                  - { name: east, servers: [{ name: east_1, host: e1.example.net }] }
                  - { name: west, servers: [{ name: west_1, host: w1.example.net }] }
                accounts:
                  - { name: SYS, system: true, users: [{ user: admin, password: { env: ADMIN_PASSWORD } }] }
                  - { name: APP, jetstream: { max_streams: %d }, users: [{ user: app, password: { env: APP_PASSWORD } }] }
                streams: [%s]
                """.formatted(
                                maxHaAssets,
                                maxStreams > 0 ? maxStreams : 100,
                                IntStream.range(0, streams)
                                        .mapToObj("{ name: S%d, account: APP }"::formatted)
                                        .collect(Collectors.joining(", ")))))
                .orElseThrow();
        var nothing = new MirroredState(Instant.EPOCH, new TreeMap<>(), new TreeMap<>());

        var guards = new StandbyGuards(new StageContext(topology, SiteView.of(WEST, SiteRoles.initial(EAST)), nothing));

        assertThat(guards.findOutdated()).hasSize(isGuarded ? 1 : 0);
    }
}
