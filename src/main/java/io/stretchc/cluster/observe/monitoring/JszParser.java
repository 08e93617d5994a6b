package io.stretchc.cluster.observe.monitoring;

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
public record JszParser(JsonParser parser, ServerName server, Consumer<StreamReport> streams) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Passes each stream to the consumer, and returns the rest of the reply. */
    public static JsonNode parse(Reader text, ServerName server, Consumer<StreamReport> streams) throws IOException {
        try (JsonParser in = JSON.createParser(text)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("not an object");
            }
            return new JszParser(in, server, streams).readValue();
        }
    }

    /** Returns the account names on one page of a reply. */
    static List<String> accountNames(JsonNode reply) {
        JsonNode accounts = reply.path("data").path("account_details");
        return accounts.valueStream().map(JszParser::accountName).toList();
    }

    private static String accountName(JsonNode account) {
        return account.path("id").asText(account.path("name").asText());
    }

    private JsonNode readValue() throws IOException {
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            ArrayNode list = JSON.createArrayNode();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                list.add(readValue());
            }
            return list;
        }
        return parser.currentToken() == JsonToken.START_OBJECT ? readObject() : parser.readValueAsTree();
    }

    /** Reads an object. Streams that precede the id of their account are buffered until it is known. */
    private ObjectNode readObject() throws IOException {
        ObjectNode object = JSON.createObjectNode();
        var pendingStreams = new ArrayList<JsonNode>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String key = parser.currentName();
            if (parser.nextToken() != JsonToken.START_ARRAY || !key.equals("stream_detail")) {
                object.set(key, readValue());
                continue;
            }
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                pendingStreams.add(parser.readValueAsTree());
                if (object.has("id")) {
                    emitStreams(object, pendingStreams);
                }
            }
        }
        emitStreams(object, pendingStreams);
        return object;
    }

    private void emitStreams(JsonNode account, List<JsonNode> pendingStreams) {
        pendingStreams.forEach(s -> streams.accept(StreamDetailParser.parse(server, accountName(account), s)));
        pendingStreams.clear();
    }
}
