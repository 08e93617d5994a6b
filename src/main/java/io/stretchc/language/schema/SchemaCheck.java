package io.stretchc.language.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Nearest;
import io.stretchc.language.diag.Path;
import io.stretchc.language.diag.Secrets;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.SourceDocument;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks a document against the topology's schema. Where text is expected, a plain scalar is text whatever it looks
 * like ({@code name: 2.10} is the name "2.10").
 */
public record SchemaCheck(TopologySchema schema) {
    private static final int SHOWN = 200;
    private static final List<String> FORMS = List.of("type", "const", "enum", "minLength", "pattern", "maxLength");

    /**
     * The findings of the schema.
     *
     * @param broken paths whose values the reader must ignore
     */
    public record Verdict(List<Diagnostic> diagnostics, List<Path> broken) {}

    /** Checks a document. */
    public Verdict check(SourceDocument document) {
        List<BrokenRule> errors = schema.broken(JsonView.of(document.root(), schema));
        var found = new Diagnostics(document);
        var broken = new ArrayList<Path>();
        Map<Path, String> forms = forms(errors);
        List<BrokenRule> told = errors.stream()
                .filter(e -> !FORMS.contains(e.keyword()) || e.keyword().equals(forms.get(e.at())))
                .toList();
        told.stream().limit(SHOWN).forEach(e -> report(e, found, broken));
        told.stream().skip(SHOWN).forEach(e -> broken.add(e.at()));
        return new Verdict(withRest(found.sorted(), told.size() - SHOWN), broken);
    }

    /** Adds the number of findings that are not shown to the last one, so that nobody takes the list for complete. */
    private static List<Diagnostic> withRest(List<Diagnostic> shown, int more) {
        if (more <= 0 || shown.isEmpty()) {
            return shown;
        }
        var all = new ArrayList<>(shown);
        Diagnostic last = all.remove(all.size() - 1);
        String rest = last.fix() + " The schema has " + Messages.number(more)
                + " more findings, which are not shown; run again after fixing these.";
        all.add(new Diagnostic(
                last.code(), last.severity(), last.file(), last.span(), last.message(), rest, last.related()));
        return all;
    }

    /** Selects one finding about the form of each value, which may have the wrong type, length and pattern at once. */
    private static Map<Path, String> forms(List<BrokenRule> errors) {
        Map<Path, String> first = new HashMap<>();
        for (BrokenRule e : errors) {
            if (FORMS.contains(e.keyword())) {
                first.merge(e.at(), e.keyword(), (a, b) -> FORMS.indexOf(a) < FORMS.indexOf(b) ? a : b);
            }
        }
        return first;
    }

    private void report(BrokenRule e, Diagnostics found, List<Path> broken) {
        Path at = e.at();
        broken.add(at);
        JsonNode value = e.value();
        if (secretAt(at) && value.isValueNode() && !value.isNull()) {
            found.add(Code.AC105, at, """
                    The value of `%s` is neither a reference nor a hash; it may be a secret in plain text.

                    Write `password` as a mapping with `env`, `file` or `bcrypt` (a whole bcrypt hash).
                    """, readable(at));
            return;
        }
        if (value.isTextual() && Secrets.looksSecret(value.asText())) {
            return; // TextRules reports a secret wherever it appears
        }
        if (e.keyword().equals("additionalProperties")) {
            unknownKey(e, at, found, broken);
            return;
        }
        String name = at.parent() == null ? "" : Messages.of(readable(at));
        var wording = new SchemaWording(e, e.keyword(), value, name);
        found.add(wording.code(), at, "%s", wording.text());
    }

    /** Returns whether the value at this path, or one above it, is a secret that a message must not repeat. */
    private static boolean secretAt(Path at) {
        for (Path p = at; p != null; p = p.parent()) {
            if (Secrets.namesSecret(p.segment())) {
                return true;
            }
        }
        return false;
    }

    private void unknownKey(BrokenRule e, Path at, Diagnostics found, List<Path> broken) {
        String key = e.property();
        Path where = at.child(key).key();
        broken.add(where);
        List<String> known = TopologySchema.keysAround(e);
        String fix = Nearest.to(key, known)
                .map(m -> "Did you mean " + Messages.of(m) + "?")
                .orElse("Known keys here: " + String.join(", ", known) + ".");
        if (key.equals("consumers")
                && at.parent() != null
                && at.parent().segment().equals("streams")) {
            fix = "stretchc does not manage consumers. Remove the key, and create them in the application or with"
                    + " `nats consumer add`.";
        }
        String name = at.parent() == null ? "the file" : Messages.of(readable(at));
        found.add(Code.SC101, where, "The key `%s` is unknown in %s.\n\n%s", key, name, fix);
    }

    private static String readable(Path at) {
        return String.join(".", at.segments()).replaceAll("\\.(\\d+)(?=\\.|$)", "[$1]");
    }
}
