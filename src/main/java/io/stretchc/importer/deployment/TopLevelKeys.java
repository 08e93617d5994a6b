package io.stretchc.importer.deployment;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.stretchc.compiler.conf.InputLimit;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/** Reads the top-level keys of a JSON or YAML document that may be damaged, cut short or very large. */
public final class TopLevelKeys {
    private static final int MAX_YAML_DEPTH = 100;

    private final Set<String> keys = new HashSet<>();
    private final Predicate<Set<String>> areEnough;

    private TopLevelKeys(Predicate<Set<String>> areEnough) {
        this.areEnough = areEnough;
    }

    /** Returns the keys before the first syntax error, and stops as soon as they are enough. */
    public static Set<String> read(String text, Predicate<Set<String>> areEnough) {
        var reader = new TopLevelKeys(areEnough);
        // SnakeYAML needs quadratic time for a long token.
        if (!reader.tryReadJson(text)
                && text.lines().allMatch(line -> line.length() <= InputLimit.LINE_LENGTH.maximum())) {
            reader.readYaml(text);
        }
        return reader.keys;
    }

    private boolean tryReadJson(String text) {
        try (JsonParser parser = new JsonFactory().createParser(text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return false;
            }
            while (!areEnough.test(keys) && parser.nextToken() == JsonToken.FIELD_NAME) {
                keys.add(parser.currentName());
                parser.nextToken();
                parser.skipChildren();
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void readYaml(String text) {
        var options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        Parser parser = new ParserImpl(new StreamReader(text), options);
        try {
            while (!parser.checkEvent(Event.ID.StreamEnd) && !(parser.peekEvent() instanceof NodeEvent)) {
                parser.getEvent();
            }
            if (!parser.getEvent().is(Event.ID.MappingStart)) {
                return;
            }
            while (parser.getEvent() instanceof ScalarEvent key) {
                keys.add(key.getValue());
                if (areEnough.test(keys) || !trySkipValue(parser)) {
                    return;
                }
            }
        } catch (YAMLException | NumberFormatException e) {
            // The reader for the kind of the file reports the error.
        }
    }

    private static boolean trySkipValue(Parser parser) {
        int depth = 0;
        do {
            Event event = parser.getEvent();
            if (event instanceof CollectionStartEvent) {
                depth++;
            } else if (event instanceof CollectionEndEvent) {
                depth--;
            }
        } while (depth > 0 && depth <= MAX_YAML_DEPTH);
        return depth == 0;
    }
}
