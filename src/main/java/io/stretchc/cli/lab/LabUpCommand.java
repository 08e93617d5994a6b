package io.stretchc.cli.lab;

import io.stretchc.application.lab.DeclaredStreams;
import io.stretchc.application.lab.LabChange;
import io.stretchc.application.lab.LabKeys;
import io.stretchc.application.lab.LabView;
import io.stretchc.application.lab.MirroredDeployment;
import io.stretchc.application.lab.Readiness;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Resources;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.binary.BinaryException;
import io.stretchc.binary.BinaryFinder;
import io.stretchc.binary.ServerBinary;
import io.stretchc.binary.WantedVersion;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cli.common.VersionConverter;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.nats.OperatorIssuer;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabHome;
import io.stretchc.lab.process.LabName;
import io.stretchc.lab.process.LabOperator;
import io.stretchc.lab.process.LabSpec;
import io.stretchc.lab.process.LabState;
import io.stretchc.lab.process.WanProfile;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownVersions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc lab up}: runs a topology as real local servers. */
@Command(
        name = "up",
        description = {
            "Start a topology as local nats-server processes.",
            "Waits until the cluster is ready, and creates the declared streams. The servers keep running"
                    + " until `lab down`. They listen only on local addresses, and use the topology's ports unless"
                    + " you pass --ports. Run the command again to start servers that have stopped."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc lab up topologies/stretch.yaml",
            "  stretchc lab up topologies/stretch.yaml --server-version 2.10.27 --server-version us=2.15.1",
            "  stretchc lab up topologies/stretch.yaml --name second --ports 15000",
            "  stretchc lab up topologies/stretch.yaml --tenants 10",
            "  stretchc lab up topologies/stretch.yaml --netns --delay 40ms --jitter 5ms --loss 1%%"
        })
final class LabUpCommand extends AbstractCommand {
    /** The key of a {@code --server-version} that names no server or site. */
    private static final String ALL_SERVERS = "";

    @Parameters(index = "0", paramLabel = "TOPOLOGY", description = "Topology file.")
    private String topologyFile;

    @Option(names = "--name", paramLabel = "NAME", description = "Name of the lab (default: the name of the cluster).")
    private @Nullable String labName;

    @Option(
            names = "--server-version",
            paramLabel = "[NAME=]V",
            description = "nats-server version to run, for all servers or for the server or site NAME."
                    + " Downloaded if missing. Repeatable.")
    private List<String> versionArguments = List.of();

    @Mixin
    private final LabNetworkOptions network = new LabNetworkOptions();

    @Option(
            names = "--tenants",
            paramLabel = "N",
            description =
                    "Run in operator (JWT) mode with N accounts besides the system account: those of the topology,"
                            + " and further ones for which stretchc gets no credentials.")
    private @Nullable Integer tenants;

    @Option(names = "--no-streams", description = "Do not create the declared streams.")
    private boolean noStreams;

    @Option(names = "--no-wait", description = "Do not wait until the cluster is ready.")
    private boolean noWait;

    @Option(names = "--timeout", paramLabel = "S", description = "Timeout in seconds (default: 120).")
    private int timeoutSeconds = 120;

    @Override
    protected ExitCode run(Console console) throws LocalServerException, BinaryException {
        WanProfile distance = network.distance();
        if (network.usesNamespaces && network.firstPort != null) {
            throw new UsageException("--ports cannot be used with --netns, which gives each server its own address");
        }
        if (tenants != null) {
            OptionChecks.requireInRange("--tenants", tenants, 1, LabOperator.MAX_TENANTS);
        }
        Instant start = Instant.now();
        Map<String, ServerVersion> versions = parseVersions();
        ResolvedTopology topology = TopologyLoader.read(console, topologyFile, versions.get(ALL_SERVERS));
        if (topology.isMirrored()) {
            checkMirroredUsage();
        }
        LabName lab = labName == null ? LabName.ofCluster(topology.name()) : parseLabName(labName);
        Map<ServerVersion, ServerBinary> binaries = fetchBinaries(console, topology, versions);
        ResolvedTopology oldest = resolveForOldestVersion(console, topology, binaries);
        var compiler = new ConfigCompiler(Resources.templates());
        var plan = new LabSpec(
                lab,
                Path.of(topologyFile).toAbsolutePath().normalize(),
                oldest,
                network.firstPort,
                network.usesNamespaces,
                distance,
                s -> Objects.requireNonNull(binaries.get(versionOf(s, versions, topology))),
                compiler::compile,
                tenants == null
                        ? LabKeys.generate()
                        : LabKeys.generate().withOperator(OperatorIssuer.issue(oldest.source(), tenants)));
        LabHome home = LabHome.of(console.environment());
        Lab.Opened opened = Lab.createOrOpen(home, plan, console.environment());
        boolean isComplete;
        try (Lab openLab = opened.lab()) {
            opened.notes().forEach(n -> console.say("Note: " + n));
            LabChange.recordRunningTopology(console, openLab, topologyFile, oldest);
            List<LocalServer> started = startMembers(opened);
            console.showActivity("Starting " + Messages.formatCount(started.size(), "server"));
            isComplete = noWait || awaitAndCreateStreams(console, openLab, oldest);
        }
        LabState state = opened.lab().state();
        if (topology.isMirrored() && !noWait && !noStreams) {
            isComplete = new MirroredDeployment(
                            console, home, state, root().program().inProcess())
                    .run();
        }
        report(console, state, start);
        return isComplete ? ExitCode.OK : ExitCode.DIFFERENT;
    }

