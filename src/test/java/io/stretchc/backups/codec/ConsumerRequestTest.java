package io.stretchc.backups.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.backups.manifest.BackupManifest.Consumer;
import io.stretchc.backups.manifest.BackupManifest.Position;
import io.stretchc.platform.json.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsumerRequestTest {
    private static final BackupFile STREAM = BackupFile.read("""
            {"config":{"name":"S","num_replicas":3,"retention":"limits"},"state":{}}""").orElseThrow();

    @ParameterizedTest
    @CsvSource({
        "all,  3, 9, 2, 7, by_start_sequence, 8",
        "all,  3, 9, 0, 0, all,               0",
        "new,  0, 6, 0, 0, by_start_sequence, 7",
        "new,  2, 8, 0, 0, by_start_sequence, 1",
        "last, 1, 6, 0, 5, by_start_sequence, 6"
    })
    void aRecreatedConsumerSkipsNoUnacknowledgedMessage(
            String policy, int deliveries, int delivered, int acks, int ackFloor, String newPolicy, int start) {
        var consumer = new Consumer(
                "c",
                new Position(deliveries, delivered),
                new Position(acks, ackFloor),
                "{\"durable_name\":\"c\",\"max_deliver\":7,\"deliver_policy\":\"" + policy + "\"}");

        JsonNode config = JsonText.parseOrMissing(ConsumerRequest.create(consumer, STREAM, 3))
                .path("config");

        assertThat(config.path("deliver_policy").asText()).isEqualTo(newPolicy);
        assertThat(config.path("opt_start_seq").asInt()).isEqualTo(start);
        assertThat(config.path("max_deliver").asInt()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({"1, 3, 1", "3, 3, 3", "3, 1, 0", "3, 5, 0", "1, 5, 1"})
    void replicasOfARecreatedConsumerFitTheRestoredStream(int saved, int streamReplicas, int requested) {
        var start = new Position(0, 0);
        var consumer = new Consumer("c", start, start, "{\"num_replicas\":" + saved + "}");

        JsonNode request = JsonText.parseOrMissing(ConsumerRequest.create(consumer, STREAM, streamReplicas));

        assertThat(request.at("/config/num_replicas").asInt()).isEqualTo(requested);
    }

    @Test
    void aConsumerOfAWorkQueueKeepsItsDeliverPolicy() {
        BackupFile queue = BackupFile.read("{\"config\":{\"name\":\"S\",\"retention\":\"workqueue\"},\"state\":{}}")
                .orElseThrow();
        var consumer = new Consumer("c", new Position(3, 9), new Position(2, 7), "{\"deliver_policy\":\"all\"}");

        assertThat(ConsumerRequest.create(consumer, queue, 1))
                .contains("\"all\"")
                .doesNotContain("opt_start_seq");
    }
}
