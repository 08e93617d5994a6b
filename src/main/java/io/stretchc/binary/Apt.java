package io.stretchc.binary;

import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs apt for a suite that is not among the machine's package sources, with the same mirror and the same keys.
 * Sources, state and cache are private to the call. Nothing is installed, root is not needed, and the hooks that the
 * machine runs after an update are disabled.
 */
record Apt(ProcessRunner runner, SearchPath path, Path area) {
    private static final String PACKAGE = "nats-server";
    private static final Duration UPDATE_LIMIT = Duration.ofSeconds(90);
    private static final Duration LOOKUP_LIMIT = Duration.ofSeconds(30);

    /** Reads the package list of a suite into {@code area}, an empty directory. */
    static Apt of(ProcessRunner runner, SearchPath path, AptSources mirror, String suite, Path area)
            throws BinarySourceException, IOException {
        var apt = new Apt(runner, path, area);
        Files.createDirectories(area.resolve("state/lists/partial"));
        Files.createDirectories(area.resolve("cache/archives/partial"));
        Files.writeString(area.resolve("debian.sources"), sources(mirror, suite));
        Files.writeString(area.resolve("apt.conf"), "#clear APT::Update;\nAPT::Update::Error-Mode \"any\";\n");
        apt.run("apt-get", UPDATE_LIMIT, "update");
        // apt before 2.1.15 has no Error-Mode: it only warns about a list that it could not download
        if (Directories.list(area.resolve("state/lists")).stream()
                .noneMatch(f -> f.toString().contains("_Packages"))) {
            throw new BinarySourceException("apt-get update left no package list");
        }
        return apt;
    }

    private static String sources(AptSources mirror, String suite) {
        String signed = mirror.signedBy().isEmpty() ? "" : "Signed-By: " + mirror.signedBy() + "\n";
        return "Types: deb\nURIs: " + mirror.uris().get(0) + "\nSuites: " + suite
                + "\nComponents: main\nTargets: Packages\n" + signed;
    }

    /** Returns the versions of the package, as Debian writes them. */
    List<String> versions() throws BinarySourceException {
        return madison(run("apt-cache", LOOKUP_LIMIT, "madison", PACKAGE).out());
    }

    /** Reads the second column of {@code nats-server | 2.10.27-1+b2 | URI trixie/main amd64 Packages}. */
    static List<String> madison(String text) {
        return text.lines()
                .map(l -> l.split("\\|", -1))
                .filter(c -> c.length == 3 && c[0].strip().equals(PACKAGE))
                .map(c -> c[1].strip())
                .distinct()
                .toList();
    }

    /** Downloads the package and unpacks it, without installing it. */
    Path unpacked(String debianVersion) throws BinarySourceException, IOException {
        run("apt-get", UPDATE_LIMIT, "download", PACKAGE + "=" + debianVersion);
        Path root = area.resolve("unpacked");
        Path file = Directories.list(area).stream()
                .filter(f -> f.toString().endsWith(".deb"))
                .findFirst()
                .orElseThrow(() -> new BinarySourceException("apt-get download left no package"));
        ProcessResult result = runner.run(
                List.of(path.need("dpkg-deb"), "--extract", file.toString(), root.toString()), area, LOOKUP_LIMIT);
        if (!result.ok()) {
            throw new BinarySourceException("dpkg-deb: " + result.reason());
        }
        return root;
    }

    private ProcessResult run(String program, Duration limit, String... arguments) throws BinarySourceException {
        var command = new ArrayList<String>();
        command.add(path.need(program));
        command.addAll(List.of("-q", "-c", area.resolve("apt.conf").toString()));
        for (String option : List.of(
                "Dir::Etc::sourcelist=" + area.resolve("debian.sources"),
                "Dir::Etc::sourceparts=-",
                "Dir::State=" + area.resolve("state"),
                "Dir::State::status=/dev/null",
                "Dir::Cache=" + area.resolve("cache"),
                "Acquire::http::Timeout=5",
                "Acquire::https::Timeout=5",
                "Acquire::Retries=1")) {
            command.addAll(List.of("-o", option));
        }
        command.addAll(List.of(arguments));
        ProcessResult result = runner.run(command, area, limit);
        if (!result.ok()) {
            throw new BinarySourceException(program + " " + arguments[0] + ": " + result.reason());
        }
        return result;
    }
}
