package io.stretchc.real;

import static io.stretchc.real.ReloadTableFile.VERSIONS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.Topologies;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ReloadTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes each setting of a running nats-server and reloads it, on each version. The results are the table on which
 * {@code diff} relies; {@code -Dgolden=write} rewrites it, and {@code -Dreload.version=V} selects one version. {@link
 * AccountReloadIT} measures the settings of accounts.
 */
@Tag("long")
@Tag("settings")
final class ReloadTableIT {
    private static final Map<String, String> ENVIRONMENT =
            Map.of("ADMIN_PASSWORD", "admin-secret", "APP_PASSWORD", "app-secret");

    private static final Pattern RELOAD_RESULT =
            Pattern.compile("Reloaded server configuration|Failed to reload server configuration: (.*)");

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /**
     * Alternative texts for one place in a configuration.
     *
     * @param server the server whose configuration or accounts change
     * @param section the text after which the place is
     * @param forms the alternatives, of which the compiled file has the first
     */
    private record SettingLocation(String server, ConfigPart part, String section, List<String> forms) {
        String substitute(String text, String form) {
            int from = text.indexOf(section);
            int at = text.indexOf(forms.get(0), from);
            assertThat(from).as(section).isNotNegative();
            assertThat(at).as("%s after %s", forms.get(0), section).isNotNegative();
            return text.substring(0, at)
                    + form
                    + text.substring(at + forms.get(0).length());
        }
    }

    /**
     * One change, with the server file and the accounts file before and after it.
     *
     * @param compiled whether the files before the change are the compiler's, which every version must accept
     */
    private record Change(String server, boolean compiled, List<String> before, List<String> after) {}

    private final Map<String, String> files = Topologies.compile(Topologies.resource("reload/all.yaml"));

    @Test
    void theReloadTableMatchesWhatRunningServersDo(@TempDir Path home) throws Exception {
        createCertificates(home);
        Map<String, Change> changes = changes();
        var answers = new TreeMap<String, List<String>>();
        changes.keySet().forEach(k -> answers.put(k, new ArrayList<>()));
        List<String> versions = ReloadTableFile.selectedVersions();
        for (String version : versions) {
            try (var asked = new ReloadedServer(Binaries.of(version), home)) {
                for (Map.Entry<String, Change> change : changes.entrySet()) {
                    answers.getOrDefault(change.getKey(), List.of()).add(asked.reload(change.getValue()));
                }
            }
        }

        new ReloadTableFile().assertServerRows(versions, answers);
    }

    /**
     * From 2.15 on, {@code nats-server -t --test_reload} predicts the result without a running server. It exits with 3
     * if a restart is needed.
     */
    @Test
    void theReloadTableMatchesWhatTestReloadPredicts(@TempDir Path home) throws Exception {
        createCertificates(home);
        String version = VERSIONS.get(VERSIONS.size() - 1);
        var mismatches = new ArrayList<String>();
        for (Map.Entry<String, Change> change : changes().entrySet()) {
            String[] key = change.getKey().split(" ", 2);
            boolean reloads = ReloadTable.parse(Files.readString(ReloadTableFile.PATH))
                    .verdict(key[0], key[1], ServerVersion.parse(version).orElseThrow())
                    .isReloadable();
            String server = "servers/" + change.getValue().server + ".conf";
            writeConfigs(home.resolve("before"), change.getValue().server, change.getValue().before);
            writeConfigs(home.resolve("after"), change.getValue().server, change.getValue().after);
            var program = new ProcessBuilder(
                            Binaries.of(version).toString(),
                            "-c",
                            "before/" + server,
                            "-t",
                            "--test_reload",
                            "after/" + server)
                    .directory(home.toFile())
                    .redirectErrorStream(true);
            program.environment().putAll(ENVIRONMENT);
            Process asked = program.start();
            String output = new String(asked.getInputStream().readAllBytes(), UTF_8);
            if ((asked.waitFor() == 0) != reloads) {
                mismatches.add(change.getKey() + ": " + output.strip());
            }
        }

        assertThat(mismatches).isEmpty();
    }

    private static void createCertificates(Path home) throws Exception {
        Certificates.createAuthority(home.resolve("tls")).issue("a");
        Files.copy(home.resolve("tls/a.crt"), home.resolve("tls/b.crt"));
        Files.copy(home.resolve("tls/a.key"), home.resolve("tls/b.key"));
        Files.copy(home.resolve("tls/ca.crt"), home.resolve("tls/cb.crt"));
    }

