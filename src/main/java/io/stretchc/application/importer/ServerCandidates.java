package io.stretchc.application.importer;

import io.stretchc.application.session.Console;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.importer.Clusters;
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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The configurations that were read, from which the servers of one cluster or super-cluster are selected. */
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

    /**
     * Selects servers, and gathers what is unknown about them.
     *
     * @param cluster the name that the user or a topology gives; null for none
     */
    ServerInput select(List<ParsedServer> parsed, ClusterFilter filter, @Nullable String cluster) throws ConfException {
        List<ServerConf> all =
                expandSharedFiles(parsed.stream().map(ParsedServer::conf).toList());
        List<ServerConf> chosen = filter.select(all, console);
        if (TopologyImporter.clusterNames(chosen).size() < 2 || Clusters.areConnected(chosen)) {
            ClusterFilter.rejectDuplicateNames(chosen);
        }
        reportShellVariables();
        reportSharedRoutes(chosen);
        if (cluster == null) {
            reportOmittedServers(
                    all.stream().filter(server -> !chosen.contains(server)).toList());
        }
        Set<String> chosenFiles = chosen.stream().map(ServerConf::file).collect(Collectors.toSet());
        boolean isStandaloneChosen = chosen.stream().noneMatch(ServerConf::isClustered);
        var unverified = new LinkedHashSet<>(context.unverified());
        var unset = new TreeMap<String, Location>();
        for (ParsedServer server : parsed) {
            // The part that is unknown may be the name of the cluster.
            if (chosenFiles.contains(server.conf().file())
                    || (server.conf().cluster() == null && !isStandaloneChosen)) {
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

    /** The only configuration of a cluster may stand for several servers, as in a StatefulSet. */
    private static List<ServerConf> expandSharedFiles(List<ServerConf> all) throws ConfException {
        Map<String, Long> countByCluster = all.stream()
                .collect(Collectors.groupingBy(conf -> Objects.toString(conf.cluster(), ""), Collectors.counting()));
        var servers = new ArrayList<ServerConf>();
        for (ServerConf conf : all) {
            boolean isOnlyOne = all.size() == 1
                    || (conf.cluster() != null
                            && !countByCluster.containsKey("")
                            && countByCluster.getOrDefault(conf.cluster(), 0L) == 1);
            servers.addAll(isOnlyOne ? conf.expandToServers() : List.of(conf));
        }
        return servers;
    }

    /** Without a choice by the user, nothing shows that the other servers are unwanted. */
    private void reportOmittedServers(List<ServerConf> omitted) {
        omitted.forEach(server -> context.addUnverified(
                server.file(),
                Messages.format("server `%s` belongs to no cluster, and was left out", server.name()),
                server.isClustered()
                        ? "Set `cluster.name` in its configuration, or leave its file out, and import again."
                        : "Import it into a topology of its own, with " + Messages.quote("--cluster " + server.name())
                                + ", and the others with the name of their cluster, or without its file."));
    }

    /** Compiled configurations read their routes from a variable, whose value differs between clusters. */
    private void reportSharedRoutes(List<ServerConf> servers) {
        for (String name : context.usedShellVariables()) {
            List<String> clusters = TopologyImporter.clusterNames(servers.stream()
                    .filter(server -> Optional.ofNullable(
                                    server.settings().block("cluster").location("routes"))
                            .map(Location::variable)
                            .filter(name::equals)
                            .isPresent())
                    .toList());
            if (clusters.size() > 1) {
                context.addUnverified(
                        "$" + name,
                        Messages.format(
                                "the clusters %s read their routes from this variable, but this shell has only one value",
                                clusters),
                        "Unset it, run this command again, and check the hosts in the topology.");
            }
        }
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
