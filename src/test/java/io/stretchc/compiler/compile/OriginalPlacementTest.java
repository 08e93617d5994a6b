package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OriginalPlacementTest {
    private static final String STREAM =
            "{\"metadata\":{\"_nats.level\":\"0\",\"team\":\"a=b\"},\"name\":\"s\",\"placement\":{\"tags\":[\"ha:1\"]}}";

    @Test
    void originalPlacementIsRecordedUntilTheStreamMovesBack() {
        String moved = moveByPlan(STREAM, List.of("dc:2"));
        String movedAgain = moveByPlan(moved, List.of("dc:3"));

        assertThat(OriginalPlacement.originalTags(STREAM)).isEmpty();
        assertThat(OriginalPlacement.originalTags(moved)).contains(List.of("ha:1"));
        assertThat(OriginalPlacement.originalTags(movedAgain)).contains(List.of("ha:1"));
        assertThat(moveByPlan(movedAgain, List.of("HA:1")))
                .isEqualTo("{\"name\":\"s\",\"placement\":{\"tags\":[\"HA:1\"]},\"metadata\":{\"team\":\"a=b\"}}");
    }

    @Test
    void absentPlacementIsRecordedAsAnEmptyTagList() {
        String moved = moveByPlan("{\"name\":\"s\"}", List.of("dc:2"));

        assertThat(OriginalPlacement.originalTags(moved)).contains(List.of());
        assertThat(moveByPlan(moved, List.of())).isEqualTo("{\"name\":\"s\"}");
    }

    /** An operator may change the placement with {@code nats stream edit --tag}. */
    @Test
    void manualPlacementChangeVoidsTheRecordedOriginal() {
        String moved = moveByPlan(STREAM, List.of("dc:2"));
        String edited = moveManually(moved, List.of("dc:3"));

        assertThat(OriginalPlacement.originalTags(edited)).isEmpty();
        assertThat(OriginalPlacement.metadataAfterChange(edited, List.of("dc:4"), 0))
                .isEqualTo(Map.of("team", "a=b", "stretchc.former_tags", "dc:3", "stretchc.given_tags", "dc:4"));
    }

    @Test
    void originalReplicaCountIsRecordedUntilTheStreamIsScaledBack() {
        String two = scaleByPlan("{\"name\":\"s\",\"num_replicas\":3}", 2);
        String one = scaleByPlan(two, 1);
        String scaledManually = scaleManually(one, 2);

        assertThat(OriginalPlacement.originalReplicas(two)).contains(3);
        assertThat(OriginalPlacement.originalReplicas(one)).contains(3);
        assertThat(OriginalPlacement.originalReplicas(scaledManually)).isEmpty();
        assertThat(scaleByPlan(one, 3)).isEqualTo("{\"name\":\"s\",\"num_replicas\":3}");
    }

    @Test
    void movingAndScalingKeepEachOthersRecord() {
        String two = scaleByPlan("{\"name\":\"s\",\"num_replicas\":3}", 2);
        String moved = moveByPlan(two, List.of("dc:2"));

        assertThat(OriginalPlacement.originalReplicas(moved)).contains(3);
        assertThat(OriginalPlacement.originalTags(scaleByPlan(moved, 1))).contains(List.of());
    }

    private static String moveByPlan(String config, List<String> tags) {
        return StreamRequest.withPlacement(config, tags, /* recordOriginal= */ true);
    }

    private static String moveManually(String config, List<String> tags) {
        return StreamRequest.withPlacement(config, tags, /* recordOriginal= */ false);
    }

    private static String scaleByPlan(String config, int replicas) {
        return StreamRequest.withReplicas(config, replicas, /* recordOriginal= */ true);
    }

    private static String scaleManually(String config, int replicas) {
        return StreamRequest.withReplicas(config, replicas, /* recordOriginal= */ false);
    }
}
