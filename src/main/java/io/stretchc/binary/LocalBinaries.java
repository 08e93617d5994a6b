package io.stretchc.binary;

import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The binaries on this machine, in the order in which they are considered. A binary that the user named must work.
 * One that is only found on {@code PATH} or in the cache is skipped when it does not work, with a note.
 */
record LocalBinaries(Map<String, String> environment, BinaryCache cache, VersionProbe probe) {
    static final String VARIABLE = "STRETCHC_NATS_SERVER";
    /** Returns the first binary of the wanted version. */
    Optional<ServerBinary> findFirst(WantedVersion wanted, Consumer<String> notes) throws BinaryException {
        return search(wanted::matches, notes, binary -> {
            boolean other = !wanted.matches(binary.version());
            if (other) {
                notes.accept((binary.origin() == Origin.ENVIRONMENT
                                ? VARIABLE + " names " + binary.executable() + ", which"
                                : binary.executable() + " on PATH")
                        + " has version " + binary.version() + ", not " + wanted);
            }
            return !other;
        });
    }

    /** Returns all binaries. */
    List<ServerBinary> findAll(Consumer<String> notes) throws BinaryException {
        var all = new ArrayList<ServerBinary>();
        search(version -> true, notes, binary -> !all.add(binary));
        return all;
    }

    /**
     * Asks one binary after the other until one is taken.
     *
     * @param cachedVersionFilter which releases of the cache are asked
     */
    private Optional<ServerBinary> search(
            Predicate<ServerVersion> cachedVersionFilter, Consumer<String> notes, Predicate<ServerBinary> isAccepted)
            throws BinaryException {
        for (Path file : checkedNamedPaths()) {
            ServerBinary binary = probeNamed(file);
            if (isAccepted.test(binary)) {
                return Optional.of(binary);
            }
        }
        Stream<Optional<ServerBinary>> others = Stream.concat(
                new SearchPath(environment)
                        .findAll("nats-server").stream().map(f -> probeDiscovered(f, Origin.PATH, notes)),
                cache.versions().stream().filter(cachedVersionFilter).map(v -> findCached(v, notes)));
        return others.flatMap(Optional::stream).filter(isAccepted).findFirst();
    }

    /** Returns the binary of a release in the cache, if it works. */
    Optional<ServerBinary> findCached(ServerVersion version, Consumer<String> notes) {
        Path file = cache.pathOf(version);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        if (!cache.isIntact(version)) {
            notes.accept(file + " is skipped: it was changed after it was fetched");
            return Optional.empty();
        }
        Optional<ServerBinary> binary = probeDiscovered(file, Origin.CACHE, notes);
        if (binary.isPresent() && !binary.get().version().equals(version)) {
            notes.accept(file + " has version " + binary.get().version() + ": skipped");
            return Optional.empty();
        }
        return binary;
    }

    /** Returns a binary that was named and therefore must work. */
    private ServerBinary probeNamed(Path file) throws BinaryException {
        VersionProbe.Result probed = probe.probe(file);
        ServerVersion version = probed.version();
        if (version == null) {
            throw unusableNamedBinary(file, probed.problem());
        }
        return new ServerBinary(file.toAbsolutePath().normalize(), version, Origin.ENVIRONMENT);
    }

    private Optional<ServerBinary> probeDiscovered(Path file, Origin origin, Consumer<String> notes) {
        VersionProbe.Result probed = probe.probe(file);
        ServerVersion version = probed.version();
        if (version == null) {
            notes.accept(file + " (" + origin + ") is skipped: " + probed.problem());
            return Optional.empty();
        }
        return Optional.of(new ServerBinary(file.toAbsolutePath().normalize(), version, origin));
    }

    /** Returns the paths in the variable. All must exist, wherever in the list the wanted one is. */
    private List<Path> checkedNamedPaths() throws BinaryException {
        List<Path> named = SearchPath.split(environment.getOrDefault(VARIABLE, ""));
        for (Path file : named) {
            String problem = VersionProbe.whyNotExecutable(file);
            if (!problem.isEmpty()) {
                throw unusableNamedBinary(file, problem);
            }
        }
        return named;
    }

    private static BinaryException unusableNamedBinary(Path file, String problem) {
        return new BinaryException(
                "The nats-server binary " + Messages.of(file) + ", named by " + VARIABLE + ", cannot be used: "
                        + problem + ".",
                List.of(),
                "Name an executable nats-server of a released version, or leave it out.");
    }
}
