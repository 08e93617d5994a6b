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

/** Compares a snapshot with the backbone of a topology. */
public final class StatusReader {
    /** What the headline and the tables show. */
    private static final Set<ProblemKind> SHOWN = EnumSet.of(
            ProblemKind.META_LEADERLESS,
            ProblemKind.SERVER_SILENT,
            ProblemKind.JETSTREAM_OFF,
            ProblemKind.RESERVE_RUNS,
            ProblemKind.QUORUM_LOWERED,
            ProblemKind.EVACUATED);

    private StatusReader() {}

    /**
     * Reads the status of a cluster.
     *
     * @param since an earlier snapshot, with which the streams are compared; null for none
     * @param ending what ends each suggested command: the topology and the options of the login, as they were typed
     * @param due the steps that come before all others
     */
    public static ClusterStatus read(
            ResolvedTopology topology,
            ClusterSnapshot snapshot,
            @Nullable ClusterSnapshot since,
            String ending,
            List<NextStep> due) {
        return read(topology, Survey.of(topology, snapshot), since, ending, due);
    }

    /** Reads the status of a cluster that may be partitioned. In a split-brain, the only next step is to end it. */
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

    /** A stand-in and its server have other tags, and so tell their hosts. */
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

    /** Returns whether a server runs behind a partition, also while a stand-in answers under its name. */
    private static boolean partitioned(CheckContext e, ServerName name) {
        return e.census().cutOff().contains(name)
                || (e.census().doubles().contains(name)
                        && e.now().members().stream().anyMatch(s -> s.name().equals(name) && s.greetedOnly()));
    }

    /** The servers of the topology, then those that only run; a stand-in has the name of the server that it replaces. */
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

    /**
     * Returns whether the tables already show a gap: a server that does not answer, also under the former name of one that
     * came back under another.
     */
    private static boolean tableTells(CheckContext e, Gap gap) {
        Stream<ServerName> former = e.topology().source().sites().stream()
                .flatMap(s -> s.servers().stream())
                .map(s -> new ServerName(s.name().text()))
                .filter(n -> e.cluster().server(n).isEmpty());
        return Stream.concat(e.who().silent().stream(), former).anyMatch(gap::isAboutServer);
    }
}
