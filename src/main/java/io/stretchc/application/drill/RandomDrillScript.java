package io.stretchc.application.drill;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.drill.random.RandomDrill;
import io.stretchc.drill.random.RandomDrillStream;
import io.stretchc.drill.random.Trouble;
import io.stretchc.drill.report.Mark;
import io.stretchc.lab.process.Lab;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A night at random: its loss, the way out and the way home while other things go wrong.
 *
 * @param roomy whether no disk is full, though the seed asks for it, since none can be mounted here
 */
record RandomDrillScript(RandomDrill chosen, boolean roomy) implements DrillScript {
    private static final int COPYING_SECONDS = 90;
    private static final long BETWEEN_MILLIS = 2000;

    /** The night as far as this machine permits it. */
    static RandomDrillScript of(RandomDrill night) {
        RandomDrill roomy = night.without(Trouble.Kind.FULL_DISK);
        return roomy.equals(night) || Lab.canFill()
                ? new RandomDrillScript(night, false)
                : new RandomDrillScript(roomy, true);
    }

    @Override
    public void prepare(DrillSession night) throws DrillException {
        if (chosen.planned()) {
            night.declared().edit(d -> d.declare(chosen.streams(), night.version()));
        }
    }

    @Override
    public String about(DrillStage stage) {
        if (chosen.planned()) {
            return "of changes: " + changes();
        }
        return "without " + chosen.lost() + (chosen.forGood() ? "" : " for a while")
                + (roomy ? ", leaving out a full disk" : "");
    }

    @Override
    public List<String> streams(DrillStreams all) throws DrillException {
        return all.create(chosen.streams());
    }

    @Override
    public String kinds() {
        return "none";
    }

    @Override
    public void play(DrillSession night) throws DrillException {
        tell(night.shell());
        if (chosen.led()) {
            night.gather();
        }
        night.warmUp();
        var person = new SimulatedOperator(night, chosen);
        if (chosen.planned()) {
            night.mark(Mark.Kind.CHANGED);
        } else {
            lose(night, person);
        }
        for (int i = 0; i < chosen.changes().size(); i++) {
            person.change(chosen.changes().get(i), i > 0 || !chosen.planned());
        }
        night.mark(chosen.planned() ? Mark.Kind.APPLIED : Mark.Kind.BACK);
    }

    /** Loses servers, goes on without them, and gets them back. */
    private void lose(DrillSession night, SimulatedOperator person) throws DrillException {
        String lost = chosen.lost().text();
        ClusterSnapshot before = night.look();
        night.killSite();
        if (chosen.wiped()) {
            night.lab("disks", "wipe", lost);
        }
        night.lost(before, night.stage().servers(), chosen.forGood());
        if (chosen.forGood()) {
            person.carriedOut(List.of("--lost", lost), false);
        } else if (!night.cannotBridge()) {
            person.carriedOut(List.of("--away", lost), false);
        }
        night.mark(Mark.Kind.APPLIED);
        DrillShell.pause(DrillSession.AFTER_MILLIS);
        if (chosen.forGood()) {
            person.carriedOut(
                    chosen.sameNames() ? List.of("restore", "--site", lost, "--same-names") : List.of(), true);
        } else if (night.cannotBridge()) {
            LossScript.byHand(night, lost);
        } else {
            person.carriedOut(List.of("--away", lost), true);
        }
        person.followed(true);
    }

    /** Says what the seed has decided. */
    private void tell(DrillShell shell) {
        String seed = "seed " + chosen.seed() + ": ";
        if (chosen.planned()) {
            shell.say(seed + changes());
        } else {
            shell.say(seed + chosen.lost() + " is lost" + (chosen.forGood() ? " for good" : " for a while")
                    + (chosen.wiped() ? ", with its disks" : ""));
        }
        chosen.streams().stream().map(RandomDrillStream::title).forEach(shell::say);
        chosen.troubles().forEach(t -> shell.say(t.title(chosen.planned())));
        if (!chosen.planned() && !chosen.changes().isEmpty()) {
            shell.say("when everything is back, the topology changes: " + changes());
        }
        if (roomy) {
            shell.say("left out: a full disk, since no disk can be mounted here; that needs Linux and root");
        }
    }

    private String changes() {
        return chosen.changes().stream().map(RandomDrill.Change::title).collect(Collectors.joining(", then "));
    }

    /** A stream that copies another one must have all its messages in the end. */
    @Override
    public void loadEnded(DrillSession night) throws DrillException {
        String behind = DrillShell.missing(COPYING_SECONDS, BETWEEN_MILLIS, () -> {
            ClusterSnapshot seen = night.look();
            return chosen.streams().stream()
                    .filter(s -> s.origin() != null)
                    .filter(s -> !complete(seen, s, night.version()))
                    .map(s -> s.name() + " has " + messages(seen, s.name()) + " messages and " + s.origin()
                            + ", which it copies, " + messages(seen, String.valueOf(s.origin())))
                    .collect(Collectors.joining("; "));
        });
        if (!behind.isEmpty()) {
            night.record().fault(behind + ".", true);
        }
    }

    /**
     * An origin with one copy, or in memory, may have lost messages that were copied before. A plan that scales a stream with
     * sources to one replica warns that some may be left out.
     */
    private boolean complete(ClusterSnapshot seen, RandomDrillStream copy, ServerVersion version) {
        long has = messages(seen, copy.name());
        long origin = messages(seen, String.valueOf(copy.origin()));
        boolean fragile = chosen.streams().stream()
                .anyMatch(s -> s.name().equals(copy.origin()) && (s.replicas() == 1 || s.memory()));
        boolean leftOut = copy.kind() == RandomDrillStream.Kind.SOURCING
                && !ServerFact.COPYING_SURVIVES_SHRINKING.isTrueFor(version)
                && seen.streams().stream()
                        .anyMatch(
                                s -> s.name().equals(copy.name()) && s.config().replicas() == 1);
        return has == origin || (fragile && has > origin) || (leftOut && has < origin);
    }

    /** The messages of the leader's copy; -1 without a leader. */
    private static long messages(ClusterSnapshot seen, String stream) {
        return seen.streams().stream()
                .filter(s -> s.name().equals(stream))
                .flatMap(s -> s.now().copies().stream()
                        .filter(c -> c.server().equals(s.now().leader())))
                .mapToLong(StreamState.Copy::messages)
                .findFirst()
                .orElse(-1);
    }
}
