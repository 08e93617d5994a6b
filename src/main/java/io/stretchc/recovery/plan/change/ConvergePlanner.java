package io.stretchc.recovery.plan.change;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.RouteLogin;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.ObservedConfiguration;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.RollingRestart;
import io.stretchc.recovery.plan.builder.StreamMoves;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.plan.failover.TemporaryTagAllocator;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.ServerCondition.Running;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Upgrades;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Plans how a healthy cluster becomes what its topology declares. New servers join first, then the others get their new
 * configurations, then streams change, then servers that the topology no longer has leave. So every stream finds its new
 * servers, and no group ever lacks its quorum. A server keeps a tag that it is to lose until no stream needs it there.
 */
public final class ConvergePlanner extends AbstractScenarioPlanner {
    private final Scenario.Converge part;
    private final List<ServerModel> joining;
    private final List<ServerName> leaving;
    private final SortedMap<ServerName, List<String>> kept = new TreeMap<>();
    private final List<StreamAssessment> streams;
    private final List<StreamEditPlanner> edits;

    public ConvergePlanner(PlanningContext facts, Scenario.Converge scenario) {
        super(facts, scenario, ReturningServers.NONE, new TreeMap<>());
        part = scenario;
        streams = facts.streams();
        List<ServerModel> changed = facts.cluster().voters().stream()
                .filter(m -> part.changes(m.name()))
                .sorted(Comparator.comparing(ServerModel::name))
                .toList();
        joining = changed.stream().filter(m -> !facts.isReachable(m.name())).toList();
        leaving = facts.reachableMembers().stream()
                .filter(n -> facts.model(n).isEmpty() && part.changes(n))
                .toList();
        if (part.partial()) {
            facts.reachableMembers().forEach(n -> natives.put(n, facts.tagsOf(n)));
            natives.keySet().removeAll(leaving);
        }
        changed.forEach(m -> natives.put(m.name(), m.tags()));
        edits = editPlanners();
        steps.requireOldValues();
    }

    @Override
    public void decide() {
        release();
        Stream.of(part.reload(), part.reroute()).flatMap(List::stream).forEach(this::reloaded);
        if (refusals.isEmpty()) { // else these would only follow from it
            streams.forEach(this::stray);
            streams.forEach(this::place);
            edits.forEach(edit -> refusals.addAll(edit.refusals()));
        }
    }

    @Override
    public PlanResult way() {
        evacuation();
        steps.census(Lists.without(facts.reachableServers.keySet(), leaving));
        join(
                joining,
                "The topology has this server, and the cluster does not. Each server that joins raises the quorum, so the"
                        + " next one follows when this one is current.");
        joinPlain();
        leaving.forEach(steps::close);
        configurations();
        // streams that copy from others come last, so that they find them
        List<StreamSpec> missing = facts.missingStreams().stream()
                .filter(s -> part.changes(StreamId.of(s)))
                .sorted(Comparator.comparing(s -> !s.config().origins().isEmpty()))
                .toList();
        missing.forEach(this::create);
        edits.forEach(edit -> edit.addTo(steps, losses, warnings));
        streams.stream()
                .filter(f -> !stays(f) && !f.isDegraded() && concerned(f))
                .forEach(this::bring);
        kept.forEach(this::giveUp);
        streams.stream().filter(this::stays).forEach(this::bring);
        leave(out());
        part.reroute().forEach(s -> configure(s, List.of()));
        missing.forEach(spec -> leaderHome(spec, facts.topology.tags(spec)));
        warn(
                !leaving.isEmpty() && !joining.isEmpty(),
                "New servers start while those that leave still run, so each needs a host or ports of its own.");
        warnOf("""
                Do not start %s again: a removed server is not admitted under its name for some minutes, and its store is
                outdated.""", leaving);
        RouteLogin.changed(facts.cluster())
                .ifPresent(text -> warn(part.settings().contains("cluster.routes"), "%s", text));
        String settings = part.settings().isEmpty()
                ? ""
                : " Settings of servers that change: " + Messages.all(part.settings()) + "."
                        + ObservedConfiguration.describe(part.observed());
        return end(
                !part.partial(),
                "All servers answer, and every stream has all of its replicas. Servers change one at a time. Several"
                        + " streams can move at the same time." + settings,
                (part.partial() ? "This part of the cluster" : "The cluster") + " is what the topology declares.");
    }

    /** Servers that leave, those whose JetStream is off already, and arbiters of an evacuation that is over. */
    private List<ServerName> out() {
        var out = new ArrayList<>(leaving);
        out.addAll(facts.findRunning(s -> s.jetstream() == ServerState.JetStream.DISABLED
                && facts.model(s.name()).isEmpty()
                && part.changes(s.name())));
        out.addAll(guests());
        return out;
    }

