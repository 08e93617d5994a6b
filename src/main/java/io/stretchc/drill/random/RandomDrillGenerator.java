package io.stretchc.drill.random;

import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.drill.random.InjectedFault.Phase;
import io.stretchc.drill.random.RandomDrill.Change;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Derives a {@link RandomDrill} from a seed and a topology.
 *
 * <p>The name of each decision is hashed with the seed. Changing a name, a probability or the order of a list of
 * choices therefore changes the drills of existing seeds.
 */
final class RandomDrillGenerator {
    private static final int MAX_STREAMS = 8;
    private static final int MAX_FAULTS = 4;
    private static final int MAX_FAULT_SECONDS = 60;
    private static final String ORIGIN_STREAM = "N1";

    private static final List<TopologyChange> CHANGES_AFTER_LOSS =
            List.of(TopologyChange.GROW, TopologyChange.RENAME, TopologyChange.READDRESS);

    /** A full disk is not in this list, because it has a probability of its own. */
    private static final List<InjectedFault.Kind> FAULTS_AFTER_LOSS =
            List.copyOf(EnumSet.range(InjectedFault.Kind.KILL_APPLY, InjectedFault.Kind.DELETE_STREAM));

    /** The loss of a site is not in this list, because it has a probability of its own. */
    private static final List<InjectedFault.Kind> FAULTS_DURING_CHANGE = List.copyOf(EnumSet.complementOf(
            EnumSet.of(InjectedFault.Kind.LATE_RETURN, InjectedFault.Kind.FULL_DISK, InjectedFault.Kind.LOSE_SITE)));

    /** {@code LOG} is listed twice to make it twice as likely. */
    private static final List<RandomDrillStream.Kind> STREAM_KINDS = List.of(
            RandomDrillStream.Kind.LOG,
            RandomDrillStream.Kind.LOG,
            RandomDrillStream.Kind.LATEST,
            RandomDrillStream.Kind.QUEUE,
            RandomDrillStream.Kind.MIRROR,
            RandomDrillStream.Kind.SOURCING);

    private final ResolvedTopology topology;
    private final SeededChoices choices;
    private final List<ServerModel> voters;
    private final List<ServerName> voterNames;
    private final List<SiteName> sites;
    private final boolean plannedChange;
    private final boolean permanentLoss;
    private final SiteName lostScope;
    private final List<ServerName> survivors;
    private final List<Change> changes;

    RandomDrillGenerator(ResolvedTopology topology, long seed) {
        this.topology = topology;
        this.choices = new SeededChoices(seed);
        this.voters = topology.backbone().voters();
        this.voterNames = voters.stream().map(ServerModel::name).sorted().toList();
        this.sites = topology.source().sites().stream().map(Site::name).toList();
        this.plannedChange = choices.isChosen(50, "planned");
        this.permanentLoss = choices.isChosen(75, "for good");
        this.lostScope = chooseLostScope();
        this.survivors = findSurvivors(topology, lostScope);
        this.changes = plannedChange ? chooseChanges() : chooseChangeAfterLoss();
    }

    RandomDrill generate() {
        var streams = new ArrayList<>(chooseStreams());
        List<InjectedFault> faults = chooseFaults(streams);
        for (InjectedFault fault : faults) {
            if (fault.kind() == InjectedFault.Kind.DELETE_STREAM) {
                streams.add(RandomDrill.idleStream(fault.target()));
            }
        }
        return new RandomDrill(
                choices.seed(),
                plannedChange,
                streams,
                lostScope,
                permanentLoss,
                permanentLoss && choices.isChosen(50, "wiped"),
                choices.isChosen(60, "led"),
                choices.isChosen(30, "same names"),
                choices.between(20, 120, "rate"),
                faults,
                changes);
    }

