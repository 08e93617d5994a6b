package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.nats.client.impl.Headers;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A client that speaks the JetStream API itself, so that it sees every field and every status. */
record ApiClient(TestClient client) implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    Connection connection() {
        return client.connection();
    }

    /** Returns the response, which may be an error. */
    JsonNode request(String endpoint, String body) {
        return send("$JS.API." + endpoint, body);
    }

    @CanIgnoreReturnValue
    JsonNode succeed(String endpoint, String body) {
        return requireSuccess(endpoint, request(endpoint, body));
    }

    /**
     * Publishes a message, and returns the response.
     *
     * @param headers names and values in turn
     */
    JsonNode send(String subject, String payload, String... headers) {
        Message response = connection()
                .requestWithTimeout(subject, headersOf(headers), payload.getBytes(UTF_8), TIMEOUT)
                .join();
        return JsonText.parseOrMissing(new String(response.getData(), UTF_8));
    }

    /** Publishes a message, and returns its sequence. */
    @CanIgnoreReturnValue
    long store(String subject, String payload, String... headers) {
        return requireSuccess(subject, send(subject, payload, headers))
                .path("seq")
                .asLong();
    }

    static Headers headersOf(String... namesAndValues) {
        var headers = new Headers();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            headers.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return headers;
    }

    private static JsonNode requireSuccess(String subject, JsonNode response) {
        assertThat(response.has("error")).as("%s: %s", subject, response).isFalse();
        return response;
    }

    JsonNode state(String stream) {
        return succeed("STREAM.INFO." + stream, "").path("state");
    }

    JsonNode consumer(String stream, String name) {
        return succeed("CONSUMER.INFO." + stream + "." + name, "");
    }

    @CanIgnoreReturnValue
    JsonNode createConsumer(String stream, String name, String config, String action) {
        return request(
                "CONSUMER.CREATE." + stream + "." + name,
                "{\"stream_name\":\"%s\",\"config\":%s,\"action\":\"%s\"}".formatted(stream, config, action));
    }

    /** Returns the stored messages, with their sequences, subjects, times, headers and payloads. */
    List<JsonNode> messages(String stream) {
        var messages = new ArrayList<JsonNode>();
        long next = 1;
        while (true) {
            JsonNode response = request("STREAM.MSG.GET." + stream, "{\"seq\":" + next + ",\"next_by_subj\":\">\"}");
            if (response.path("error").path("err_code").asInt() == ErrorCode.NO_MESSAGE_FOUND.number()) {
                return messages;
            }
            JsonNode message = requireSuccess(stream, response).path("message");
            messages.add(message);
            next = message.path("seq").asLong() + 1;
        }
    }

    List<String> subjects(String stream) {
        return messages(stream).stream()
                .map(message -> message.path("subject").asText())
                .toList();
    }

    /** Sends a pull request, and returns the subscription on which its messages arrive. */
    Subscription pull(String stream, String consumer, String request) {
        Subscription inbox = connection().subscribe(connection().createInbox());
        connection()
                .publish(
                        "$JS.API.CONSUMER.MSG.NEXT." + stream + "." + consumer,
                        inbox.getSubject(),
                        request.getBytes(UTF_8));
        return inbox;
    }

    static Message next(Subscription subscription) throws InterruptedException {
        return Objects.requireNonNull(subscription.nextMessage(TIMEOUT), "nothing has arrived");
    }

    @Override
    public void close() {
        client.close();
    }
}
