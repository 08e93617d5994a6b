package io.stretchc.application.drill;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.SourceText;
import io.stretchc.drill.codec.TopologyDraft;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.syntax.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** The topology file of a drill, which changes on the way. Each change is a further file beside the results. */
final class DrillTopology {
    private final Console console;
    private final String first;
    private final Path out;
    private String file;
    private int changes;

    DrillTopology(Console console, String file, Path out) {
        this.console = console;
        this.first = file;
        this.file = file;
        this.out = out;
    }

    /** The file, as a user would name it. */
    String file() {
        return file;
    }

    /** Goes on with another file of the user. */
    void use(String other) {
        file = other;
    }

    /** Goes on with the file that the user named first. */
    void changeBack() {
        file = first;
    }

    /** Edits the topology, and uses the result from now on; returns whether anything has changed. */
    boolean edit(Consumer<TopologyDraft> change) throws DrillException {
        var draft = new TopologyDraft(declared());
        change.accept(draft);
        if (!draft.changed()) {
            return false;
        }
        changes++;
        Path changed = out.resolve(changes == 1 ? "changed.yaml" : "changed-" + changes + ".yaml");
        try {
            Files.writeString(changed, draft.toString());
        } catch (IOException e) {
            throw new DrillException("The changed topology cannot be written to " + Messages.of(changed) + ".");
        }
        file = changed.toString();
        return true;
    }

    /** The same as somebody does who checks the result, and goes on without it if {@code validate} finds an error. */
    boolean editChecked(Consumer<TopologyDraft> change, DrillShell shell) throws DrillException {
        String before = file;
        if (!edit(change)) {
            return false;
        }
        DrillShell.Said said = shell.run("validate", List.of(0, ExitCode.INVALID.number()), List.of("validate", file));
        if (said.exit() != 0) {
            shell.say(said.last());
            file = before;
        }
        return said.exit() == 0;
    }

    private SourceNode declared() {
        SourceText source = SourceText.read(file, console.in());
        return Objects.requireNonNull(YamlReader.read(file, Objects.requireNonNull(source.text()))
                        .value())
                .root();
    }
}
