package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Starts servers from compiled files, reloads them with other accounts, and records what clients observe. */
record ReloadExperiments(String version, Layout layout, Path home) {
    private static final int PORT = 21200;
    private static final int FAR_PORT = PORT + 1;
    private static final int LEAF_LISTENER_PORT = PORT + 20;
    private static final Map<String, String> ENVIRONMENT =
            Map.of("PROBE_PASSWORD", ProbeClient.PASSWORD, "OTHER_PASSWORD", "other-password");

    /** Where the near user of a {@link TrafficProbe} connects. */
    enum Layout {
        /** To the only server. */
        STANDALONE,
        /** To another server of a cluster of three. */
        CLUSTER,
        /** To a leaf node, which logs in to the only server as that user, and is not reloaded. */
        LEAF_NODE
    }

    /** A reload from one of the {@link AccountVariants} to another. */
    record Experiment(String before, String after) {
        boolean isChange() {
            return !before.equals(after);
        }
    }

    /** What clients observe after the start, and after the reload on their old and on new connections. */
    record Outcome(Set<String> started, Set<String> kept, Set<String> reconnected) {}

    /** Runs experiments side by side, each in accounts of its own, with one reload of each server. */
    Map<Experiment, Outcome> run(List<Experiment> experiments) throws Exception {
        Path directory = Files.createTempDirectory(home, "servers");
        int nearPort = layout == Layout.STANDALONE ? FAR_PORT : PORT + 2;
        List<TrafficProbe> probes = IntStream.rangeClosed(1, experiments.size())
                .mapToObj(number -> new TrafficProbe(number, nearPort, FAR_PORT))
                .toList();
        write(directory, experiments.stream().map(Experiment::before).toList());
        try (RealCluster servers =
                        RealCluster.boot(Binaries.of(version), directory.resolve("C"), directory, ENVIRONMENT);
                var route = new TrafficProbe(0, nearPort, FAR_PORT)) {
            // The near user's server reloads before the far one's, and tells it of accounts that it does not know yet.
            List<String> reloaded =
                    servers.names().stream().sorted(Comparator.reverseOrder()).toList();
            awaitLog(servers, reloaded, "Server is ready");
            connect(servers, directory, experiments.size());
            List<Set<String>> started = observe(probes, route);

            write(directory, experiments.stream().map(Experiment::after).toList());
            for (String server : reloaded) {
                servers.reload(server);
                awaitLog(servers, List.of(server), "Reloaded server configuration");
                if (layout == Layout.CLUSTER) {
                    route.settle(route);
                }
            }
            List<Set<String>> kept = observe(probes, route);
            disconnect(probes);
            List<Set<String>> reconnected = observe(probes, route);

            var outcomes = new LinkedHashMap<Experiment, Outcome>();
            for (int i = 0; i < experiments.size(); i++) {
                outcomes.put(experiments.get(i), new Outcome(started.get(i), kept.get(i), reconnected.get(i)));
            }
            return outcomes;
        } finally {
            disconnect(probes);
        }
    }

    /** Returns the configuration of a server with this variant. */
    ConfBlock configuration(String variant) {
        Map<String, String> files = compile(List.of(variant));
        return SettingChanges.read(
                Objects.requireNonNull(files.get("C/servers/n1.conf")),
                Objects.requireNonNull(files.get("C/accounts.conf")));
    }

    private void connect(RealCluster servers, Path directory, int experiments) throws IOException {
        if (layout == Layout.CLUSTER) {
            try (SystemView view = SystemView.connect(RealCluster.clientOptions("nats://127.0.0.1:" + FAR_PORT)
                    .userInfo("sys", ProbeClient.PASSWORD)
                    .build())) {
                servers.awaitMetaGroup(view, servers.names());
            }
        } else if (layout == Layout.LEAF_NODE) {
            Files.writeString(directory.resolve("C/leaf.conf"), leafConfiguration(experiments));
            servers.start("leaf.conf");
            awaitLog(servers, List.of("leaf"), "Server is ready");
        }
    }

    private static String leafConfiguration(int experiments) {
        var accounts = new StringBuilder();
        var remotes = new StringBuilder();
        for (int number = 1; number <= experiments; number++) {
            accounts.append("L%s { users: [{ user: near%s, password: $PROBE_PASSWORD }] }\n".formatted(number, number));
            remotes.append("{ account: L%s, url: \"nats://near%s:%s@127.0.0.1:%s\" }\n"
                    .formatted(number, number, ProbeClient.PASSWORD, LEAF_LISTENER_PORT));
        }
        return "listen: \"127.0.0.1:%s\"\naccounts {\n%s}\nleafnodes { remotes: [\n%s] }\n"
                .formatted(PORT + 2, accounts, remotes);
    }

    private List<Set<String>> observe(List<TrafficProbe> probes, TrafficProbe route) throws IOException {
        var observations = new ArrayList<Set<String>>();
        for (TrafficProbe probe : probes) {
            SortedSet<String> events = probe.observe(
                    switch (layout) {
                        case STANDALONE -> null;
                        case CLUSTER -> route;
                        case LEAF_NODE -> probe;
                    });
            if (layout == Layout.CLUSTER) {
                events.add("JetStream: " + probe.askJetStream());
            }
            observations.add(events);
        }
        return observations;
    }

    private static void disconnect(List<TrafficProbe> probes) throws IOException {
        for (TrafficProbe probe : probes) {
            probe.close();
        }
    }

    private static void awaitLog(RealCluster servers, List<String> names, String text) {
        for (String name : names) {
            ProbeClient.poll()
                    .pollInterval(Duration.ofMillis(10))
                    .untilAsserted(() -> assertThat(servers.log(name)).contains(text));
        }
    }

    private void write(Path directory, List<String> variants) throws IOException {
        for (Map.Entry<String, String> file : compile(variants).entrySet()) {
            Path path = directory.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
    }

    private Map<String, String> compile(List<String> variants) {
        var accounts = new StringBuilder(variants.get(0).contains("system: true") ? "" : AccountVariants.SYSTEM);
        if (layout == Layout.CLUSTER) {
            accounts.append(AccountVariants.unrestricted().replace("#", "0"));
        }
        for (int i = 0; i < variants.size(); i++) {
            accounts.append(variants.get(i).replace("#", Integer.toString(i + 1)));
        }
        // With one route for all accounts, a marker in one account follows the messages of the others.
        boolean hasRoutePool = layout == Layout.CLUSTER && !version.startsWith("2.9.");
        return Topologies.compile(
                """
                format: 1
                cluster: { name: C, server_version: %s }
                defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "./{server}", extra: { %s } }
                sites: [{ name: main, servers: [%s] }]
                accounts:
                %s""".formatted(version, hasRoutePool ? "cluster: { pool_size: 1 }" : "", servers(), accounts));
    }

    private String servers() {
        return switch (layout) {
            case STANDALONE -> "{ name: n1, ports: { client: %s } }".formatted(FAR_PORT);
            case LEAF_NODE -> "{ name: n1, ports: { client: %s, leaf: %s } }".formatted(FAR_PORT, LEAF_LISTENER_PORT);
            case CLUSTER ->
                IntStream.rangeClosed(1, 3)
                        .mapToObj(i -> "{ name: n%s, ports: { client: %s, cluster: %s } }"
                                .formatted(i, PORT + i, PORT + 10 + i))
                        .collect(Collectors.joining(", "));
        };
    }
}
