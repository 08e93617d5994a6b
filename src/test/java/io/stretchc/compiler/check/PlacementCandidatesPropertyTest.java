package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Limits;
import io.stretchc.language.topology.Monitoring;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.PlacementName;
import io.stretchc.language.topology.Ports;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.UniqueTag;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Compares the candidates of a placement with nats-server's selectPeerGroup, on every subset of every small cluster.
 */
class PlacementCandidatesPropertyTest {
    private static final List<List<String>> SERVER_TAGS = List.of(
            List.of(),
            List.of("a"),
            List.of("unique:1"),
            List.of("unique:2", "A"),
            List.of("a", "b", "unique:1"),
            List.of("unique:1", "unique:2"),
            List.of("a", "!jetstream", "unique:2"));

    private static final List<List<String>> PLACEMENT_TAGS = List.of(
            List.of(),
            List.of("a"),
            List.of("a", "b"),
            List.of("!b"),
            List.of("a", "!B"),
            List.of("unique:1"),
            List.of("!unique:1"),
            List.of("Unique:2", "a"));

    @Test
    void maxReplicasEqualsTheLargestPeerGroupThatNatsServerWouldSelect() {
        for (List<String> one : SERVER_TAGS) {
            for (List<String> two : SERVER_TAGS) {
                for (List<String> three : SERVER_TAGS) {
                    List<ServerModel> servers = List.of(server("s1", one), server("s2", two), server("s3", three));
                    for (List<String> placementTags : PLACEMENT_TAGS) {
                        var placement = new Placement(new PlacementName("p"), null, placementTags, null, List.of());
                        var candidates = PlacementCandidates.of(cluster(servers), placement);

                        assertThat(candidates.maxReplicas())
                                .as("%s %s %s, wanted %s", one, two, three, placementTags)
                                .isEqualTo(largestPeerGroup(servers, placementTags));
                    }
                }
            }
        }
    }

    /**
     * The size of the largest group in which every member matches and, if the unique tag is in force, no two members
     * have the same value.
     */
    private static int largestPeerGroup(List<ServerModel> servers, List<String> placementTags) {
        boolean unique =
                placementTags.stream().noneMatch(w -> withoutNegation(w).startsWith("unique:"));
        int largest = 0;
        for (int subset = 0; subset < 1 << servers.size(); subset++) {
            var values = new HashSet<String>();
            int size = 0;
            boolean valid = true;
            for (int i = 0; i < servers.size(); i++) {
                if ((subset & (1 << i)) != 0) {
                    List<String> tags = servers.get(i).tags().stream()
                            .map(PlacementCandidatesPropertyTest::lowerCase)
                            .toList();
                    size++;
                    valid &= matches(tags, placementTags);
                    if (unique) {
                        valid &= tags.stream()
                                .filter(tag -> tag.startsWith("unique:"))
                                .findFirst()
                                .map(values::add)
                                .orElse(false);
                    }
                }
            }
            largest = valid ? Math.max(largest, size) : largest;
        }
        return largest;
    }

    private static boolean matches(List<String> tags, List<String> placementTags) {
        return !tags.contains("!jetstream")
                && placementTags.stream().allMatch(w -> tags.contains(withoutNegation(w)) != w.startsWith("!"));
    }

    private static String withoutNegation(String placementTags) {
        return lowerCase(placementTags.startsWith("!") ? placementTags.substring(1) : placementTags);
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    private static ClusterModel cluster(List<ServerModel> servers) {
        ClusterModel base = BASE;
        return new ClusterModel(
                base.name(),
                base.domain(),
                base.version(),
                new UniqueTag("unique:", /* generated= */ false),
                base.directory(),
                servers,
                List.of(),
                List.of(),
                base.access(),
                null,
                null,
                base.tls(),
                List.of(),
                base.path());
    }

    private static final ClusterModel BASE =
            Topologies.resolve(Topologies.STRETCH).backbone();

    private static ServerModel server(String name, List<String> tags) {
        return new ServerModel(
                new ServerName(name),
                Role.SERVER,
                BASE.name(),
                new SiteName("s"),
                new SiteName("s"),
                "127.0.0.1",
                "0.0.0.0",
                /* advertise= */ false,
                Ports.DEFAULT,
                "./" + name,
                Monitoring.DEFAULT,
                Limits.NONE,
                /* votes= */ true,
                null,
                new ArrayList<>(tags),
                Setting.Block.EMPTY,
                BASE.path(),
                /* hasSchemaErrors= */ false);
    }
}