    private static void writeConfigs(Path home, String server, List<String> texts) throws IOException {
        Files.createDirectories(home.resolve("servers"));
        Files.writeString(home.resolve("servers/" + server + ".conf"), texts.get(0));
        Files.writeString(home.resolve("accounts.conf"), texts.get(1));
    }

    private String compiledFile(String file) {
        return Objects.requireNonNull(files.get(file), file);
    }

    /** Returns one change for each setting and kind of change. */
    private Map<String, Change> changes() {
        var changes = new TreeMap<String, Change>();
        for (SettingLocation location : locations()) {
            for (String from : location.forms) {
                for (String to : location.forms) {
                    if (!from.equals(to)) {
                        var change = new Change(
                                location.server,
                                from.equals(location.forms.get(0)),
                                filesWith(location, from),
                                filesWith(location, to));
                        List<SettingChange> found = SettingChanges.between(
                                SettingChanges.read(change.before.get(0), change.before.get(1)),
                                SettingChanges.read(change.after.get(0), change.after.get(1)));
                        // A websocket listener without TLS also needs no_tls.
                        assertThat(found).as("%s -> %s", from, to).hasSize((from + to).contains("no_tls") ? 2 : 1);
                        found.forEach(f ->
                                changes.putIfAbsent(f.kind() + " " + f.how().word(), change));
                    }
                }
            }
        }
        return changes;
    }

    private List<String> filesWith(SettingLocation location, String form) {
        String directory = location.server.startsWith("e") ? "ALL/leafs/EDGE/" : "ALL/";
        String server = compiledFile(directory + "servers/" + location.server + ".conf");
        String accounts = compiledFile(directory + "accounts.conf");
        return location.part == ConfigPart.ACCOUNTS
                ? List.of(server, location.substitute(accounts, form))
                : List.of(location.substitute(server, form), accounts);
    }

    private List<SettingLocation> locations() {
        var all = new ArrayList<SettingLocation>();
        all.add(inServerFile("", "server_name: \"a_1\"\n", "server_name: \"a_9\"\n"));
        all.add(inServerFile("", "server_tags: [\"region:eu\"", "server_tags: [\"region:us\""));
        all.add(inServerFile("", "listen: \"127.0.0.1:21101\"\n", "listen: \"127.0.0.1:21109\"\n"));
        all.add(inServerFile(
                "", "client_advertise: \"127.0.0.1:21101\"\n", "client_advertise: \"localhost:21101\"\n", ""));
        all.add(inServerFile("", "http_port: 21103\n", "http_port: 21109\n", ""));
        all.add(inServerFile("", "http_base_path: \"/nats\"\n", "http_base_path: \"/other\"\n", ""));
        all.add(inServerFile("", "max_connections: 1000\n", "max_connections: 2000\n", ""));
        all.add(inServerFile("", "max_payload: 1048576\n", "max_payload: 2097152\n", ""));
        all.add(inServerFile("", "max_pending: 33554432\n", "max_pending: 67108864\n", ""));
        addTlsSettings(all, "\ntls {", "");
        addTlsSettings(all, "\ncluster {", "  ");
        addTlsSettings(all, "\nleafnodes {", "  ");
        addTlsSettings(all, "\ngateway {", "  ");
        addTlsSettings(all, "\nwebsocket {", "  ");
        // Uses a server without gateways, because their block repeats the cluster's name.
        all.add(new SettingLocation(
                "e_1", ConfigPart.SERVER, "\ncluster {", List.of("  name: \"EDGE\"\n", "  name: \"OTHER\"\n")));
        all.add(inServerFile("\ncluster {", "  listen: \"127.0.0.1:21102\"\n", "  listen: \"127.0.0.1:21109\"\n"));
        all.add(inServerFile(
                "\ncluster {", "  advertise: \"127.0.0.1:21102\"\n", "  advertise: \"localhost:21102\"\n", ""));
        all.add(inServerFile("\ncluster {", "    \"nats://127.0.0.1:21112\"\n", "    \"nats://127.0.0.1:21119\"\n"));
        all.add(inServerFile("\njetstream {", "  store_dir: \"./a_1\"\n", "  store_dir: \"./other\"\n"));
        all.add(inServerFile("\njetstream {", "  domain: \"hub\"\n", "  domain: \"other\"\n", ""));
        all.add(inServerFile("\njetstream {", "  unique_tag: \"unique:\"\n", "  unique_tag: \"region:\"\n"));
        all.add(inServerFile("\njetstream {", "  max_memory_store: 67108864\n", "  max_memory_store: 134217728\n", ""));
        all.add(inServerFile("\njetstream {", "  max_file_store: 268435456\n", "  max_file_store: 536870912\n", ""));
        all.add(inServerFile("\nleafnodes {", "  listen: \"127.0.0.1:21104\"\n", "  listen: \"127.0.0.1:21109\"\n"));
        all.add(inServerFile(
                "\nleafnodes {", "  advertise: \"127.0.0.1:21104\"\n", "  advertise: \"localhost:21104\"\n", ""));
        all.add(inServerFile("\nleafnodes {", "    account: \"APP\"\n", "    account: \"BILL\"\n"));
        all.add(inServerFile("\nleafnodes {", "  authorization {\n    account: \"APP\"\n  }\n", ""));
        all.add(inServerFile("\ngateway {", "  listen: \"127.0.0.1:21105\"\n", "  listen: \"127.0.0.1:21109\"\n"));
        all.add(inServerFile(
                "\ngateway {", "  advertise: \"127.0.0.1:21105\"\n", "  advertise: \"localhost:21105\"\n", ""));
        all.add(inServerFile(
                "\ngateway {", "  reject_unknown_cluster: true\n", "  reject_unknown_cluster: false\n", ""));
        all.add(inServerFile(
                "\ngateway {", "        \"nats://127.0.0.1:21125\"\n", "        \"nats://127.0.0.1:21129\"\n"));
        all.add(inServerFile(
                "\ngateway {",
                "  gateways: [\n",
                "  gateways: [\n    { name: \"THIRD\", urls: [\"nats://127.0.0.1:21128\"] }\n"));
        all.add(inServerFile("\nwebsocket {", "  listen: \"127.0.0.1:21106\"\n", "  listen: \"127.0.0.1:21109\"\n"));
        all.add(inServerFile(
                "\nwebsocket {", "  advertise: \"127.0.0.1:21106\"\n", "  advertise: \"localhost:21106\"\n", ""));
        for (String block : List.of("jetstream", "leafnodes", "gateway", "websocket")) {
            String text = extractBlock(compiledFile("ALL/servers/a_1.conf"), "\n" + block + " {", "");
            all.add(inServerFile("", text, ""));
        }
        all.add(inAccountsFile("", "system_account: \"SYS\"\n", "system_account: \"BILL\"\n", ""));
        all.add(inAccountsFile("", "no_auth_user: \"bill\"\n", "no_auth_user: \"edge\"\n", ""));
        addLeafRemotes(all);
        addExtraSettings(all);
        return all;
    }

