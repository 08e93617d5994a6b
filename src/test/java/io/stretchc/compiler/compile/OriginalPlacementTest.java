package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OriginalPlacementTest {
    private static final String STREAM =
            "{\"metadata\":{\"_nats.level\":\"0\",\"team\":\"a=b\"},\"name\":\"s\",\"placement\":{\"tags\":[\"ha:1\"]}}";

    @Test
    void aStreamKnowsWhereItWasUntilItIsThereAgain() {
        String away = StreamRequest.placed(STREAM, List.of("dc:2"), true);
        String further = StreamRequest.placed(away, List.of("dc:3"), true);

        assertThat(StreamHome.of(STREAM)).isEmpty();
        assertThat(StreamHome.of(away)).contains(List.of("ha:1"));
        assertThat(StreamHome.of(further)).contains(List.of("ha:1"));
        assertThat(StreamRequest.placed(further, List.of("HA:1"), true))
                .isEqualTo("{\"name\":\"s\",\"placement\":{\"tags\":[\"HA:1\"]},\"metadata\":{\"team\":\"a=b\"}}");
    }

    @Test
    void aStreamThatWasAnywhereGoesBackToThere() {
        String away = StreamRequest.placed("{\"name\":\"s\"}", List.of("dc:2"), true);

        assertThat(StreamHome.of(away)).contains(List.of());
        assertThat(StreamRequest.placed(away, List.of(), true)).isEqualTo("{\"name\":\"s\"}");
    }

    /** Somebody placed the stream since, by `nats stream edit --tag`. */
    @Test
    void anotherPlacementEndsTheNote() {
        String away = StreamRequest.placed(STREAM, List.of("dc:2"), true);
        String edited = StreamRequest.placed(away, List.of("dc:3"), false);

        assertThat(StreamHome.of(edited)).isEmpty();
        assertThat(StreamHome.metadata(edited, List.of("dc:4"), 0))
                .isEqualTo(Map.of("team", "a=b", "stretchc.former_tags", "dc:3", "stretchc.given_tags", "dc:4"));
    }

    @Test
    void aStreamKnowsHowManyReplicasItHadUntilItHasThemAgain() {
        String two = StreamRequest.scaled("{\"name\":\"s\",\"num_replicas\":3}", 2, true);
        String one = StreamRequest.scaled(two, 1, true);
        String byHand = StreamRequest.scaled(one, 2, false);

        assertThat(StreamHome.replicas(two)).contains(3);
        assertThat(StreamHome.replicas(one)).contains(3);
        assertThat(StreamHome.replicas(byHand)).isEmpty();
        assertThat(StreamRequest.scaled(one, 3, true)).isEqualTo("{\"name\":\"s\",\"num_replicas\":3}");
    }

    @Test
    void aMoveKeepsTheNoteAboutReplicas() {
        String two = StreamRequest.scaled("{\"name\":\"s\",\"num_replicas\":3}", 2, true);
        String away = StreamRequest.placed(two, List.of("dc:2"), true);

        assertThat(StreamHome.replicas(away)).contains(3);
        assertThat(StreamHome.of(StreamRequest.scaled(away, 1, true))).contains(List.of());
    }
}
