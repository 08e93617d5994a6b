package io.stretchc.recovery.stages.replace;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.platform.json.Stored;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replacement of a stream by a copy with another name, or with settings that no update can give it. Its other settings
 * stay, and are changed by a later stage.
 *
 * @param stream the stream as the topology declares it
 * @param formerName null if it keeps its name
 * @param restartedConsumers the durable consumers that get their position through another {@code deliver_policy}
 */
public record StreamReplacement(
        @JsonProperty("stream") StreamId stream,

        @JsonProperty("renamed_from") @Stored(optional = true) @Nullable
        String formerName,

        @JsonProperty("changes") @Stored(mayBeEmpty = true) List<StreamSettingChange> changes,
        @JsonProperty("messages") long messages,
        @JsonProperty("bytes") long bytes,

        @JsonProperty("restarted_consumers") @Stored(optional = true)
        List<String> restartedConsumers) {
    private static final String RETENTION = "retention";

    /** Returns the stream that is replaced. */
    public StreamId origin() {
        return formerName == null ? stream : new StreamId(stream.account(), formerName);
    }

    public boolean keepsName() {
        return formerName == null;
    }

    /** Returns whether an approval of this replacement covers another one. */
    public boolean covers(StreamReplacement other) {
        return origin().equals(other.origin()) && changes.containsAll(other.changes);
    }

    public boolean makesWorkQueue() {
        return changes.stream().anyMatch(change -> change.setting().equals(RETENTION));
    }

    /** Returns the changes for the temporary stream, which must keep its messages while they are copied back. */
    public List<StreamSettingChange> changesOfTemporary() {
        return changes.stream()
                .filter(change -> !change.setting().equals(RETENTION))
                .toList();
    }

    /** Returns the title. The names in it are not escaped. */
    public String title() {
        return "Replace stream " + origin().path() + (keepsName() ? "" : " with " + stream.path());
    }

    /** Returns a phrase for the name, and for each setting. */
    public List<String> describeChanges() {
        Stream<SettingChange> name =
                Stream.ofNullable(formerName).map(former -> SettingChange.changed("name", former, stream.name()));
        return Stream.concat(name, changes.stream().flatMap(change -> change.details().stream()))
                .map(SettingChange::describe)
                .toList();
    }
}
