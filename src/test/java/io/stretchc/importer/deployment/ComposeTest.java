package io.stretchc.importer.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.importer.ServerConf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected values are those of {@code docker compose config} (Compose 5.5). */
class ComposeTest {
    private static final String FILE = "compose.yaml";
    private final DeploymentFixture files = new DeploymentFixture();

    private void writeService(String keys) {
        files.write(FILE, "services:\n  n1:\n    image: nats\n" + keys.indent(4));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $SET                       | shell
            ${DOT}                     | dot
            ${UNSET:-a}                | a
            ${EMPTY:-a}                | a
            x${EMPTY-a}                | x
            ${SET:+a}${UNSET+b}        | a
            ${UNSET:-${EMPTY:-${DOT}}} | dot
            ${SET:?needed}             | shell
            a$$b                       | a$b
            ${QUOTED}                  | dot-2
            """)
    void variablesComeFromTheShellThenFromDotEnvThenFromTheirDefault(String written, String name) throws Exception {
        files.export("SET", "shell");
        files.write(".env", "SET=dot\nexport DOT=dot # comment\r\nEMPTY=\nQUOTED=\"${DOT}-2\"\n");
        writeService("command: -n " + written);

        files.assertMeans("server_name: '" + name + "'", FILE);
    }

    @Test
    void imageMayComeFromAVariable() throws Exception {
        files.write(".env", "IMAGE=nats:2.11.17-alpine");
        files.write(FILE, "services: { n1: { image: '${IMAGE}', command: -p 1 } }");

        assertThat(files.servers(FILE).get(0).version()).hasToString("2.11.17");
    }

    @Test
    void environmentOverridesLaterEnvFilesWhichOverrideEarlierOnes() throws Exception {
        files.write("a.env", "A=1a\nB=1b\nC=1c");
        files.write("b.env", "A=2a\nB='2b'");
        files.write(".env", "D=passed");
        files.write("n.conf", "server_tags: [$A, $B, $C, $D, $HOSTNAME]");
        writeService("""
                hostname: host
                command: [-c, /n.conf]
                volumes: ["./n.conf:/n.conf:ro"]
                env_file: [a.env, { path: b.env }]
                environment: [A=3a, D]""");

        files.assertMeans("server_tags: ['3a', '2b', '1c', passed, host]", FILE);
    }

    @Test
    void containerInheritsNothingFromTheShellOrFromDotEnv() throws Exception {
        files.export("A", "shell");
        files.write(".env", "B=dot");
        files.write("n.conf", "server_name: $A, pid_file: $B");
        writeService("command: -c /n.conf\nvolumes: ['./n.conf:/n.conf']");

        files.assertMeans("server_name: $A, pid_file: $B", FILE);
    }

    @Test
    void missingEnvFileMayOverrideTheEarlierOnes() throws Exception {
        files.write("a.env", "A=a");
        files.write("n.conf", "server_name: $A");
        writeService("command: -c /n.conf\nvolumes: ['./n.conf:/n.conf']\nenv_file: [a.env, missing.env]");

        files.assertMeans("server_name: $A", FILE);
    }

    @Test
    void anchorsAndExtendsAreResolvedWithThePathsOfTheirOwnFile() throws Exception {
        files.write("base/conf/n.conf", "server_tags: [$A, $B]");
        files.write("base/base.yaml", """
                x-nats: &nats { image: nats, environment: { A: a, B: b }, command: -D }
                services:
                  root: { command: -c /c/n.conf, <<: *nats, volumes: [{ type: bind, source: ./conf, target: /c }] }
                  middle: { extends: root }""");
        files.write(
                FILE, "services: { n1: { extends: { file: base/base.yaml, service: middle }, environment: [B=c] } }");

        files.assertMeans("server_tags: [a, c]", FILE);
    }

    @Test
    void overrideFileIsReadByItselfAndReplacesCommandsAndMounts() throws Exception {
        files.write("2.conf", "server_tags: [$A, $B]");
        writeService("command: -c /n.conf -D\nvolumes: ['./1.conf:/n.conf']\nenvironment: { A: a, B: b }");
        files.write("compose.override.yaml", """
                services:
                  n1: { command: -c /n.conf -V, volumes: ["./2.conf:/n.conf"], environment: [B=c] }""");

        files.assertMeans("trace: true, server_tags: [a, c]", FILE);
    }

    @Test
    void namedFilesAreMergedInOrderWithResetAndOverride() throws Exception {
        files.write("n.conf", "server_tags: [$A, $B]");
        files.write("base.yml", """
                services:
                  n1: { image: nats, command: -c /n.conf, volumes: ["./n.conf:/n.conf"], environment: { A: a, B: b } }
                  n2: { image: nats, command: -js }""");
        files.write("prod.yml", "services: { n1: { environment: !override { A: c } }, n2: !reset null }");

        files.assertMeans("server_tags: [c, $B]", "base.yml", "prod.yml");
    }

    @Test
    void completeFilesOfSeveralHostsAreNotMerged() throws Exception {
        files.write("a.yml", "services: { nats: { image: nats, command: -n a } }");
        files.write("b.yml", "services: { nats: { image: nats, command: -n b } }");

        assertThat(files.servers("a.yml", "b.yml")).extracting(ServerConf::name).containsExactly("a", "b");
    }

    @Test
    void oneCopyCannotStandForTwoFiles() throws Exception {
        files.write("n.conf", "port: 1");
        files.write(FILE, """
                services:
                  a: { image: nats, command: -c /n.conf, volumes: ["/srv/a/n.conf:/n.conf"] }
                  b: { image: nats, command: -c /n.conf, volumes: ["/srv/b/n.conf:/n.conf"] }""");

        files.servers(FILE);

        assertThat(files.unverified()).singleElement().asString().contains("/srv/b/n.conf");
    }

    @Test
    void includedProjectHasItsOwnDirectory() throws Exception {
        files.write(FILE, "include: [bus/bus.yaml]");
        files.write("bus/.env", "NAME=bus");
        files.write("bus/bus.yaml", "services: { n1: { image: nats, command: -n $NAME } }");

        files.assertMeans("server_name: bus", FILE);
    }

    @Test
    void includesFollowTheMountsOfTheContainer() throws Exception {
        files.write("users.conf", "ping_max: 1");
        files.write("prod/users.conf", "ping_max: 9");
        files.write(FILE, """
                services:
                  n1:
                    image: nats
                    command: -c /etc/n.conf
                    environment: { A: a }
                    configs: [{ source: main, target: /etc/n.conf }]
                    volumes: ["./prod/users.conf:/etc/users.conf"]
                configs:
                  main: { content: "include users.conf\\nserver_tags: [$$A, ${B:-b}]" }""");

        files.assertMeans("ping_max: 9, server_tags: [a, b]", FILE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: -n 'n 1' -p=5",
                "command: [--name, n 1, --port, 5]",
                "entrypoint: /nats-server -p 5\ncommand: [-n, n 1]",
                "entrypoint: [nats-server, -p, 5, -n, n 1]",
                "command: -n n\\ 1 -p 5; -D",
                "environment: { N: n 1, MORE: -p 5 }\ncommand: [sh, -ec, 'mkdir /d && exec nats-server -n \"$$N\" $$MORE']"
            })
    void entrypointAndCommandMayBeStringsListsOrScripts(String keys) throws Exception {
        writeService(keys);

        files.assertMeans("server_name: 'n 1', port: 5", FILE);
    }

    @Test
    void replicasAndProfilesDecideWhichServersRun() throws Exception {
        files.export("COMPOSE_PROFILES", "prod");
        files.write(FILE, """
                services:
                  a: { image: nats, command: -js, deploy: { replicas: 2 } }
                  b: { image: nats, command: -js, scale: 0 }
                  c: { image: nats, command: -js, profiles: [prod] }
                  d: { image: nats, command: -js, profiles: [test] }""");

        assertThat(files.servers(FILE)).extracting(ServerConf::name).containsExactly("a-1", "a-2", "c");
        assertThat(files.unverified()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            { image: '${NATS_IMAGE}', command: -js }                                  | NATS_IMAGE
            { image: nats, command: '-n n${ID}' }                                     | $ID
            { image: nats, command: '--auth ${TOKEN}' }                               | $TOKEN
            { image: nats, command: --max_payload 5 }                                 | --max_payload
            { image: nats, command: -js true }                                        | argument 2
            { image: nats, entrypoint: /start.sh, command: -js }                      | /start.sh
            { image: nats, command: [sh, -c, 'sed -i s/a/b/ /f; nats-server'] }       | sed
            { image: nats, command: [sh, -c, 'echo a > /f; nats-server'] }            | echo
            { image: nats, command: [sh, -c, 'nats-server -n $$(uname -n)'] }         | $(...)
            { image: nats, command: -c /c/n.conf, volumes: ['./gone:/c'] }            | gone/n.conf
            { image: nats, command: -c /u --auth t, volumes: ['./users.conf:/u'] }    | --auth
            { image: bitnami/nats, command: -js }                                     | official image
            { build: ., command: -js }                                                | official image
            { image: nats, command: -js, profiles: [big] }                            | big
            { image: nats, command: -js, deploy: { mode: global } }                   | replicas
            { extends: { file: gone.yaml, service: a } }                              | gone.yaml
            { image: nats, volumes: ['./n.conf:/etc/nats/nats-server.conf'] }         | /nats-server.conf
            """)
    void whatCannotBeDeterminedIsReported(String service, String cause) throws Exception {
        files.write("n.conf", "port: 1");
        files.write("users.conf", "authorization { users: [{ user: a, password: b }] }");
        files.write(FILE, "services: { plain: { image: nats, command: -js }, other: " + service + " }");

        files.servers(FILE);

        assertThat(files.unverified()).anyMatch(problem -> problem.contains(cause));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            nats-server -n $$(hostname)                         | a-b-1.x.y
            nats-server -n `hostname`                           | a-b-1.x.y
            nats-server -n $${HOSTNAME##*-}                     | 1.x.y
            nats-server -n $${HOSTNAME#*-}                      | b-1.x.y
            nats-server -n $${HOSTNAME%%.*}                     | a-b-1
            nats-server -n $${HOSTNAME%.*}                      | a-b-1.x
            N=local; nats-server -n $$N                         | local
            export NAME=eu-$$HOSTNAME; nats-server -c /n.conf   | eu-a-b-1.x.y
            NAME=prefix exec nats-server -c /n.conf             | prefix
            NAME=changed && nats-server -c /n.conf              | changed
            NAME=other sleep 1; nats-server -c /n.conf          | given
            nats-server -c /n.conf; NAME=late                   | given
            """)
    void scriptMayComputeTheNameOfTheServer(String script, String name) throws Exception {
        files.write("n.conf", "server_name: $NAME");
        writeService("""
                hostname: a-b-1.x.y
                environment: [NAME=given]
                volumes: ["./n.conf:/n.conf"]
                command: [sh, -c, '%s']""".formatted(script));

        files.assertMeans("server_name: '" + name + "'", FILE);
    }

    @Test
    void variableThatAScriptDoesNotExportDoesNotReachTheServer() throws Exception {
        files.write("n.conf", "server_name: $NAME");
        writeService("volumes: ['./n.conf:/n.conf']\ncommand: [sh, -c, 'NAME=a; nats-server -c /n.conf']");

        assertThat(files.servers(FILE).get(0).hasExplicitName()).isFalse();
    }

    @Test
    void variablesOfAProjectOverrideThoseOfTheProjectsThatItIncludes() throws Exception {
        files.write(FILE, "include: [nats/compose.yaml]");
        files.write(".env", "A=outer");
        files.write("nats/.env", "A=inner\nB=${A}-b");
        files.write("nats/compose.yaml", "services: { n1: { image: nats, command: '-n ${A:-a}.${B:-b}' } }");

        files.assertMeans("server_name: outer.outer-b", FILE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image: acme/nats, command: -p 1                           | official image
            image: nats, build: ., command: -p 1                      | official image
            image: nats, command: -js, environment: [TMPDIR=/volume]  | TMPDIR
            """)
    void imageOrVariableThatMayChangeTheServerIsReported(String keys, String cause) throws Exception {
        files.write(FILE, "services: { n1: { " + keys + " } }");

        files.servers(FILE);

        assertThat(files.unverified()).singleElement().asString().contains(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"library/nats", "docker.io/nats", "docker.io/library/nats", "registry.example/hub/nats"})
    void officialImageMayComeFromAMirror(String image) throws Exception {
        files.write(FILE, "services: { n1: { image: " + image + ", command: -p 1 } }");

        files.assertMeans("port: 1", FILE);
    }
}
