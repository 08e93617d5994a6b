package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.steps.MetaCondition.MajorityWithout;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The servers that are to be members again, and the follower that can be restarted for that. */
public final class Readmission {
    private final PlanningContext facts;
    public final List<ServerName> servers;
    public final boolean keepStores;
    public final ReturningServers coming;
    /** Servers that are not members, or whose JetStream was switched off. */
    public final NavigableSet<ServerName> out = new TreeSet<>();
    /** The follower to restart; null when its absence would cost a quorum. */
    public final @Nullable ServerName follower;

    /**
     * Creates a readmission.
     *
     * @param withGuests whether the reserves that stood in for them are removed
     */
    public Readmission(PlanningContext facts, List<ServerName> servers, boolean keepStores, boolean withGuests) {
        this.facts = facts;
        this.servers = servers.stream().distinct().sorted().toList();
        this.keepStores = keepStores;
        List<ServerName> standIns =
                facts.standIns().stream().filter(this.servers::contains).toList();
        this.servers.stream()
                .filter(n -> !standIns.contains(n))
                .filter(n -> !facts.metaMembers.contains(n)
                        || facts.snapshot
                                .server(n)
                                .filter(s -> s.jetstream() == ServerState.JetStream.DISABLED)
                                .isPresent())
                .forEach(out::add);
        List<ServerModel> starts =
                this.servers.stream().flatMap(n -> facts.model(n).stream()).toList();
        // a stand-in has other tags than the server that takes its place
        coming = new ReturningServers(
                starts, List.of(), standIns, new TreeSet<>(), withGuests ? facts.temporaryVoters() : List.of());
        follower = choose();
    }

    /** Servers that are members already, and need no readmission. */
    public List<ServerName> well() {
        return servers.stream()
                .filter(n -> !out.contains(n) && !coming.former().contains(n) && facts.isReachable(n))
                .toList();
    }

    /** The servers that do not answer, and are not to. */
    public List<ServerName> silent() {
        return servers.stream()
                .filter(n -> !facts.runs(n)
                        && (out.contains(n) || ServerModel.names(vacant()).contains(n)))
                .toList();
    }

    /** Servers in whose place a stand-in runs. */
    public List<ServerModel> swapped() {
        return coming.starts().stream()
                .filter(m -> coming.former().contains(m.name()))
                .toList();
    }

    /** Servers that are members although neither they nor stand-ins answer. */
    public List<ServerModel> vacant() {
        return coming.starts().stream()
                .filter(m -> !out.contains(m.name()) && !facts.runs(m.name()))
                .toList();
    }

    /** Returns whether such members come empty: stand-ins show that the others went on without the site. */
    public boolean vacantComeEmpty() {
        return !coming.former().isEmpty();
    }

    /** Returns whether a server runs and must be stopped, so that it can be started properly. */
    public boolean stopped(ServerName name) {
        return facts.runs(name) && !stays(name);
    }

    /** Returns whether a server runs with the store that it is to keep, and only waits to be admitted. */
    public boolean stays(ServerName name) {
        return keepStores && facts.isReachable(name);
    }

    /** Returns whether the servers forget removed names after five minutes. */
    public boolean expires() {
        return ServerFact.REMOVED_NAMES_EXPIRE.isTrueFor(facts.version);
    }

    /** Streams that stop while a server is restarted, since they have one or two replicas. */
    public List<String> interrupted(ServerName name) {
        return facts.streamNames(
                f -> f.stream().on(name) && f.stream().members().size() <= 2);
    }

    private @Nullable ServerName choose() {
        int members = facts.countVotes(facts.reachableMembers()) + vacant().size(); // which start first
        if (members - 1 < Quorum.of(facts.snapshot.meta().size())) {
            return null;
        }
        return facts.reachableMembers().stream()
                .filter(n -> !n.equals(facts.leader()) && !out.contains(n))
                .filter(n -> !facts.standIns().contains(n) && safe(n))
                .min(Comparator.comparing(this::forgotten)
                        .thenComparing(n -> interrupted(n).size())
                        .thenComparing(
                                n -> facts.streamNames(f -> f.stream().on(n)).size())
                        .thenComparing(Comparator.naturalOrder()))
                .orElse(null);
    }

    /** The number of messages that only this server holds, in memory. */
    private long forgotten(ServerName name) {
        return facts.snapshot.streams().stream()
                .flatMap(s -> s.onlyInMemory().stream())
                .filter(c -> c.server().equals(name))
                .mapToLong(StreamState.Copy::messages)
                .sum();
    }

    /** Returns whether the server can be away for a moment, as far as streams that have a leader are concerned. */
    private boolean safe(ServerName name) {
        return facts.snapshot.streams().stream()
                .filter(s -> s.on(name) && s.now().leader() != null)
                .allMatch(s -> new MajorityWithout(name).keeps(facts.snapshot, s));
    }
}
