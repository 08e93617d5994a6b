package io.stretchc.recovery.stages.replace;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.resolve.HiddenStream;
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
 * @param formerName null if it keeps its name and its account
 * @param restartedConsumers the durable consumers that get their position through another {@code deliver_policy}
 * @param isWorkQueue whether it is one before the change
 * @param idWaitSeconds for how long at most its copy must run beside it, to know the IDs of the messages that it has removed
 * @param move null if it stays in its account
 * @param renamesParked whether a {@link ParkedPredecessor} has the new name
 */
public record StreamReplacement(
        @JsonProperty("stream") StreamId stream,

        @JsonProperty("renamed_from") @Stored(optional = true) @Nullable
        String formerName,

        @JsonProperty("changes") @Stored(mayBeEmpty = true) List<StreamSettingChange> changes,
        @JsonProperty("messages") long messages,
        @JsonProperty("bytes") long bytes,

        @JsonProperty("restarted_consumers") @Stored(optional = true)
        List<String> restartedConsumers,

        @JsonProperty("work_queue") @Stored(optional = true) boolean isWorkQueue,

        @JsonProperty("id_wait_seconds") @Stored(optional = true)
        long idWaitSeconds,

        @JsonProperty("move") @Stored(optional = true) @Nullable
        AccountMove move,

        @JsonProperty("renames_parked") @Stored(optional = true)
        boolean renamesParked) {
    private static final String RETENTION = "retention";

    /** Returns the stream that is replaced. */
    public StreamId origin() {
        return formerName == null
                ? stream
                : new StreamId(move == null ? stream.account() : move.formerAccount(), formerName);
    }

    /** Returns the accounts in which it works. */
    public List<String> accounts() {
        return Stream.of(origin().account(), stream.account()).distinct().toList();
    }

    /** Returns whether a mirror copies the stream, and not only an archive. */
    public boolean usesMirror() {
        return move == null || move.isThroughTemporary();
    }

    public boolean keepsName() {
        return formerName == null;
    }

    /** Returns whether an approval of this replacement covers another one. */
    public boolean covers(StreamReplacement other) {
        // A move may take a memory stream through files.
        return origin().equals(other.origin())
                && (renamesParked || !other.renamesParked)
                && (usesMirror() || !other.usesMirror())
                && other.changes.stream()
                        .allMatch(change -> changes.contains(change)
                                || (move != null && change.setting().equals("storage")));
    }

    public boolean makesWorkQueue() {
        return changes.stream()
                .anyMatch(change ->
                        change.setting().equals(RETENTION) && change.after().equals("\"workqueue\""));
    }

    public boolean isBucket() {
        return stream.isBucket();
    }

    /**
     * Returns the names that clients must not use meanwhile. A copy is incomplete at first, a parked bucket has outdated values,
     * and the copy of a work queue would consume the jobs of a worker that is deleted. Only a new name in the same account needs
     * no such protection: no client has it yet.
     */
    public List<HiddenStream> hiddenStreams() {
        if (!usesMirror()) {
            return List.of();
        }
        boolean hidesOrigin = keepsName() || isBucket() || isWorkQueue;
        Stream<StreamId> former = hidesOrigin ? Stream.of(origin()) : Stream.empty();
        Stream<StreamId> later = hidesOrigin || move != null ? Stream.of(stream) : Stream.empty();
        return Stream.concat(former, later)
                .distinct()
                .map(id -> new HiddenStream(id.account(), id.name()))
                .toList();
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

    /** Returns how the account and the name of a stream change. */
    public static List<SettingChange> describeRenaming(StreamId before, StreamId after) {
        return Stream.of(
                        SettingChange.changed("account", before.account(), after.account()),
                        SettingChange.changed("name", before.name(), after.name()))
                .filter(change -> !change.before().equals(change.after()))
                .toList();
    }

    /** Returns a phrase for the account, for the name, and for each setting. */
    public List<String> describeChanges() {
        Stream<SettingChange> name = describeRenaming(origin(), stream).stream();
        return Stream.concat(name, changes.stream().flatMap(change -> change.details().stream()))
                .map(SettingChange::describe)
                .toList();
    }
}
