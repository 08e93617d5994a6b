package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Path;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.SourceNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs all rules, and separates the findings that the author accepts. */
public final class RuleSet {
    private static final List<Rule> RULES = List.of(
            new NameRules(),
            new ReferenceRules(),
            new FallbackRules(),
            new VersionRules(),
            new PortRules(),
            new AddressRules(),
            new AccessRules(),
            new LeafRules(),
            ExtraRules::check,
            new TlsRules(),
            new QuorumRules(),
            new RouteRules(),
            new PlacementRules(),
            new StreamRules(),
            new SubjectRules(),
            new RoomRules(),
            new LimitRules(),
            new LameDuckRules(),
            MappingRules::check,
            new DurabilityRules());

    private RuleSet() {}

    /**
     * The findings of the rules.
     *
     * @param accepted findings that the topology accepts with a reason
     */
    public record Verdict(List<Diagnostic> diagnostics, List<Diagnostic> accepted) {}

    /** Runs every rule over a topology; {@code document} is its source. */
    public static Verdict check(SourceDocument document, ResolvedTopology topology) {
        if (!(document.root() instanceof SourceNode.Mapping)) {
            return new Verdict(List.of(), List.of());
        }
        var found = new Diagnostics(document, topology.doubts()::exactly);
        RULES.forEach(rule -> rule.check(topology, found));
        var texts = new Diagnostics(document);
        TextRules.check(document.root(), texts);
        List<String> codes = topology.source().accepted();
        Map<Boolean, List<Diagnostic>> byAcceptance = Stream.concat(texts.sorted().stream(), found.sorted().stream())
                .collect(Collectors.partitioningBy(d -> d.severity() != Severity.ERROR
                        && codes.contains(d.code().name())));
        List<Diagnostic> accepted = byAcceptance.getOrDefault(true, List.of());
        var kept = new ArrayList<>(byAcceptance.getOrDefault(false, List.of()));
        var about = new Diagnostics(document);
        unfounded(topology, accepted, about);
        kept.addAll(about.sorted());
        return new Verdict(kept, accepted);
    }

    /** The only invariant of {@code verify} that can be accepted: that servers run the compiled configurations. */
    private static final String RUNNING = "IV108";

    private static void unfounded(ResolvedTopology topology, List<Diagnostic> accepted, Diagnostics found) {
        Path.ROOT.child("accept").each(topology.source().accepted(), (name, entry) -> {
            Path at = entry.child("code");
            boolean used = accepted.stream().anyMatch(d -> d.code().name().equals(name));
            if (used
                    || name.equals(RUNNING)
                    || name.isEmpty()
                    || topology.doubts().exactly(at)) {
                return;
            }
            Severity severity = Arrays.stream(Code.values())
                    .filter(c -> c.name().equals(name))
                    .map(Code::severity)
                    .findFirst()
                    .orElse(null);
            if (severity == null
                    || severity == Severity.ERROR
                    || topology.doubts().none()) {
                String why = severity == null
                        ? " is not a known code."
                        : severity == Severity.ERROR
                                ? " is an error, and errors cannot be accepted."
                                : " does not occur.";
                found.add(Code.TP111, at, """
                        The accepted finding `%s`%s

                        Remove it from `accept`.""", name, why);
            }
        });
    }
}
