package io.stretchc.real;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Evaluates the expressions of GitHub workflows, as far as the shipped files use them. Unknown values are empty. */
record WorkflowContext(Map<String, String> values) {
    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{\\{ (.*?) }}");

    WorkflowContext copy() {
        return new WorkflowContext(new HashMap<>(values));
    }

    void put(String prefix, Map<String, String> more) {
        more.forEach((name, value) -> values.put(prefix + name, value));
    }

    String expand(String text) {
        return EXPRESSION.matcher(text).replaceAll(match -> Matcher.quoteReplacement(evaluate(match.group(1))));
    }

    Map<String, String> expandAll(JsonNode mapping) {
        var expanded = new TreeMap<String, String>();
        mapping.properties()
                .forEach(entry ->
                        expanded.put(entry.getKey(), expand(entry.getValue().asText())));
        return expanded;
    }

    boolean isTrue(String expression) {
        return !List.of("", "false").contains(evaluate(expression));
    }

    private String evaluate(String expression) {
        if (expression.contains(" || ")) {
            return operands(expression, " || ")
                    .filter(this::isTrue)
                    .map(this::evaluate)
                    .findFirst()
                    .orElse("");
        }
        if (expression.contains(" && ")) {
            return String.valueOf(operands(expression, " && ").allMatch(this::isTrue));
        }
        if (expression.contains(" == ")) {
            return String.valueOf(
                    operands(expression, " == ").map(this::evaluate).distinct().count() == 1);
        }
        if (expression.startsWith("!")) {
            return String.valueOf(!isTrue(expression.substring(1)));
        }
        if (expression.startsWith("'")) {
            return expression.substring(1, expression.length() - 1);
        }
        return List.of("true", "always()", "success()").contains(expression)
                ? "true"
                : values.getOrDefault(expression, "");
    }

    private static Stream<String> operands(String expression, String operator) {
        return Stream.of(expression.split(Pattern.quote(operator), -1));
    }
}
