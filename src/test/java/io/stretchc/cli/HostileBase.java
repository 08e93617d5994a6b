package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.application.session.DiagnosticReporter;
import io.stretchc.application.session.Resources;
import io.stretchc.application.session.SourceText;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cli.ConfTokens.Kind;
import io.stretchc.cli.ConfTokens.Token;
import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.language.schema.TopologySchema;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.Screen;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A valid topology from which variants with hostile values are derived. A harmless value shows how a field affects the
 * compiled files. A hostile value must have exactly that effect, or be rejected with readable diagnostics.
 */
final class HostileBase {
    private static final Path DIRECTORY = Path.of("src/test/hostile");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final TopologySchema SCHEMA = Resources.topologySchema();
    private static final ConfigCompiler COMPILER = new ConfigCompiler(Resources.templates());

    /** A harmless value that occurs nowhere else in a topology. */
    private static final String HARMLESS = "zq7";

    private final String name;
    private final HostileTopology topology;

    private HostileBase(String name, HostileTopology topology) {
        this.name = name;
        this.topology = topology;
    }

    /** How many values to try in a referenced field without updating the references, which is rejected anyway. */
    private static final int VALUES_WITHOUT_REFERENCES = 3;

    static List<HostileBase> all() throws IOException {
        var bases = new ArrayList<HostileBase>();
        for (String name : List.of(
                "accounts.yaml",
                "mirrored.yaml",
                "operator.yaml",
                "resolver.yaml",
                "routes.yaml",
                "sites.yaml",
                "super-cluster.yaml")) {
            HostileTopology topology = HostileTopology.read(DIRECTORY.resolve(name));
            assertThat(load(topology.escaped()).checked().failed()).as(name).isFalse();
            bases.add(new HostileBase(name, topology));
        }
        return bases;
    }

    HostileTopology topology() {
        return topology;
    }

    @Override
    public String toString() {
        return name;
    }

    /** Checks these values in one field and, if other fields refer to it, also in those. */
    void checkField(String pointer, List<String> values) {
        String original = topology.at(pointer);
        var alone = new Variant(v -> topology.with(pointer, v), original);
        var everywhere = new Variant(v -> topology.renamed(pointer, v), original);
        if (alone.text(HARMLESS).equals(everywhere.text(HARMLESS))) {
            values.forEach(alone::check);
        } else {
            values.stream().limit(VALUES_WITHOUT_REFERENCES).forEach(alone::check);
            values.forEach(everywhere::check);
        }
    }

    /** Checks these texts as additional keys of a mapping. */
    void checkKeys(String pointer, List<String> keys) {
        keys.forEach(new Variant(k -> topology.withKey(pointer, k), "")::check);
    }

    /** Checks a value that appears unescaped in the YAML text. */
    void checkRaw(String pointer, String value) {
        var variant = new Variant(v -> topology.with(pointer, v), topology.at(pointer));
        variant.check(value, variant.topology.apply(value).raw());
    }

    /**
     * The files that a harmless value produces.
     *
     * @param exact false if the schema accepts no harmless value, so that the original value was used; numbers may then
     *     differ, too
     */
    private record Template(String harmlessValue, Map<String, String> files, boolean exact) {}

    /** Topologies that differ from one another only in a value. */
    private static final class Variant {
        private final Function<String, HostileTopology> topology;
        private final String original;
        private @Nullable Template template;

        Variant(Function<String, HostileTopology> topology, String original) {
            this.topology = topology;
            this.original = original;
        }

        String text(String value) {
            return topology.apply(value).escaped();
        }

        void check(String value) {
            check(value, text(value));
        }

        void check(String value, String text) {
            try {
                TopologyLoader.Loaded loaded = load(text);
                assertReportsAreSafe(loaded);
                if (!loaded.checked().failed()) {
                    assertSameFiles(template(), files(loaded), value);
                }
            } catch (AssertionError | RuntimeException | StackOverflowError | IOException e) {
                throw new AssertionError(
                        "with the value " + Messages.quote(value) + ": " + Messages.sanitizeSentence(e.toString()), e);
            }
        }

        private Template template() {
            Template known = template == null ? deriveTemplate() : template;
            template = known;
            return known;
        }

        private Template deriveTemplate() {
            for (String harmlessValue : List.of(HARMLESS, original + HARMLESS)) {
                TopologyLoader.Loaded loaded = load(text(harmlessValue));
                if (!loaded.checked().failed()) {
                    return new Template(harmlessValue, files(loaded), /* exact= */ true);
                }
            }
            return new Template(original, files(load(text(original))), /* exact= */ false);
        }
    }

    private static TopologyLoader.Loaded load(String text) {
        return new TopologyLoader.Loaded(
                new SourceText("t.yaml", text, List.of()), CheckedTopology.of(() -> SCHEMA, "t.yaml", text, null));
    }

