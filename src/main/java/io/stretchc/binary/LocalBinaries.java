package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Searches the binaries on this machine: those that {@code STRETCHC_NATS_SERVER} names, then those on {@code PATH},
 * then those in the cache. A binary that the user named must work. Any other is skipped with a note if it does not.
 */
record LocalBinaries(Map<String, String> environment, BinaryCache cache, VersionProbe probe) {
    static final String VARIABLE = "STRETCHC_NATS_SERVER";

    /** Returns the first binary of the wanted version. The binaries after it are not run. */
    Optional<ServerBinary> findFirst(WantedVersion wanted, Consumer<String> notes) throws BinaryException {
        for (Path file : checkedNamedPaths()) {
            ServerBinary binary = probeNamed(file);
            if (wanted.matches(binary.version())) {
                return Optional.of(binary);
            }
            notes.accept(binary.executable() + " in " + VARIABLE + describeMismatch(binary, wanted));
        }
        for (Path file : filesOnPath()) {
            Optional<ServerBinary> binary = probeDiscovered(file, Origin.PATH, notes);
            if (binary.isPresent() && wanted.matches(binary.get().version())) {
                return binary;
            }
            binary.ifPresent(other -> notes.accept(other.executable() + " on PATH" + describeMismatch(other, wanted)));
        }
        return cache.versions().stream()
                .filter(wanted::matches)
                .flatMap(version -> findCached(version, notes).stream())
                .findFirst();
    }

    private static String describeMismatch(ServerBinary binary, WantedVersion wanted) {
        return " has version " + binary.version() + ", not " + wanted;
    }

    List<ServerBinary> findAll(Consumer<String> notes) throws BinaryException {
        var binaries = new ArrayList<ServerBinary>();
        for (Path file : checkedNamedPaths()) {
            binaries.add(probeNamed(file));
        }
        for (Path file : filesOnPath()) {
            probeDiscovered(file, Origin.PATH, notes).ifPresent(binaries::add);
        }
        for (ServerVersion version : cache.versions()) {
            findCached(version, notes).ifPresent(binaries::add);
        }
        return binaries;
    }

    /** Returns the cached binary of a version, if it is unchanged and reports that version. */
    Optional<ServerBinary> findCached(ServerVersion version, Consumer<String> notes) {
        Path file = cache.pathOf(version);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        if (!cache.isIntact(version)) {
            notes.accept("skipping " + file + ": it was modified after it was fetched");
            return Optional.empty();
        }
        Optional<ServerBinary> binary = probeDiscovered(file, Origin.CACHE, notes);
        if (binary.isPresent() && !binary.get().version().equals(version)) {
            notes.accept("skipping " + file + ": it has version " + binary.get().version());
            return Optional.empty();
        }
        return binary;
    }

    private List<Path> filesOnPath() {
        return new SearchPath(environment).findAll("nats-server");
    }

    private ServerBinary probeNamed(Path file) throws BinaryException {
        try {
            return new ServerBinary(file.toAbsolutePath().normalize(), probe.probe(file), Origin.ENVIRONMENT);
        } catch (UnusableBinaryException e) {
            throw unusableNamedBinary(file, e);
        }
    }

    private Optional<ServerBinary> probeDiscovered(Path file, Origin origin, Consumer<String> notes) {
        try {
            return Optional.of(new ServerBinary(file.toAbsolutePath().normalize(), probe.probe(file), origin));
        } catch (UnusableBinaryException e) {
            notes.accept("skipping " + file + " (" + origin + "): " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns the paths in the variable. All must be executable, even those after the wanted one. */
    private List<Path> checkedNamedPaths() throws BinaryException {
        List<Path> named = SearchPath.split(environment.getOrDefault(VARIABLE, ""));
        for (Path file : named) {
            try {
                VersionProbe.checkExecutable(file);
            } catch (UnusableBinaryException e) {
                throw unusableNamedBinary(file, e);
            }
        }
        return named;
    }

    private static BinaryException unusableNamedBinary(Path file, UnusableBinaryException problem) {
        return new BinaryException(
                problem.reason(),
                "cannot use " + Messages.quote(file) + " from " + VARIABLE + ": " + problem.getMessage(),
                List.of(),
                "Set the variable to the executable of a released nats-server version, or unset it.");
    }
}
