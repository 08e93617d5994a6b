package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.driver.HostException;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The safety copy before a failover. It covers the streams of a server whose messages the plan lists as at risk, and
 * stays on the file system of the store, where reflinks need neither time nor space.
 */
record StreamCopies(SshHosts hosts, Plan plan, String runName) {
    private static final Duration BASE_TIMEOUT = Duration.ofMinutes(1);
    private static final long SLOWEST_KIB_PER_SECOND = 10 * 1024;

    /** A copy must not fill the disk: nats-server disables JetStream when it is full. */
    private static final long RESERVE_KIB = 256 * 1024;

    /** Copies the streams, and describes the result. */
    String copy(ServerLocation server) throws HostException {
        String store = hosts.report(server.host()).store(server).path();
        List<String> atRisk = plan.streamDirectoriesAtRisk(server.server());
        ReportSection measured = ReportSection.parse(hosts.query(
                        server.host(),
                        hosts.newScript().callWithAll("measure_streams", prepend(List.of(store), atRisk))))
                .getOrDefault("streams", ReportSection.EMPTY);
        if (!measured.has("free")) {
            throw failure(server, Messages.format("its store `%s` is empty or missing.", store));
        }
        Map<String, String> sizes = measured.pairs("size");
        if (sizes.isEmpty()) {
            return Messages.format("No stream at risk has files on %s, so nothing was copied.", server.describe());
        }
        long sizeKib =
                sizes.values().stream().mapToLong(ReportSection::toNumber).sum();
        boolean hasSpace = sizeKib + RESERVE_KIB <= measured.number("free");
        String target = store + "/copy." + runName;
        HostScript script = hosts.newScript()
                .callWithAll(
                        "copy_streams", prepend(List.of(store, target, hasSpace ? "auto" : "always"), sizes.keySet()));
        ProcessResult result = hosts.run(server.host(), script, timeoutFor(sizeKib));
        if (!result.isSuccess()) {
            throw failure(
                    server,
                    hasSpace
                            ? "the copy failed.\n" + hosts.describeOutput(result) + "\n"
                            : Messages.format(
                                    "it needs %s MiB and a reserve of %s MiB, but `%s` has %s MiB free and no reflinks.",
                                    toMib(sizeKib), toMib(RESERVE_KIB), store, toMib(measured.number("free"))));
        }
        return Messages.format(
                "Backed up %s of %s [stream|streams] at risk (%s MiB) to %s.",
                sizes.size(), atRisk.size(), toMib(sizeKib), Messages.escapeControls(server.host() + ":" + target));
    }

    static Duration timeoutFor(long sizeKib) {
        return BASE_TIMEOUT.plusSeconds(sizeKib / SLOWEST_KIB_PER_SECOND);
    }

    private static List<String> prepend(List<String> first, Collection<String> rest) {
        return Stream.concat(first.stream(), rest.stream()).toList();
    }

    private static long toMib(long kib) {
        return (kib + 1023) / 1024;
    }

    private static HostException failure(ServerLocation server, String cause) {
        return new HostException(
                Messages.format("Cannot back up the store of %s on host `%s`: ", server.describe(), server.host()) + " "
                        + cause + " To continue without a copy, pass `--no-copy-stores`.");
    }
}