    private static Map<String, String> files(TopologyLoader.Loaded loaded) {
        var files = new TreeMap<String, String>();
        COMPILER.compile(Objects.requireNonNull(loaded.checked().topology()))
                .forEach(f -> files.put(f.path(), f.text()));
        return files;
    }

    /** Asserts that no report contains control characters or secrets, and that the machine formats can be parsed. */
    private static void assertReportsAreSafe(TopologyLoader.Loaded loaded) throws IOException {
        List<TopologyLoader.Loaded> files = List.of(loaded);
        int findings = loaded.checked().diagnostics().size();
        String text = DiagnosticReporter.render(files, DiagnosticReporter.Format.text, Screen.FILE);
        String github = DiagnosticReporter.render(files, DiagnosticReporter.Format.github, Screen.FILE);
        String json = DiagnosticReporter.render(files, DiagnosticReporter.Format.json, Screen.FILE);
        String sarif = DiagnosticReporter.render(files, DiagnosticReporter.Format.sarif, Screen.FILE);

        assertPlainText(text);
        assertPlainText(github);
        assertThat(github.lines()).hasSize(findings).allMatch(l -> l.startsWith("::"));
        assertThat(JSON.readTree(json).path("diagnostics")).hasSize(findings);
        assertThat(JSON.readTree(sarif).at("/runs/0/results")).hasSize(findings);
    }

    private static void assertPlainText(String report) {
        assertThat(report.codePoints()
                        .filter(c -> c != '\n' && Messages.isControlCharacter(c))
                        .toArray())
                .as("characters that act, in %s", report)
                .isEmpty();
        assertThat(report.contains("BEGIN PRIVATE") || report.contains("SUAIBDP") || report.contains("user:secret"))
                .as("a secret is shown in %s", report)
                .isFalse();
        assertThat(report.length()).as("length of the report").isLessThan(100_000);
    }

    private static void assertSameFiles(Template template, Map<String, String> files, String value) throws IOException {
        var expected = new TreeMap<String, String>();
        template.files.forEach((path, text) -> {
            boolean moves = !files.containsKey(path);
            expected.put(moves ? path.replace(template.harmlessValue, value) : path, text);
        });
        assertThat(files.keySet()).isEqualTo(expected.keySet());
        for (Map.Entry<String, String> file : files.entrySet()) {
            String path = file.getKey();
            assertThat(path).matches("[A-Za-z0-9_.:-]+(/[A-Za-z0-9_.:-]+)*").doesNotContainPattern("(^|/)[.]+(/|$)");
            String reference = Objects.requireNonNull(expected.get(path));
            if (reference.equals(file.getValue())) {
                continue;
            }
            if (path.endsWith(".json")) {
                assertSameJson(template, JSON.readTree(reference), JSON.readTree(file.getValue()), value);
            } else {
                assertSameTokens(template, ConfTokens.of(reference), ConfTokens.of(file.getValue()), value);
            }
        }
    }

    private static void assertSameTokens(Template template, List<Token> reference, List<Token> actual, String value) {
        for (int i = 0; i < Math.min(reference.size(), actual.size()); i++) {
            Kind kind = reference.get(i).kind();
            String text = actual.get(i).text();
            boolean number = !template.exact && kind == Kind.BARE && text.matches("-?[0-9]+(\\.[0-9]+)?");
            assertThat(actual.get(i).kind())
                    .as("kind of token %s, `%s`", i, text)
                    .isEqualTo(kind);
            if (!number) {
                assertSameText(template, reference.get(i).text(), text, value);
            }
        }
        assertThat(actual).hasSameSizeAs(reference);
    }

    private static void assertSameJson(Template template, JsonNode reference, JsonNode actual, String value) {
        assertThat(actual.getNodeType()).isEqualTo(reference.getNodeType());
        assertThat(actual.fieldNames()).toIterable().containsExactlyElementsOf(reference::fieldNames);
        for (Map.Entry<String, JsonNode> field : reference.properties()) {
            assertSameText(
                    template,
                    field.getValue().asText(),
                    actual.path(field.getKey()).asText(),
                    value);
        }
    }

    private static void assertSameText(Template template, String reference, String actual, String value) {
        boolean unchanged = !template.exact && actual.equals(reference);
        boolean isLiteral = actual.equals(reference.replace(template.harmlessValue, value));
        if (!unchanged && !isLiteral && !namesVariable(template, reference, actual, value)) {
            throw new AssertionError("a text became " + Messages.quote(actual) + ", where the innocent value made it "
                    + Messages.quote(reference));
        }
    }

    /** The name of a cluster is a part of the name of the variable with its gateway URLs. */
    private static boolean namesVariable(Template template, String reference, String actual, String value) {
        String harmlessSuffix = RouteAuthorization.nameGatewayVariable("", template.harmlessValue);
        return reference.endsWith(harmlessSuffix)
                && actual.matches("\\$[A-Z0-9_]+")
                && actual.equals(reference.replace(harmlessSuffix, RouteAuthorization.nameGatewayVariable("", value)));
    }
}
