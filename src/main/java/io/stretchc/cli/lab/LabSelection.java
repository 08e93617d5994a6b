package io.stretchc.cli.lab;

import io.stretchc.application.lab.LabCatalog;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.FileArgument;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.importer.InputKind;
import io.stretchc.lab.process.LabState;
import io.stretchc.platform.text.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Selects a lab: by {@code --lab}, else by a topology file among the arguments, else as the only one that is running.
 */
final class LabSelection {
    @Option(names = "--lab", paramLabel = "NAME", description = "Lab to use, if more than one is running.")
    private @Nullable String labName;

    Optional<String> labName() {
        return Optional.ofNullable(labName);
    }

    /** Selects the lab for a command whose only possible argument is the topology file. */
    SelectedLab selectWithoutTargets(Console console, List<String> arguments) throws LocalServerException {
        SelectedLab selected = select(console, arguments);
        if (!selected.arguments().isEmpty()) {
            throw LocalServerException.invalid(
                    Messages.quote(selected.arguments().get(0))
                            + " is not a topology file\n\nTo select a lab by name, pass `--lab NAME`.");
        }
        return selected;
    }

    /** Selects the lab for a command whose arguments may include the topology file at any position. */
    SelectedLab select(Console console, List<String> arguments) throws LocalServerException {
        LabCatalog catalog = LabCatalog.of(console.environment());
        Optional<String> topologyFile =
                arguments.stream().filter(LabSelection::namesTopology).findFirst();
        if (topologyFile.isPresent() && !Files.exists(Path.of(topologyFile.get()))) {
            throw LocalServerException.invalid("topology file " + Messages.quote(topologyFile.get()) + " not found");
        }
        var otherArguments = new ArrayList<>(arguments);
        topologyFile.ifPresent(otherArguments::remove);
        LabState state = labName == null && topologyFile.isPresent()
                ? selectByTopologyFile(catalog, Path.of(topologyFile.get()))
                : catalog.select(labName);
        return new SelectedLab(catalog.home(), state, otherArguments);
    }

    private static boolean namesTopology(String argument) {
        return argument.endsWith(".yaml")
                || argument.endsWith(".yml")
                || FileArgument.kindOf(argument) == InputKind.TOPOLOGY;
    }

    private static LabState selectByTopologyFile(LabCatalog catalog, Path file) throws LocalServerException {
        Path absolute = file.toAbsolutePath().normalize();
        List<LabState> matches = catalog.home().all().stream()
                .filter(lab -> lab.topology().equals(absolute))
                .toList();
        if (matches.isEmpty()) {
            throw LocalServerException.invalid("no lab found for topology " + Messages.quote(file)
                    + "\n\nStart one with `stretchc lab up " + DisplayedArgument.quote(file.toString()) + "`.");
        }
        return LabCatalog.selectOnly(matches);
    }
}
