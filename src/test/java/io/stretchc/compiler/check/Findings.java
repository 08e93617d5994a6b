package io.stretchc.compiler.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.resolve.Resolver;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.read.TopologyReader;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.YamlReader;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs all rules on a topology, and returns the findings with one code, whether or not they are accepted. */
final class Findings {
    private static final Pattern VALUE = Pattern.compile("`([^`]*)`|\\b(\\d+(?:\\.\\d+)*)\\b");

    private Findings() {}

    /** Returns the values that a text names, in order: what it quotes, and its numbers and versions. */
    static List<String> values(String text) {
        return VALUE.matcher(text)
                .results()
                .map(m -> m.group(1) == null ? m.group(2) : m.group(1))
                .toList();
    }

    /** Returns the values in the message of the only finding with a code. */
    static List<String> valuesOfOnly(String yaml, Code code) {
        return values(only(yaml, code).message());
    }

    /** Returns the only finding with a code, and fails if there are none or several. */
    static Diagnostic only(String yaml, Code code) {
        List<Diagnostic> found = of(yaml, code);
        assertThat(found).as("findings with the code %s", code).hasSize(1);
        return found.get(0);
    }

    static List<String> messages(String yaml, Code code) {
        return of(yaml, code).stream().map(Diagnostic::message).toList();
    }

    static List<Diagnostic> of(String yaml, Code code) {
        SourceDocument document =
                Objects.requireNonNull(YamlReader.read("topology.yaml", yaml).value(), "not YAML");
        RuleSet.Result result =
                RuleSet.check(document, Resolver.resolve(TopologyReader.read(document.root(), null), List.of()));
        return Stream.concat(result.diagnostics().stream(), result.accepted().stream())
                .filter(d -> d.code() == code)
                .toList();
    }
}
