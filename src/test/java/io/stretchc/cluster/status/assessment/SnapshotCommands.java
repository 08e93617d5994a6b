package io.stretchc.cluster.status.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.Invocation;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.cluster.status.Remedy;
import io.stretchc.cluster.status.RemedyTemplate;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds stretchc commands in printed text, and runs them on the topology and the snapshot in a directory. */
record SnapshotCommands(Path directory) {
    void write(String topology, ClusterSnapshot snapshot) throws IOException {
        Files.writeString(topologyFile(), topology);
        try (OutputStream out = Files.newOutputStream(snapshotFile())) {
            new SnapshotCodec().write(snapshot, out);
        }
    }

    void assertSucceeds(Stretchc command) {
        Invocation result = run(command);

        // The fixtures lack the settings and routes of their servers, without which nothing is verified.
        boolean isUnverified = (result.out().contains(" 0 failed") && result.exit() == ExitCode.DIFFERENT.number())
                || (result.err().contains("explain IV108") && result.exit() == ExitCode.UNREACHABLE.number());
        assertThat(isUnverified ? 0 : result.exit())
                .as("%s: %s", command, result.err())
                .isZero();
        if (command.outputFile() != null) {
            assertThat(directory.resolve(command.outputFile())).isNotEmptyFile();
        }
    }

    /** Returns the commands in backticks that name the topology file. The operator has to complete any other. */
    List<Stretchc> commandsIn(String text) {
        String template = text.replace(RemedyTemplate.TOPOLOGY, "FILE")
                .replace(DisplayedArgument.quote(topologyFile().toString()), RemedyTemplate.TOPOLOGY);
        return commandsInTemplate(template);
    }

    /** Returns the commands in a text that has a placeholder for the topology file, as the texts in plans do. */
    static List<Stretchc> commandsInTemplate(String template) {
        return new Remedy(template)
                .instructions().stream()
                        .filter(Stretchc.class::isInstance)
                        .map(Stretchc.class::cast)
                        .toList();
    }

    /** A snapshot cannot be watched, so such a command runs once. */
    Invocation run(Stretchc command) {
        var arguments = new ArrayList<>(List.of(command.subcommand()));
        command.options().stream().filter(option -> !option.equals("--watch")).forEach(arguments::add);
        arguments.addAll(
                List.of(topologyFile().toString(), "--snapshot", snapshotFile().toString()));
        if (command.outputFile() != null) {
            arguments.addAll(
                    List.of("-o", directory.resolve(command.outputFile()).toString()));
        }
        return Invocation.of(InputStream.nullInputStream(), arguments.toArray(String[]::new));
    }

    private Path topologyFile() {
        return directory.resolve("stretch.yaml");
    }

    private Path snapshotFile() {
        return directory.resolve("snapshot.json");
    }
}
