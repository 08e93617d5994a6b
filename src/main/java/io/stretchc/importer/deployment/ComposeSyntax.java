package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.conf.ConfException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Interpolates the parts of a Compose file that can affect a server, and gives each one form, so that files can be
 * merged:
 *
 * <ul>
 *   <li>{@code command} and {@code entrypoint} are lists of words, and {@code environment} is a mapping;
 *   <li>{@code env_file} is a list of mappings, and {@code extends} a mapping;
 *   <li>{@code volumes} maps a path in the container to a path on the host, or to null for any other kind of volume;
 *   <li>{@code configs} and {@code secrets} map a path in the container to the name of their source.
 * </ul>
 *
 * @param directory what relative paths start from
 */
record ComposeSyntax(Interpolation interpolation, String directory) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final Set<String> OTHER_SERVICE_KEYS = Set.of(
            "image",
            "build",
            "container_name",
            "network_mode",
            "hostname",
            "working_dir",
            "profiles",
            "scale",
            "deploy");

    ObjectNode normalizeFile(JsonNode document) throws ConfException {
        ObjectNode result = JSON.objectNode();
        ObjectNode services = result.putObject("services");
        for (Map.Entry<String, JsonNode> service : document.path("services").properties()) {
            boolean isReset = service.getKey().startsWith(DeploymentYaml.RESET_PREFIX);
            services.set(service.getKey(), isReset ? service.getValue() : normalizeService(service.getValue()));
        }
        for (String kind : List.of("configs", "secrets")) {
            JsonNode sources = interpolate(document.path(kind));
            for (JsonNode source : sources) {
                if (source instanceof ObjectNode mapping && source.has("file")) {
                    mapping.put("file", resolve(source.get("file").asText()));
                }
            }
            result.set(kind, sources.isObject() ? sources : JSON.objectNode());
        }
        result.set("include", normalizeIncludes(interpolate(document.path("include"))));
        return result;
    }

    /** Returns for each included project its files, and whether it sets more than those. */
    private ArrayNode normalizeIncludes(JsonNode includes) {
        ArrayNode projects = JSON.arrayNode();
        for (JsonNode include : includes) {
            ObjectNode project = projects.addObject().put("has_options", include.size() > 1);
            ArrayNode paths = project.putArray("path");
            asList(include.isObject() ? include.path("path") : include).forEach(p -> paths.add(resolve(p.asText())));
        }
        return projects;
    }

    private ObjectNode normalizeService(JsonNode service) throws ConfException {
        ObjectNode result = JSON.objectNode();
        for (Map.Entry<String, JsonNode> entry : service.properties()) {
            String key = entry.getKey();
            JsonNode value = entry.getValue();
            switch (key) {
                case "command", "entrypoint" -> result.set(key, normalizeCommand(interpolate(value)));
                case "environment" -> result.set(key, normalizeEnvironment(interpolate(value)));
                case "env_file" -> result.set(key, normalizeEnvFiles(interpolate(value)));
                case "networks" -> result.set(key, value.isObject() ? interpolate(value) : JSON.objectNode());
                case "extends" -> result.set(key, normalizeExtends(interpolate(value)));
                case "volumes" -> result.set(key, normalizeVolumes(interpolate(value)));
                case "configs" -> result.set(key, normalizeFileMounts(interpolate(value), "/"));
                case "secrets" -> result.set(key, normalizeFileMounts(interpolate(value), "/run/secrets"));
                default -> {
                    if (OTHER_SERVICE_KEYS.contains(key) || key.startsWith(DeploymentYaml.RESET_PREFIX)) {
                        result.set(key, interpolate(value));
                    }
                }
            }
        }
        return result;
    }

    private JsonNode interpolate(JsonNode value) throws ConfException {
        if (value.isObject()) {
            ObjectNode mapping = JSON.objectNode();
            for (Map.Entry<String, JsonNode> entry : value.properties()) {
                mapping.set(entry.getKey(), interpolate(entry.getValue()));
            }
            return mapping;
        }
        if (value.isArray()) {
            ArrayNode list = JSON.arrayNode();
            for (JsonNode item : value) {
                list.add(interpolate(item));
            }
            return list;
        }
        return value.isTextual() ? JSON.textNode(interpolation.expand(value.asText())) : value;
    }

    private static JsonNode normalizeCommand(JsonNode command) throws ConfException {
        if (!command.isTextual()) {
            return command;
        }
        ArrayNode words = JSON.arrayNode();
        CommandSplitter.splitComposeCommand(command.asText()).forEach(words::add);
        return words;
    }

    /** A variable without a value is null, and is passed on from the shell. */
    private static JsonNode normalizeEnvironment(JsonNode environment) {
        if (environment.isObject()) {
            return environment;
        }
        ObjectNode mapping = JSON.objectNode();
        for (JsonNode variable : environment) {
            String[] nameAndValue = variable.asText().split("=", 2);
            mapping.put(nameAndValue[0], nameAndValue.length == 2 ? nameAndValue[1] : null);
        }
        return mapping;
    }

    private JsonNode normalizeEnvFiles(JsonNode files) {
        ArrayNode list = JSON.arrayNode();
        for (JsonNode file : asList(files)) {
            ObjectNode entry = file instanceof ObjectNode longSyntax ? longSyntax : JSON.objectNode();
            list.add(entry.put("path", resolve(file.path("path").asText(file.asText()))));
        }
        return list;
    }

    private JsonNode normalizeExtends(JsonNode base) {
        ObjectNode result =
                JSON.objectNode().put("service", base.path("service").asText(base.asText()));
        return base.hasNonNull("file")
                ? result.put("file", resolve(base.get("file").asText()))
                : result;
    }

    private JsonNode normalizeVolumes(JsonNode volumes) {
        ObjectNode sources = JSON.objectNode();
        for (JsonNode volume : volumes) {
            String[] parts = volume.asText().split(":", -1);
            String source = volume.path("source").asText(parts.length > 1 ? parts[0] : "");
            String target = volume.path("target").asText(parts.length > 1 ? parts[1] : parts[0]);
            boolean isPath = source.matches("[./~].*") || UnknownText.isIn(source);
            boolean isBind = volume.has("type") ? volume.get("type").asText().equals("bind") : isPath;
            sources.put(FilePaths.resolve("/", target), isBind ? resolve(source) : null);
        }
        return sources;
    }

    private static JsonNode normalizeFileMounts(JsonNode mounts, String defaultDirectory) {
        ObjectNode sources = JSON.objectNode();
        for (JsonNode mount : mounts) {
            String source = mount.path("source").asText(mount.asText());
            sources.put(FilePaths.resolve(defaultDirectory, mount.path("target").asText(source)), source);
        }
        return sources;
    }

    private String resolve(String path) {
        String resolved = FilePaths.resolve(directory, path);
        return resolved.isEmpty() ? "." : resolved;
    }

    private static Iterable<JsonNode> asList(JsonNode oneOrMany) {
        return oneOrMany.isArray() || oneOrMany.isNull() ? oneOrMany : List.of(oneOrMany);
    }
}
