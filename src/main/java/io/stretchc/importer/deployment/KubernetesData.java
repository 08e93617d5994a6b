package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.platform.text.Messages;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The ConfigMaps and Secrets of all files. */
final class KubernetesData {
    static final String CONFIG_MAP = "ConfigMap";
    static final String SECRET = "Secret";

    /**
     * A ConfigMap or a Secret.
     *
     * @param namespace empty if the manifest leaves it to the command that applies it
     */
    record Source(String file, String kind, String namespace, String name, SortedMap<String, String> entries) {
        ServerFiles.@Nullable Content content(String key) {
            String text = entries.get(key);
            return text == null ? null : new ServerFiles.Content(file + "/" + key, text);
        }
    }

    private final ReadContext context;
    private final Map<String, List<Source>> sourcesByKindAndName = new LinkedHashMap<>();

    KubernetesData(ReadContext context) {
        this.context = context;
    }

    /** Keeps a manifest if it is a ConfigMap or a Secret, and returns whether it is. */
    boolean tryAdd(String file, JsonNode manifest) {
        String kind = manifest.path("kind").asText();
        if ((!kind.equals(CONFIG_MAP) && !kind.equals(SECRET))
                || !manifest.path("metadata").isObject()) {
            return false;
        }
        var entries = new TreeMap<String, String>();
        boolean isSecret = kind.equals(SECRET);
        manifest.path(isSecret ? "data" : "binaryData")
                .forEachEntry((key, value) -> entries.put(key, decode(key, value.asText())));
        manifest.path(isSecret ? "stringData" : "data").forEachEntry((key, value) -> entries.put(key, value.asText()));
        if (manifest.has("sops")) {
            entries.replaceAll((key, encrypted) -> UnknownText.of(key));
        }
        String name = manifest.at("/metadata/name").asText();
        sourcesByKindAndName
                .computeIfAbsent(kind + "/" + name, absent -> new ArrayList<>())
                .add(new Source(file, kind, manifest.at("/metadata/namespace").asText(), name, entries));
        return true;
    }

    private static String decode(String key, String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64.replaceAll("\\R", "")), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return UnknownText.of(key);
        }
    }

    List<Source> configMaps() {
        return sourcesByKindAndName.values().stream()
                .flatMap(List::stream)
                .filter(source -> source.kind().equals(CONFIG_MAP))
                .toList();
    }

    /** Returns what a workload refers to, or null if it is not in the files. One in the same file is preferred. */
    @Nullable
    Source find(String kind, String name, PodWorkload workload) {
        String namespace = workload.namespace();
        List<Source> matches = sourcesByKindAndName.getOrDefault(kind + "/" + name, List.of()).stream()
                .filter(source -> namespace.isEmpty()
                        || source.namespace().isEmpty()
                        || source.namespace().equals(namespace))
                .toList();
        List<Source> inSameFile = matches.stream()
                .filter(source -> source.file().equals(workload.file()))
                .toList();
        List<Source> candidates = inSameFile.isEmpty() ? matches : inSameFile;
        if (candidates.isEmpty()) {
            return null;
        }
        Source last = candidates.get(candidates.size() - 1);
        if (candidates.stream().anyMatch(source -> !source.entries().equals(last.entries()))) {
            context.addUnverified(
                    last.file(),
                    Messages.format("the %s `%s` is declared several times, and only this one was read", kind, name),
                    "Pass only the manifests that are in use.");
        }
        return last;
    }
}
