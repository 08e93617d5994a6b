package io.stretchc.real;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;

/** The result of {@code verify --format json}. */
record VerifyReport(CommandRun run) {
    /** Returns the codes of the invariants that hold. */
    List<String> holding() {
        return codes("holds");
    }

    /** Returns the codes of the violated invariants. */
    List<String> broken() {
        return codes("broken");
    }

    /** Returns the codes of the invariants that are unknown, or violated for another reason than a failover. */
    List<String> unexpected() {
        return Stream.concat(findings("broken").stream(), findings("unknown").stream())
                .filter(finding -> !finding.path("expected").asBoolean())
                .map(finding -> finding.required("code").asText())
                .toList();
    }

    /** Returns what violates an invariant, such as a stream. */
    List<String> subjects(String code) {
        return violationFields(code, "subject");
    }

    /** Returns the evidence of all violations of an invariant; empty if there is none. */
    String evidence(String code) {
        return String.join("\n", violationFields(code, "evidence"));
    }

    private List<String> violationFields(String code, String field) {
        return findings("broken").stream()
                .filter(finding -> finding.required("code").asText().equals(code))
                .map(finding -> finding.required(field).asText())
                .toList();
    }

    private List<String> codes(String verdict) {
        return findings(verdict).stream()
                .map(finding -> finding.required("code").asText())
                .toList();
    }

    private List<JsonNode> findings(String verdict) {
        return Reports.elements(run.json().required("findings"))
                .filter(finding -> finding.required("verdict").asText().equals(verdict))
                .toList();
    }
}
