package io.stretchc.compiler.check;

import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Resolver;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Path;
import io.stretchc.language.diag.Result;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.read.TopologyReader;
import io.stretchc.language.schema.ExtensionKeys;
import io.stretchc.language.schema.SchemaCheck;
import io.stretchc.language.schema.TopologyLimits;
import io.stretchc.language.schema.TopologySchema;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Inheritance;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.YamlReader;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The result of loading a topology: parsed as YAML, validated against the schema, completed with defaults, and checked
 * against all rules.
 *
 * @param topology null if the text is not valid YAML, or exceeds a limit
 * @param document the parsed source with positions; null if the topology is
 * @param diagnostics the findings of all stages, in source order
 * @param accepted the findings that the topology lists under {@code accept}
 */
public record CheckedTopology(
        @Nullable ResolvedTopology topology,
        @Nullable SourceDocument document,
        List<Diagnostic> diagnostics,
        List<Diagnostic> accepted) {
    /**
     * Parses, resolves and checks a topology.
     *
     * @param schema supplies the schema; it is called only after parsing, so another thread can load the schema
     *     meanwhile
     * @param file the file name to show in findings
     * @param version overrides the declared nats-server version; null to use the declared one
     */
    public static CheckedTopology of(
            Supplier<TopologySchema> schema, String file, String text, @Nullable ServerVersion version) {
        return of(schema, YamlReader.read(file, text), version);
    }

    /** Resolves and checks a topology that is parsed, and merged with its bases. */
    public static CheckedTopology of(
            Supplier<TopologySchema> schema, Result<SourceDocument> parsed, @Nullable ServerVersion version) {
        SourceDocument written = parsed.value();
        if (written == null) {
            return unread(parsed.diagnostics());
        }
        if (written.has(Inheritance.KEY)) {
            var findings = new Diagnostics(written);
            findings.add(Code.YM108, Path.ROOT.child(Inheritance.KEY), """
    The base of this topology is not available, because only its text was given.

    Pass the path of the file instead.""");
            return unread(findings.sorted());
        }

        TopologySchema topologySchema = schema.get();
        SourceDocument document = new ExtensionKeys(topologySchema).removeFrom(written);
        Topology declared = TopologyReader.read(document.root(), version);
        List<Diagnostic> exceededLimits = TopologyLimits.check(document, declared);
        if (!exceededLimits.isEmpty()) {
            return unread(exceededLimits);
        }
        SchemaCheck.Verdict schemaFindings = new SchemaCheck(topologySchema).check(document);
        ResolvedTopology topology = MirroredTopology.of(declared)
                .filter(mirrored -> schemaFindings.invalidPaths().isEmpty())
                .map(MirroredTopology::resolveBoth)
                .orElseGet(() -> Resolver.resolve(declared, schemaFindings.invalidPaths()));
        RuleSet.Result ruleFindings = RuleSet.check(document, topology);
        var diagnostics = new ArrayList<>(parsed.diagnostics());
        diagnostics.addAll(schemaFindings.diagnostics());
        diagnostics.addAll(ruleFindings.diagnostics());
        return new CheckedTopology(
                topology, document, List.copyOf(new TreeSet<>(diagnostics)), ruleFindings.accepted());
    }

    /** Returns the result for a file that could not be read or parsed. */
    public static CheckedTopology unread(List<Diagnostic> diagnostics) {
        return new CheckedTopology(null, null, diagnostics, List.of());
    }

    /** Returns the {@linkplain SourceDocument#hash hash of the content}, or an empty string if parsing failed. */
    public String hash() {
        return document == null ? "" : document.hash();
    }

    /** Returns the two clusters of a valid topology with {@code cluster.mirroring}; empty for any other. */
    public Optional<MirroredTopology> mirrored() {
        return topology == null || failed() ? Optional.empty() : MirroredTopology.of(topology.source());
    }

    /** Returns whether errors make the topology unusable. */
    public boolean failed() {
        return topology == null || diagnostics.stream().anyMatch(d -> d.severity() == Severity.ERROR);
    }
}
