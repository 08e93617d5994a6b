package io.stretchc.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** A bare Git repository, and the working copy of an engineer who pushes to it. */
final class GitRepository {
    private static final String NO_COMMIT = "0".repeat(40);

    private final Path origin;
    private final JobShell engineer;

    /** The tips of a branch before and after a push. */
    record Push(String before, String after) {}

    GitRepository(Path home) throws Exception {
        origin = home.resolve("origin.git");
        engineer = new JobShell(Files.createDirectories(home.resolve("engineer")));
        engineer.require("git init -q --bare -b main '%s' && git clone -q '%1$s' . 2> /dev/null".formatted(origin));
        engineer.require("git config user.name Engineer && git config user.email engineer@example.com");
        engineer.require("git symbolic-ref HEAD refs/heads/main");
    }

    String url() {
        return origin.toUri().toString();
    }

    Path file(String name) {
        return engineer.workspace().resolve(name);
    }

    void write(String name, String text) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file(name).getParent()));
        Files.writeString(file(name), text);
    }

    void commit() throws Exception {
        engineer.require("git add -A && git commit -qm change");
    }

    /** Pushes the current commit to a branch. */
    Push push(String branch) throws Exception {
        String before = revision("refs/heads/" + branch);
        engineer.require("git push -q --force origin HEAD:refs/heads/" + branch);
        return new Push(before.isEmpty() ? NO_COMMIT : before, revision("refs/heads/" + branch));
    }

    void dropLastCommit() throws Exception {
        engineer.require("git reset -q --hard HEAD^1");
    }

    /** Returns the commit of a ref in the bare repository, or an empty string. */
    String revision(String ref) throws Exception {
        return engineer.require("git ls-remote origin '" + ref + "' | cut -f1").strip();
    }
}
