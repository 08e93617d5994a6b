package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the chart's {@code $tplYaml} and {@code $tplYamlSpread} in values. Of Go's template language, it knows the
 * name and the namespace of the release, references to other values, and {@code quote}. Any other template that can
 * affect a server is reported, and left out.
 */
record ChartTemplates(HelmRelease release, JsonNode values, ReadContext context) {
    private static final String REPLACE = "$tplYaml";
    private static final String SPREAD = "$tplYamlSpread";
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final Pattern ACTION = Pattern.compile("\\{\\{(-?)([^{}]*?)(-?)}}");
    private static final Pattern VALUE_REFERENCE = Pattern.compile("\\$?\\.Values((?:\\.\\w++)++)");

    /** The paths of the values that do not reach nats-server. */
    private static final Pattern IRRELEVANT_PATH = Pattern.compile("""
            ( natsBox | reloader | promExporter | service | serviceAccount | podDisruptionBudget | global
            | extraResources | container\\.resources | config\\.websocket\\.ingress
            | config\\..*\\.pvc\\.(name | storageClassName | merge | patch)
            | (podTemplate | statefulSet | container | configMap | headlessService) .*
              \\.(labels | annotations | affinity | resources | topologySpreadConstraints)
            ) (\\..*)?
            """, Pattern.COMMENTS);

    /** Returns the values with their templates evaluated. */
    JsonNode evaluate() throws ConfException {
        return evaluate(values, "");
    }

    private JsonNode evaluate(JsonNode node, String path) throws ConfException {
        if (isTemplate(node, REPLACE)) {
            return render(node.get(REPLACE), path);
        }
        if (node.isArray()) {
            ArrayNode list = JSON.arrayNode();
            for (JsonNode item : node) {
                if (isTemplate(item, SPREAD)) {
                    render(item.get(SPREAD), path).forEach(list::add);
                } else {
                    list.add(evaluate(item, path));
                }
            }
            return list.removeIf(JsonNode::isMissingNode);
        }
        if (!node.isObject()) {
            return node;
        }
        ObjectNode mapping = JSON.objectNode();
        ObjectNode spread = JSON.objectNode();
        for (Map.Entry<String, JsonNode> entry : node.properties()) {
            String inner = path.isEmpty() ? entry.getKey() : path + "." + entry.getKey();
            if (isTemplate(entry.getValue(), SPREAD)) {
                render(entry.getValue().get(SPREAD), inner).forEachEntry(spread::set);
            } else {
                mapping.set(entry.getKey(), evaluate(entry.getValue(), inner));
            }
        }
        mapping.setAll(spread);
        return mapping.removeIf(JsonNode::isMissingNode);
    }

    private static boolean isTemplate(JsonNode node, String key) {
        return node.size() == 1 && node.has(key);
    }

    /** Returns a missing node for a template that cannot be evaluated. */
    private JsonNode render(JsonNode template, String path) throws ConfException {
        String text = substituteActions(template.asText());
        if (text != null) {
            List<JsonNode> documents = DeploymentYaml.read(release.file(), text, DeploymentYaml.Dialect.KUBERNETES);
            JsonNode result = documents.isEmpty() ? JSON.nullNode() : documents.get(0);
            context.countExpansion(result.toString(), release.file());
            return result;
        }
        if (!IRRELEVANT_PATH.matcher(path).matches()) {
            context.addUnverified(
                    release.file(),
                    Messages.format("the template in `%s` was not evaluated, and is left out", path),
                    HelmChart.RENDER_FIX);
        }
        return MissingNode.getInstance();
    }

    private @Nullable String substituteActions(String template) throws ConfException {
        var text = new StringBuilder();
        Matcher action = ACTION.matcher(template);
        int position = 0;
        boolean trimsNext = false;
        while (action.find()) {
            String value = evaluateAction(action.group(2).strip());
            if (value == null) {
                return null;
            }
            String between = template.substring(position, action.start());
            between = trimsNext ? between.stripLeading() : between;
            text.append(action.group(1).isEmpty() ? between : between.stripTrailing());
            text.append(context.countExpansion(value, release.file()));
            trimsNext = !action.group(3).isEmpty();
            position = action.end();
        }
        String rest = template.substring(position);
        text.append(trimsNext ? rest.stripLeading() : rest);
        return text.indexOf("{{") >= 0 ? null : text.toString();
    }

    private @Nullable String evaluateAction(String action) {
        String expression = action.replaceFirst("\\| *quote$", "").strip();
        String value = switch (expression.replaceFirst("^\\$\\.", ".").replaceFirst(" [.$]$", "")) {
            case "include \"nats.fullname\"" -> release.fullName();
            case "include \"nats.namespace\"" -> emptyToNull(release.effectiveNamespace());
            case ".Release.Namespace" -> emptyToNull(release.namespace());
            case ".Release.Name" -> release.name();
            default -> findValue(expression);
        };
        return value == null || expression.equals(action) ? value : Messages.quoteAsJson(value);
    }

    private @Nullable String findValue(String expression) {
        Matcher reference = VALUE_REFERENCE.matcher(expression);
        JsonNode value = reference.matches() ? values.at(reference.group(1).replace('.', '/')) : JSON.missingNode();
        return value.isValueNode() && !value.isNull() ? ChartValues.print(value) : null;
    }

    private static @Nullable String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