    private void addTlsSettings(List<SettingLocation> all, String section, String indent) {
        String text = compiledFile("ALL/servers/a_1.conf");
        String tlsBlock = extractBlock(
                text.substring(text.indexOf(section) + (indent.isEmpty() ? 1 : 0)), indent + "tls {", indent);
        all.add(inServerFile(section, tlsBlock, section.contains("websocket") ? "  no_tls: true\n" : ""));
        String innerIndent = indent + "  ";
        all.add(inServerFile(
                section, innerIndent + "cert_file: \"tls/a.crt\"\n", innerIndent + "cert_file: \"tls/b.crt\"\n"));
        all.add(inServerFile(
                section, innerIndent + "key_file: \"tls/a.key\"\n", innerIndent + "key_file: \"tls/b.key\"\n"));
        all.add(inServerFile(
                section, innerIndent + "ca_file: \"tls/ca.crt\"\n", innerIndent + "ca_file: \"tls/cb.crt\"\n", ""));
        all.add(inServerFile(section, innerIndent + "timeout: 3\n", innerIndent + "timeout: 4\n", ""));
        if (!section.contains("cluster") && !section.contains("gateway")) {
            all.add(addedAfter(
                    section,
                    innerIndent + "timeout: 3\n",
                    innerIndent + "verify: true\n",
                    innerIndent + "verify: false\n"));
            all.add(addedAfter(
                    section,
                    innerIndent + "timeout: 3\n",
                    innerIndent + "handshake_first: true\n",
                    innerIndent + "handshake_first: false\n"));
        }
        if (indent.isEmpty() || section.contains("websocket")) {
            all.add(addedAfter(
                    section,
                    innerIndent + "timeout: 3\n",
                    innerIndent + "verify_and_map: true\n",
                    innerIndent + "verify_and_map: false\n"));
        }
    }

