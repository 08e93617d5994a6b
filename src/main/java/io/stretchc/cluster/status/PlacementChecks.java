package io.stretchc.cluster.status;

import static io.stretchc.cluster.status.Findings.text;
import static io.stretchc.cluster.status.Invariant.IV205;
import static io.stretchc.cluster.status.Invariant.IV206;
import static io.stretchc.cluster.status.Invariant.IV207;
import static io.stretchc.cluster.status.Invariant.IV208;
import static io.stretchc.cluster.status.ProblemKind.CONFIG_DIFFERS;
import static io.stretchc.cluster.status.ProblemKind.LEADER_AWAY;
import static io.stretchc.cluster.status.ProblemKind.ONE_SITE;
import static io.stretchc.cluster.status.ProblemKind.ON_FALLBACK;
import static io.stretchc.cluster.status.ProblemKind.ON_LENT_TAGS;
import static io.stretchc.cluster.status.ProblemKind.REPLICAS_MISSING;
import static io.stretchc.cluster.status.ProblemKind.TAG_SHARED;
import static io.stretchc.cluster.status.ProblemKind.WRONG_PLACEMENT;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamHome;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks that streams are configured as declared, and that their replicas and leaders are placed correctly. */
final class PlacementChecks {
    private PlacementChecks() {}

    /**
     * Compares a stream with its declaration. An undeclared stream is compared with what a plan noted in its metadata.
     */
    static void declared(CheckContext e, StreamState stream, Findings f) {
        StreamSpec spec = e.declared().of(stream).orElse(null);
        StreamConfig has = stream.config();
        if (spec == null) {
            int originalReplicas = StreamHome.replicas(has.json()).orElse(0);
            if (originalReplicas > has.replicas()) {
                f.stream(IV205, REPLICAS_MISSING, stream, List.of(), """
                        A plan scaled the stream from %s to %s [replica|replicas]. `stretchc plan` scales it back once
                        enough servers run.""", originalReplicas, has.replicas());
            }
            return;
        }
        var differs = new ArrayList<String>();
        compare(differs, "replicas", List.of(has.replicas()), List.of(spec.replicas()));
        List<String> tags = Tag.folded(has.placementTags());
        List<String> wanted = e.declared().tags(spec);
        Optional<Placement> fallback =
                tags.equals(wanted) ? Optional.empty() : e.declared().fallback(spec, tags);
        if (fallback.isPresent()) {
            String name = fallback.get().name().text();
            f.stream(IV205, ON_FALLBACK, stream, List.of(), """
                    The stream is placed at %s, the fallback `%s` of its placement; its declared placement is
                    %s.""", tags, name, wanted);
        } else {
            compare(differs, "placement", tags, wanted);
        }
        StreamSpec.Config should = spec.config();
        compare(
                differs,
                "mirror",
                has.mirror().stream().toList(),
                Declared.mirror(spec).stream().toList());
        if (!should.subjects().isEmpty()) {
            compare(differs, "subjects", sorted(has.subjects()), sorted(should.subjects()));
        }
        compare(differs, "storage", lower(has.storage()), lower(should.storage()));
        compare(differs, "retention", lower(has.retention()), lower(should.retention()));
        if (!differs.isEmpty()) {
            f.stream(IV205, CONFIG_DIFFERS, stream, List.of(), "%s", String.join(" ", differs));
        }
    }

    private static List<String> sorted(List<String> texts) {
        return texts.stream().sorted().toList();
    }

    private static List<String> lower(String text) {
        return List.of(text.toLowerCase(Locale.ROOT));
    }

    private static void compare(List<String> differs, String what, List<?> has, List<?> declared) {
        if (!has.equals(declared)) {
            differs.add(text("The value of %s is %s, but declared is %s.", what, has, declared));
        }
    }

    /** Checks the replicas against the declared placement, if the stream is configured with another one. */
    private static void checkDeclaredPlacement(CheckContext e, StreamState stream, Findings f) {
        List<String> wanted = e.declared().of(stream).map(e.declared()::tags).orElse(List.of());
        List<Member> wrong = e.who().on(stream.members(), s -> !Tag.matches(s.openTags(), wanted));
        if (!wrong.isEmpty() && !wanted.equals(Tag.folded(stream.config().placementTags()))) {
            f.follows(IV207, stream, """
                    The stream is declared at %s, but these servers do not match: %s.""", wanted, wrong);
        }
    }

