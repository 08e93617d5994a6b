package io.stretchc.render.mirroring;

import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.tail.ReplayOutcome;
import io.stretchc.recovery.mirroring.tail.ReplayReport;
import java.util.List;
import java.util.stream.Collectors;

/** What {@code stretchc replay} would do, and has done, with one saved stream. */
public record TextReplay(SavedTail tail, ReplayReport report) {
    private static final int MAX_NAME_LENGTH = 200;

    public String describePreview(SiteName primary) {
        String heading = Messages.format(
                "Stream `%s` in site `%s` has %s saved [message|messages] for `%s` in site `%s`:",
                tail.tail().name(), tail.site(), tail.messages(), tail.stream(), primary);
        return heading + "\n" + describeOutcomes("to publish")
                + report.warnings().stream()
                        .map(warning -> "  Warning: " + warning + "\n")
                        .collect(Collectors.joining());
    }

    public String describeResult() {
        String removed = report.removedAtOnce() == 0
                ? ""
                : Messages.format(
                        ", except %s that the stream acknowledged and removed at once", report.removedAtOnce());
        return Messages.format("Replayed `%s` to `%s`:", tail.tail().name(), tail.stream()) + "\n"
                + describeOutcomes("published and read back" + removed);
    }

    private String describeOutcomes(String published) {
        var text = new StringBuilder();
        for (ReplayOutcome outcome : ReplayOutcome.values()) {
            if (outcome == ReplayOutcome.REPLAYED || report.count(outcome) > 0) {
                text.append("  " + report.count(outcome) + " " + describe(outcome, published) + "\n")
                        .append(list(report.names(outcome)));
            }
        }
        if (!report.overwritten().isEmpty()) {
            text.append("  These lose their newer values:\n").append(list(report.overwritten()));
        }
        return text.toString();
    }

    private static String describe(ReplayOutcome outcome, String published) {
        return switch (outcome) {
            case REPLAYED -> published;
            case PRESENT -> "already in the primary";
            case SUPERSEDED -> "left out: the primary has newer values, which `--overwrite` replaces";
            case EXPIRED -> "left out: expired; `--include-expired` publishes them";
            case ABANDONED -> "left out: chunks of uploads that never finished";
            case INCOMPLETE -> "left out: the chunks in the two sites do not make up these objects";
            case UNACCEPTABLE -> "left out: the stream cannot store these subjects, or messages of this size";
        };
    }

    private static String list(List<String> names) {
        return names.stream()
                .map(name -> "      " + Messages.truncate(name, MAX_NAME_LENGTH) + "\n")
                .collect(Collectors.joining());
    }
}
