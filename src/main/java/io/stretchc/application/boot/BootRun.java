package io.stretchc.application.boot;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.partition.BootCheck;
import io.stretchc.cluster.status.partition.BootCheck.Decision;
import io.stretchc.cluster.status.partition.BootCheck.Outcome;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Gathers the evidence for a {@link BootCheck} on the host of a server, and reports the decision. */
public record BootRun(
        Console console, Connection connection, ResolvedTopology topology, Optional<MirroredTopology> mirrored) {
    private static final int MAX_CONFIG_BYTES = 16 * 1024 * 1024;

    private static final String MANUAL_START = "If you are sure that no site was declared lost (for example, all sites"
            + " lost power), start the server manually.";

    /** Prepares the check of a server. With mirrored clusters, its configuration file says which site it belongs to. */
    public static BootRun prepare(Console console, Connection connection, String topologyFile, String configFile)
            throws ConfException {
        Optional<MirroredTopology> mirrored = TopologyLoader.findMirrored(console.withSiteView(null), topologyFile)
                .map(MirroredFile::topology);
        if (mirrored.isEmpty() || console.siteView() != null) {
            return new BootRun(console, connection, TopologyLoader.read(console, topologyFile, null), mirrored);
        }
        SiteName site = findSite(mirrored.get(), readConfig(configFile));
        SiteView view = SiteView.ofServers(site);
        return new BootRun(
                console.withSiteView(view),
                connection.forSite(site),
                mirrored.get().resolve(view),
                mirrored);
    }

    private static SiteName findSite(MirroredTopology topology, ServerConf config) throws ConfException {
        return Optional.ofNullable(config.cluster())
                .flatMap(topology::findSiteOfCluster)
                .or(() -> topology.findSiteOfServer(new ServerName(config.name())))
                .orElseThrow(() -> new ConfException(config.file(), "the server's cluster is not in the topology."));
    }

    /** Checks whether the server with this configuration file may start. */
    public ExitCode run(String configFile) throws ConfException {
        ServerConf config = readConfig(configFile);
        String name = Messages.quote(config.name());
        Decision decision;
        try {
            decision = decide(config);
        } catch (QueryFault | CredentialsException e) {
            console.println("not yet: " + name + " must stay stopped, because its membership cannot be checked. "
                    + Messages.toOneLine(e.getMessage()) + " " + MANUAL_START);
            return ExitCode.of(e);
        }
        String reason = decision.reason();
        return switch (decision.outcome()) {
            case START -> report(ExitCode.OK, "yes: " + name + " may start. " + reason);
            case WAIT ->
                report(ExitCode.DIFFERENT, "not yet: " + name + " must stay stopped. " + reason + " " + MANUAL_START);
            case FENCED ->
                report(
                        ExitCode.REFUSED,
                        "no: " + name + " must not start. " + reason + " For the next step, run `stretchc status`.");
        };
    }

    private ExitCode report(ExitCode exit, String line) {
        console.println(line);
        return exit;
    }

    private Decision decide(ServerConf config) throws ConfException, QueryFault, CredentialsException {
        if (!topology.source().cluster().isFencingEnabled()) {
            return new Decision(Outcome.START, "The check is disabled by `fencing: false` in the topology.");
        }
        if (mirrored.isPresent()) {
            Optional<Decision> objection = new OtherSiteCheck(
                            console, connection, mirrored.get(), findSite(mirrored.get(), config))
                    .findObjection();
            if (objection.isPresent()) {
                return objection.get();
            }
        }
        if (!config.isClustered() || !config.settings().containsKey("jetstream")) {
            return new Decision(Outcome.START, "It is not a peer of any Raft group.");
        }
        if (topology.leafClusters().stream().anyMatch(leaf -> leaf.name().equals(config.cluster()))) {
            return new Decision(Outcome.START, "It belongs to a leaf cluster, which has no failover.");
        }
        if (topology.backbone().all().noneMatch(server -> server.cluster().equals(config.cluster()))) {
            throw new ConfException(config.file(), "the server's cluster is not in the topology.");
        }
        String store = config.settings().block("jetstream").text("store_dir");
        if (store == null) {
            throw new ConfException(
                    config.file(), "`store_dir` is missing. Pass a file generated by `stretchc compile`.");
        }
        Optional<Instant> lastActive = lastActive(store);
        if (lastActive.isEmpty()) {
            return new Decision(Outcome.FENCED, Messages.format("""
                    Its store `%s` has no Raft state: the disk is new or not mounted, or the server was removed from
                    the cluster.""", store));
        }
        List<String> tags = config.settings().list("server_tags").stream()
                .map(String::valueOf)
                .toList();
        var candidate = new BootCheck.Candidate(new ServerName(config.name()), tags, lastActive.get());
        try (var live = new LiveSource(connection, console, topology)) {
            return BootCheck.decide(live.survey(), candidate);
        }
    }

    private static Optional<Instant> lastActive(String store) {
        try {
            return RaftState.lastWritten(Path.of(store));
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            throw new CommandExitException(
                    ExitCode.INVALID,
                    "cannot read the store " + Messages.quote(store)
                            + "\n\nRun this check as the user that runs nats-server.");
        }
    }

    /** Reads a configuration without its includes, which hold accounts and secrets that the check does not need. */
    private static ServerConf readConfig(String file) throws ConfException {
        try {
            byte[] text = InputFile.read(InputFile.path(file), MAX_CONFIG_BYTES);
            ServerConf config =
                    ServerConf.of(file, ConfReader.standalone().read(file, new String(text, StandardCharsets.UTF_8)));
            if (!config.hasExplicitName()) {
                throw new ConfException(file, "`server_name` is missing. Pass a file generated by `stretchc compile`.");
            }
            return config;
        } catch (InputFile.UnreadableException e) {
            throw new ConfException(file, "the file cannot be read: " + e.reason() + ".");
        }
    }
}
