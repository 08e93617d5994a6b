package io.stretchc.application.session;

import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a file of a Git revision, named {@code git:REV:path}. The path is relative to the top of the repository. */
public final class GitFile {
    private static final String PREFIX = "git:";
    private static final int MAX_LINE_BYTES = 4096;

    private GitFile() {}

    static boolean isRevisionName(String name) {
        return name.startsWith(PREFIX);
    }

    /** The file in the working tree that a name stands for: {@code prod.yaml} for {@code git:HEAD:prod.yaml}. */
    public static String toWorkingTreePath(String name) {
        return isRevisionName(name) ? name.substring(name.indexOf(':', PREFIX.length()) + 1) : name;
    }

    /**
     * Reads the file.
     *
     * @throws IOException with the reason as a clause for use in a message
     */
    static byte[] read(String name, int limit) throws IOException {
        String object = name.substring(PREFIX.length());
        if (object.startsWith("-") || object.indexOf(':') < 1) {
            throw new IOException("expected the form " + Messages.quote("git:REV:path"));
        }
        return runGit(List.of("cat-file", "blob", object), limit);
    }

    /**
     * Returns the commit of the working tree that has this file, with {@code -dirty} if any tracked file differs from it.
     * It is empty if Git does not track the file, or cannot tell.
     */
    public static Optional<String> findCheckedOutRevision(Path file) {
        Path absolute = file.toAbsolutePath();
        String directory = String.valueOf(absolute.getParent());
        try {
            runGit(
                    List.of(
                            "-C",
                            directory,
                            "--literal-pathspecs",
                            "ls-files",
                            "--error-unmatch",
                            "--",
                            String.valueOf(absolute.getFileName())),
                    MAX_LINE_BYTES);
            byte[] revision = runGit(
                    List.of("-C", directory, "describe", "--always", "--dirty", "--exclude=*", "--no-abbrev"),
                    MAX_LINE_BYTES);
            return Optional.of(new String(revision, StandardCharsets.UTF_8).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Runs Git and returns its output, which is cut one byte after the limit. */
    static byte[] runGit(List<String> arguments, int limit) throws IOException {
        Process git;
        try {
            git = new ProcessBuilder(
                            Stream.concat(Stream.of("git"), arguments.stream()).toList())
                    .start();
        } catch (IOException e) {
            throw new IOException("cannot run `git`", e);
        }
        try (InputStream out = git.getInputStream();
                InputStream err = git.getErrorStream()) {
            git.getOutputStream().close();
            byte[] bytes = out.readNBytes(limit + 1);
            if (bytes.length > limit) {
                git.destroy();
                return bytes;
            }
            String errors = new String(err.readNBytes(1000), StandardCharsets.UTF_8);
            if (git.waitFor() != 0) {
                String firstLine = errors.lines().findFirst().orElse("git failed");
                throw new IOException("git reports " + Messages.quote(firstLine.replaceFirst("^fatal: ", "")));
            }
            return bytes;
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(new IOException("interrupted", e));
        }
    }
}
