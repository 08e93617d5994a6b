package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Fetches the package {@code nats-server} from the Debian mirror that this machine uses. A released suite keeps its
 * minor version (bookworm 2.9, trixie 2.10), so it is searched only for that one. sid changes, and is searched for
 * every version. A search downloads a package list of 9 to 11 MB, so its result is remembered.
 */
final class DebianSource implements BinarySource {
    private static final List<Suite> RELEASED_SUITES =
            List.of(new Suite("bookworm", "2.9."), new Suite("trixie", "2.10."));
    private static final String UNSTABLE_SUITE = "sid";
    private final Map<String, String> environment;
    private final Path aptDirectory;
    private final SortedMap<String, List<String>> versionsBySuite = new TreeMap<>();

    private record Suite(String name, String versionPrefix) {}

    /**
     * Creates the source.
     *
     * @param aptDirectory apt's configuration directory, normally {@code /etc/apt}
     */
    DebianSource(Map<String, String> environment, Path aptDirectory) {
        this.environment = environment;
        this.aptDirectory = aptDirectory;
    }

    @Override
    public Path fetch(ServerVersion version, Path work) throws BinarySourceException, IOException {
        var path = new SearchPath(environment);
        path.require("apt-get");
        AptSources mirror = AptSources.findDebianArchive(AptSources.read(aptDirectory))
                .orElseThrow(() -> new BinarySourceException(
                        SourceFailure.NO_DEBIAN_MIRROR,
                        "Debian's main archive is not among the apt sources of this machine"));
        var aptEnvironment = new TreeMap<>(environment);
        aptEnvironment.put("LC_ALL", "C");
        var runner = new ProcessRunner(aptEnvironment);
        var availability = new ArrayList<String>();
        for (String suite : candidateSuites(version)) {
            List<String> knownVersions = versionsBySuite.get(suite);
            if (knownVersions == null || findMatch(knownVersions, version).isPresent()) {
                var apt = Apt.forSuite(runner, path, mirror, suite, Files.createDirectory(work.resolve(suite)));
                List<String> versions = apt.versions();
                versionsBySuite.put(suite, versions);
                Optional<String> match = findMatch(versions, version);
                if (match.isPresent()) {
                    return findExecutable(apt.downloadAndUnpack(match.get()));
                }
            }
            List<String> otherVersions = versionsBySuite.getOrDefault(suite, List.of());
            availability.add(suite + " has " + (otherVersions.isEmpty() ? "none" : String.join(", ", otherVersions)));
        }
        throw new BinarySourceException(
                SourceFailure.NOT_PUBLISHED, "no Debian suite has this version: " + String.join("; ", availability));
    }

    /** Returns the suites that may have a version, the most likely first. */
    static List<String> candidateSuites(ServerVersion version) {
        return Stream.concat(
                        RELEASED_SUITES.stream()
                                .filter(s -> version.toString().startsWith(s.versionPrefix()))
                                .map(Suite::name),
                        Stream.of(UNSTABLE_SUITE))
                .toList();
    }

    private static Optional<String> findMatch(List<String> debianVersions, ServerVersion wanted) {
        return debianVersions.stream()
                .filter(v -> upstreamVersion(v).equals(wanted.toString()))
                .findFirst();
    }

    /**
     * Returns the upstream part of a version such as {@code 1:2.10.27+ds-1+b2}, without epoch, repack suffix and
     * revision.
     */
    static String upstreamVersion(String debianVersion) {
        String text = debianVersion.substring(debianVersion.indexOf(':') + 1);
        int revision = text.lastIndexOf('-');
        return (revision < 0 ? text : text.substring(0, revision)).replaceFirst("\\+(ds|dfsg)[0-9.]*$", "");
    }

    private static Path findExecutable(Path root) throws BinarySourceException {
        return Stream.of("usr/sbin/nats-server", "usr/bin/nats-server")
                .map(root::resolve)
                .filter(f -> Files.isRegularFile(f, LinkOption.NOFOLLOW_LINKS))
                .findFirst()
                .orElseThrow(() -> new BinarySourceException(
                        SourceFailure.EXECUTABLE_MISSING, "the package contains no nats-server executable"));
    }
}
