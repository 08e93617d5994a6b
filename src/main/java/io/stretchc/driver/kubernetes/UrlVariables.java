package io.stretchc.driver.kubernetes;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.PeerUrls;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.LinkCredentials;
import io.stretchc.compiler.resolve.RouteVariables;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.LinkVariables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The URLs with passwords that the servers of one site connect to: their {@link PeerUrls}, and those of the link between
 * mirrored sites. A compiled configuration reads them from variables. A container cannot get new variables while it waits
 * or runs, so the file in the Secret has their values instead, with the name of each variable as a comment. The digest of
 * the configuration is the same either way.
 */
final class UrlVariables {
    private static final Pattern LINE = Pattern.compile("(?m)^( +(?:urls|routes): )(?:\\[.*\\] # )?\\$(\\w+)$");
    private static final Pattern PASSWORD = Pattern.compile("(nats(?:-leaf|-route)?://[^:@\\s]+:)[^@\\s]+@");

    private final ClusterModel cluster;
    private final List<CompiledServer> servers;
    private final List<PeerUrls> peers;
    private final Map<String, String> passwords;
    private final Map<String, String> secret = new TreeMap<>();
    private final Map<String, String> urlsByVariable;

    /** The routes of an intermediate configuration, which differ from server to server. */
    private final Map<String, String> intermediateUrlsByInstance = new TreeMap<>();

    /** Derives the URLs of the link from the password among these variables. Without it, there are none. */
    UrlVariables(ClusterModel cluster, List<CompiledServer> servers, Map<String, String> variables) {
        this.cluster = cluster;
        this.servers = servers;
        this.peers = servers.stream()
                .filter(server -> !server.definesVariables())
                .flatMap(server -> PeerUrls.of(cluster, server.model()).stream())
                .filter(urls -> !RouteVariables.isIntermediate(urls.variable()))
                .distinct()
                .toList();
        this.passwords = new TreeMap<>(variables);
        passwords
                .keySet()
                .retainAll(Stream.concat(links().map(link -> link.password().variable()), previousPasswordVariables())
                        .toList());
        this.urlsByVariable = LinkVariables.derive(cluster, passwords);
    }

    private Stream<LinkCredentials> links() {
        return cluster.remotes().stream().flatMap(remote -> Stream.ofNullable(remote.link()));
    }

    private Stream<String> previousPasswordVariables() {
        return cluster.memberClusters().stream()
                .flatMap(member -> Stream.ofNullable(member.previousCredentials()))
                .flatMap(previous -> Stream.of(previous.variableOfDriver(), previous.passwordVariable()));
    }

    private Optional<PeerUrls> findIntermediate(CompiledServer server) {
        return PeerUrls.of(cluster, server.model()).stream()
                .filter(urls -> RouteVariables.isIntermediate(urls.variable()))
                .findFirst();
    }

    /** Returns whether any server reads URLs from a variable. */
    boolean areNeeded() {
        return links().findAny().isPresent()
                || !peers.isEmpty()
                || servers.stream().anyMatch(server -> findIntermediate(server).isPresent());
    }

    /** Returns whether a pod need not have this variable. */
    boolean hasVariable(String name) {
        return urlsByVariable.containsKey(name)
                || (RouteVariables.isIntermediate(name) && !intermediateUrlsByInstance.isEmpty())
                || links().anyMatch(link -> link.urlsVariable().equals(name));
    }

    /**
     * Returns the URLs with the passwords of the Secret of variables, as far as it has them. Routes and gateways are derived
     * only where the pods cannot have the variable itself: the value of a running release stays in use.
     */
    UrlVariables withSecret(Map<String, String> content, List<PodTemplate> releases) {
        var merged = new TreeMap<>(passwords);
        merged.putAll(content);
        var result = new UrlVariables(cluster, servers, merged);
        result.secret.putAll(content);
        for (PeerUrls urls : peers) {
            if (!content.containsKey(urls.variable())
                    && releases.stream().noneMatch(release -> release.mayDefine(urls.variable()))) {
                urls.findValue(content::get)
                        .ifPresent(value -> result.urlsByVariable.putIfAbsent(urls.variable(), value));
            }
        }
        for (CompiledServer server : servers) {
            findIntermediate(server)
                    .flatMap(urls -> urls.findValue(name ->
                            urls.passwordVariable().equals(Optional.of(name)) ? content.get(name) : merged.get(name)))
                    .ifPresent(value -> result.intermediateUrlsByInstance.put(
                            server.location().instance(), value));
        }
        return result;
    }

    /** Writes the URLs into a compiled or installed configuration. Those that are no longer declared stay. */
    String addTo(String configuration, ServerLocation server) {
        return LINE.matcher(configuration).replaceAll(line -> Matcher.quoteReplacement(withUrls(line, server)));
    }

    private String withUrls(MatchResult line, ServerLocation server) {
        String variable = line.group(2);
        String urls = RouteVariables.isIntermediate(variable)
                ? intermediateUrlsByInstance.get(server.instance())
                : urlsByVariable.get(variable);
        if (urls != null) {
            return line.group(1) + urls + " # $" + variable;
        }
        boolean isLeftToPod = peers.stream().anyMatch(peer -> peer.variable().equals(variable));
        return isLeftToPod ? line.group(1) + "$" + variable : line.group();
    }

    /** Returns the variables for which an installed configuration has other URLs. */
    List<String> findOutdated(String configuration, ServerLocation server) {
        return LINE.matcher(configuration)
                .results()
                .filter(line -> !RouteVariables.isIntermediate(line.group(2)))
                .filter(line -> !withUrls(line, server).equals(line.group()))
                .map(line -> line.group(2))
                .toList();
    }

    /** Returns whether an installed configuration has the derived URLs of a variable, and so was written with its password. */
    boolean hasDerived(String configuration, String variable) {
        return urlsByVariable.containsKey(variable)
                && configuration.contains(urlsByVariable.get(variable) + " # $" + variable);
    }

    /** Returns the value of a variable in the Secret of variables; empty if that has none. */
    Optional<String> findInSecret(String variable) {
        return Optional.ofNullable(secret.get(variable));
    }

    /** Returns an installed configuration as it was compiled, without the password. */
    static String removeFrom(String configuration) {
        return LINE.matcher(configuration).replaceAll("$1\\$$2");
    }

    /** Hides the password in the output of nats-server. A URL has it in another encoding than its variable. */
    static String redact(String output) {
        return PASSWORD.matcher(output).replaceAll("$1***@");
    }
}