    /** Arbiters that still count; those that do not answer first. */
    private List<ServerName> guests() {
        var counted = new TreeSet<>(facts.metaMembers);
        counted.addAll(facts.reachableArbiters());
        counted.removeIf(n -> part.partial() || facts.roleOf(n) != Role.ARBITER);
        return Lists.with(facts.filterUnreachable(counted), facts.filterReachable(counted));
    }

    /** A change of the topology has the same plan as the end of an evacuation, which may still be needed. */
    private void evacuation() {
        List<ServerName> evacuated = facts.snapshot.evacuated(facts.cluster()).stream()
                .filter(part::changes)
                .toList();
        List<ServerName> guests = guests();
        if (!evacuated.isEmpty()) {
            String leave = guests.isEmpty() ? "" : Messages.text(", and %s [leaves|leave]", guests);
            warn("""
                    This plan ends the evacuation of %s: streams and leaders come back%s. Do not apply it before the maintenance
                    is over.""", evacuated, leave);
        }
    }

    /** Other servers must be able to take the replicas that must move. */
    private void stray(StreamAssessment fate) {
        int places = homes.candidates(fate.tags()).size();
        if (places < replicas(fate) && !strays(fate).isEmpty()) {
            String others = places == 0 ? "no other server has" : "only " + places + " others have";
            refuse(Reason.NOWHERE_TO_GO, """
                    The %s has a replica on %s that must move, and %s the tags %s of its placement.

                    Give another server these tags in the topology, or declare the stream with another
                    placement.""", fate.label(), strays(fate), others, fate.tags());
        }
    }

    /** A part of the servers may not be enough for a stream. */
    private void place(StreamAssessment fate) {
        int wanted = facts.declaredStreams
                .of(fate.stream())
                .map(StreamSpec::replicas)
                .orElse(0);
        int there = homes.candidates(wanted(fate)).size();
        boolean lacks = part.partial() && there < wanted && concerned(fate);
        refuse(lacks, Reason.NOWHERE_TO_GO, """
                The %s needs %s servers with the tags %s, and %s [has|have] them after this part of the change.

                Add `--target` for the servers that get these tags, or plan the whole change.""", fate.label(), wanted, wanted(fate), there);
    }

    /** Returns whether the stream changes: by itself, or since a server that changes could not do so otherwise. */
    private boolean concerned(StreamAssessment fate) {
        return part.changes(fate.id())
                || fate.peers().stream().anyMatch(leaving::contains)
                || part.onlyServers().stream().flatMap(n -> lost(n).stream()).anyMatch(t -> gives(fate, t));
    }

    /**
     * A restart with another configuration leaves the program as it is. Where an upgrade has begun, or arbiters run for an
     * evacuated site, `plan upgrade` may need this plan first.
     */
    private void release() {
        ServerVersion wanted = facts.cluster().version();
        List<ServerVersion> running = facts.releases();
        if (wanted != null
                && running.size() == 1
                && !running.contains(wanted)
                && facts.reachableArbiters().isEmpty()) {
            ServerVersion there = running.get(0);
            String next = Upgrades.isUpgrade(wanted, there)
                    ? "Declare what runs, `server_version: " + there + "`, and plan again."
                    : "Upgrade first, with `stretchc plan upgrade --to " + wanted + "`, and plan again.";
            refuse(Reason.VERSIONS, """
                    The topology declares nats-server %s, and the servers run %s.

                    %s""", wanted, there, next);
        }
    }

    /** Only the time at which a server read its configuration shows that a person had it read again. */
    private void reloaded(ServerName server) {
        boolean mute =
                facts.snapshot.server(server).stream().anyMatch(s -> s.now().configured() == null);
        refuse(mute, Reason.MEMBERS_UNCLEAR, """
                `%s` did not report when it last loaded its configuration. Without that time, `apply` cannot check
                that the reload worked.

                Run the same command again. If you use `--snapshot`, first take a new snapshot.""", server);
    }

    private void joinPlain() {
        List<Condition> before = List.of(new Running(List.copyOf(facts.serversWithoutJetStream.keySet())));
        facts.cluster().servers().stream()
                .filter(m -> !m.votes() && part.changes(m.name()) && !facts.runs(m.name()))
                .forEach(m -> steps.start(m, true, before, false, Risk.SAFE)
                        .because("The topology has this server, and the cluster does not. It has no JetStream, so no"
                                + " group waits for it."));
    }

    /** Reloads come first: they may tell a server the addresses of others that restart with new ones. */
    private void configurations() {
        part.reload().forEach(s -> configure(s, List.of()));
        var members = new TreeSet<>(facts.reachableServers.keySet());
        members.addAll(ServerModel.names(joining));
        if (!part.restart().isEmpty()) {
            restart(() -> new RollingRestart(facts, steps, members).each(part.restart(), "", null, this::configure));
        }
    }

