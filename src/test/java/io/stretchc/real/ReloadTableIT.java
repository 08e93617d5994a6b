package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.Topologies;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.golden.GoldenFile;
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
 * Changes each setting in a compiled configuration of a running nats-server and makes it reload, on each release. The
 * answers are the table that `diff` rests on; {@code -Dgolden=write} writes them.
 */
@Tag("long")
final class ReloadTableIT {
    private static final List<String> RELEASES =
            List.of("2.9.10", "2.10.27", "2.12.15", "2.14.10", "2.14.11", "2.15.3", "2.15.4");

    private static final Path TABLE = Path.of("src/main/resources/io/stretchc/release/reload.txt");

    private static final Map<String, String> ENVIRONMENT =
            Map.of("ADMIN_PASSWORD", "admin-secret", "APP_PASSWORD", "app-secret");

    private static final Pattern ANSWER =
            Pattern.compile("Reloaded server configuration|Failed to reload server configuration: (.*)");

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /**
     * Texts for one place of a configuration, the first of which it has.
     *
     * @param server the server whose configuration or accounts change
     * @param section the line after which the place is
     */
    private record Place(String server, boolean accounts, String section, List<String> forms) {
        String in(String text, String form) {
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
     * One change, with the files before and after it.
     *
     * @param compiled whether the files before it are as the compiler wrote them, so that every release takes them
     */
    private record Change(String server, boolean compiled, List<String> before, List<String> after) {}

    private final Map<String, String> files = Topologies.compile(Topologies.resource("reload/all.yaml"));

    @Test
    void isWhatServersAnswer(@TempDir Path home) throws Exception {
        certificates(home);
        Map<String, Change> changes = changes();
        var answers = new TreeMap<String, List<String>>();
        changes.keySet().forEach(k -> answers.put(k, new ArrayList<>()));
        for (String release : RELEASES) {
            try (var asked = new Asked(Binaries.of(release), home)) {
                for (Map.Entry<String, Change> change : changes.entrySet()) {
                    answers.getOrDefault(change.getKey(), List.of()).add(asked.answer(change.getValue()));
                }
            }
        }

        new GoldenFile(TABLE).mustHold(table(answers));
    }

    /** From 2.15 on, the program itself tells without a running server: {@code -t --test_reload}, with 3 for a restart. */
    @Test
    void isWhatTheProgramForetells(@TempDir Path home) throws Exception {
        certificates(home);
        String release = RELEASES.get(RELEASES.size() - 1);
        var differ = new ArrayList<String>();
        for (Map.Entry<String, Change> change : changes().entrySet()) {
            String[] key = change.getKey().split(" ", 2);
            boolean reloads = ReloadTable.read(Files.readString(TABLE))
                    .verdict(key[0], key[1], ServerVersion.parse(release).orElseThrow())
                    .reloads();
            String server = "servers/" + change.getValue().server + ".conf";
            write(home.resolve("before"), change.getValue().server, change.getValue().before);
            write(home.resolve("after"), change.getValue().server, change.getValue().after);
            var program = new ProcessBuilder(
                            Binaries.of(release).toString(),
                            "-c",
                            "before/" + server,
                            "-t",
                            "--test_reload",
                            "after/" + server)
                    .directory(home.toFile())
                    .redirectErrorStream(true);
            program.environment().putAll(ENVIRONMENT);
            Process asked = program.start();
            String said = new String(asked.getInputStream().readAllBytes(), UTF_8);
            if ((asked.waitFor() == 0) != reloads) {
                differ.add(change.getKey() + ": " + said.strip());
            }
        }

        assertThat(differ).isEmpty();
    }

    private static void certificates(Path home) throws Exception {
        Certificates.in(home.resolve("tls")).issue("a");
        Files.copy(home.resolve("tls/a.crt"), home.resolve("tls/b.crt"));
        Files.copy(home.resolve("tls/a.key"), home.resolve("tls/b.key"));
        Files.copy(home.resolve("tls/ca.crt"), home.resolve("tls/cb.crt"));
    }

    private static void write(Path home, String server, List<String> texts) throws IOException {
        Files.createDirectories(home.resolve("servers"));
        Files.writeString(home.resolve("servers/" + server + ".conf"), texts.get(0));
        Files.writeString(home.resolve("accounts.conf"), texts.get(1));
    }

    private static String table(Map<String, List<String>> answers) {
        var text = new StringBuilder("""
            # What a running nats-server answers when it is told to reload a configuration in which one setting was
            # changed: it takes the change, or it refuses it and needs a restart, or it crashes; - where the release
            # has no such setting. Measured by ReloadTableIT, which writes this file.

            """);
        String line = "%-46s %-8s" + " %-8s".repeat(RELEASES.size()) + " %s%n";
        text.append(row(line, "setting", "change", RELEASES, "what the newest of those that do not reload says"));
        answers.forEach((key, cells) -> {
            String reason = cells.stream()
                    .filter(c -> c.contains(" "))
                    .reduce("", (a, b) -> b)
                    .replaceFirst("^\\S+ ", "");
            List<String> words = cells.stream().map(c -> c.split(" ", 2)[0]).toList();
            text.append(row(line, key.split(" ", 2)[0], key.split(" ", 2)[1], words, reason));
        });
        return text.toString();
    }

    private static String row(String form, String setting, String change, List<String> cells, String reason) {
        var words = new ArrayList<Object>(List.of(setting, change));
        words.addAll(cells);
        words.add(reason);
        return form.formatted(words.toArray()).stripTrailing() + "\n";
    }

    private String text(String file) {
        return Objects.requireNonNull(files.get(file), file);
    }

    /** A change for each setting and each thing that can become of it. */
    private Map<String, Change> changes() {
        var changes = new TreeMap<String, Change>();
        for (Place place : places()) {
            for (String from : place.forms) {
                for (String to : place.forms) {
                    if (!from.equals(to)) {
                        var change = new Change(
                                place.server, from.equals(place.forms.get(0)), with(place, from), with(place, to));
                        List<SettingChange> found = SettingChanges.between(
                                SettingChanges.read(change.before.get(0), change.before.get(1)),
                                SettingChanges.read(change.after.get(0), change.after.get(1)));
                        // a websocket listener without TLS needs a setting that says so
                        assertThat(found).as("%s -> %s", from, to).hasSize((from + to).contains("no_tls") ? 2 : 1);
                        found.forEach(f ->
                                changes.putIfAbsent(f.kind() + " " + f.how().word(), change));
                    }
                }
            }
        }
        return changes;
    }

    private List<String> with(Place place, String form) {
        String directory = place.server.startsWith("e") ? "ALL/leafs/EDGE/" : "ALL/";
        String server = text(directory + "servers/" + place.server + ".conf");
        String accounts = text(directory + "accounts.conf");
        return place.accounts ? List.of(server, place.in(accounts, form)) : List.of(place.in(server, form), accounts);
    }

    private List<Place> places() {
        var all = new ArrayList<Place>();
        all.add(server("", "server_name: \"a_1\"\n", "server_name: \"a_9\"\n"));
        all.add(server("", "server_tags: [\"region:eu\"", "server_tags: [\"region:us\""));
        all.add(server("", "listen: \"127.0.0.1:21101\"\n", "listen: \"127.0.0.1:21109\"\n"));
        all.add(server("", "client_advertise: \"127.0.0.1:21101\"\n", "client_advertise: \"localhost:21101\"\n", ""));
        all.add(server("", "http_port: 21103\n", "http_port: 21109\n", ""));
        all.add(server("", "http_base_path: \"/nats\"\n", "http_base_path: \"/other\"\n", ""));
        all.add(server("", "max_connections: 1000\n", "max_connections: 2000\n", ""));
        all.add(server("", "max_payload: 1048576\n", "max_payload: 2097152\n", ""));
        all.add(server("", "max_pending: 33554432\n", "max_pending: 67108864\n", ""));
        tls(all, "\ntls {", "");
        tls(all, "\ncluster {", "  ");
        tls(all, "\nleafnodes {", "  ");
        tls(all, "\ngateway {", "  ");
        tls(all, "\nwebsocket {", "  ");
        // of a server without gateways, which have the name of the cluster too
        all.add(new Place("e_1", false, "\ncluster {", List.of("  name: \"EDGE\"\n", "  name: \"OTHER\"\n")));
        all.add(server("\ncluster {", "  listen: \"127.0.0.1:21102\"\n", "  listen: \"127.0.0.1:21109\"\n"));
        all.add(server("\ncluster {", "  advertise: \"127.0.0.1:21102\"\n", "  advertise: \"localhost:21102\"\n", ""));
        all.add(server("\ncluster {", "    \"nats://127.0.0.1:21112\"\n", "    \"nats://127.0.0.1:21119\"\n"));
        all.add(server("\njetstream {", "  store_dir: \"./a_1\"\n", "  store_dir: \"./other\"\n"));
        all.add(server("\njetstream {", "  domain: \"hub\"\n", "  domain: \"other\"\n", ""));
        all.add(server("\njetstream {", "  unique_tag: \"unique:\"\n", "  unique_tag: \"region:\"\n"));
        all.add(server("\njetstream {", "  max_memory_store: 67108864\n", "  max_memory_store: 134217728\n", ""));
        all.add(server("\njetstream {", "  max_file_store: 268435456\n", "  max_file_store: 536870912\n", ""));
        all.add(server("\nleafnodes {", "  listen: \"127.0.0.1:21104\"\n", "  listen: \"127.0.0.1:21109\"\n"));
        all.add(server(
                "\nleafnodes {", "  advertise: \"127.0.0.1:21104\"\n", "  advertise: \"localhost:21104\"\n", ""));
        all.add(server("\nleafnodes {", "    account: \"APP\"\n", "    account: \"BILL\"\n"));
        all.add(server("\nleafnodes {", "  authorization {\n    account: \"APP\"\n  }\n", ""));
        all.add(server("\ngateway {", "  listen: \"127.0.0.1:21105\"\n", "  listen: \"127.0.0.1:21109\"\n"));
        all.add(server("\ngateway {", "  advertise: \"127.0.0.1:21105\"\n", "  advertise: \"localhost:21105\"\n", ""));
        all.add(server("\ngateway {", "  reject_unknown_cluster: true\n", "  reject_unknown_cluster: false\n", ""));
        all.add(server("\ngateway {", "        \"nats://127.0.0.1:21125\"\n", "        \"nats://127.0.0.1:21129\"\n"));
        all.add(server(
                "\ngateway {",
                "  gateways: [\n",
                "  gateways: [\n    { name: \"THIRD\", urls: [\"nats://127.0.0.1:21128\"] }\n"));
        all.add(server("\nwebsocket {", "  listen: \"127.0.0.1:21106\"\n", "  listen: \"127.0.0.1:21109\"\n"));
        all.add(server(
                "\nwebsocket {", "  advertise: \"127.0.0.1:21106\"\n", "  advertise: \"localhost:21106\"\n", ""));
        for (String block : List.of("jetstream", "leafnodes", "gateway", "websocket")) {
            String text = block(text("ALL/servers/a_1.conf"), "\n" + block + " {", "");
            all.add(server("", text, ""));
        }
        accounts(all);
        remotes(all);
        free(all);
        return all;
    }

    private void tls(List<Place> all, String section, String indent) {
        String text = text("ALL/servers/a_1.conf");
        String whole =
                block(text.substring(text.indexOf(section) + (indent.isEmpty() ? 1 : 0)), indent + "tls {", indent);
        all.add(server(section, whole, section.contains("websocket") ? "  no_tls: true\n" : ""));
        String in = indent + "  ";
        all.add(server(section, in + "cert_file: \"tls/a.crt\"\n", in + "cert_file: \"tls/b.crt\"\n"));
        all.add(server(section, in + "key_file: \"tls/a.key\"\n", in + "key_file: \"tls/b.key\"\n"));
        all.add(server(section, in + "ca_file: \"tls/ca.crt\"\n", in + "ca_file: \"tls/cb.crt\"\n", ""));
        all.add(server(section, in + "timeout: 3\n", in + "timeout: 4\n", ""));
        if (!section.contains("cluster") && !section.contains("gateway")) {
            all.add(added(section, in + "timeout: 3\n", in + "verify: true\n", in + "verify: false\n"));
            all.add(added(
                    section, in + "timeout: 3\n", in + "handshake_first: true\n", in + "handshake_first: false\n"));
        }
        if (indent.isEmpty() || section.contains("websocket")) {
            all.add(added(section, in + "timeout: 3\n", in + "verify_and_map: true\n", in + "verify_and_map: false\n"));
        }
    }

    private void accounts(List<Place> all) {
        String app = "\"APP\" {";
        String text = text("ALL/accounts.conf");
        all.add(account(app, block(text, "    default_permissions {", "    "), ""));
        all.add(account(app, block(text, "        permissions {", "        "), ""));
        all.add(account("", "system_account: \"SYS\"\n", "system_account: \"BILL\"\n", ""));
        all.add(account("", "no_auth_user: \"bill\"\n", "no_auth_user: \"edge\"\n", ""));
        all.add(account(
                "accounts {",
                "accounts {\n",
                "accounts {\n  \"NEW\" { users: [ { user: \"new\", password: $APP_PASSWORD } ] }\n"));
        all.add(account(app, "      max_memory: 8388608\n", "      max_memory: 16777216\n", ""));
        all.add(account(app, "      max_file: 67108864\n", "      max_file: 134217728\n", ""));
        all.add(account(app, "      max_streams: 10\n", "      max_streams: 20\n", ""));
        all.add(account(app, "      max_consumers: 100\n", "      max_consumers: 200\n", ""));
        all.add(account("\"BILL\" {", "    jetstream: enabled\n", "    jetstream { max_file: 1048576 }\n", ""));
        all.add(account(app, "    users: [\n", "    users: [\n      { user: \"more\", password: $APP_PASSWORD }\n"));
        all.add(account(app, "        password: $APP_PASSWORD\n", "        password: $ADMIN_PASSWORD\n"));
        all.add(account(app, "          allow: [\"app.>\"]\n", "          allow: [\"more.>\"]\n", ""));
        all.add(account(app, "          deny: [\"app.no\"]\n", "          deny: [\"app.more\"]\n", ""));
        all.add(account(app, "          allow: [\">\"]\n", "          allow: [\"more.>\"]\n", ""));
        all.add(account(app, "          deny: [\"app.off\"]\n", "          deny: [\"app.more\"]\n", ""));
        all.add(account(app, "        allow_responses: true\n", "        allow_responses: false\n", ""));
        all.add(account(app, "        deny: [\"no.>\"]\n", "        deny: [\"more.>\"]\n"));
        all.add(account(app, "{ stream: \"status.>\" }\n", "{ stream: \"status.>\" }\n      { stream: \"more.>\" }\n"));
        all.add(account("\"BILL\" {", ", to: \"from.app.>\"", ", to: \"from.more.>\"", ""));
    }

    /** The connections of a leaf cluster, whose addresses change with each server of the backbone. */
    private void remotes(List<Place> all) {
        String section = "\nleafnodes {";
        String text = text("ALL/leafs/EDGE/servers/e_1.conf");
        int from = text.indexOf("  remotes: [\n");
        all.add(new Place("e_1", false, section, List.of(text.substring(from, text.indexOf("\n  ]\n", from) + 5), "")));
        String url = "        \"nats-leaf://127.0.0.1:21114\"\n";
        all.add(new Place("e_1", false, section, List.of(url, url.replace("21114", "21119"), "")));
        all.add(new Place(
                "e_1",
                false,
                section,
                List.of(
                        "  remotes: [\n",
                        "  remotes: [\n    { urls: [\"nats-leaf://127.0.0.1:21119\"], account: \"BILL\" }\n")));
        all.add(new Place(
                "e_1",
                false,
                section,
                List.of(
                        "      account: \"APP\"\n",
                        "      account: \"APP\"\n      tls { ca_file: \"tls/ca.crt\" }\n")));
    }

    /** Settings that a topology can give under {@code extra}. */
    private static void free(List<Place> all) {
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
            all.add(added("", top, forms(setting, "")));
        }
        inside(
                all,
                "cluster",
                "  name: \"ALL\"\n",
                "no_advertise: true|false",
                "pool_size: 5|6",
                "compression: \"s2_fast\"|\"s2_best\"",
                "accounts: [\"APP\"]|[\"BILL\"]",
                "ping_interval: \"20s\"|\"30s\"",
                "connect_retries: 5|6");
        inside(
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
        inside(
                all,
                "leafnodes",
                "  advertise: \"127.0.0.1:21104\"\n",
                "no_advertise: true|false",
                "compression: \"s2_fast\"|\"s2_best\"",
                "min_version: \"2.9.0\"|\"2.9.1\"",
                "isolate_leafnode_interest: true|false");
        inside(all, "gateway", "  advertise: \"127.0.0.1:21105\"\n", "connect_retries: 5|6");
        inside(
                all,
                "websocket",
                "  advertise: \"127.0.0.1:21106\"\n",
                "compression: true|false",
                "same_origin: true|false",
                "handshake_timeout: \"2s\"|\"3s\"");
    }

    private static void inside(List<Place> all, String block, String anchor, String... settings) {
        for (String setting : settings) {
            all.add(added("\n" + block + " {", anchor, forms(setting, "  ")));
        }
    }

    private static String[] forms(String setting, String indent) {
        String name = setting.substring(0, setting.indexOf(' ') + 1);
        return Arrays.stream(setting.substring(name.length()).split("\\|", -1))
                .map(v -> indent + name + v + "\n")
                .toArray(String[]::new);
    }

    private static Place server(String section, String... forms) {
        return new Place("a_1", false, section, List.of(forms));
    }

    private static Place account(String section, String... forms) {
        return new Place("a_1", true, section, List.of(forms));
    }

    private static Place added(String section, String anchor, String... lines) {
        var forms = new ArrayList<>(List.of(anchor));
        Arrays.stream(lines).map(l -> anchor + l).forEach(forms::add);
        return new Place("a_1", false, section, forms);
    }

    /** A block from its first line to its closing brace. */
    private static String block(String text, String first, String indent) {
        int from = text.indexOf(first);
        assertThat(from).as(first).isNotNegative();
        return text.substring(from, text.indexOf("\n" + indent + "}\n", from) + indent.length() + 3);
    }

    /** A server of one release, started anew after each change that it took. */
    private static final class Asked implements AutoCloseable {
        private final Path binary;
        private final Path home;
        private @Nullable RealServer server;
        private List<String> running = List.of();
        private final Map<Path, Integer> read = new HashMap<>();

        Asked(Path binary, Path home) {
            this.binary = binary;
            this.home = home;
        }

        String answer(Change change) throws IOException, InterruptedException {
            if (!running.equals(change.before) && !started(change)) {
                return ReloadTable.ABSENT;
            }
            RealServer asked = Objects.requireNonNull(server);
            write(home, change.server, change.after);
            for (Path log : logs()) {
                read.put(log, Files.readString(log).length());
            }
            new ProcessBuilder("kill", "-HUP", Long.toString(asked.pid()))
                    .start()
                    .waitFor();
            await().pollInterval(Duration.ofMillis(10))
                    .atMost(LIMIT)
                    .until(() -> !asked.alive() || ANSWER.matcher(news()).find());
            Matcher answer = ANSWER.matcher(news());
            if (!answer.find()) {
                running = List.of();
                return ReloadTable.CRASH + " "
                        + news().lines()
                                .filter(l -> l.startsWith("panic: "))
                                .findFirst()
                                .orElseThrow();
            }
            String reason = answer.group(1);
            if (reason == null) {
                running = List.of();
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

        private String news() throws IOException {
            var text = new StringBuilder();
            for (Path log : logs()) {
                text.append(Files.readString(log).substring(read.getOrDefault(log, 0)));
            }
            return text.toString();
        }

        /** Where the server writes: one of the settings is its log. */
        private List<Path> logs() {
            return Stream.of("a_1.log", "e_1.log", "a.log", "b.log")
                    .map(home::resolve)
                    .filter(Files::exists)
                    .toList();
        }

        private boolean started(Change change) throws IOException {
            close();
            write(home, change.server, change.before);
            RealServer fresh = RealServer.start(binary, home, "servers/" + change.server + ".conf", home, ENVIRONMENT);
            server = fresh;
            await().pollInterval(Duration.ofMillis(10))
                    .atMost(LIMIT)
                    .until(() -> !fresh.alive() || news().contains("Server is ready"));
            assertThat(fresh.alive() || !change.compiled)
                    .as("%s takes the compiled files: %s", binary, fresh.log())
                    .isTrue();
            running = fresh.alive() ? change.before : List.of();
            return fresh.alive();
        }

        @Override
        public void close() throws IOException {
            if (server != null) {
                server.close();
                read.clear();
                for (Path log : logs()) {
                    Files.delete(log);
                }
            }
        }
    }
}
