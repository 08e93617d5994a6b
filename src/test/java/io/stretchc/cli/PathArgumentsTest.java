package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cli.common.PathArguments;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;

/** A URL is not a path, in any command. */
class PathArgumentsTest {
    @ParameterizedTest
    @CsvSource({
        "--out, backup --out URL",
        "--out, compile topologies/stretch.yaml -o URL",
        "--output, plan topologies/stretch.yaml -o URL",
        "--backups, plan recover --lost us topologies/stretch.yaml --backups URL",
        "--backup-to, apply plan.yaml --backup-to URL",
        "--out, drill topologies/stretch.yaml --out=URL",
        "DIR, restore-stream URL",
        "FILE, init URL",
        "TOPOLOGY, validate topologies/stretch.yaml URL"
    })
    void urlIsRefusedWithoutItsPassword(String name, String command) {
        Invocation run =
                Invocation.of(command.replace("URL", "s3://key:secret@bucket/x").split(" "));

        assertThat(run.exit()).isEqualTo(2);
        assertThat(run.err()).contains("`" + name + "` must be a local path").doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GS://bucket", "file:///x", "s3:bucket/x", "s3:https://host/x", "user@host:/x"})
    void otherRemoteLocationsAreRefused(String location) {
        assertThat(Invocation.of("restore-stream", location).err()).contains("must be a local path");
    }

    @ParameterizedTest
    @ValueSource(strings = {"./s3://x", "backup-2026-01-02T03:04:05/APP", "/x/s3:/y", "C:/x"})
    void localPathMayHaveAColon(String path) {
        assertThat(Invocation.of("restore-stream", path).err()).contains("not found");
    }

    @Test
    void stateDirectoryMustBeLocal() {
        Invocation run = Invocation.of(Map.of("STRETCHC_STATE", "s3://bucket"), "lab", "status");

        assertThat(run.err()).contains("`STRETCHC_STATE` must be a local path");
    }

    @Test
    void everyFieldForAPathHasTheLabelOfOne() {
        List<ArgSpec> paths = CommandCatalog.commandClasses().stream()
                .flatMap(command -> argumentsOf(new CommandLine(command)))
                .filter(argument -> argument.userObject() instanceof Field field
                        && (field.getType() == Path.class
                                || field.getName().matches("(?i).*(files?|directory|topology)")))
                .toList();

        assertThat(paths).hasSizeGreaterThan(100).allMatch(PathArguments::isPath);
    }

    private static Stream<ArgSpec> argumentsOf(CommandLine command) {
        return Stream.concat(
                command.getCommandSpec().args().stream(),
                command.getSubcommands().values().stream().flatMap(PathArgumentsTest::argumentsOf));
    }
}
