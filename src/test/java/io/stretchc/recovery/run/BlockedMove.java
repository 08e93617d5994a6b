package io.stretchc.recovery.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A failover whose stream {@code foo} keeps a stand-in as an extra peer, because a consumer was created on that peer
 * during the move. The stream also has {@code billing}, an older durable consumer with one replica.
 */
final class BlockedMove {
    private static final String OLD_PEER = "us_1";
    private static final String SUCCESS = "{}";

    /** What applications have created on the old peer. */
    enum Blocker {
        EPHEMERAL,
        /** Another ephemeral consumer takes the place of each one that is deleted. */
        ENDLESS_EPHEMERALS,
        DURABLE,
        /** The durable consumer keeps the old peer after its removal, until it is scaled. */
        DURABLE_THAT_KEEPS_THE_PEER
    }

    final SimulatedRun run = SimulatedRun.of("recover", "2.12.15");

    /** The requests about the consumers and the old peer, without their common prefix. */
    final List<String> requests = new ArrayList<>();

    private final Blocker blocker;
    /** Whether the stream leader leaves the old peer out of its list, until it gets its configuration again. */
    boolean isOldPeerUnlisted;

    /** Whether the old peer leads from the first repair until its removal, whatever is requested. */
    boolean doesOldPeerRetakeLead;

    private boolean isBlocked = true;
    private final Map<String, Integer> replicasByOlderConsumer = new TreeMap<>();
    private boolean wasOlderConsumerReset;
    private boolean hasStrayReplica;

    BlockedMove(Blocker blocker) throws Exception {
        this.blocker = blocker;
        addOlderConsumer("billing");
        run.runUntil("move-APP-foo");
        run.cluster().intercept = this::respond;
        run.cluster().snapshotFilter = snapshot -> StuckClusters.withFoo(snapshot, this::addSymptoms);
    }

    void addOlderConsumer(String name) {
        replicasByOlderConsumer.put(name, 1);
    }

    /** The move ends without the help of {@code apply}. */
    void end() {
        isBlocked = false;
    }

    boolean hasEndedUnharmed() {
        boolean haveOneReplica = replicasByOlderConsumer.values().stream().allMatch(replicas -> replicas == 1);
        return !isBlocked && !hasStrayReplica && haveOneReplica && !wasOlderConsumerReset;
    }

    private Optional<String> respond(String subject, String payload) {
        isOldPeerUnlisted &= !subject.equals("$JS.API.STREAM.UPDATE.foo");
        switch (subject) {
            case "$JS.API.CONSUMER.DELETE.foo.new" -> isBlocked = blocker != Blocker.EPHEMERAL;
            case "$JS.API.CONSUMER.DURABLE.CREATE.foo.new" -> hasStrayReplica = false;
            case "$JS.API.STREAM.PEER.REMOVE.foo" -> {
                wasOlderConsumerReset |= replicasByOlderConsumer.containsValue(1);
                hasStrayReplica = blocker == Blocker.DURABLE_THAT_KEEPS_THE_PEER;
                isBlocked = false;
            }
            default -> {
                if (!subject.startsWith("$JS.API.CONSUMER.DURABLE.CREATE.foo.")) {
                    return Optional.empty();
                }
                JsonNode config = JsonText.parseOrMissing(payload).path("config");
                replicasByOlderConsumer.put(
                        config.path("durable_name").asText(),
                        config.path("num_replicas").asInt());
            }
        }
        requests.add(subject.substring("$JS.API.".length()));
        return Optional.of(SUCCESS);
    }

    private StreamState addSymptoms(StreamState stream) {
        var peers = new ArrayList<>(stream.members());
        var consumers = new ArrayList<ConsumerState>();
        replicasByOlderConsumer.forEach(
                (name, replicas) -> consumers.add(consumer(name, "durable_name", peers.subList(0, replicas))));
        if (hasStrayReplica) {
            Member stray = StuckClusters.currentPeer(OLD_PEER).withKeepsUp(false);
            consumers.add(consumer("new", "durable_name", List.of(peers.get(0), peers.get(1), stray)));
        }
        if (isBlocked) {
            Member oldPeer = StuckClusters.currentPeer(OLD_PEER);
            if (!isOldPeerUnlisted) {
                peers.add(oldPeer);
            }
            consumers.add(
                    blocker == Blocker.DURABLE || blocker == Blocker.DURABLE_THAT_KEEPS_THE_PEER
                            ? consumer("new", "durable_name", List.of(oldPeer, peers.get(0), peers.get(1)))
                            : consumer("new", "name", List.of(oldPeer)));
        }
        boolean isLedByOldPeer = doesOldPeerRetakeLead && isBlocked && !requests.isEmpty();
        return stream.with(peers, consumers, isLedByOldPeer ? ledByOldPeer(stream) : stream.live());
    }

    private static StreamState.Live ledByOldPeer(StreamState stream) {
        var leader = new ServerName(OLD_PEER);
        var replicas = new ArrayList<>(stream.live().replicas());
        StreamState.Replica other = replicas.get(0);
        replicas.add(new StreamState.Replica(
                leader, other.messages(), other.bytes(), other.firstSequence(), other.lastSequence()));
        return new StreamState.Live(leader, replicas);
    }

    private static ConsumerState consumer(String name, String nameKey, List<Member> peers) {
        String config = "{\"%s\":\"%s\",\"num_replicas\":%d}".formatted(nameKey, name, peers.size());
        var position =
                new ConsumerState.Live(Objects.requireNonNull(peers.get(0).name()), 1, 1, 1, 1, 0, 0);
        return new ConsumerState(name, nameKey.equals("durable_name"), peers.size(), config, peers, position);
    }
}
