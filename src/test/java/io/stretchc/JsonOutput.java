package io.stretchc;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Validates the JSON output of a command against its schema, in every test that runs one. */
public final class JsonOutput {
    private static final Map<String, Schema> SCHEMAS = new ConcurrentHashMap<>();

    /** Commands whose output has a schema with another name. */
    private static final Map<String, String> NAMES = Map.of("drift", "diff", "show", "plan", "backup", "backup-report");

    private JsonOutput() {}

    /** Checks the output of a command line, if it asked for JSON and got any. */
    public static void check(String out, String... words) {
        List<String> line = List.of(words);
        int format = line.indexOf("--format");
        if (format < 0 || format + 1 == words.length || !words[format + 1].equals("json") || !out.startsWith("{")) {
            return;
        }
        String command = words[0].equals("lab") ? "lab-" + words[1] : words[0];
        assertThat(errors(NAMES.getOrDefault(command, command), out))
                .as(() -> line + "\n" + out)
                .isEmpty();
    }

    /** Returns the violations of the named schema. */
    public static List<Error> errors(String schema, String json) {
        return SCHEMAS.computeIfAbsent(schema, JsonOutput::schema).validate(json, InputFormat.JSON);
    }

    private static Schema schema(String name) {
        try {
            return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                    .getSchema(Files.readString(Path.of("schema", name + ".schema.json")), InputFormat.JSON);
        } catch (IOException e) {
            throw new UncheckedIOException("The JSON of `" + name + "` has no schema", e);
        }
    }
}