    /** Adds the remotes of a leaf cluster, whose URLs change with each server of the backbone. */
    private void addLeafRemotes(List<SettingLocation> all) {
        String section = "\nleafnodes {";
        String text = compiledFile("ALL/leafs/EDGE/servers/e_1.conf");
        int from = text.indexOf("  remotes: [\n");
        all.add(new SettingLocation(
                "e_1",
                ConfigPart.SERVER,
                section,
                List.of(text.substring(from, text.indexOf("\n  ]\n", from) + 5), "")));
        String url = "        \"nats-leaf://127.0.0.1:21114\"\n";
        all.add(new SettingLocation(
                "e_1", ConfigPart.SERVER, section, List.of(url, url.replace("21114", "21119"), "")));
        all.add(new SettingLocation(
                "e_1",
                ConfigPart.SERVER,
                section,
                List.of(
                        "  remotes: [\n",
                        "  remotes: [\n    { urls: [\"nats-leaf://127.0.0.1:21119\"], account: \"BILL\" }\n")));
        all.add(new SettingLocation(
                "e_1",
                ConfigPart.SERVER,
                section,
                List.of(
                        "      account: \"APP\"\n",
                        "      account: \"APP\"\n      tls { ca_file: \"tls/ca.crt\" }\n")));
    }

    /** Adds the settings that a topology can have under {@code extra}. */
    private static void addExtraSettings(List<SettingLocation> all) {
        String top = "max_pending: 33554432\n";
        for (String setting : List.of(
                "debug: true|false",
                "trace: true|false",
                "trace_verbose: true|false",
                "logtime: false|true",
                "log_file: \"a.log\"|\"b.log\"",
                "logfile_size_limit: 1000000|2000000",
                "max_control_line: 4096|8192",
                "max_subscriptions: 1000|2000",
                "max_traced_msg_len: 100|200",
                "ping_interval: \"20s\"|\"30s\"",
                "ping_max: 3|4",
                "write_deadline: \"5s\"|\"6s\"",
                "lame_duck_duration: \"30s\"|\"40s\"",
                "lame_duck_grace_period: \"5s\"|\"6s\"",
                "connect_error_reports: 10|20",
                "reconnect_error_reports: 10|20",
                "disable_sublist_cache: true|false",
                "no_fast_producer_stall: true|false",
                "pid_file: \"a.pid\"|\"b.pid\"",
                "prof_block_rate: 1|2",
                "server_metadata: { a: \"b\" }",
                "feature_flags: { js_raft_delete_range: false }",
                "mqtt: { listen: \"127.0.0.1:21107\", tls: { cert_file: \"tls/a.crt\", key_file: \"tls/a.key\" } }")) {
            all.add(addedAfter("", top, parseAlternatives(setting, "")));
        }
        addBlockSettings(
                all,
                "cluster",
                "  name: \"ALL\"\n",
                "no_advertise: true|false",
                "pool_size: 5|6",
                "compression: \"s2_fast\"|\"s2_best\"",
                "accounts: [\"APP\"]|[\"BILL\"]",
                "ping_interval: \"20s\"|\"30s\"",
                "connect_retries: 5|6");
        addBlockSettings(
                all,
                "jetstream",
                "  store_dir: \"./a_1\"\n",
                "sync_interval: \"always\"|\"10s\"",
                "strict: false|true",
                "max_outstanding_catchup: 67108864|134217728",
                "request_queue_limit: 5000|6000",
                "max_buffered_msgs: 5000|6000",
                "max_buffered_size: 67108864|134217728",
                "limits: { max_ack_pending: 1000 }",
                "meta_compact: 100|200");
        addBlockSettings(
                all,
                "leafnodes",
                "  advertise: \"127.0.0.1:21104\"\n",
                "no_advertise: true|false",
                "compression: \"s2_fast\"|\"s2_best\"",
                "min_version: \"2.9.0\"|\"2.9.1\"",
                "ping_interval: \"10s\"|\"20s\"",
                "ping_max: 3|4",
                "isolate_leafnode_interest: true|false");
        addBlockSettings(all, "gateway", "  advertise: \"127.0.0.1:21105\"\n", "connect_retries: 5|6");
        addBlockSettings(
                all,
                "websocket",
                "  advertise: \"127.0.0.1:21106\"\n",
                "compression: true|false",
                "same_origin: true|false",
                "handshake_timeout: \"2s\"|\"3s\"");
    }

    private static void addBlockSettings(List<SettingLocation> all, String block, String anchor, String... settings) {
        for (String setting : settings) {
            all.add(addedAfter("\n" + block + " {", anchor, parseAlternatives(setting, "  ")));
        }
    }

    private static String[] parseAlternatives(String setting, String indent) {
        String name = setting.substring(0, setting.indexOf(' ') + 1);
        return Arrays.stream(setting.substring(name.length()).split("\\|", -1))
                .map(v -> indent + name + v + "\n")
                .toArray(String[]::new);
    }

