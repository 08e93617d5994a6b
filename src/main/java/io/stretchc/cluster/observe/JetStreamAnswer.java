package io.stretchc.cluster.observe;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.topology.ServerName;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Parses a JSZ reply. The streams are handed over one by one and not kept: with 10,000 streams, the trees of several
 * replies would take hundreds of megabytes.
 */
record JetStreamAnswer(JsonParser in, ServerName server, Consumer<StreamReport> streams) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Passes each stream to the consumer, and returns the rest of the reply. */
    static JsonNode read(Reader text, ServerName server, Consumer<StreamReport> streams) throws IOException {
        try (JsonParser in = JSON.createParser(text)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("not an object");
            }
            return new JetStreamAnswer(in, server, streams).value();
        }
    }

    /** Returns the account names on one page of a reply. */
    static List<String> accounts(JsonNode answer) {
        JsonNode accounts = answer.path("data").path("account_details");
        return accounts.valueStream().map(JetStreamAnswer::account).toList();
    }

    private static String account(JsonNode account) {
        return account.path("id").asText(account.path("name").asText());
    }

    private JsonNode value() throws IOException {
        if (in.currentToken() == JsonToken.START_ARRAY) {
            ArrayNode list = JSON.createArrayNode();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                list.add(value());
            }
            return list;
        }
        return in.currentToken() == JsonToken.START_OBJECT ? object() : in.readValueAsTree();
    }

    /** Reads an object. Streams that precede the id of their account are buffered until it is known. */
    private ObjectNode object() throws IOException {
        ObjectNode object = JSON.createObjectNode();
        var held = new ArrayList<JsonNode>();
        while (in.nextToken() != JsonToken.END_OBJECT) {
            String key = in.currentName();
            if (in.nextToken() != JsonToken.START_ARRAY || !key.equals("stream_detail")) {
                object.set(key, value());
                continue;
            }
            while (in.nextToken() != JsonToken.END_ARRAY) {
                held.add(in.readValueAsTree());
                if (object.has("id")) {
                    pass(object, held);
                }
            }
        }
        pass(object, held);
        return object;
    }

    private void pass(JsonNode account, List<JsonNode> held) {
        held.forEach(s -> streams.accept(StreamDetailReader.read(server, account(account), s)));
        held.clear();
    }
}
