package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Checks on the results of commands that do not depend on their wording. */
final class Reports {
    private Reports() {}

    /** Asserts that {@code lab audit --format json} has found every acknowledged message. */
    static void assertNoMessageLost(CommandRun audit) {
        JsonNode report = audit.json();
        assertThat(report.required("lost").asLong()).as(audit.out()).isZero();
        assertThat(report.required("verdict").asText()).as(audit.out()).isNotEqualTo("open");
        assertThat(texts(report.required("streams"), "cannot_tell"))
                .as(audit.out())
                .containsOnly("0");
    }

    /** Asserts that {@code plan} without {@code -o} has succeeded and printed no plan. */
    static void assertNothingPlanned(CommandRun plan) {
        assertThat(plan.code()).as(plan.toString()).isZero();
        assertThat(plan.out()).isEmpty();
    }

    /** Returns the servers that {@code status --format json} has reached. */
    static List<String> reachableServers(JsonNode status) {
        return elements(status.required("servers"))
                .filter(server -> server.required("answers").asBoolean())
                .map(server -> server.required("name").asText())
                .toList();
    }

    /** Returns a field of each element of an array. */
    static List<String> texts(JsonNode array, String field) {
        return elements(array).map(element -> element.required(field).asText()).toList();
    }

    /** Returns the first element of an array whose field has this value. */
    static JsonNode find(JsonNode array, String field, String value) {
        return elements(array)
                .filter(element -> element.path(field).asText().equals(value))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + field + " " + value + " in " + array));
    }

    static Stream<JsonNode> elements(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), /* parallel= */ false);
    }
}