    /** Chooses a site, or up to half of the servers in any sites. */
    private SiteName chooseLostScope() {
        if (plannedChange || choices.isChosen(65, "site")) {
            return choices.oneOf(sites, "which site");
        }
        int half = voterNames.size() / 2;
        int count = choices.between(Math.min(2, half), half, "how many servers");
        var remaining = new ArrayList<>(voterNames);
        var lost = new ArrayList<String>();
        for (int i = 0; i < count; i++) {
            lost.add(remaining
                    .remove(choices.below(remaining.size(), "server " + i))
                    .text());
        }
        return FailureScope.encode(lost);
    }

    private static List<ServerName> findSurvivors(ResolvedTopology topology, SiteName lostScope) {
        return FailureScope.regroupIfKnown(topology, lostScope).backbone().voters().stream()
                .filter(voter -> !lostScope.equals(voter.site()))
                .map(ServerModel::name)
                .sorted()
                .toList();
    }

    private List<Change> chooseChanges() {
        var chosen = new ArrayList<Change>();
        int count = choices.between(1, 2, "changes");
        for (int i = 1; i <= count; i++) {
            TopologyChange kind = choices.oneOf(List.of(TopologyChange.values()), "change " + i);
            chosen.add(new Change(kind, choices.oneOf(sites, "site of change " + i)));
        }
        return chosen;
    }

    /** Chooses at most one change, in the first site that loses no server, or else in the first site. */
    private List<Change> chooseChangeAfterLoss() {
        if (!choices.isChosen(40, "change")) {
            return List.of();
        }
        SiteName site = sites.stream().filter(this::isIntact).findFirst().orElse(sites.get(0));
        return List.of(new Change(choices.oneOf(CHANGES_AFTER_LOSS, "which change"), site));
    }

    private boolean isIntact(SiteName site) {
        return voters.stream()
                .filter(voter -> site.equals(voter.declaredSite()))
                .allMatch(voter -> survivors.contains(voter.name()));
    }

