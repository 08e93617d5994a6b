package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV205;
import static io.stretchc.cluster.status.Invariant.IV206;
import static io.stretchc.cluster.status.Invariant.IV207;
import static io.stretchc.cluster.status.Invariant.IV208;
import static io.stretchc.cluster.status.Invariant.IV213;
import static io.stretchc.cluster.status.ProblemKind.CONFIG_DIFFERS;
import static io.stretchc.cluster.status.ProblemKind.LEADER_MISPLACED;
import static io.stretchc.cluster.status.ProblemKind.MOVE_UNPERSISTED;
import static io.stretchc.cluster.status.ProblemKind.ONE_SITE;
import static io.stretchc.cluster.status.ProblemKind.ON_FALLBACK;
import static io.stretchc.cluster.status.ProblemKind.ON_TEMPORARY_TAGS;
import static io.stretchc.cluster.status.ProblemKind.QUORUM_IN_ONE_SITE;
import static io.stretchc.cluster.status.ProblemKind.REPLICAS_MISSING;
import static io.stretchc.cluster.status.ProblemKind.TAG_SHARED;
import static io.stretchc.cluster.status.ProblemKind.WRONG_PLACEMENT;
import static io.stretchc.cluster.status.checks.FindingCollector.text;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.cluster.status.placement.SiteConfinement;
import io.stretchc.cluster.status.placement.SpreadUrgency;
import io.stretchc.compiler.compile.MoveMarker;
import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/** Checks that streams are configured as declared, and that their replicas and leaders are placed correctly. */
public final class PlacementChecks {
    private PlacementChecks() {}

    /**
     * Compares a stream with its declaration. An undeclared stream is compared with what a plan noted in its metadata.
     */
    static void checkConfiguration(CheckContext context, StreamState stream, FindingCollector findings) {
        StreamSpec spec = context.declaredStreams().find(stream).orElse(null);
        StreamConfig actual = stream.config();
        if (MoveMarker.isIn(actual.json())) {
            findings.addStreamProblem(IV207, MOVE_UNPERSISTED, stream, List.of(), """
                    The stream may lose all messages if its servers crash: no `apply` has confirmed that they have persisted
                    its move from another cluster. If none is running, plan and apply, with the credentials of its account.""");
        }
        if (spec == null) {
            int originalReplicas =
                    OriginalPlacement.originalReplicas(actual.json()).orElse(0);
            if (originalReplicas > actual.replicas()) {
                findings.addStreamProblem(
                        IV205, REPLICAS_MISSING, stream, List.of(), """
                        A plan scaled the stream down from %s to %s [replica|replicas]. When enough servers are up,
                        `stretchc plan` scales it up again.""", originalReplicas, actual.replicas());
            }
            return;
        }
        findings.addNotChecked(IV205, "limits and other settings of streams, which `stretchc drift` compares");
        var differences = new ArrayList<String>();
        addIfDifferent(differences, "replicas", List.of(actual.replicas()), List.of(spec.replicas()));
        List<String> tags = Tag.normalizeAll(actual.placementTags());
        List<String> wanted = context.declaredStreams().placementTags(spec);
        Optional<Placement> fallback = tags.equals(wanted)
                ? Optional.empty()
                : context.declaredStreams().findFallback(spec, tags);
        if (fallback.isPresent()) {
            String name = fallback.get().name().text();
            findings.addStreamProblem(IV205, ON_FALLBACK, stream, List.of(), """
                    The stream is on fallback placement `%s` (tags %s) instead of its declared placement (tags %s).""", name, tags, wanted);
        } else {
            addIfDifferent(differences, "placement", tags, wanted);
        }
        Optional<String> cluster = context.snapshot().clusterOf(stream);
        context.topology()
                .source()
                .placementCluster(spec)
                .filter(declared -> cluster.isPresent())
                .ifPresent(declared ->
                        addIfDifferent(differences, "cluster", cluster.stream().toList(), List.of(declared)));
        differences.addAll(describeOtherDifferences(spec, actual));
        if (!differences.isEmpty()) {
            findings.addStreamProblem(IV205, CONFIG_DIFFERS, stream, List.of(), "%s", String.join(" ", differences));
        }
    }

    /** Returns whether a stream is as declared, apart from its placement and replica count. */
    static boolean differsOnlyInPlacement(CheckContext context, StreamState stream) {
        return context.declaredStreams()
                .find(stream)
                .filter(spec -> describeOtherDifferences(spec, stream.config()).isEmpty())
                .isPresent();
    }

