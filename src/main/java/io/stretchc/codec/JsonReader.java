package io.stretchc.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.json.JsonText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes records of JSON as its parser comes to them, so that a large file is never in memory as a tree. */
public final class JsonReader {
    private final JsonParser in;
    private final ByteArrayOutputStream text = new ByteArrayOutputStream(1024);
    private final JsonGenerator copy;

    /**
     * Equal texts and parts of records are in memory once, in however many records they stand. A part is known by its kind and
     * its values, so that it is made once, too.
     */
    private final Map<Object, Object> known = new HashMap<>();

    public JsonReader(JsonParser in) throws IOException {
        this.in = in;
        copy = JsonText.FACTORY.createGenerator(text).setRootValueSeparator(null);
    }

    /** The rest of the object that the parser is in, ready for {@link Mapping#read}. */
    public Map<String, Object> fields(@Nullable Mapping mapping) throws IOException {
        var fields = new HashMap<String, Object>();
        while (in.nextToken() != JsonToken.END_OBJECT) {
            String key = in.currentName();
            in.nextToken();
            if (fields.put(key, value(form(mapping == null ? null : mapping.places.get(key)), false)) != null) {
                throw twice(key);
            }
        }
        return fields;
    }

    /**
     * Reads an object as a record.
     *
     * @param part whether it is a part of another record, as many equal ones are
     */
    private Object read(Mapping mapping, boolean part) throws IOException {
        var found = new @Nullable Object[mapping.size + 1];
        found[mapping.size] = mapping;
        Mapping.Place next = mapping.order[0]; // a key is nearly always this one, and is then compared, not read
        boolean expected = in.nextFieldName(next.key());
        while (expected || in.currentToken() != JsonToken.END_OBJECT) {
            Mapping.Place place = expected ? next : mapping.places.get(in.currentName());
            in.nextToken();
            Object value = value(form(place), true);
            if (place != null) {
                if (found[place.at()] != null) {
                    throw twice(place.key().getValue());
                }
                found[place.at()] = value;
                next = mapping.order[place.at() + 1];
            }
            expected = in.nextFieldName(next.key());
        }
        var values = new Values(found);
        Object record = part ? known.get(values) : null;
        if (record == null) {
            record = mapping.read(found, 0);
            if (part) {
                known.put(values, record);
            }
        }
        return record;
    }

    /** The values of a part, then its kind. */
    @SuppressWarnings("ArrayRecordComponent") // it compares what is in there
    private record Values(@Nullable Object[] all) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Values values && Arrays.equals(all, values.all);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(all);
        }
    }

    private static @Nullable Form form(Mapping.@Nullable Place place) {
        return place == null ? null : place.form();
    }

    private static FormatException twice(String key) {
        return new FormatException("it has " + Messages.of(key) + " twice in one place");
    }

    private Object value(@Nullable Form form, boolean part) throws IOException {
        return switch (in.currentToken()) {
            case START_OBJECT ->
                form instanceof Form.Nested nested
                        ? read(nested.mapping(), part)
                        : form instanceof Form.Json ? text() : fields(null);
            case START_ARRAY -> {
                Form each = form instanceof Form.Items items ? items.each() : null;
                var list = new ArrayList<Object>();
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    list.add(value(each, part));
                }
                yield list;
            }
            case VALUE_STRING -> {
                Object text = in.getText();
                Object before = known.putIfAbsent(text, text);
                yield before == null ? text : before;
            }
            case VALUE_NUMBER_INT -> in.getNumberValue();
            case VALUE_NUMBER_FLOAT -> in.getDecimalValue();
            case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
            default -> throw new FormatException("it has no value where one is needed");
        };
    }

    private String text() throws IOException {
        text.reset();
        copy.copyCurrentStructureExact(in);
        copy.flush();
        return text.toString(StandardCharsets.UTF_8);
    }
}
