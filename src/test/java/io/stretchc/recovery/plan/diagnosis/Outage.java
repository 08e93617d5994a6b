package io.stretchc.recovery.plan.diagnosis;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.diagnosis.OutageDesign.Ownership;
import io.stretchc.recovery.plan.diagnosis.OutageDesign.StreamDesign;
import io.stretchc.release.Technique;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What happens to a cluster.
 *
 * @param technique the value of {@code --technique}; null if the planner chooses
 * @param firstLoss the sites and servers that are lost first
 * @param repeatsFirstLoss whether {@code --lost} names them again after a second loss
 */
record Outage(
        OutageDesign design,
        @Nullable Technique technique,
        List<String> firstLoss,
        Sequel sequel,
        boolean repeatsFirstLoss) {
    private static final List<String> VERSIONS =
            List.of("2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.11", "2.15.4");
    private static final int MAX_REPLICAS = 5;
    private static final int MAX_STREAMS = 4;

    /** What else fails. The server is the first of the next site, or the last of the only one. */
    enum Sequel {
        NONE,
        /** A server is down at the same time, and the operator can start it. */
        SERVER_DOWN,
        /** A server is lost after the failover. */
        SERVER_LOST,
        /** The second of three sites is lost after the failover, with the standbys that run there. */
        SITE_LOST
    }

    /** Returns one site with two to five servers, and two and three sites with up to three servers each. */
    static List<List<Integer>> layouts() {
        var layouts = new ArrayList<List<Integer>>();
        IntStream.rangeClosed(2, 5).forEach(servers -> layouts.add(List.of(servers)));
        for (int a = 1; a <= 3; a++) {
            for (int b = 1; b <= 3; b++) {
                layouts.add(List.of(a, b));
                for (int c = 1; c <= 3; c++) {
                    layouts.add(List.of(a, b, c));
                }
            }
        }
        return layouts;
    }

    static List<ServerVersion> versions() {
        return VERSIONS.stream()
                .map(version -> ServerVersion.parse(version).orElseThrow())
                .toList();
    }

    static List<Sequel> sequelsOf(List<Integer> sizes) {
        return Stream.of(Sequel.values())
                .filter(sequel -> sequel != Sequel.SITE_LOST || sizes.size() == 3)
                .toList();
    }

    static Outage draw(Random random) {
        int sites = pick(List.of(1, 2, 2, 3, 3, 3), random);
        List<Integer> sizes =
                pick(layouts().stream().filter(layout -> layout.size() == sites).toList(), random);
        return draw(sizes, pick(versions(), random), pick(sequelsOf(sizes), random), random);
    }

    static Outage draw(List<Integer> sizes, ServerVersion version, Sequel sequel, Random random) {
        List<StreamDesign> streams = IntStream.rangeClosed(1, 1 + random.nextInt(MAX_STREAMS))
                .mapToObj(number -> drawStream("s" + number, sizes, random))
                .toList();
        boolean declaresStandbys = random.nextBoolean();
        var design = new OutageDesign(sizes, version, random.nextInt(2), streams);
        Technique technique = random.nextInt(3) == 0 ? pick(List.of(Technique.values()), random) : null;
        return new Outage(
                declaresStandbys ? design.withStandbys() : design,
                technique,
                drawFirstLoss(sizes, random),
                sequel,
                random.nextBoolean());
    }

    /** A stream has no placement, one with only its peers, or one with other servers too. */
    private static StreamDesign drawStream(String name, List<Integer> sizes, Random random) {
        var servers = new ArrayList<>(OutageDesign.serversOf(sizes));
        Collections.shuffle(servers, random);
        int replicas = 1 + random.nextInt(Math.min(MAX_REPLICAS, servers.size()));
        int tagged = pick(List.of(0, replicas, replicas + random.nextInt(servers.size() - replicas + 1)), random);
        return new StreamDesign(
                name,
                pick(List.of(Ownership.values()), random),
                List.copyOf(servers.subList(0, replicas)),
                List.copyOf(servers.subList(0, tagged)));
    }

    /** Mostly the first site; otherwise some of its servers. */
    private static List<String> drawFirstLoss(List<Integer> sizes, Random random) {
        if (sizes.size() > 1 && (sizes.get(0) == 1 || random.nextInt(4) > 0)) {
            return List.of(OutageDesign.siteName(0));
        }
        return OutageDesign.serversOf(sizes, 0).stream()
                .limit(1L + random.nextInt(sizes.get(0) - 1))
                .map(ServerName::text)
                .toList();
    }

    private static <T> T pick(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    /** Returns the name of the server or site that fails in the sequel. */
    String secondFailure() {
        List<Integer> sizes = design.sizes();
        if (sequel == Sequel.SITE_LOST) {
            return OutageDesign.siteName(1);
        }
        return sizes.size() == 1 ? "a_" + sizes.get(0) : "b_1";
    }
}