    private static List<String> describeOtherDifferences(StreamSpec spec, StreamConfig actual) {
        var differences = new ArrayList<String>();
        StreamSpec.Config declaredConfig = spec.config();
        addIfDifferent(
                differences,
                "mirror",
                actual.mirror().stream().toList(),
                DeclaredStreamIndex.mirrorName(spec).stream().toList());
        if (!declaredConfig.subjects().isEmpty()) {
            addIfDifferent(differences, "subjects", sorted(actual.subjects()), sorted(declaredConfig.subjects()));
        }
        addIfDifferent(differences, "storage", lowerCase(actual.storage()), lowerCase(declaredConfig.storage()));
        addIfDifferent(differences, "retention", lowerCase(actual.retention()), lowerCase(declaredConfig.retention()));
        return differences;
    }

    private static List<String> sorted(List<String> texts) {
        return texts.stream().sorted().toList();
    }

    private static List<String> lowerCase(String text) {
        return List.of(text.toLowerCase(Locale.ROOT));
    }

    private static void addIfDifferent(List<String> differences, String setting, List<?> actual, List<?> declared) {
        if (!actual.equals(declared)) {
            differences.add(text("The %s setting is %s, but the topology declares %s.", setting, actual, declared));
        }
    }

    /** Checks the replicas against the declared placement, if the stream is configured with another one. */
    private static void checkDeclaredPlacement(CheckContext context, StreamState stream, FindingCollector findings) {
        List<String> wanted = context.declaredStreams()
                .find(stream)
                .map(context.declaredStreams()::placementTags)
                .orElse(List.of());
        List<Member> misplaced = context.membership()
                .filterByServer(stream.members(), s -> !Tag.matches(s.tagsWithoutNoStreams(), wanted));
        if (!misplaced.isEmpty()
                && !wanted.equals(Tag.normalizeAll(stream.config().placementTags()))) {
            findings.addConsequence(
                    IV207,
                    stream,
                    "The declared placement requires tags %s, which %s [does|do] not have.",
                    wanted,
                    misplaced);
        }
    }

    /** Checks that the replicas match the placement. Changing a server's tags moves no stream (2.10 to 2.15). */
    static void checkPlacement(CheckContext context, StreamState stream, FindingCollector findings) {
        checkDeclaredPlacement(context, stream, findings);
        List<String> wanted = stream.config().placementTags();
        List<Member> misplaced = context.membership()
                .filterByServer(stream.members(), s -> !Tag.matches(s.tagsWithoutNoStreams(), wanted));
        if (!misplaced.isEmpty() && !wanted.isEmpty()) {
            findings.addStreamProblem(
                    IV207,
                    WRONG_PLACEMENT,
                    stream,
                    misplaced,
                    "The placement requires tags %s, which %s [does|do] not have.",
                    wanted,
                    misplaced);
        }
        List<Member> onTemporaryTags = context.membership()
                .filterByServer(
                        stream.members(),
                        s -> !context.membership().extraTags(s).isEmpty()
                                && Tag.matches(s.tags(), wanted)
                                && context.membership().isDeclaredAs(s, m -> !Tag.matches(m.tags(), wanted)));
        if (!onTemporaryTags.isEmpty()) {
            findings.addStreamProblem(IV207, ON_TEMPORARY_TAGS, stream, onTemporaryTags, """
                    %s [holds|hold] a replica only because of temporary tags. The placement requires %s.""", onTemporaryTags, wanted);
        }
    }

    /** Checks that no two replicas share a unique tag. A placement that names such a tag is exempt (2.9 to 2.15). */
    static void checkUniqueTags(CheckContext context, StreamState stream, FindingCollector findings) {
        String prefix = Tag.normalize(context.declaredCluster().uniqueTag().prefix());
        if (prefix.isEmpty()
                || stream.config().placementTags().stream()
                        .anyMatch(t -> Tag.normalize(t).startsWith(prefix))) {
            return;
        }
        var byTag = new TreeMap<String, List<Member>>();
        for (Member member : stream.members()) {
            context.membership().server(member).map(s -> Tag.normalizeAll(s.tags())).orElse(List.of()).stream()
                    .filter(t -> t.startsWith(prefix))
                    .forEach(t ->
                            byTag.computeIfAbsent(t, k -> new ArrayList<>()).add(member));
        }
        byTag.forEach((tag, members) -> {
            if (members.size() > 1) {
                findings.addStreamProblem(
                        IV206,
                        TAG_SHARED,
                        stream,
                        members,
                        "The unique tag `%s` is shared by the replicas on %s.",
                        tag,
                        members);
            }
        });
    }

