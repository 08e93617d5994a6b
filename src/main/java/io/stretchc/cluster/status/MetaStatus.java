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
 * The meta group, which decides where streams are placed.
 *
 * @param leader the one server that claims to be the leader; followers of nats-server 2.10 to 2.14 name a dead one for
 * 20 s and more, so their view does not count
 * @param size number of members that the group counts; 0 for a server outside any cluster, which has no meta group
 * @param needed number of members that a decision needs now; less than the majority while a rescue is active
 * @param natural the majority
 * @param live number of members that answer; a member that did not answer the census is not alive, whatever the leader
 * reports
 * @param margin number of further members that may fail; also 0 if there are too few already
 * @param rescue whether a lowered quorum is active
 * @param isolated whether the server that claims to be the leader reaches too few members to decide
 * @param unknown members that the topology does not have, by name or peer id
 * @param leftOut servers of the topology that answer but that the group does not count
 * @param behind members that answer but do not keep up with the leader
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
    /** The meta group as it was seen. */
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

    /** The servers that answer and have this problem. */
    private static List<ServerName> here(CheckContext e, List<Problem> troubles, ProblemKind reason) {
        return Problem.servers(troubles, reason).stream()
                .filter(n -> e.who().server(n).isPresent())
                .toList();
    }

    /**
     * The servers that answer and vote while there is no leader: members and, up to 2.11 and at best all together up to
     * 2.12.13 and 2.14.3, new servers.
     */
    private static int votes(CheckContext e) {
        List<ServerName> declared = ServerModel.names(e.cluster().voters());
        SortedSet<ServerName> members = e.now().metaMembers(declared).orElse(new TreeSet<>(declared));
        List<ServerState> voting = e.who().answering().stream()
                .filter(s -> s.now().meta() == null
                        ? s.jetstream() == ServerState.JetStream.UNKNOWN // it did not say
                        : s.now().meta().clusterSize() > 0)
                .filter(s -> members.contains(s.name())
                        || Technique.ARBITER.worksOn(s.version())
                        || Technique.NEW_SERVERS.worksOn(s.version()))
                .toList();
        return e.who().partners().size() + voting.size();
    }

    /** Returns whether enough members answer to decide. */
    public boolean quorate() {
        return live >= needed && !isolated;
    }
}
