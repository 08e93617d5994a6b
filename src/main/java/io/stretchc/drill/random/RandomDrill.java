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
 * @param plannedChange whether it is a night of changes, in which servers are lost only if a trouble says so; otherwise, it begins
 *     with a loss
 * @param lostScope the sites and servers that are lost at the same moment
 * @param permanentLoss whether they are given up; otherwise they come back with their data
 * @param disksWiped whether their disks are gone too; only for servers that are given up
 * @param leadersInLostScope whether the lost servers lead everything that they can lead
 * @param sameNames whether servers that were given up come back under their old names
 * @param rate messages per second
 * @param changes what changes, one after the other; after a loss, when everything is back
 */
public record RandomDrill(
        long seed,
        boolean plannedChange,
        List<RandomDrillStream> streams,
        SiteName lostScope,
        boolean permanentLoss,
        boolean disksWiped,
        boolean leadersInLostScope,
        boolean sameNames,
        int rate,
        List<InjectedFault> faults,
        List<Change> changes) {
    private static final List<TopologyChange> CHANGES_AFTER_LOSS =
            List.of(TopologyChange.GROW, TopologyChange.RENAME, TopologyChange.READDRESS);

    private static final int MAX_STREAMS = 8;
    private static final int MAX_FAULTS = 4;
    private static final int MAX_FAULT_SECONDS = 60;

    /** What strikes after a loss, in the order that seeds know. A full disk has a chance of its own. */
    private static final List<InjectedFault.Kind> FAULTS_AFTER_LOSS =
            List.copyOf(EnumSet.range(InjectedFault.Kind.KILL_APPLY, InjectedFault.Kind.DELETE_STREAM));

    /** What strikes during a change. The loss of a site has a chance of its own. */
    private static final List<InjectedFault.Kind> FAULTS_DURING_CHANGE = List.copyOf(EnumSet.complementOf(
            EnumSet.of(InjectedFault.Kind.LATE_RETURN, InjectedFault.Kind.FULL_DISK, InjectedFault.Kind.LOSE_SITE)));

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
        var choices = new SeededChoices(seed);
        List<ServerModel> voters = topology.backbone().voters();
        List<ServerName> names = voters.stream().map(ServerModel::name).sorted().toList();
        List<SiteName> sites =
                topology.source().sites().stream().map(Site::name).toList();
        boolean plannedChange = choices.isChosen(50, "planned");
        SiteName lost = plannedChange || choices.isChosen(65, "site")
                ? choices.oneOf(sites, "which site")
                : FailureScope.named(chooseScatteredServers(choices, names));
        List<ServerModel> remaining = FailureScope.in(topology, lost).backbone().voters().stream()
                .filter(v -> !lost.equals(v.site()))
                .toList();
        List<ServerName> survivors =
                remaining.stream().map(ServerModel::name).sorted().toList();
        boolean permanentLoss = choices.isChosen(75, "for good");
        List<Change> changes = plannedChange
                ? chooseChanges(choices, sites)
                : chooseChangeAfterLoss(choices, sites, voters, survivors);
        boolean shrinks = changes.stream().anyMatch(c -> c.kind() == TopologyChange.SHRINK);
        List<RandomDrillStream> streams =
                chooseStreams(choices, topology, voters, !plannedChange ? 0 : shrinks ? 100 : 70);
        boolean hasSecondPhase = !plannedChange || changes.size() > 1;
        List<InjectedFault> faults = chooseFaults(choices, plannedChange, hasSecondPhase, names, survivors, streams);
        if (plannedChange && choices.isChosen(35, "loss")) {
            int outageSeconds = permanentLoss ? 0 : choices.between(MAX_FAULT_SECONDS, 3 * MAX_FAULT_SECONDS, "away");
            faults.add(scheduleFault(
                    choices, "loss ", InjectedFault.Kind.LOSE_SITE, hasSecondPhase, lost.text(), outageSeconds));
        }
        if (!plannedChange && choices.isChosen(15, "full disk")) {
            String target = choices.oneOf(survivors, "full disk target").text();
            int durationSeconds = choices.between(MAX_FAULT_SECONDS / 2, MAX_FAULT_SECONDS, "full disk length");
            faults.add(
                    scheduleFault(choices, "full disk ", InjectedFault.Kind.FULL_DISK, true, target, durationSeconds));
        }
        faults.stream()
                .filter(t -> t.kind() == InjectedFault.Kind.DELETE_STREAM)
                .forEach(t -> streams.add(idleStream(t.target())));
        return new RandomDrill(
                seed,
                plannedChange,
                streams,
                lost,
                permanentLoss,
                permanentLoss && choices.isChosen(50, "wiped"),
                choices.isChosen(60, "led"),
                choices.isChosen(30, "same names"),
                choices.between(20, 120, "rate"),
                faults,
                changes);
    }

    private static List<Change> chooseChanges(SeededChoices choices, List<SiteName> sites) {
        var changes = new ArrayList<Change>();
        int count = choices.between(1, 2, "changes");
        for (int i = 1; i <= count; i++) {
            changes.add(new Change(
                    choices.oneOf(List.of(TopologyChange.values()), "change " + i),
                    choices.oneOf(sites, "site of change " + i)));
        }
        return changes;
    }

    /** In the first site that kept all its servers, else in the first one. */
    private static List<Change> chooseChangeAfterLoss(
            SeededChoices choices, List<SiteName> sites, List<ServerModel> voters, List<ServerName> survivors) {
        SiteName intactSite = sites.stream()
                .filter(site ->
                        voters.stream().filter(v -> site.equals(v.home())).allMatch(v -> survivors.contains(v.name())))
                .findFirst()
                .orElse(sites.get(0));
        return choices.isChosen(40, "change")
                ? List.of(new Change(choices.oneOf(CHANGES_AFTER_LOSS, "which change"), intactSite))
                : List.of();
    }

    /** The same night without troubles of a kind. */
    public RandomDrill without(InjectedFault.Kind kind) {
        List<InjectedFault> others =
                faults.stream().filter(t -> t.kind() != kind).toList();
        return new RandomDrill(
                seed,
                plannedChange,
                streams,
                lostScope,
                permanentLoss,
                disksWiped,
                leadersInLostScope,
                sameNames,
                rate,
                others,
                changes);
    }

    /** A stream that another client creates or deletes. */
    public static RandomDrillStream idleStream(String name) {
        return new RandomDrillStream(
                name, RandomDrillStream.Kind.IDLE, 3, false, List.of(), null, RandomDrillStream.Consumer.NONE, false);
    }

    /** Two servers or more, up to half of them. */
    private static Collection<String> chooseScatteredServers(SeededChoices choices, List<ServerName> names) {
        int count = choices.between(Math.min(2, names.size() / 2), names.size() / 2, "how many servers");
        var remaining = new ArrayList<>(names);
        var lost = new ArrayList<String>();
        for (int i = 0; i < count; i++) {
            lost.add(remaining
                    .remove(choices.below(remaining.size(), "server " + i))
                    .text());
        }
        return lost;
    }

    /**
     * The streams that the night begins with.
     *
     * @param declaredPercent the percentage that the topology declares; all before a site shrinks, so that `validate` knows who
     *     needs its servers
     */
    private static List<RandomDrillStream> chooseStreams(
            SeededChoices choices, ResolvedTopology topology, List<ServerModel> voters, int declaredPercent) {
        List<List<String>> placements = Stream.concat(
                        topology.source().placements().stream().map(Placement::tags), Stream.of(List.<String>of()))
                .toList();
        var streams = new ArrayList<RandomDrillStream>();
        List<Integer> sizes = choices.isChosen(20, "R5") ? List.of(1, 3, 3, 5) : List.of(1, 3, 3, 3);
        int count = choices.between(3, MAX_STREAMS, "streams");
        for (int i = 1; i <= count; i++) {
            String decision = "stream " + i + " ";
            int replicas = choices.oneOf(sizes, decision + "replicas");
            List<List<String>> feasiblePlacements = placements.stream()
                    .filter(tags -> voters.stream()
                                    .filter(v -> Tag.matches(v.tags(), tags))
                                    .count()
                            >= replicas)
                    .toList();
            RandomDrillStream.Kind kind = i == 1
                    ? RandomDrillStream.Kind.LOG
                    : choices.oneOf(
                            List.of(
                                    RandomDrillStream.Kind.LOG,
                                    RandomDrillStream.Kind.LOG,
                                    RandomDrillStream.Kind.LATEST,
                                    RandomDrillStream.Kind.QUEUE,
                                    RandomDrillStream.Kind.MIRROR,
                                    RandomDrillStream.Kind.SOURCING),
                            decision + "kind");
            if (kind == RandomDrillStream.Kind.QUEUE && choices.isChosen(40, decision + "interest")) {
                kind = RandomDrillStream.Kind.INTEREST;
            }
            // until its consumer is back after a restart, such a stream keeps nothing, and in memory the consumer is
            // gone, too
            boolean memory = kind != RandomDrillStream.Kind.INTEREST && choices.isChosen(20, decision + "memory");
            boolean hasOrigin = kind == RandomDrillStream.Kind.MIRROR || kind == RandomDrillStream.Kind.SOURCING;
            streams.add(new RandomDrillStream(
                    "N" + i,
                    kind,
                    feasiblePlacements.isEmpty() ? 1 : replicas,
                    memory,
                    feasiblePlacements.isEmpty()
                            ? List.of()
                            : choices.oneOf(feasiblePlacements, decision + "placement"),
                    hasOrigin ? "N1" : null,
                    kind == RandomDrillStream.Kind.QUEUE
                                    || kind == RandomDrillStream.Kind.INTEREST // that of the load is enough
                            ? RandomDrillStream.Consumer.NONE
                            : choices.oneOf(List.of(RandomDrillStream.Consumer.values()), decision + "consumer"),
                    choices.isChosen(i == 1 && declaredPercent > 0 ? 100 : declaredPercent, decision + "declared")));
        }
        return streams;
    }

    private static List<InjectedFault> chooseFaults(
            SeededChoices choices,
            boolean plannedChange,
            boolean hasSecondPhase,
            List<ServerName> all,
            List<ServerName> survivors,
            List<RandomDrillStream> streams) {
        List<ServerName> lost = all.stream().filter(n -> !survivors.contains(n)).toList();
        var faults = new ArrayList<InjectedFault>();
        int count = choices.between(plannedChange ? 1 : 0, MAX_FAULTS, "troubles");
        for (int i = 1; i <= count; i++) {
            String decision = "trouble " + i + " ";
            InjectedFault.Kind kind =
                    choices.oneOf(plannedChange ? FAULTS_DURING_CHANGE : FAULTS_AFTER_LOSS, decision + "kind");
            String target = switch (kind) {
                case PAUSE, RESTART, WIPE ->
                    choices.oneOf(survivors, decision + "target").text();
                case LATE_RETURN -> choices.oneOf(lost, decision + "target").text();
                case EDIT_STREAM, REMOVE_PEER ->
                    choices.oneOf(streams, decision + "target").name();
                case CREATE_STREAM, DELETE_STREAM -> "X" + i;
                default -> "";
            };
            boolean lasts = kind == InjectedFault.Kind.PAUSE || kind == InjectedFault.Kind.LATE_RETURN;
            int durationSeconds = lasts ? choices.between(1, MAX_FAULT_SECONDS, decision + "length") : 0;
            faults.add(scheduleFault(
                    choices,
                    decision,
                    kind,
                    hasSecondPhase && kind != InjectedFault.Kind.LATE_RETURN,
                    target,
                    durationSeconds));
        }
        return faults;
    }

    private static InjectedFault scheduleFault(
            SeededChoices choices,
            String decision,
            InjectedFault.Kind kind,
            boolean hasSecondPhase,
            String target,
            int durationSeconds) {
        boolean inSecondPhase = hasSecondPhase && choices.isChosen(40, decision + "way");
        return new InjectedFault(kind, inSecondPhase, choices.below(100, decision + "moment"), target, durationSeconds);
    }
}
