package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;

/** The name of a stream, unique within its account. */
public record StreamName(@JsonValue String text) {
    /** The subjects of the bucket that a stream with this name is for the client libraries; none for another name. */
    public List<String> bucket() {
        String bucket = text.substring(text.indexOf('_') + 1);
        return text.startsWith("KV_")
                ? List.of("$KV." + bucket + ".>")
                : text.startsWith("OBJ_") ? List.of("$O." + bucket + ".C.>", "$O." + bucket + ".M.>") : List.of();
    }

    @Override
    public String toString() {
        return text;
    }
}
