package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.InputLimit;
import io.stretchc.platform.text.Messages;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Applies the {@code merge} and {@code patch} values that the Helm chart offers for each thing that it renders. */
record ChartOverrides(String file, ReadContext context) {
    /** The parts of manifests that can affect a server. {@link HelmChart} renders no others, so patches to them fail. */
    private static final Pattern RELEVANT_MANIFEST_PATH =
            Pattern.compile("(/spec/template)?(/spec/containers/0)?/(env|envFrom|args|command|volumeMounts|image)(/.*)?"
                    + "|(/spec/template)?/spec/volumes(/.*)?|/spec/replicas|/data(/.*)?");

    /** Returns a block of the configuration with its overrides. */
    JsonNode applyToConfiguration(ObjectNode block, JsonNode section) throws ConfException {
        return apply(block, section, path -> true);
    }

    /** Returns a part of a manifest with its overrides. */
    JsonNode applyToManifest(ObjectNode manifest, JsonNode section) throws ConfException {
        return apply(manifest, section, RELEVANT_MANIFEST_PATH.asMatchPredicate());
    }

    private JsonNode apply(ObjectNode target, JsonNode section, Predicate<String> isRelevant) throws ConfException {
        ChartValues.merge(target, section.path("merge"));
        var patch = new JsonPatch(target);
        for (JsonNode operation : section.path("patch")) {
            String path = operation.path("path").asText();
            InputLimit.REFERENCE_DEPTH.check(path.chars().filter(c -> c == '/').count(), file);
            if (!patch.tryApply(operation) && isRelevant.test(path)) {
                context.addUnverified(
                        file,
                        Messages.format("the `patch` of `%s` could not be applied, and is left out", path),
                        HelmChart.RENDER_FIX);
            }
            if (operation.has("from")) { // Each copy can double the document.
                context.countExpansion(patch.document().toString(), file);
            }
        }
        return patch.document();
    }
}
