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
    Optional<ServerBinary> first(WantedVersion wanted, Consumer<String> notes) throws BinaryException {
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
    List<ServerBinary> all(Consumer<String> notes) throws BinaryException {
        var all = new ArrayList<ServerBinary>();
        search(version -> true, notes, binary -> !all.add(binary));
        return all;
    }

    /**
     * Asks one binary after the other until one is taken.
     *
     * @param cached which releases of the cache are asked
     */
    private Optional<ServerBinary> search(
            Predicate<ServerVersion> cached, Consumer<String> notes, Predicate<ServerBinary> taken)
            throws BinaryException {
        for (Path file : checkedNames()) {
            ServerBinary binary = named(file);
            if (taken.test(binary)) {
                return Optional.of(binary);
            }
        }
        Stream<Optional<ServerBinary>> others = Stream.concat(
                new SearchPath(environment).all("nats-server").stream().map(f -> found(f, Origin.PATH, notes)),
                cache.versions().stream().filter(cached).map(v -> cached(v, notes)));
        return others.flatMap(Optional::stream).filter(taken).findFirst();
    }

    /** Returns the binary of a release in the cache, if it works. */
    Optional<ServerBinary> cached(ServerVersion version, Consumer<String> notes) {
        Path place = cache.place(version);
        if (!Files.exists(place)) {
            return Optional.empty();
        }
        if (!cache.intact(version)) {
            notes.accept(place + " is skipped: it was changed after it was fetched");
            return Optional.empty();
        }
        Optional<ServerBinary> binary = found(place, Origin.CACHE, notes);
        if (binary.isPresent() && !binary.get().version().equals(version)) {
            notes.accept(place + " has version " + binary.get().version() + ": skipped");
            return Optional.empty();
        }
        return binary;
    }

    /** Returns a binary that was named and therefore must work. */
    private ServerBinary named(Path file) throws BinaryException {
        VersionProbe.Answer answer = probe.ask(file);
        ServerVersion version = answer.version();
        if (version == null) {
            throw broken(file, answer.problem());
        }
        return new ServerBinary(file.toAbsolutePath().normalize(), version, Origin.ENVIRONMENT);
    }

    private Optional<ServerBinary> found(Path file, Origin origin, Consumer<String> notes) {
        VersionProbe.Answer answer = probe.ask(file);
        ServerVersion version = answer.version();
        if (version == null) {
            notes.accept(file + " (" + origin + ") is skipped: " + answer.problem());
            return Optional.empty();
        }
        return Optional.of(new ServerBinary(file.toAbsolutePath().normalize(), version, origin));
    }

    /** Returns the paths in the variable. All must exist, wherever in the list the wanted one is. */
    private List<Path> checkedNames() throws BinaryException {
        List<Path> named = SearchPath.split(environment.getOrDefault(VARIABLE, ""));
        for (Path file : named) {
            String problem = VersionProbe.problem(file);
            if (!problem.isEmpty()) {
                throw broken(file, problem);
            }
        }
        return named;
    }

    private static BinaryException broken(Path file, String problem) {
        return new BinaryException(
                "The nats-server binary " + Messages.of(file) + ", named by " + VARIABLE + ", cannot be used: "
                        + problem + ".",
                List.of(),
                "Name an executable nats-server of a released version, or leave it out.");
    }
}
