package io.stretchc.recovery.mirroring.tail;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.state.SiteStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The commands with which an operator replays saved messages, and deletes those that were replayed.
 *
 * @param arguments the topology file and the connection options, quoted for a shell
 */
public record TailReplay(MirroredTopology topology, MirroredState state, SiteName primary, String arguments) {
    /** Returns the next steps for these tails: one for each state in which any of them is. */
    public List<NextStep> findSteps(List<SavedTail> tails) {
        var steps = new ArrayList<NextStep>();
        List<SavedTail> waiting = select(tails, SavedTail.ReplayState.NOT_BEGUN, SavedTail.ReplayState.INTERRUPTED);
        List<SavedTail> replayable =
                waiting.stream().filter(tail -> findObstacle(tail).isEmpty()).toList();
        waiting.stream().filter(this::isSource).findFirst().ifPresent(tail -> steps.addAll(findStepsToEndSource(tail)));
        if (!replayable.isEmpty()) {
            steps.add(step(
                    "To replay the saved messages, run this. It shows what it would do, and asks first:",
                    replayable.size() == waiting.size() ? replay() : replayOf(replayable.get(0))));
        }
        select(tails, SavedTail.ReplayState.PARTIAL).stream()
                .filter(tail -> findObstacle(tail).isEmpty())
                .findFirst()
                .ifPresent(tail -> steps.add(step(
                        Messages.format("To see which messages of `%s` were left out, and why, run:", tail.tail()),
                        replayOf(tail) + " --dry-run")));
        select(tails, SavedTail.ReplayState.COMPLETE).stream()
                .findFirst()
                .ifPresent(tail -> steps.add(deletionOf(tail)));
        return steps;
    }

    private static List<SavedTail> select(List<SavedTail> tails, SavedTail.ReplayState... states) {
        return tails.stream()
                .filter(tail -> List.of(states).contains(tail.state()))
                .toList();
    }

    /** Returns the step that deletes a tail whose replay is complete. */
    public NextStep deletionOf(SavedTail tail) {
        return step(
                Messages.format("All messages of `%s` were replayed. To delete that stream, run:", tail.tail()),
                commandsIn(tail.site()).forStream(tail.tail(), "rm"));
    }

    /** Returns why a tail cannot be replayed now, with the way out, as sentences. */
    public Optional<String> findObstacle(SavedTail tail) {
        SiteStream destination = state.find(primary, tail.stream()).orElse(null);
        if (tail.state() == SavedTail.ReplayState.UNKNOWN) {
            return Optional.of(Messages.format(
                    "It has no leader in site `%s`. Check that site: stretchc status %s", tail.site(), arguments));
        }
        if (destination == null) {
            return Optional.of(Messages.format(
                    "The primary has no stream `%s`. Let its application create it, or declare it and run: stretchc apply %s",
                    tail.stream(), arguments));
        }
        if (!destination.hasLeader() || !destination.acceptsWrites()) {
            return Optional.of(Messages.format(
                    "Stream `%s` accepts no writes in the primary. Check that site: stretchc status %s",
                    tail.stream(), arguments));
        }
        return isSource(tail)
                ? Optional.of(Messages.format(
                        "It is a source of `%s`, which could store its messages too. Remove that source: stretchc apply %s",
                        tail.stream(), arguments))
                : Optional.empty();
    }

    private boolean isSource(SavedTail tail) {
        return state.find(primary, tail.stream()).stream()
                .flatMap(stream -> stream.parsedConfig().sources().stream())
                .anyMatch(source -> source.name().equals(tail.tail().name()));
    }

    /**
     * Returns the steps that replay a tail through a source. There are none where a source does harm: it would overwrite
     * newer values, transform subjects a second time, start TTLs again, republish without a check of the
     * receivers, or repeat what was replayed before.
     */
    public List<NextStep> findManualSteps(SavedTail tail) {
        if (tail.state() != SavedTail.ReplayState.NOT_BEGUN
                || findObstacle(tail).isPresent()
                || hasSiblings(tail)
                || new Republishing(state, primary).connects(tail, SavedTail.findAll(state))
                || state.find(primary, tail.stream())
                        .filter(TailReplay::isPlainLog)
                        .isEmpty()) {
            return List.of();
        }
        CliCommands inPrimary = commandsIn(primary);
        String name = tail.tail().name();
        var steps = new ArrayList<NextStep>();
        if (!tail.site().equals(primary)) {
            steps.add(step("Back up the saved stream:", commandsIn(tail.site()).backUpStream(tail.tail(), name)));
            steps.add(step(
                    "Restore that backup in the primary:",
                    inPrimary.inAccount(tail.tail().account(), "restore", List.of(), name)));
        }
        steps.add(step("Add the saved stream as a source:", inPrimary.addSource(tail.stream(), name)));
        steps.addAll(findStepsToEndSource(tail));
        return steps;
    }

    /** Another tail of the stream may have the same messages. */
    private boolean hasSiblings(SavedTail tail) {
        return SavedTail.findAll(state).stream()
                .anyMatch(other -> other.stream().equals(tail.stream()) && !other.equals(tail));
    }

    private static boolean isPlainLog(SiteStream stream) {
        JsonNode config = JsonText.parseOrMissing(stream.config());
        return new StreamName(stream.id().name()).bucketSubjects().isEmpty()
                && Stream.of(
                                "subject_transform",
                                "republish",
                                "allow_rollup_hdrs",
                                "allow_msg_ttl",
                                "max_msgs_per_subject")
                        .noneMatch(setting -> ApiValues.isSet(setting, config.path(setting)));
    }

    private List<NextStep> findStepsToEndSource(SavedTail tail) {
        return List.of(
                step(
                        Messages.format(
                                "When the source `%s` has a lag of 0, remove it:",
                                tail.tail().name()),
                        "stretchc apply " + arguments),
                step("Verify what the source has copied, and replay the rest:", replayOf(tail)));
    }

    private String replay() {
        return "stretchc replay " + arguments;
    }

    private String replayOf(SavedTail tail) {
        return replay() + " --stream " + DisplayedArgument.quote(tail.stream().path());
    }

    private CliCommands commandsIn(SiteName site) {
        return new CliCommands(topology.resolve(SiteView.ofServers(site)).backbone());
    }

    private static NextStep step(String text, String command) {
        return new NextStep(NextStep.Kind.MANUAL, text, command, List.of(), null, null);
    }
}
