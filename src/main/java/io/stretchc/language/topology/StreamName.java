package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;

/** The name of a stream, unique within its account. */
public record StreamName(@JsonValue String text) {
    public boolean isKeyValueBucket() {
        return text.startsWith("KV_");
    }

    public boolean isObjectStore() {
        return text.startsWith("OBJ_");
    }

    /** Returns the name of the key-value or object bucket that a stream with this name holds. */
    public String bucketName() {
        return text.substring(text.indexOf('_') + 1);
    }

    /** Returns the subjects that clients expect of a key-value or object bucket with this name; none for others. */
    public List<String> bucketSubjects() {
        String bucket = bucketName();
        if (isKeyValueBucket()) {
            return List.of("$KV." + bucket + ".>");
        }
        if (isObjectStore()) {
            return List.of("$O." + bucket + ".C.>", "$O." + bucket + ".M.>");
        }
        return List.of();
    }

    @Override
    public String toString() {
        return text;
    }
}
