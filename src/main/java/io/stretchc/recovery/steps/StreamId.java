package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.StreamName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.Inline;
import io.stretchc.platform.text.StreamPath;
import java.util.Optional;

/** Identifies a stream by its account and name. */
@Inline
public record StreamId(
        @JsonProperty("account") String account,
        @JsonProperty("stream") String name) implements Comparable<StreamId> {
    /** Returns the id of a stream that the topology declares. */
    public static StreamId of(StreamSpec stream) {
        return new StreamId(stream.account().text(), stream.name().text());
    }

    /** Returns the id of an observed stream. */
    public static StreamId of(StreamState stream) {
        return new StreamId(stream.account(), stream.name());
    }

    /** Returns whether it is the stream of a key-value bucket or of an object store. */
    public boolean isBucket() {
        return !new StreamName(name).bucketSubjects().isEmpty();
    }

    /** Returns {@code ACCOUNT/STREAM}, as the command line names a stream. */
    public String path() {
        return StreamPath.of(account, name);
    }

    /** Returns the words for the stream in the title of an action. */
    String title() {
        return "stream " + path();
    }

    /** Returns the state of the stream, or empty if the snapshot lacks it. */
    public Optional<StreamState> in(ClusterSnapshot snapshot) {
        return snapshot.stream(account, name);
    }

    @Override
    public int compareTo(StreamId other) {
        return account.equals(other.account) ? name.compareTo(other.name) : account.compareTo(other.account);
    }

    @Override
    public String toString() {
        return path();
    }
}
