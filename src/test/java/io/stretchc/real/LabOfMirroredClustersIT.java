package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Drills mirrored clusters, and then changes the lab that the drill has kept. */
@Tag("long")
@Tag("mirrored")
final class LabOfMirroredClustersIT {
    private static final String VERSION = "2.14.11";
    private static final String FIRST_PORT = "18600";

    /** The listening site has three ports for each server, and comes first. */
    private static final String FIRST_URL_OF_WEST = "nats://127.0.0.1:18609";

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void killServers() {
        TestProcesses.killAllUnder(home);
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aDrillAccountsForEveryMessageAndLeavesALabThatCanBeChanged() throws Exception {
        Path movedClients = home.resolve("moved");
        String text = Files.readString(Path.of("topologies/mirrored.yaml"))
                .replace("2.15.4", VERSION)
                .replace("primary: east", "primary: west\n    move_clients: [touch, " + movedClients + "]");
        String topology = Files.writeString(home.resolve("mirrored.yaml"), text).toString();

        JsonNode report = run(
                        "drill",
                        topology,
                        "--ports",
                        FIRST_PORT,
                        "--rate",
                        "50",
                        "--keep",
                        "--format",
                        "json",
                        "--out",
                        home.resolve("out").toString())
                .json();

        JsonNode operations = report.path("operations");
        assertThat(operations.findValuesAsText("operation"))
                .containsExactly("switchover", "switchover", "failover", "failback");
        assertThat(operations.findValuesAsText("primary")).containsExactly("east", "west", "east", "west");
        JsonNode failover = operations.get(2);
        assertThat(failover.path("missing").asLong())
                .isPositive()
                .isEqualTo(failover.path("saved").asLong())
                .isEqualTo(report.at("/rpo/lost").asLong());
        assertThat(movedClients).doesNotExist();
        assertThat(report.path("stages").findValuesAsText("name"))
                .filteredOn("check contents"::equals)
                .hasSize(6);
        assertThat(run("lab", "env").out()).contains(FIRST_URL_OF_WEST);
        assertThat(run("lab", "env", "--in-site", "east").out()).doesNotContain(FIRST_URL_OF_WEST);

        Files.writeString(
                Path.of(topology),
                text.replace("sync_interval: always", "sync_interval: always\n  extra: { max_control_line: 8192 }"));
        String plan = home.resolve("change.yaml").toString();
        assertThat(run("plan", topology, "-o", plan).out()).contains("server east_1", "server west_1");
        run("apply", plan, "--yes");
        run("plan", topology, "--detailed-exitcode");
        run("verify", topology);
        run("drift", topology);
        run("lab", "down");
    }

    /** Runs a command that must succeed. */
    private CommandRun run(String... arguments) {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("STRETCHC_STATE", home.toString());
        CommandRun result = CommandRun.run(environment, arguments);
        assertThat(result.code()).as("%s%s", result.err(), result.out()).isZero();
        return result;
    }
}
