package io.stretchc.importer.deployment;

import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.InputLimit;
import io.stretchc.platform.text.Messages;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** What all readers of one set of files share: their surroundings, their findings, and the limits on their work. */
public final class ReadContext {
    private final InputFiles files;
    private final UnaryOperator<@Nullable String> shell;
    private final Set<UnverifiedPart> unverified = new LinkedHashSet<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final SortedSet<String> usedShellVariables = new TreeSet<>();
    private final Map<String, String> originalsByCopy = new HashMap<>();
    private long expandedCharacters;
    private long servers;
    private @Nullable String assumedReleaseName;

    /**
     * Creates a context.
     *
     * @param shell gives the value of an environment variable of this process, or null if it is not set
     */
    public ReadContext(InputFiles files, UnaryOperator<@Nullable String> shell) {
        this.files = files;
        this.shell = shell;
    }

    public InputFiles files() {
        return files;
    }

    /** Returns an environment variable of this process, without recording that a server depends on it. */
    @Nullable
    String peekShellVariable(String name) {
        return shell.apply(name);
    }

    /** Returns an environment variable of this process, and records that a server depends on it. */
    public @Nullable String useShellVariable(String name) {
        String value = shell.apply(name);
        if (value != null) {
            usedShellVariables.add(name);
        }
        return value;
    }

    public SortedSet<String> usedShellVariables() {
        return usedShellVariables;
    }

    public void addUnverified(String location, String problem, String fix) {
        unverified.add(new UnverifiedPart(location, problem, fix));
    }

    /** Records a file that may describe a server, but could not be read. */
    public void addSkipped(ConfException error) {
        addUnverified(
                error.location(),
                "the file was skipped: "
                        + Messages.toOneLine(error.description()).replaceFirst("\\.$", ""),
                "If no server depends on it, pass the other files by name.");
    }

    public List<UnverifiedPart> unverified() {
        return List.copyOf(unverified);
    }

    /** Records that the servers depend on the name of a Helm release, which nothing states. */
    void assumeReleaseName(String name) {
        assumedReleaseName = name;
        addNote(Messages.format(
                "Warning: the names of the servers assume that the Helm release is `%s`. If it is not, pass `--helm-release NAME`.",
                name));
    }

    public @Nullable String assumedReleaseName() {
        return assumedReleaseName;
    }

    /** Records a sentence about how the files were read. */
    public void addNote(String note) {
        notes.add(note);
    }

    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Records that a file is the copy of another. Returns false if it already stands for a different one. */
    boolean claimCopy(String copy, String original) {
        return originalsByCopy.computeIfAbsent(copy, absent -> original).equals(original);
    }

    /** Counts text that an expansion produces, and returns it. */
    String countExpansion(String text, String file) throws ConfException {
        expandedCharacters += text.length() + 1;
        InputLimit.CHARACTERS.check(expandedCharacters, file);
        return text;
    }

    /** Counts servers before they are created. */
    void countServers(long count, String file) throws ConfException {
        InputLimit.SERVERS.check(count, file);
        servers += Math.max(0, count);
        InputLimit.SERVERS.check(servers, file);
    }
}