    private void configure(ServerName server, List<ServerName> others) {
        ServerModel model = facts.model(server).orElse(null);
        ServerState state = facts.reachableServers.getOrDefault(server, facts.serversWithoutJetStream.get(server));
        if (model == null || state == null) {
            return; // it joins with its configuration, or leaves
        }
        boolean restart = part.restart().contains(server);
        // the tags that it is to lose but that a stream asks for until it moves
        List<String> needed = lost(server).stream()
                .filter(t -> streams.stream().anyMatch(f -> gives(f, t)))
                .toList();
        if (!needed.isEmpty()) {
            kept.put(server, needed);
        }
        String why = part.reroute().contains(server)
                ? "Only its list of routes changes. It reads the list last: a server closes the routes that its new list does"
                        + " not have, even to servers that run."
                : restart
                        ? "Not all of its new settings can be reloaded, so it is away for some seconds. The next server follows"
                                + " when this one is current again."
                        : "All of its new settings can be reloaded. Its clients stay connected, except those whose user is gone"
                                + " or has another password.";
        String keeps = needed.isEmpty()
                ? ""
                : " It keeps "
                        + Messages.all(
                                needed, " until no stream needs it there.", " until no stream needs them there.");
        steps.configure(
                        model,
                        new ConfigureServer(server, Lists.with(model.tags(), needed), restart),
                        state.now(),
                        others)
                .because(why + keeps);
    }

    /** The tags that a server is to lose. */
    private List<String> lost(ServerName server) {
        return facts.model(server)
                .map(m -> TemporaryTagAllocator.lacking(m.tags(), facts.tagsOf(server)))
                .orElse(List.of());
    }

    private boolean gives(StreamAssessment fate, String tag) {
        return Tag.folded(fate.tags()).contains(tag)
                && !Tag.folded(wanted(fate)).contains(tag);
    }

    /** The tags that a stream asks for in the end. */
    private List<String> wanted(StreamAssessment fate) {
        return homes.home(fate).orElse(fate.tags());
    }

    /** A stream that somebody deleted comes back from its backup, if the plan was given one. */
    private void create(StreamSpec spec) {
        List<String> tags = facts.topology.tags(spec);
        Backup backup = facts.input.backups().get(StreamId.of(spec));
        (backup == null
                        ? steps.create(spec, tags)
                        : steps.restore(new RestoreStream(StreamId.of(spec), spec.replicas(), tags, backup)))
                .because("The topology declares it, and the cluster does not have it.");
        if (backup != null) {
            losses.add(LossEntry.gone(StreamId.of(spec), spec.replicas(), "").from(backup));
        }
        warn(backup == null, """
                The stream `%s` of `%s` is created empty. If it was deleted by mistake, plan again with `--backups DIR`: once it
                exists, it cannot be restored.""", spec.name(), spec.account());
    }

    /** One planner for each declared stream that exists and may change. */
    private List<StreamEditPlanner> editPlanners() {
        var dropped = new HashMap<StreamId, List<String>>();
        part.droppedSettings().forEach(entry -> dropped.put(entry.stream(), entry.settings()));
        return streams.stream()
                .filter(stream -> !stream.hasNoSurvivor() && part.changes(stream.id()))
                .flatMap(stream -> facts.declaredStreams.of(stream.stream()).stream()
                        .map(spec -> new StreamEditPlanner(
                                facts, stream, spec, dropped.getOrDefault(stream.id(), List.of()))))
                .toList();
    }

    /** Returns whether the stream keeps its placement. */
    private boolean stays(StreamAssessment fate) {
        return Tag.same(fate.tags(), wanted(fate));
    }

    private void bring(StreamAssessment fate) {
        String why = stays(fate)
                ? "The topology does not have that server, or gives it other tags than the stream asks for."
                : "It belongs there. It has a quorum, so this is an ordinary move.";
        change.bring(fate, new StreamMoves.Goal(wanted(fate), replicas(fate), strays(fate), why));
    }

    /** The number of replicas that a stream has in the end. */
    private int replicas(StreamAssessment fate) {
        return fate.isDegraded() || !concerned(fate) ? fate.replicas() : homes.replicas(fate);
    }

    private void giveUp(ServerName server, List<String> tags) {
        ServerModel model = facts.model(server).orElseThrow();
        steps.retag(model, model.tags(), "give it " + Messages.all(tags) + " again")
                .because("No stream needs " + Messages.all(tags) + " there any more.");
    }

    /** The members of a stream that the topology does not have, or gives other tags than the stream will ask for. */
    private List<ServerName> strays(StreamAssessment fate) {
        return homes.leaving(stays(fate) ? fate.peers() : List.of(), wanted(fate)).stream()
                .filter(n -> part.changes(n) || part.changes(fate.id()))
                .toList();
    }
}
