package io.stretchc.application.drill;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.TopologyFiles;
import io.stretchc.drill.codec.TopologyDraft;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Tracks the current topology file of a drill. Each edit is written to a new file in the output directory. */
final class DrillTopology {
    private final Console console;
    private final String originalFile;
    private final Path outputDirectory;
    private String file;
    private int changeCount;

    DrillTopology(Console console, String file, Path outputDirectory) {
        this.console = console;
        this.originalFile = file;
        this.file = file;
        this.outputDirectory = outputDirectory;
    }

    /** Returns the current file, as it is written on a command line. */
    String file() {
        return file;
    }

    boolean isEdited() {
        return !file.equals(originalFile);
    }

    void use(String otherFile) {
        file = otherFile;
    }

    void useOriginal() {
        file = originalFile;
    }

    /** Edits the topology, and uses the result from now on; returns whether anything has changed. */
    boolean edit(Consumer<TopologyDraft> change) throws DrillException {
        var draft = new TopologyDraft(parse());
        change.accept(draft);
        if (!draft.isChanged()) {
            return false;
        }
        changeCount++;
        Path changed = outputDirectory.resolve(changeCount == 1 ? "changed.yaml" : "changed-" + changeCount + ".yaml");
        try {
            Files.writeString(changed, draft.toString());
        } catch (IOException e) {
            throw new DrillException("Cannot write the changed topology to " + Messages.quote(changed) + ".");
        }
        file = changed.toString();
        return true;
    }

    /** Edits the topology, but discards the edit if {@code validate} rejects it. Returns whether the edit is in use. */
    boolean editIfValid(Consumer<TopologyDraft> change, DrillShell shell) throws DrillException {
        String previousFile = file;
        if (!edit(change)) {
            return false;
        }
        DrillShell.CommandResult result =
                shell.run("validate", List.of("validate", file), ExitCode.OK, ExitCode.INVALID);
        if (!result.isSuccess()) {
            shell.progress().detail(result.summary());
            file = previousFile;
        }
        return result.isSuccess();
    }

    private SourceNode parse() {
        return Objects.requireNonNull(
                        TopologyFiles.read(file, console.in()).merged().value())
                .root();
    }
}
