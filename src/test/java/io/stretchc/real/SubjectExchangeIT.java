package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Step;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One plan exchanges the subjects of streams. */
final class SubjectExchangeIT {
    private static final int FIRST_PORT = 30_600;
    private static final String STREAMS = """
            streams:
              - { name: A, account: APP, replicas: 3, subjects: [%s] }
              - { name: B, account: APP, replicas: 3, subjects: [%s] }
            accounts:""";

    @Test
    void streamsKeepTheirMessagesAndAPausedRunResumes(@TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, "2.15.4", FIRST_PORT)) {
            String before = STREAMS.formatted("a", "'b.*'");
            cluster.change(Map.of("accounts:", before));
            cluster.planAndApply();
            assertStored(cluster, "a", "A", 1);
            assertStored(cluster, "b.kept", "B", 1);

            cluster.change(Map.of(before, STREAMS.formatted("b.moved", "a, b.kept")));
            Plan plan = cluster.plan();
            List<Step> edits = plan.steps().stream()
                    .filter(step -> !step.action().settingChanges().isEmpty())
                    .toList();
            assertThat(edits).hasSize(4);
            cluster.tryApply("--pause-after", edits.get(1).id().text());
            assertStored(cluster, "b.kept", "B", 2);
            assertThat(cluster.request("a", "text").has("seq")).isFalse();
            cluster.apply();

            assertStored(cluster, "b.moved", "A", 2);
            assertStored(cluster, "a", "B", 3);
            cluster.assertNoChanges();
        }
    }

    private static void assertStored(EditedCluster cluster, String subject, String stream, int sequence) {
        var reply = cluster.request(subject, "text");
        assertThat(reply.path("stream").asText()).isEqualTo(stream);
        assertThat(reply.path("seq").asInt()).isEqualTo(sequence);
    }
}
