package io.stretchc.compiler.check;

import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Path;
import io.stretchc.language.diag.Span;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies the rules for one cluster to each mirrored site, as if it were the primary. */
record MirroredSiteRules(MirroredTopology topology, List<Rule> clusterRules, Diagnostics diagnostics) {
    /** Findings of both sites that have the same cause, although their texts may name the site's servers or cluster. */
    private record Cause(Code code, Span span) {
        static Cause of(Diagnostic finding) {
            return new Cause(finding.code(), finding.span());
        }
    }

    void check(ResolvedTopology both) {
        clusterRules.stream().filter(Rule::spansSites).forEach(rule -> rule.check(both, diagnostics));
        if (topology.source().lifecycle().kind() == Lifecycle.Kind.KUBERNETES) {
            KubernetesRules.checkMirroredSites(both, diagnostics);
        }
        SiteName primary = topology.mirroring().primary();
        SiteName standby = topology.otherSite(primary);
        List<Diagnostic> ofPrimary = checkSite(primary);
        List<Diagnostic> ofStandby = checkSite(standby);
        Set<Cause> primaryCauses = ofPrimary.stream().map(Cause::of).collect(Collectors.toSet());
        Set<Cause> standbyCauses = ofStandby.stream().map(Cause::of).collect(Collectors.toSet());
        for (Diagnostic finding : ofPrimary) {
            diagnostics.add(standbyCauses.contains(Cause.of(finding)) ? finding : inSite(primary, finding));
        }
        ofStandby.stream()
                .filter(finding -> !primaryCauses.contains(Cause.of(finding)))
                .forEach(finding -> diagnostics.add(inSite(standby, finding)));
    }

    private List<Diagnostic> checkSite(SiteName site) {
        var collector = new Diagnostics(documentOf(site));
        // With the declared accounts, users and mappings have their positions in the file.
        ResolvedTopology asPrimary = topology.resolve(SiteView.of(site, SiteRoles.initial(site)))
                .withAccess(topology.source().access());
        clusterRules.stream().filter(rule -> !rule.spansSites()).forEach(rule -> rule.check(asPrimary, collector));
        // A cluster that is confined to one site is the point of this design.
        List<Diagnostic> findings = collector.sorted().stream()
                .filter(finding -> finding.code() != Code.QM102)
                .toList();
        return withoutRepetitionsForControlBuckets(findings);
    }

    /** What is wrong with the servers or an account is reported for the declared streams, if it affects them too. */
    private List<Diagnostic> withoutRepetitionsForControlBuckets(List<Diagnostic> findings) {
        Path firstBucket =
                Path.ROOT.child("streams").at(topology.source().streamEntries().size());
        Span ofBuckets = diagnostics.document().span(firstBucket);
        Set<Code> reportedElsewhere = findings.stream()
                .filter(finding -> !finding.span().equals(ofBuckets))
                .map(Diagnostic::code)
                .collect(Collectors.toSet());
        return findings.stream()
                .filter(finding -> topology.source().streamEntries().isEmpty()
                        || !finding.span().equals(ofBuckets)
                        || !reportedElsewhere.contains(finding.code()))
                .toList();
    }

    private static Diagnostic inSite(SiteName site, Diagnostic finding) {
        String message = "In site " + Messages.quote(site) + ": " + finding.message();
        return new Diagnostic(
                finding.code(),
                finding.severity(),
                finding.file(),
                finding.span(),
                message,
                finding.fix(),
                finding.related());
    }

    /** Returns the document in which a site is the only one, as in the topology of that site. */
    private SourceDocument documentOf(SiteName site) {
        SourceDocument document = diagnostics.document();
        Topology source = topology.source();
        int index = source.sites().indexOf(source.site(site).orElseThrow());
        var root = (SourceNode.Mapping) document.root();
        List<SourceNode.Entry> entries = root.entries().stream()
                .map(entry -> entry.key().text().equals("sites") && entry.value() instanceof SourceNode.Sequence sites
                        ? new SourceNode.Entry(
                                entry.key(),
                                new SourceNode.Sequence(List.of(sites.items().get(index)), sites.span()))
                        : entry)
                .toList();
        return new SourceDocument(document.file(), new SourceNode.Mapping(entries, root.span()));
    }
}
