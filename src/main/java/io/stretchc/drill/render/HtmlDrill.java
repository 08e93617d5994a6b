package io.stretchc.drill.render;

import static io.stretchc.platform.json.JsonResult.all;
import static io.stretchc.platform.json.JsonResult.fields;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.drill.report.AppliedPlan;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.Milestone;
import io.stretchc.drill.report.Rpo;
import io.stretchc.drill.report.Rto;
import io.stretchc.drill.report.Stage;
import io.stretchc.lab.ledger.StreamTimeline;
import io.stretchc.language.diag.Messages;
import io.stretchc.render.HtmlTemplate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders a drill as one HTML file: how long clients waited and for what, what was lost, and how to repeat it. */
public final class HtmlDrill {
    private static final int CHART_WIDTH = 680;
    private static final int CHART_LEFT = 48;
    private static final int CHART_TOP = 24;
    private static final int CHART_BASELINE = 96;

    /** The least distance of two numbers. */
    private static final int MIN_LABEL_DISTANCE = 24;

    /** The seconds between two numbers below a chart. */
    private static final List<Integer> TICK_INTERVALS = List.of(1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200);

    private HtmlDrill() {}

    /** The drill as a page. */
    public static String render(DrillReport r, HtmlTemplate template) {
        Comparator<StreamTimeline> longest =
                Comparator.comparing(s -> -s.longestOutage().nanos());
        return template.render(fields(
                "headline", "Drill: " + r.scenario() + " " + Messages.shown(r.subtitle()),
                "cluster", Messages.shown(r.cluster()),
                "version", r.version(),
                "technique", r.technique().isEmpty() ? "none" : r.technique(),
                "began", r.startedAt().replaceFirst("\\.\\d+Z$", "Z"),
                "rate", r.rate(),
                "kills", r.killApply(),
                "outcome", r.outcome().title(),
                "badge", r.outcome().good() ? "safe" : "failed",
                "faults", all(r.failures(), Messages::shown),
                "lost", r.rpo() == null ? "?" : String.valueOf(r.rpo().lost()),
                "lost_what", lost(r.rpo()),
                "reading", r.planReadingMinutes(),
                "rto", r.rto() == null ? List.of() : List.of(rto(r.rto())),
                "marks", marks(r.marks()),
                "loss", r.rto() != null,
                "streams", all(r.streams().stream().sorted(longest).toList(), s -> stream(s, r.marks())),
                "applied", all(r.appliedPlans(), HtmlDrill::applied),
                "stages", all(r.stages(), HtmlDrill::stage)));
    }

    private static String lost(@Nullable Rpo rpo) {
        if (rpo == null) {
            return "messages lost: the drill did not get as far as the audit";
        }
        String held = rpo.lostUnexpectedly() == 0
                ? "no survivor had them"
                : "survivors had, or acknowledged, " + rpo.lostUnexpectedly() + " of them";
        return "acknowledged messages lost"
                + (rpo.lost() == 0 ? "" : ", sent within " + format("%.1f s; ", rpo.seconds()) + held);
    }

    private static Map<String, @Nullable Object> rto(Rto rto) {
        var parts = new ArrayList<Object>();
        double wide = (double) CHART_WIDTH / Math.max(1, rto.total());
        var times = new LinkedHashMap<String, Long>();
        times.put("to notice the loss", rto.detection());
        times.put("to make the plan", rto.planning());
        times.put("to elect a meta leader", rto.metaElection());
        times.put("to bring the streams back", rto.streamRecovery());
        long from = 0;
        for (Map.Entry<String, Long> part : times.entrySet()) {
            parts.add(fields(
                    "name", part.getKey(),
                    "seconds", Messages.seconds(part.getValue()),
                    "x", pixels(from * wide),
                    "wide", pixels(part.getValue() * wide),
                    "kind", "part" + parts.size()));
            from += part.getValue();
        }
        return fields(
                "total",
                (rto.allStreamsRecovered() ? "" : "more than ") + Messages.seconds(rto.total()),
                "whole",
                Messages.seconds(rto.fullReplication()),
                "parts",
                parts,
                "ticks",
                ticks(0, rto.total() / 1e9, 0, CHART_WIDTH));
    }

    private static List<Object> marks(List<Milestone> marks) {
        var list = new ArrayList<Object>();
        long zero = Milestone.disruptionTime(marks).orElse(0L);
        for (Milestone m : marks) {
            String after = Messages.seconds(m.at() - zero);
            list.add(fields("number", list.size() + 1, "title", m.kind().title(), "after", after));
        }
        return list;
    }

