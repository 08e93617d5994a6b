package io.stretchc.recovery.plan.diagnosis;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster that suffers an outage. Its sites are {@code a}, {@code b} and {@code c}, with the servers {@code a_1},
 * {@code a_2} and so on.
 *
 * @param sizes the number of servers in each site
 * @param declaresArbiters whether each site has enough arbiters
 * @param standInSites the site of each declared stand-in
 * @param replacements the number of replacements of each server
 */
record OutageDesign(
        List<Integer> sizes,
        ServerVersion version,
        boolean declaresArbiters,
        Map<ServerName, String> standInSites,
        int replacements,
        List<StreamDesign> streams) {
    static final String TENANT = "TENANT";

    private static final int ARBITERS_PER_SITE = 7;

    /** Creates a design that declares no arbiters or stand-ins. */
    OutageDesign(List<Integer> sizes, ServerVersion version, int replacements, List<StreamDesign> streams) {
        this(sizes, version, /* declaresArbiters= */ false, Map.of(), replacements, streams);
    }

    /** What stretchc may do with a stream. */
    enum Ownership {
        DECLARED,
        WITH_CREDENTIALS,
        WITHOUT_CREDENTIALS
    }

    /**
     * A stream with a replica on each of its peers.
     *
     * @param placement the servers that have its tag; empty if it has no placement
     */
    record StreamDesign(String name, Ownership ownership, List<ServerName> peers, List<ServerName> placement) {
        StreamId id() {
            return new StreamId(ownership == Ownership.WITHOUT_CREDENTIALS ? TENANT : "APP", name);
        }

        List<String> tags() {
            return placement.isEmpty() ? List.of() : List.of("for:" + name);
        }

        @Override
        public String toString() {
            return name + " " + ownership + " on " + peers + (placement.isEmpty() ? "" : " of " + placement);
        }
    }

    static String siteName(int site) {
        return "abc".substring(site, site + 1);
    }

    static List<ServerName> serversOf(List<Integer> sizes, int site) {
        return IntStream.rangeClosed(1, sizes.get(site))
                .mapToObj(number -> new ServerName(siteName(site) + "_" + number))
                .toList();
    }

    static List<ServerName> serversOf(List<Integer> sizes) {
        return IntStream.range(0, sizes.size())
                .boxed()
                .flatMap(site -> serversOf(sizes, site).stream())
                .toList();
    }

    /** Returns a design with arbiters in each site, and a stand-in for every server in the site before its own. */
    OutageDesign withStandbys() {
        OutageDesign design = withArbiters();
        for (int site = 0; site < sizes.size(); site++) {
            design = design.withStandIns(serversOf(sizes, site), siteName(Math.floorMod(site - 1, sizes.size())));
        }
        return design;
    }

    OutageDesign withArbiters() {
        return new OutageDesign(sizes, version, /* declaresArbiters= */ true, standInSites, replacements, streams);
    }

    OutageDesign withStandIns(List<ServerName> servers, String site) {
        var sites = new TreeMap<>(standInSites);
        servers.forEach(server -> sites.put(server, site));
        return new OutageDesign(sizes, version, declaresArbiters, sites, replacements, streams);
    }

    OutageDesign withReplacements() {
        return new OutageDesign(sizes, version, declaresArbiters, standInSites, replacements + 1, streams);
    }

    /** Returns the topology, in which servers have these generations, and all others none. */
    ResolvedTopology topology(Map<ServerName, Integer> generations) {
        return Topologies.resolve(text(generations));
    }

    String text(Map<ServerName, Integer> generations) {
        var text = new StringBuilder("""
                format: 1
                cluster: { name: STRETCH, domain: hub, server_version: %s }
                defaults: { host: 127.0.0.1, store_dir: "./data/{server}" }
                accounts:
                  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS } }] }
                  - { name: APP, users: [{ user: app, password: { env: APP } }] }
                  - { name: TENANT, users: [{ user: tenant, password: { env: TENANT } }] }
                sites:
                """.formatted(version));
        PrimitiveIterator.OfInt ports =
                IntStream.iterate(4000, port -> port + 1).iterator();
        for (int site = 0; site < sizes.size(); site++) {
            text.append("  - name: %1$s\n    dc: %1$s\n    replacements: %2$s\n    preferred_leader: %3$s\n"
                    .formatted(siteName(site), replacements, site == 0));
            appendList(
                    text,
                    "    servers",
                    serversOf(sizes, site).stream()
                            .map(server -> "name: %s, generation: %s, tags: %s, %s"
                                    .formatted(
                                            server, generations.getOrDefault(server, 0), tagsOf(server), next(ports))));
            appendStandbys(text, site, ports);
        }
        List<StreamDesign> declared = streams.stream()
                .filter(stream -> stream.ownership() == Ownership.DECLARED)
                .toList();
        appendList(
                text,
                "placements",
                declared.stream()
                        .filter(stream -> !stream.placement().isEmpty())
                        .map(stream -> "name: %s, tags: %s".formatted(stream.name(), quote(stream.tags()))));
        appendList(
                text,
                "streams",
                declared.stream()
                        .map(stream -> "name: %1$s, account: APP, subjects: [\"%1$s.>\"], replicas: %2$s%3$s"
                                .formatted(
                                        stream.name(),
                                        stream.peers().size(),
                                        stream.placement().isEmpty() ? "" : ", placement: " + stream.name())));
        return text.toString();
    }

    private void appendStandbys(StringBuilder text, int site, PrimitiveIterator.OfInt ports) {
        appendList(
                text,
                "    arbiters",
                IntStream.rangeClosed(1, declaresArbiters ? ARBITERS_PER_SITE : 0)
                        .mapToObj(
                                number -> "name: %s_x%s, dc: nope, %s".formatted(siteName(site), number, next(ports))));
        appendList(
                text,
                "    stand_ins",
                serversOf(sizes).stream()
                        .filter(server -> siteName(site).equals(standInSites.get(server)))
                        .map(server -> "for: %s, %s".formatted(server, next(ports))));
    }

    private String tagsOf(ServerName server) {
        return quote(streams.stream()
                .filter(stream -> stream.placement().contains(server))
                .flatMap(stream -> stream.tags().stream())
                .toList());
    }

    private static String quote(List<String> tags) {
        return tags.stream().map(tag -> '"' + tag + '"').collect(Collectors.joining(", ", "[", "]"));
    }

    private static String next(PrimitiveIterator.OfInt ports) {
        int port = ports.nextInt();
        return "ports: { client: %s, cluster: %s }".formatted(port, port + 1000);
    }

    private static void appendList(StringBuilder text, String key, Stream<String> entries) {
        List<String> lines = entries.map(entry -> "      - { " + entry + " }\n").toList();
        if (!lines.isEmpty()) {
            text.append(key).append(":\n").append(String.join("", lines));
        }
    }
}
