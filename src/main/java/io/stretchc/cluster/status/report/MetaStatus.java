package io.stretchc.cluster.status.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The status of the meta group.
 *
 * @param leader the one server that claims to be the leader. The view of followers is ignored: on 2.10 to 2.14 they
 *     name a dead leader for 20 s and more
 * @param size the number of members; 0 for a standalone server, which has no meta group
 * @param quorum the present quorum; less than the majority while a rescue is active
 * @param majority the majority
 * @param liveMembers the number of members that are running, whatever the leader reports
 * @param faultTolerance the fault tolerance: how many more members may fail; also 0 without a quorum
 * @param rescue whether the quorum is lowered
 * @param isolated whether a quorum is running, but the leader reports too many of its members as offline
 * @param undeclaredMembers members that the topology does not declare, by name or peer id
 * @param leftOut declared servers that respond but are not members
 * @param lagging members that respond but do not keep up with the leader
 */
public record MetaStatus(
        @JsonProperty("leader") @Nullable ServerName leader,
        @JsonProperty("size") int size,
        @JsonProperty("needed") int quorum,
        @JsonProperty("natural") int majority,
        @JsonProperty("live") int liveMembers,
        @JsonProperty("margin") int faultTolerance,
        @JsonProperty("rescue") boolean rescue,
        @JsonProperty("isolated") boolean isolated,
        @JsonProperty("unknown") List<String> undeclaredMembers,
        @JsonProperty("left_out") List<ServerName> leftOut,
        @JsonProperty("behind") List<ServerName> lagging) {
    public static MetaStatus of(CheckContext context, List<Problem> problems) {
        MetaGroup group = context.snapshot().meta();
        ServerName leader = group.live().leader();
        int majority = group.size() == 0 ? 0 : group.majority();
        boolean rescue = context.membership().responding().stream()
                .anyMatch(s -> s.live().meta() != null && s.live().meta().rescue());
        int quorum = rescue ? context.snapshot().quorum() : majority;
        List<Member> running = group.members().stream()
                .filter(m -> !context.membership().isDownOrJetStreamDisabled(m))
                .toList();
        int live = leader == null ? countVoters(context) : running.size();
        int faultTolerance = Math.max(0, live - quorum);
        long reached = running.stream().filter(m -> !m.live().offline()).count();
        boolean isolated = leader != null && live >= quorum && reached < quorum;
        List<String> unknown = group.members().stream()
                .filter(m -> !context.membership().isKnownPeer(m.peer()))
                .map(Member::label)
                .toList();
        List<ServerName> leftOut = respondingWithProblem(context, problems, ProblemKind.SERVER_LEFT_OUT);
        List<ServerName> lagging = respondingWithProblem(context, problems, ProblemKind.META_BEHIND);
        return new MetaStatus(
                leader,
                group.size(),
                quorum,
                majority,
                live,
                faultTolerance,
                rescue,
                isolated,
                unknown,
                leftOut,
                lagging);
    }

    private static List<ServerName> respondingWithProblem(
            CheckContext context, List<Problem> problems, ProblemKind kind) {
        return Problem.affectedServers(problems, kind).stream()
                .filter(n -> context.membership().server(n).isPresent())
                .toList();
    }

    /**
     * Counts the reachable servers that vote while there is no leader. Members always do. New servers do up to 2.11,
     * and at best all together up to 2.12.13 and 2.14.3.
     */
    private static int countVoters(CheckContext context) {
        List<ServerName> declared = ServerModel.names(context.declaredCluster().voters());
        SortedSet<ServerName> members = context.snapshot().metaMembers(declared).orElse(new TreeSet<>(declared));
        List<ServerState> voting = context.membership().responding().stream()
                .filter(MetaStatus::mayBeInMetaGroup)
                .filter(s -> members.contains(s.name())
                        || Technique.ARBITER.worksOn(s.version())
                        || Technique.NEW_SERVERS.worksOn(s.version()))
                .toList();
        return context.membership().partners().size() + voting.size();
    }

    public boolean hasQuorum() {
        return liveMembers >= quorum && !isolated;
    }

    private static boolean mayBeInMetaGroup(ServerState server) {
        ServerState.MetaView view = server.live().meta();
        return view == null ? server.jetstream() == ServerState.JetStream.UNKNOWN : view.clusterSize() > 0;
    }
}
