package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.Key;
import io.stretchc.recovery.steps.ServerCondition.Answering;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** A condition on one stream. */
public sealed interface StreamCondition extends Condition {
    @Override
    StreamId stream();

    @Override
    default Object likeness(LongUnaryOperator ranks) {
        return Visit.likeness(stream(), this, ranks);
    }

    /** Returns whether it holds for this state of the stream. */
    boolean holds(ClusterSnapshot snapshot, StreamState state);

    @Override
    default boolean holds(ClusterSnapshot snapshot) {
        return stream().in(snapshot).map(state -> holds(snapshot, state)).orElse(false);
    }

    /** A server that answers holds the stream at least up to this sequence: the quorum must not be forced without it. */
    @JsonTypeName("copy_held")
    @Said("`{server}` holds the stream `{stream}` up to sequence {lastSequence}")
    record CopyHeld(
            StreamId stream,
            @JsonProperty("server") ServerName server,
            @JsonProperty("last_sequence") long lastSequence)
            implements StreamCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.copyHeld(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s, StreamState st) {
            return new Answering(List.of(server)).holds(s)
                    && st.now().copies().stream()
                            .anyMatch(c -> c.server().equals(server) && c.lastSequence() >= lastSequence);
        }

        /** The server answers without these messages, and only a leader could bring them. */
        @Override
        public boolean hopeless(ClusterSnapshot s) {
            return s.server(server)
                            .filter(m -> m.jetstream() == JetStream.ENABLED)
                            .isPresent()
                    && !holds(s)
                    && stream.in(s).map(st -> st.now().leader() == null).orElse(true);
        }
    }

    /** No server that answers holds a message of the stream, or ever held one. */
    @JsonTypeName("nothing_held")
    @Said("no server holds a message of the stream `{stream}`")
    record NothingHeld(StreamId stream) implements StreamCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.nothingHeld(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return s.members().stream().noneMatch(m -> m.jetstream() == JetStream.UNKNOWN)
                    && stream.in(s).map(st -> holds(s, st)).orElse(true);
        }

        @Override
        public boolean holds(ClusterSnapshot s, StreamState st) {
            return st.now().copies().stream().allMatch(c -> c.messages() == 0 && c.lastSequence() == 0);
        }

        @Override
        public boolean protectsMessages() {
            return true;
        }
    }

    /** The stream's configuration asks for these tags and no others. */
    @JsonTypeName("stream_tagged")
    @Said("the stream `{stream}` has the placement {tags}")
    record StreamTagged(
            StreamId stream,
            @JsonProperty("tags") @Key(mayBeEmpty = true) List<String> tags) implements StreamCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamTagged(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s, StreamState st) {
            return Tag.same(st.config().placementTags(), tags);
        }
    }

    /** The stream's configuration asks for so many replicas. */
    @JsonTypeName("stream_scaled")
    @Said("the stream `{stream}` is configured with {replicas} [replica|replicas]")
    record StreamScaled(
            StreamId stream, @JsonProperty("replicas") int replicas) implements StreamCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamScaled(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s, StreamState st) {
            return st.config().replicas() == replicas;
        }
    }

    /**
     * The stream has a leader and this many members, all of which answer and keep up with it, and each of them holds it at least up to this sequence. Sequences are compared, not counts: limits and work queues remove messages legitimately. Each durable consumer has a leader, and no replica that is behind: when the others leave, it would start anew.
     */
    @JsonTypeName("stream_whole")
    @Said("""
            the stream `{stream}` has a leader and {replicas} [replica|replicas, all current], up to sequence
            {lastSequence} or later, and no durable consumer lacks a leader or a current replica""")
    record StreamWhole(
            StreamId stream,
            @JsonProperty("replicas") int replicas,
            @JsonProperty("last_sequence") long lastSequence) implements StreamCondition {
        @Override
        public boolean isAboutHealth() {
            return true;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamWhole(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s, StreamState st) {
            return st.now().leader() != null
                    && st.members().size() == replicas
                    && st.members().stream().allMatch(m -> m.keepsUp() && reached(s, st, m, lastSequence))
                    && st.consumers().stream()
                            .noneMatch(c -> c.catchingUp(m -> answers(s, m))
                                    || c.leaderless(m -> answers(s, m))
                                    || c.lacks(replicas));
        }
    }

    /**
     * The stream has a leader and at least so many members that answer; those keep up and hold it at least up to this sequence. This is for a stream with another member that is dead and is replaced next: it cannot be whole before that.
     */
    @JsonTypeName("stream_current")
    @Said("""
            the stream `{stream}` has a leader, and {members} or more members that answer, all current, up to
            sequence {lastSequence} or later""")
    record StreamCurrent(
            StreamId stream,
            @JsonProperty("members") int members,
            @JsonProperty("last_sequence") long lastSequence) implements StreamCondition {
        @Override
        public boolean isAboutHealth() {
            return true;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamCurrent(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s, StreamState st) {
            List<Member> answering = st.members().stream()
                    .filter(m -> s.members().stream()
                            .anyMatch(x -> x.peer().equals(m.peer()) && x.jetstream() != JetStream.DISABLED))
                    .toList();
            return st.now().leader() != null
                    && answering.size() >= members
                    && answering.stream().allMatch(m -> m.keepsUp() && reached(s, st, m, lastSequence));
        }
    }

    /** The stream has members, and none of these servers is one. */
    @JsonTypeName("stream_off")
    @Said("the stream `{stream}` has no replica on {servers}")
    record StreamOff(
            StreamId stream, @JsonProperty("servers") List<ServerName> servers) implements StreamCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamOff(this);
        }

        @Override
        public boolean empty() {
            return servers.isEmpty();
        }

        @Override
        public boolean holds(ClusterSnapshot s, StreamState st) {
            return !st.members().isEmpty()
                    && st.members().stream().noneMatch(m -> servers.stream().anyMatch(m::is));
        }
    }

    /** One of these servers leads the stream. */
    @JsonTypeName("stream_led")
    record StreamLed(
            StreamId stream, @JsonProperty("servers") List<ServerName> servers) implements StreamCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamLed(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s, StreamState st) {
            return st.now().leader() != null && servers.contains(st.now().leader());
        }

        @Override
        public String sentence() {
            return "the stream " + Messages.of(stream.name()) + " is led by " + (servers.size() == 1 ? "" : "one of ")
                    + Messages.all(servers);
        }
    }

    /** The stream has members, and neither these nor those of its consumers include the peer with this id. */
    @JsonTypeName("stream_off_peer")
    @Said("neither the stream `{stream}` nor a consumer of it counts the peer `{peer}`")
    record StreamOffPeer(
            StreamId stream, @JsonProperty("peer") String peer) implements StreamCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.streamOffPeer(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s, StreamState st) {
            return !st.members().isEmpty()
                    && Stream.concat(
                                    st.members().stream(),
                                    st.consumers().stream().flatMap(c -> c.members().stream()))
                            .noneMatch(m -> m.peer().equals(peer));
        }
    }

    private static boolean answers(ClusterSnapshot s, Member m) {
        return m.name() != null && s.server(m.name()).isPresent();
    }

    private static boolean reached(ClusterSnapshot s, StreamState st, Member m, long lastSequence) {
        return answers(s, m)
                && st.now().copies().stream()
                        .anyMatch(c -> c.server().equals(m.name()) && c.lastSequence() >= lastSequence);
    }
}
