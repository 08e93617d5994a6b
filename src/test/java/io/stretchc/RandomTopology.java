package io.stretchc;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A valid topology generated from a seed. Every password is the environment variable {@link #PASSWORD}. */
public record RandomTopology(String text, String version, List<String> sites, List<String> servers) {
    public static final String PASSWORD = "NATS_PASSWORD";

    private static final String LEAF_NKEY = "UB2WJWRFNOWPA2UG5ENFWJGMUSNVY3X63FMTNMFZWOTCZS2UALBIBBS4";

    /** Generates a topology with remote hosts and any feature or version, for commands that need no servers. */
    public static RandomTopology anywhere(long seed) {
        var writer = new Writer(seed, Hosts.MANY, 4000);
        return writer.write(writer.pick("2.9.25", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.11", "2.15.4"));
    }

    /** Generates a topology that runs on 40 loopback ports, without certificates or leaf clusters. */
    public static RandomTopology onLoopback(long seed, String version, int firstPort) {
        return new Writer(seed, Hosts.LOOPBACK, firstPort).write(version);
    }

    private enum Hosts {
        LOOPBACK,
        MANY
    }

    private static final class Writer {
        private final Random random;
        private final Hosts hosts;
        private final StringBuilder text = new StringBuilder();
        private final List<String> servers = new ArrayList<>();
        private final String namePattern;
        private final String hostPattern;
        private final boolean ownPorts;
        private final boolean leafs;
        private int nextPort;
        private int nextHost = 10;

        Writer(long seed, Hosts hosts, int firstPort) {
            this.random = new Random(seed * 0x9E3779B97F4A7C15L); // neighbouring seeds begin alike
            this.hosts = hosts;
            this.nextPort = firstPort;
            namePattern = pick("%s-%d", "nats-%s-%d", "%s_%d", "%s%d");
            hostPattern =
                    hosts == Hosts.LOOPBACK ? "127.0.0.1" : pick("10.0.0.N", "hN.example", "NAME.nats.svc", "fd00::N");
            ownPorts = hosts == Hosts.LOOPBACK || chance(25);
            leafs = hosts == Hosts.MANY && chance(30);
        }

        RandomTopology write(String version) {
            List<Integer> sizes = hosts == Hosts.LOOPBACK
                    ? pick(List.of(3), List.of(2, 1), List.of(1, 1, 1), List.of(2, 2))
                    : pick(List.of(1), List.of(3), List.of(2, 1), List.of(3, 3), List.of(2, 2, 1), List.of(4, 1, 2));
            List<String> sites = List.of("fra", "us-east", "Paris").subList(0, sizes.size());
            line("format: 1");
            line("cluster: { name: " + pick("C", "prod-1", "Big_One") + ", server_version: " + version
                    + maybe(", domain: hub") + " }");
            defaults();
            line("sites:");
            for (int site = 0; site < sites.size(); site++) {
                site(sites, site, sizes.get(site));
            }
            accounts("");
            streams();
            if (hosts == Hosts.MANY) {
                tls();
            }
            if (leafs) {
                leafCluster(version);
            }
            return new RandomTopology(text.toString(), version, sites, List.copyOf(servers));
        }

        private void defaults() {
            line("defaults:");
            line("  store_dir: "
                    + (hosts == Hosts.LOOPBACK
                            ? "./data/{server}"
                            : pick("./{server}", "/data", "/data/{site}/{server}")));
            line("  limits: { max_payload: 2MB" + maybe(", max_file_store: 1GB") + " }");
            line("  advertise: " + chance(40));
            line("  extra: { "
                    + pick("", "ping_interval: 30s", "debug: false, jetstream: { max_outstanding_catchup: 32MB }")
                    + " }");
            if (leafs) {
                line("  ports: { leaf: 7422" + maybe(", monitor: 8222") + maybe(", websocket: 8080") + " }");
            }
        }

        private void site(List<String> sites, int index, int size) {
            String site = sites.get(index);
            line("  - name: " + site);
            line("    preferred_leader: " + (index == 0 && chance(50)));
            if (chance(60)) {
                line("    dc: " + site);
            }
            line("    servers:");
            int first = pick(0, 0, 1);
            for (int number = first; number < first + size; number++) {
                String name = namePattern.formatted(site, number);
                servers.add(name);
                line("      - { name: " + name + ", " + address(name) + maybe(", tags: [ssd]") + " }");
            }
            if (index > 0 && chance(30)) {
                line("    arbiters: [{ name: " + site + "-arbiter, " + address(site + "-arbiter") + " }]");
            }
            if (index == 1 && chance(30)) {
                line("    stand_ins: [{ for: " + servers.get(0) + ", " + address("standby") + " }]");
            }
            if (sites.size() > 1 && chance(30)) {
                line("    replacements: 1");
            }
        }

        private String address(String name) {
            String host =
                    hostPattern.replace("NAME", name.replace('_', '-')).replaceFirst("(?<=[.h:])N", "" + nextHost++);
            String listen = hosts == Hosts.LOOPBACK ? host : pick(host, host, "0.0.0.0", "::");
            String ports = ownPorts ? ", ports: { client: " + nextPort++ + ", cluster: " + nextPort++ + " }" : "";
            return "host: \"" + host + "\", listen: \"" + listen + "\"" + ports;
        }

        private void accounts(String indent) {
            String leafUser = leafs && indent.isEmpty() ? ", { nkey: " + LEAF_NKEY + " }" : "";
            line(indent + "accounts:");
            line(indent + "  - { name: SYS, system: true, users: [" + user("sys", indent) + "] }");
            line(indent + "  - { name: APP, users: [" + user("app", indent) + leafUser + "] }");
            if (chance(50)) {
                line(indent + "  - { name: other-team, users: [" + user("other", indent) + "] }");
            }
        }

        private String user(String name, String indent) {
            String context = name + (indent.isEmpty() ? "" : "-leaf");
            return "{ user: " + name + ", password: { env: " + PASSWORD + " }, context: { name: " + context + " } }";
        }

        private void streams() {
            line("streams:");
            for (int stream = random.nextInt(3); stream >= 0; stream--) {
                int replicas = servers.size() < 3 ? 1 : pick(1, 3, 3);
                line("  - { name: S" + stream + ", account: APP, subjects: [\"s" + stream + ".>\"], replicas: "
                        + replicas
                        + maybe(", max_age: 1h") + maybe(", max_bytes: 1MB") + maybe(", retention: interest")
                        + maybe(", discard: new") + " }");
            }
        }

        private void tls() {
            String files = pick("/certs/tls", "/certs/{server}/tls", "{server}");
            String block = "{ cert_file: \"" + files + ".crt\", key_file: \"" + files + ".key\", ca_file: ca.crt }";
            if (chance(50)) {
                line("tls: { client: " + block + maybe(", cluster: " + block) + " }");
            }
        }

        private void leafCluster(String version) {
            line("leaf_clusters:");
            line("  - name: EDGE");
            line("    domain: edge");
            line("    remotes: [{ account: APP" + (version.startsWith("2.9.") ? "" : ", nkey_file: edge.nk") + " }]");
            line("    servers:");
            for (int number = pick(0, 2); number >= 0; number--) {
                line("      - { name: edge-" + number + ", " + address("edge-" + number) + " }");
            }
            accounts("    ");
        }

        private void line(String line) {
            text.append(line).append('\n');
        }

        private boolean chance(int percent) {
            return random.nextInt(100) < percent;
        }

        private String maybe(String part) {
            return chance(50) ? part : "";
        }

        @SafeVarargs
        private <T> T pick(T... choices) {
            return choices[random.nextInt(choices.length)];
        }
    }
}