    /** Checks that the leader is in its preferred site, if a replica runs there. Elections ignore the preference. */
    static void checkLeaderSite(CheckContext context, StreamState stream, FindingCollector findings) {
        ServerName leader = stream.live().leader();
        Optional<SiteName> preferredSite =
                context.declaredStreams().find(stream).flatMap(context.declaredStreams()::preferredSite);
        if (leader != null
                && preferredSite.isPresent()
                && !context.homeSiteOf(leader).equals(preferredSite)
                && !context.membership()
                        .filterByServer(
                                stream.members(),
                                s -> context.homeSiteOf(s.name()).equals(preferredSite))
                        .isEmpty()) {
            findings.addStreamProblem(
                    IV208,
                    LEADER_MISPLACED,
                    stream,
                    List.of(),
                    "The leader `%s` is not in the preferred site (`%s`).",
                    leader,
                    preferredSite.get());
        }
    }

    /** Checks that no site has the quorum of a stream whose placement allows better. */
    static void checkSiteQuorum(CheckContext context, StreamState stream, FindingCollector findings) {
        List<Member> crowded = new SiteConfinement(context.membership())
                .findAvoidableQuorum(
                        stream, context.declaredCluster().uniqueTag().prefix());
        if (crowded.isEmpty()) {
            return;
        }
        String risk = text("""
                The stream rejects writes if the site of %s fails: it has %s of %s replicas, although the placement
                matches servers in enough other sites.""", crowded, crowded.size(), stream.members().size());
        if (context.declaredStreams().find(stream).isPresent()
                || SpreadUrgency.ofUndeclared(context.snapshot(), stream) == SpreadUrgency.DUE) {
            findings.addStreamProblem(IV213, QUORUM_IN_ONE_SITE, stream, crowded, "%s", risk);
            return;
        }
        findings.addStreamProblem(
                null,
                QUORUM_IN_ONE_SITE,
                stream,
                crowded,
                "%s It is new; a plan with `--rebalance` spreads it now.",
                risk);
        findings.addNotChecked(
                IV213,
                "%s, which has its quorum in one site, until it is %s minutes old",
                context.subject(stream).text(),
                SpreadUrgency.GRACE_PERIOD.toMinutes());
    }

    /** Warns of a stream with all replicas in one site, unless its own placement asks for that. */
    static void checkSiteSpread(CheckContext context, StreamState stream, FindingCollector findings) {
        var confinement = new SiteConfinement(context.membership());
        SiteName site = confinement.onlySiteOf(stream).orElse(null);
        if (site == null) {
            return;
        }
        String summary =
                text("All %s replicas are in site `%s`", stream.members().size(), site);
        boolean isUndeclared = context.declaredStreams().find(stream).isEmpty();
        if (isUndeclared
                && OriginalPlacement.originalTags(stream.config().json()).isPresent()) {
            findings.addStreamProblem(null, ONE_SITE, stream, List.of(), "%s, where a plan moved them.", summary);
        } else if (confinement.confinedTo(stream).isPresent()) {
            findings.addStreamProblem(
                    null,
                    ONE_SITE,
                    stream,
                    List.of(),
                    "%s, although servers in other sites match its placement.",
                    summary);
        } else if (isUndeclared
                && mayHaveUnrecordedPlacement(context)
                && !confinement.serversOutside(site, stream, List.of()).isEmpty()) {
            findings.addStreamProblem(
                    null,
                    ONE_SITE,
                    stream,
                    List.of(),
                    """
                %s, the only site that matches its placement %s. A failover or a drain may have set that
                placement.""",
                    summary,
                    stream.config().placementTags());
        }
    }

    /** Returns whether the servers lack the stream metadata in which a plan records the original placement. */
    public static boolean mayHaveUnrecordedPlacement(CheckContext context) {
        return context.snapshot()
                .oldestVersion()
                .filter(version -> !ServerFact.STREAM_SETTINGS_OF_2_10.isTrueFor(version))
                .isPresent();
    }
}
