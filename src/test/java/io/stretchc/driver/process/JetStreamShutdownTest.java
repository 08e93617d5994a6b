package io.stretchc.driver.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class JetStreamShutdownTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2.9.25", "2.11.2", "2.11.10", "2.11.11", "2.12.0", "2.12.2", "2.12.15", "2.14.5", "2.14.6", "2.14.11",
                "3.12.5"
            })
    void theScriptAgreesWithTheFact(String version) {
        assertThat(succeeds("needs_lame_duck_mode 'nats-server: v" + version + "'"))
                .isEqualTo(ServerFact.LAME_DUCK_MODE_KEEPS_PURGES.isTrueFor(
                        ServerVersion.parse(version).orElseThrow()));
    }

    @Test
    void anUnknownVersionStopsInLameDuckMode() {
        assertThat(succeeds("needs_lame_duck_mode ''")).isTrue();
    }

    @Test
    void theShutdownIsCompleteOnceNoRaftLogIsOpen(@TempDir Path store) throws IOException {
        ProcessHandle self = ProcessHandle.current();
        Path group = Files.createDirectories(store.resolve("jetstream/SYS/_js_/_meta_/msgs"));

        try (OutputStream log = Files.newOutputStream(group.resolve("1.blk"))) {
            log.write(0);
            assertThat(JetStreamShutdown.isComplete(self)).isFalse();
            assertThat(succeeds("may_have_open_raft_log " + self.pid())).isTrue();
        }

        assertThat(JetStreamShutdown.isComplete(self)).isTrue();
        assertThat(succeeds("may_have_open_raft_log " + self.pid())).isFalse();
    }

    @Test
    void theScriptWaitsForAProcessWhoseFilesAreHiddenUntilItHasEnded() {
        assertThat(succeeds("ls() { return 2; }; may_have_open_raft_log $$")).isTrue();
        assertThat(succeeds(": & wait; may_have_open_raft_log $!")).isFalse();
    }

    private static boolean succeeds(String commands) {
        return ProcessRunner.run(Duration.ofMinutes(1), "sh", "-euc", JetStreamShutdown.SHELL_FUNCTIONS + commands)
                .isSuccess();
    }
}
