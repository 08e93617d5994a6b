package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ConsumerDeletion;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A run that awaits the moved stream {@code foo}, whose consumer {@code session} has come back after its deletion. */
public final class ReturnedConsumerRun {
    public static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");

    public final SimulatedRun run = SimulatedRun.of("recover", "2.10.27");

    /** The time of creation that the leader of the consumer reports. The snapshots have that of the deleted one. */
    public Instant createdAtLeader = CREATED;

    /** Until this time, the consumer has no leader. */
    public Instant electedAt = Instant.MIN;

    /** How many further snapshots lack the consumer, because it has yet to come back. */
    public int snapshotsWithout;

    public int waitingPulls;
    public int rejectedDeletions;
    public int deletionRequests;
    boolean isDeleted;

    public boolean leaderAnswers = true;

    public ReturnedConsumerRun() throws Exception {
        run.runUntil("move-APP-foo");
        hearDeletion(/* isFollowed= */ true);
        run.cluster().intercept = (subject, payload) -> switch (subject) {
            case "$JS.API.CONSUMER.INFO.foo.session" -> Optional.of(describe());
            case "$JS.API.CONSUMER.DELETE.foo.session" -> Optional.of(delete());
            default -> Optional.empty();
        };
        run.cluster().snapshotFilter = snapshot ->
                isDeleted || snapshotsWithout-- > 0 ? snapshot : StuckClusters.withFoo(snapshot, this::withConsumer);
    }

    public void hearDeletion(boolean isFollowed) {
        run.cluster().consumerDeletions.clear();
        run.cluster().consumerDeletions.add(new ConsumerDeletion("APP", "foo", "session", CREATED, isFollowed));
    }

    private String describe() {
        if (!leaderAnswers) {
            return "{\"error\":{\"code\":503,\"err_code\":10008}}";
        }
        return isDeleted
                ? "{\"error\":{\"code\":404,\"err_code\":10014}}"
                : """
                {"created":"%s","config":{"durable_name":"session"},"cluster":{"leader":"emea_1"},"num_waiting":%s}""".formatted(createdAtLeader, waitingPulls);
    }

    private String delete() {
        deletionRequests++;
        isDeleted = deletionRequests > rejectedDeletions;
        return isDeleted ? "{\"success\":true}" : "{\"error\":{\"code\":503,\"err_code\":10008}}";
    }

    private StreamState withConsumer(StreamState stream) {
        ServerName leader =
                run.cluster().now().isBefore(electedAt) ? null : stream.live().leader();
        ConsumerState.Live position = leader == null ? null : new ConsumerState.Live(leader, 0, 0, 0, 0, 0, 0);
        var consumer = new ConsumerState("session", /* durable= */ true, 0, "{}", stream.members(), position);
        return stream.with(stream.members(), List.of(consumer.createdAt(CREATED)), stream.live());
    }
}
