package io.stretchc.lab.load;

import io.stretchc.cluster.snapshot.StreamState;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the {@link Applications} work on.
 *
 * @param streams the streams that get readers and sessions, in turn
 * @param buckets the key-value buckets that get watchers, in turn
 * @param jobReplicas the number of replicas of a job's stream
 */
public record ApplicationTargets(List<String> streams, List<String> buckets, int jobReplicas) {
    private static final String BUCKET_PREFIX = "KV_";
    private static final int MAX_JOB_REPLICAS = 3;

    /**
     * Chooses among the streams of an account. A further consumer would change which messages an interest stream or a
     * work queue keeps, and could take the last place under {@code max_consumers}, so such streams are left out.
     */
    public static ApplicationTargets among(List<StreamState> streams, int jetStreamServers) {
        List<String> names = streams.stream()
                .filter(stream -> stream.config().hasLimitsRetention()
                        && stream.config().parsed().maxConsumers() <= 0)
                .map(StreamState::name)
                .sorted()
                .toList();
        return new ApplicationTargets(
                names.stream().filter(name -> !name.startsWith(BUCKET_PREFIX)).toList(),
                names.stream()
                        .filter(name -> name.startsWith(BUCKET_PREFIX))
                        .map(name -> name.substring(BUCKET_PREFIX.length()))
                        .toList(),
                Math.min(MAX_JOB_REPLICAS, jetStreamServers));
    }

    /** Returns the applications that have something to work on. */
    public List<Application> applications() {
        return Stream.of(Application.values()).filter(this::hasWorkFor).toList();
    }

    private boolean hasWorkFor(Application application) {
        return switch (application) {
            case READERS, SESSIONS -> !streams.isEmpty();
            case WATCHERS -> !buckets.isEmpty();
            case JOBS -> true;
        };
    }
}
