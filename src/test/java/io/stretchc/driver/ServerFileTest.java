package io.stretchc.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.run.Driver.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tags in the configuration of a server, on real files. */
class ServerFileTest {
    private static final ServerName SERVER = new ServerName("us_1");

    private static final String BEFORE = """
            server_name: "us_1"
            server_tags: ["dc:1", "ha:1"]
            port: 4222
            """;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void retagChangesOnlyTheTagsLine() throws IOException {
        Path file = configuration(BEFORE);

        Outcome outcome = ServerFile.retag(file, SERVER, List.of("dc:1", "ha:2"));

        assertThat(outcome).isInstanceOf(Outcome.Acted.class).asString().contains("us_1", "ha:2", file.toString());
        assertThat(file).hasContent(BEFORE.replace("ha:1", "ha:2"));
        assertThat(directory).isDirectoryContaining(p -> p.equals(file)).isDirectoryNotContaining(p -> !p.equals(file));
    }

    @Test
    void aServerWithoutTagsGetsTheLineAfterItsName() throws IOException {
        Path file = configuration("server_name: \"us_1\"\nport: 4222\n");

        ServerFile.retag(file, SERVER, List.of("ha:1"));

        assertThat(file).hasContent("server_name: \"us_1\"\nserver_tags: [\"ha:1\"]\nport: 4222\n");
    }

    /** The server may run as another user, who can read the file only if its permissions stay. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theFileKeepsItsPermissions() throws IOException {
        Path file = configuration(BEFORE);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));

        ServerFile.retag(file, SERVER, List.of("ha:2"));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
    }

    @Test
    void retagWithTheSameTagsDoesNotRewriteTheFile() throws IOException {
        Path file = configuration(BEFORE);
        Object same = Files.readAttributes(file, "fileKey").get("fileKey");

        Outcome outcome = ServerFile.retag(file, SERVER, List.of("dc:1", "ha:1"));

        assertThat(outcome).isInstanceOf(Outcome.Acted.class);
        assertThat(Files.readAttributes(file, "fileKey")).containsEntry("fileKey", same);
    }

    @Test
    void retagFailsAndKeepsAFileWithoutAServerName() throws IOException {
        Path file = configuration("port: 4222\n");

        Outcome outcome = ServerFile.retag(file, SERVER, List.of("ha:2"));

        assertThat(outcome).isInstanceOf(Outcome.Failed.class).asString().contains(file.toString());
        assertThat(file).hasContent("port: 4222\n");
    }

    @Test
    void aFileThatIsMissingIsNamed() {
        Path missing = directory.resolve("us_1.conf");

        assertThat(ServerFile.retag(missing, SERVER, List.of("ha:2")))
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains("us_1", missing.toString());
    }

    private Path configuration(String text) throws IOException {
        return Files.writeString(directory.resolve("us_1.conf"), text);
    }

    @Test
    void theFileOfARemovedServerIsDeletedIfOnlyItsCommentsDiffer() throws IOException {
        Path file = configuration("# compiled by another version\n" + BEFORE);

        ServerFile.deleteIfUnedited(file, BEFORE);

        assertThat(file).doesNotExist();
    }

    @Test
    void theFileOfARemovedServerIsKeptIfASettingWasEdited() throws IOException {
        Path file = configuration(BEFORE.replace("4222", "4223"));

        ServerFile.deleteIfUnedited(file, BEFORE);

        assertThat(file).exists();
    }
}
