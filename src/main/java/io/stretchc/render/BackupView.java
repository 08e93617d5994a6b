package io.stretchc.render;

import static io.stretchc.platform.json.JsonResult.all;
import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.manifest.BackupManifest.Outcome;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.json.JsonResult;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The results of a backup, stream by stream. {@code format} of the JSON increases when readers have to change. */
public record BackupView(List<Line> lines) {
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB");

    public BackupView {
        lines = lines.stream()
                .sorted(Comparator.comparing(Line::account).thenComparing(Line::stream))
                .toList();
    }

    /** The result for a stream. */
    public record Line(String account, String stream, Outcome outcome) {}

    /** Returns whether no stream and no consumer position is missing. */
    public boolean complete() {
        return lines.stream()
                .map(line -> line.outcome().manifest())
                .allMatch(manifest ->
                        manifest != null && manifest.unreachableConsumers().isEmpty());
    }

    /** What a backup lacks of the consumers of its stream, to be appended to its line; empty if nothing. */
    public static String consumerCaveat(BackupManifest manifest) {
        String unreachable = manifest.unreachableConsumers().isEmpty()
                ? ""
                : "; POSITIONS NOT BACKED UP of consumers without a leader: "
                        + manifest.unreachableConsumers().stream()
                                .map(Messages::plain)
                                .collect(Collectors.joining(", "));
        String unlisted = manifest.live().isEmpty()
                ? "; the consumers could not be listed, so any with no replica on a reachable server are missing"
                : "";
        return unreachable + unlisted;
    }

    /** One line for each stream. */
    public String text() {
        var text = new TextLines();
        for (Line line : lines) {
            String name = Messages.plain(line.account()) + " " + Messages.plain(line.stream());
            BackupManifest m = line.outcome().manifest();
            if (line.outcome() instanceof Outcome.Failed failed) {
                text.line("%s: NOT BACKED UP: %s", name, Messages.sentence(failed.why()));
            }
            if (m == null) {
                continue;
            }
            long bytes =
                    m.files().stream().mapToLong(BackupManifest.FileSum::bytes).sum();
            boolean unchanged = line.outcome() instanceof Outcome.Unchanged;
            text.line(
                    "%s: %s, last sequence %s, %s, %s%s%s",
                    name,
                    Messages.count(m.state().messages(), "message"),
                    m.state().lastSequence(),
                    Messages.count(m.consumers().size(), "consumer"),
                    size(bytes),
                    unchanged ? "; already backed up, unchanged since " + m.taken() : "",
                    consumerCaveat(m));
        }
        return text.toString();
    }

    /** One JSON document. */
    public String json() {
        return JsonResult.text(
                "complete", complete(),
                "streams", all(lines, BackupView::json));
    }

    private static Map<String, @Nullable Object> json(Line line) {
        Outcome o = line.outcome();
        BackupManifest m = o.manifest();
        return fields(
                "account",
                line.account(),
                "stream",
                line.stream(),
                "outcome",
                m == null ? "missing" : o instanceof Outcome.Made ? "made" : "unchanged",
                "",
                m == null ? o : json(m));
    }

    private static Map<String, @Nullable Object> json(BackupManifest m) {
        var optional = new LinkedHashMap<String, Object>();
        if (!m.unreachableConsumers().isEmpty()) {
            optional.put("unreachable_consumers", m.unreachableConsumers());
        }
        m.files().forEach(f -> optional.put(f.name(), f.sha256()));
        return fields(
                "taken", m.taken(),
                "messages", m.state().messages(),
                "first_sequence", m.state().firstSequence(),
                "last_sequence", m.state().lastSequence(),
                "consumers", m.consumers().size(),
                "", optional);
    }

    /** A size in decimal units, as disks are sold. */
    public static String size(long bytes) {
        int unit = 0;
        double value = bytes;
        for (; value >= 1000 && unit < UNITS.size() - 1; unit++) {
            value /= 1000;
        }
        return unit == 0 ? bytes + " B" : String.format(Locale.ROOT, "%.1f %s", value, UNITS.get(unit));
    }
}
