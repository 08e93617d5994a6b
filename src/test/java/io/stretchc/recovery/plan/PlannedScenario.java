package io.stretchc.recovery.plan;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.simulate.Node;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.simulate.Worlds;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * A plan for one of the scenarios on one release, and the simulated cluster that it was made for.
 *
 * @param word the scenario, as in the names of golden files
 */
public record PlannedScenario(String word, World start, ResolvedTopology topology, Plan plan) {
    private static final SiteName US = new SiteName("us");

    /** All scenarios. */
    public static final List<String> WORDS = List.of(
            "recover",
            "recover-recreated",
            "recover-backup",
            "recover-scattered",
            "recover-copied",
            "recover-scaled",
            "bridge",
            "restore",
            "restore-same-names",
            "return",
            "readmit",
            "purge",
            "fallback",
            "fallback-undo",
            "replace",
            "home",
            "refill",
            "upgrade",
            "converge",
            "evacuate",
            "recover-tenants",
            "rebalance",
            "reboot",
            "rebuild");

    /** The scenario on servers of this version; fails where it is refused. */
    public static PlannedScenario of(String word, String version) {
        return switch (word) {
            case "recover" -> lost(word, version, LostSite.recover(version));
            case "recover-recreated" -> {
                var seen = LostSite.withoutFoo(version);
                Plan plan = LostSite.planned(LostSite.result(seen, LostSite.RICH, new Scenario.Recover(US), null));
                yield new PlannedScenario(word, World.of(seen.snapshot(), LostSite.RICH), LostSite.RICH, plan);
            }
            case "recover-backup" -> lost(word, version, LostSite.recoverFromBackup(version));
            case "recover-scattered" -> {
                var seen = LostSite.scattered(version);
                var scenario = new Scenario.Recover(LostSite.SCATTERED);
                Plan plan = LostSite.planned(LostSite.result(seen, LostSite.APART, scenario, null));
                yield new PlannedScenario(word, World.of(seen.snapshot(), LostSite.APART), LostSite.APART, plan);
            }
            case "recover-copied" -> {
                var seen = LostSite.copied(version);
                Plan plan = LostSite.planned(LostSite.result(seen, LostSite.RICH, new Scenario.Recover(US), null));
                yield new PlannedScenario(word, World.of(seen.snapshot(), LostSite.RICH), LostSite.RICH, plan);
            }
            case "recover-scaled" -> {
                var seen = LostSite.five(version);
                Plan plan = LostSite.planned(LostSite.result(seen, LostSite.RICH, new Scenario.Recover(US), null));
                yield new PlannedScenario(word, World.of(seen.snapshot(), LostSite.RICH), LostSite.RICH, plan);
            }
            case "recover-tenants" -> withTenants(word, Tenants.lostSite(version), new Scenario.Recover(US));
            case "rebalance" -> withTenants(word, Tenants.crowded(version), new Scenario.Rebalance());
            case "bridge" -> lost(word, version, LostSite.planned(bridge(version)));
            case "restore" -> after(word, AfterRecovery.recovered(version), new Scenario.Restore(US));
            case "restore-same-names" -> after(word, AfterRecovery.recovered(version), new Scenario.Restore(US, true));
            case "return" -> after(word, left(version), new Scenario.Return(US));
            case "readmit" -> {
                World seen = World.of(StalePeerFixtures.removed(version, "us_1").snapshot(), LostSite.RICH);
                World start = with(seen, seen.standbys(), List.of(new ServerName("us_1")));
                yield new PlannedScenario(word, start, LostSite.RICH, StalePeerFixtures.readmit(version));
            }
            case "purge" ->
                new PlannedScenario(
                        word,
                        World.of(StalePeerFixtures.traces(version).snapshot(), LostSite.RICH),
                        LostSite.RICH,
                        StalePeerFixtures.purge(version));
            case "fallback" ->
                withUnreachableServer(
                        word,
                        UnreachableServerFixtures.world(version, "us_2"),
                        UnreachableServerFixtures.fallback(version));
            case "fallback-undo" ->
                withUnreachableServer(
                        word, UnreachableServerFixtures.back(version), UnreachableServerFixtures.undo(version));
            case "replace" ->
                withUnreachableServer(
                        word,
                        UnreachableServerFixtures.world(version, "us_2"),
                        UnreachableServerFixtures.replace(version));
            case "home" ->
                withUnreachableServer(
                        word, UnreachableServerFixtures.back(version), UnreachableServerFixtures.home(version));
            case "refill" ->
                withUnreachableServer(
                        word,
                        UnreachableServerFixtures.blankLeader(version),
                        UnreachableServerFixtures.refill(version));
            case "upgrade" ->
                withUnreachableServer(
                        word, UnreachableServerFixtures.world(version), UnreachableServerFixtures.upgrade(version));
            case "converge" -> {
                var seen = ChangedTopology.cluster(version).snapshot();
                yield new PlannedScenario(
                        word,
                        World.of(seen, ChangedTopology.TOPOLOGY),
                        ChangedTopology.TOPOLOGY,
                        ChangedTopology.plan(version));
            }
            case "evacuate" -> {
                var seen = LostSite.beforeLoss(version);
                var scenario = new Scenario.Evacuate(
                        List.of(new ServerName("us_1"), new ServerName("us_2"), new ServerName("us_3")));
                Plan plan = LostSite.planned(LostSite.result(seen, LostSite.RICH, scenario, null));
                yield new PlannedScenario(word, World.of(seen.snapshot(), LostSite.RICH), LostSite.RICH, plan);
            }
            case "reboot" -> UnreachableServerFixtures.reboot(version);
            case "rebuild" -> UnreachableServerFixtures.rebuild(version);
            default -> throw new IllegalArgumentException(word);
        };
    }

    private static PlannedScenario lost(String word, String version, Plan plan) {
        return new PlannedScenario(word, LostSite.world(version), LostSite.RICH, plan);
    }

    private static PlannedScenario withTenants(String word, ClusterFixture seen, Scenario scenario) {
        return new PlannedScenario(
                word, World.of(seen.snapshot(), LostSite.RICH), LostSite.RICH, Tenants.plan(seen, scenario));
    }

    private static PlanResult bridge(String version) {
        return LostSite.result(LostSite.of(version), LostSite.RICH, new Scenario.Bridge(US), null);
    }

    /** What a site that returns finds: the cluster was bridged, or, where nothing can bridge it, left as it was. */
    private static World left(String version) {
        return bridge(version) instanceof PlanResult.Planned ? AfterRecovery.bridged(version) : LostSite.world(version);
    }

    private static PlannedScenario after(String word, World world, Scenario scenario) {
        return new PlannedScenario(
                word,
                counting(world, LostSite.RICH),
                LostSite.RICH,
                LostSite.planned(AfterRecovery.result(world, scenario)));
    }

    /** A plan may count on the servers that the topology has, those too in whose place stand-ins run. */
    public static World counting(World world, ResolvedTopology topology) {
        List<Node> reserves = World.of(AfterRecovery.observe(world), topology).standbys();
        return with(world, reserves, world.removed());
    }

    private static PlannedScenario withUnreachableServer(String word, World world, Plan plan) {
        return new PlannedScenario(word, world, UnreachableServerFixtures.TOPOLOGY, plan);
    }

    private static World with(World w, List<Node> reserves, Collection<ServerName> removed) {
        return Worlds.world(
                w.uniquePrefix(),
                w.nodes(),
                reserves,
                w.meta(),
                w.streams(),
                w.unreachableSites(),
                w.attested(),
                new TreeSet<>(removed));
    }
}