    /** The bars of a stream, a second each; zero is where the loss or the change began. */
    private static Map<String, @Nullable Object> stream(StreamTimeline s, List<Milestone> marks) {
        double wide = (double) (CHART_WIDTH - CHART_LEFT)
                / Math.max(1, s.acksPerSecond().size());
        int most = most(s.acksPerSecond());
        double zero = Milestone.disruptionTime(marks).orElse(0L) / 1e9;
        return fields(
                "name", Messages.shown(s.name()),
                "acked", s.acked(),
                "outage", DrillText.describeOutage(s),
                "most", most,
                "acks", path(s.acksPerSecond(), wide, most),
                "failures", path(s.failuresPerSecond(), wide, most),
                "gap_x", pixels(CHART_LEFT + s.longestOutage().from() / 1e9 * wide),
                "gap_wide", pixels(Math.max(0.5, s.longestOutage().nanos() / 1e9 * wide)),
                "lines", lines(marks, wide),
                "ticks", ticks(-zero, s.acksPerSecond().size() - zero, CHART_LEFT, CHART_WIDTH));
    }

    /** The seconds below a chart: round numbers, with room for each on a telephone. */
    private static List<Object> ticks(double from, double to, double left, double right) {
        int step = TICK_INTERVALS.stream()
                .filter(n -> (to - from) / n <= 6)
                .findFirst()
                .orElse(3600);
        var list = new ArrayList<Object>();
        for (int at = (int) Math.ceil(from / step) * step; at <= to; at += step) {
            double x = left + (at - from) / Math.max(1e-9, to - from) * (right - left);
            if (x >= left && x <= right - 8) {
                list.add(fields("x", pixels(x), "label", at + (at == 0 ? " s" : "")));
            }
        }
        return list;
    }

    /**
     * The value of a bar of full height, a round number. Clients catch up after an outage so fast that these bars would dwarf
     * the others.
     */
    private static int most(List<Integer> acks) {
        List<Integer> some = acks.stream().filter(n -> n > 0).sorted().toList();
        int most = some.isEmpty() ? 1 : Math.min(some.get(some.size() - 1), 3 * some.get(some.size() / 2) / 2);
        int unit = (int) Math.pow(10, Math.floor(Math.log10(Math.max(1, most))));
        return (most + unit - 1) / unit * unit;
    }

    /** The bars as one path; each starts at the ground. */
    private static String path(List<Integer> counts, double wide, int most) {
        var path = new StringBuilder();
        for (int i = 0; i < counts.size(); i++) {
            if (counts.get(i) > 0) {
                double tall = (double) (CHART_BASELINE - CHART_TOP) * Math.min(counts.get(i), most) / most;
                double across = Math.max(0.5, wide * 0.85);
                path.append(
                        format("M%.1f %dv-%.1fh%.1fv%.1fz", CHART_LEFT + i * wide, CHART_BASELINE, tall, across, tall));
            }
        }
        return path.toString();
    }

    /** The marks and where their numbers stand: beside each other, also for marks at the same time. */
    private static List<Object> lines(List<Milestone> marks, double wide) {
        double[] labels = new double[marks.size()];
        for (int i = 0; i < labels.length; i++) {
            double x = CHART_LEFT + Math.max(0, marks.get(i).at() / 1e9 * wide);
            labels[i] = i == 0 ? x : Math.max(x, labels[i - 1] + MIN_LABEL_DISTANCE);
        }
        for (int i = labels.length - 1; i >= 0; i--) {
            labels[i] = Math.min(
                    labels[i],
                    i == labels.length - 1
                            ? CHART_WIDTH - MIN_LABEL_DISTANCE / 2.0
                            : labels[i + 1] - MIN_LABEL_DISTANCE);
        }
        var list = new ArrayList<Object>();
        for (Milestone m : marks) {
            list.add(fields(
                    "x",
                    pixels(CHART_LEFT + Math.max(0, m.at() / 1e9 * wide)),
                    "label_x",
                    pixels(labels[list.size()]),
                    "number",
                    list.size() + 1,
                    "kill",
                    m.kind() == Milestone.Kind.KILLED));
        }
        return list;
    }

    private static Map<String, @Nullable Object> applied(AppliedPlan a) {
        long added = Math.max(0, a.addedMillis());
        return fields(
                "scenario", a.scenario(),
                "summary", DrillText.describeApply(a),
                "cluster", format("%.2f s", Math.max(0, a.millis() - added) / 1e3),
                "ours", a.addedMillis() < 0 ? "unknown" : format("%.2f s", added / 1e3),
                "steps", all(a.steps(), HtmlDrill::step));
    }

    private static Map<String, @Nullable Object> step(AppliedPlan.StepTime s) {
        // as the output of `apply` says it
        String how = switch (s.completion()) {
            case "called" -> "done";
            case "held" -> "already holds";
            default -> Messages.shown(s.completion());
        };
        return fields("step", Messages.shown(s.step()), "seconds", format("%.2f s", s.millis() / 1e3), "how", how);
    }

    private static Map<String, @Nullable Object> stage(Stage s) {
        return fields(
                "name", s.name(),
                "command", s.command().stream().map(ShownWord::of).collect(Collectors.joining(" ")),
                "exit", s.exitCode(),
                "good", s.asExpected(),
                "seconds", Messages.seconds(s.nanos()),
                "said", s.asExpected() ? List.of() : all(s.output(), Messages::shown));
    }

    private static String pixels(double value) {
        return format("%.1f", value);
    }

    @FormatMethod
    private static String format(@FormatString String text, Object... values) {
        return String.format(Locale.ROOT, text, values);
    }
}
