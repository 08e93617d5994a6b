package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the store commands of the example lifecycles on a host that is a directory. The store is a symbolic link. */
@EnabledOnOs(OS.LINUX)
final class ExampleStoresTest {
    private static final Path EXAMPLES = Path.of("src/docs/examples").toAbsolutePath();

    @TempDir
    private Path hosts = Path.of("");

    private Path volume = Path.of("");

    @BeforeEach
    void createStore() throws IOException {
        volume = Files.createDirectories(hosts.resolve("h1/volume"));
        Files.createSymbolicLink(hosts.resolve("h1/store"), volume);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nats-host", "nats.yml"})
    void aCopyHasTheFilesBehindLinks(String example) throws Exception {
        Path elsewhere = Files.createDirectories(hosts.resolve("h1/elsewhere"));
        Files.writeString(elsewhere.resolve("1.blk"), "messages");
        Files.createSymbolicLink(volume.resolve("jetstream"), elsewhere);

        assertThat(succeeds(example, "copy")).isTrue();

        Files.delete(elsewhere.resolve("1.blk"));
        assertThat(hosts.resolve("h1/store.run/jetstream/1.blk")).hasContent("messages");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nats-host", "nats.yml"})
    void aMissingOrEmptyStoreIsNotCopied(String example) throws Exception {
        assertThat(succeeds(example, "copy")).isFalse();

        Files.createDirectory(volume.resolve("jetstream"));
        assertThat(succeeds(example, "copy")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nats-host", "nats.yml"})
    void aStoreIsSetAsideOnItsVolumeAndNeverOverwritten(String example) throws Exception {
        assertThat(succeeds(example, "set_aside")).isTrue();
        Files.writeString(Files.createDirectory(volume.resolve("jetstream")).resolve("1.blk"), "messages");

        assertThat(succeeds(example, "set_aside")).isTrue();
        assertThat(volume.resolve("jetstream")).doesNotExist();

        Files.createDirectory(volume.resolve("jetstream"));
        assertThat(succeeds(example, "set_aside")).isFalse();
        assertThat(volume.resolve("set-aside.run/jetstream/1.blk")).hasContent("messages");
    }

    private boolean succeeds(String example, String action) throws IOException, InterruptedException {
        String file = EXAMPLES.resolve(example).toString();
        List<List<String>> commands = example.equals("nats-host")
                ? List.of(List.of(file, action.replace('_', '-'), "h1", "n1", "./store", "run"))
                : AnsiblePlaybook.commands(
                        List.of(file, "-t", action, "-e", "host=h1 server=n1 store=./store run=run"));
        assertThat(commands).isNotEmpty();
        Path tools = Path.of("src/test/resources/io/stretchc/hosts").toAbsolutePath();
        for (List<String> command : commands) {
            var builder = new ProcessBuilder("env", "PATH=" + tools + ":" + System.getenv("PATH"));
            builder.command().addAll(command);
            builder.environment().put("HOSTS", hosts.toString());
            builder.environment().put("EXAMPLES", EXAMPLES.toString());
            if (builder.start().waitFor() != 0) {
                return false;
            }
        }
        return true;
    }
}
