package io.stretchc.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the YAML that {@link CanonicalYaml} writes, and no other. That form has no aliases, tags or inner comments, so
 * what a reviewer sees is what is read.
 */
public final class CanonicalYamlReader {
    private static final int MAX_DEPTH = 12;
    private static final int END_OF_FILE = -1;

    /** Groups: the indentation; the key, unless the line is a list element; the value, unless it is nested. */
    private static final Pattern LINE = Pattern.compile("((?:  )*+)(?:-|([a-z_]++):)(?: (.++))?");

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final List<String> lines;
    private int index = -1;

    // The parts of the line at the index.
    private int depth;
    private @Nullable String key;
    private @Nullable String scalar;

    private CanonicalYamlReader(List<String> lines) {
        this.lines = lines;
    }

    /** Reads a document. Comment lines before the first key are skipped. */
    public static ObjectNode read(List<String> lines) throws FormatException {
        var reader = new CanonicalYamlReader(lines);
        while (reader.index + 1 < lines.size() && lines.get(reader.index + 1).startsWith("#")) {
            reader.index++;
        }
        reader.advance();
        ObjectNode document = reader.readMapping(0);
        if (reader.index < lines.size()) {
            throw reader.syntaxError("is not indented correctly");
        }
        return document;
    }

    private void advance() throws FormatException {
        index++;
        if (index >= lines.size()) {
            depth = END_OF_FILE;
            return;
        }
        Matcher line = LINE.matcher(lines.get(index));
        if (!line.matches()) {
            throw syntaxError("has neither a key nor an entry of a list");
        }
        depth = line.end(1) / 2;
        key = line.group(2);
        scalar = line.group(3);
    }

    private ObjectNode readMapping(int mappingDepth) throws FormatException {
        ObjectNode mapping = JSON.createObjectNode();
        while (depth == mappingDepth && key != null) {
            String name = key;
            if (mapping.has(name)) {
                throw syntaxError("repeats a key");
            }
            mapping.set(name, readValue());
        }
        return mapping;
    }

    private ArrayNode readList(int listDepth) throws FormatException {
        ArrayNode list = JSON.createArrayNode();
        while (depth == listDepth && key == null) {
            list.add(readValue());
        }
        return list;
    }

    /** Reads the scalar on the current line, or else the mapping or list that is nested below it. */
    private JsonNode readValue() throws FormatException {
        if (scalar != null) {
            JsonNode value = parseScalar(scalar);
            advance();
            return value;
        }
        int nestedDepth = depth + 1;
        advance();
        if (depth != nestedDepth || depth > MAX_DEPTH) {
            index--;
            throw syntaxError("is empty");
        }
        return key == null ? readList(nestedDepth) : readMapping(nestedDepth);
    }

    private JsonNode parseScalar(String text) throws FormatException {
        boolean isBoolean = text.equals("true") || text.equals("false");
        if (!isBoolean && CanonicalYaml.PLAIN_WORD.matcher(text).matches()) {
            return TextNode.valueOf(text);
        }
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw syntaxError("has a value that is not written as stretchc does");
        }
    }

    private FormatException syntaxError(String problem) {
        return new FormatException("line " + (index + 1) + " " + problem);
    }
}
