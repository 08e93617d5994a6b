package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two labs that are one super-cluster: each is seen by itself, and one is lost and comes back. */
@Tag("long")
final class ConnectedLabsIT {
    private static final int FIRST = 28_200;

    @TempDir
    private Path home = Path.of("");

    /** Whatever a test leaves, this ends; only what has a configuration below the test's own directory. */
    @AfterEach
    void down() {
        ProcessHandle.allProcesses()
                .filter(p ->
                        p.info().arguments().stream().flatMap(Stream::of).anyMatch(a -> a.startsWith(home.toString())))
                .forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void oneIsLostAndComesBackAndNothingOfItIsTouched() throws IOException {
        lostAndBack("2.15.3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15"})
    void soItIsOnOlderReleases(String version) throws IOException {
        lostAndBack(version);
    }

    private void lostAndBack(String version) throws IOException {
        String one = topology("ONE", FIRST, "TWO", FIRST + 20, version);
        String two = topology("TWO", FIRST + 20, "ONE", FIRST, version);
        good("lab", "up", one, "--no-wait"); // its first leader needs votes of both
        good("lab", "up", two);
        good("lab", "up", one);

        for (String lab : List.of("ONE", "TWO")) {
            healthy(lab.equals("ONE") ? one : two, lab);
        }

        good("lab", "kill", "TWO", "--lab", "TWO");
        await().untilAsserted(() -> assertThat(status(one, "ONE").out().replaceAll("\\s+", " "))
                .contains("3 of 6 members answer", "gateway connection to the cluster `TWO`", "stretchc plan --lost ")
                .doesNotContain("nats stream rm"));
        assertThat(stretchc("plan", one, "--lab", "ONE").code()).isEqualTo(4);

        good("lab", "start", "TWO", "--lab", "TWO");
        healthy(one, "ONE");
        healthy(two, "TWO");
    }

    /** Everything holds, nothing is to be done, and the streams of the other cluster are its own affair. */
    private void healthy(String topology, String lab) {
        await().untilAsserted(() ->
                assertThat(status(topology, lab).out()).contains(lab + "  healthy: 3 of 3 servers answer", "1 seen"));
        await().untilAsserted(() ->
                assertThat(stretchc("verify", topology, "--lab", lab).code()).isZero());
        assertThat(stretchc("plan", topology, "--lab", lab).err()).contains("Nothing to do");
    }

    private Stretchc status(String topology, String lab) {
        return stretchc("status", topology, "--lab", lab);
    }

    private void good(String... words) {
        Stretchc run = stretchc(words);
        assertThat(run.code()).as(run.err()).isZero();
    }

    private Stretchc stretchc(String... words) {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("STRETCHC_STATE", home.toString());
        return Stretchc.run(environment, words);
    }

    private String topology(String name, int first, String other, int there, String version) throws IOException {
        var text = new StringBuilder("""
                format: 1
                cluster: { name: %s, domain: hub, server_version: %s }
                defaults: { host: 127.0.0.1 }
                gateway: { clusters: [{ name: %s, hosts: ["127.0.0.1:%d"] }] }
                accounts: [{ name: SYS, system: true }, { name: APP }]
                streams: [{ name: %s, account: APP, subjects: ["%s"], replicas: 3 }]
                sites:
                """.formatted(name, version, other, there + 3, name, name));
        for (int i = 1; i <= 3; i++) {
            int port = first + 4 * i;
            text.append("""
                      - name: %1$s%2$d
                        servers: [{ name: %1$s_%2$d, ports: { client: %3$d, cluster: %4$d, gateway: %5$d } }]
                    """.formatted(name.toLowerCase(java.util.Locale.ROOT), i, port, port + 1, port - 1));
        }
        return Files.writeString(home.resolve(name + ".yaml"), text).toString();
    }
}
