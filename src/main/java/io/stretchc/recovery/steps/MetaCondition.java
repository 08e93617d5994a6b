package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import java.util.List;

/** A condition on the meta group. */
public sealed interface MetaCondition extends Condition {
    /**
     * One server claims to be the leader of the meta group, and enough members answer for a decision. Followers name a dead leader for more than 20 s (2.10 to 2.14), and a leader that lost its followers still claims to lead for 10 to 20 s (2.10.27, 2.15.1).
     */
    @JsonTypeName("meta_led")
    @Said("one server claims to be the meta leader, and enough members answer to follow it")
    record MetaLed() implements MetaCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.metaLed(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return s.ungrouped() || (s.meta().now().leader() != null && answering(s) >= s.quorum());
        }

        private static long answering(ClusterSnapshot s) {
            return s.voters().stream()
                    .filter(m -> m.jetstream() != ServerState.JetStream.DISABLED)
                    .filter(m -> s.meta().members().stream()
                            .anyMatch(member -> member.peer().equals(m.peer())))
                    .count();
        }
    }

    /**
     * No server that answers claims to be the meta leader. One that lost its majority does so for up to 20 s (2.10.27, 2.15.1).
     */
    @JsonTypeName("nobody_leads")
    @Said("no server claims to be the meta leader")
    record NobodyLeads() implements MetaCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.nobodyLeads(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return s.meta().now().claims().isEmpty();
        }

        @Override
        public boolean forbidsLeader() {
            return true;
        }
    }

    /**
     * These servers have put what the meta group decided into their saved state, which each does once a minute. An empty server takes a decision that it gets from the log for a new one: it then elects the leader of a stream with other empty servers, without the one that has the messages, if that one stalls for some seconds (2.12.15).
     */
    @JsonTypeName("meta_saved")
    @Said("{servers} [has|have] saved all decisions of the meta group, which takes up to a minute")
    record MetaSaved(@JsonProperty("servers") List<ServerName> servers) implements MetaCondition, Condition.OfServers {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.metaSaved(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s, ServerName server) {
            return s.server(server)
                    .map(m -> m.now().meta())
                    .map(ServerState.MetaView::log)
                    .filter(log -> log.unsaved() > 0)
                    .isEmpty();
        }
    }

    /** No server names a meta leader: a server that does refuses a rescue (2.15, {@code raft: leader is known}). */
    @JsonTypeName("no_meta_leader")
    @Said("no server names a meta leader")
    record NoMetaLeader() implements MetaCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.noMetaLeader(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return s.meta().now().claims().isEmpty()
                    && s.voters().stream()
                            .map(m -> m.now().meta())
                            .allMatch(view -> view == null || view.leader() == null);
        }

        @Override
        public boolean forbidsLeader() {
            return true;
        }
    }

    /** The meta leader lists the server. No planner asks for it, but it is a word of the format of plans. */
    @JsonTypeName("meta_member")
    @Said("the meta leader lists `{server}`")
    record MetaMember(@JsonProperty("server") ServerName server) implements MetaCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.metaMember(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return s.meta().now().leader() != null && s.meta().counts(server);
        }
    }

    /** The meta leader lists all of these servers, and they keep up with it: they have what the group decided. */
    @JsonTypeName("meta_current")
    @Said("{servers} [is a current member|are current members] of the meta group")
    record MetaCurrent(@JsonProperty("servers") List<ServerName> servers)
            implements MetaCondition, Condition.OfServers {
        @Override
        public boolean isAboutHealth() {
            return true;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.metaCurrent(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s, ServerName server) {
            return s.ungrouped()
                    || (new MetaLed().holds(s)
                            && s.meta().members().stream().anyMatch(m -> m.keepsUp() && m.is(server)));
        }
    }

    /** No server that answers has a lowered quorum: with one, two halves of a whole cluster could both elect a leader (2.15). */
    @JsonTypeName("natural_quorum")
    @Said("no server has a lowered quorum")
    record NaturalQuorum() implements MetaCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.naturalQuorum(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return s.voters().stream().map(m -> m.now().meta()).noneMatch(view -> view != null && view.rescue());
        }
    }

    /** There is a meta leader, and it does not list the server. */
    @JsonTypeName("not_meta_member")
    @Said("the meta leader does not list `{server}`")
    record NotMetaMember(@JsonProperty("server") ServerName server) implements MetaCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.notMetaMember(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return s.ungrouped()
                    || (s.meta().now().leader() != null && !s.meta().counts(server));
        }
    }

    /** There is a meta leader, and it does not list the peer of this id. */
    @JsonTypeName("not_meta_peer")
    @Said("the meta leader does not list the peer `{peer}`")
    record NotMetaPeer(@JsonProperty("peer") String peer) implements MetaCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.notMetaPeer(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return s.meta().now().leader() != null && !s.meta().counts(peer);
        }
    }

    /**
     * The meta leader does not take these servers for alive: after a SIGKILL it does so for 150 s to 240 s, and would keep a dead member of a stream that is scaled down (2.10.27).
     */
    @JsonTypeName("known_dead")
    @Said("the meta leader reports {servers} as offline, which takes up to four minutes after a crash")
    record KnownDead(@JsonProperty("servers") List<ServerName> servers) implements MetaCondition, Condition.OfServers {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.knownDead(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s, ServerName server) {
            return new MetaLed().holds(s)
                    && s.meta().members().stream()
                            .filter(m -> m.is(server))
                            .allMatch(m -> m.now().offline());
        }

        @Override
        public List<ServerName> silent() {
            return servers;
        }
    }

    /** One of these servers claims to be the meta leader, and no other server does. */
    @JsonTypeName("meta_leader_among")
    record MetaLeaderAmong(@JsonProperty("servers") List<ServerName> servers) implements MetaCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.metaLeaderAmong(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return s.meta().now().leader() != null
                    && servers.contains(s.meta().now().leader());
        }

        @Override
        public String sentence() {
            return "the meta leader is " + (servers.size() == 1 ? "" : "one of ") + Messages.all(servers);
        }
    }

    /**
     * Every stream that the server holds and that has a leader keeps a majority of answering, current members without the
     * server; so does the meta group. The server can then be away for a moment. Streams of one or two replicas stop
     * meanwhile, whichever of their servers is restarted: of two replicas, the other one must be current.
     */
    @JsonTypeName("majority_without")
    @Said("the meta group and every stream with three replicas or more keep a current majority without `{server}`")
    record MajorityWithout(@JsonProperty("server") ServerName server) implements MetaCondition {
        @Override
        public boolean isAboutHealth() {
            return true;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.majorityWithout(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            long others = s.meta().members().stream()
                    .filter(m -> !m.is(server))
                    .filter(m -> s.voters().stream()
                            .anyMatch(x -> x.peer().equals(m.peer()) && x.jetstream() == ServerState.JetStream.ENABLED))
                    .count();
            return s.meta().now().leader() != null
                    && others >= s.meta().majority()
                    && s.streams().stream()
                            .filter(st -> st.on(server))
                            .filter(st -> st.now().leader() != null)
                            .allMatch(st -> keeps(s, st));
        }

        @Override
        public boolean concerns(StreamId other) {
            return true;
        }

        /** Returns whether this stream keeps a current majority without the server, or, where it can have none, its other replica. */
        public boolean keeps(ClusterSnapshot s, StreamState stream) {
            long others = stream.members().stream()
                    .filter(m -> m.keepsUp() && !m.is(server))
                    .filter(m -> s.members().stream().anyMatch(x -> x.peer().equals(m.peer())))
                    .count();
            int replicas = stream.members().size();
            return others >= Math.min(replicas / 2 + 1, replicas - 1);
        }
    }
}
