package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Provides nats-server for Linux hosts, whose architecture may differ from that of this machine. */
public final class HostBinaries {
    private final Map<String, String> environment;
    private final Consumer<String> progress;
    private final InstantSource clock;
    private final @Nullable Path directory;
    private final URI releases;

    /**
     * Creates a provider.
     *
     * @param directory the directory with unpacked release archives; null to fetch binaries
     */
    public HostBinaries(
            Map<String, String> environment, Consumer<String> progress, InstantSource clock, @Nullable Path directory) {
        this(environment, progress, clock, directory, ReleaseSource.RELEASES);
    }

    HostBinaries(
            Map<String, String> environment,
            Consumer<String> progress,
            InstantSource clock,
            @Nullable Path directory,
            URI releases) {
        this.environment = environment;
        this.progress = progress;
        this.clock = clock;
        this.directory = directory;
        this.releases = releases;
    }

    /**
     * Returns a local file with the binary. The caller must check its version on the host.
     *
     * @param machine the host's architecture, as {@code uname -m} prints it
     */
    public synchronized Path find(ServerVersion version, String machine) throws BinaryException {
        String platform = ReleaseSource.platformName("linux", machine);
        if (directory != null) {
            return findUnpacked(directory, version, platform);
        }
        if (platform.equals(new ReleaseSource(environment).platform())) {
            return new BinaryFinder(environment, progress, clock)
                    .fetch(WantedVersion.exactly(version))
                    .executable();
        }
        BinaryCache cache = BinaryCache.of(environment).forPlatform(platform);
        return cache.withLock(version, progress, () -> {
            boolean isCached = Files.isRegularFile(cache.pathOf(version)) && cache.isIntact(version);
            return isCached ? cache.pathOf(version) : download(cache, version, platform);
        });
    }

    private static Path findUnpacked(Path directory, ServerVersion version, String platform) throws BinaryException {
        String release = "nats-server-v" + version + "-" + platform;
        Path file = directory.resolve(release).resolve("nats-server");
        if (!Files.isRegularFile(file)) {
            throw new BinaryException(
                    BinaryFailure.NO_SUCH_FILE,
                    file + " does not exist",
                    List.of(),
                    "Unpack the release archive " + release + ".tar.gz in " + directory + ".");
        }
        return file;
    }

    private Path download(BinaryCache cache, ServerVersion version, String platform) throws BinaryException {
        progress.accept("nats-server " + version + ": downloading the release for " + platform);
        try (var work = new WorkDirectory()) {
            Path verified = new ReleaseSource(releases, platform, environment).fetch(version, work.path);
            return cache.installIf(version, verified, file -> {});
        } catch (BinarySourceException e) {
            throw new BinaryException(
                    BinaryFailure.NO_SOURCE_HAS_IT,
                    "cannot fetch nats-server " + version + " for " + platform,
                    List.of(e.getMessage()),
                    "Unpack its release archive in a directory, and set `lifecycle.binaries`.");
        } catch (IOException e) {
            throw cache.unusable(e);
        }
    }
}
