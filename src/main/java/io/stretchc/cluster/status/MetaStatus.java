package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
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
 * @param needed the present quorum; less than the majority while a rescue is active
 * @param natural the majority
 * @param live the number of members that are running, whatever the leader reports
 * @param margin the fault tolerance: how many more members may fail; also 0 without a quorum
 * @param rescue whether the quorum is lowered
 * @param isolated whether a quorum is running, but the leader reports too many of its members as offline
 * @param unknown members that the topology does not declare, by name or peer id
 * @param leftOut declared servers that respond but are not members
 * @param behind members that respond but do not keep up with the leader
 */
public record MetaStatus(
        @JsonProperty("leader") @Nullable ServerName leader,
        @JsonProperty("size") int size,
        @JsonProperty("needed") int needed,
        @JsonProperty("natural") int natural,
        @JsonProperty("live") int live,
        @JsonProperty("margin") int margin,
        @JsonProperty("rescue") boolean rescue,
        @JsonProperty("isolated") boolean isolated,
        @JsonProperty("unknown") List<String> unknown,
        @JsonProperty("left_out") List<ServerName> leftOut,
        @JsonProperty("behind") List<ServerName> behind) {
    static MetaStatus of(CheckContext e, List<Problem> troubles) {
        MetaGroup group = e.now().meta();
        ServerName leader = group.now().leader();
        int natural = group.size() == 0 ? 0 : group.majority();
        boolean rescue = e.who().answering().stream()
                .anyMatch(s -> s.now().meta() != null && s.now().meta().rescue());
        int needed = rescue ? e.now().quorum() : natural;
        List<Member> there =
                group.members().stream().filter(m -> !e.who().silent(m)).toList();
        int live = leader == null ? votes(e) : there.size();
        int margin = Math.max(0, live - needed);
        long reached = there.stream().filter(m -> !m.now().offline()).count();
        boolean isolated = leader != null && live >= needed && reached < needed;
        List<String> unknown = group.members().stream()
                .filter(m -> !e.who().known(m.peer()))
                .map(Member::label)
                .toList();
        List<ServerName> left = here(e, troubles, ProblemKind.SERVER_LEFT_OUT);
        List<ServerName> behind = here(e, troubles, ProblemKind.META_BEHIND);
        return new MetaStatus(
                leader, group.size(), needed, natural, live, margin, rescue, isolated, unknown, left, behind);
    }

    private static List<ServerName> here(CheckContext e, List<Problem> troubles, ProblemKind reason) {
        return Problem.servers(troubles, reason).stream()
                .filter(n -> e.who().server(n).isPresent())
                .toList();
    }

    /**
     * Counts the reachable servers that vote while there is no leader. Members always do. New servers do up to 2.11,
     * and at best all together up to 2.12.13 and 2.14.3.
     */
    private static int votes(CheckContext e) {
        List<ServerName> declared = ServerModel.names(e.cluster().voters());
        SortedSet<ServerName> members = e.now().metaMembers(declared).orElse(new TreeSet<>(declared));
        List<ServerState> voting = e.who().answering().stream()
                .filter(MetaStatus::mayBeInMetaGroup)
                .filter(s -> members.contains(s.name())
                        || Technique.ARBITER.worksOn(s.version())
                        || Technique.NEW_SERVERS.worksOn(s.version()))
                .toList();
        return e.who().partners().size() + voting.size();
    }

    public boolean quorate() {
        return live >= needed && !isolated;
    }

    private static boolean mayBeInMetaGroup(ServerState server) {
        ServerState.MetaView view = server.now().meta();
        return view == null ? server.jetstream() == ServerState.JetStream.UNKNOWN : view.clusterSize() > 0;
    }
}
