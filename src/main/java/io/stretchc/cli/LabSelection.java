package io.stretchc.cli;

import io.stretchc.application.lab.LabCatalog;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.diag.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Selects the lab of a command: by name, by the topology file that it was made from, or as the one that runs. */
final class LabSelection extends Options {
    private final Value<@Nullable String> lab = text("--lab NAME", "The lab, if more than one runs.");

    /** The name, if one was given. */
    Optional<String> name() {
        return Optional.ofNullable(lab.get());
    }

    /** Selects the lab of a command that takes nothing but its topology. */
    LabState only(LabCatalog labs, List<String> topology) throws LocalServerException {
        var rest = new ArrayList<>(topology);
        LabState selected = select(labs, rest);
        if (!rest.isEmpty()) {
            throw LocalServerException.invalid(
                    Messages.of(rest.get(0)) + " is not a topology file. To choose a lab by its name, use `--lab`.");
        }
        return selected;
    }

    /**
     * Selects the lab.
     *
     * @param words the arguments of the command line; a topology file among them selects the lab, and is removed
     */
    LabState select(LabCatalog labs, List<String> words) throws LocalServerException {
        Optional<String> file =
                words.stream().filter(w -> w.matches("(?s).*\\.ya?ml")).findFirst();
        if (file.isPresent() && !Files.exists(Path.of(file.get()))) {
            throw LocalServerException.invalid("There is no topology " + Messages.of(file.get()) + ".");
        }
        file.ifPresent(words::remove);
        if (lab.get() != null || file.isEmpty()) {
            return labs.select(lab.get());
        }
        Path made = Path.of(file.get()).toAbsolutePath().normalize();
        List<LabState> same = labs.home().all().stream()
                .filter(l -> l.topology().equals(made))
                .toList();
        if (same.isEmpty()) {
            throw LocalServerException.invalid(
                    "There is no lab of " + made + " on this machine; `stretchc lab up` starts one.");
        }
        return LabCatalog.selectOnly(same);
    }
}
