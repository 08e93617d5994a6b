package io.stretchc.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import java.io.IOException;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Writes and reads a field whose stored form differs from the one that Jackson would choose. */
public sealed interface FieldCodec {
    void write(@Nullable Object value, JsonGenerator out, SerializerProvider provider) throws IOException;

    @Nullable
    Object read(JsonParser in, DeserializationContext context) throws IOException;

    default JsonSerializer<Object> serializer() {
        return new JsonSerializer<>() {
            @Override
            public void serialize(@Nullable Object value, JsonGenerator out, SerializerProvider provider)
                    throws IOException {
                write(value, out, provider);
            }
        };
    }

    default JsonDeserializer<Object> deserializer() {
        return new JsonDeserializer<>() {
            @Override
            public @Nullable Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
                return read(in, context);
            }
        };
    }

    /** A string that holds a JSON object, and is stored as that object with every digit of its numbers. */
    record RawJson() implements FieldCodec {
        private static final JsonFactory JSON = new JsonFactory();

        @Override
        public void write(@Nullable Object value, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeRawValue(String.valueOf(value));
        }

        @Override
        public Object read(JsonParser in, DeserializationContext context) throws IOException {
            if (!in.hasToken(JsonToken.START_OBJECT)) {
                throw MismatchedInputException.from(in, String.class, "not an object");
            }
            var text = new StringWriter();
            try (JsonGenerator copy = JSON.createGenerator(text)) {
                copy.copyCurrentStructureExact(in);
            }
            return text.toString();
        }
    }

    /** A duration that is stored as a whole number of one unit. */
    record WholeTimeUnits(TimeUnit unit) implements FieldCodec {
        @Override
        public void write(@Nullable Object value, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeNumber(unit.convert((Duration) Objects.requireNonNull(value)));
        }

        @Override
        public Object read(JsonParser in, DeserializationContext context) throws IOException {
            return Duration.of(context.readValue(in, long.class), unit.toChronoUnit());
        }
    }

    /** A string that is stored behind a fixed prefix, such as {@code sha256:}. */
    record PrefixedText(String prefix) implements FieldCodec {
        @Override
        public void write(@Nullable Object value, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeString(prefix + value);
        }

        @Override
        public Object read(JsonParser in, DeserializationContext context) throws IOException {
            String text = context.readValue(in, String.class);
            if (!text.startsWith(prefix)) {
                throw MismatchedInputException.from(in, String.class, "no prefix");
            }
            return text.substring(prefix.length());
        }
    }

    /** A nullable value whose key is always written: null is {@code none} for an enum, and an empty text otherwise. */
    record NullPlaceholder(StoredField field) implements FieldCodec {
        public String placeholder() {
            return field.type().isEnum() ? "none" : "";
        }

        @Override
        public void write(@Nullable Object value, JsonGenerator out, SerializerProvider provider) throws IOException {
            provider.defaultSerializeValue(value == null ? placeholder() : value, out);
        }

        @Override
        public @Nullable Object read(JsonParser in, DeserializationContext context) throws IOException {
            if (in.hasToken(JsonToken.VALUE_STRING) && in.getText().equals(placeholder())) {
                return null;
            }
            return context.readValue(in, field.type());
        }
    }
}
