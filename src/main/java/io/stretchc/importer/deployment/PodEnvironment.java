package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Builds the environment of a container in one pod, as the kubelet does, and expands {@code $(NAME)} with it. */
final class PodEnvironment {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)$]++)\\)");
    private static final Pattern METADATA_FIELD = Pattern.compile("metadata\\.(labels|annotations)\\['(.*)']");

    /**
     * One pod of a workload.
     *
     * @param ordinal its number within a StatefulSet
     */
    record Pod(PodWorkload workload, String name, long ordinal) {}

    private final Pod pod;
    private final KubernetesData data;
    private final ReadContext context;
    private final ServerEnvironment variables = new ServerEnvironment();

    private PodEnvironment(Pod pod, KubernetesData data, ReadContext context) {
        this.pod = pod;
        this.data = data;
        this.context = context;
    }

    /** {@code env} overrides {@code envFrom}, and each variable can refer to those before it. */
    static PodEnvironment of(Pod pod, JsonNode container, KubernetesData data, ReadContext context)
            throws ConfException {
        var environment = new PodEnvironment(pod, data, context);
        environment.setHostname();
        for (JsonNode source : container.path("envFrom")) {
            environment.addAll(source);
        }
        for (JsonNode variable : container.path("env")) {
            environment.add(variable);
        }
        return environment;
    }

    ServerEnvironment variables() {
        return variables;
    }

    /** Expands a value or an argument. */
    String expand(String text) throws ConfException {
        var result = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        while (reference.find()) {
            String name = reference.group(1);
            String value = name == null ? "$" : valueOf(name);
            String replacement = context.countExpansion(value, file());
            reference.appendReplacement(result, Matcher.quoteReplacement(replacement));
        }
        return context.countExpansion(reference.appendTail(result).toString(), file());
    }

    /** Kubernetes leaves an undefined reference to the shell, but itself defines upper-case variables for services. */
    private String valueOf(String name) {
        String undefined = name.matches("[A-Z0-9_]+") ? UnknownText.of(name) : "$(" + name + ")";
        return Objects.requireNonNullElse(variables.get(name), undefined);
    }

    private void setHostname() {
        JsonNode spec = pod.workload().pod().path("spec");
        String name = spec.path("hostname").asText("");
        if (spec.path("hostNetwork").asBoolean()
                || spec.path("setHostnameAsFQDN").asBoolean()) {
            variables.setUnknown(ServerEnvironment.HOSTNAME);
        } else if (name.isEmpty() || isInStatefulSet()) {
            variables.set(ServerEnvironment.HOSTNAME, podNameOr(UnknownText.of(ServerEnvironment.HOSTNAME)));
        } else {
            variables.set(ServerEnvironment.HOSTNAME, name);
        }
    }

    private void addAll(JsonNode envFrom) throws ConfException {
        KubernetesData.Source source = envFrom.has("secretRef")
                ? find(KubernetesData.SECRET, envFrom.path("secretRef"))
                : find(KubernetesData.CONFIG_MAP, envFrom.path("configMapRef"));
        if (source == null) {
            variables.addUnknownSource();
            return;
        }
        for (Map.Entry<String, String> entry : source.entries().entrySet()) {
            String name = envFrom.path("prefix").asText("") + entry.getKey();
            setFromData(name, context.countExpansion(entry.getValue(), file()));
        }
    }

    private void add(JsonNode variable) throws ConfException {
        String name = variable.path("name").asText();
        JsonNode from = variable.path("valueFrom");
        if (!from.isObject()) {
            variables.set(name, expand(variable.path("value").asText("")));
        } else if (from.has("fieldRef")) {
            setFromData(name, readField(from.at("/fieldRef/fieldPath").asText()));
        } else if (from.has("secretKeyRef")) {
            addKey(name, KubernetesData.SECRET, from.get("secretKeyRef"));
        } else if (from.has("configMapKeyRef")) {
            addKey(name, KubernetesData.CONFIG_MAP, from.get("configMapKeyRef"));
        } else {
            variables.setUnknown(name);
        }
    }

    private void addKey(String name, String kind, JsonNode reference) {
        KubernetesData.Source source = find(kind, reference);
        setFromData(
                name,
                source == null
                        ? null
                        : source.entries().get(reference.path("key").asText()));
    }

    private void setFromData(String name, @Nullable String value) {
        if (value == null || UnknownText.isIn(value)) {
            variables.setUnknown(name);
        } else {
            variables.set(name, value);
        }
    }

    private KubernetesData.@Nullable Source find(String kind, JsonNode reference) {
        return data.find(kind, reference.path("name").asText(), pod.workload());
    }

    /** Returns a field of the downward API, or null if only the running pod has it, such as its address. */
    private @Nullable String readField(String path) {
        String namespace = pod.workload().namespace();
        if (path.equals("metadata.name") || path.equals("metadata.labels['statefulset.kubernetes.io/pod-name']")) {
            return podNameOr(UnknownText.of(path));
        }
        if (path.equals("metadata.labels['apps.kubernetes.io/pod-index']") && isInStatefulSet()) {
            return Long.toString(pod.ordinal());
        }
        if (path.equals("metadata.namespace") && !namespace.isEmpty()) {
            return namespace;
        }
        Matcher field = METADATA_FIELD.matcher(path);
        JsonNode metadata = pod.workload().pod().path("metadata");
        return field.matches()
                ? metadata.path(field.group(1)).path(field.group(2)).asText(null)
                : null;
    }

    private String podNameOr(String unknown) {
        return pod.workload().hasStableNames() ? pod.name() : unknown;
    }

    private boolean isInStatefulSet() {
        return pod.workload().kind().equals("StatefulSet");
    }

    private String file() {
        return pod.workload().file();
    }
}
