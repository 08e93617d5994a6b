package io.stretchc.drill.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.drill.report.Milestone;
import io.stretchc.drill.report.Rto;
import io.stretchc.lab.ledger.StreamTimeline;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Computes the geometry of the SVG charts in the HTML report of a drill. The records are the values that {@code
 * drill.html.j2} reads. Coordinates are formatted pixels, and the constants match the view boxes in that template.
 */
final class DrillCharts {
    private static final int CHART_WIDTH = 680;
    private static final int CHART_LEFT = 48;
    private static final int CHART_TOP = 24;
    private static final int CHART_BASELINE = 96;
    private static final int MIN_LABEL_DISTANCE = 24;
    private static final int TICK_RIGHT_MARGIN = 8;

    /** Few enough to be legible on a phone. */
    private static final int MAX_TICK_INTERVALS = 6;

    private static final List<Integer> TICK_SECONDS = List.of(1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200);
    private static final int LONGEST_TICK_SECONDS = 3600;

    private DrillCharts() {}

    /** One horizontal bar that splits the recovery time into its phases. */
    record RecoveryChart(
            @JsonProperty("total") String total,
            @JsonProperty("explanation") String explanation,
            @JsonProperty("full_replication") String fullReplication,
            @JsonProperty("segments") List<Segment> segments,
            @JsonProperty("ticks") List<Tick> ticks) {}

    /** A phase of the recovery. */
    record Segment(
            @JsonProperty("name") String name,
            @JsonProperty("seconds") String seconds,
            @JsonProperty("x") String x,
            @JsonProperty("width") String width,
            @JsonProperty("css_class") String cssClass) {}

    /** A label on the time axis. */
    record Tick(
            @JsonProperty("x") String x,
            @JsonProperty("label") String label) {}

    /**
     * The acks and failures of one stream, with a bar for each second.
     *
     * @param scale the count that a bar of full height stands for
     */
    record StreamChart(
            @JsonProperty("name") String name,
            @JsonProperty("acked") long acked,
            @JsonProperty("outage") String outage,
            @JsonProperty("scale") int scale,
            @JsonProperty("acks_path") String acksPath,
            @JsonProperty("failures_path") String failuresPath,
            @JsonProperty("outage_left") String outageLeft,
            @JsonProperty("outage_width") String outageWidth,
            @JsonProperty("lines") List<MilestoneLine> lines,
            @JsonProperty("ticks") List<Tick> ticks) {}

    /** A numbered vertical line at a milestone. */
    record MilestoneLine(
            @JsonProperty("x") String x,
            @JsonProperty("label_centre") String labelCentre,
            @JsonProperty("number") int number,
            @JsonProperty("kill") boolean kill) {}

    static RecoveryChart recoveryChart(Rto rto) {
        var phases = new LinkedHashMap<String, Long>();
        phases.put("Failure detection", rto.detection());
        phases.put("Planning", rto.planning());
        phases.put("Meta leader election", rto.metaElection());
        phases.put("Stream recovery", rto.streamRecovery());
        double pixelsPerNano = (double) CHART_WIDTH / Math.max(1, rto.total());
        var segments = new ArrayList<Segment>();
        long start = 0;
        for (Map.Entry<String, Long> phase : phases.entrySet()) {
            long nanos = phase.getValue();
            segments.add(new Segment(
                    phase.getKey(),
                    Messages.formatSeconds(nanos),
                    pixels(start * pixelsPerNano),
                    pixels(nanos * pixelsPerNano),
                    "part" + segments.size()));
            start += nanos;
        }
        return new RecoveryChart(
                DrillText.formatRto(rto),
                DrillText.explainRto(rto),
                Messages.formatSeconds(rto.fullReplication()),
                segments,
                ticks(0, rto.total() / 1e9, 0));
    }

