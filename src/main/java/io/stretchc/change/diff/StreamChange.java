package io.stretchc.change.diff;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a change of the topology means for a stream.
 *
 * @param replicas number of replicas before and after
 * @param leaving servers that may hold it before but not after; with a snapshot, those of them that hold it
 * @param move the sites that it leaves and those where it can be from then on; null if it stays in all its sites
 * @param copies number of copies to make; without a snapshot the greatest possible number
 * @param bytes size of these copies; 0 without a snapshot
 * @param observed whether it is known from a snapshot where the stream is
 * @param settings the settings of the stream that differ, but for its replicas and tags
 */
public record StreamChange(
        @JsonProperty("account") String account,
        @JsonProperty("name") String name,
        @JsonProperty("change") Kind kind,
        @JsonProperty("replicas") Replicas replicas,
        @JsonProperty("leaving") List<ServerName> leaving,
        @JsonProperty("move") @Nullable Move move,
        @JsonProperty("copies") int copies,
        @JsonProperty("bytes") long bytes,
        @JsonProperty("observed") boolean observed,
        @JsonProperty("settings") List<SettingChange> settings) {
    /** What becomes of a stream. */
    public enum Kind {
        @JsonProperty("new")
        NEW,
        /** No longer declared; only a person deletes a stream. */
        @JsonProperty("gone")
        GONE,
        @JsonProperty("changed")
        CHANGED
    }

    /** The sites that a stream leaves, and those where it can be afterwards. */
    public record Move(
            @JsonProperty("from") List<SiteName> from,
            @JsonProperty("to") List<SiteName> to) {}

    /** The number of replicas before and after. */
    public record Replicas(
            @JsonProperty("before") int before,
            @JsonProperty("after") int after) {}

    /** Returns whether anything changes. */
    boolean hasDifference() {
        return kind != Kind.CHANGED
                || !settings.isEmpty()
                || !leaving.isEmpty()
                || replicas.before() != replicas.after();
    }
}
