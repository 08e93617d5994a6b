package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.Inline;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A stream by account and name. */
@Inline
public record StreamId(
        @JsonProperty("account") String account,
        @JsonProperty("stream") String name) implements Comparable<StreamId> {
    /** The id of a declared stream. */
    public static StreamId of(StreamSpec stream) {
        return new StreamId(stream.account().text(), stream.name().text());
    }

    /** The id of a stream that was observed. */
    public static StreamId of(StreamState stream) {
        return new StreamId(stream.account(), stream.name());
    }

    /** The stream as a word of the command line: {@code ACCOUNT/STREAM}. */
    public String path() {
        return account + "/" + name;
    }

    /** The stream in a title. */
    String title() {
        return "the stream " + name + " of " + account;
    }

    /** The state of the stream, if the snapshot has it. */
    public Optional<StreamState> in(ClusterSnapshot snapshot) {
        return snapshot.stream(account, name);
    }

    // Written out, as for names: the generated ones take milliseconds to link when a short command starts.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StreamId o && account.equals(o.account) && name.equals(o.name);
    }

    @Override
    public int hashCode() {
        return 31 * account.hashCode() + name.hashCode();
    }

    @Override
    public int compareTo(StreamId other) {
        return account.equals(other.account) ? name.compareTo(other.name) : account.compareTo(other.account);
    }

    @Override
    public String toString() {
        return "stream " + name + " of account " + account;
    }
}
