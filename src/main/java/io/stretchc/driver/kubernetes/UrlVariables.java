package io.stretchc.driver.kubernetes;

import io.stretchc.compiler.compile.PeerUrls;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.LinkCredentials;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.LinkVariables;
import java.util.List;
import java.util.Map;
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
    private final Map<String, String> urlsByVariable;

    /** Derives the URLs of the link from the password among these variables. Without it, there are none. */
    UrlVariables(ClusterModel cluster, List<CompiledServer> servers, Map<String, String> variables) {
        this.cluster = cluster;
        this.servers = servers;
        this.peers = servers.stream()
                .filter(server -> !server.definesVariables())
                .flatMap(server -> PeerUrls.of(cluster, server.model()).stream())
                .distinct()
                .toList();
        this.passwords = new TreeMap<>(variables);
        passwords
                .keySet()
                .retainAll(links().map(link -> link.password().variable()).toList());
        this.urlsByVariable = LinkVariables.derive(cluster, passwords);
    }

    private Stream<LinkCredentials> links() {
        return cluster.remotes().stream().flatMap(remote -> Stream.ofNullable(remote.link()));
    }

    /** Returns whether any server reads URLs from a variable. */
    boolean areNeeded() {
        return links().findAny().isPresent() || !peers.isEmpty();
    }

    /** Returns whether a pod need not have this variable. */
    boolean hasVariable(String name) {
        return urlsByVariable.containsKey(name)
                || links().anyMatch(link -> link.urlsVariable().equals(name));
    }

    /**
     * Returns the URLs with the passwords of the Secret of variables, as far as it has them. Routes and gateways are derived
     * only where the pods cannot have the variable itself: the value of a running release stays in use.
     */
    UrlVariables withSecret(Map<String, String> secret, List<PodTemplate> releases) {
        var merged = new TreeMap<>(passwords);
        merged.putAll(secret);
        var result = new UrlVariables(cluster, servers, merged);
        for (PeerUrls urls : peers) {
            if (!secret.containsKey(urls.variable())
                    && releases.stream().noneMatch(release -> release.mayDefine(urls.variable()))) {
                urls.findValue(secret::get)
                        .ifPresent(value -> result.urlsByVariable.putIfAbsent(urls.variable(), value));
            }
        }
        return result;
    }

    /** Writes the URLs into a compiled or installed configuration. Those that are no longer declared stay. */
    String addTo(String configuration) {
        return LINE.matcher(configuration).replaceAll(line -> Matcher.quoteReplacement(withUrls(line)));
    }

    private String withUrls(MatchResult line) {
        String variable = line.group(2);
        String urls = urlsByVariable.get(variable);
        if (urls != null) {
            return line.group(1) + urls + " # $" + variable;
        }
        boolean isLeftToPod = peers.stream().anyMatch(peer -> peer.variable().equals(variable));
        return isLeftToPod ? line.group(1) + "$" + variable : line.group();
    }

    /** Returns the variables for which an installed configuration has other URLs. */
    List<String> findOutdated(String configuration) {
        return LINE.matcher(configuration)
                .results()
                .filter(line -> !withUrls(line).equals(line.group()))
                .map(line -> line.group(2))
                .toList();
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
