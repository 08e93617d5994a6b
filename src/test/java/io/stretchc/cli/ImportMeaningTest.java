package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Terminal;
import io.stretchc.compiler.conf.InputLimit;
import io.stretchc.platform.text.Messages;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code import} exits with code 0 only if it has compared everything. */
class ImportMeaningTest {
    private static final String EQUIVALENT = "are equivalent";
    private static final String SYSTEM_ONLY = "accounts { $SYS { users: [{ user: sys, password: s }] } }\n";
    private static final String ROUTES = "cluster { name: C, port: 6222, routes: [nats://n1:6222, nats://n2:6222] }\n";

    @TempDir
    Path directory = Path.of("");

    private final Map<String, String> shell = new HashMap<>();

    private String write(String name, String text) throws IOException {
        Path file = directory.resolve("in").resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return Files.writeString(file, text).toString();
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    private Invocation run(String... args) {
        var out = new StringWriter();
        var err = new StringWriter();
        var in = new ByteArrayInputStream(new byte[0]);
        int exit = Main.run(new PrintWriter(out), new PrintWriter(err), in, shell, Terminal.NONE, args);
        return new Invocation(exit, out.toString(), err.toString());
    }

    private Invocation importAll(String input) {
        return run("import", input, "-o", path("t.yaml"), "--secrets", path("secrets"));
    }

    private static void assertEquivalent(Invocation result) {
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.err()).contains(EQUIVALENT);
    }

    private static void assertReported(Invocation result, String cause) {
        assertThat(result.exit()).as(result.err()).isEqualTo(3);
        assertThat(result.err()).contains(cause).doesNotContain(EQUIVALENT, "hidden");
    }