    private void checkMirroredUsage() {
        if (tenants != null) {
            throw new UsageException(
                    "--tenants cannot be used with mirrored clusters, whose link needs users with passwords");
        }
        if (topologyFile.equals("-")) {
            throw new UsageException("a lab with mirrored clusters needs a topology file, not standard input");
        }
    }

    private static LabName parseLabName(String name) throws LocalServerException {
        return LabName.parse(name)
                .orElseThrow(() -> LocalServerException.invalid("invalid lab name " + Messages.quote(name)
                        + "\n\nUse up to 64 letters, digits, `_`, `-` and `.`."));
    }

    private static List<LocalServer> startMembers(Lab.Opened opened) throws LocalServerException {
        Lab lab = opened.lab();
        try {
            return lab.start(Lab.members(lab.state()));
        } catch (LocalServerException e) {
            if (opened.created()) {
                lab.down(); // a new lab that cannot start leaves nothing behind
            }
            throw e;
        }
    }

    /** Returns false if a stream could not be created. Those of mirrored clusters are left to their deployment. */
    private boolean awaitAndCreateStreams(Console console, Lab lab, ResolvedTopology topology)
            throws LocalServerException {
        List<LocalServer> members = Lab.members(lab.state());
        var readiness =
                new Readiness(console, lab, Duration.ofSeconds(timeoutSeconds), Lab.runningGatewayClusters(topology));
        readiness.awaitAllRunning(members);
        if (noStreams || topology.isMirrored()) {
            return true;
        }
        boolean hasAllStreams = new DeclaredStreams(console, lab.state(), topology).create();
        readiness.awaitAllRunning(lab.state().backbone(), members);
        return hasAllStreams;
    }

    private void report(Console console, LabState lab, Instant start) {
        console.print(LabView.text(List.of(lab), console.screen()));
        console.say("Lab " + lab.name() + (noWait ? " started in " : " ready in ")
                + Messages.formatSeconds(Duration.between(start, Instant.now()).toNanos()));
    }

    /** Parses {@code --server-version} into versions by the name of a server or site, or by {@link #ALL_SERVERS}. */
    private Map<String, ServerVersion> parseVersions() {
        var versions = new TreeMap<String, ServerVersion>();
        for (String argument : versionArguments) {
            int separator = argument.lastIndexOf('=');
            Optional<ServerVersion> version = WantedVersion.parse(argument.substring(separator + 1))
                    .filter(w -> !w.anyPatch())
                    .map(WantedVersion::lowest);
            if (version.isEmpty()) {
                throw new UsageException("invalid version " + Messages.quote(argument)
                        + ": expected a value such as 2.12.15 or us_1=2.12.15");
            }
            if (KnownVersions.wasSkipped(version.get())) {
                throw new UsageException(VersionConverter.describeSkipped(version.get()) + ".");
            }
            versions.put(separator < 0 ? ALL_SERVERS : argument.substring(0, separator), version.get());
        }
        return versions;
    }

    /**
     * Returns the version requested for a server, else for its site, else that of the topology; null if there is none.
     */
    private static @Nullable ServerVersion versionOf(
            ServerModel server, Map<String, ServerVersion> versions, ResolvedTopology topology) {
        String site = server.site() == null ? ALL_SERVERS : server.site().text();
        ServerVersion siteVersion =
                versions.getOrDefault(site, topology.backbone().version());
        return versions.getOrDefault(server.name().text(), siteVersion);
    }

    private Map<ServerVersion, ServerBinary> fetchBinaries(
            Console console, ResolvedTopology topology, Map<String, ServerVersion> versions)
            throws LocalServerException, BinaryException {
        List<ServerModel> servers =
                topology.clusters().stream().flatMap(c -> c.all()).toList();
        for (String target : versions.keySet()) {
            if (!target.equals(ALL_SERVERS) && servers.stream().noneMatch(server -> hasNameOrSite(server, target))) {
                throw LocalServerException.invalid(
                        "--server-version: the topology has no server or site " + Messages.quote(target));
            }
        }
        var finder = new BinaryFinder(console.environment(), console::say, InstantSource.system());
        var binaries = new TreeMap<ServerVersion, ServerBinary>();
        for (ServerModel server : servers) {
            ServerVersion version = versionOf(server, versions, topology);
            if (version == null) {
                throw LocalServerException.invalid(
                        "the topology declares no nats-server version\n\nPass `--server-version`.");
            }
            if (!binaries.containsKey(version)) {
                binaries.put(version, finder.fetch(WantedVersion.exactly(version)));
            }
        }
        return binaries;
    }

    /**
     * Resolves the topology for the oldest version in the lab, since a server rejects settings that it does not know.
     */
    private ResolvedTopology resolveForOldestVersion(
            Console console, ResolvedTopology topology, Map<ServerVersion, ServerBinary> binaries)
            throws LocalServerException {
        ServerVersion oldest = binaries.keySet().stream()
                .min(Comparator.naturalOrder())
                .orElseThrow(() -> LocalServerException.invalid("the topology has no servers"));
        return oldest.equals(topology.backbone().version())
                ? topology
                : TopologyLoader.read(console, topologyFile, oldest);
    }

    private static boolean hasNameOrSite(ServerModel server, String name) {
        return server.name().text().equals(name)
                || (server.site() != null && server.site().text().equals(name));
    }
}
