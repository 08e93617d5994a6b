package io.stretchc.importer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sites that the servers seem to be in, judging by a location tag, or else by their names without trailing numbers.
 *
 * @param reason what the guess is based on, as the end of a sentence
 */
record SiteGuess(Map<String, List<ServerConf>> sites, String reason) {
    private static final List<String> LOCATION_TAG_PREFIXES = List.of(
            "dc:", "site:", "datacenter:", "az:", "zone:", "availability-zone:", "region:", "location:", "rack:");

    /** The tags that mean the same place in all clusters, whereas each region may have its own {@code az:1}. */
    private static final List<String> WORLDWIDE_TAG_PREFIXES =
            List.of("dc:", "site:", "datacenter:", "region:", "location:");

    /** The site of a server without the tag. It cannot collide with a real site, whose name is never empty. */
    private static final String UNTAGGED = "";

    private static final String DEFAULT_SITE = "main";
    private static final int MAX_NAME_LENGTH = 64;

    static SiteGuess of(List<ServerConf> servers) {
        Map<String, List<ServerConf>> clusters = Clusters.group(servers);
        if (clusters.size() > 1) {
            return fromTags(servers, WORLDWIDE_TAG_PREFIXES).orElseGet(() -> ofEachCluster(clusters));
        }
        return fromTags(servers, LOCATION_TAG_PREFIXES).orElseGet(() -> fromNames(servers));
    }

    /** A cluster is one site, unless its servers show several. */
    private static SiteGuess ofEachCluster(Map<String, List<ServerConf>> clusters) {
        var sites = new LinkedHashMap<String, List<ServerConf>>();
        clusters.forEach((cluster, servers) -> {
            Map<String, List<ServerConf>> own = of(servers).sites();
            own.forEach((site, members) -> sites.computeIfAbsent(
                            toSiteName(own.size() == 1 ? cluster : cluster + "-" + site), absent -> new ArrayList<>())
                    .addAll(members));
        });
        return new SiteGuess(sites, "guessed from the clusters, and from the tags and names of their servers.");
    }

    private static Optional<SiteGuess> fromTags(List<ServerConf> servers, List<String> prefixes) {
        for (String prefix : prefixes) {
            Map<String, List<ServerConf>> sites = groupBySite(servers, s -> siteFromTag(s, prefix));
            if (sites.size() > 1 && !sites.containsKey(UNTAGGED)) {
                return Optional.of(
                        new SiteGuess(renameNumberedSites(sites), "guessed from the server tag `" + prefix + "`."));
            }
        }
        return Optional.empty();
    }

    private static SiteGuess fromNames(List<ServerConf> servers) {
        Map<String, List<ServerConf>> sites =
                groupBySite(servers, s -> toSiteName(s.name().replaceFirst("[-_.]?\\d+$", "")));
        return sites.size() > 1 && sites.size() < servers.size()
                ? new SiteGuess(sites, "guessed from the server names.")
                : new SiteGuess(
                        Map.of(DEFAULT_SITE, servers),
                        "all servers are in one site, because their tags and names show no location.");
    }

    private static Map<String, List<ServerConf>> groupBySite(
            List<ServerConf> servers, Function<ServerConf, String> site) {
        return servers.stream().collect(Collectors.groupingBy(site, LinkedHashMap::new, Collectors.toList()));
    }

    /** Returns the site of a server; null if there is only one site, or if the server is unknown. */
    @Nullable
    String siteOf(@Nullable String server) {
        return sites.size() == 1
                ? null
                : sites.entrySet().stream()
                        .filter(e ->
                                e.getValue().stream().anyMatch(s -> s.name().equals(server)))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(null);
    }

    /** Renames sites that are only numbered after the common prefix of their servers, if those prefixes differ. */
    private static Map<String, List<ServerConf>> renameNumberedSites(Map<String, List<ServerConf>> sites) {
        var renamed = new LinkedHashMap<String, List<ServerConf>>();
        sites.forEach((site, servers) -> renamed.put(toSiteName(commonNamePrefix(servers)), servers));
        boolean areAllNumbers = sites.keySet().stream().allMatch(s -> s.matches("\\d+"));
        return areAllNumbers && renamed.size() == sites.size() && !renamed.containsKey(DEFAULT_SITE) ? renamed : sites;
    }

    /** Returns the common prefix of the server names, without a trailing number. */
    private static String commonNamePrefix(List<ServerConf> servers) {
        String commonPrefix = servers.get(0).name();
        for (ServerConf server : servers) {
            while (!server.name().startsWith(commonPrefix)) {
                commonPrefix = commonPrefix.substring(0, commonPrefix.length() - 1);
            }
        }
        return commonPrefix.replaceFirst("[-_.]?\\d*$", "");
    }

    private static String siteFromTag(ServerConf server, String prefix) {
        List<String> values = server.settings().list("server_tags").stream()
                .map(Object::toString)
                .filter(t -> t.startsWith(prefix))
                .distinct()
                .toList();
        return values.size() == 1 ? toSiteName(values.get(0).substring(prefix.length())) : UNTAGGED;
    }

    private static String toSiteName(String text) {
        String name = text.replaceAll("[^A-Za-z0-9_-]", "_").replaceFirst("^-+", "_");
        return name.isEmpty() ? DEFAULT_SITE : name.substring(0, Math.min(MAX_NAME_LENGTH, name.length()));
    }
}
