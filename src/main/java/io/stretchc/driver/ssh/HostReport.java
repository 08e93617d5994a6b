package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.HostState;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.host.StoreDirectory;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a host reported when it was inspected.
 *
 * @param declared the servers that the topology puts on it
 * @param clockOffset how far its clock is at least from that of this machine; positive if it is ahead
 */
record HostReport(String host, List<ServerModel> declared, Map<String, ReportSection> sections, Duration clockOffset) {
    private static final String SERVER_HEADING = "server ";
    private static final String STORE_HEADING = "store ";
    private static final long BYTES_PER_KIB = 1024;

    /** The first version with {@code systemd-run --collect}. */
    static final int OLDEST_SYSTEMD = 236;

    /** Parses a report that the host wrote between two instants of this machine. */
    static HostReport parse(String host, List<ServerModel> declared, String text, Instant sent, Instant received)
            throws HostException {
        Map<String, ReportSection> sections = ReportSection.parse(text);
        ReportSection general = sections.get("host");
        if (general == null) {
            throw new HostException("The host's report is incomplete, so its record of lost servers is unknown.");
        }
        if (general.number("systemd") < OLDEST_SYSTEMD) {
            throw new HostException(Messages.format(
                    "The host has systemd %s, but the SSH driver needs %s or later.",
                    general.value("systemd"), OLDEST_SYSTEMD));
        }
        if (!general.all("lost").stream().allMatch(loss -> loss.matches(".+ \\d{1,18}"))) {
            throw new HostException(
                    "The host's record of lost servers is unreadable or damaged. Copy the directory `lost` of the"
                            + " cluster in `/opt/stretchc` from another host.");
        }
        Instant hostTime = Instant.ofEpochSecond(general.number("time"));
        Duration offset = Duration.ZERO;
        if (hostTime.isAfter(received)) {
            offset = Duration.between(received, hostTime);
        } else if (hostTime.isBefore(sent)) {
            offset = Duration.between(sent, hostTime);
        }
        return new HostReport(host, declared, sections, offset);
    }

    private ReportSection section(String heading) {
        return sections.getOrDefault(heading, ReportSection.EMPTY);
    }

    /** Returns the architecture, as {@code uname -m} prints it. */
    String machine() {
        return section("host").value("machine");
    }

    Instant time() {
        return Instant.ofEpochSecond(section("host").number("time"));
    }

    long freeBytesForBinaries() {
        return section("host").number("free") * BYTES_PER_KIB;
    }

    long freeBytesForStore(ServerLocation server) {
        return section(STORE_HEADING + server.instance()).number("free") * BYTES_PER_KIB;
    }

    /** Returns the path at which a version is installed. */
    Optional<String> findBinary(ServerVersion version) {
        return Optional.ofNullable(section("host").pairs("binary").get(version.toString()));
    }

    Set<Integer> listeningPorts() {
        return section("host").ports();
    }

    /** Returns the digest of a file that a configuration refers to; empty if the host lacks the file. */
    Optional<String> fileDigest(String path) {
        return section("file " + HostLayout.resolve(path)).all("digest").stream()
                .findFirst();
    }

    /** Returns the certificates in such a file, as PEM. */
    String certificates(String path) {
        return section("file " + HostLayout.resolve(path)).text("certificates");
    }

    /** One unmanaged unit may fit several servers of a host. It is the one on whose client port it listens. */
    ServerInspection server(ServerLocation location) {
        var report = new ServerInspection(section(SERVER_HEADING + location.instance()));
        boolean isAnotherServer = !report.isManaged()
                && report.isRunning()
                && declared.stream()
                        .noneMatch(model -> ServerLocation.of(model).isSameInstance(location)
                                && report.ports().contains(model.ports().client()));
        return isAnotherServer ? new ServerInspection(ReportSection.EMPTY) : report;
    }

    List<InstalledServer> installedServers() {
        var servers = new ArrayList<InstalledServer>();
        sections.forEach((heading, section) -> {
            var report = new ServerInspection(section);
            if (heading.startsWith(SERVER_HEADING) && report.isManaged()) {
                servers.add(new InstalledServer(
                        report.location(host), report.site(), report.state(), /* isManaged= */ true, report.epoch()));
            }
        });
        for (ServerModel model : declared) {
            ServerInspection report = server(ServerLocation.of(model));

            if (report.isUnmanaged()
                    && (report.isRunning() || store(ServerLocation.of(model)).hasData())) {
                servers.add(new InstalledServer(
                        ServerLocation.of(model),
                        Objects.requireNonNull(model.declaredSite()),
                        report.state(),
                        /* isManaged= */ false,
                        0));
            }
        }
        return servers;
    }

    StoreDirectory store(ServerLocation server) {
        return toStore(section(STORE_HEADING + server.instance()));
    }

    private static StoreDirectory toStore(ReportSection section) {
        String path = section.text("path");
        return new StoreDirectory(path, section.has("data"), path + "/" + section.value("set-aside"));
    }

    HostState toState() {
        var stores = new TreeMap<String, StoreDirectory>();
        sections.forEach((heading, section) -> {
            if (heading.startsWith(STORE_HEADING)) {
                stores.put(heading.substring(STORE_HEADING.length()), toStore(section));
            }
        });
        var lossEpochs = new TreeMap<String, Long>();
        for (String loss : section("host").all("lost")) { // Each cluster of the host has a record.
            int space = loss.lastIndexOf(' ');
            lossEpochs.merge(loss.substring(0, space), ReportSection.toNumber(loss.substring(space + 1)), Math::max);
        }
        return new HostState(installedServers(), stores, lossEpochs, listeningPorts());
    }
}
