package io.stretchc.driver;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.compiler.compile.TagsLine;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.UpgradeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Changes one line of a server's configuration, and replaces the file in one step. */
public final class ServerFile {
    private ServerFile() {}

    /** Writes the tags. */
    static Outcome retag(Path file, ServerName server, List<String> tags) {
        return change(
                file,
                server,
                text -> TagsLine.changed(text, tags),
                "the tags of " + Messages.of(server) + " in " + file + " are " + Messages.all(tags) + ".");
    }

    /** Says that the file of a server is not there, and how it comes there. */
    static Outcome.Failed missing(Path file) {
        return failed("""
                There is no configuration %s. Write it with `stretchc compile` or `stretchc arbiter`, or name its directory with
                `--out`. If the topology no longer has the server, plan with `--from OLD`.""", file);
    }

    /** Writes the file of a server that leaves, if the compiled files no longer have it. */
    static void keep(Path file, String former) {
        try {
            if (!Files.exists(file)) {
                Files.createDirectories(
                        Objects.requireNonNull(file.toAbsolutePath().getParent()));
                Files.writeString(file, former);
            }
        } catch (IOException e) {
            // whoever reads it says that it is missing
        }
    }

    /** Removes the file of a server that has left, unless somebody has changed more than its tags. */
    static void remove(Path file, String former) {
        try {
            if (TagsLine.changed(Files.readString(file), List.of()).equals(TagsLine.changed(former, List.of()))) {
                Files.delete(file);
            }
        } catch (IOException e) {
            // it is not there, or stays: nothing reads it any more
        }
    }

    /** Adds the setting that keeps older servers alive beside this one, if the action asks for it. */
    public static Outcome guard(Path file, UpgradeServer action) {
        if (!action.guarded()) {
            return new Outcome.Acted("");
        }
        String line = UpgradeServer.FLAG + "\n";
        return change(
                file,
                action.server(),
                text -> Optional.of(text.endsWith(line) ? text : text.stripTrailing() + "\n" + line),
                "the configuration " + file + " has the feature flag.");
    }

    private static Outcome change(
            Path file, ServerName server, Function<String, Optional<String>> change, String done) {
        try {
            String before = Files.readString(file);
            Optional<String> after = change.apply(before);
            if (after.isEmpty()) {
                return failed("""
                        The configuration %s of `%s` has neither a line `server_tags: [...]` nor a line `server_name: ...`. Compile
                        it again.""", file, server);
            }
            if (!after.get().equals(before)) {
                AtomicFile.write(file, after.get());
            }
            return new Outcome.Acted(done);
        } catch (IOException e) {
            return failed("""
                    The configuration %s of `%s` cannot be read and written. Check that it exists, and its
                    permissions.""", file, server);
        }
    }

    @FormatMethod
    private static Outcome.Failed failed(@FormatString String why, @Nullable Object... values) {
        return new Outcome.Failed(Messages.text(why, values));
    }
}
