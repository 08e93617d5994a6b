package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A lab for tests that also need a client in the account {@code acc1}. */
record BackupLab(Path home, String topology, Map<String, String> environment, LabEnv account) implements AutoCloseable {
    /** Starts {@code stretch.yaml}, with additional stream declarations if {@code streams} is not empty. */
    static BackupLab up(Path home, String version, int ports, String streams) throws IOException {
        Path topology = home.resolve("stretch.yaml");
        Files.writeString(
                topology,
                Files.readString(Path.of("topologies/stretch.yaml")).replace("\nstreams:\n", "\nstreams:\n" + streams));
        return up(home, topology.toString(), "STRETCH", version, ports);
    }

    static BackupLab up(Path home, String topology, String name, String version, int ports) {
        var environment = new TreeMap<>(System.getenv());
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        CommandRun up = CommandRun.run(
                environment,
                "lab",
                "up",
                topology,
                "--name",
                name,
                "--ports",
                Integer.toString(ports),
                "--server-version",
                version);
        assertThat(up.code()).as(up.toString()).isZero();
        CommandRun env = CommandRun.run(environment, "lab", "env", "--lab", name, "--account", "acc1");
        return new BackupLab(home, topology, environment, LabEnv.parse(env.out()));
    }

    /** Returns the names of a stream's peers. A peer whose name is unknown is an empty string. */
    List<String> streamPeers(String stream, String lab) throws IOException {
        Path file = home.resolve("observed.json");
        runOk("observe", topology, "--lab", lab, "-o", file.toString());
        var names = new ArrayList<String>();
        for (JsonNode observed : SystemView.parseJson(Files.readString(file)).path("streams")) {
            if (observed.path("name").asText().equals(stream)) {
                observed.path("members").forEach(m -> names.add(m.path("name").asText("")));
            }
        }
        return names;
    }

    TestClient client() {
        return TestClient.connect(account.options());
    }

    CommandRun run(String... arguments) {
        return CommandRun.run(environment, arguments);
    }

    CommandRun runOk(String... arguments) {
        CommandRun result = run(arguments);
        assertThat(result.code())
                .as(String.join(" ", arguments) + "\n" + result)
                .isZero();
        return result;
    }

    /** Returns arguments for the nats CLI: the credentials of {@code acc1}, followed by the given ones. */
    String[] withCredentials(Object... arguments) {
        var all = new ArrayList<String>(
                List.of("--server", account.urls(), "--user", account.user(), "--password", account.password()));
        for (Object word : arguments) {
            all.add(word.toString());
        }
        return all.toArray(String[]::new);
    }

    @Override
    public void close() {
        LabTeardown.run(home.resolve("state"));
    }
}