    /** The time axis of a stream's chart is zero where the disruption began. */
    static StreamChart streamChart(String account, StreamTimeline stream, List<Milestone> milestones) {
        int seconds = stream.acksPerSecond().size();
        double pixelsPerSecond = (double) (CHART_WIDTH - CHART_LEFT) / Math.max(1, seconds);
        int scale = chooseScale(stream.acksPerSecond());
        double disruptionSecond = Milestone.disruptionTime(milestones).orElse(0L) / 1e9;
        return new StreamChart(
                Messages.escapeControls(StreamPath.of(account, stream.name())),
                stream.acked(),
                DrillText.describeOutage(stream),
                scale,
                barsPath(stream.acksPerSecond(), pixelsPerSecond, scale),
                barsPath(stream.failuresPerSecond(), pixelsPerSecond, scale),
                pixels(CHART_LEFT + stream.longestOutage().from() / 1e9 * pixelsPerSecond),
                pixels(Math.max(0.5, stream.longestOutage().nanos() / 1e9 * pixelsPerSecond)),
                milestoneLines(milestones, pixelsPerSecond),
                ticks(-disruptionSecond, seconds - disruptionSecond, CHART_LEFT));
    }

    /** Labels round numbers of seconds on an axis that runs from {@code left} to the right edge of the chart. */
    private static List<Tick> ticks(double fromSecond, double toSecond, double left) {
        double span = toSecond - fromSecond;
        int interval = TICK_SECONDS.stream()
                .filter(candidate -> span / candidate <= MAX_TICK_INTERVALS)
                .findFirst()
                .orElse(LONGEST_TICK_SECONDS);
        var ticks = new ArrayList<Tick>();
        for (int second = (int) Math.ceil(fromSecond / interval) * interval; second <= toSecond; second += interval) {
            double position = left + (second - fromSecond) / Math.max(1e-9, span) * (CHART_WIDTH - left);
            if (position >= left && position <= CHART_WIDTH - TICK_RIGHT_MARGIN) {
                ticks.add(new Tick(pixels(position), second == 0 ? "0 s" : Integer.toString(second)));
            }
        }
        return ticks;
    }

    /**
     * Chooses a round scale of about 1.5 times the median at most. Clients catch up so fast after an outage that those
     * bars would dwarf the others.
     */
    private static int chooseScale(List<Integer> acksPerSecond) {
        List<Integer> sorted =
                acksPerSecond.stream().filter(count -> count > 0).sorted().toList();
        if (sorted.isEmpty()) {
            return 1;
        }
        int median = sorted.get(sorted.size() / 2);
        int scale = Math.min(sorted.get(sorted.size() - 1), 3 * median / 2);
        int unit = (int) Math.pow(10, Math.floor(Math.log10(scale)));
        return (scale + unit - 1) / unit * unit;
    }

    /** Draws all bars as one SVG path. Bars above the scale are clipped. */
    private static String barsPath(List<Integer> countsPerSecond, double pixelsPerSecond, int scale) {
        double width = Math.max(0.5, pixelsPerSecond * 0.85);
        var path = new StringBuilder();
        for (int second = 0; second < countsPerSecond.size(); second++) {
            int count = countsPerSecond.get(second);
            if (count > 0) {
                double left = CHART_LEFT + second * pixelsPerSecond;
                double height = (double) (CHART_BASELINE - CHART_TOP) * Math.min(count, scale) / scale;
                path.append(String.format(
                        Locale.ROOT, "M%.1f %dv-%.1fh%.1fv%.1fz", left, CHART_BASELINE, height, width, height));
            }
        }
        return path.toString();
    }

    private static List<MilestoneLine> milestoneLines(List<Milestone> milestones, double pixelsPerSecond) {
        double[] positions = milestones.stream()
                .mapToDouble(milestone -> CHART_LEFT + Math.max(0, milestone.at() / 1e9 * pixelsPerSecond))
                .toArray();
        double[] labels = spreadLabels(positions);
        var lines = new ArrayList<MilestoneLine>();
        for (int i = 0; i < positions.length; i++) {
            boolean kill = milestones.get(i).kind() == Milestone.Kind.KILLED;
            lines.add(new MilestoneLine(pixels(positions[i]), pixels(labels[i]), i + 1, kill));
        }
        return lines;
    }

    /** Pushes labels to the right until they do not overlap, and then back to the left until they are in the chart. */
    private static double[] spreadLabels(double[] positions) {
        double[] labels = positions.clone();
        for (int i = 1; i < labels.length; i++) {
            labels[i] = Math.max(labels[i], labels[i - 1] + MIN_LABEL_DISTANCE);
        }
        double limit = CHART_WIDTH - MIN_LABEL_DISTANCE / 2.0;
        for (int i = labels.length - 1; i >= 0; i--) {
            labels[i] = Math.min(labels[i], limit);
            limit = labels[i] - MIN_LABEL_DISTANCE;
        }
        return labels;
    }

    private static String pixels(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
