package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.SourceDocument;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Checks all fallback graphs of three placements. A graph is a bit mask of its edges. */
class FallbackRulesPropertyTest {
    private static final int PLACEMENTS = 3;

    @Test
    void fallbackCycleIsReportedIfAndOnlyIfTheGraphHasOne() {
        for (int graph = 0; graph < 1 << (PLACEMENTS * PLACEMENTS); graph++) {
            assertThat(countCycleFindings(graph) > 0).as("%s", yaml(graph)).isEqualTo(hasCycle(graph));
        }
    }

    @Test
    void fallbackToAnUndeclaredPlacementIsNotACycle() {
        String yaml = "placements: [{ name: p0, tags: [a], fallbacks: [p9] }]\n";

        assertThat(countCycleFindings(yaml)).isZero();
    }

    private static boolean hasEdge(int graph, int from, int to) {
        return (graph & (1 << (from * PLACEMENTS + to))) != 0;
    }

    /**
     * Returns whether fallbacks can be followed as many times as there are placements: then one placement appears
     * twice.
     */
    private static boolean hasCycle(int graph) {
        boolean[] hasPath = new boolean[PLACEMENTS];
        Arrays.fill(hasPath, true);
        for (int step = 0; step < PLACEMENTS; step++) {
            boolean[] next = new boolean[PLACEMENTS];
            for (int from = 0; from < PLACEMENTS; from++) {
                for (int to = 0; to < PLACEMENTS; to++) {
                    next[from] |= hasEdge(graph, from, to) && hasPath[to];
                }
            }
            hasPath = next;
        }
        for (boolean startsPath : hasPath) {
            if (startsPath) {
                return true;
            }
        }
        return false;
    }

    private static String yaml(int graph) {
        var yaml = new StringBuilder("placements:\n");
        for (int from = 0; from < PLACEMENTS; from++) {
            yaml.append("  - { name: p").append(from).append(", tags: [a], fallbacks: [");
            for (int to = 0; to < PLACEMENTS; to++) {
                yaml.append(hasEdge(graph, from, to) ? "p" + to + ", " : "");
            }
            yaml.append("] }\n");
        }
        return yaml.toString();
    }

    private static long countCycleFindings(int graph) {
        return countCycleFindings(yaml(graph));
    }

    private static long countCycleFindings(String yaml) {
        SourceDocument document = Topologies.document(yaml);
        ResolvedTopology topology = Topologies.resolve(yaml);
        var diagnostics = new Diagnostics(document);
        new FallbackRules().check(topology, diagnostics);
        return diagnostics.sorted().stream().filter(d -> d.code() == Code.PL109).count();
    }
}
