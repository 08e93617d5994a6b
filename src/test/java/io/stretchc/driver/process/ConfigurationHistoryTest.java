package io.stretchc.driver.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.driver.process.ConfigurationHistory.Contents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigurationHistoryTest {
    private static final Instant WRITTEN = Instant.parse("2020-01-01T00:00:00Z");
    private static final Instant LOADED = WRITTEN.plusSeconds(60);

    @Test
    void theFilesThatWereLoadedOutlastSeveralCompilations(@TempDir Path out) throws IOException {
        ConfigurationHistory history = compile(out);
        history.replaceWith(new Contents("second", "second accounts"));
        history.replaceWith(new Contents("third", "third accounts"));
        assertThat(history.findAt(LOADED)).contains(new Contents("first", "first accounts"));
    }

    @Test
    void aFileThatSomethingElseOverwroteIsNotTakenForTheLoadedOne(@TempDir Path out) throws IOException {
        ConfigurationHistory history = compile(out);
        Files.writeString(out.resolve("C/accounts.conf"), "checked out");
        assertThat(history.findAt(LOADED)).isEmpty();
        history.keep();
        assertThat(history.findAt(LOADED)).isEmpty();
    }

    private static ConfigurationHistory compile(Path out) throws IOException {
        Path server = Files.createDirectories(out.resolve("C/servers")).resolve("n1.conf");
        Files.setLastModifiedTime(Files.writeString(server, "first"), FileTime.from(WRITTEN));
        Files.setLastModifiedTime(
                Files.writeString(out.resolve("C/accounts.conf"), "first accounts"), FileTime.from(WRITTEN));
        return new ConfigurationHistory(server);
    }
}
