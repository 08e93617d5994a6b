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

/** Checks that the meta group has one leader, the declared members, and its natural quorum. */
final class MetaChecks {
    private MetaChecks() {}

    static void judge(CheckContext e, Findings f) {
        if (!e.cluster().hasMetaGroup()) {
            return;
        }
        quorum(e, f);
        List<ServerName> claims = e.now().meta().now().claims();
        if (claims.isEmpty()) {
            f.addMetaGroupProblem(IV101, META_LEADERLESS, claims, "No server claims to be the leader.");
        } else if (claims.size() > 1) {
            f.addMetaGroupProblem(IV101, META_SPLIT, claims, "%s%s.", CensusText.CLAIMS, claims);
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

    /** Checks that all servers name the same leader. Followers on 2.10 to 2.14 name a dead one for more than 20 s. */
    private static void named(CheckContext e, Findings f, ServerName leader) {
        List<ServerName> others = e.who()
                .answering(s -> s.jetstream() != JetStream.DISABLED
                        && s.now().meta() != null
                        && !leader.equals(s.now().meta().leader()));
        if (!others.isEmpty()) {
            f.addMetaGroupProblem(IV101, META_VIEWS_DIFFER, others, """
                    `%s` leads the meta group, but these servers name another leader or none: %s.""", leader, others);
        }
    }

    /** Compares the leader's list of members, which is authoritative, with the topology. */
    private static void members(CheckContext e, Findings f) {
        MetaGroup meta = e.now().meta();
        List<ServerName> voters = ServerModel.names(e.cluster().voters());
        List<ServerName> absent =
                voters.stream().filter(n -> !meta.counts(n)).sorted().toList();
        List<Member> beyond = meta.members().stream()
                .filter(m -> voters.stream().noneMatch(m::is) && !e.who().partner(m))
                .toList();
        if (!absent.isEmpty()) {
            f.addMetaGroupProblem(IV102, SERVER_LEFT_OUT, absent, """
                    The meta group does not count %s, so no stream is placed there. `stretchc plan` takes back what a
                    recovery removed.""", absent);
        }
        if (e.who().sharesMetaGroup()) {
            return; // members that this topology lacks may belong to a connected cluster
        }
        if (!beyond.isEmpty()) {
            f.addMetaGroupProblem(IV102, RESERVE_RUNS, e.names(beyond), """
                    The meta group also counts %s.""", beyond);
        } else if (absent.isEmpty()
                && meta.size() != voters.size() + e.who().partners().size()) {
            f.addMetaGroupProblem(IV102, MEMBER_UNKNOWN, List.of(), """
                    The meta group counts %s members, but the topology has %s.""", meta.size(), voters.size());
        }
        List<Member> unknown =
                beyond.stream().filter(m -> !e.who().known(m.peer())).toList();
        if (!unknown.isEmpty()) {
            f.addMetaGroupProblem(IV105, MEMBER_UNKNOWN, e.names(unknown), """
                    The meta group counts members that the topology does not have: %s.""", unknown);
        }
    }

    /**
     * Returns whether only members in connected clusters are unreachable. No plan for this cluster can bring them back.
     */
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
            f.addMetaGroupProblem(
                    IV103, SERVER_SILENT, e.names(silent), """
                    %s of %s members answer, %s are needed; these do not answer:
                    %s.""", left, meta.size(), meta.majority(), silent);
        }
        List<Member> behind = meta.members().stream().filter(e.who()::lags).toList();
        if (!behind.isEmpty()) {
            f.addMetaGroupProblem(IV103, META_BEHIND, e.names(behind), """
                    These members do not keep up with the leader: %s.""", behind);
        }
    }

    /** Checks for a lowered quorum. A rescue (2.15) is per server and in memory; earlier versions cannot lower it. */
    private static void quorum(CheckContext e, Findings f) {
        var lowered = new ArrayList<ServerName>();
        String numbers = "";
        for (ServerState server : e.who().answering()) {
            MetaView view = server.now().meta();
            if (view == null || view.clusterSize() <= 0) {
                continue;
            }
            int size = view.clusterSize();
            int natural = Quorum.of(size);
            if (view.rescue() || (view.quorumNeeded() > 0 && view.quorumNeeded() != natural)) {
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
            f.addMetaGroupProblem(IV208, META_LEADER_AWAY, List.of(leader), """
                    `%s` leads the meta group, but its leader belongs in %s.""", leader, preferred);
        }
    }
}
