package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a manual {@code nats stream edit} needs in order to have the same effect as {@code apply}.
 *
 * @param options additional options of the command
 * @param remark text to append to the step's instructions; empty if there is none
 */
public record ManualUpdate(List<String> options, String remark) {
    /** Preserves the other settings. The CLI turns {@code no_ack} off unless it gets {@code --no-ack} (0.5.1). */
    public static ManualUpdate preserving(String configJson) {
        List<String> options = ParsedStreamConfig.parse(configJson).isNoAck() ? List.of("--no-ack") : List.of();
        return new ManualUpdate(options, "");
    }

    /**
     * Preserves the other settings, and records the stream's home in its metadata as {@code apply} does (see {@link
     * OriginalPlacement}). Since {@code --metadata} replaces all keys, a stream with keys of its own gets a remark instead.
     */
    public static ManualUpdate recordingHome(String configJson, List<String> newTags, int newReplicas) {
        ManualUpdate preserving = preserving(configJson);
        Map<String, String> metadata = OriginalPlacement.metadataAfterChange(configJson, newTags, newReplicas);
        List<String> homeEntries = metadata.entrySet().stream()
                .filter(entry -> OriginalPlacement.isReservedKey(entry.getKey()))
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList();
        if (homeEntries.isEmpty()) {
            return preserving;
        }
        if (homeEntries.size() < metadata.size()) {
            return new ManualUpdate(
                    preserving.options(),
                    "; for a later failback, also add the metadata " + Messages.quoteAll(homeEntries)
                            + " with `nats stream edit --interactive`, as `apply` does");
        }
        List<String> metadataOptions =
                homeEntries.stream().map(entry -> "--metadata=" + entry).toList();
        return new ManualUpdate(Lists.concat(preserving.options(), metadataOptions), "");
    }

    /** Returns the instructions for changes that the CLI has no options for. */
    public static String describeInteractiveEdit(String command, List<StreamSettingChange> changes) {
        return changes.stream()
                .map(ManualUpdate::describeEdit)
                .collect(Collectors.joining(
                        ", ",
                        "run " + Messages.quoteVerbatim(command) + ", and in the editor ",
                        "; change nothing else"));
    }

    private static String describeEdit(StreamSettingChange change) {
        return change.after().isEmpty()
                ? "remove `" + change.setting() + "`"
                : "set `" + change.setting() + "` to " + Messages.quoteVerbatim(change.after());
    }
}
