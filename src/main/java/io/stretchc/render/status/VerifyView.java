package io.stretchc.render.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.Remedy;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.FindingGroup;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of {@code verify}, and their rendering as text and JSON.
 *
 * @param findings the findings, those of violated invariants first
 * @param accepted the number of violated invariants that the topology accepts; their findings are omitted
 * @param expected the violations that a failover or a drain has made on purpose, and that last until the failback
 * @param lostServers the servers that the cluster has failed over from
 */
public record VerifyView(
        String cluster, List<Finding> findings, int accepted, Set<Finding> expected, List<ServerName> lostServers) {
    private static final int MAX_LISTED = 10;
    private static final int FILE_COLUMNS = 90;
    private static final String EXPECTED =
            "Expected until failback. When the servers can return, run `stretchc plan TOPOLOGY`.";

    public VerifyView {
        findings = findings.stream().sorted().toList();
    }

    private record Document(
            @JsonProperty("cluster") String cluster,
            @JsonProperty("broken") long violated,
            @JsonProperty("unknown") long unknown,
            @JsonProperty("hold") long satisfied,
            @JsonProperty("accepted") Optional<Integer> accepted,
            @JsonProperty("failed_over_from") Optional<List<String>> lostServers,
            @JsonProperty("findings") List<FindingJson> findings) {}

    private record FindingJson(
            @JsonProperty("code") String code,
            @JsonProperty("title") String title,
            @JsonProperty("verdict") Verdict verdict,
            @JsonProperty("site") Optional<SiteName> site,
            @JsonProperty("subject") String subject,
            @JsonProperty("account_name") Optional<String> accountName,
            @JsonProperty("expected") Optional<Boolean> expected,
            @JsonProperty("evidence") String evidence,
            @JsonProperty("not_checked") Optional<List<String>> notChecked,
            @JsonProperty("way_out") Optional<String> remedy) {}

    /** Creates the view without the violations that the topology accepts. Only IV108 can be accepted. */
    public static VerifyView of(ResolvedTopology topology, List<Finding> findings) {
        List<Finding> reported = findings.stream()
                .filter(finding -> !isAccepted(finding, topology))
                .toList();
        return new VerifyView(
                topology.backbone().name(),
                reported,
                reported.size() < findings.size() ? 1 : 0,
                new LinkedHashSet<>(),
                List.of());
    }

    /** Marks the expected violations. While servers are lost, the hosts cannot be ready for the failover of the topology. */
    public VerifyView withExpected(Set<Finding> violations, List<ServerName> lost) {
        Set<Finding> all = new LinkedHashSet<>(violations);
        findingsWith(Verdict.BROKEN).stream()
                .filter(finding -> finding.invariant().needsHosts() && !lost.isEmpty())
                .forEach(all::add);
        return new VerifyView(cluster, findings, accepted, all, lost);
    }

    /** Returns whether the cluster is failed over, and no check fails for another reason, such as a drain. */
    public boolean failsOnlyByFailover() {
        return !lostServers.isEmpty()
                && findingsWith(Verdict.BROKEN).stream()
                        .allMatch(finding -> expected.contains(finding)
                                && (finding.problem() == null
                                        || finding.problem().kind() != ProblemKind.DRAINED));
    }

    /** Returns whether a check has no verdict because something was not seen. */
    public boolean lacksEvidence() {
        return findings.stream().anyMatch(Finding::lacksEvidence);
    }

    private static boolean isAccepted(Finding finding, ResolvedTopology topology) {
        return finding.invariant() == Invariant.IV108
                && finding.verdict() != Verdict.HOLDS
                && topology.source().acceptsOtherConfigurations();
    }

    /** Returns the number of findings with this verdict. */
    public long count(Verdict verdict) {
        return findingsWith(verdict).size();
    }

    private long countInvariants(Verdict verdict) {
        return findingsWith(verdict).stream()
                .map(Finding::invariant)
                .distinct()
                .filter(invariant -> verdict != Verdict.HOLDS || holdsEverywhere(invariant))
                .count();
    }

    private boolean holdsEverywhere(Invariant invariant) {
        return findings.stream()
                .allMatch(finding -> finding.invariant() != invariant || finding.verdict() == Verdict.HOLDS);
    }

    private List<Finding> findingsWith(Verdict verdict) {
        return findings.stream().filter(f -> f.verdict() == verdict).toList();
    }

    public String renderJson() {
        return JsonResult.document(new Document(
                cluster,
                countInvariants(Verdict.BROKEN),
                countInvariants(Verdict.UNKNOWN),
                countInvariants(Verdict.HOLDS),
                accepted > 0 ? Optional.of(accepted) : Optional.empty(),
                Optional.of(lostServers.stream().map(ServerName::text).toList()).filter(names -> !names.isEmpty()),
                findings.stream()
                        .map(finding -> toJson(finding, Optional.empty()))
                        .toList()));
    }

    /** Renders these results of the mirroring as one document with those of the sites. */
    public String renderJsonWith(SortedMap<SiteName, VerifyView> sites) {
        List<VerifyView> views =
                Stream.concat(Stream.of(this), sites.values().stream()).toList();
        var all = new ArrayList<FindingJson>();
        findings.forEach(finding -> all.add(toJson(finding, Optional.empty())));
        sites.forEach(
                (site, view) -> view.findings.forEach(finding -> all.add(view.toJson(finding, Optional.of(site)))));
        all.sort(Comparator.comparing(FindingJson::verdict));
        List<String> lost = views.stream()
                .flatMap(view -> view.lostServers.stream())
                .map(ServerName::text)
                .toList();
        return JsonResult.document(new Document(
                cluster,
                views.stream()
                        .mapToLong(view -> view.countInvariants(Verdict.BROKEN))
                        .sum(),
                views.stream()
                        .mapToLong(view -> view.countInvariants(Verdict.UNKNOWN))
                        .sum(),
                views.stream()
                        .mapToLong(view -> view.countInvariants(Verdict.HOLDS))
                        .sum(),
                Optional.of(views.stream().mapToInt(VerifyView::accepted).sum()).filter(count -> count > 0),
                Optional.of(lost).filter(names -> !names.isEmpty()),
                all));
    }

    private FindingJson toJson(Finding finding, Optional<SiteName> site) {
        Invariant invariant = finding.invariant();
        Optional<String> remedy =
                finding.verdict() == Verdict.BROKEN ? Optional.of(remedyOf(List.of(finding))) : Optional.empty();
        return new FindingJson(
                invariant.name(),
                invariant.title(),
                finding.verdict(),
                site,
                finding.about().text(),
                Optional.of(finding.about().accountName())
                        .filter(name -> !name.equals(finding.about().account())),
                expected.contains(finding) ? Optional.of(true) : Optional.empty(),
                finding.text(),
                Optional.of(finding.notChecked()).filter(parts -> !parts.isEmpty()),
                remedy);
    }

    /**
     * Renders the invariants that hold, then the unknown ones. Violated ones come last, where they stay on the screen.
     *
     * @param commandArguments the topology file and the connection options, for the commands in remedies
     */
    public String renderText(Screen screen, String commandArguments) {
        var text = new TextLines();
        findingsWith(Verdict.HOLDS).forEach(finding -> text.add(renderPassed(finding, screen)));
        text.add(renderNotChecked(screen));
        text.add(renderUnknown(screen, commandArguments));
        groupByInvariant(Verdict.BROKEN)
                .forEach(ofInvariant -> text.add("\n" + renderInvariant(ofInvariant, screen, commandArguments)));
        text.add("\n");
        text.addLine(
                "%s: %s passed, %s failed%s, %s unknown%s",
                Messages.sanitize(cluster),
                countInvariants(Verdict.HOLDS),
                countInvariants(Verdict.BROKEN),
                describeExpected(),
                countInvariants(Verdict.UNKNOWN),
                accepted == 0 ? "" : ", " + accepted + " accepted in the topology");
        if (lacksEvidence() && count(Verdict.BROKEN) == 0) {
            text.addLine("Not verified: the unknown checks lack replies or settings.");
        }
        return screen.wrapLines(text.toString());
    }

    private Collection<List<Finding>> groupByInvariant(Verdict verdict) {
        return findingsWith(verdict).stream()
                .collect(Collectors.groupingBy(Finding::invariant, TreeMap::new, Collectors.toList()))
                .values();
    }

    /** Lists once each thing that passed checks do not cover. */
    private String renderNotChecked(Screen screen) {
        var invariantsByPart = new LinkedHashMap<String, List<String>>();
        findings.forEach(finding -> finding.notChecked()
                .forEach(part -> invariantsByPart
                        .computeIfAbsent(part, key -> new ArrayList<>())
                        .add(finding.invariant().name())));
        var text = new TextLines();
        invariantsByPart.forEach((part, invariants) ->
                text.add(screen.wrapParagraph("    ", "      ", String.join(", ", invariants) + ": " + part + ".")));
        return invariantsByPart.isEmpty() ? "" : "\nNot checked:\n" + text;
    }

    /** Invariants that are unknown for the same reasons share one explanation. */
    private String renderUnknown(Screen screen, String commandArguments) {
        var byReasons = new LinkedHashMap<List<String>, List<List<Finding>>>();
        for (List<Finding> ofInvariant : groupByInvariant(Verdict.UNKNOWN)) {
            List<String> reasons = ofInvariant.stream()
                    .map(finding -> finding.subject() + ": " + finding.text())
                    .toList();
            byReasons.computeIfAbsent(reasons, key -> new ArrayList<>()).add(ofInvariant);
        }
        var text = new TextLines();
        for (List<List<Finding>> invariants : byReasons.values()) {
            int last = invariants.size() - 1;
            text.add("\n");
            invariants.subList(0, last).forEach(ofInvariant -> text.add(renderHeading(ofInvariant.get(0), screen)));
            text.add(renderInvariant(invariants.get(last), screen, commandArguments));
        }
        return text.toString();
    }

    /** Renders findings that have the same invariant and the same verdict. */
    private String renderInvariant(List<Finding> findings, Screen screen, String commandArguments) {
        Finding first = findings.get(0);
        var text = new TextLines().add(renderHeading(first, screen));
        List<FindingGroup<Finding>> groups = FindingGroup.group(findings, expected::contains);
        for (FindingGroup<Finding> group : groups.stream().limit(MAX_LISTED).toList()) {
            Finding shown = group.first();
            String note = expected.contains(shown) && !expected.containsAll(findings) ? " (expected)" : "";
            text.add(screen.wrapParagraph("    ", "      ", shown.subject() + note + ": " + shown.text()));
            text.add(group.renderOthers(screen, "      ", MAX_LISTED));
        }
        text.addOmittedCount("    ", groups.size() - MAX_LISTED);
        if (first.verdict() == Verdict.BROKEN) {
            // The arguments are inserted after wrapping, so that a command stays on one line in a file too.
            Screen wrapping = screen.isTerminal() ? screen : new Screen(FILE_COLUMNS, screen.colour());
            String remedy = wrapping.wrapParagraph("    fix: ", "      ", remedyOf(findings));
            text.add(new Remedy(remedy).render(commandArguments));
        }
        return text.toString();
    }

    /** The usual remedy, such as starting a server, must not be applied to the result of a failover. */
    private String remedyOf(List<Finding> ofInvariant) {
        return expected.containsAll(ofInvariant) ? EXPECTED : ofInvariant.get(0).remedy();
    }

    private String describeExpected() {
        List<Finding> violations = findingsWith(Verdict.BROKEN);
        long count = violations.stream()
                .collect(Collectors.groupingBy(Finding::invariant, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(expected::containsAll)
                .count();
        return count == 0 ? "" : " (" + count + " expected until failback)";
    }

    /** An invariant about hosts has a verdict for each site. */
    private static String renderPassed(Finding finding, Screen screen) {
        String heading = renderHeading(finding, screen);
        return finding.invariant().needsHosts() ? heading.stripTrailing() + " (" + finding.subject() + ")\n" : heading;
    }

    private static String renderHeading(Finding finding, Screen screen) {
        Screen.Colour colour =
                finding.verdict() == Verdict.HOLDS ? Screen.Colour.GREEN : Screen.Colour.of(finding.severity());
        String verdict = switch (finding.verdict()) {
            case BROKEN -> "FAIL   ";
            case UNKNOWN -> "UNKNOWN";
            case HOLDS -> "PASS   ";
        };
        return screen.highlight(colour, verdict) + " " + finding.invariant() + "  "
                + finding.invariant().title() + "\n";
    }
}
