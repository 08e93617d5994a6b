package io.stretchc.render.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.JsonOutput;
import io.stretchc.Topologies;
import io.stretchc.change.diff.ChangeReview;
import io.stretchc.change.diff.Diffs;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.golden.GoldenFile;
import io.stretchc.language.topology.ServerName;
import io.stretchc.render.Screen;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiffRenderingTest {
    /** GitHub refuses longer comments. */
    private static final int MAX_COMMENT_LENGTH = 65_536;

    private static final String CLUSTER_MATCHES = "The cluster matches the topology.";

    @Test
    void jsonDiffMatchesItsSchema() throws IOException {
        String after = Topologies.STRETCH
                .replace("name: us_3,", "name: us_9,")
                .replace("replicas: 3", "replicas: 1")
                .replace("domain: hub", "domain: other")
                .replace("user: app", "user: other");

        assertThat(JsonOutput.errors(
                        "diff", JsonDiff.render(Diffs.of(Topologies.STRETCH, after, null), ChangeReview.NONE)))
                .isEmpty();
        assertThat(JsonOutput.errors("diff", "{\"format\":2}")).isNotEmpty();
    }

    @Test
    void markdownOfALargeDiffFitsOneGithubComment() {
        TopologyDiff diff = Diffs.of(largeTopology("old", 1), largeTopology("new", 2), null);

        assertThat(MarkdownDiff.render(diff, ChangeReview.NONE, DiffBaseline.OTHER_TOPOLOGY, "topology.yaml"))
                .hasSizeLessThan(MAX_COMMENT_LENGTH);
    }

    @Test
    void emptyLiveDiffSaysThatTheClusterMatches() {
        TopologyDiff same = Diffs.of(Topologies.STRETCH, Topologies.STRETCH, null);

        assertThat(TextDiff.render(same, ChangeReview.NONE, DiffBaseline.LIVE_CLUSTER, Screen.FILE))
                .isEqualTo("STRETCH: " + CLUSTER_MATCHES + "\n");
        assertThat(MarkdownDiff.render(same, ChangeReview.NONE, DiffBaseline.LIVE_CLUSTER, "topology.yaml"))
                .endsWith("\n\n" + CLUSTER_MATCHES + "\n");
    }

    @Test
    void liveDiffWithAnUnreachableServerDoesNotClaimAMatch() {
        TopologyDiff diff = Diffs.of(Topologies.STRETCH, Topologies.STRETCH, null)
                .withoutUnreachable(List.of(new ServerName("us_1")));

        String text = TextDiff.render(diff, ChangeReview.NONE, DiffBaseline.LIVE_CLUSTER, Screen.FILE);

        assertThat(text).contains("`us_1`").doesNotContain(CLUSTER_MATCHES);
        new GoldenFile(Path.of("src/test/golden/render/diff-with-unreachable-server.txt")).assertMatches(text);
    }

    /** Returns a topology with many streams and many servers, each with its own settings. */
    private static String largeTopology(String word, int number) {
        var servers = new StringBuilder();
        var streams = new StringBuilder("streams:\n");
        for (int i = 0; i < 60; i++) {
            servers.append("      - { name: many_")
                    .append(i)
                    .append(", host: 10.0.0.")
                    .append(i + 1);
            servers.append(", store_dir: /").append(word.repeat(60)).append(i);
            servers.append(", limits: { max_payload: ")
                    .append(number * 1000 + i)
                    .append(" }, tags: [")
                    .append(word);
            servers.append(i).append("] }\n");
        }
        for (int i = 0; i < 500; i++) {
            streams.append("  - { name: s")
                    .append(i)
                    .append(", account: APP, subjects: [\"s")
                    .append(i)
                    .append('.');
            streams.append(word.repeat(30))
                    .append("\"], replicas: ")
                    .append(number)
                    .append(" }\n");
        }
        return Topologies.STRETCH
                .replace("    arbiters:\n      - { name: us_4", servers + "    arbiters:\n      - { name: us_4")
                .replace("streams:\n", streams);
    }
}
