package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the {@link ClusterStatus} of a topology's main cluster from the problems that {@link Invariants} finds. */
public final class StatusReader {
    /** Problems that the headline and the tables already show, and that are not repeated as warnings. */
    private static final Set<ProblemKind> SHOWN = EnumSet.of(
            ProblemKind.META_LEADERLESS,
            ProblemKind.SERVER_SILENT,
            ProblemKind.JETSTREAM_OFF,
            ProblemKind.RESERVE_RUNS,
            ProblemKind.QUORUM_LOWERED,
            ProblemKind.EVACUATED);

    private StatusReader() {}

    /**
     * Builds the status from a single snapshot.
     *
     * @param since a baseline snapshot with which to compare the streams; null for none
     * @param ending the topology and connection options as typed, with which each suggested command ends
     * @param due the steps that the planner recommends, which come first
     */
    public static ClusterStatus read(
            ResolvedTopology topology,
            ClusterSnapshot snapshot,
            @Nullable ClusterSnapshot since,
            String ending,
            List<NextStep> due) {
        return read(topology, Survey.of(topology, snapshot), since, ending, due);
    }

    /** Builds the status of a cluster that may be partitioned. In a split-brain, the only next step is to end it. */
    public static ClusterStatus read(
            ResolvedTopology topology,
            Survey survey,
            @Nullable ClusterSnapshot since,
            String ending,
            List<NextStep> due) {
        SplitBrain split = survey.splitBrain().orElse(null);
        var e = new CheckContext(topology, survey.snapshot(), null, since, Configurations.UNKNOWN);
        List<Problem> troubles = Invariants.troubles(e);
        MetaStatus meta = MetaStatus.of(e, troubles);
        List<SiteStatus> sites =
                topology.source().sites().stream().map(s -> site(e, s)).toList();
        List<ServerStatus> servers = servers(e);
        var at = new Situation(e, meta, sites, servers, troubles, doubled(e), split);
        var headline = new Headline(at);
        long undeclared = e.now().streams().stream()
                .filter(s -> e.declared().of(s).isEmpty())
                .count();
        var next = new ArrayList<NextStep>();
        survey.caveat().ifPresent(caveat -> next.add(NextStep.manual(caveat)));
        if (split == null) {
            next.addAll(due);
            new ManualActionAdvisor(at, ending, next).add();
        } else {
            next.add(NextStep.run(
                    NextStep.Kind.CHECK_AGAIN,
                    split.advice() + " To check that they have stopped:",
                    "stretchc status " + ending));
        }
        if (next.isEmpty()) {
            next.add(NextStep.run(
                    NextStep.Kind.VERIFY, "Check the invariants one by one:", "stretchc verify " + ending));
        }
        return new ClusterStatus(
                e.cluster().name(),
                headline.state(),
                headline.sentence(),
                meta,
                sites,
                servers,
                at.streams(),
                (int) undeclared,
                troubles.stream().filter(t -> !t.reason().ofServers()).toList(),
                troubles.stream().filter(t -> t.reason().ofServers()).toList(),
                warnings(e, troubles),
                next,
                split);
    }

    /** Describes the newest process of each duplicated name. Its host is known if tags show which is the stand-in. */
    private static List<String> doubled(CheckContext e) {
        var all = new ArrayList<String>();
        for (ServerName name : e.census().doubles()) {
            List<ServerState> processes = e.now().servers().stream()
                    .filter(s -> s.name().equals(name) && s.now().started() != null)
                    .sorted(Comparator.comparing(s -> String.valueOf(s.now().started())))
                    .toList();
            if (processes.size() > 1) {
                ServerState last = processes.get(processes.size() - 1);
                Optional<ServerModel> place = e.who().model(last);
                boolean known = place.isPresent() && !place.equals(e.who().model(processes.get(0)));
                String host = known ? " on the host " + Messages.of(place.get().host()) : "";
                String since = String.valueOf(last.now().started()).replaceFirst("[.][0-9]+", "");
                all.add(Messages.of(name) + host + ", which has run since " + since);
            }
        }
        return all;
    }

