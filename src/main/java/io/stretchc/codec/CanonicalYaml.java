package io.stretchc.codec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.stretchc.platform.text.Messages;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Writes YAML in one fixed form: one key or list element per line, two spaces per level, and strings quoted as in JSON
 * unless they are plain words. Plan ids hash these bytes, so the form must not depend on the version of a YAML library.
 * {@link CanonicalYamlReader} reads exactly this form.
 */
public final class CanonicalYaml {
    /** A string that needs no quotes, unless it is reserved. */
    static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z][A-Za-z0-9_.-]*+");

    /** The words that YAML 1.1 reads as a boolean or as null. */
    private static final List<String> RESERVED_WORDS =
            List.of("true", "false", "null", "yes", "no", "on", "off", "y", "n");

    private static final String INDENT = "  ";

    private final JsonParser tokens;
    private final Writer out;

    private CanonicalYaml(JsonParser tokens, Writer out) {
        this.tokens = tokens;
        this.out = out;
    }

    /** Writes the JSON object that the parser is about to read, as UTF-8, and leaves the stream open. */
    public static void write(JsonParser tokens, OutputStream out) throws IOException {
        var writer = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        tokens.nextToken();
        new CanonicalYaml(tokens, writer).writeMapping("");
        writer.flush();
    }

    private void writeMapping(String indent) throws IOException {
        while (tokens.nextToken() != JsonToken.END_OBJECT) {
            out.append(indent).append(tokens.currentName()).append(':');
            tokens.nextToken();
            writeValue(indent + INDENT);
        }
    }

    private void writeList(String indent) throws IOException {
        out.write(tokens.nextToken() == JsonToken.END_ARRAY ? " []\n" : "\n");
        while (!tokens.hasToken(JsonToken.END_ARRAY)) {
            out.append(indent).append('-');
            writeValue(indent + INDENT);
            tokens.nextToken();
        }
    }

    /** Writes a scalar on the current line, and a mapping or list on the following lines. */
    private void writeValue(String indent) throws IOException {
        switch (tokens.currentToken()) {
            case START_OBJECT -> {
                out.write('\n');
                writeMapping(indent);
            }
            case START_ARRAY -> writeList(indent);
            case VALUE_STRING ->
                out.append(' ').append(quoteIfNeeded(tokens.getText())).append('\n');
            default -> out.append(' ').append(tokens.getText()).append('\n');
        }
    }

    private static String quoteIfNeeded(String text) {
        boolean plain = PLAIN_WORD.matcher(text).matches() && !RESERVED_WORDS.contains(text.toLowerCase(Locale.ROOT));
        return plain ? text : Messages.quoteAsJson(text);
    }
}
