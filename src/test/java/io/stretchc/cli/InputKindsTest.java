package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.FileArgument;
import io.stretchc.importer.InputKind;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All commands agree on what a file is, and {@code import} selects streams as it selects servers. */
class InputKindsTest {
    private static final String JSON_TOPOLOGY = """
            {\t"cluster": {"name": "C", "server_version": "2.12.15"}, "format": 1,
             "sites": [{"name": "s", "servers": [{"name": "n1"}]}]}""";

    @TempDir
    private Path directory = Path.of("");

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private static void assertRefusedAs(InputKind kind, String... command) {
        Invocation run = Invocation.of(command);
        assertThat((run.out() + run.err()).replaceAll("\\s+", " "))
                .contains(kind.title() + ", not ")
                .doesNotContain("hunter2");
        assertThat(run.exit()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TERRAFORM    | main.tf        | locals { password = "hunter2" }
            TERRAFORM    | streams.conf   | resource "jetstream_stream" "a" { name = "A" }
            TERRAFORM    | state.json     | {"version": 4, "terraform_version": "1.9.0"}
            TERRAFORM    | a.tfvars.json  | {"name": "A", "subjects": ["a"]}
            NOMAD        | nats.hcl       | job "nats" { }
            ANSIBLE      | site.yml       | - hosts: all
            TOML         | nats.toml      | port = 4222
            TOML         | NATS.TOML      | port = 4222
            TERRAFORM    | cdk.json       | {"resource": {"helm_release": {"nats": {}}}}
            HCL          | nats.pkr.hcl   | server_name = "hunter2"
            HCL          | terragrunt.hcl | inputs = { password = "hunter2" }
            INI          | app.properties | port=4222
            TEMPLATE     | nats.conf.j2   | server_name: {{ inventory_hostname }}
            TEMPLATE     | nats.tftpl     | server_name: ${name}
            HELM_CHART   | Chart.yaml     | apiVersion: v2
            CLI_CONTEXT  | admin.json     | {"description": "", "url": "", "password": "hunter2"}
            JOURNAL      | run.jsonl      | {"n": 1, "event": "opened"}
            """)
    void everyCommandRefusesAnUnsupportedKindByName(InputKind kind, String name, String text) throws IOException {
        String file = write(name, text);
        String topology = write("t.json", JSON_TOPOLOGY);

        for (String command : List.of("import", "validate", "show")) {
            assertRefusedAs(kind, command, file);
        }
        assertRefusedAs(kind, "diff", file, topology);
        assertRefusedAs(kind, "status", topology, "--snapshot", file);
    }

    @ParameterizedTest
    @CsvSource({"t.json, UTF-8", "t.json, UTF-16", "t.conf, UTF-8", "topology, UTF-8"})
    void topologyIsRecognizedUnderAnyName(String name, Charset encoding) throws IOException {
        String file = Files.writeString(directory.resolve(name), JSON_TOPOLOGY, encoding)
                .toString();

        assertThat(FileArgument.kindOf(file)).isEqualTo(InputKind.TOPOLOGY);
        assertThat(Invocation.of("diff", file, file).exit()).isZero();
    }

    @Test
    void supportedKindIsRefusedWhereAnotherIsNeeded() throws IOException {
        assertRefusedAs(InputKind.TOPOLOGY, "import", write("t.json", JSON_TOPOLOGY));
        assertRefusedAs(
                InputKind.UNKNOWN,
                "import",
                write("app.json", "{\"name\": \"app\", \"main\": \"a.js\", \"port\": 80}"));
        assertRefusedAs(
                InputKind.STREAM_DEFINITIONS, "validate", write("a.json", "{\"name\": \"A\", \"subjects\": [\"a\"]}"));
        assertThat(Invocation.of("validate", write("n.conf", "port: 4222")).out())
                .containsOnlyOnce(" error ")
                .contains("FS105");
    }

    @Test
    void filesWithSecretsAreNamedAndNotQuoted() throws IOException {
        assertRefusedAs(InputKind.VARIABLES, "validate", write(".env", "PORT=4222\nPASSWORD=hunter2\n"));
        assertRefusedAs(
                InputKind.CREDENTIALS,
                "import",
                write("user.creds", "# of the shop\n-----BEGIN NATS USER JWT-----\nhunter2\n"));
    }

    @ParameterizedTest
    @CsvSource({"nats.hcl", "nats.conf.j2"})
    void configurationIsImportedUnderANameThatDoesNotDecide(String name) throws IOException {
        assertThat(Invocation.of("import", write(name, "server_name: n\nport: 4222\n"))
                        .exit())
                .isZero();
    }

    @Test
    void importSelectsTheStreamsOfTheCluster() throws IOException {
        for (String cluster : List.of("a", "b")) {
            for (String server : List.of(cluster + 1, cluster + 2)) {
                write(server + ".conf", """
                        server_name: %s, server_tags: [in_@], jetstream { store_dir: data }
                        cluster { name: @, port: 6222, routes: ["nats://@1:6222", "nats://@2:6222"] }
                        """.formatted(server).replace("@", cluster));
            }
            write(cluster + ".json", """
                    {"name": "PLACED_@", "storage": "file", "placement": {"cluster": "@"}}
                    {"name": "TAGGED_@", "storage": "file", "placement": {"tags": ["in_@"]}}
                    {"config": {"name": "BOTH", "subjects": ["subject_@"]}, "cluster": {"name": "@"}}
                    {"stream_name": "PLACED_@", "config": {"durable_name": "first_@"}}
                    {"stream_name": "BOTH", "config": {"durable_name": "second_@"}, "cluster": {"name": "@"}}
                    """.replace("@", cluster));
        }

        Invocation run = Invocation.of("import", directory.toString(), "--cluster", "b");

        assertThat(run.out())
                .contains("PLACED_b", "TAGGED_b", "subject_b", "first_b", "second_b")
                .doesNotContainPattern("_a\\b");
        assertThat(run.exit()).as(run.err()).isZero();
    }

    @Test
    void accountsThatDifferInADollarSignAreImported() throws IOException {
        String file = write("n.conf", """
                server_name: n
                accounts { $SHOP { users: [{ user: a, password: x }] }, SHOP { users: [{ user: b, password: y }] } }
                """);

        Invocation run = Invocation.of("import", file);

        assertThat(run.exit()).as(run.err()).isZero();
    }
}
