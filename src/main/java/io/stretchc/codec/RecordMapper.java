package io.stretchc.codec;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.Mappers;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Function;

/**
 * Reads and writes the records of one file format with Jackson. Reading is strict about types and required keys, and
 * ends with {@link RecordValidator}. Unknown keys are ignored, because each format detects edits in its own way.
 */
public final class RecordMapper {
    /** The Jackson view that leaves out volatile fields. */
    private interface StableView {}

    private final ObjectMapper mapper;
    private final RecordValidator validator;
    private final String kindKey;

    /** Creates a mapper that stores the kind of a sealed type under the key {@code kind}. */
    public RecordMapper(KeyPolicy policy) {
        this(policy, "kind");
    }

    public RecordMapper(KeyPolicy policy, String kindKey) {
        this.kindKey = kindKey;
        this.validator = new RecordValidator(policy);
        this.mapper = Mappers.builder()
                .annotationIntrospector(new StoredFieldIntrospector(policy, kindKey))
                .addModule(textDeserializers())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                .withCoercionConfig(
                        LogicalType.Textual,
                        text -> text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                                .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                                .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
                .build();
    }

    /** Parses a JSON object. Its numbers keep all their digits. */
    public ObjectNode parseObject(String json) throws FormatException {
        JsonNode tree;
        try {
            tree = mapper.readTree(json);
        } catch (JsonProcessingException e) {
            throw new FormatException("it is not JSON");
        }
        if (tree instanceof ObjectNode object) {
            return object;
        }
        throw new FormatException("it is not JSON");
    }

    /** Creates a parser for a file that is too large to be held as a tree. */
    public JsonParser createParser(InputStream in) throws IOException {
        return mapper.createParser(in);
    }

    public <T> T read(JsonNode tree, Class<T> type) throws FormatException {
        try (JsonParser parser = mapper.treeAsTokens(tree)) {
            return read(parser, type);
        } catch (FormatException e) {
            throw e;
        } catch (IOException e) {
            throw new FormatException("it contains a value that is out of range");
        }
    }

    /**
     * Reads a record from the object that the parser is at, or in.
     *
     * @throws FormatException if the JSON is well-formed but not such a record
     */
    public <T> T read(JsonParser parser, Class<T> type) throws IOException {
        try {
            T record = mapper.readValue(parser, type);
            validator.validate(record);
            return record;
        } catch (InvalidDefinitionException e) {
            throw new IllegalStateException(type.getName() + " cannot be stored", e);
        } catch (JsonMappingException e) {
            if (e.getCause() instanceof JsonParseException syntaxError) {
                throw syntaxError;
            }
            throw new FormatException(describe(e));
        }
    }

    /** Names the key at fault. Jackson's own message is not used, since it quotes values and Java types. */
    private String describe(JsonMappingException failure) {
        if (failure instanceof ValueInstantiationException
                && failure.getCause() instanceof IllegalArgumentException rejection) {
            return String.valueOf(rejection.getMessage());
        }
        if (failure instanceof InvalidTypeIdException) {
            return "`" + kindKey + "` is not a known word";
        }
        return failure.getPath().stream()
                .map(JsonMappingException.Reference::getFieldName)
                .filter(Objects::nonNull)
                .reduce((outer, inner) -> inner)
                .map(key -> "`" + key + "` is missing or invalid")
                .orElse("it is not a mapping");
    }

    public ObjectNode toTree(Object record) {
        return mapper.valueToTree(requireReadable(record));
    }

    /** Converts a record to a stream of JSON tokens, which takes far less memory than a tree. */
    public JsonParser toTokens(Object record) {
        var tokens = new TokenBuffer(mapper, false);
        try {
            mapper.writeValue(tokens, requireReadable(record));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return tokens.asParser();
    }

    public ObjectWriter writer() {
        return mapper.writer();
    }

    /** Returns a writer that leaves out volatile fields. Its output is for hashing and cannot be read back. */
    public ObjectWriter stableWriter() {
        return mapper.writerWithView(StableView.class);
    }

    /** Writing a record that could not be read back is a bug, and is better found now than when the file is needed. */
    private Object requireReadable(Object record) {
        try {
            validator.validate(record);
            return record;
        } catch (FormatException e) {
            throw new IllegalStateException("a record cannot be stored: " + e.getMessage(), e);
        }
    }

    private static SimpleModule textDeserializers() {
        return new SimpleModule("stored texts")
                .addDeserializer(Path.class, new TextDeserializer<>(Path.class, Path::of))
                .addDeserializer(Instant.class, new TextDeserializer<>(Instant.class, Instant::parse))
                .addDeserializer(
                        ServerVersion.class, new TextDeserializer<>(ServerVersion.class, RecordMapper::parseVersion));
    }

    private static ServerVersion parseVersion(String text) {
        return ServerVersion.parse(text).orElseThrow(IllegalArgumentException::new);
    }

    private static final class TextDeserializer<T> extends StdScalarDeserializer<T> {
        private final Function<String, T> parser;

        TextDeserializer(Class<T> type, Function<String, T> parser) {
            super(type);
            this.parser = parser;
        }

        @Override
        public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
            String text = context.readValue(in, String.class);
            try {
                return parser.apply(text);
            } catch (IllegalArgumentException | DateTimeException e) {
                throw context.weirdStringException(text, handledType(), "cannot be parsed");
            }
        }
    }
}
