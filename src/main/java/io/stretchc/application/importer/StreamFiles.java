package io.stretchc.application.importer;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.application.session.FileArgument;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.importer.StreamDefinitions;
import io.stretchc.importer.deployment.DeploymentYaml;
import io.stretchc.platform.system.InputFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The definitions of streams and consumers in the files and directories that the user names.
 *
 * @param otherInputs those of the files and directories that may describe servers
 */
record StreamFiles(StreamDefinitions definitions, List<String> otherInputs) {
    private static final Pattern DEFINITION_NAME = Pattern.compile("(?i).*\\.(json|ya?ml)");
    private static final Pattern YAML_NAME = Pattern.compile("(?i).*\\.ya?ml");

    /** The kinds of Kubernetes resources that can run or configure a server. */
    private static final Set<String> SERVER_KINDS =
            Set.of("ConfigMap", "Secret", "StatefulSet", "Deployment", "DaemonSet", "Pod", "List");

    private static final ObjectMapper JSON = new ObjectMapper();

    static StreamFiles read(List<String> names) throws ConfException {
        var files = new StreamFiles(new StreamDefinitions(), new ArrayList<>());
        for (String name : names) {
            Path path = LocalFiles.toPath(name);
            if (Files.isDirectory(path)) {
                for (String file : LocalFiles.findFiles(path, DEFINITION_NAME)) {
                    files.add(file);
                }
                files.otherInputs.add(name);
            } else if (!Files.isRegularFile(path) || !files.add(name)) {
                files.otherInputs.add(name);
            }
        }
        return files;
    }

    /** Adds the definitions in a file. Returns whether it has some, and nothing that may describe a server. */
    @CanIgnoreReturnValue
    private boolean add(String file) {
        if (!FileArgument.mayBeImported(file)) {
            return false;
        }
        boolean hasDefinitions = false;
        boolean mayHaveServers = false;
        for (JsonNode document : YAML_NAME.matcher(file).matches() ? readYaml(file) : readJson(file)) {
            if (definitions.add(file, document)) {
                hasDefinitions = true;
            } else {
                mayHaveServers |= SERVER_KINDS.contains(document.path("kind").asText());
            }
        }
        return hasDefinitions && !mayHaveServers;
    }

    /** The reader of servers reports a file that cannot be read, but it would skip a template of a stream. */
    private List<JsonNode> readYaml(String file) {
        String text = "";
        try {
            text = LocalFiles.readText(file);
            return DeploymentYaml.read(file, text, DeploymentYaml.Dialect.KUBERNETES);
        } catch (ConfException e) {
            definitions.addUnparsable(file, text);
            return List.of();
        }
    }

    /** A file may have several documents, as a loop around the {@code nats} CLI writes them, and be in UTF-16. */
    private List<JsonNode> readJson(String file) {
        byte[] bytes = {};
        try {
            bytes = InputFile.read(Path.of(file), LocalFiles.MAX_FILE_BYTES);
            var documents = new ArrayList<JsonNode>();
            try (JsonParser parser = JSON.createParser(bytes)) {
                while (parser.nextToken() != null) {
                    documents.add(parser.readValueAsTree());
                }
            }
            return documents;
        } catch (IOException e) {
            definitions.addUnparsable(file, new String(bytes, StandardCharsets.UTF_8));
            return List.of();
        }
    }
}