    private static SiteStatus site(CheckContext e, Site site) {
        List<ServerName> expected = ServerModel.names(e.cluster().in(site.name()));
        long answering = e.who().answering().stream()
                .filter(s -> expected.contains(s.name()) && e.who().has(s, m -> m.role() == Role.SERVER))
                .count();
        long reserves = e.who().guests().stream()
                .filter(s -> e.who().has(s, m -> site.name().equals(m.site())))
                .count();
        long cutOff = expected.stream().filter(n -> partitioned(e, n)).count();
        return new SiteStatus(
                site.name(), expected.size(), (int) answering, (int) reserves, (int) cutOff, site.preferredLeader());
    }

    /** Returns whether a server runs behind a partition, even while a stand-in responds under its name. */
    private static boolean partitioned(CheckContext e, ServerName name) {
        return e.census().cutOff().contains(name)
                || (e.census().doubles().contains(name)
                        && e.now().members().stream().anyMatch(s -> s.name().equals(name) && s.greetedOnly()));
    }

    /** Returns the declared servers, then undeclared ones. A stand-in appears in the row of the server it replaces. */
    private static List<ServerStatus> servers(CheckContext e) {
        Stream<ServerStatus> declared = e.cluster().servers().stream()
                .sorted(Comparator.comparing(ServerModel::name))
                .map(m -> server(e, m.name(), m, e.who().server(m.name()).orElse(null)));
        Stream<ServerStatus> others = e.who().answering().stream()
                .filter(s -> e.cluster().server(s.name()).isEmpty())
                .map(s -> server(e, s.name(), null, s));
        return Stream.concat(declared, others).toList();
    }

    private static ServerStatus server(
            CheckContext e, ServerName name, @Nullable ServerModel declared, @Nullable ServerState seen) {
        ServerModel model = seen == null ? declared : e.who().model(seen).orElse(null);
        MetaGroup meta = e.now().meta();
        List<StreamState> streams = e.now().streams();
        return new ServerStatus(
                name,
                model == null ? null : model.role(),
                model == null ? null : model.site(),
                seen != null,
                partitioned(e, name),
                e.who().unheard().contains(name),
                seen == null ? null : seen.version(),
                seen == null ? null : seen.jetstream(),
                meta.now().claims().contains(name),
                meta.members().isEmpty() ? null : meta.counts(name),
                (int) streams.stream().filter(s -> s.copy(name).isPresent()).count(),
                (int) streams.stream()
                        .filter(s -> name.equals(s.now().leader()))
                        .count(),
                seen == null ? List.of() : e.who().lacking(seen),
                seen == null ? List.of() : e.who().beyond(seen),
                seen);
    }

    private static List<String> warnings(CheckContext e, List<Problem> troubles) {
        Stream<String> faults = troubles.stream()
                .filter(t -> t.reason().ofServers() && !SHOWN.contains(t.reason()))
                .map(Problem::text);
        Stream<String> gaps = e.now().gaps().stream()
                .filter(g -> !tableTells(e, g))
                .map(g -> "Not seen: " + Messages.plain(g.subject()) + ": " + Messages.sentence(g.reason()));
        return Stream.concat(faults, gaps).toList();
    }

    /** Returns whether a gap is about a server that the tables show as unreachable, or that has been replaced. */
    private static boolean tableTells(CheckContext e, Gap gap) {
        Stream<ServerName> former = e.topology().source().sites().stream()
                .flatMap(s -> s.servers().stream())
                .map(s -> new ServerName(s.name().text()))
                .filter(n -> e.cluster().server(n).isEmpty());
        return Stream.concat(e.who().silent().stream(), former).anyMatch(gap::isAboutServer);
    }
}
