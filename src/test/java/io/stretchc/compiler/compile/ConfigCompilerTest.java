package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Terminal;
import io.stretchc.cli.Main;
import io.stretchc.compiler.resolve.ResolvedTopology;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigCompilerTest {
    @Test
    void compileWritesAFileForEachServerStandbyAndContextAndForTheAccounts() {
        assertThat(Topologies.compile(Topologies.STRETCH).keySet())
                .containsExactly(
                        "STRETCH/accounts.conf",
                        "STRETCH/arbiters/emea_4.conf",
                        "STRETCH/arbiters/us_4.conf",
                        "STRETCH/contexts/admin.json",
                        "STRETCH/replacements/us_1.1.conf",
                        "STRETCH/replacements/us_2.1.conf",
                        "STRETCH/replacements/us_3.1.conf",
                        "STRETCH/servers/emea_1.conf",
                        "STRETCH/servers/emea_2.conf",
                        "STRETCH/servers/emea_3.conf",
                        "STRETCH/servers/us_1.conf",
                        "STRETCH/servers/us_2.conf",
                        "STRETCH/servers/us_3.conf");
    }

    /** nats-server 2.10.27 and 2.15.3 apply the mappings of the server that the client is connected to. */
    @Test
    void serversOfASiteWithItsOwnMappingsEmbedTheAccounts() {
        Map<String, String> files = Topologies.compile("""
                format: 1
                cluster: { name: C, server_version: 2.12.15 }
                sites:
                  - { name: eu, servers: [{ name: eu_1, host: 10.0.0.1 }] }
                  - { name: us, servers: [{ name: us_1, host: 10.0.0.2 }] }
                accounts:
                  - name: APP
                    mappings:
                      - { subject: a, to: a.all }
                      - { subject: b, to: b.all }
                      - { subject: a, to: a.us, site: us }
                    users: [{ user: app, password: { file: app.conf } }]
                """);

        assertThat(files.get("C/servers/eu_1.conf")).endsWith("\ninclude \"../accounts.conf\"\n");
        assertThat(files.get("C/accounts.conf")).contains("\"a\": \"a.all\"\n", "include \"app.conf\"");
        assertThat(files.get("C/servers/us_1.conf"))
                .contains("\"b\": \"b.all\"\n", "\"a\": \"a.us\"\n", "include \"../app.conf\"")
                .doesNotContain("a.all", "accounts.conf");
    }

    @Test
    void filesAreOrderedByPath() {
        List<ConfigFile> files =
                new ConfigCompiler(Topologies.templates()).compile(Topologies.resolve(Topologies.STRETCH));

        assertThat(files).extracting(ConfigFile::path).isSorted();
    }

    @Test
    void theSameTopologyGivesTheSameBytes() {
        ResolvedTopology topology = Topologies.resolve(ORDER_SENSITIVE_TOPOLOGY);
        var compiler = new ConfigCompiler(Topologies.templates());

        assertThat(compiler.compile(topology)).isEqualTo(compiler.compile(topology));
        assertThat(new ConfigCompiler(Topologies.templates()).compile(Topologies.resolve(ORDER_SENSITIVE_TOPOLOGY)))
                .isEqualTo(compiler.compile(topology));
    }

    /** The iteration order of immutable sets and maps differs between processes; the output must not. */
    @Test
    void processWithAnotherLocaleAndEncodingWritesTheSameBytes(@TempDir Path dir)
            throws IOException, InterruptedException {
        Path topology = Files.writeString(dir.resolve("topology.yaml"), ORDER_SENSITIVE_TOPOLOGY);
        int code = Main.run(
                new PrintWriter(new StringWriter()),
                new PrintWriter(new StringWriter()),
                InputStream.nullInputStream(),
                Map.of(),
                Terminal.NONE,
                "compile",
                topology.toString(),
                "--out",
                dir.resolve("here").toString());
        assertThat(code).isZero();

        Path out = dir.resolve("there");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-Duser.language=tr",
                        "-Duser.country=TR",
                        "-Dfile.encoding=ISO-8859-1",
                        "-Dline.separator=\r\n",
                        "io.stretchc.cli.Main",
                        "compile",
                        topology.toString(),
                        "--out",
                        out.toString())
                .redirectErrorStream(true)
                .redirectOutput(dir.resolve("log").toFile())
                .start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(process.exitValue())
                .as("%s", Files.readString(dir.resolve("log")))
                .isZero();
        assertThat(readTree(out)).isEqualTo(readTree(dir.resolve("here"))).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{name}}",
                "{{{name}}}",
                "{{&name}}",
                "{{>tls}}",
                "{{#name}}x{{/name}}",
                "{{! gone }}",
                "{{=<% %>=}}",
                "}}{{",
                "${HOME}",
                "\\{{name}}"
            })
    void templateSyntaxInValuesIsNotExpanded(String value) {
        String yaml = Topologies.STRETCH
                .replace(
                        "tags: [\"ha:1\"] }\n      - { name: us_2",
                        "tags: ['" + value.replace("'", "''") + "'] }\n      - { name: us_2")
                .replace("store_dir: ./data/{server}", "store_dir: '" + value.replace("'", "''") + "'");
        String conf = file(yaml, "STRETCH/servers/us_1.conf");

        assertThat(conf).contains("store_dir: " + ConfText.quoted(value) + "\n");
        assertThat(conf).contains(", " + ConfText.quoted(value) + "]\n");
    }

    @Test
    void templateSyntaxInUserNamesIsNotExpanded() {
        String yaml = Topologies.STRETCH.replace("{ user: app,", "{ user: '{{ 7 * 7 }}',");

        assertThat(file(yaml, "STRETCH/accounts.conf")).contains("user: \"{{ 7 * 7 }}\"\n");
    }

    @Test
    void passwordFromTheEnvironmentIsCompiledAsAVariable() {
        assertThat(file(Topologies.STRETCH, "STRETCH/accounts.conf")).contains("password: $NATS_APP\n");
    }

    @Test
    void contextsHoldReferencesAndNoSecret() {
        String hash = "$2a$11$" + "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0";
        String yaml = Topologies.STRETCH.replace(
                "      - { user: app, password: { env: NATS_APP } }",
                "      - { user: app, password: { bcrypt: '" + hash + "' }, context: { name: app } }\n"
                        + "      - { user: ops, password: { file: ops.conf }, context: { name: ops } }");
        SortedMap<String, String> files = Topologies.compile(yaml);

        assertThat(files.get("STRETCH/accounts.conf")).contains(hash);
        assertThat(files.get("STRETCH/contexts/app.json"))
                .doesNotContain(hash)
                .contains("\"user\" : \"app\"")
                .doesNotContain("password");
        assertThat(files.get("STRETCH/contexts/ops.json"))
                .doesNotContain("ops.conf")
                .doesNotContain("password");
        assertThat(files.get("STRETCH/contexts/admin.json")).contains("NATS_ADMIN");
    }

    @Test
    void extraSettingsAreMergedIntoTheirBlocks() {
        String yaml = Topologies.STRETCH.replace("defaults:\n", """
            defaults:
              extra:
                ping_interval: 30s
                debug: true
                lame_duck_duration: "2m"
                cluster: { pool_size: 5 }
                jetstream: { max_outstanding_catchup: 64 }
                mqtt: { port: 1883, list: [1, "two", { three: 3 }] }
            """);
        String conf = file(yaml, "STRETCH/servers/us_1.conf");

        assertThat(conf)
                .contains("\nping_interval: \"30s\"\ndebug: true\nlame_duck_duration: \"2m\"\n")
                .contains("\n  pool_size: 5\n}")
                .contains("\n  max_outstanding_catchup: 64\n}")
                .contains(
                        "mqtt {\n  port: 1883\n  list: [\n    1\n    \"two\"\n    {\n      three: 3\n    }\n  ]\n}\n");
    }

    @Test
    void aServerWithoutJetStreamHasNoJetStreamBlock() {
        String yaml = Topologies.STRETCH.replace("{ name: us_1,", "{ name: us_1, jetstream: false,");

        assertThat(file(yaml, "STRETCH/servers/us_1.conf")).doesNotContain("jetstream {");
        assertThat(file(yaml, "STRETCH/servers/us_2.conf")).contains("jetstream {");
    }

    @Test
    void everyLineEndsWithoutSpacesAndEveryFileWithOneNewline() {
        Topologies.compile(ORDER_SENSITIVE_TOPOLOGY).forEach((path, text) -> {
            assertThat(text.lines()).as(path).noneMatch(l -> l.endsWith(" "));
            assertThat(text).as(path).endsWith("\n").doesNotEndWith("\n\n").doesNotContain("\r", "\n\n\n");
        });
    }

    /** A topology with everything whose order could depend on more than the topology. */
    private static final String ORDER_SENSITIVE_TOPOLOGY = Topologies.STRETCH
            .replace(
                    "defaults:\n",
                    "defaults:\n"
                            + "  extra: { ping_max: 1, debug: true, max_subs: 3, jetstream: { max_outstanding_catchup: 1,"
                            + " cipher: aes }, cluster: { pool_size: 1, connect_retries: 2 } }\n")
            .replace("{ user: app, password: { env: NATS_APP } }", """
                user: app
                        password: { env: NATS_APP }
                        permissions:
                          publish: { allow: [z, a, İ], deny: [m, b] }
                          subscribe: { allow: [">"], deny: [c] }
                    exports: [{ stream: s.>, accounts: [SYS, APP] }, { service: q.* }]
                    imports: [{ stream: s.x, account: APP, to: events.x }]
                """);

    private static String file(String yaml, String path) {
        return Objects.requireNonNull(Topologies.compile(yaml).get(path), path);
    }

    private static SortedMap<String, String> readTree(Path root) throws IOException {
        var files = new TreeMap<String, String>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path p : paths.filter(Files::isRegularFile).toList()) {
                files.put(root.relativize(p).toString(), Files.readString(p));
            }
        }
        return files;
    }
}
