package io.stretchc.drill.random;

import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A night at random: which streams there are, what is lost or changed, and what else goes wrong. The seed and the topology
 * decide all of it, so that the same seed is the same night again, on any release.
 *
 * @param planned whether it is a night of changes, in which servers are lost only if a trouble says so; otherwise, it begins
 *     with a loss
 * @param lost the sites and servers that are lost at the same moment
 * @param forGood whether they are given up; otherwise they come back with their data
 * @param wiped whether their disks are gone too; only for servers that are given up
 * @param led whether the lost servers lead everything that they can lead
 * @param sameNames whether servers that were given up come back under their old names
 * @param rate messages per second
 * @param changes what changes, one after the other; after a loss, when everything is back
 */
public record RandomDrill(
        long seed,
        boolean planned,
        List<RandomDrillStream> streams,
        SiteName lost,
        boolean forGood,
        boolean wiped,
        boolean led,
        boolean sameNames,
        int rate,
        List<Trouble> troubles,
        List<Change> changes) {
    private static final List<TopologyChange> AFTER_A_LOSS =
            List.of(TopologyChange.GROW, TopologyChange.RENAME, TopologyChange.READDRESS);

    private static final int MOST_STREAMS = 8;
    private static final int MOST_TROUBLES = 4;
    private static final int LONGEST = 60;

    /** What strikes after a loss, in the order that seeds know. A full disk has a chance of its own. */
    private static final List<Trouble.Kind> LOSSES =
            List.copyOf(EnumSet.range(Trouble.Kind.KILL_APPLY, Trouble.Kind.DELETE_STREAM));

    /** What strikes during a change. The loss of a site has a chance of its own. */
    private static final List<Trouble.Kind> CHANGES = List.copyOf(
            EnumSet.complementOf(EnumSet.of(Trouble.Kind.LATE_RETURN, Trouble.Kind.FULL_DISK, Trouble.Kind.LOSE_SITE)));

    /**
     * A change of the cluster.
     *
     * @param site where it happens, if it is about servers
     */
    public record Change(TopologyChange kind, SiteName site) {
        /** The change in words, such as {@code grow in us}. */
        public String title() {
            return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " in " + site;
        }
    }

    /** The night of a seed. The topology needs two sites, with two voters or more outside each of them. */
    public static RandomDrill of(ResolvedTopology topology, long seed) {
        var draw = new Draw(seed);
        List<ServerModel> voters = topology.backbone().voters();
        List<ServerName> names = voters.stream().map(ServerModel::name).sorted().toList();
        List<SiteName> sites =
                topology.source().sites().stream().map(Site::name).toList();
        boolean planned = draw.percent(50, "planned");
        SiteName lost = planned || draw.percent(65, "site")
                ? draw.of(sites, "which site")
                : FailureScope.named(scattered(draw, names));
        List<ServerModel> left = FailureScope.in(topology, lost).backbone().voters().stream()
                .filter(v -> !lost.equals(v.site()))
                .toList();
        List<ServerName> survivors =
                left.stream().map(ServerModel::name).sorted().toList();
        boolean forGood = draw.percent(75, "for good");
        List<Change> changes = planned ? changes(draw, sites) : changeAfterLoss(draw, sites, voters, survivors);
        boolean shrinks = changes.stream().anyMatch(c -> c.kind() == TopologyChange.SHRINK);
        List<RandomDrillStream> streams = streams(draw, topology, voters, !planned ? 0 : shrinks ? 100 : 70);
        boolean waysBack = !planned || changes.size() > 1;
        List<Trouble> troubles = troubles(draw, planned, waysBack, names, survivors, streams);
        if (planned && draw.percent(35, "loss")) {
            int away = forGood ? 0 : draw.between(LONGEST, 3 * LONGEST, "away");
            troubles.add(trouble(draw, "loss ", Trouble.Kind.LOSE_SITE, waysBack, lost.text(), away));
        }
        if (!planned && draw.percent(15, "full disk")) {
            String target = draw.of(survivors, "full disk target").text();
            int length = draw.between(LONGEST / 2, LONGEST, "full disk length");
            troubles.add(trouble(draw, "full disk ", Trouble.Kind.FULL_DISK, true, target, length));
        }
        troubles.stream()
                .filter(t -> t.kind() == Trouble.Kind.DELETE_STREAM)
                .forEach(t -> streams.add(idle(t.target())));
        return new RandomDrill(
                seed,
                planned,
                streams,
                lost,
                forGood,
                forGood && draw.percent(50, "wiped"),
                draw.percent(60, "led"),
                draw.percent(30, "same names"),
                draw.between(20, 120, "rate"),
                troubles,
                changes);
    }

    private static List<Change> changes(Draw draw, List<SiteName> sites) {
        var changes = new ArrayList<Change>();
        int count = draw.between(1, 2, "changes");
        for (int i = 1; i <= count; i++) {
            changes.add(new Change(
                    draw.of(List.of(TopologyChange.values()), "change " + i), draw.of(sites, "site of change " + i)));
        }
        return changes;
    }

    /** In the first site that kept all its servers, else in the first one. */
    private static List<Change> changeAfterLoss(
            Draw draw, List<SiteName> sites, List<ServerModel> voters, List<ServerName> survivors) {
        SiteName unhurt = sites.stream()
                .filter(site ->
                        voters.stream().filter(v -> site.equals(v.home())).allMatch(v -> survivors.contains(v.name())))
                .findFirst()
                .orElse(sites.get(0));
        return draw.percent(40, "change")
                ? List.of(new Change(draw.of(AFTER_A_LOSS, "which change"), unhurt))
                : List.of();
    }

    /** The same night without troubles of a kind. */
    public RandomDrill without(Trouble.Kind kind) {
        List<Trouble> others = troubles.stream().filter(t -> t.kind() != kind).toList();
        return new RandomDrill(seed, planned, streams, lost, forGood, wiped, led, sameNames, rate, others, changes);
    }

    /** A stream that another client creates or deletes. */
    public static RandomDrillStream idle(String name) {
        return new RandomDrillStream(
                name, RandomDrillStream.Kind.IDLE, 3, false, List.of(), null, RandomDrillStream.Consumer.NONE, false);
    }

    /** Two servers or more, up to half of them. */
    private static Collection<String> scattered(Draw draw, List<ServerName> names) {
        int count = draw.between(Math.min(2, names.size() / 2), names.size() / 2, "how many servers");
        var left = new ArrayList<>(names);
        var lost = new ArrayList<String>();
        for (int i = 0; i < count; i++) {
            lost.add(left.remove(draw.below(left.size(), "server " + i)).text());
        }
        return lost;
    }

    /**
     * The streams that the night begins with.
     *
     * @param declared the percentage that the topology declares; all before a site shrinks, so that `validate` knows who
     *     needs its servers
     */
    private static List<RandomDrillStream> streams(
            Draw draw, ResolvedTopology topology, List<ServerModel> voters, int declared) {
        List<List<String>> placements = Stream.concat(
                        topology.source().placements().stream().map(Placement::tags), Stream.of(List.<String>of()))
                .toList();
        var streams = new ArrayList<RandomDrillStream>();
        List<Integer> sizes = draw.percent(20, "R5") ? List.of(1, 3, 3, 5) : List.of(1, 3, 3, 3);
        int count = draw.between(3, MOST_STREAMS, "streams");
        for (int i = 1; i <= count; i++) {
            String at = "stream " + i + " ";
            int replicas = draw.of(sizes, at + "replicas");
            List<List<String>> roomy = placements.stream()
                    .filter(tags -> voters.stream()
                                    .filter(v -> Tag.matches(v.tags(), tags))
                                    .count()
                            >= replicas)
                    .toList();
            RandomDrillStream.Kind kind = i == 1
                    ? RandomDrillStream.Kind.LOG
                    : draw.of(
                            List.of(
                                    RandomDrillStream.Kind.LOG,
                                    RandomDrillStream.Kind.LOG,
                                    RandomDrillStream.Kind.LATEST,
                                    RandomDrillStream.Kind.QUEUE,
                                    RandomDrillStream.Kind.MIRROR,
                                    RandomDrillStream.Kind.SOURCING),
                            at + "kind");
            if (kind == RandomDrillStream.Kind.QUEUE && draw.percent(40, at + "interest")) {
                kind = RandomDrillStream.Kind.INTEREST;
            }
            // until its consumer is back after a restart, such a stream keeps nothing, and in memory the consumer is
            // gone, too
            boolean memory = kind != RandomDrillStream.Kind.INTEREST && draw.percent(20, at + "memory");
            boolean copies = kind == RandomDrillStream.Kind.MIRROR || kind == RandomDrillStream.Kind.SOURCING;
            streams.add(new RandomDrillStream(
                    "N" + i,
                    kind,
                    roomy.isEmpty() ? 1 : replicas,
                    memory,
                    roomy.isEmpty() ? List.of() : draw.of(roomy, at + "placement"),
                    copies ? "N1" : null,
                    kind == RandomDrillStream.Kind.QUEUE
                                    || kind == RandomDrillStream.Kind.INTEREST // that of the load is enough
                            ? RandomDrillStream.Consumer.NONE
                            : draw.of(List.of(RandomDrillStream.Consumer.values()), at + "consumer"),
                    draw.percent(i == 1 && declared > 0 ? 100 : declared, at + "declared")));
        }
        return streams;
    }

    private static List<Trouble> troubles(
            Draw draw,
            boolean planned,
            boolean waysBack,
            List<ServerName> all,
            List<ServerName> survivors,
            List<RandomDrillStream> streams) {
        List<ServerName> lost = all.stream().filter(n -> !survivors.contains(n)).toList();
        var troubles = new ArrayList<Trouble>();
        int count = draw.between(planned ? 1 : 0, MOST_TROUBLES, "troubles");
        for (int i = 1; i <= count; i++) {
            String at = "trouble " + i + " ";
            Trouble.Kind kind = draw.of(planned ? CHANGES : LOSSES, at + "kind");
            String target = switch (kind) {
                case PAUSE, RESTART, WIPE -> draw.of(survivors, at + "target").text();
                case LATE_RETURN -> draw.of(lost, at + "target").text();
                case EDIT_STREAM, REMOVE_PEER -> draw.of(streams, at + "target").name();
                case CREATE_STREAM, DELETE_STREAM -> "X" + i;
                default -> "";
            };
            boolean lasts = kind == Trouble.Kind.PAUSE || kind == Trouble.Kind.LATE_RETURN;
            int length = lasts ? draw.between(1, LONGEST, at + "length") : 0;
            troubles.add(trouble(draw, at, kind, waysBack && kind != Trouble.Kind.LATE_RETURN, target, length));
        }
        return troubles;
    }

    private static Trouble trouble(
            Draw draw, String at, Trouble.Kind kind, boolean waysBack, String target, int length) {
        boolean wayBack = waysBack && draw.percent(40, at + "way");
        return new Trouble(kind, wayBack, draw.below(100, at + "moment"), target, length);
    }
}
