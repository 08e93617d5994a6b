package io.stretchc.recovery.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Proves the recovery of every cluster of one to three sites with up to three servers each (two in the third), with one
 * site lost and any further servers dead.
 *
 * <p>Streams have three replicas only if three servers survive. Where only stand-ins restore the quorum, no stream lies
 * entirely on unreachable servers of which one is outside the lost site: it would come back empty, which is a
 * violation.
 */
@Tag("slow")
class SmallClusterProofsTest {
    private static final List<String> SITES = List.of("a", "b", "c");
    private static final int CLUSTERS_PER_SAMPLE = 6;

    /** A seeded draw divides the clusters between the default run and the exhaustive one. */
    private enum Part {
        SAMPLE,
        REST
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.8", "2.12.15", "2.15.1"})
    void theReferenceRecoveryOfASampleOfSmallClustersIsProved(String version, TestReporter reporter) {
        assertThat(proveClusters(version, Part.SAMPLE, reporter)).isGreaterThan(15);
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.8", "2.12.15", "2.15.1"})
    void theReferenceRecoveryOfEveryOtherSmallClusterIsProved(String version, TestReporter reporter) {
        assertThat(proveClusters(version, Part.REST, reporter)).isGreaterThan(85);
    }

    /** Returns the number of plans that were proved. */
    private static int proveClusters(String version, Part part, TestReporter reporter) {
        var random = new Random(1);
        int proved = 0;
        int none = 0;
        int prefixes = 0;
        for (int a = 1; a <= 3; a++) {
            for (int b = 0; b <= 3; b++) {
                for (int c = 0; c <= Math.min(b, 2); c++) {
                    List<ServerName> names = names(a, b, c);
                    List<ServerName> rest = names.stream()
                            .filter(n -> !n.text().startsWith("a"))
                            .toList();
                    for (int dead = 0; dead < 1 << rest.size(); dead++) {
                        Part drawn = random.nextInt(CLUSTERS_PER_SAMPLE) == 0 ? Part.SAMPLE : Part.REST;
                        if (drawn != part) {
                            continue;
                        }
                        World world = world(version, names, rest, dead);
                        Optional<List<Action>> plan = ReferencePlans.recover(world, new SiteName("a"));
                        if (plan.isEmpty()) {
                            none++;
                            continue;
                        }
                        Proof proof = BarePlans.prove(
                                world,
                                plan.get(),
                                ReferencePlans.losses(world),
                                new Scenario.Recover(new SiteName("a")));
                        assertThat(proof.violations())
                                .as("%s alive %s: %s", names, world.reachableServers(), plan.get())
                                .isEmpty();
                        proved++;
                        prefixes += proof.prefixes();
                    }
                }
            }
        }
        reporter.publishEntry(
                version, proved + " plans proved, " + prefixes + " prefixes, " + none + " clusters without a plan");
        return proved;
    }

    private static World world(String version, List<ServerName> names, List<ServerName> rest, int dead) {
        Worlds worlds = Worlds.on(version);
        for (String site : SITES) {
            long count = names.stream().filter(n -> n.text().startsWith(site)).count();
            worlds.site(site, (int) count);
        }
        for (int i = 0; i < rest.size(); i++) {
            if ((dead & (1 << i)) != 0) {
                worlds.kill(rest.get(i).text());
            }
        }
        boolean empties = Generation.of(ServerVersion.parse(version).orElseThrow()) == Generation.KNOWN_PEERS;
        int stream = 0;
        for (ServerName one : names) {
            int at = rest.indexOf(one);
            if (!empties || at < 0 || (dead & (1 << at)) == 0) {
                worlds.stream("s" + stream++, "live", one.text());
            }
        }
        var seen = new TreeSet<String>();
        boolean fits = rest.size() - Integer.bitCount(dead) >= 3;
        for (int i = 0; i < names.size() && fits; i++) {
            for (int j = i + 1; j < names.size(); j++) {
                for (int k = j + 1; k < names.size(); k++) {
                    var three = List.of(names.get(i), names.get(j), names.get(k));
                    var kinds = new StringBuilder();
                    for (ServerName n : three) {
                        int at = rest.indexOf(n);
                        kinds.append(n.text().charAt(0)).append(at >= 0 && (dead & (1 << at)) != 0 ? '-' : '+');
                    }
                    boolean gone = kinds.toString().matches("(a[+]|.-)*") && kinds.indexOf("-") >= 0;
                    if (seen.add(kinds.toString()) && !(empties && gone)) {
                        worlds.stream("s" + stream++, "live", names.get(i) + " " + names.get(j) + " " + names.get(k));
                    }
                }
            }
        }
        return withUnreachableAsOneSite(worlds.lose("a").world());
    }

    /** Moves all unreachable servers into the lost site, as a failure scope does. */
    private static World withUnreachableAsOneSite(World w) {
        var nodes = new TreeMap<>(w.nodes());
        nodes.replaceAll((name, n) -> w.reachableServers().contains(name)
                ? n
                : new Node(
                        n.name(),
                        new SiteName("a"),
                        n.version(),
                        n.tags(),
                        n.role(),
                        n.state(),
                        n.processId(),
                        n.configLoadTime()));
        return Worlds.world(
                w.uniquePrefix(),
                nodes,
                w.standbys(),
                w.meta(),
                w.streams(),
                w.unreachableSites(),
                w.attested(),
                w.removed());
    }

    private static List<ServerName> names(int... perSite) {
        var names = new ArrayList<ServerName>();
        for (int s = 0; s < perSite.length; s++) {
            for (int i = 1; i <= perSite[s]; i++) {
                names.add(new ServerName(SITES.get(s) + "_" + i));
            }
        }
        return names;
    }
}
