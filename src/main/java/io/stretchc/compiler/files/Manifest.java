package io.stretchc.compiler.files;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Severity;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.JsonText;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Lists the files that a compile wrote into a cluster's directory, so that a later compile can remove obsolete ones.
 *
 * @param topology the file name of the topology, without directories
 * @param files the SHA-256 of each written file, by its path below the cluster's directory
 * @param warnings the warning codes known to the version of stretchc that wrote it
 */
record Manifest(String topology, SortedMap<String, String> files, SortedSet<String> warnings) {
    static final String FILE_NAME = "manifest.json";

    /** The warnings of the first version of stretchc. They count as known to a manifest that has no {@code warnings}. */
    private static final Set<String> FIRST_WARNINGS = Set.of("""
            AC101 AC106 DU101 FS103 NW103 NW107 NW108 NW201 PL102 PL106 PL110 PL111 PL112 PL113 PL115
            QM101 QM102 QM104 QM105 QM106 QM107 ST104 TP103 TP111 TP112""".split("\\s+", -1));

    /** Returns a manifest with all warnings that this version of stretchc knows. */
    static Manifest of(String topology, SortedMap<String, String> files) {
        return new Manifest(topology, files, warningCodes());
    }

    private static SortedSet<String> warningCodes() {
        return Arrays.stream(Code.values())
                .filter(c -> c.severity() == Severity.WARNING)
                .map(Code::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Parses a manifest; empty if the text is not one. Paths that lead outside the directory are dropped. */
    static Optional<Manifest> parse(String text) {
        try {
            JsonNode root = JsonText.parse(text);
            if (!root.path("files").isObject() || !root.path("topology").isTextual()) {
                return Optional.empty();
            }
            var files = new TreeMap<String, String>();
            root.path("files").properties().forEach(entry -> {
                if (isSafePath(entry.getKey())) {
                    files.put(entry.getKey(), entry.getValue().asText());
                }
            });
            var warnings = new TreeSet<>(JsonText.texts(root.path("warnings")));
            return Optional.of(new Manifest(
                    root.path("topology").asText(),
                    files,
                    root.has("warnings") ? warnings : new TreeSet<>(FIRST_WARNINGS)));
        } catch (JsonProcessingException entry) {
            return Optional.empty();
        }
    }

    private static boolean isSafePath(String path) {
        return path.matches("[A-Za-z0-9_.:-]+(/[A-Za-z0-9_.:-]+){0,5}")
                && !path.equals(FILE_NAME)
                && !("/" + path + "/").matches(".*/\\.\\.?/.*");
    }

    String toJson() {
        var json = new LinkedHashMap<String, Object>();
        json.put("topology", topology);
        json.put("files", files);
        json.put("warnings", warnings);
        return JsonResult.lines(json);
    }
}
