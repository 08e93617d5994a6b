package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV101;
import static io.stretchc.cluster.status.Invariant.IV102;
import static io.stretchc.cluster.status.Invariant.IV103;
import static io.stretchc.cluster.status.Invariant.IV104;
import static io.stretchc.cluster.status.Invariant.IV105;
import static io.stretchc.cluster.status.Invariant.IV208;
import static io.stretchc.cluster.status.ProblemKind.MEMBER_UNKNOWN;
import static io.stretchc.cluster.status.ProblemKind.META_BEHIND;
import static io.stretchc.cluster.status.ProblemKind.META_LEADERLESS;
import static io.stretchc.cluster.status.ProblemKind.META_LEADER_MISPLACED;
import static io.stretchc.cluster.status.ProblemKind.META_SPLIT;
import static io.stretchc.cluster.status.ProblemKind.META_VIEWS_DIFFER;
import static io.stretchc.cluster.status.ProblemKind.QUORUM_LOWERED;
import static io.stretchc.cluster.status.ProblemKind.SERVER_LEFT_OUT;
import static io.stretchc.cluster.status.ProblemKind.SERVER_UNREACHABLE;
import static io.stretchc.cluster.status.ProblemKind.STANDBY_RUNNING;
import static io.stretchc.cluster.status.checks.FindingCollector.META_GROUP;
import static io.stretchc.cluster.status.checks.FindingCollector.text;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.ServerState.MetaView;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.membership.ReachabilityText;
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

    static void checkMetaGroup(CheckContext context, FindingCollector findings) {
        if (!context.declaredCluster().hasMetaGroup()) {
            return;
        }
        checkQuorum(context, findings);
        List<ServerName> claims = context.snapshot().meta().live().claims();
        if (claims.isEmpty()) {
            findings.addMetaGroupProblem(IV101, META_LEADERLESS, claims, "There is no meta leader.");
        } else if (claims.size() > 1) {
            findings.addMetaGroupProblem(IV101, META_SPLIT, claims, "%s%s.", ReachabilityText.CLAIMS, claims);
        }
        ServerName leader = context.snapshot().meta().live().leader();
        if (leader == null) {
            for (Invariant invariant : List.of(IV102, IV103, IV208)) {
                findings.addUnknown(invariant, META_GROUP, "Cannot be checked without a meta leader.");
            }
            return;
        }
        checkLeaderAgreement(context, findings, leader);
        checkMembers(context, findings);
        checkMembersCurrent(context, findings);
        checkLeaderSite(context, findings, leader);
    }

    /** Checks that all servers name the same leader. Followers on 2.10 to 2.14 name a dead one for more than 20 s. */
    private static void checkLeaderAgreement(CheckContext context, FindingCollector findings, ServerName leader) {
        List<ServerName> dissenting = context.membership()
                .respondingNames(s -> s.jetstream() != JetStream.DISABLED
                        && s.live().meta() != null
                        && !leader.equals(s.live().meta().leader()));
        if (!dissenting.isEmpty()) {
            findings.addMetaGroupProblem(
                    IV101,
                    META_VIEWS_DIFFER,
                    dissenting,
                    "The meta leader is `%s`, but %s [reports|report] another leader or none.",
                    leader,
                    dissenting);
        }
    }

    /** Compares the leader's list of members, which is authoritative, with the topology. */
    private static void checkMembers(CheckContext context, FindingCollector findings) {
        MetaGroup meta = context.snapshot().meta();
        List<ServerName> voters = ServerModel.names(context.declaredCluster().voters());
        List<ServerName> absent =
                voters.stream().filter(n -> !meta.hasMember(n)).sorted().toList();
        List<Member> extra = meta.members().stream()
                .filter(m -> voters.stream().noneMatch(m::is)
                        && !context.membership().isPartner(m))
                .toList();
        if (!absent.isEmpty()) {
            findings.addMetaGroupProblem(
                    IV102, SERVER_LEFT_OUT, absent, """
                    %s [is|are] not in the meta group, so no streams can be placed there.%s""", absent, new KnownCauses(context).ofMissingMetaPeers(absent));
        }
        if (context.membership().sharesMetaGroup()) {
            return; // members that this topology lacks may belong to a connected cluster
        }
        if (!extra.isEmpty()) {
            findings.addMetaGroupProblem(
                    IV102, STANDBY_RUNNING, context.namesOf(extra), "The meta group has additional peers: %s.", extra);
        } else if (absent.isEmpty()
                && meta.size()
                        != voters.size() + context.membership().partners().size()) {
            findings.addMetaGroupProblem(
                    IV102,
                    MEMBER_UNKNOWN,
                    List.of(),
                    "The meta group has %s peers, but the topology declares %s.",
                    meta.size(),
                    voters.size());
        }
        List<Member> unknown = extra.stream()
                .filter(m -> !context.membership().isKnownPeer(m.peer()))
                .toList();
        if (!unknown.isEmpty()) {
            findings.addMetaGroupProblem(
                    IV105,
                    MEMBER_UNKNOWN,
                    context.namesOf(unknown),
                    "The meta group has peers that are not in the topology: %s.",
                    unknown);
        }
    }

    /**
     * Returns whether only members in connected clusters are unreachable. No plan for this cluster can bring them back.
     */
    static boolean areOnlyPartnersUnreachable(CheckContext context) {
        List<Member> members = context.snapshot().meta().members();
        return context.membership().sharesMetaGroup()
                && members.stream().noneMatch(context.membership()::isLagging)
                && members.stream()
                        .filter(context.membership()::isDownOrJetStreamDisabled)
                        .allMatch(m -> context.topology().everyName().stream().noneMatch(m::is));
    }

    private static void checkMembersCurrent(CheckContext context, FindingCollector findings) {
        MetaGroup meta = context.snapshot().meta();
        List<Member> unreachable = meta.members().stream()
                .filter(context.membership()::isDownOrJetStreamDisabled)
                .toList();
        if (!unreachable.isEmpty()) {
            int remaining = meta.size() - unreachable.size();
            findings.addMetaGroupProblem(
                    IV103,
                    SERVER_UNREACHABLE,
                    context.namesOf(unreachable),
                    "%s/%s peers are up (quorum is %s). Unreachable: %s.",
                    remaining,
                    meta.size(),
                    meta.majority(),
                    unreachable);
        }
        List<Member> lagging =
                meta.members().stream().filter(context.membership()::isLagging).toList();
        if (!lagging.isEmpty()) {
            findings.addMetaGroupProblem(
                    IV103,
                    META_BEHIND,
                    context.namesOf(lagging),
                    "%s [is|are] lagging behind the meta leader.",
                    lagging);
        }
    }

    /** Checks for a lowered quorum. A rescue (2.15) is per server and in memory; earlier versions cannot lower it. */
    private static void checkQuorum(CheckContext context, FindingCollector findings) {
        var lowered = new ArrayList<ServerName>();
        String numbers = "";
        for (ServerState server : context.membership().responding()) {
            MetaView view = server.live().meta();
            if (view == null || view.clusterSize() <= 0) {
                continue;
            }
            int size = view.clusterSize();
            int natural = Quorum.of(size);
            if (view.rescue() || (view.quorumNeeded() > 0 && view.quorumNeeded() != natural)) {
                lowered.add(server.name());
                numbers = text("The quorum is %s of %s peers, instead of %s, on", view.quorumNeeded(), size, natural);
            }
        }
        findings.addProblemOfServers(IV104, QUORUM_LOWERED, lowered, numbers + " ");
    }

    private static void checkLeaderSite(CheckContext context, FindingCollector findings, ServerName leader) {
        List<SiteName> preferred = context.topology().source().sites().stream()
                .filter(Site::preferredLeader)
                .map(Site::name)
                .toList();
        if (!preferred.isEmpty()
                && !context.membership().sharesMetaGroup()
                && context.homeSiteOf(leader).filter(preferred::contains).isEmpty()) {
            findings.addMetaGroupProblem(
                    IV208,
                    META_LEADER_MISPLACED,
                    List.of(leader),
                    "The meta leader `%s` is not in the preferred site (%s).",
                    leader,
                    preferred);
        }
    }
}
