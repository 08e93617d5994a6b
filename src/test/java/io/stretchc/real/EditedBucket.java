package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.JetStreamApiException;
import io.nats.client.KeyValue;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.StorageType;
import java.io.IOException;
import java.util.List;

/** A bucket that an edit moves from memory to files, while a {@link CheckedBucketReader} uses it. */
record EditedBucket(ApiClient client, List<JsonNode> history, CheckedBucketReader reader)
        implements OnePlanApplications.Use {
    private static final String NAME = "STATE";
    private static final int HISTORY = 3;

    static String declare(String storage) {
        return "{ kv: %s, account: APP, replicas: 3, history: %s, storage: %s }".formatted(NAME, HISTORY, storage);
    }

    static EditedBucket start(OnePlanCluster cluster) throws IOException, JetStreamApiException {
        ApiClient client = cluster.clientOf("APP");
        client.connection()
                .keyValueManagement()
                .create(KeyValueConfiguration.builder(NAME)
                        .storageType(StorageType.Memory)
                        .replicas(3)
                        .maxHistoryPerKey(HISTORY)
                        .build());
        KeyValue bucket = client.connection().keyValue(NAME);
        bucket.put("constant", "value");
        for (int number = 0; number < 20; number++) {
            bucket.put("key" + number % 4, "value" + number);
        }
        bucket.delete("key1");
        bucket.purge("key2");
        return new EditedBucket(
                client, client.messages("KV_" + NAME), new CheckedBucketReader(client.connection(), NAME, "constant"));
    }

    @Override
    public void awaitTraffic() {
        reader.assertNothingOutdated();
    }

    @Override
    public void assertKept() {
        reader.close();
        assertThat(client.succeed("STREAM.INFO.KV_" + NAME, "")
                        .at("/config/storage")
                        .asText())
                .isEqualTo("file");
        assertThat(client.messages("KV_" + NAME))
                .filteredOn(message -> !message.path("subject").asText().endsWith(".counter"))
                .isEqualTo(history);
    }

    @Override
    public void close() {
        reader.close();
    }
}
