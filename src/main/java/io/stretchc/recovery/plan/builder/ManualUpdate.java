package io.stretchc.recovery.plan.builder;

import io.stretchc.compiler.compile.StreamHome;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.diag.Messages;
import io.stretchc.recovery.plan.context.Lists;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a {@code nats stream edit} command needs so that it changes nothing but its step's values.
 *
 * @param options further options of the command
 * @param remark text to append to the step's instructions; empty if there is none
 */
record ManualUpdate(List<String> options, String remark) {
    private static final ManualUpdate PLAIN = new ManualUpdate(List.of(), "");

    /** For a stream with this configuration. The CLI switches {@code no_ack} off unless it gets {@code --no-ack} (0.5.1). */
    static ManualUpdate keeping(String config) {
        return config.contains("\"no_ack\":true") ? new ManualUpdate(List.of("--no-ack"), "") : PLAIN;
    }

    /**
     * The same for a move or scaling that {@code apply} records in the stream's metadata: see {@link StreamHome}. Since {@code
     * --metadata} replaces all keys, the command records it only for a stream without keys of its own.
     */
    static ManualUpdate recordingHome(String config, List<String> tags, int replicas) {
        ManualUpdate plain = keeping(config);
        Map<String, String> metadata = StreamHome.metadata(config, tags, replicas);
        List<String> entries = metadata.entrySet().stream()
                .filter(entry -> StreamHome.isReservedKey(entry.getKey()))
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList();
        if (entries.isEmpty()) {
            return plain;
        }
        if (entries.size() < metadata.size()) {
            return new ManualUpdate(
                    plain.options,
                    "; for a later failback, also add the metadata " + Messages.all(entries)
                            + " with `nats stream edit --interactive`, as `apply` does");
        }
        List<String> options =
                entries.stream().map(entry -> "--metadata=" + entry).toList();
        return new ManualUpdate(Lists.with(plain.options, options), "");
    }

    /** The instructions for changes that the CLI has no options for. */
    static String inEditor(String command, List<StreamSettingChange> changes) {
        return changes.stream()
                .map(change -> change.after().isEmpty()
                        ? "remove `" + change.setting() + "`"
                        : "set `" + change.setting() + "` to `" + change.after() + "`")
                .collect(Collectors.joining(
                        ", ", "run `" + command + "`, and in the editor ", "; leave everything else as it is"));
    }
}
