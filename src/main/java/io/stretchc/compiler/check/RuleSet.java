package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Path;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.diag.Span;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Runs all rules, and separates the findings that the topology accepts from the others. */
public final class RuleSet {
    private static final List<Rule> RULES = List.of(
            new NameRules(),
            new ReferenceRules(),
            new SuperClusterRules(),
            new FallbackRules(),
            new VersionRules(),
            new PortRules(),
            new AddressRules(),
            GatewayRules::check,
            new AccessRules(),
            ImportRules::check,
            new LeafRules(),
            RemoteRules::check,
            ExtraRules::check,
            ExtraConflictRules::check,
            new RouteSettingRules(),
            new TlsRules(),
            new ExposureRules(),
            new QuorumRules(),
            new RouteRules(),
            new PlacementRules(),
            new StreamRules(),
            CopyRules::check,
            new ConsumerRules(),
            new SubjectRules(),
            new StorageRules(),
            new LimitRules(),
            new LameDuckRules(),
            MappingRules::check,
            new DurabilityRules(),
            new KubernetesRules());

    private RuleSet() {}

    /**
     * The findings of the rules.
     *
     * @param accepted the findings that the topology lists under {@code accept}
     */
    public record Result(List<Diagnostic> diagnostics, List<Diagnostic> accepted) {}

    /** Runs every rule over a topology; {@code document} is its source. */
    public static Result check(SourceDocument document, ResolvedTopology topology) {
        if (!(document.root() instanceof SourceNode.Mapping)) {
            return new Result(List.of(), List.of());
        }
        // Rules do not report on a value that already has a schema error; the checks of raw text always do.
        var ruleFindings = new Diagnostics(document, topology.doubts()::hasErrorAt);
        if (topology.isMirrored()) {
            MirroringRules.check(topology, RULES, ruleFindings);
        } else {
            MirroringRules.checkUnmirrored(topology.source(), ruleFindings);
            RULES.forEach(rule -> rule.check(topology, ruleFindings));
        }
        var textFindings = new Diagnostics(document);
        TextRules.check(document.root(), textFindings);

        var findings = new ArrayList<>(textFindings.sorted());
        findings.addAll(ruleFindings.sorted());
        var reported = new ArrayList<Diagnostic>();
        var accepted = new ArrayList<Diagnostic>();
        for (Diagnostic finding : findings) {
            if (finding.severity() != Severity.ERROR
                    && topology.source().accepted().contains(finding.code().name())) {
                accepted.add(finding);
            } else {
                reported.add(finding);
            }
        }

        var acceptListFindings = new Diagnostics(document);
        boolean skippedSites = topology.isMirrored() && MirroringRules.preventsDerivation(findings);
        if (!skippedSites) {
            checkAcceptList(topology, accepted, acceptListFindings);
        }
        reported.addAll(acceptListFindings.sorted());
        return new Result(reported, accepted);
    }

    /** Returns the reasons for which nats-server will reject some streams of a valid topology, without their positions. */
    public static List<Diagnostic> findRejections(ResolvedTopology topology, Predicate<StreamSpec> isSelected) {
        if (topology.source().accepted().contains(Code.ST113.name())) {
            return List.of();
        }
        var findings = new Diagnostics(new SourceDocument("", new SourceNode.Mapping(List.of(), Span.START)));
        StreamRules.check(topology, isSelected, findings);
        return findings.sorted().stream()
                .filter(finding -> finding.code() == Code.ST113)
                .toList();
    }

    /** Reports the entries of {@code accept} that have no effect. */
    private static void checkAcceptList(ResolvedTopology topology, List<Diagnostic> accepted, Diagnostics diagnostics) {
        Path.ROOT.child("accept").forEachItem(topology.source().accepted(), (name, entry) -> {
            Path path = entry.child("code");
            boolean used = accepted.stream().anyMatch(d -> d.code().name().equals(name));
            if (used
                    || name.equals(Topology.RUNNING_CONFIGURATION_CODE)
                    || name.isEmpty()
                    || topology.doubts().hasErrorAt(path)) {
                return;
            }
            explainUnusedCode(name, topology).ifPresent(reason -> diagnostics.add(Code.TP111, path, """
    `%s` in `accept` has no effect: %s

    Remove the entry.""", name, reason));
        });
    }

    /** Returns empty if the finding may only be hidden by a schema error. */
    private static Optional<String> explainUnusedCode(String name, ResolvedTopology topology) {
        Optional<Code> code =
                Arrays.stream(Code.values()).filter(c -> c.name().equals(name)).findFirst();
        if (code.isEmpty()) {
            return Optional.of("it is not a known code.");
        }
        if (code.get().severity() == Severity.ERROR) {
            return Optional.of("errors cannot be accepted.");
        }
        return topology.doubts().isEmpty() ? Optional.of("the topology has no such finding.") : Optional.empty();
    }
}
