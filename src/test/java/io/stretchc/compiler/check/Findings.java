package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.Resolver;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.read.TopologyReader;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.YamlReader;
import java.util.List;
import java.util.Objects;

/** The findings of all rules about a topology, accepted or not. */
final class Findings {
    private Findings() {}

    /** The findings with this code, as text. */
    static List<String> messages(String yaml, Code code) {
        return of(yaml, code).stream().map(Diagnostic::message).toList();
    }

    /** The findings with this code. */
    static List<Diagnostic> of(String yaml, Code code) {
        SourceDocument document =
                Objects.requireNonNull(YamlReader.read("topology.yaml", yaml).value(), "not YAML");
        RuleSet.Result verdict =
                RuleSet.check(document, Resolver.resolve(TopologyReader.read(document.root(), null), List.of()));
        return java.util.stream.Stream.concat(verdict.diagnostics().stream(), verdict.accepted().stream())
                .filter(d -> d.code() == code)
                .toList();
    }
}
