package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.status.NextStep;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands with which an operator reads, replays and deletes saved messages. They depend on which site is the primary.
 *
 * @param arguments the topology file and the connection options, quoted for a shell
 */
public record TailReplay(MirroredTopology topology, MirroredState state, SiteName primary, String arguments) {

    /** Returns the steps in their order. */
    public List<NextStep> findSteps(SavedTail tail) {
        CliCommands inTailSite = commandsIn(tail.site());
        CliCommands inPrimary = commandsIn(primary);
        String name = tail.tail().name();
        var steps = new ArrayList<NextStep>();
        steps.add(step(
                Messages.format("To read the saved messages in `%s`, run in a terminal:", tail.tail()),
                inTailSite.forStream(tail.tail(), "view")));
        if (state.find(primary, tail.tail()).isEmpty()) {
            steps.add(step("To replay them, first back them up:", inTailSite.backUpStream(tail.tail(), name)));
            steps.add(step(
                    "Restore that backup in the primary:",
                    inPrimary.inAccount(tail.tail().account(), "restore", List.of(), name)));
        }
        if (!isBeingReplayed(tail)) {
            steps.add(step(describeReplay(tail), inPrimary.addSource(tail.stream(), name)));
        }
        steps.add(step(
                Messages.format("Wait until the source `%s` has been seen, and its lag is 0:", name),
                inPrimary.forStream(tail.stream(), "info")));
        steps.add(step("To end the replay, remove that source:", "stretchc apply " + arguments));
        steps.add(step(
                "When you no longer need the saved stream, delete it and any copy:",
                inTailSite.forStream(tail.tail(), "rm")));
        return steps;
    }

    private boolean isBeingReplayed(SavedTail tail) {
        return state.find(primary, tail.stream()).stream()
                .flatMap(stream -> stream.parsedConfig().sources().stream())
                .anyMatch(source -> source.name().equals(tail.tail().name()));
    }

    private static String describeReplay(SavedTail tail) {
        boolean isBucket =
                !new StreamName(tail.stream().name()).bucketSubjects().isEmpty();
        return isBucket
                ? Messages.format(
                        "A replay overwrites newer values in `%s`. If you want that, add a source:", tail.stream())
                : Messages.format("To append them to `%s`, after its newer messages, add a source:", tail.stream());
    }

    private CliCommands commandsIn(SiteName site) {
        return new CliCommands(topology.resolve(SiteView.ofServers(site)).backbone());
    }

    private static NextStep step(String text, String command) {
        return new NextStep(NextStep.Kind.MANUAL, text, command, List.of(), null, null);
    }
}
