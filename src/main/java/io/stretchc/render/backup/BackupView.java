package io.stretchc.render.backup;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.manifest.BackupManifest.Outcome;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.ByteSizes;
import io.stretchc.render.TextLines;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The results of {@code backup}, sorted by account and stream, and their rendering as text and JSON. */
public record BackupView(List<StreamResult> results) {
    private static final int MAX_FAILURES_WITH_OWN_LINES = 5;

    public BackupView {
        results = results.stream()
                .sorted(Comparator.comparing(StreamResult::account).thenComparing(StreamResult::stream))
                .toList();
    }

    /** The result for one stream. */
    public record StreamResult(String account, String stream, Outcome outcome) {}

    private record Document(
            @JsonProperty("complete") boolean complete,
            @JsonProperty("streams") List<ObjectNode> streams) {}

    private record FailedStreamJson(
            @JsonProperty("account") String account,
            @JsonProperty("stream") String stream,
            @JsonProperty("outcome") String outcome,
            @JsonProperty("why") String reason) {}

    /** A stream that has a backup. The name of each file of the backup is a further key, with its hash as the value. */
    private record SavedStreamJson(
            @JsonProperty("account") String account,
            @JsonProperty("stream") String stream,
            @JsonProperty("outcome") String outcome,
            @JsonProperty("taken") Instant taken,
            @JsonProperty("messages") long messages,
            @JsonProperty("first_sequence") long firstSequence,
            @JsonProperty("last_sequence") long lastSequence,
            @JsonProperty("consumers") int consumers,
            @JsonProperty("unreachable_consumers") Optional<List<String>> unreachableConsumers) {}

    /** Returns whether every stream was backed up with the positions of all its listed consumers. */
    public boolean isComplete() {
        return results.stream()
                .map(line -> line.outcome().manifest())
                .allMatch(manifest ->
                        manifest != null && manifest.unreachableConsumers().isEmpty());
    }

    /** Describes which consumers a backup lacks, as a suffix for the line of its stream; empty if it lacks none. */
    public static String describeMissingConsumers(BackupManifest manifest) {
        var caveat = new StringBuilder();
        if (!manifest.unreachableConsumers().isEmpty()) {
            caveat.append("; POSITIONS NOT BACKED UP for consumers without a leader: ")
                    .append(manifest.unreachableConsumers().stream()
                            .map(Messages::sanitize)
                            .collect(Collectors.joining(", ")));
        }
        if (manifest.fingerprint().isEmpty()) {
            caveat.append("; consumers could not be listed, so any with no replica on a reachable server are missing");
        }
        return caveat.toString();
    }

    /** Renders one line for each stream. Many streams of an account that failed for the same reason share one. */
    public String renderText() {
        Map<List<Object>, List<StreamResult>> groups = results.stream()
                .collect(Collectors.groupingBy(BackupView::groupOf, LinkedHashMap::new, Collectors.toList()));
        var text = new TextLines();
        for (List<StreamResult> group : groups.values()) {
            if (group.size() > MAX_FAILURES_WITH_OWN_LINES) {
                StreamResult first = group.get(0);
                String streams = Messages.formatCount(group.size(), "stream");
                text.addLine("%s, %s: %s", Messages.sanitize(first.account()), streams, describe(first.outcome()));
            } else {
                group.forEach(line -> text.addLine(
                        "%s/%s: %s",
                        Messages.sanitize(line.account()), Messages.sanitize(line.stream()), describe(line.outcome())));
            }
        }
        return text.toString();
    }

    private static List<Object> groupOf(StreamResult line) {
        return List.of(line.account(), line.outcome() instanceof Outcome.Failed failed ? failed : line.stream());
    }

    private static String describe(Outcome outcome) {
        return outcome instanceof Outcome.Failed failed
                ? "NOT BACKED UP: " + Messages.sanitizeSentence(failed.reason())
                : describeBackup(outcome);
    }

    private static String describeBackup(Outcome outcome) {
        BackupManifest manifest = Objects.requireNonNull(outcome.manifest());
        long bytes = manifest.files().stream()
                .mapToLong(BackupManifest.FileChecksum::bytes)
                .sum();
        String unchanged = outcome instanceof Outcome.Unchanged
                ? "; skipped, no change since the backup of " + manifest.createdAt()
                : "";
        return Messages.formatCount(manifest.state().messages(), "message") + ", last sequence "
                + manifest.state().lastSequence() + ", "
                + Messages.formatCount(manifest.consumers().size(), "consumer") + ", " + ByteSizes.format(bytes)
                + unchanged
                + describeMissingConsumers(manifest);
    }

    public String renderJson() {
        return JsonResult.document(new Document(
                isComplete(), results.stream().map(BackupView::toJson).toList()));
    }

    private static ObjectNode toJson(StreamResult line) {
        if (line.outcome() instanceof Outcome.Failed failed) {
            return JsonResult.toTree(new FailedStreamJson(line.account(), line.stream(), "missing", failed.reason()));
        }
        BackupManifest manifest = Objects.requireNonNull(line.outcome().manifest());
        ObjectNode json = JsonResult.toTree(new SavedStreamJson(
                line.account(),
                line.stream(),
                line.outcome() instanceof Outcome.Created ? "made" : "unchanged",
                manifest.createdAt(),
                manifest.state().messages(),
                manifest.state().firstSequence(),
                manifest.state().lastSequence(),
                manifest.consumers().size(),
                Optional.of(manifest.unreachableConsumers()).filter(names -> !names.isEmpty())));
        manifest.files().forEach(file -> json.put(file.name(), file.sha256()));
        return json;
    }
}
