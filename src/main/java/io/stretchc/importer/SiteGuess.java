package io.stretchc.importer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sites that the servers seem to be in: by a tag that says where a server is, or else by what stands before the number in
 * its name.
 *
 * @param reason what the guess rests on, as the end of a sentence
 */
record SiteGuess(Map<String, List<ServerConf>> sites, String reason) {
    private static final List<String> TAGS = List.of(
            "dc:", "site:", "datacenter:", "az:", "zone:", "availability-zone:", "region:", "location:", "rack:");

    /** Where a server is that does not say it; no name is empty. */
    private static final String NOWHERE = "";

    static SiteGuess of(List<ServerConf> servers) {
        for (String prefix : TAGS) {
            Map<String, List<ServerConf>> sites = grouped(servers, s -> tag(s, prefix));
            if (sites.size() > 1 && !sites.containsKey(NOWHERE)) {
                return new SiteGuess(named(sites), "a guess from the tag `" + prefix + "` of the servers.");
            }
        }
        Map<String, List<ServerConf>> sites =
                grouped(servers, s -> name(s.name().replaceFirst("[-_.]?\\d+$", "")));
        return sites.size() > 1 && sites.size() < servers.size()
                ? new SiteGuess(sites, "a guess from the names of the servers.")
                : new SiteGuess(
                        Map.of("main", servers),
                        "neither tags nor names say where the servers are, so all are in one.");
    }

    private static Map<String, List<ServerConf>> grouped(List<ServerConf> servers, Function<ServerConf, String> site) {
        return servers.stream().collect(Collectors.groupingBy(site, LinkedHashMap::new, Collectors.toList()));
    }

    /** The site of a server; null if there is only one, or if the server is not known. */
    @Nullable
    String site(@Nullable String server) {
        return sites.size() == 1
                ? null
                : sites.entrySet().stream()
                        .filter(e ->
                                e.getValue().stream().anyMatch(s -> s.name().equals(server)))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(null);
    }

    /** Sites with numbers for names, under what the names of their servers begin with if that tells them apart. */
    private static Map<String, List<ServerConf>> named(Map<String, List<ServerConf>> sites) {
        var named = new LinkedHashMap<String, List<ServerConf>>();
        sites.forEach((site, servers) -> named.put(name(start(servers)), servers));
        boolean numbers = sites.keySet().stream().allMatch(s -> s.matches("\\d+"));
        return numbers && named.size() == sites.size() && !named.containsKey("main") ? named : sites;
    }

    /** What the names of all these servers begin with. */
    private static String start(List<ServerConf> servers) {
        String start = servers.get(0).name();
        for (ServerConf s : servers) {
            while (!s.name().startsWith(start)) {
                start = start.substring(0, start.length() - 1);
            }
        }
        return start.replaceFirst("[-_.]?\\d*$", "");
    }

    private static String tag(ServerConf server, String prefix) {
        List<String> values = server.meaning().list("server_tags").stream()
                .map(Object::toString)
                .filter(t -> t.startsWith(prefix))
                .distinct()
                .toList();
        return values.size() == 1 ? name(values.get(0).substring(prefix.length())) : NOWHERE;
    }

    private static String name(String text) {
        String name = text.replaceAll("[^A-Za-z0-9_-]", "_").replaceFirst("^-+", "_");
        return name.isEmpty() ? "main" : name.substring(0, Math.min(64, name.length()));
    }
}
