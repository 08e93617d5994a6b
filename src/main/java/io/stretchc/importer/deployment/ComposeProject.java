package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.InputLimit;
import io.stretchc.platform.text.Messages;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The services of a Compose project, after interpolation, {@code extends} and the merging of its files. Each service
 * is in the form that {@link ComposeSyntax} gives it.
 */
final class ComposeProject {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final Set<String> REPLACED_LISTS = Set.of("command", "entrypoint");

    private final String file;
    private final boolean isIncluded;
    private final ReadContext context;
    private final Map<String, String> dotEnv = new HashMap<>();
    private final Map<String, ObjectNode> loadedFiles = new HashMap<>();
    private final Set<String> extendedFiles = new HashSet<>();
    private final ObjectNode model = JSON.objectNode();

    private ComposeProject(String file, @Nullable ComposeProject parent, ReadContext context) {
        this.file = file;
        this.isIncluded = parent != null;
        this.context = context;
    }

    /**
     * Loads a project from its files, which Compose merges in this order.
     *
     * @param parent the project that includes this one, and whose variables take precedence; null if there is none
     */
    static ComposeProject load(List<String> files, @Nullable ComposeProject parent, ReadContext context)
            throws ConfException {
        var project = new ComposeProject(files.get(0), parent, context);
        String directory = FilePaths.directoryOf(project.file);
        String dotEnv = context.files().read(directory + ".env");
        Map<String, String> inherited = parent == null ? Map.of() : parent.dotEnv;
        if (dotEnv != null) {
            UnaryOperator<@Nullable String> outer = name -> {
                String value = context.peekShellVariable(name);
                return value == null ? inherited.get(name) : value;
            };
            project.dotEnv.putAll(EnvFile.readCompose(directory + ".env", dotEnv, outer, context));
        }
        project.dotEnv.putAll(inherited);
        for (String file : files) {
            ObjectNode content = project.loadFile(file, directory).deepCopy();
            ObjectNode services = content.withObjectProperty("services");
            for (String name : services.propertyStream().map(Map.Entry::getKey).toList()) {
                if (services.get(name).isObject()) {
                    services.set(name, project.resolveExtends(file, directory, name, 0));
                }
            }
            merge(project.model, content);
        }
        return project;
    }

    /** Returns the first file of the project. */
    String file() {
        return file;
    }

    boolean isIncluded() {
        return isIncluded;
    }

    /** Returns the normalized paths of the other files whose services this project extends. */
    Set<String> extendedFiles() {
        return extendedFiles;
    }

    /** Returns a top-level key, such as {@code services} or {@code configs}. */
    JsonNode section(String key) {
        return model.path(key);
    }

    /** Returns a variable from the shell, or else from {@code .env}; null if it is not set. */
    @Nullable
    String variable(String name) {
        if (name.equals("PWD")) {
            return "."; // Compose runs in the directory of the project, whereas this process need not.
        }
        String value = ShellVariables.isSetByShell(name) ? null : context.useShellVariable(name);
        return value == null ? dotEnv.get(name) : value;
    }

    /**
     * Loads one file.
     *
     * @param directory what its relative paths start from
     */
    private ObjectNode loadFile(String path, String directory) throws ConfException {
        ObjectNode content = loadedFiles.get(path);
        if (content == null) {
            String text = context.files().read(path);
            if (text == null) {
                context.addUnverified(
                        file,
                        Messages.format("the Compose file `%s` was not found", UnknownText.display(path)),
                        "Copy it to that path, and import again.");
            }
            content = JSON.objectNode();
            var syntax = new ComposeSyntax(new Interpolation(context, path, this::variable), directory);
            for (JsonNode document :
                    DeploymentYaml.read(path, Objects.toString(text, ""), DeploymentYaml.Dialect.COMPOSE)) {
                merge(content, syntax.normalizeFile(document));
            }
            loadedFiles.put(path, content);
        }
        return content;
    }

    private ObjectNode resolveExtends(String path, String directory, String name, int depth) throws ConfException {
        InputLimit.REFERENCE_DEPTH.check(depth, path);
        if (!(loadFile(path, directory).path("services").get(name) instanceof ObjectNode service)) {
            context.addUnverified(
                    file,
                    Messages.format(
                            "`extends` names the service `%s`, which is not in `%s`", name, UnknownText.display(path)),
                    "Correct the name or add the file, and import again.");
            return JSON.objectNode();
        }
        context.countExpansion(service.toString(), path);
        JsonNode base = service.path("extends");
        if (base.isMissingNode()) {
            return service.deepCopy();
        }
        String baseFile = base.path("file").asText(path);
        if (!FilePaths.normalize(baseFile).equals(FilePaths.normalize(file))) {
            extendedFiles.add(FilePaths.normalize(baseFile));
        }
        ObjectNode result = resolveExtends(
                baseFile,
                baseFile.equals(path) ? directory : FilePaths.directoryOf(baseFile),
                base.path("service").asText(),
                depth + 1);
        merge(result, service);
        return result;
    }

    /** Merges mappings key by key, appends to lists other than commands, and replaces everything else. */
    private static void merge(ObjectNode target, JsonNode override) {
        override.fieldNames().forEachRemaining(key -> {
            if (key.startsWith(DeploymentYaml.RESET_PREFIX)) {
                target.remove(key.substring(DeploymentYaml.RESET_PREFIX.length()));
            }
        });
        override.forEachEntry((key, value) -> {
            JsonNode existing = target.get(key);
            if (existing instanceof ObjectNode mapping && value.isObject()) {
                merge(mapping, value);
            } else if (existing instanceof ArrayNode list
                    && value instanceof ArrayNode more
                    && !REPLACED_LISTS.contains(key)) {
                list.addAll(more);
            } else {
                target.set(key, value.deepCopy());
            }
        });
    }
}
