package io.stretchc.language.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.NameSuggester;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.Secrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Validates a document against the topology schema, and turns the violations into diagnostics. Where the schema expects
 * a string, an unquoted scalar is one whatever it looks like: {@code name: 2.10} is the name "2.10".
 */
public record SchemaCheck(TopologySchema schema) {
    private static final int MAX_DIAGNOSTICS = 200;
    private static final Pattern VARIABLE_REFERENCE = Pattern.compile("\\$([A-Z_][A-Z0-9_]*|\\{\\w+})");
    /** Keywords that one value can violate together. Only the first of them in this order is reported. */
    private static final List<String> FORM_KEYWORDS =
            List.of("type", "const", "enum", "minLength", "pattern", "maxLength", QuantityRanges.KEYWORD);

    /**
     * The result of the validation.
     *
     * @param invalidPaths the paths of the invalid values, including those for which no diagnostic is shown
     */
    public record Verdict(List<Diagnostic> diagnostics, List<Path> invalidPaths) {}

    public Verdict check(SourceDocument document) {
        List<SchemaViolation> violations = schema.validate(JsonView.forValidation(document.root(), schema));
        var diagnostics = new Diagnostics(document);
        var invalidPaths = new ArrayList<Path>();
        Map<Path, String> formKeywords = selectFormKeywords(violations);
        List<SchemaViolation> reportable = violations.stream()
                .filter(violation -> !FORM_KEYWORDS.contains(violation.keyword())
                        || violation.keyword().equals(formKeywords.get(violation.path())))
                .collect(Collectors.toCollection(ArrayList::new));
        reportable.stream()
                .filter(SchemaCheck::isOutOfRange)
                .forEach(violation -> warnOutOfRange(violation, diagnostics));
        reportable.removeIf(SchemaCheck::isOutOfRange);
        reportable.stream().limit(MAX_DIAGNOSTICS).forEach(violation -> report(violation, diagnostics, invalidPaths));
        reportable.stream().skip(MAX_DIAGNOSTICS).forEach(violation -> invalidPaths.add(violation.path()));
        return new Verdict(appendOmittedCount(diagnostics.sorted(), reportable.size() - MAX_DIAGNOSTICS), invalidPaths);
    }

    private static boolean isOutOfRange(SchemaViolation violation) {
        return violation.keyword().equals(QuantityRanges.KEYWORD);
    }

    private static void warnOutOfRange(SchemaViolation violation, Diagnostics diagnostics) {
        diagnostics.add(
                Code.TP120,
                violation.path(),
                """
                `%s` is ignored: `%s` is out of range.

                Use a size from 0 to below 8 EiB, or a duration of up to 292 years.""",
                formatPath(violation.path()),
                violation.value().asText());
    }

    /** Appends the number of omitted diagnostics to the last one, so that the list does not look complete. */
    private static List<Diagnostic> appendOmittedCount(List<Diagnostic> shown, int omitted) {
        if (omitted <= 0 || shown.isEmpty()) {
            return shown;
        }
        var all = new ArrayList<>(shown);
        Diagnostic last = all.remove(all.size() - 1);
        String fix = last.fix() + " Further schema errors not shown: " + Messages.formatNumber(omitted)
                + ". Fix these, then run the command again.";
        all.add(new Diagnostic(
                last.code(), last.severity(), last.file(), last.span(), last.message(), fix, last.related()));
        return all;
    }

    /** Selects one keyword to report for each value, which may have the wrong type, length and pattern at once. */
    private static Map<Path, String> selectFormKeywords(List<SchemaViolation> violations) {
        Map<Path, String> selected = new HashMap<>();
        for (SchemaViolation violation : violations) {
            if (FORM_KEYWORDS.contains(violation.keyword())) {
                selected.merge(
                        violation.path(),
                        violation.keyword(),
                        (a, b) -> FORM_KEYWORDS.indexOf(a) < FORM_KEYWORDS.indexOf(b) ? a : b);
            }
        }
        return selected;
    }

    private void report(SchemaViolation violation, Diagnostics diagnostics, List<Path> invalidPaths) {
        Path at = violation.path();
        invalidPaths.add(at);
        JsonNode value = violation.value();
        if (isVariableWithDollar(violation)) {
            diagnostics.add(Code.SC105, at, """
            `%s` takes the name of a variable, not a reference to it.

            Remove the `$` and any braces.""", formatPath(at));
            return;
        }
        if (isSecretPath(at) && value.isValueNode() && !value.isNull()) {
            diagnostics.add(Code.AC105, at, """
                    `%s` may contain a plaintext secret: it is neither a reference nor a hash.

                    Set `password` to a mapping with `env`, `file` or `bcrypt` (a complete bcrypt hash).""", formatPath(at));
            return;
        }
        if (value.isTextual() && Secrets.looksLikeSecret(value.asText())) {
            return; // TextRules reports a secret wherever it appears
        }
        if (violation.keyword().equals("additionalProperties")) {
            reportUnknownKey(violation, at, diagnostics, invalidPaths);
            return;
        }
        String name = at.parent() == null ? "" : Messages.quote(formatPath(at));
        var wording = new SchemaWording(violation, name);
        diagnostics.add(wording.code(), at, "%s\n\n%s", wording.message(), wording.fix());
    }

    /** The name must be in upper case, since a password may also begin with a dollar sign. */
    private static boolean isVariableWithDollar(SchemaViolation violation) {
        String key = violation.path().segment();
        return violation.keyword().equals("pattern")
                && (key.equals("env") || key.endsWith("_env"))
                && VARIABLE_REFERENCE.matcher(violation.value().asText()).matches();
    }

    /** Returns whether a key on this path usually holds a secret, which a message must not repeat. */
    private static boolean isSecretPath(Path at) {
        for (Path ancestor = at; ancestor != null; ancestor = ancestor.parent()) {
            if (Secrets.isSecretKey(ancestor.segment())) {
                return true;
            }
        }
        return false;
    }

    private void reportUnknownKey(
            SchemaViolation violation, Path at, Diagnostics diagnostics, List<Path> invalidPaths) {
        String key = violation.property();
        Path keyPath = at.child(key).key();
        invalidPaths.add(keyPath);
        List<String> known = violation.knownKeys();
        String fix = NameSuggester.findClosest(key, known)
                .map(m -> "Did you mean " + Messages.quote(m) + "?")
                .orElse("Valid keys: " + String.join(", ", known) + ".");

        String name = at.parent() == null ? "the file" : Messages.quote(formatPath(at));
        diagnostics.add(Code.SC101, keyPath, "Unknown key `%s` in %s.\n\n%s", key, name, fix);
    }

    /** Formats a path as users write it, such as {@code sites[0].name}. */
    private static String formatPath(Path at) {
        return String.join(".", at.segments()).replaceAll("\\.(\\d+)(?=\\.|$)", "[$1]");
    }
}
