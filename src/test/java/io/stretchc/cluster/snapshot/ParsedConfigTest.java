package io.stretchc.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ParsedConfigTest {
    @Test
    void changingReplicasKeepsUnknownFieldsAndLeavesTheOriginalUnchanged() {
        String json = "{\"future\":{\"x\":[1]},\"num_replicas\":3,\"max_age\":9007199254740993}";
        String scaled = json.replace(":3,", ":1,");
        var stream = ParsedStreamConfig.parse(json);

        assertThat(stream.withReplicas(1).toJson()).isEqualTo(scaled);
        assertThat(stream.replicas()).isEqualTo(3);
        assertThat(ParsedConsumerConfig.parse(json).withReplicas(1).toJson()).isEqualTo(scaled);
    }

    @Test
    void mirrorIsExternalOnlyIfItHasAnExternalField() {
        var tagged = ParsedStreamConfig.parse("{\"mirror\":{\"name\":\"A\"},\"placement\":{\"tags\":[\"external\"]}}");
        var external = ParsedStreamConfig.parse("{\"mirror\":{\"external\":{\"api\":\"X\"},\"name\":\"A\"}}");

        assertThat(tagged.mirror().orElseThrow().isExternal()).isFalse();
        assertThat(external.mirror().orElseThrow().isExternal()).isTrue();
    }

    @Test
    void metadataKeysAreNotMistakenForSettings() {
        String json =
                "{\"metadata\":{\"discard\":\"new\",\"filter_subject\":\"a\",\"max_msgs\":\"5\"},\"max_msgs\":-1}";

        assertThat(ParsedStreamConfig.parse(json).discardsNew()).isFalse();
        assertThat(ParsedStreamConfig.parse(json).maxMessages()).isZero();
        assertThat(ParsedConsumerConfig.parse(json).isFiltered()).isFalse();
    }
}
