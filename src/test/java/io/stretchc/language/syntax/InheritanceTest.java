package io.stretchc.language.syntax;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Path;
import io.stretchc.language.diag.Result;
import io.stretchc.language.schema.JsonView;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InheritanceTest {
    private static SourceDocument read(String file, String text) {
        return requireNonNull(YamlReader.read(file, text).value());
    }

    private static Result<SourceDocument> merge(String base, String variation) {
        return Inheritance.merge(read("base.yaml", base), read("own.yaml", "extends: base.yaml\n" + variation));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    a: { x: 1, y: 2 }                                  | a: { y: 3, z: 4 }                     | a: { x: 1, y: 3, z: 4 }
    a: { x: 1, y: 2 }                                  | a: { y: null }                        | a: { x: 1 }
    a: { x: 1 }                                        | a:                                    | a:
    a: { x: 1 }                                        | a: { x: "null" }                      | a: { x: "null" }
    a: { x: 1 }                                        | a: 2                                  | a: 2
    a: [x, y]                                          | a: [z]                                | a: [z]
    a: [{ code: x }]                                   | a: [{ code: y }]                      | a: [{ code: y }]
    a: [{ name: m }]                                   | a: []                                 | a: []
    a: [{ name: m, x: 1 }, { name: n }]                | a: [{ name: o }, { name: m, y: 2 }]   | a: [{ name: m, x: 1, y: 2 }, { name: n }, { name: o }]
    a: [{ name: m, x: 1 }]                             | a: [{ kv: m }]                        | a: [{ name: m, x: 1 }, { kv: m }]
    a: [{ user: m, x: 1 }]                             | a: [{ user: m, x: 2 }]                | a: [{ user: m, x: 2 }]
    a: [{ name: m, x: 1 }]                             | a: [{ name: m, x: 2 }, { name: m }]   | a: [{ name: m, x: 2 }, { name: m }]
    a: [{ name: m, account: A }]                       | a: [{ name: m, account: B }]          | a: [{ name: m, account: A }, { name: m, account: B }]
    a: [{ kv: m, account: A }, { kv: m, account: B }]  | a: [{ kv: m, account: B, x: 1 }]      | a: [{ kv: m, account: A }, { kv: m, account: B, x: 1 }]
    a: [{ name: m, x: 1 }]                             | a: [{ nmae: m }]                      | a: [{ name: m, x: 1 }, { nmae: m }]
    """)
    void aVariationEqualsTheFileThatItStandsFor(String base, String variation, String expected) {
        SourceDocument merged = requireNonNull(merge(base, variation).value());
        SourceDocument written = read("written.yaml", expected);

        assertThat(JsonView.of(merged.root())).isEqualTo(JsonView.of(written.root()));
        assertThat(merged.hash()).isEqualTo(written.hash());
    }

    @Test
    void anEntryThatMatchesSeveralIsAnError() {
        Result<SourceDocument> merged =
                merge("a: [{ name: m, account: A }, { name: m, account: B }]", "a: [{ name: m }]");

        assertThat(merged.value()).isNull();
        assertThat(merged.diagnostics()).singleElement().satisfies(error -> {
            assertThat(error.file()).isEqualTo("own.yaml");
            assertThat(error.related())
                    .hasSize(2)
                    .allMatch(related -> related.file().equals("base.yaml"));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    old   | { name: old, x: 1 }                      | true
    old   | { name: old, account: A }                | true
    B/old | { name: old, account: B }                | true
    B/old | { name: old, account: A }                | false
    old   | { name: old, account: B }                | false
    old   | { name: old, account: A, subjects: [a] } | false
    old   | { name: other }                          | false
    """)
    void anOverrideMustFollowARename(String former, String entry, boolean isError) {
        Result<SourceDocument> merged =
                merge("a: [{ name: new, account: A, renamed_from: " + former + " }]", "a: [" + entry + "]");

        assertThat(merged.diagnostics())
                .extracting(Diagnostic::code)
                .isEqualTo(isError ? List.of(Code.YM108) : List.of());
    }

    @Test
    void aTextAloneCannotHaveABase() {
        assertThat(CheckedTopology.of(Topologies::schema, "a.yaml", "extends: b.yaml\n", null)
                        .diagnostics())
                .extracting(Diagnostic::code)
                .containsExactly(Code.YM108);
    }

    @Test
    void eachValueKeepsItsFile() {
        SourceDocument merged =
                requireNonNull(merge("a: { x: 1, y: 2 }", "a: { y: 3 }").value());

        assertThat(merged.span(Path.ROOT.child("a").child("x")).fileOr(merged.file()))
                .isEqualTo("base.yaml");
        assertThat(merged.span(Path.ROOT.child("a").child("y")).fileOr(merged.file()))
                .isEqualTo("own.yaml");
    }

    @Test
    void aWrittenDocumentKeepsItsHash() {
        SourceDocument document = read("a.yaml", """
    numbers: [3.0, 1e6, -1, "1", 2.10, 010]
    words: [true, "true", no, ~, "", "null", "a: b", "#", "ü\\u2028\\t", a b, "<<"]
    empty:
    "<<": { "": [], x: {} }
    text: |
      one
       two
    """);

        assertThat(read("b.yaml", YamlWriter.write(document)).hash()).isEqualTo(document.hash());
    }
}
