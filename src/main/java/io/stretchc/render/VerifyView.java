package io.stretchc.render;

import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.json.JsonResult;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The findings of a verification.
 *
 * @param findings the findings, broken ones first
 * @param accepted the number of broken invariants that the topology accepts; their findings are left out
 */
public record VerifyView(String cluster, List<Finding> findings, int accepted) {
    private static final int MOST = 10;

    public VerifyView {
        findings = findings.stream().sorted().toList();
    }

    /** The findings without those that the topology accepts. */
    public static VerifyView of(ResolvedTopology topology, List<Finding> findings) {
        boolean accepts = topology.source().accepted().contains(Invariant.IV108.name());
        List<Finding> kept = findings.stream()
                .filter(f -> !accepts || f.invariant() != Invariant.IV108 || f.verdict() != Verdict.BROKEN)
                .toList();
        return new VerifyView(topology.backbone().name(), kept, kept.size() < findings.size() ? 1 : 0);
    }

    /** The number of findings with this verdict. */
    public long count(Verdict verdict) {
        return findings.stream().filter(f -> f.verdict() == verdict).count();
    }

    /** The number of invariants that have a finding with this verdict. */
    private long invariants(Verdict verdict) {
        return all(verdict).stream().map(Finding::invariant).distinct().count();
    }

    private List<Finding> all(Verdict verdict) {
        return findings.stream().filter(f -> f.verdict() == verdict).toList();
    }

    /** One JSON document. {@code format} increases when readers have to change. */
    public String json() {
        return JsonResult.text(
                "cluster", cluster,
                "broken", invariants(Verdict.BROKEN),
                "unknown", invariants(Verdict.UNKNOWN),
                "hold", invariants(Verdict.HOLDS),
                "accepted", Optional.of(accepted).filter(a -> a > 0),
                "findings", findings.stream().map(VerifyView::json).toList());
    }

    private static Map<String, @Nullable Object> json(Finding f) {
        return fields(
                "code", f.invariant().name(),
                "title", f.invariant().title(),
                "verdict", f.verdict(),
                "subject", f.subject(),
                "evidence", f.evidence(),
                "way_out", f.verdict() == Verdict.BROKEN ? f.invariant().wayOut() : Optional.empty());
    }

    /** For a person: first what is broken, with evidence and fix, then what is unknown, then what holds. */
    public String text(Screen screen) {
        var text = new TextLines();
        for (Verdict verdict : List.of(Verdict.BROKEN, Verdict.UNKNOWN)) {
            all(verdict).stream()
                    .collect(Collectors.groupingBy(Finding::invariant, TreeMap::new, Collectors.toList()))
                    .forEach((invariant, some) -> group(invariant, verdict, some, text, screen));
        }
        all(Verdict.HOLDS).forEach(f -> title(f.invariant(), f.verdict(), text, screen));
        text.add("\n");
        text.line(
                "%s: %s broken, %s unknown, %s hold%s",
                Messages.plain(cluster),
                invariants(Verdict.BROKEN),
                invariants(Verdict.UNKNOWN),
                invariants(Verdict.HOLDS),
                accepted == 0 ? "" : "; " + accepted + " accepted");
        return screen.lines(text.toString());
    }

    private static void group(
            Invariant invariant, Verdict verdict, List<Finding> findings, TextLines text, Screen screen) {
        title(invariant, verdict, text, screen);
        List<FindingGroup<Finding>> groups = FindingGroup.of(findings, Finding::evidence, f -> invariant);
        for (FindingGroup<Finding> alike : groups.stream().limit(MOST).toList()) {
            Finding f = alike.first();
            text.add(screen.paragraph("    ", "      ", f.subject() + ": " + f.evidence()));
            text.add(alike.same(screen, "      ", Finding::subject, MOST));
        }
        text.more("    ", groups.size() - MOST);
        text.add(verdict == Verdict.BROKEN ? screen.paragraph("    fix: ", "      ", invariant.wayOut()) : "");
        text.add("\n");
    }

    private static void title(Invariant invariant, Verdict verdict, TextLines text, Screen screen) {
        int colour = switch (verdict) {
            case BROKEN -> 31;
            case UNKNOWN -> 33;
            case HOLDS -> 32;
        };
        String word = String.format(Locale.ROOT, "%-7s", JsonResult.word(verdict));
        text.line("%s %s  %s", screen.painted(colour, word), invariant, invariant.title());
    }
}
