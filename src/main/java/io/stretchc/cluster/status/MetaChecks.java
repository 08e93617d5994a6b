package io.stretchc.cluster.status;

import static io.stretchc.cluster.status.Findings.META;
import static io.stretchc.cluster.status.Findings.text;
import static io.stretchc.cluster.status.Invariant.IV101;
import static io.stretchc.cluster.status.Invariant.IV102;
import static io.stretchc.cluster.status.Invariant.IV103;
import static io.stretchc.cluster.status.Invariant.IV104;
import static io.stretchc.cluster.status.Invariant.IV105;
import static io.stretchc.cluster.status.Invariant.IV208;
import static io.stretchc.cluster.status.ProblemKind.MEMBER_UNKNOWN;
import static io.stretchc.cluster.status.ProblemKind.META_BEHIND;
import static io.stretchc.cluster.status.ProblemKind.META_LEADERLESS;
import static io.stretchc.cluster.status.ProblemKind.META_LEADER_AWAY;
import static io.stretchc.cluster.status.ProblemKind.META_SPLIT;
import static io.stretchc.cluster.status.ProblemKind.META_VIEWS_DIFFER;
import static io.stretchc.cluster.status.ProblemKind.QUORUM_LOWERED;
import static io.stretchc.cluster.status.ProblemKind.RESERVE_RUNS;
import static io.stretchc.cluster.status.ProblemKind.SERVER_LEFT_OUT;
import static io.stretchc.cluster.status.ProblemKind.SERVER_SILENT;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.ServerState.MetaView;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.List;

/** Whether the meta group has one leader, the members of the topology, and a majority. */
final class MetaChecks {
    private MetaChecks() {}

    static void judge(CheckContext e, Findings f) {
        if (!e.cluster().hasMetaGroup()) {
            return;
        }
        quorum(e, f);
        List<ServerName> claims = e.now().meta().now().claims();
        if (claims.isEmpty()) {
            f.cluster(IV101, META_LEADERLESS, META, claims, "No server claims to be the leader.");
        } else if (claims.size() > 1) {
            f.cluster(IV101, META_SPLIT, META, claims, "%s%s.", CensusText.CLAIMS, claims);
        }
        ServerName leader = e.now().meta().now().leader();
        if (leader == null) {
            for (Invariant i : List.of(IV102, IV103, IV208)) {
                f.unknown(i, META, "The meta group has no leader that could tell.");
            }
            return;
        }
        named(e, f, leader);
        members(e, f);
        current(e, f);
        home(e, f, leader);
    }

    /** Followers of nats-server 2.10 to 2.14 name a dead leader for more than 20 s. */
    private static void named(CheckContext e, Findings f, ServerName leader) {
        List<ServerName> others = e.who()
                .answering(s -> s.jetstream() != JetStream.DISABLED
                        && s.now().meta() != null
                        && !leader.equals(s.now().meta().leader()));
        if (!others.isEmpty()) {
            f.cluster(IV101, META_VIEWS_DIFFER, META, others, """
                    `%s` leads the meta group, but these servers name another leader or none: %s.""", leader, others);
        }
    }

    /** Only the leader's list is authoritative. */
    private static void members(CheckContext e, Findings f) {
        MetaGroup meta = e.now().meta();
        List<ServerName> voters = ServerModel.names(e.cluster().voters());
        List<ServerName> absent =
                voters.stream().filter(n -> !meta.counts(n)).sorted().toList();
        List<Member> beyond = meta.members().stream()
                .filter(m -> voters.stream().noneMatch(m::is) && !e.who().partner(m))
                .toList();
        if (!absent.isEmpty()) {
            f.cluster(IV102, SERVER_LEFT_OUT, META, absent, """
                    The meta group does not count %s, so no stream is placed there. `stretchc plan` takes back what a
                    recovery removed.""", absent);
        }
        if (e.who().sharesMetaGroup()) {
            return; // who is unknown here may be at home there
        }
        if (!beyond.isEmpty()) {
            f.cluster(IV102, RESERVE_RUNS, META, e.names(beyond), """
                    The meta group also counts %s.""", beyond);
        } else if (absent.isEmpty()
                && meta.size() != voters.size() + e.who().partners().size()) {
            f.cluster(IV102, MEMBER_UNKNOWN, META, List.of(), """
                    The meta group counts %s members, but the topology has %s.""", meta.size(), voters.size());
        }
        List<Member> unknown =
                beyond.stream().filter(m -> !e.who().known(m.peer())).toList();
        if (!unknown.isEmpty()) {
            f.cluster(IV105, MEMBER_UNKNOWN, META, e.names(unknown), """
                    The meta group counts members that the topology does not have: %s.""", unknown);
        }
    }

    /** Returns whether only servers of connected clusters are missing in the meta group: no change of this cluster brings them back. */
    static boolean othersAway(CheckContext e) {
        List<Member> members = e.now().meta().members();
        return e.who().sharesMetaGroup()
                && members.stream().noneMatch(e.who()::lags)
                && members.stream()
                        .filter(e.who()::silent)
                        .allMatch(m -> e.topology().everyName().stream().noneMatch(m::is));
    }

    private static void current(CheckContext e, Findings f) {
        MetaGroup meta = e.now().meta();
        List<Member> silent = meta.members().stream().filter(e.who()::silent).toList();
        if (!silent.isEmpty()) {
            int left = meta.size() - silent.size();
            f.cluster(IV103, SERVER_SILENT, META, e.names(silent), """
                    %s of %s members answer, %s are needed; these do not answer:
                    %s.""", left, meta.size(), meta.majority(), silent);
        }
        List<Member> behind = meta.members().stream().filter(e.who()::lags).toList();
        if (!behind.isEmpty()) {
            f.cluster(IV103, META_BEHIND, META, e.names(behind), """
                    These members do not keep up with the leader: %s.""", behind);
        }
    }

    /** A rescue (nats-server 2.15) is per server and in memory; earlier versions cannot lower the quorum. */
    private static void quorum(CheckContext e, Findings f) {
        var lowered = new ArrayList<ServerName>();
        String numbers = "";
        for (ServerState server : e.who().answering()) {
            MetaView view = server.now().meta();
            int size = view == null ? 0 : view.clusterSize();
            int natural = Quorum.of(size);
            if (view != null
                    && size > 0
                    && (view.rescue() || (view.quorumNeeded() > 0 && view.quorumNeeded() != natural))) {
                lowered.add(server.name());
                numbers = text("""
                        %s of %s members can decide, and a majority is %s, on""", view.quorumNeeded(), size, natural);
            }
        }
        f.servers(IV104, QUORUM_LOWERED, lowered, numbers + " ");
    }

    private static void home(CheckContext e, Findings f, ServerName leader) {
        List<SiteName> preferred = e.topology().source().sites().stream()
                .filter(Site::preferredLeader)
                .map(Site::name)
                .toList();
        if (!preferred.isEmpty()
                && !e.who().sharesMetaGroup()
                && e.site(leader).filter(preferred::contains).isEmpty()) {
            f.cluster(IV208, META_LEADER_AWAY, META, List.of(leader), """
                    `%s` leads the meta group, but its leader belongs in %s.""", leader, preferred);
        }
    }
}
