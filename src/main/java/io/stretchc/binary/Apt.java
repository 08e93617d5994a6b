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
 * Runs apt for a suite that is not among the machine's package sources, with the machine's mirror and keys. Sources,
 * state and cache are kept in a work directory. Nothing is installed, root is not needed, and the machine's update
 * hooks are disabled.
 */
record Apt(ProcessRunner runner, SearchPath path, Path workDirectory) {
    private static final String PACKAGE_NAME = "nats-server";
    private static final Duration DOWNLOAD_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(30);

    /** Downloads the package list of a suite into an empty work directory. */
    static Apt forSuite(ProcessRunner runner, SearchPath path, AptSources mirror, String suite, Path workDirectory)
            throws BinarySourceException, IOException {
        var apt = new Apt(runner, path, workDirectory);
        Files.createDirectories(workDirectory.resolve("state/lists/partial"));
        Files.createDirectories(workDirectory.resolve("cache/archives/partial"));
        Files.writeString(workDirectory.resolve("debian.sources"), sourcesFile(mirror, suite));
        Files.writeString(workDirectory.resolve("apt.conf"), "#clear APT::Update;\nAPT::Update::Error-Mode \"any\";\n");
        apt.runApt("apt-get", DOWNLOAD_TIMEOUT, "update");
        // apt before 2.1.15 has no Error-Mode: it only warns about a list that it could not download
        if (Directories.list(workDirectory.resolve("state/lists")).stream()
                .noneMatch(f -> f.toString().contains("_Packages"))) {
            throw new BinarySourceException(SourceFailure.NO_PACKAGE_LIST, "apt-get update downloaded no package list");
        }
        return apt;
    }

    private static String sourcesFile(AptSources mirror, String suite) {
        String signedBy = mirror.signedBy().isEmpty() ? "" : "Signed-By: " + mirror.signedBy() + "\n";
        return "Types: deb\nURIs: " + mirror.uris().get(0) + "\nSuites: " + suite
                + "\nComponents: main\nTargets: Packages\n" + signedBy;
    }

    /** Returns the versions of the package, as Debian writes them. */
    List<String> versions() throws BinarySourceException {
        return parseMadison(
                runApt("apt-cache", LOOKUP_TIMEOUT, "madison", PACKAGE_NAME).out());
    }

    /** Extracts the versions from lines such as {@code nats-server | 2.10.27-1+b2 | URI trixie/main amd64 Packages}. */
    static List<String> parseMadison(String text) {
        return text.lines()
                .map(l -> l.split("\\|", -1))
                .filter(c -> c.length == 3 && c[0].strip().equals(PACKAGE_NAME))
                .map(c -> c[1].strip())
                .distinct()
                .toList();
    }

    /** Downloads the package and unpacks it, without installing it. */
    Path downloadAndUnpack(String debianVersion) throws BinarySourceException, IOException {
        runApt("apt-get", DOWNLOAD_TIMEOUT, "download", PACKAGE_NAME + "=" + debianVersion);
        Path root = workDirectory.resolve("unpacked");
        Path file = Directories.list(workDirectory).stream()
                .filter(f -> f.toString().endsWith(".deb"))
                .findFirst()
                .orElseThrow(
                        () -> new BinarySourceException(SourceFailure.NO_PACKAGE, "apt-get downloaded no package"));
        ProcessResult result = runner.run(
                List.of(path.require("dpkg-deb"), "--extract", file.toString(), root.toString()),
                workDirectory,
                LOOKUP_TIMEOUT);
        if (!result.isSuccess()) {
            throw new BinarySourceException(SourceFailure.PROGRAM_FAILED, "dpkg-deb: " + result.failureReason());
        }
        return root;
    }

    private ProcessResult runApt(String program, Duration timeout, String... arguments) throws BinarySourceException {
        var command = new ArrayList<String>();
        command.add(path.require(program));
        command.addAll(List.of("-q", "-c", workDirectory.resolve("apt.conf").toString()));
        for (String option : List.of(
                "Dir::Etc::sourcelist=" + workDirectory.resolve("debian.sources"),
                "Dir::Etc::sourceparts=-",
                "Dir::State=" + workDirectory.resolve("state"),
                "Dir::State::status=/dev/null",
                "Dir::Cache=" + workDirectory.resolve("cache"),
                "Acquire::http::Timeout=5",
                "Acquire::https::Timeout=5",
                "Acquire::Retries=1")) {
            command.addAll(List.of("-o", option));
        }
        command.addAll(List.of(arguments));
        ProcessResult result = runner.run(command, workDirectory, timeout);
        if (!result.isSuccess()) {
            throw new BinarySourceException(
                    SourceFailure.PROGRAM_FAILED, program + " " + arguments[0] + ": " + result.failureReason());
        }
        return result;
    }
}
