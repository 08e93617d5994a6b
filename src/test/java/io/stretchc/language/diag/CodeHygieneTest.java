package io.stretchc.language.diag;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.compiler.check.RuleSet;
import io.stretchc.compiler.resolve.Resolver;
import io.stretchc.language.read.TopologyReader;
import io.stretchc.language.schema.SchemaCheck;
import io.stretchc.language.schema.TopologyLimits;
import io.stretchc.language.schema.TopologySchema;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the enum, the code that reports diagnostics, and the pages all have the same set of codes. */
class CodeHygieneTest {
    private static final Path PAGES = Path.of("src/docs/codes");
    private static final Path SOURCES = Path.of("src/main/java");
    private static final Pattern REPORTED = Pattern.compile("\\bCode\\.(\\w+)");

    /** Codes about files or their sizes rather than their contents: their examples are commands. */
    private static final Set<Code> FILE_CODES =
            EnumSet.of(Code.FS101, Code.FS102, Code.FS103, Code.FS104, Code.FS105, Code.YM106, Code.YM108, Code.TP119);

    @Test
    void everyCodeHasAPageAndEveryPageACode() throws IOException {
        try (Stream<Path> pages = Files.list(PAGES)) {
            assertThat(pages.map(p -> p.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(Stream.of(Code.values(), Invariant.values())
                            .flatMap(Stream::of)
                            .map(c -> c + ".md")
                            .toList());
        }
    }

    @Test
    void everyCodeIsReportedSomewhere() throws IOException {
        var reported = new TreeSet<String>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".java")).toList()) {
                if (!file.endsWith("Code.java")) {
                    REPORTED.matcher(Files.readString(file)).results().forEach(m -> reported.add(m.group(1)));
                }
            }
        }

        assertThat(Code.values()).allMatch(c -> reported.contains(c.toString()));
    }

    @ParameterizedTest
    @EnumSource
    void codePageStartsWithTitleAndSeverity(Code code) throws IOException {
        assertThat(page(code))
                .startsWith("# " + code + ": " + code.title(), code.severity().toString(), "");
    }

    @ParameterizedTest
    @EnumSource
    void codePageHasAnExampleAndARemedy(Code code) throws IOException {
        assertThat(page(code))
                .containsSubsequence("", "Example", "", "What to do")
                .doesNotContainSequence("", "");
        assertThat(page(code))
                .hasSizeBetween(12, 40)
                .allSatisfy(
                        line -> assertThat(line).hasSizeLessThanOrEqualTo(90).doesNotContain("\t"));
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"FS103", "TP111"})
    void codePageExplainsAcceptUnlessTheCodeIsAnError(Code code) throws IOException {
        boolean acceptable = code.severity() != Severity.ERROR;

        assertThat(page(code).stream().anyMatch(l -> l.contains("accept: [{ code: " + code + ", reason: \"")))
                .isEqualTo(acceptable);
    }

    @ParameterizedTest
    @EnumSource
    void exampleOnACodePageTriggersThatCode(Code code) throws IOException {
        if (FILE_CODES.contains(code)) {
            assertThat(example(code)).contains("stretchc ");
        } else {
            assertThat(reportedCodes(example(code))).contains(code);
        }
    }

    private static List<String> page(Code code) throws IOException {
        return Files.readAllLines(PAGES.resolve(code + ".md"));
    }

    /** Returns the example of a page: the indented lines between its two headings. */
    private static String example(Code code) throws IOException {
        List<String> page = page(code);
        return String.join("\n", page.subList(page.indexOf("Example") + 1, page.indexOf("What to do")))
                .stripIndent();
    }

    private static List<Code> reportedCodes(String yaml) throws IOException {
        Result<SourceDocument> read = YamlReader.read("topology.yaml", yaml);
        var all = new ArrayList<>(read.diagnostics());
        SourceDocument document = read.value();
        if (document != null) {
            all.addAll(TopologyLimits.check(document, TopologyReader.read(document.root(), null)));
            var schema = new SchemaCheck(TopologySchema.of(Files.readString(Topologies.KEYS_FILE)));
            SchemaCheck.Verdict form = schema.check(document);
            all.addAll(form.diagnostics());
            all.addAll(RuleSet.check(
                            document, Resolver.resolve(TopologyReader.read(document.root(), null), form.invalidPaths()))
                    .diagnostics());
        }
        return all.stream().map(Diagnostic::code).toList();
    }
}
