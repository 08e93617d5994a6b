package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Overwrites a key, and reads it back in each way that client libraries have. It may get no answer, but never an earlier one. */
final class CheckedBucketReader implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Connection connection;
    private final String stream;
    private final String key;
    private final String oldKey;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final List<String> outdated = new CopyOnWriteArrayList<>();
    private final AtomicInteger answers = new AtomicInteger();
    private long revision;

    CheckedBucketReader(Connection connection, String bucket, String existingKey) {
        this.connection = connection;
        stream = "KV_" + bucket;
        key = "$KV." + bucket + ".counter";
        oldKey = "$KV." + bucket + "." + existingKey;
        var unused = thread.scheduleWithFixedDelay(this::writeAndRead, 0, 20, TimeUnit.MILLISECONDS);
    }

    private void writeAndRead() {
        revision = Math.max(revision, parse(request(key, "value")).path("seq").asLong());
        if (revision == 0) {
            return;
        }
        check("get", "STREAM.MSG.GET." + stream, "{\"last_by_subj\":\"" + key + "\"}", "/message/seq");
        check("info", "STREAM.INFO." + stream, "", "/state/last_seq");
        // A follower answers direct gets, and may lack the newest revision, so they ask for an old key.
        Message direct = request("$JS.API.DIRECT.GET." + stream + "." + oldKey, "");
        if (direct != null && direct.isStatusMessage()) {
            outdated.add("direct get: " + direct.getStatus());
        }
    }

    private void check(String way, String endpoint, String body, String sequence) {
        JsonNode response = parse(request("$JS.API." + endpoint, body));
        boolean isUnavailable =
                response.isMissingNode() || response.at("/error/code").asInt() == 503;
        if (!isUnavailable && response.at(sequence).asLong() < revision) {
            outdated.add(way + ": " + response + " after " + revision);
        }
        answers.addAndGet(isUnavailable ? 0 : 1);
    }

    private @Nullable Message request(String subject, String body) {
        try {
            return connection.request(subject, body.getBytes(UTF_8), TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private static JsonNode parse(@Nullable Message reply) {
        return JsonText.parseOrMissing(
                reply == null || reply.getData() == null ? "" : new String(reply.getData(), UTF_8));
    }

    /** Waits until the bucket answers again, and asserts that no answer was outdated. */
    void assertNothingOutdated() {
        int before = answers.get();
        await().until(() -> answers.get() > before + 10);
        assertThat(outdated).isEmpty();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
