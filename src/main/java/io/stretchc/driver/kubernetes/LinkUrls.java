package io.stretchc.driver.kubernetes;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.LinkCredentials;
import io.stretchc.driver.LinkVariables;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The URLs of the link between mirrored sites, which contain its password. A compiled configuration reads them from
 * variables. A container cannot get new variables while it waits or runs, so the file in the Secret has their values
 * instead, with the name of each variable as a comment. The digest of the configuration is the same either way.
 */
final class LinkUrls {
    private static final Pattern LINE = Pattern.compile("(?m)^( +urls: )(?:\\[.*\\] # )?\\$(\\w+)$");
    private static final Pattern PASSWORD = Pattern.compile("(nats-leaf://[^:@\\s]+:)[^@\\s]+@");

    private final ClusterModel cluster;
    private final Map<String, String> passwords;
    private final Map<String, String> urlsByVariable;

    /** Derives the URLs from the password among these variables. Without it, there are none. */
    LinkUrls(ClusterModel cluster, Map<String, String> variables) {
        this.cluster = cluster;
        this.passwords = new TreeMap<>(variables);
        passwords
                .keySet()
                .retainAll(links().map(link -> link.password().variable()).toList());
        this.urlsByVariable = LinkVariables.derive(cluster, passwords);
    }

    private Stream<LinkCredentials> links() {
        return cluster.remotes().stream().flatMap(remote -> Stream.ofNullable(remote.link()));
    }

    /** Returns whether this is the site that connects to the other one. */
    boolean areNeeded() {
        return links().findAny().isPresent();
    }

    boolean hasVariable(String name) {
        return links().anyMatch(link -> link.urlsVariable().equals(name));
    }

    /** Returns the URLs with the password of these variables, if they have it. */
    LinkUrls preferring(Map<String, String> variables) {
        var merged = new TreeMap<>(passwords);
        merged.putAll(variables);
        return new LinkUrls(cluster, merged);
    }

    /** Writes the URLs into a compiled or installed configuration. Those of a link that is no longer declared stay. */
    String addTo(String configuration) {
        return LINE.matcher(configuration).replaceAll(line -> Matcher.quoteReplacement(withUrls(line)));
    }

    private String withUrls(MatchResult line) {
        String urls = urlsByVariable.get(line.group(2));
        return urls == null ? line.group() : line.group(1) + urls + " # $" + line.group(2);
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
