package io.stretchc.real;

import io.stretchc.platform.system.Directories;
import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Servers on loopback that run compiled files, and that a topology's {@code lifecycle} commands operate. */
final class LoopbackHosts {
    private final Path directory;
    private final JobShell operator;

    /** Creates the hosts, on which servers run with these environment variables. */
    LoopbackHosts(Path directory, String version, Map<String, String> environment) throws Exception {
        this.directory = Files.createDirectories(directory);
        this.operator = new JobShell(directory.resolveSibling("operator"));
        Files.copy(Path.of("src/test/resources/io/stretchc/pipeline/host"), script());
        Files.copy(Binaries.of(version), directory.resolve("nats-server"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(
                directory.resolve("environment"),
                environment.entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
                        .collect(Collectors.joining()));
        operator.require("chmod +x " + script());
    }

    private Path script() {
        return directory.resolve("host");
    }

    /** Returns the {@code lifecycle} block of a topology that runs on these hosts. */
    String lifecycle() {
        return """
                lifecycle:
                  kind: command
                  start: [HOST, start, "{server}", "{config}"]
                  stop: [HOST, stop, "{server}"]
                  reload: [HOST, reload, "{server}", "{config}"]
                  deploy: [HOST, deploy, "{server}", "{config}"]
                  copy: [HOST, copy, "{server}", "{store}", "{run}"]
                  set_aside: [HOST, set-aside, "{server}", "{store}", "{run}"]
                """.replace("HOST", script().toString());
    }

    void start(String server, Path compiled) throws Exception {
        operator.require("%s start %s %s/servers/%2$s.conf".formatted(script(), server, compiled));
    }

    /** Ends a server at once, as a power failure does. */
    void kill(String server) throws Exception {
        operator.require(script() + " kill " + server);
    }

    /** Adds a line to the configuration of a running server and reloads it, behind the back of the pipeline. */
    void reconfigureByHand(String server, String line) throws Exception {
        operator.require("cd %s && echo '%s' >> servers/server.conf && kill -HUP $(cat pid)"
                .formatted(directory.resolve(server), line));
    }

    /** Copies the files and the environment of each running server, as the page of IV108 describes. */
    void copyTo(Path copies) throws IOException {
        CopyOption[] withTimes = {StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING};
        for (Path host : Directories.list(directory)) {
            Path pid = host.resolve("pid");
            Path environ =
                    Files.exists(pid) ? Path.of("/proc", Files.readString(pid).strip(), "environ") : pid;
            if (Files.exists(environ.resolveSibling("exe"))) {
                String server = String.valueOf(host.getFileName());
                Path servers = Files.createDirectories(copies.resolve(server).resolve("servers"));
                Files.copy(host.resolve("accounts.conf"), servers.resolveSibling("accounts.conf"), withTimes);
                Files.copy(host.resolve("servers/server.conf"), servers.resolve(server + ".conf"), withTimes);
                Files.write(servers.resolveSibling("environ"), Files.readAllBytes(environ));
            }
        }
    }

    /** Makes the next start of a server wait until the process that asked for it is killed. */
    void holdStarts() throws Exception {
        operator.require("mkfifo " + directory.resolve("hold"));
    }

    /** Returns the server whose start is waiting, or an empty string. */
    String heldServer() throws IOException {
        Path held = directory.resolve("held");
        return Files.exists(held) ? Files.readString(held).strip() : "";
    }

    void releaseStarts() throws IOException {
        Files.delete(directory.resolve("hold"));
    }

    void killAll() throws Exception {
        List<Path> servers;
        try (Stream<Path> entries = Files.list(directory)) {
            servers =
                    entries.filter(entry -> Files.exists(entry.resolve("pid"))).toList();
        }
        for (Path server : servers) {
            kill(String.valueOf(server.getFileName()));
        }
    }
}
