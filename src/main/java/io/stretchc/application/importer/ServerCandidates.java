package io.stretchc.application.importer;

import io.stretchc.application.session.Console;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.TopologyImporter;
import io.stretchc.importer.deployment.ReadContext;
import io.stretchc.importer.deployment.ShellVariables;
import io.stretchc.importer.deployment.UnverifiedPart;
import io.stretchc.platform.text.Messages;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The configurations that were read, from which the servers of one cluster are selected. */
final class ServerCandidates {
    /** What shows that a server runs with a configuration, which may also be a fragment or that of another program. */
    enum Evidence {
        DEPLOYED,
        NAMED_BY_USER,
        TYPICAL_SETTINGS,
        NONE
    }

    private record Candidate(ParsedServer server, Evidence evidence) {}

    private final List<Candidate> candidates = new ArrayList<>();
    private final LocalFiles files;
    private final ReadContext context;
    private final Console console;

    ServerCandidates(LocalFiles files, ReadContext context, Console console) {
        this.files = files;
        this.context = context;
        this.console = console;
    }

    void add(ParsedServer server, Evidence evidence) {
        candidates.add(new Candidate(server, evidence));
    }

    /** Returns the configurations that servers run with, without included files and unused fragments. */
    List<ParsedServer> dropFragments() {
        candidates.removeIf(this::isIncludedFragment);
        List<ServerConf> deployed = candidates.stream()
                .filter(candidate -> candidate.evidence() == Evidence.DEPLOYED)
                .map(candidate -> candidate.server().conf())
                .toList();
        Set<URI> deployedFiles =
                deployed.stream().map(conf -> LocalFiles.absolute(conf.file())).collect(Collectors.toSet());
        candidates.removeIf(candidate -> candidate.evidence() == Evidence.NAMED_BY_USER
                && deployedFiles.contains(
                        LocalFiles.absolute(candidate.server().conf().file())));
        var servers = new ArrayList<ParsedServer>();
        for (Candidate candidate : candidates) {
            if (candidate.evidence() == Evidence.TYPICAL_SETTINGS && !deployed.isEmpty()) {
                addUndeployed(candidate.server(), deployed, servers);
            } else if (candidates.size() == 1 || candidate.evidence() != Evidence.NONE) {
                // The only file counts even without an address, since nats-server has defaults.
                servers.add(candidate.server());
            } else {
                console.say("Skipped " + candidate.server().conf().file()
                        + ": it is not a server configuration, and none includes it.");
            }
        }
        return servers;
    }

    /** A configuration that the deployment files beside it do not use is a copy, a leftover, or that of another host. */
    private void addUndeployed(ParsedServer server, List<ServerConf> deployed, List<ParsedServer> servers) {
        ServerConf conf = server.conf();
        if (deployed.stream().anyMatch(other -> isCopy(conf, other))) {
            console.say("Skipped " + conf.file() + ": a deployment file declares this server.");
        } else {
            servers.add(server.with(new UnverifiedPart(
                    conf.file(),
                    "no deployment file uses this configuration, but it was imported as a server",
                    "Pass the files that are in use by name.")));
        }
    }

    private static boolean isCopy(ServerConf conf, ServerConf deployed) {
        return conf.hasExplicitName()
                ? conf.name().equals(deployed.name()) && Objects.equals(conf.cluster(), deployed.cluster())
                : conf.settings()
                        .with("server_name", "")
                        .equals(deployed.settings().with("server_name", ""));
    }

    /** A file that the user names, and that names its server, is a server even if another file includes it. */
    private boolean isIncludedFragment(Candidate candidate) {
        ServerConf conf = candidate.server().conf();
        boolean isServer = candidate.evidence() == Evidence.DEPLOYED
                || (candidate.evidence() == Evidence.NAMED_BY_USER && conf.hasExplicitName());
        return !isServer && files.isReferenced(conf.file());
    }

    /** Selects the servers of a cluster, or of the only one, and gathers what is unknown about them. */
    ServerInput select(List<ParsedServer> parsed, @Nullable String cluster) throws ConfException {
        List<ServerConf> all = parsed.stream().map(ParsedServer::conf).toList();
        // One configuration may stand for several servers, as in a StatefulSet.
        List<ServerConf> chosen =
                ClusterFilter.ofCluster(cluster, all.size() == 1 ? all.get(0).expandToServers() : all, console);
        if (TopologyImporter.clusterNames(chosen).size() < 2) {
            ClusterFilter.rejectDuplicateNames(chosen);
        }
        reportShellVariables();
        if (cluster == null && chosen.size() < all.size()) {
            reportStandaloneServers(all);
        }
        Set<String> chosenFiles = chosen.stream().map(ServerConf::file).collect(Collectors.toSet());
        var unverified = new LinkedHashSet<>(context.unverified());
        var unset = new TreeMap<String, Location>();
        for (ParsedServer server : parsed) {
            // The part that is unknown may be the name of the cluster.
            if (chosenFiles.contains(server.conf().file()) || server.conf().cluster() == null) {
                unverified.addAll(server.unverified());
                server.unsetVariables().forEach(unset::putIfAbsent);
            }
        }
        return new ServerInput(
                chosen,
                all.stream()
                        .filter(server ->
                                server.cluster() != null && cluster != null && !cluster.equals(server.cluster()))
                        .toList(),
                List.copyOf(unverified),
                unset,
                context.usedShellVariables(),
                context.assumedReleaseName());
    }

    /** Without a choice by the user, nothing shows that the other servers are unwanted. */
    private void reportStandaloneServers(List<ServerConf> all) {
        all.stream()
                .filter(server -> !server.isClustered())
                .forEach(server -> context.addUnverified(
                        server.file(),
                        Messages.format("server `%s` belongs to no cluster, and was left out", server.name()),
                        "Import it separately, and select the cluster with `--cluster`."));
    }

    private void reportShellVariables() {
        for (String name : context.usedShellVariables()) {
            if (ShellVariables.isSetByShell(name)) {
                context.addUnverified(
                        "$" + name,
                        "the value was taken from this shell, and is probably another on the servers",
                        "Write the value into a copy of the file, and run this command again.");
            }
        }
    }
}
