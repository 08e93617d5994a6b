package io.stretchc.application.importer;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.ExpectedDigests;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.LocalCluster;
import io.stretchc.application.session.Resources;
import io.stretchc.change.diff.ConfComparison;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.cluster.status.membership.RunningStandbys;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.deployment.ReleaseNaming;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Compares the configurations that servers run with the compiled ones, for {@code verify}. */
public final class RunningSettings {
    private RunningSettings() {}

    /**
     * Returns the digests of the compiled configurations, and the settings in which running servers differ.
     *
     * @param files the configuration files of the servers; empty to compare only the settings that servers report
     */
    public static ConfigComparison of(
            LiveTopology declared, ClusterSnapshot snapshot, List<String> files, Console console) {
        LiveTopology topology = declared.withStandbys(
                RunningStandbys.addTo(declared.topology(), snapshot).backbone().standbys());
        try {
            List<ServerConf> running = files.isEmpty()
                    ? ReportedServers.readAll(snapshot)
                    : ConfFiles.read(files, topology.topology().backbone(), console);
            var membership = new MembershipView(
                    topology.topology().backbone(), snapshot); // distinguishes a server from its stand-in
            Set<ServerModel> reachable = membership.responding().stream()
                    .flatMap(s -> membership.declarationOf(s).stream())
                    .collect(Collectors.toSet());
            Map<ServerName, List<String>> differences =
                    findDifferences(topology, reachable::contains, running, console);
            var digests = new TreeMap<>(ExpectedDigests.of(topology, snapshot, console, s -> true));
            for (ServerModel server : files.isEmpty() ? Set.<ServerModel>of() : reachable) {
                if (List.of().equals(differences.get(server.name()))) {
                    findLoadedDigest(server.name(), running, snapshot)
                            .ifPresent(digest -> digests.put(server.configPath(), digest));
                }
            }
            return new ConfigComparison(
                    digests, ExpectedDigests.fingerprintsOf(topology, s -> true), differences, Set.of());
        } catch (ConfException e) {
            throw new CommandExitException(ExitCode.INVALID, e.getMessage());
        }
    }

    /** Returns the digest of a server if its file has it too. Nothing else proves that it runs that file. */
    private static Optional<String> findLoadedDigest(
            ServerName name, List<ServerConf> files, ClusterSnapshot snapshot) {
        return snapshot.server(name)
                .map(server -> server.live().configDigest())
                .filter(digest -> files.stream()
                        .anyMatch(file -> file.name().equals(name.text()) && digest.equals(file.digest())));
    }

    /**
     * Describes how one server differs from its compiled configuration; empty if no difference is observable. Tags are
     * ignored, since a server may keep some that streams still need.
     */
    public static Optional<String> describeDifference(
            LiveTopology topology, ClusterSnapshot snapshot, ServerName name, Console console) {
        ClusterModel cluster = topology.topology().backbone();
        ServerState server = snapshot.server(name).orElse(null);
        ServerModel model = RunningStandbys.findStandIns(cluster, snapshot).stream()
                .filter(standIn -> standIn.name().equals(name))
                .findFirst()
                .or(() -> cluster.server(name))
                .orElse(null);
        if (server == null || model == null || topology.topology().source().acceptsOtherConfigurations()) {
            return Optional.empty();
        }
        List<ServerConf> running = ReportedServers.readAll(snapshot).stream()
                .filter(s -> s.name().equals(name.text()))
                .toList();
        try {
            var names = new ArrayList<>(
                    findDifferences(topology, model::equals, running, console).getOrDefault(name, List.of()));
            names.remove("server_tags");
            // The digest covers the tags, so it can be compared only if they match.
            SortedMap<String, String> digests = Tag.areEquivalent(server.tags(), model.tags())
                    ? ExpectedDigests.of(topology, snapshot, console, model::equals)
                    : Collections.emptySortedMap();
            var comparison = new ConfigComparison(
                    digests, ExpectedDigests.fingerprintsOf(topology, model::equals), Map.of(name, names), Set.of());
            Optional<String> unloaded = comparison.describeUnloadedFiles(model, server);
            // Of hand-written files, the settings that differ say more than their missing fingerprints.
            return unloaded.isPresent() && !server.live().loadedFiles().isEmpty()
                    ? unloaded
                    : comparison.describeDifference(model, server).or(() -> unloaded);
        } catch (ConfException e) {
            return Optional.empty(); // a configuration file of the lab is missing
        }
    }

    /** Returns the names of the settings in which each server differs from its expected configuration. */
    private static Map<ServerName, List<String>> findDifferences(
            LiveTopology topology, Predicate<ServerModel> servers, List<ServerConf> running, Console console)
            throws ConfException {
        if (topology.localCluster().isPresent() && running.stream().allMatch(ServerConf::isReported)) {
            return findDifferencesInLab(topology.localCluster().get(), running, console);
        }
        var comparison = new ConfComparison(
                new ConfigCompiler(Resources.templates()), Resources.reloads(), console.environment()::get);
        var differences = new HashMap<ServerName, List<String>>();
        for (ServerChange server :
                comparison.servers(running, topology.topology(), servers, /* includeRequirements= */ false)) {
            if (running.stream().anyMatch(s -> s.name().equals(server.name().text()))) {
                differences.put(
                        server.name(),
                        server.settings().stream().map(s -> s.change().name()).toList());
            }
        }
        return differences;
    }

    /**
     * Compares with the configurations of the lab: the compiled ones with addresses of this machine. A stand-in has the
     * name of the server that it replaces, so the configuration with fewer differences counts.
     */
    private static Map<ServerName, List<String>> findDifferencesInLab(
            LocalCluster lab, List<ServerConf> running, Console console) throws ConfException {
        var differences = new HashMap<ServerName, List<String>>();
        for (LocalServer server : lab.servers()) {
            for (ServerConf reported : running) {
                if (reported.name().equals(server.name().text())) {
                    ServerConf file = ConfFiles.read(
                                    List.of(server.configuration().toString()), ReleaseNaming.UNKNOWN, console)
                            .get(0);
                    List<String> names = ConfComparison.namesOfReportedDifferences(reported, file.settings());
                    differences.merge(server.name(), names, (one, other) -> one.size() <= other.size() ? one : other);
                }
            }
        }
        return differences;
    }
}
