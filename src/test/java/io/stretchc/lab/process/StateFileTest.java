package io.stretchc.lab.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.diag.StretchcException.Kind;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The memory of labs between commands. */
class StateFileTest {
    @TempDir
    private Path directory = Path.of("");

    static LabState state(Path directory) {
        LocalServer server = new LocalServer(
                new ServerName("us_1"),
                Role.STAND_IN,
                "STRETCH",
                new SiteName("us"),
                new ServerVersion(2, 10, 27),
                Path.of("/bin/nats-server"),
                directory.resolve("us_1.conf"),
                directory.resolve("store"),
                directory.resolve("log"),
                "127.0.0.1",
                4222,
                List.of(4222, 4242),
                "ns");
        return new LabState(
                new LabName("STRETCH"),
                Path.of("/t.yaml"),
                "abc",
                "secret-word",
                "UKEY",
                List.of("A_VARIABLE"),
                "10.213.0.",
                new WanProfile(java.time.Duration.ofMillis(40), java.time.Duration.ofMillis(5), 0.5),
                List.of(new LabState.Cluster("STRETCH", "stretchc-lab", "SYS", List.of("APP"), null)),
                List.of(server),
                List.of(List.of("us_1", "emea_1")));
    }

    @Test
    void labStateSurvivesARoundTrip() throws Exception {
        Path path = directory.resolve("lab.json");
        var file = new StateFile(path);
        assertThat(file.read()).isEmpty();

        file.write(state(directory));
        file.write(state(directory));

        assertThat(file.read()).contains(state(directory));
        assertThat(Files.getPosixFilePermissions(path)).hasSize(2);
        assertThat(state(directory).toString()).doesNotContain("secret-word");
    }

    @Test
    void labStateOfAnEarlierVersionIsRead() throws Exception {
        Path path = Files.writeString(directory.resolve("lab.json"), """
                {
                  "format" : 1,
                  "name" : "compat",
                  "topology" : "/t.yaml",
                  "digest" : "abc",
                  "password" : "secret-word",
                  "leaf_key" : "UKEY",
                  "variables" : [ ],
                  "clusters" : [ {
                    "name" : "STRETCH",
                    "user" : "stretchc-lab",
                    "system" : "SYS",
                    "accounts" : [ "acc1" ]
                  } ],
                  "servers" : [ {
                    "name" : "us_1",
                    "role" : "stand-ins",
                    "cluster" : "STRETCH",
                    "site" : "emea",
                    "version" : "2.15.3",
                    "binary" : "/bin/nats-server",
                    "configuration" : "/lab/us_1.conf",
                    "store" : "/lab/store",
                    "log" : "/lab/log",
                    "host" : "127.0.0.1",
                    "client" : 23048,
                    "ports" : [ 23048, 23049, 23050 ]
                  } ],
                  "cuts" : [ ]
                }
                """);

        LabState state = new StateFile(path).read().orElseThrow();

        assertThat(state.name()).isEqualTo(new LabName("compat"));
        assertThat(state.servers()).extracting(LocalServer::role).containsExactly(Role.STAND_IN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{",
                "null",
                "{\"format\":2}",
                "{\"format\":1,\"clusters\":[{}]}",
                "{\"format\":1,\"name\":\"../x\",\"clusters\":[{\"name\":\"a\",\"user\":\"u\",\"system\":\"s\"}]}"
            })
    void invalidLabStateIsRefusedWithARemedy(String text) throws IOException {
        Path path = directory.resolve("lab.json");
        Files.writeString(path, text);

        assertThatThrownBy(() -> new StateFile(path).read())
                .isInstanceOfSatisfying(
                        LocalServerException.class, e -> assertThat(e.kind()).isEqualTo(Kind.REFUSED))
                .hasMessageContaining(path.toString())
                .hasMessageContaining("stretchc lab down --lab");
    }

    @Test
    void aLabIsLockedForOneCommandAtATime() throws Exception {
        LabHome home = LabHome.of(Map.of("STRETCHC_STATE", directory.toString()));
        var name = new LabName("a");
        try (var lock = home.lock(name)) {
            assertThat(lock).isNotNull();
            assertThatThrownBy(() -> home.lock(name))
                    .isInstanceOfSatisfying(
                            LocalServerException.class,
                            e -> assertThat(e.kind()).isEqualTo(Kind.REFUSED))
                    .hasMessageContaining("`a`");
        }
        home.lock(name).close();
    }

    @Test
    void selectorNamesAServerASiteOrACluster() throws Exception {
        var targets = new ServerSelector(state(directory));
        assertThat(targets.serversAndStandbys(List.of("us"))).hasSize(1);
        assertThat(targets.servers(List.of("us"))).isEmpty();
        assertThat(targets.servers(List.of(" us_1 ,", "us_1"))).hasSize(1);
        assertThat(targets.serversAndStandbys(List.of("STRETCH"))).hasSize(1);
        assertThatThrownBy(() -> targets.servers(List.of("eu")))
                .isInstanceOfSatisfying(
                        LocalServerException.class, e -> assertThat(e.kind()).isEqualTo(Kind.USAGE))
                .hasMessageContainingAll("`eu`", "`us`", "`us_1`");
    }
}
