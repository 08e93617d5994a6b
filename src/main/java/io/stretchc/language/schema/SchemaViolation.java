package io.stretchc.language.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.diag.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A violation of the JSON Schema.
 *
 * @param keyword the violated keyword, such as {@code required}
 * @param schema the part of the schema that contains the keyword
 * @param property the missing or unknown key; empty for other keywords
 */
record SchemaViolation(String keyword, JsonNode schema, Path path, JsonNode value, String property) {
    /** Returns the value of the keyword in the schema, such as the limit of {@code maxLength}. */
    JsonNode keywordValue() {
        return schema.path(keyword);
    }

    /** Returns the keys that the violated object schema declares. */
    List<String> knownKeys() {
        var keys = new ArrayList<String>();
        schema.path("properties").fieldNames().forEachRemaining(keys::add);
        return keys;
    }
}
