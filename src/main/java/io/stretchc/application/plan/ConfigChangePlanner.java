package io.stretchc.application.plan;

import io.stretchc.application.importer.ConfFiles;
import io.stretchc.application.importer.ReportedServers;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Labs;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.Resources;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.StreamsAtRisk;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.diff.Warning;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.MembershipView;
import io.stretchc.cluster.status.ReplacementResolver;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.DroppedSettings;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.StreamId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The purpose of making a cluster what its topology declares: decides which servers have to reload and which to restart.
 *
 * @param from the topology that the servers run now, or their configurations; null if only what they report of it is known
 * @param targets the servers, sites and streams ({@code ACCOUNT/STREAM}) that change; empty for all
 * @param restarts whether servers restart even if they would otherwise only reload, or not change at all
 */
public record ConfigChangePlanner(Console console, @Nullable String from, List<String> targets, boolean restarts)
        implements PlanMaking.Purpose {
    @Override
    public PlanResult of(LiveTopology topology, PlanInput input) {
        try {
            return plan(topology, input);
        } catch (Obstacle e) {
            return new PlanResult.Refused(e.refusals);
        }
    }

    private PlanResult plan(LiveTopology topology, PlanInput input) throws Obstacle {
        ClusterSnapshot seen = input.snapshot();
        ResolvedTopology after = topology.adopting(seen).topology();
        var part = new Part(seen, after, restarts, new TreeSet<>(), new ArrayList<>());
        for (String target : targets) {
            part.add(target);
        }
        var baseline = new ServerBaseline(console, seen, after);
        Differences differences = differences(topology, part, baseline);
        Scenario.Converge scenario = part.scenario(differences.servers(), differences.retagged(), differences.leaving())
                .dropping(differences.dropped());
        if (topology.lab().isPresent()) {
            return Planner.plan(input, scenario); // a lab runs files of its own, and keeps the topology they came from
        }
        PlanResult result = Planner.plan(input, scenario.expecting(baseline.observed(scenario.reconfigured())));
        Optional<String> unchecked = baseline.unchecked(differences.servers().stream()
                .filter(change -> scenario.changes(change.name()))
                .toList());
        if (unchecked.isPresent() && result instanceof PlanResult.NothingToDo) {
            return new PlanResult.NothingToDo("No difference from the topology was found. " + unchecked.get());
        }
        if (result instanceof PlanResult.Planned) {
            unchecked.ifPresent(console::say);
        }
        return result;
    }

    /**
     * What differs from the previous topology or, without one, from what the servers report.
     *
     * @param retagged servers that run with other tags than the topology gives them
     * @param leaving servers that the topology no longer has
     * @param dropped settings of streams that the topology no longer declares
     */
    private record Differences(
            List<ServerChange> servers,
            List<ServerName> retagged,
            List<Scenario.Former> leaving,
            List<DroppedSettings> dropped) {}

    /** There can be no such plan. */
    private static final class Obstacle extends Exception {
        private final transient List<Refusal> refusals;

        Obstacle(Refusal... refusals) {
            super(refusals[0].sentence());
            this.refusals = List.of(refusals);
        }
    }

    private Differences differences(LiveTopology topology, Part part, ServerBaseline baseline) throws Obstacle {
        ClusterSnapshot seen = part.seen();
        ResolvedTopology after = part.after();
        TopologyComparison comparison = Comparisons.of(console);
        String kept = kept(console, topology);
        String old = kept != null ? kept : from;
        if (old == null) {
            List<ServerName> silent = silent(after, seen);
            if (!silent.isEmpty()) {
                console.say(Messages.all(silent)
                        + " will start with empty stores, as new servers. If a recovery gave them"
                        + " up, do not apply this plan: `stretchc plan restore` brings them back.");
            }
            byPerson(console, part.of(undeclared(after, seen)), after);
            return new Differences(comparison.servers(seen, after), List.of(), List.of(), List.of());
        }
        if (ConfFiles.named(old)) {
            return new Differences(
                    changesFromFiles(old, after, seen, baseline), retagged(seen, after), List.of(), List.of());
        }
        ResolvedTopology before =
                TopologyLoader.read(console, old, after.backbone().version());
        List<ServerName> leafs = comparison.changedLeafServers(before, after);
        if (!leafs.isEmpty()) {
            console.say("The plan does not change " + Messages.all(leafs)
                    + ", which are servers of leaf clusters. Give them their new configurations one at a time:"
                    + " `stretchc diff` says which of them restart.");
        }
        Warning.ofNewSecretFiles(before.backbone(), after.backbone())
                .map(Warning::text)
                .ifPresent(console::say);
        ResolvedTopology ran = ReplacementResolver.of(before, seen).topology();
        List<ServerName> former = silent(ran, seen);
        List<ServerName> givenUp =
                part.of(silent(after, seen).stream().filter(former::contains).toList());
        if (!givenUp.isEmpty()) {
            SiteName site = FailureScope.named(givenUp);
            String them = givenUp.size() == 1 ? "it" : "them";
            throw new Obstacle(
                    Refusal.of(Refusal.Reason.UNFINISHED, """
                    %s [was|were] removed from the meta group, probably by a recovery. Old stores may have messages that no
                    other server has.

                    Do not start %s by hand. Bring %s back with `stretchc plan restore --site %s`, or remove %s from the
                    topology.""", givenUp, them, them, ShownWord.of(site.text()), them));
        }
        List<ServerChange> changes = kept == null ? baseline.changesFrom(old, ran) : comparison.servers(ran, after);
        return new Differences(
                changes,
                retagged(seen, after),
                former(topology, ran.backbone(), seen),
                DroppedSettings.between(before, after));
    }

    /** The change from configurations that servers run with. */
    private List<ServerChange> changesFromFiles(
            String files, ResolvedTopology after, ClusterSnapshot seen, ServerBaseline baseline) {
        try {
            List<ServerConf> running =
                    ConfFiles.read(List.of(files), after.backbone().name(), console);
            ReportedServers.unlike(running, seen).forEach(console::say);
            TopologyDiff change = Comparisons.of(console).of(running, after);
            change.faults().forEach(console::say);
            return baseline.changesFrom(files, running, change.servers());
        } catch (ConfException e) {
            throw new CommandExitException(ExitCode.INVALID, e.getMessage());
        }
    }

    /**
     * The purpose of removing every trace of servers that the topology does not declare.
     *
     * @param from the topology that declared them; null if it is not known
     */
    public static PlanMaking.Purpose purge(Console console, @Nullable String from) {
        return (topology, input) -> {
            ClusterSnapshot seen = input.snapshot();
            ResolvedTopology after = topology.adopting(seen).topology();
            if (from == null) {
                List<ServerName> idle = undeclared(after, seen).stream()
                        .filter(n -> !seen.meta().mayCount(n)) // a member that runs is not stopped
                        .toList();
                byPerson(console, idle, after);
                return Planner.plan(input, new Scenario.Purge());
            }
            ResolvedTopology before =
                    TopologyLoader.read(console, from, after.backbone().version());
            ClusterModel ran = ReplacementResolver.of(before, seen).topology().backbone();
            return Planner.plan(input, new Scenario.Purge(former(topology, ran, seen)));
        };
    }

    /** Members that answer and that the topology does not have. */
    private static List<ServerName> undeclared(ResolvedTopology topology, ClusterSnapshot seen) {
        return seen.members().stream()
                .map(ServerState::name)
                .filter(n -> topology.backbone().all().noneMatch(m -> m.name().equals(n)))
                .toList();
    }

    /** Says that a person will have to stop these servers, where commands stop the others. */
    private static void byPerson(Console console, List<ServerName> leaving, ResolvedTopology after) {
        if (!leaving.isEmpty() && after.source().lifecycle().kind() == Lifecycle.Kind.COMMAND) {
            console.say("The topology does not say how to reach " + Messages.all(leaving)
                    + ". A person will have to stop " + (leaving.size() == 1 ? "it" : "them")
                    + ", unless you name the topology before: plan again with `--from OLD`.");
        }
    }

    /**
     * Declared servers that do not answer although they ran before: members of the meta group, and former ones.
     *
     * @param before the topology that the servers run; null if only what they report of it is known
     */
    public static List<ServerName> away(
            @Nullable ResolvedTopology before, ResolvedTopology after, ClusterSnapshot seen) {
        return ServerModel.names(after.backbone().voters()).stream()
                .filter(n -> seen.server(n).filter(s -> !s.greetedOnly()).isEmpty())
                .filter(n -> seen.meta().mayCount(n)
                        || (before != null
                                && before.backbone().voters().stream()
                                        .anyMatch(v -> v.name().equals(n))))
                .toList();
    }

    /** Servers that do not answer and that the meta group does not count. */
    private static List<ServerName> silent(ResolvedTopology topology, ClusterSnapshot seen) {
        return ServerModel.names(topology.backbone().voters()).stream()
                .filter(n -> seen.server(n).isEmpty() && !seen.meta().mayCount(n))
                .toList();
    }

    /** The topology that the servers of a lab run; null for any other cluster. */
    public static @Nullable ResolvedTopology ofLab(Console console, LiveTopology topology) {
        String kept = kept(console, topology);
        return kept == null
                ? null
                : TopologyLoader.read(
                        console, kept, topology.topology().backbone().version());
    }

    private static @Nullable String kept(Console console, LiveTopology topology) {
        try {
            Path copy = topology.lab().isEmpty()
                    ? null
                    : Labs.of(console.environment())
                            .home()
                            .topology(topology.lab().get().name());
            return copy != null && Files.isRegularFile(copy) ? copy.toString() : null;
        } catch (LocalServerException e) {
            return null;
        }
    }

    /** The servers that run and leave, as they were declared; a lab knows its servers itself. */
    private static List<Scenario.Former> former(LiveTopology topology, ClusterModel before, ClusterSnapshot seen) {
        if (topology.lab().isPresent()) {
            return List.of();
        }
        ClusterModel after = topology.adopting(seen).topology().backbone();
        var compiler = new ConfigCompiler(Resources.templates());
        var who = new MembershipView(before, seen);
        return who.answering().stream()
                .filter(s -> after.all().noneMatch(a -> a.name().equals(s.name())))
                .flatMap(s -> who.model(s).stream())
                .filter(m -> m.site() != null)
                .map(m -> new Scenario.Former(
                        m.name(),
                        m.role(),
                        Objects.requireNonNull(m.site()),
                        m.host(),
                        m.storeDir(),
                        compiler.servers(before, m::equals).get(0).text()))
                .toList();
    }

    /** Servers that run with other tags than the topology gives them, such as those of an evacuation. */
    private static List<ServerName> retagged(ClusterSnapshot seen, ResolvedTopology after) {
        return after.backbone().servers().stream()
                .filter(m -> seen.server(m.name())
                        .filter(s -> !Tag.same(s.tags(), m.tags()))
                        .isPresent())
                .map(ServerModel::name)
                .toList();
    }

    /** The part of the cluster that changes. */
    private record Part(
            ClusterSnapshot seen,
            ResolvedTopology after,
            boolean restarts,
            TreeSet<ServerName> servers,
            List<StreamId> streams) {
        void add(String target) throws Obstacle {
            int slash = target.indexOf('/');
            List<ServerName> named = Stream.concat(
                            after.backbone().named(target).stream(),
                            seen.servers().stream()
                                    .map(s -> s.name())
                                    .filter(n -> n.text().equals(target)))
                    .toList();
            servers.addAll(named);
            if (!named.isEmpty()) {
                return;
            }
            if (slash > 0 && slash < target.length() - 1) {
                var stream = new StreamId(target.substring(0, slash), target.substring(slash + 1));
                boolean known = stream.in(seen).isPresent()
                        || after.source().streams().stream()
                                .anyMatch(s -> StreamId.of(s).equals(stream));
                if (!known) {
                    throw new Obstacle(Refusal.of(Refusal.Reason.UNKNOWN_STREAM, """
                            Neither the topology nor the cluster has a stream `%s` in the account `%s`.

                            Check the spelling.""", stream.name(), stream.account()));
                }
                streams.add(stream);
            } else {
                throw new Obstacle(Refusal.of(Refusal.Reason.UNKNOWN_SERVER, """
                        Neither the topology nor the cluster has a server or site `%s`.

                        Name a server, a site, or a stream as ACCOUNT/STREAM.""", target));
            }
        }

        private boolean changes(ServerName server) {
            return (servers.isEmpty() && streams.isEmpty()) || servers.contains(server);
        }

        /** Those of the servers that change. */
        List<ServerName> of(List<ServerName> names) {
            return names.stream().filter(this::changes).toList();
        }

        Scenario.Converge scenario(List<ServerChange> all, List<ServerName> retagged, List<Scenario.Former> leaving)
                throws Obstacle {
            List<ServerChange> changes =
                    all.stream().filter(c -> changes(c.name())).toList();
            List<StreamsAtRisk> risks = StreamsAtRisk.of(seen, after, changes);
            if (!risks.isEmpty()) {
                throw new Obstacle(risks.stream()
                        .map(r -> new Refusal(Refusal.Reason.CHANGE, r.sentence(), r.remedy()))
                        .toArray(Refusal[]::new));
            }
            var obstacles = new ArrayList<>(TopologyComparison.findRolloutObstacles(changes));
            changes.forEach(c -> c.sharesAddressWith()
                    .filter(former -> seen.server(former).isPresent())
                    .ifPresent(
                            former -> obstacles.add(Messages.of(c.name()) + " has the address of " + Messages.of(former)
                                    + ", which runs until its streams have moved. Give " + Messages.of(c.name())
                                    + " other ports or another host, and plan again.")));
            if (!obstacles.isEmpty()) {
                throw new Obstacle(obstacles.stream()
                        .map(o -> new Refusal(Refusal.Reason.CHANGE, o, ""))
                        .toArray(Refusal[]::new));
            }
            var restart = new TreeSet<>(names(changes, Effect.RESTART));
            // it joined with a part of the change, and what it has read since is not known
            names(changes, Effect.NEW).stream()
                    .filter(n -> seen.server(n).isPresent())
                    .forEach(restart::add);
            if (restarts) {
                ServerModel.names(after.backbone().servers()).stream()
                        .filter(n -> changes(n) && seen.server(n).isPresent())
                        .forEach(restart::add);
            }
            var reload = new TreeSet<>(names(changes, Effect.RELOAD));
            reload.addAll(of(retagged));
            reload.removeAll(restart);
            List<ServerName> reroute = changes.stream()
                    .filter(ServerChange::changesOnlyRoutes)
                    .map(ServerChange::name)
                    .filter(n -> reload.contains(n) && !retagged.contains(n))
                    .sorted()
                    .toList();
            reroute.forEach(reload::remove);
            return new Scenario.Converge(
                    List.copyOf(reload),
                    List.copyOf(restart),
                    reroute,
                    List.copyOf(servers),
                    streams,
                    leaving.stream().filter(f -> changes(f.server())).toList(),
                    settings(changes));
        }
    }

    /** The names of the settings that servers read anew. What the accounts have is shared by all of them. */
    private static List<String> settings(List<ServerChange> changes) {
        return changes.stream()
                .flatMap(c -> Stream.concat(
                        c.settings().stream().map(s -> s.change().name()),
                        c.accountsChange() ? Stream.of("accounts") : Stream.of()))
                .distinct()
                .sorted()
                .toList();
    }

    private static List<ServerName> names(List<ServerChange> changes, Effect effect) {
        return changes.stream()
                .filter(c -> c.effect() == effect)
                .map(ServerChange::name)
                .sorted()
                .toList();
    }
}