    /** Checks that the replicas match the placement. Changing a server's tags moves no stream (2.10 to 2.15). */
    static void placed(CheckContext e, StreamState stream, Findings f) {
        checkDeclaredPlacement(e, stream, f);
        List<String> wanted = stream.config().placementTags();
        List<Member> wrong = e.who().on(stream.members(), s -> !Tag.matches(s.openTags(), wanted));
        if (!wrong.isEmpty() && !wanted.isEmpty()) {
            f.stream(IV207, WRONG_PLACEMENT, stream, wrong, """
                    The stream is placed at %s, but %s [does|do] not have these tags.""", wanted, wrong);
        }
        List<Member> lent = e.who()
                .on(
                        stream.members(),
                        s -> !e.who().beyond(s).isEmpty()
                                && Tag.matches(s.tags(), wanted)
                                && e.who().has(s, m -> !Tag.matches(m.tags(), wanted)));
        if (!lent.isEmpty()) {
            f.stream(IV207, ON_LENT_TAGS, stream, lent, """
                    %s [has|have] a replica, but the topology does not give [it|them] all of the tags
                    %s.""", lent, wanted);
        }
    }

    /** Checks that no two replicas share a unique tag. A placement that names such a tag is exempt (2.9 to 2.15). */
    static void apart(CheckContext e, StreamState stream, Findings f) {
        String prefix = Tag.fold(e.cluster().uniqueTag().prefix());
        if (prefix.isEmpty()
                || stream.config().placementTags().stream()
                        .anyMatch(t -> Tag.fold(t).startsWith(prefix))) {
            return;
        }
        var byTag = new TreeMap<String, List<Member>>();
        for (Member member : stream.members()) {
            e.who().server(member).map(s -> Tag.folded(s.tags())).orElse(List.of()).stream()
                    .filter(t -> t.startsWith(prefix))
                    .forEach(t ->
                            byTag.computeIfAbsent(t, k -> new ArrayList<>()).add(member));
        }
        byTag.forEach((tag, members) -> {
            if (members.size() > 1) {
                f.stream(IV206, TAG_SHARED, stream, members, """
                        The tag `%s` is shared by %s.""", tag, members);
            }
        });
    }

    /** Checks that the leader is in its preferred site, if a replica runs there. Elections ignore the preference. */
    static void home(CheckContext e, StreamState stream, Findings f) {
        ServerName leader = stream.now().leader();
        Optional<SiteName> home = e.declared().of(stream).flatMap(e.declared()::home);
        if (leader != null
                && home.isPresent()
                && !e.site(leader).equals(home)
                && !e.who()
                        .on(stream.members(), s -> e.site(s.name()).equals(home))
                        .isEmpty()) {
            f.stream(IV208, LEADER_AWAY, stream, List.of(), """
                    `%s` leads the stream, but its leader belongs in `%s`.""", leader, home.get());
        }
    }

    /**
     * Warns of a stream with all replicas in one site: nats-server spreads replicas over unique tags, not over sites.
     */
    static void spread(CheckContext e, StreamState stream, Findings f) {
        List<String> tags = stream.config().placementTags();
        Set<SiteName> sites = e.names(stream.members()).stream()
                .flatMap(n -> e.site(n).stream())
                .collect(Collectors.toSet());
        if (stream.members().size() < 2 || sites.size() != 1) {
            return;
        }
        boolean undeclared = e.declared().of(stream).isEmpty();
        boolean wide = elsewhere(e, sites, tags);
        int has = stream.members().size();
        String all = text("All %s replicas are in `%s`", has, sites.iterator().next());
        if (undeclared && StreamHome.of(stream.config().json()).isPresent()) {
            f.stream(null, ONE_SITE, stream, List.of(), """
                    %s, where a plan moved them. `stretchc plan` brings the stream back.""", all);
        } else if (wide || (undeclared && elsewhere(e, sites, List.of()))) {
            String why = wide ? "although servers in other sites match its placement" : text("""
                            the only site that matches its placement %s. The topology does not declare the stream, so a
                            recovery or an evacuation may have left it there""", tags);
            String edit = e.declared()
                    .spreading(has)
                    .filter(o -> undeclared)
                    .map(t -> ": `nats stream edit " + ShownWord.of(stream.name()) + " " + Declared.options(t) + "`")
                    .orElse("");
            f.stream(null, ONE_SITE, stream, List.of(), """
                    %s, %s. If this site is lost, the stream is lost. To spread the replicas, use a placement that only
                    some servers of each site match%s.""", all, why, edit);
        }
    }

    /** Returns whether a reachable server outside the given sites matches the placement tags. */
    private static boolean elsewhere(CheckContext e, Set<SiteName> sites, List<String> tags) {
        return e.who().answering().stream()
                .filter(s -> Tag.matches(s.tags(), tags))
                .flatMap(s -> e.site(s.name()).stream())
                .anyMatch(s -> !sites.contains(s));
    }
}