    private List<RandomDrillStream> chooseStreams() {
        List<Integer> replicaCounts = choices.isChosen(20, "R5") ? List.of(1, 3, 3, 5) : List.of(1, 3, 3, 3);
        int count = choices.between(3, MAX_STREAMS, "streams");
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> chooseStream(number, replicaCounts))
                .toList();
    }

    /** The first stream is the origin of all mirrors and sources. It keeps every message, and is declared if any is. */
    private RandomDrillStream chooseStream(int number, List<Integer> replicaCounts) {
        String decision = "stream " + number + " ";
        boolean isOrigin = number == 1;
        RandomDrillStream.Kind kind = isOrigin ? RandomDrillStream.Kind.LOG : chooseStreamKind(decision);
        int replicas = choices.oneOf(replicaCounts, decision + "replicas");
        List<List<String>> placements = placementsWithAtLeast(replicas);
        // An interest stream keeps nothing without its consumer, and in memory a restart deletes the consumer too.
        boolean inMemory = kind != RandomDrillStream.Kind.INTEREST && choices.isChosen(20, decision + "memory");
        boolean hasOrigin = kind == RandomDrillStream.Kind.MIRROR || kind == RandomDrillStream.Kind.SOURCING;
        boolean declared = plannedChange && (isOrigin || choices.isChosen(declaredPercent(), decision + "declared"));
        return new RandomDrillStream(
                "N" + number,
                kind,
                placements.isEmpty() ? 1 : replicas,
                inMemory,
                placements.isEmpty() ? List.of() : choices.oneOf(placements, decision + "placement"),
                hasOrigin ? ORIGIN_STREAM : null,
                chooseConsumer(kind, decision),
                declared);
    }

    private RandomDrillStream.Kind chooseStreamKind(String decision) {
        RandomDrillStream.Kind kind = choices.oneOf(STREAM_KINDS, decision + "kind");
        if (kind == RandomDrillStream.Kind.QUEUE && choices.isChosen(40, decision + "interest")) {
            return RandomDrillStream.Kind.INTEREST;
        }
        return kind;
    }

    /** Work queues and interest streams have only the consumer of the load. */
    private RandomDrillStream.Consumer chooseConsumer(RandomDrillStream.Kind kind, String decision) {
        if (kind == RandomDrillStream.Kind.QUEUE || kind == RandomDrillStream.Kind.INTEREST) {
            return RandomDrillStream.Consumer.NONE;
        }
        return choices.oneOf(List.of(RandomDrillStream.Consumer.values()), decision + "consumer");
    }

    /** Before a site shrinks all streams are declared, so that {@code validate} knows which ones need its servers. */
    private int declaredPercent() {
        return changes.stream().anyMatch(change -> change.kind() == TopologyChange.SHRINK) ? 100 : 70;
    }

    /** Returns the tags of the placements with enough servers. The empty list stands for "any server". */
    private List<List<String>> placementsWithAtLeast(int servers) {
        return Stream.concat(topology.source().placements().stream().map(Placement::tags), Stream.of(List.<String>of()))
                .filter(tags -> voters.stream()
                                .filter(voter -> Tag.matches(voter.tags(), tags))
                                .count()
                        >= servers)
                .toList();
    }

    private List<InjectedFault> chooseFaults(List<RandomDrillStream> streams) {
        var faults = new ArrayList<InjectedFault>();
        int count = choices.between(plannedChange ? 1 : 0, MAX_FAULTS, "troubles");
        for (int number = 1; number <= count; number++) {
            faults.add(chooseFault(number, streams));
        }
        if (plannedChange && choices.isChosen(35, "loss")) {
            int seconds = permanentLoss ? 0 : choices.between(MAX_FAULT_SECONDS, 3 * MAX_FAULT_SECONDS, "away");
            faults.add(schedule("loss ", InjectedFault.Kind.LOSE_SITE, lostScope.text(), seconds));
        }
        if (!plannedChange && choices.isChosen(15, "full disk")) {
            String target = choices.oneOf(survivors, "full disk target").text();
            int seconds = choices.between(MAX_FAULT_SECONDS / 2, MAX_FAULT_SECONDS, "full disk length");
            faults.add(schedule("full disk ", InjectedFault.Kind.FULL_DISK, target, seconds));
        }
        return faults;
    }

    private InjectedFault chooseFault(int number, List<RandomDrillStream> streams) {
        String decision = "trouble " + number + " ";
        InjectedFault.Kind kind =
                choices.oneOf(plannedChange ? FAULTS_DURING_CHANGE : FAULTS_AFTER_LOSS, decision + "kind");
        List<ServerName> lost =
                voterNames.stream().filter(name -> !survivors.contains(name)).toList();
        String target = switch (kind) {
            case PAUSE, RESTART, WIPE ->
                choices.oneOf(survivors, decision + "target").text();
            case LATE_RETURN -> choices.oneOf(lost, decision + "target").text();
            case EDIT_STREAM, REMOVE_PEER ->
                choices.oneOf(streams, decision + "target").name();
            case CREATE_STREAM, DELETE_STREAM -> "X" + number;
            case KILL_APPLY, MOVE_LEADERS, FULL_DISK, LOSE_SITE -> "";
        };
        boolean hasDuration = kind == InjectedFault.Kind.PAUSE || kind == InjectedFault.Kind.LATE_RETURN;
        int seconds = hasDuration ? choices.between(1, MAX_FAULT_SECONDS, decision + "length") : 0;
        return schedule(decision, kind, target, seconds);
    }

    /** Chooses when a fault is injected. A lost server can return unexpectedly only during the failover. */
    private InjectedFault schedule(String decision, InjectedFault.Kind kind, String target, int durationSeconds) {
        boolean hasSecondPhase = !plannedChange || changes.size() > 1;
        boolean inSecondPhase =
                hasSecondPhase && kind != InjectedFault.Kind.LATE_RETURN && choices.isChosen(40, decision + "way");
        int progressPercent = choices.below(100, decision + "moment");
        return new InjectedFault(
                kind, inSecondPhase ? Phase.SECOND : Phase.FIRST, progressPercent, target, durationSeconds);
    }
}
