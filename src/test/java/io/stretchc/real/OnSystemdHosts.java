package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test of the ssh driver new hosts, and removes them afterwards. */
@Tag("root")
abstract class OnSystemdHosts {
    @TempDir
    private Path home = Path.of("");

    private final List<SystemdHosts> created = new ArrayList<>();

    SystemdHosts bootHosts(int count) throws IOException {
        SystemdHosts hosts = SystemdHosts.create(home.resolve("hosts"), count);
        created.add(hosts);
        return hosts;
    }

    /** Returns an operator whose topology has the sites paris, on the first half of the hosts, and madrid. */
    SshOperator createOperator(SystemdHosts hosts, int serversPerSite, String version)
            throws IOException, InterruptedException {
        return createOperator(hosts, List.of("paris", "madrid"), serversPerSite, version);
    }

    SshOperator createOperator(SystemdHosts hosts, List<String> sites, int serversPerSite, String version)
            throws IOException, InterruptedException {
        return new SshOperator(hosts, home.resolve("operator"), sites, serversPerSite, version);
    }

    SshOperator createOperator(SystemdHosts hosts, String topology) throws IOException, InterruptedException {
        return new SshOperator(hosts, home.resolve("operator"), topology);
    }

    static void assertExit(ExitCode expected, CommandRun run) {
        assertThat(run.code()).as("%s", run).isEqualTo(expected.number());
    }

    @AfterEach
    void saveLogsAndDestroyHosts() throws IOException {
        for (SystemdHosts hosts : created) {
            try (hosts) {
                Files.writeString(
                        Files.createDirectories(Operator.TRANSCRIPTS).resolve(home.getFileName() + ".log"),
                        hosts.readServerLogs());
            }
        }
    }
}
