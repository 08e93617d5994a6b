package io.stretchc.real;

import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.report.ClusterState;
import io.stretchc.platform.json.JsonResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The result of {@code status --format openmetrics}. Unlike the JSON, it names the problems of servers too. */
record StatusMetrics(CommandRun run) {
    boolean hasState(ClusterState state) {
        return sample("cluster_state", "state", JsonResult.word(state)) == 1;
    }

    /** Returns the number of streams or servers that have the problem. */
    int count(ProblemKind problem) {
        String metric = problem.isClusterScoped() ? "servers_in_trouble" : "streams_in_trouble";
        return sample(metric, "trouble", JsonResult.word(problem));
    }

    private int sample(String metric, String label, String value) {
        Matcher sample = Pattern.compile("stretchc_%s\\{.*%s=\"%s\"} (\\d+)".formatted(metric, label, value))
                .matcher(run.out());
        if (!sample.find()) {
            throw new AssertionError("no " + metric + " for " + value + " in " + run);
        }
        return Integer.parseInt(sample.group(1));
    }
}