    private static SettingLocation inServerFile(String section, String... forms) {
        return new SettingLocation("a_1", ConfigPart.SERVER, section, List.of(forms));
    }

    private static SettingLocation inAccountsFile(String section, String... forms) {
        return new SettingLocation("a_1", ConfigPart.ACCOUNTS, section, List.of(forms));
    }

    private static SettingLocation addedAfter(String section, String anchor, String... lines) {
        var forms = new ArrayList<>(List.of(anchor));
        Arrays.stream(lines).map(l -> anchor + l).forEach(forms::add);
        return new SettingLocation("a_1", ConfigPart.SERVER, section, forms);
    }

    /** Returns a block from its first line to its closing brace. */
    private static String extractBlock(String text, String first, String indent) {
        int from = text.indexOf(first);
        assertThat(from).as(first).isNotNegative();
        return text.substring(from, text.indexOf("\n" + indent + "}\n", from) + indent.length() + 3);
    }

    /** A server of one version, which is restarted after each change that it accepts. */
    private static final class ReloadedServer implements AutoCloseable {
        private final Path binary;
        private final Path home;
        private @Nullable RealServer server;
        private List<String> loadedFiles = List.of();
        private final Map<Path, Integer> logOffsets = new HashMap<>();

        ReloadedServer(Path binary, Path home) {
            this.binary = binary;
            this.home = home;
        }

        String reload(Change change) throws IOException, InterruptedException {
            if (!loadedFiles.equals(change.before) && !tryStart(change)) {
                return ReloadTable.ABSENT;
            }
            RealServer asked = Objects.requireNonNull(server);
            writeConfigs(home, change.server, change.after);
            for (Path log : logs()) {
                logOffsets.put(log, Files.readString(log).length());
            }
            new ProcessBuilder("kill", "-HUP", Long.toString(asked.pid()))
                    .start()
                    .waitFor();
            await().pollInterval(Duration.ofMillis(10))
                    .atMost(TIMEOUT)
                    .until(() -> !asked.isAlive()
                            || RELOAD_RESULT.matcher(readNewLogOutput()).find());
            Matcher answer = RELOAD_RESULT.matcher(readNewLogOutput());
            if (!answer.find()) {
                loadedFiles = List.of();
                return ReloadTable.CRASH + " "
                        + readNewLogOutput()
                                .lines()
                                .filter(l -> l.startsWith("panic: "))
                                .findFirst()
                                .orElseThrow();
            }
            String reason = answer.group(1);
            if (reason == null) {
                loadedFiles = List.of();
                return ReloadTable.RELOAD;
            }
            if (reason.contains("unknown field") || reason.contains("error parsing")) {
                return ReloadTable.ABSENT;
            }
            return ReloadTable.RESTART + " "
                    + reason.replaceFirst(": ?old=.*", "")
                            .replaceFirst("remote urls=.*account=\\S+ ", "")
                            .strip();
        }

        private String readNewLogOutput() throws IOException {
            var text = new StringBuilder();
            for (Path log : logs()) {
                text.append(Files.readString(log).substring(logOffsets.getOrDefault(log, 0)));
            }
            return text.toString();
        }

        /** Returns all log files, since {@code log_file} is one of the changed settings. */
        private List<Path> logs() {
            return Stream.of("a_1.log", "e_1.log", "a.log", "b.log")
                    .map(home::resolve)
                    .filter(Files::exists)
                    .toList();
        }

        private boolean tryStart(Change change) throws IOException {
            close();
            writeConfigs(home, change.server, change.before);
            RealServer fresh = RealServer.start(binary, home, "servers/" + change.server + ".conf", home, ENVIRONMENT);
            server = fresh;
            await().pollInterval(Duration.ofMillis(10))
                    .atMost(TIMEOUT)
                    .until(() -> !fresh.isAlive() || readNewLogOutput().contains("Server is ready"));
            assertThat(fresh.isAlive() || !change.compiled)
                    .as("%s takes the compiled files: %s", binary, fresh.log())
                    .isTrue();
            loadedFiles = fresh.isAlive() ? change.before : List.of();
            return fresh.isAlive();
        }

        @Override
        public void close() throws IOException {
            if (server != null) {
                server.close();
                logOffsets.clear();
                for (Path log : logs()) {
                    Files.delete(log);
                }
            }
        }
    }

    /** The file in which a setting is. */
    private enum ConfigPart {
        SERVER,
        ACCOUNTS
    }
}
