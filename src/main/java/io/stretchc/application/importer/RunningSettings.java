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
import io.stretchc.cluster.status.Configurations;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.MembershipView;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    public static Configurations of(LiveTopology topology, ClusterSnapshot seen, List<String> files, Console console) {
        try {
            List<ServerConf> running = files.isEmpty()
                    ? ReportedServers.all(seen)
                    : ConfFiles.read(files, topology.topology().backbone().name(), console);
            var who = new MembershipView(topology.topology().backbone(), seen); // tells a server from its stand-in
            Set<ServerModel> there =
                    who.answering().stream().flatMap(s -> who.model(s).stream()).collect(Collectors.toSet());
            return new Configurations(
                    ExpectedDigests.of(topology, seen, console, s -> true),
                    differences(topology, there::contains, running, console),
                    !files.isEmpty());
        } catch (ConfException e) {
            throw new CommandExitException(ExitCode.INVALID, e.getMessage());
        }
    }

    /**
     * Says in what one server differs from its compiled configuration; empty if in nothing that can be seen. Its tags do not count: it
     * may keep some that streams still need.
     */
    public static Optional<String> unlike(
            LiveTopology topology, ClusterSnapshot seen, ServerName name, Console console) {
        ClusterModel cluster = topology.topology().backbone();
        ServerState server = seen.server(name).orElse(null);
        ServerModel model = cluster.server(name).orElse(null);
        if (server == null
                || model == null
                || topology.topology().source().accepted().contains(Invariant.IV108.name())) {
            return Optional.empty();
        }
        List<ServerConf> running = ReportedServers.all(seen).stream()
                .filter(s -> s.name().equals(name.text()))
                .toList();
        try {
            var names = new ArrayList<>(
                    differences(topology, model::equals, running, console).getOrDefault(name, List.of()));
            names.remove("server_tags");
            boolean tagged = Tag.same(server.tags(), model.tags());
            return new Configurations(
                            tagged
                                    ? ExpectedDigests.of(topology, seen, console, model::equals)
                                    : Collections.emptySortedMap(),
                            Map.of(name, names),
                            false)
                    .unlike(model, server);
        } catch (ConfException e) {
            return Optional.empty(); // a file of a lab that is gone
        }
    }

    /** The settings in which servers differ from their configurations. What those of a lab report is compared with its files. */
    private static Map<ServerName, List<String>> differences(
            LiveTopology topology, Predicate<ServerModel> servers, List<ServerConf> running, Console console)
            throws ConfException {
        if (topology.localCluster().isPresent() && running.stream().allMatch(ServerConf::reported)) {
            return inLab(topology.localCluster().get(), running, console);
        }
        var comparison = new ConfComparison(
                new ConfigCompiler(Resources.templates()), Resources.reloads(), console.environment()::get);
        var differences = new HashMap<ServerName, List<String>>();
        for (ServerChange server : comparison.servers(running, topology.topology(), servers, false)) {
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
    private static Map<ServerName, List<String>> inLab(LocalCluster lab, List<ServerConf> running, Console console)
            throws ConfException {
        var differences = new HashMap<ServerName, List<String>>();
        for (LocalServer server : lab.servers()) {
            for (ServerConf told : running) {
                if (told.name().equals(server.name().text())) {
                    ServerConf file = ConfFiles.read(
                                    List.of(server.configuration().toString()), null, console)
                            .get(0);
                    List<String> names = ConfComparison.told(told, file.meaning());
                    differences.merge(server.name(), names, (one, other) -> one.size() <= other.size() ? one : other);
                }
            }
        }
        return differences;
    }
}
