package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.Resolver;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.read.TopologyReader;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.YamlReader;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Runs all rules on a topology, and returns the findings with one code, whether or not they are accepted. */
final class Findings {
    private Findings() {}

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