    /** Imports one file without differences, and returns the compiled {@code accounts.conf} and server file. */
    private String importAndCompile(String configuration) throws IOException {
        assertEquivalent(importAll(write("n1.conf", "server_name: n1\n" + configuration)));
        assertThat(run("compile", path("t.yaml"), "--out", path("out")).exit()).isZero();
        return Files.readString(directory.resolve("out/NATS/accounts.conf"))
                + Files.readString(directory.resolve("out/NATS/servers/n1.conf"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{ timeout: 2 }", "{ users: [] }", "{ default_permissions { publish: a } }"})
    void authorizationBlockThatKeepsAnonymousClientsOutIsKept(String block) throws IOException {
        assertThat(importAndCompile(SYSTEM_ONLY + "authorization " + block)).contains("authorization {");
    }

    @Test
    void noAuthorizationBlockIsAdded() throws IOException {
        assertThat(importAndCompile(SYSTEM_ONLY)).doesNotContain("authorization");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            tls { cert_file: a, key_file: b }, authorization { timeout: 2 }                  | timeout: 2
            jetstream: ENABLED                                                               | jetstream {
            max_connections: -1                                                              | max_connections: -1
            tls { certs: [{ cert_file: z, key_file: z }, { cert_file: a, key_file: a }] }    | (?s)"z".*"a"
            """)
    void settingIsReproduced(String configuration, String compiled) throws IOException {
        assertThat(importAndCompile(configuration)).containsPattern(compiled.replace("{", "\\{"));
    }

    @Test
    void permissionsThatNatsServerIgnoresForASingleUserAreNotActivated() throws IOException {
        assertThat(importAndCompile("authorization { user: a, password: b, permissions { publish: c } }"))
                .doesNotContain("permissions");
    }

    @Test
    void quotedPasswordWithADollarSignIsNoVariable() throws IOException {
        importAndCompile("authorization { user: a, password: \"$literal\" }");

        assertThat(directory.resolve("secrets/a_password.conf")).hasContent("password: \"$literal\"");
    }

    @Test
    void routeAuthorizationGetsItsKey() throws IOException {
        for (String name : List.of("n1", "n2")) {
            write(
                    name + ".conf",
                    ROUTES.replace("//", "//r:hidden@").replace(" }", ", authorization { user: r, pass: hidden } }"));
        }

        assertEquivalent(importAll(path("in")));
        assertThat(directory.resolve("t.yaml"))
                .content()
                .contains("routes: { authorization: {")
                .doesNotContain("hidden");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            include common.conf                                        | common.conf
            accounts { A { users: [{ user: a, include p.conf }] } }    | p.conf
            server_name: $NAME                                         | server_name
            jetstream: $JS                                             | $JS
            mappings { a: $TO }                                        | $TO
            server_tags: [$ZONE]                                       | $ZONE
            listen: 4222, port: 4333                                   | `port`
            jetstream { max_mem: 1G, max_memory_store: 2G }            | `max_mem`
            server_name: $HOSTNAME                                     | HOSTNAME
            authorization { token: $UNREADABLE }                       | UNREADABLE
            """)
    void unknownPartOfAConfigurationIsReported(String configuration, String cause) throws IOException {
        shell.put("HOSTNAME", "laptop");
        shell.put("UNREADABLE", "hidden words");

        assertReported(importAll(write("n1.conf", configuration)), cause);
    }

    @Test
    void variableOfThisShellIsUsedAndNamed() throws IOException {
        shell.put("NAME", "n7");

        Invocation result = importAll(write("n1.conf", "server_name: $NAME"));

        assertEquivalent(result);
        assertThat(result.err()).contains("`NAME`");
        assertThat(directory.resolve("t.yaml")).content().contains("name: n7");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            authorization { user: a, password: hidden1 }     | authorization { user: a, password: hidden2 } | password
            authorization { token: $TOKEN }                  | authorization { token: hidden }              | token
            authorization { token: $A }                      | authorization { token: $B }                  | token
            """)
    void secretThatDiffersBetweenServersIsReported(String first, String second, String cause) throws IOException {
        write("n1.conf", ROUTES + first);
        write("n2.conf", ROUTES + second);

        assertReported(importAll(path("in")), cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            routes: []
            authorization { user: r, password: hidden }, routes: [nats://r:hidden@n1:6222, nats://r:hidden2@n2:6222]
            authorization { user: r, password: hidden }, routes: [nats://r:hidden@n1:6222, nats://r:hidden@n2:6222, nats://r:hidden@n3:6222]
            """)
    void routesThatTheTopologyChangesAreReported(String settings) throws IOException {
        for (String name : List.of("n1", "n2")) {
            write(name + ".conf", "server_name: " + name + "\ncluster { name: C, port: 6222, " + settings + " }");
        }

        assertReported(importAll(path("in")), "cluster.routes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "authorization { user: r, password: \"at@hidden\" }"})
    void routePasswordWithAnAtSignIsNoPartOfTheAddress(String authorization) throws IOException {
        String routes = "routes: [\"nats://r:at@hidden@n1:6222\", \"nats://r:at@hidden@n2:6222\"]";
        for (String name : List.of("n1", "n2")) {
            write(
                    name + ".conf",
                    "server_name: %s\ncluster { name: C, port: 6222, %s\n%s }".formatted(name, routes, authorization));
        }

        Invocation result = importAll(path("in"));

        assertEquivalent(result);
        assertThat(result.err()).doesNotContain("hidden");
    }

    @Test
    void serverThatCannotBeParsedIsNotLeftOutSilently() throws IOException {
        write("n1.conf", "server_name: n1");
        write("n2.conf", "jetstream {");

        assertReported(importAll(path("in")), "n2.conf");
    }

    @Test
    void configurationOfAnotherProgramIsSkipped() throws IOException {
        write("n1.conf", "server_name: n1");
        write("nginx.conf", "server { location / { root /a; } }");

        assertEquivalent(importAll(path("in")));
    }

    @Test
    void serverWithoutAClusterNameBelongsToTheOnlyCluster() throws IOException {
        write("n1.conf", ROUTES);
        write("n2.conf", ROUTES.replace("name: C,", ""));

        assertReported(importAll(path("in")), "cluster.name");
    }

    @Test
    void standaloneServerIsLeftOutOnlyOnRequest() throws IOException {
        write("n1.conf", ROUTES);
        write("n2.conf", ROUTES);
        write("edge.conf", "server_name: edge");

        assertReported(run("import", path("in")), "edge");
        assertEquivalent(run("import", path("in"), "--cluster", "C"));
    }

    @Test
    void namedFileThatOthersIncludeIsNoServer() throws IOException {
        assertEquivalent(run(
                "import",
                write("common.conf", ROUTES),
                write("n1.conf", "include common.conf"),
                write("n2.conf", "include common.conf")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            values.yaml  | config: { cluster: { enabled: true } }           | config: { jetstream: { enabled: true } }
            values.yaml  | config: { cluster: { enabled: true } }           | fullnameOverride: prod
            compose.yaml | services: { n1: { image: nats, command: -p 1 } } | services: { n1: { command: -js } }
            """)
    void fileInADirectoryThatMayOverrideAnotherIsReported(String name, String base, String override)
            throws IOException {
        write(name, base);
        write(name.replace(".", "-prod."), override);

        assertReported(importAll(path("in")), "was not merged");
    }

    @Test
    void serviceNamesBecomeTheHosts() throws IOException {
        String service =
                "{ image: nats, command: '-n %s --cluster_name C --cluster nats://0.0.0.0:6222 --routes nats://seed:6222' }";
        String file = write(
                "compose.yaml",
                "services:\n  other: %s\n  seed: %s".formatted(service.formatted("B"), service.formatted("A")));

        assertEquivalent(importAll(file));
        assertThat(directory.resolve("t.yaml")).content().contains("name: A, host: seed", "name: B, host: other");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nats.conf   | server_name: $NAME, authorization { user: a, password: hidden }      | a_password.conf
            nats.conf   | max_pending: 1, authorization { user: a, password: hidden }          | a_password.conf
            values.yaml | config: { merge: { authorization: { user: a, password: hidden } } }  | variables.env
            """)
    void secretsAreWrittenToTheirDirectory(String name, String text, String file) throws IOException {
        importAll(write(name, text));

        assertThat(directory.resolve("secrets").resolve(file)).content().contains("\"hidden\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            values.yaml  | nats: { config: { cluster: { enabled: true } } }
            values.yml   | a: { b: { config: { cluster: { enabled: true, merge: { name: SHOP } }, serverNamePrefix: eu- } } }
            values.json  | { "config": { "jetstream": { "enabled": true } } }
            compose.yaml | { services: { n1: { image: nats, command: -js } } }
            nats.cfg     | server_name: n1
            nats.json    | { "server_name": "n1" }
            nats         | server_name: n1
            """)
    void diffReadsWhatImportReads(String name, String text) throws IOException {
        String file = write(name, text);
        assertEquivalent(run("import", file, "-o", path("t.yaml"), "--helm-release", "shop"));

        Invocation result = run("diff", file, path("t.yaml"), "--exit-code");

        assertThat(result.exit()).as(result.toString()).isZero();
    }

    /** Returns ten levels of definitions, each of which uses the one before it nine times. */
    private static String multiply(String definition, String use) {
        return IntStream.rangeClosed(1, 10)
                .mapToObj(i -> definition.formatted(i, use.formatted(i - 1).repeat(9)))
                .collect(Collectors.joining("\n", "\n", "\n"));
    }

    private static Stream<Arguments> unboundedInputs() {
        String pod = "kind: StatefulSet\nspec:\n  replicas: %s\n  template:\n    spec:\n      containers:\n"
                + "        - image: nats\n          args: [-js]\n          env:\n          - { name: A0, value: x }";
        String service = "services: { n1: { image: nats, command: -js, %s } }";
        return Stream.of(
                Arguments.of("n.conf", "A0: x" + multiply("A%d: [%s]", "$A%d,"), InputLimit.VALUES),
                Arguments.of(
                        "n.conf", "A0: " + "x".repeat(9999) + multiply("A%d: [%s]", "$A%d,"), InputLimit.CHARACTERS),
                Arguments.of("n.conf", "include ../in/n.conf", InputLimit.REFERENCE_DEPTH),
                Arguments.of("values.yaml", "a0: &a0 x" + multiply("a%d: &a%1$d [%s]", "*a%d,"), InputLimit.VALUES),
                Arguments.of(
                        "values.yaml", "config: { cluster: { enabled: true, replicas: 1e5 } }", InputLimit.SERVERS),
                Arguments.of(
                        "values.yaml",
                        "config: { patch: ["
                                + IntStream.range(0, 40)
                                        .mapToObj(i -> "{ op: copy, from: '', path: /a" + i + " },")
                                        .collect(Collectors.joining())
                                + "] }",
                        InputLimit.CHARACTERS),
                Arguments.of("pods.yaml", pod.formatted("4294967297"), InputLimit.SERVERS),
                Arguments.of(
                        "pods.yaml",
                        pod.formatted(1) + multiply("          - { name: A%d, value: %s }", "$(A%d)"),
                        InputLimit.CHARACTERS),
                Arguments.of("compose.yaml", service.formatted("scale: 99999999999999999999"), InputLimit.SERVERS),
                Arguments.of("compose.yaml", service.formatted("extends: n1"), InputLimit.REFERENCE_DEPTH));
    }

    @ParameterizedTest
    @MethodSource("unboundedInputs")
    @Tag("exhaustive")
    void unboundedInputIsRefusedWithTheLimit(String name, String text, InputLimit limit) throws IOException {
        String file = write(name, text);

        for (String input : List.of(file, path("in"))) {
            Invocation result = run("import", input);
            assertThat(result.exit()).as(result.err()).isEqualTo(1);
            assertThat(result.err()).contains(limit.describe());
        }
    }

    @Test
    void environmentVariablesAndIncludesCountEachTimeTheyAreUsed() throws IOException {
        for (int i = 1; i <= 10; i++) {
            shell.put("A" + i, "[" + ("$A" + (i - 1) + ",").repeat(9) + "]");
            write(i + ".conf", "a: [" + ("{ include " + (i - 1) + ".conf },").repeat(9) + "]");
        }

        for (String file : List.of(write("n.conf", "server_tags: $A10"), path("in/10.conf"))) {
            assertThat(run("import", file).err()).contains(InputLimit.VALUES.describe());
        }
    }

    @Test
    void manualStatesEveryLimit() throws IOException {
        String manual = Files.readString(Path.of("src/docs/reference/limits.md"));

        assertThat(InputLimit.values()).allMatch(limit -> manual.contains(Messages.formatNumber(limit.maximum())));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jetstream: enabled\ncluster { name: C, port: 6222 }",
                "leafnodes { remotes: [{ url: 'nats://hub:7422' }] }"
            })
    void missingNameIsReportedIfOthersKnowTheServerByIt(String configuration) throws IOException {
        assertReported(importAll(write("n1.conf", configuration)), "there is no `server_name`");
    }

    @Test
    void nameThatNothingDependsOnIsAddedWithARemark() throws IOException {
        Invocation result = importAll(write("n1.conf", "jetstream { store_dir: /data }"));

        assertEquivalent(result);
        assertThat(result.err()).contains("They add `server_name`");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "statefulSet: { name: bus }",
                "fullnameOverride: bus\ncontainer: { env: { A: { $tplYaml: '{{ .Release.Name }}' } } }"
            })
    void valuesAreEquivalentOnlyIfTheNameOfTheirReleaseIsKnown(String more) throws IOException {
        String values = write("values.yaml", "config: { cluster: { enabled: true } }\n" + more);

        assertThat(run("import", values).err())
                .contains("fits only a Helm release named `nats`")
                .doesNotContain(EQUIVALENT);
        assertEquivalent(run("import", values, "--helm-release", "shop"));
    }

    @Test
    void clusterNameDoesNotRevealTheReleaseIfTheValuesSetIt() throws IOException {
        String values = write("values.yaml", "config: { cluster: { enabled: true } }\nstatefulSet: { name: bus }");

        assertThat(run("import", values, "--cluster", "bus").err()).contains("fits only a Helm release");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${hidden}", "a${hidden:-b}", "{{ hidden }}", "{{ .Values.hidden | quote }}"})
    void placeholderOfATemplateIsReported(String password) throws IOException {
        String file = write("n1.conf", "server_name: n1\nauthorization { user: a, password: '" + password + "' }");

        assertReported(importAll(file), "`password` seems to contain a placeholder");
    }

    @Test
    void functionOfAMappingIsNoPlaceholder() throws IOException {
        assertThat(importAndCompile("mappings { 'a.*': 'b.{{ wildcard(1) }}' }"))
                .contains("wildcard(1)");
    }

    /** Writes a Compose file with the servers n1 and n2, each with its own further keys. */
    private String writeComposeCluster(String routes, String firstKeys, String secondKeys) throws IOException {
        write("shared.conf", routes);
        return write("compose.yaml", """
                x-server: &server { image: "nats:2.12.15", volumes: ["./shared.conf:/n.conf"] }
                services:
                  n1: { <<: *server, command: -c /n.conf -n n1, %s }
                  n2: { <<: *server, command: -c /n.conf -n n2, %s }
                """.formatted(firstKeys, secondKeys));
    }

    @Test
    void copyOfADeployedConfigurationIsNoFurtherServer() throws IOException {
        writeComposeCluster(ROUTES, "", "");
        write("copy.conf", ROUTES);
        write("old/n1.conf", "server_name: n1\n" + ROUTES);

        Invocation result = run("import", path("in"));

        assertEquivalent(result);
        assertThat(result.out()).contains("2 servers");
    }

    @Test
    void configurationThatNoDeploymentUsesIsReported() throws IOException {
        writeComposeCluster(ROUTES, "", "");
        write("n3.conf", "server_name: n3\n" + ROUTES);

        assertReported(importAll(path("in")), "no deployment file uses this configuration");
    }

    @Test
    void unitMayBeNamedTogetherWithItsFiles() throws IOException {
        String unit = write("a.service", "[Service]\nEnvironmentFile=a.env\nExecStart=nats-server -c a.conf $FLAGS");

        assertEquivalent(run("import", unit, write("a.conf", "server_name: a"), write("a.env", "FLAGS=-p 1")));
    }

    @Test
    void variablesThatNothingRefersToAreRefused() throws IOException {
        Invocation result = run("import", write("a.conf", "server_name: $NAME"), write("prod.env", "NAME=a"));

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("prod.env", "Export them");
    }

    @Test
    void copyOfAMountedConfigMapIsReadOnce() throws IOException {
        Path target = Path.of(write("..2026_01_02_03_04_05.6/nats.conf", "server_name: a"));
        Files.createSymbolicLink(directory.resolve("in/nats.conf"), target);

        assertEquivalent(importAll(path("in")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a          | b          | networks: { x: { aliases: [b] } }            | networks: { x: { aliases: [a] } }
            10.0.0.1   | 10.0.0.2   | networks: { x: { ipv4_address: 10.0.0.2 } }  | networks: { x: { ipv4_address: 10.0.0.1 } }
            a.internal | b.internal | hostname: b                                  | hostname: a
            """)
    void hostIsTheOneThatTheDeploymentGivesTheServer(String ofSecond, String ofFirst, String first, String second)
            throws IOException {
        String routes = ROUTES.replace("n1", ofSecond).replace("n2", ofFirst);

        Invocation result = run("import", writeComposeCluster(routes, first, second));

        assertEquivalent(result);
        assertThat(result.out()).contains("name: n1, host: " + ofFirst, "name: n2, host: " + ofSecond);
    }

    @Test
    void differentVersionsAreNamed() throws IOException {
        assertThat(run("import", writeComposeCluster(ROUTES, "", "image: 'nats:2.11.17'"))
                        .err())
                .contains("`2.12.15`, `2.11.17`");
    }
}
