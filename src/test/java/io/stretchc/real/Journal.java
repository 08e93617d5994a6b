package io.stretchc.real;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The entries of a journal, read without the codec under test. */
record Journal(List<JsonNode> entries) {
    /** Reads the journal beside a plan file; empty if there is none. */
    static Journal ofPlan(Path plan) throws IOException {
        Path file = Path.of(plan + ".journal.jsonl");
        return parse(Files.exists(file) ? Files.readString(file) : "");
    }

    /** Parses a journal, without an incomplete last line. */
    static Journal parse(String text) {
        return new Journal(text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> !line.isEmpty())
                .map(SystemView::parseJson)
                .toList());
    }

    JsonNode last() {
        return entries.get(entries.size() - 1);
    }

    /** Returns a field of each entry of one kind. */
    List<String> values(String event, String field) {
        return entries.stream()
                .filter(entry -> entry.path("event").asText().equals(event))
                .map(entry -> entry.path(field).asText())
                .toList();
    }

    /** Returns the kinds of the repairs that were made. */
    List<String> repairs() {
        return values("repair_call", "repair");
    }
}
