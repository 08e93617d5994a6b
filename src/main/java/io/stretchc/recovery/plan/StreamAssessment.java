package io.stretchc.recovery.plan;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Copy;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.LossEntry.Fate;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stream as the loss has left it.
 *
 * @param replicas the number of replicas that it should have: that of its configuration; if no answering server has that, the declared number or that of its backup; else the number of its known members
 * @param groupSize the number of members that count for a decision
 * @param holders the members that answer and hold a copy, the fullest first
 * @param lastSequence the last sequence of the fullest copy
 * @param requiredBytes the bytes that it needs on each server with a replica: what it reserves by its {@code max_bytes}, or what it has
 * @param isDegraded whether a member does not answer or holds no copy, or there are fewer members than there should be
 */
public record StreamAssessment(
        StreamId id,
        StreamState stream,
        int replicas,
        int groupSize,
        List<ServerName> holders,
        long messages,
        long lastSequence,
        long requiredBytes,
        boolean isDegraded) {
    private static final Comparator<Copy> FULLEST =
            Comparator.comparing(Copy::lastSequence).reversed().thenComparing(Copy::server);

    /** Hashes only the stream's name, since instances are keys, and hashing a whole stream takes long. */
    @Override
    public int hashCode() {
        return stream.name().hashCode();
    }

    /** The tags of its placement. */
    public List<String> tags() {
        return stream.config().placementTags();
    }

    @Nullable
    public ServerName leader() {
        return stream.now().leader();
    }

    static StreamAssessment of(StreamState stream, PlanningContext facts) {
        List<Member> members = stream.members();
        var copies = new ArrayList<>(stream.now().copies());
        copies.removeIf(c -> !facts.isReachable(c.server()) || !stream.on(c.server()));
        copies.sort(FULLEST);
        List<ServerName> holders = copies.stream().map(Copy::server).toList();
        int replicas = stream.config().replicas() > 0 ? stream.config().replicas() : declared(stream, facts);
        boolean whole = !members.isEmpty() && members.size() >= replicas && copies.size() == members.size();
        return new StreamAssessment(
                StreamId.of(stream),
                stream,
                replicas,
                Math.max(members.size(), replicas),
                holders,
                copies.isEmpty() ? 0 : copies.get(0).messages(),
                copies.isEmpty() ? 0 : copies.get(0).lastSequence(),
                stream.config().storage().equals("file")
                        ? Math.max(stream.bytes(), stream.config().limit("max_bytes"))
                        : 0,
                !whole);
    }

    /**
     * Returns whether a move has begun to a placement that too few survivors have. The members need not show it yet, but such
     * a stream gets members of the lost site as soon as there is a meta leader (2.15.1).
     */
    public boolean isMovingToUnfillablePlacement(PlanningContext facts) {
        List<String> tags = stream.config().placementTags();
        return stream.members().stream().anyMatch(m -> m.name() != null && !suits(facts, m.name(), tags))
                && facts.survivors.stream().filter(s -> suits(facts, s, tags)).count() < replicas;
    }

    /** Returns whether a durable consumer has no leader although enough of its members answer, or fewer members than replicas. */
    public boolean hasStuckConsumer(PlanningContext facts) {
        return stream.consumers().stream()
                .anyMatch(c -> c.leaderless(m -> m.name() != null && facts.isReachable(m.name())) || c.lacks(replicas));
    }

    /** The fullest copy, if nobody leads the stream and its members lack messages that this copy of a former member has. */
    public Optional<Copy> orphanedReplica() {
        return stream.now().leader() != null || stream.most(Copy::lastSequence) <= lastSequence
                ? Optional.empty()
                : stream.now().copies().stream()
                        .filter(c -> c.lastSequence() > lastSequence && !stream.on(c.server()))
                        .min(FULLEST);
    }

    /** Returns whether a server has the tags; of one that does not answer this is unknown, and counts as yes. */
    private static boolean suits(PlanningContext facts, ServerName server, List<String> tags) {
        ServerState state = facts.reachableServers.get(server);
        return state == null || Tag.matches(state.tags(), tags);
    }

    /** The members whose names are known, in order. */
    public List<ServerName> peers() {
        var names = new ArrayList<ServerName>();
        for (Member member : stream.members()) {
            if (member.name() != null) {
                names.add(member.name());
            }
        }
        Collections.sort(names);
        return names;
    }

    /** The bytes of its fullest copy. */
    public long bytes() {
        return stream.bytes();
    }

    /** Returns whether a member answers that has no copy, such as a server that came back with an empty store. */
    public boolean hasEmptyPeer(PlanningContext facts) {
        return stream.members().stream().anyMatch(m -> m.on(facts.reachableServers.keySet()) && !m.on(holders));
    }

    /** Returns whether it has more members than replicas: a move that was begun before the loss has not ended. */
    public boolean isMoving() {
        return stream.members().size() > replicas;
    }

    /** Returns whether a member is missing or not current. */
    public boolean isBehind() {
        return isDegraded || stream.members().stream().anyMatch(m -> !m.keepsUp());
    }

    /** The stream as a part of a sentence. */
    public String label() {
        return "stream " + Messages.of(name()) + " of " + Messages.of(account());
    }

    public String account() {
        return stream.account();
    }

    public String name() {
        return stream.name();
    }

    private static int declared(StreamState stream, PlanningContext facts) {
        return facts.declaredStreams
                .of(stream)
                .map(StreamSpec::replicas)
                .or(() -> Optional.ofNullable(facts.input.backups().get(StreamId.of(stream)))
                        .map(Backup::replicas))
                .orElse(stream.members().size());
    }

    public Fate impact() {
        return Fate.of(holders.size(), groupSize);
    }

    /** Returns whether some copies are left, but too few to elect a leader. */
    public boolean minority() {
        return impact() == Fate.ONE_COPY_ALIVE || impact() == Fate.MINORITY_ALIVE;
    }

    /** Returns whether no copy is left. */
    public boolean hasNoSurvivor() {
        return impact().gone();
    }

    public StreamState state() {
        return stream;
    }

    public boolean hasLostQuorum() {
        return minority();
    }
}
