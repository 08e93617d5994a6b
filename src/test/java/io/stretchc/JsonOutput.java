package io.stretchc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.stretchc.platform.json.JsonText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
        assertThat(errorsOfCommand(command, out)).as(() -> line + "\n" + out).isEmpty();
    }

    /** The status and the drift of mirrored clusters contain an ordinary document for each reachable site. */
    public static List<Error> errorsOfCommand(String command, String json) {
        String schema = NAMES.getOrDefault(command, command);
        JsonNode document = JsonText.parseOrMissing(json);
        if (command.equals("simulate") && document.has("clusters")) {
            return errorsOfMirroredSimulation(document);
        }
        if (!List.of("status", "drift").contains(command) || !document.has("mirroring")) {
            return errors(schema, json);
        }
        var all = new ArrayList<>(errors("mirrored-" + command, json));
        document.path("sites")
                .valueStream()
                .filter(site -> site.has(command))
                .forEach(site -> all.addAll(errors(schema, site.get(command).toString())));
        return all;
    }

    /** Each cluster has the keys of an ordinary document, with its site in place of the format. */
    private static List<Error> errorsOfMirroredSimulation(JsonNode document) {
        var all = new ArrayList<>(errors("mirrored-simulate", document.toString()));
        for (JsonNode cluster : document.path("clusters")) {
            ObjectNode ordinary = cluster.deepCopy();
            ordinary.put("format", 1).remove("site");
            all.addAll(errors("simulate", ordinary.toString()));
        }
        return all;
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
