package io.stretchc.application.session;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The commits that changed a topology named {@code git:REV:path} or its bases, along the first parents of that revision.
 *
 * @param versions newest first
 */
public record GitHistory(List<Version> versions) {
    private static final int MAX_COMMITS = 200;
    private static final int MAX_OUTPUT_BYTES = 100 * MAX_COMMITS;

    /**
     * The file after one commit.
     *
     * @param name as {@code git:COMMIT:path}
     */
    public record Version(String name, Instant committed) {}

    /** Reads the history. It is empty for a file outside Git, and ends early in a shallow clone. */
    public static GitHistory of(String name) {
        if (!GitFile.isRevisionName(name)) {
            return new GitHistory(List.of());
        }
        String[] parts = name.split(":", 3);
        String path = parts[2];
        List<String> pathspecs = TopologyFiles.read(name, InputStream.nullInputStream()).texts().stream()
                .map(text -> toPathspec(GitFile.toWorkingTreePath(text.name())))
                .toList();
        List<String> command = List.of(
                "log", "--first-parent", "--no-show-signature", "-n" + MAX_COMMITS, "--format=%h %ct", parts[1], "--");
        try {
            return new GitHistory(new String(
                            GitFile.runGit(
                                    Stream.concat(command.stream(), pathspecs.stream())
                                            .toList(),
                                    MAX_OUTPUT_BYTES),
                            StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(" ", 2))
                    .map(commit -> new Version(
                            "git:" + commit[0] + ":" + path, Instant.ofEpochSecond(Long.parseLong(commit[1]))))
                    .toList());
        } catch (IOException e) {
            return new GitHistory(List.of());
        }
    }

    private static String toPathspec(String path) {
        boolean isRelative = path.startsWith("./") || path.startsWith("../");
        return (isRelative ? ":(literal)" : ":(top,literal)") + path;
    }

    /** The name of the version that was current at this time, if later commits have changed the file since. */
    public Optional<String> supersededVersionAt(Instant time) {
        return versions.stream()
                .filter(version -> !version.committed().isAfter(time))
                .findFirst()
                .filter(version -> !version.equals(versions.get(0)))
                .map(Version::name);
    }
}
