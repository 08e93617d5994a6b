package io.stretchc.render.status;

import io.stretchc.cluster.status.report.ServerStatus;
import io.stretchc.render.TextLines;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of some gauges. The samples of a gauge follow its one header, whichever clusters they are about. */
final class Exposition {
    private static final int NANOSECOND_DIGITS = 9;

    private final Map<String, TextLines> families = new LinkedHashMap<>();

    record Label(String name, String value) {
        String render() {
            return name + "=\""
                    + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
        }
    }

    /** A gauge, for the samples about one cluster. */
    record Gauge(String name, String cluster, TextLines text) {
        /** Adds a sample with the label of the cluster and the given ones. */
        void addSample(Object value, Label... labels) {
            String allLabels = Stream.concat(Stream.of(new Label("cluster", cluster)), Stream.of(labels))
                    .map(Label::render)
                    .collect(Collectors.joining(","));
            text.add(name + "{" + allLabels + "} " + value + "\n");
        }

        void addServerSamples(List<ServerStatus> servers, ToLongFunction<ServerStatus> value) {
            for (ServerStatus server : servers) {
                String site = server.site() == null ? "" : server.site().text();
                addSample(
                        value.applyAsLong(server),
                        new Label("site", site),
                        new Label("server", server.name().text()));
            }
        }
    }

    /** Returns a gauge, and writes its header if it is new. One whose name ends in {@code _seconds} declares that unit. */
    Gauge gauge(String cluster, String shortName, String help) {
        String name = "stretchc_" + shortName;
        return new Gauge(name, cluster, families.computeIfAbsent(name, unused -> header(name, help)));
    }

    private static TextLines header(String name, String help) {
        TextLines text = new TextLines().addLine("# HELP %s %s", name, help).addLine("# TYPE %s gauge", name);
        return name.endsWith("_seconds") ? text.addLine("# UNIT %s seconds", name) : text;
    }

    String render() {
        return families.values().stream().map(TextLines::toString).collect(Collectors.joining()) + "# EOF\n";
    }

    static String formatSeconds(Duration time) {
        return BigDecimal.valueOf(time.toNanos(), NANOSECOND_DIGITS)
                .stripTrailingZeros()
                .toPlainString();
    }

    static long oneIf(boolean condition) {
        return condition ? 1 : 0;
    }
}
