package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.platform.template.PackagedText;
import java.math.BigDecimal;
import java.util.Locale;

/** How Helm merges values, and how its templates read them. */
final class ChartValues {
    private static final String DEFAULTS_FILE = "release/chart-defaults.yaml";

    /** From here on, Go prints a floating-point number with an exponent. Helm reads every number as one. */
    private static final BigDecimal EXPONENT_THRESHOLD = BigDecimal.valueOf(1_000_000);

    private ChartValues() {}

    /** Merges mappings key by key. Any other value, also a list or null, replaces the earlier one. */
    static void merge(ObjectNode target, JsonNode override) {
        override.forEachEntry((key, value) -> {
            if (target.get(key) instanceof ObjectNode inner && value.isObject()) {
                merge(inner, value);
            } else {
                target.set(key, value.deepCopy());
            }
        });
    }

    /** Returns the values with the defaults of the chart. Null deletes a default. */
    static ObjectNode withDefaults(JsonNode values) throws ConfException {
        var result = (ObjectNode)
                DeploymentYaml.read(DEFAULTS_FILE, PackagedText.read(DEFAULTS_FILE), DeploymentYaml.Dialect.KUBERNETES)
                        .get(0);
        merge(result, values);
        return result;
    }

    /** Returns whether a template takes a value as true, as it does with any string that is not empty. */
    static boolean isTrue(JsonNode value) {
        if (value.isContainerNode()) {
            return !value.isEmpty();
        }
        if (value.isNumber()) {
            return value.doubleValue() != 0;
        }
        return value.isTextual() ? !value.asText().isEmpty() : value.asBoolean();
    }

    /** Returns a value as a template prints it. */
    static String print(JsonNode value) {
        if (!value.isNumber() || value.decimalValue().abs().compareTo(EXPONENT_THRESHOLD) < 0) {
            return value.asText("");
        }
        BigDecimal number = value.decimalValue().stripTrailingZeros();
        int exponent = number.precision() - number.scale() - 1;
        return String.format(
                Locale.ROOT, "%se+%02d", number.movePointLeft(exponent).toPlainString(), exponent);
    }

    /** Returns a value as a template prints it, or the default if it is not {@linkplain #isTrue true}. */
    static String printOr(JsonNode value, String defaultText) {
        return isTrue(value) ? print(value) : defaultText;
    }

    /** Returns a value that a template prints into YAML without quotes, so that {@code "4222"} becomes a number. */
    static JsonNode unquoted(JsonNode value) {
        return DeploymentYaml.parseScalar(print(value), DeploymentYaml.Dialect.KUBERNETES);
    }
}
