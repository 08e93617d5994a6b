package io.stretchc.real;

import io.stretchc.Topologies;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.real.ChangeProbes.Edit;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.SettingKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Creates the configurations of a {@link ProbedCluster}: compiled ones, with the edits of {@link ChangeProbes}. */
final class ProbedConfigurations {
    static final List<Integer> NEAR = List.of(1, 2, 3);

    /** The servers of a second cluster, which take only the edits of gateways. */
    static final List<Integer> FAR = List.of(4, 5);

    private static final int FIRST_PORT = 27000 + 300 * Integer.getInteger("fork.number", 0);
    private static final Pattern PLACEHOLDER = Pattern.compile("<([a-z]+) ?(\\w*) ?([^>]*)>");
    private static final int CLIENT_PORTS = 0;
    private static final int ROUTE_PORTS = 1;

    private final Map<Integer, ConfBlock> compiled = new TreeMap<>();
    private final Set<String> unsupported;
    private final Path certificates;
    private final Map<String, String> fingerprints;

    ProbedConfigurations(ServerVersion version, Path certificates, Map<String, String> fingerprints) {
        this.certificates = certificates;
        this.fingerprints = fingerprints;
        unsupported = SettingKey.all(KnownVersions.newest());
        unsupported.removeAll(SettingKey.all(version));
        compile(NEAR, version);
        compile(FAR, version);
    }

    private void compile(List<Integer> servers, ServerVersion version) {
        String cluster = clusterOf(servers.get(0));
        String declared = servers.stream()
                .map(n -> "{ name: n%s, ports: { client: %s, cluster: %s } }"
                        .formatted(n, port(CLIENT_PORTS, n), port(ROUTE_PORTS, n)))
                .collect(Collectors.joining(", "));
        Map<String, String> files = Topologies.compile("""
                format: 1
                cluster: { name: %s, server_version: %s }
                defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: ./store, limits: { max_memory_store: 64MB, max_file_store: 1GB } }
                sites: [{ name: main, servers: [%s] }]
                accounts:
                  - { name: SYS, system: true, users: [{ user: sys, password: { env: PASSWORD } }] }
                  - { name: APP, users: [{ user: CN=app, password: { env: PASSWORD } }] }
                """.formatted(cluster, version, declared));
        String accounts = Objects.requireNonNull(files.get(cluster + "/accounts.conf"))
                .replace("$PASSWORD", ProbeClient.PASSWORD);
        for (int server : servers) {
            String text = Objects.requireNonNull(files.get(cluster + "/servers/n" + server + ".conf"));
            compiled.put(server, SettingChanges.read(text, accounts));
        }
    }

    /** Returns the configuration of each server. Settings that the version does not have are left out. */
    SortedMap<Integer, ConfBlock> with(List<Edit> edits, List<Integer> servers) {
        var configurations = new TreeMap<Integer, ConfBlock>();
        for (int server : servers) {
            ConfBlock configuration = Objects.requireNonNull(compiled.get(server));
            for (Edit edit : edits) {
                if (NEAR.contains(server) || edit.path().startsWith("gateway")) {
                    configuration = edit.applyTo(configuration, text -> fillIn(text, server));
                }
            }
            configurations.put(server, (ConfBlock) withoutUnsupported(configuration, SettingKey.ROOT));
        }
        return configurations;
    }

    private Object withoutUnsupported(Object value, SettingKey key) {
        if (value instanceof List<?> list && key.item().isPresent()) {
            return list.stream()
                    .map(item -> withoutUnsupported(item, key.item().orElseThrow()))
                    .toList();
        }
        if (!(value instanceof ConfBlock block)) {
            return value;
        }
        var supported = new ConfBlock();
        block.forEach((name, inner) -> {
            if (!unsupported.contains(key.child(name).path())) {
                supported.put(name, withoutUnsupported(inner, key.child(name)));
            }
        });
        return supported;
    }

    /** Replaces the placeholders that {@code change-probes.txt} describes. */
    String fillIn(String text, int server) {
        return PLACEHOLDER.matcher(text).replaceAll(found -> Matcher.quoteReplacement(valueOf(found, server)));
    }

    private String valueOf(MatchResult placeholder, int server) {
        List<Integer> own = NEAR.contains(server) ? NEAR : FAR;
        List<Integer> others = NEAR.contains(server) ? FAR : NEAR;
        String argument = placeholder.group(2);
        return switch (placeholder.group(1)) {
            case "n" -> String.valueOf(server);
            case "port" -> String.valueOf(port(Integer.parseInt(argument), server));
            case "seed" -> String.valueOf(port(ROUTE_PORTS, Integer.parseInt(argument)));
            case "tls" -> certificates.toString();
            case "pin" -> Objects.requireNonNull(fingerprints.get(argument));
            case "cluster" -> clusterOf(server);
            case "other" -> clusterOf(others.get(0));
            case "routes" -> urls(own, Integer.parseInt(argument), placeholder.group(3));
            case "gateways" -> urls(others, Integer.parseInt(argument), placeholder.group(3));
            default -> throw new IllegalArgumentException(placeholder.group());
        };
    }

    private static String urls(List<Integer> servers, int ports, String credentials) {
        return servers.stream()
                .map(server -> "\"nats://" + credentials + "127.0.0.1:" + port(ports, server) + "\"")
                .collect(Collectors.joining(", ", "[", "]"));
    }

    static String clusterOf(int server) {
        return NEAR.contains(server) ? "C" : "D";
    }

    private static int port(int series, int server) {
        return FIRST_PORT + 10 * series + server;
    }
}
