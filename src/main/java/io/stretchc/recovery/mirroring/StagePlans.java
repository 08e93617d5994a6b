package io.stretchc.recovery.mirroring;

import io.stretchc.compiler.compile.ConsumerRequests;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.ReplicationTimeout;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamAbsent;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamCondition;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Turns the changes of a stage into a plan for the engine. */
public record StagePlans(ResolvedTopology site, Plan.Source source) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** All streams wait for the slowest one before the clients are moved. A stream that takes longer gets a second attempt. */
    private static final Duration TAKEOVER_TIMEOUT = Duration.ofSeconds(20);

    /** For this long, the meta leader may assign a restore to a server that has crashed, and the request gets no response. */
    private static final Duration OFFLINE_DETECTION_TIME = Duration.ofMinutes(4);

    private static final Pattern ILLEGAL_ID_CHARACTER = Pattern.compile("[^\\w.~-]");

    /**
     * Creates the plan. It is never saved or shown: the approval covers its stage.
     *
     * @param firstNumber the number in the id of the first step, which keeps the ids in a journal apart
     */
    public Plan create(Stage stage, StreamChanges changes, int firstNumber) {
        var commands = new CliCommands(site.backbone());
        var steps = new ArrayList<Step>();
        for (StreamAction action : changes.actions()) {
            String id = String.join(
                    ".",
                    stage.id().text(),
                    Integer.toString(firstNumber + steps.size()),
                    action.stream().name());
            Backup backup = action.backup();
            steps.add(new Step(
                    new StepId(ILLEGAL_ID_CHARACTER.matcher(id).replaceAll("_")),
                    action,
                    preconditions(action),
                    postconditions(action),
                    backup == null
                            ? timeoutIn(stage)
                            : OFFLINE_DETECTION_TIME.plus(ReplicationTimeout.forStreamSize(backup.bytes())),
                    stage.isIrreversible() ? Risk.IRREVERSIBLE : Risk.DISRUPTIVE,
                    null,
                    new ByHand(manualCommands(action, changes, commands), ""),
                    stage.title()));
        }
        return new Plan(
                        new Scenario.Converge(
                                List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of()),
                        site.backbone().name(),
                        Objects.requireNonNullElseGet(site.backbone().version(), KnownVersions::newest),
                        source,
                        "",
                        new Strategy(null, stage.title()),
                        List.of(),
                        List.of(),
                        null,
                        List.of(),
                        steps)
                .withLimits(ApprovalLimits.OF_STAGE);
    }

    private static Duration timeoutIn(Stage stage) {
        return stage.kind() == Stage.Kind.PROMOTE || stage.kind() == Stage.Kind.OPEN ? TAKEOVER_TIMEOUT : TIMEOUT;
    }

    /** A restore begins with a deletion, so it must not be repeated while the followers copy what it has restored. */
    private static List<Condition> preconditions(StreamAction action) {
        return action.backup() == null
                ? List.of(new MetaCondition.MetaLeaderElected())
                : List.of(
                        new MetaCondition.MetaLeaderElected(), new StreamCondition.StreamNeverWritten(action.stream()));
    }

    /**
     * Most steps end with their reply, and their stage observes again. An application may delete its consumer at any time,
     * and a follower that lags must not keep the streams parked.
     */
    private static List<Condition> postconditions(StreamAction action) {
        StreamId stream = action.stream();
        Backup backup = action.backup();
        if (backup != null) {
            // The primary has these messages too, so the restore need not wait for a server that is down.
            int quorum = Quorum.of(action.configuredReplicas().orElseThrow());
            return List.of(new StreamCondition.StreamCurrent(stream, quorum, backup.lastSequence()));
        }
        if (action.is(Trait.MOVES_LEADER)) {
            return List.of(new StreamCondition.StreamLeaderAmong(stream, action.preferredLeaders()));
        }
        return action.is(Trait.DELETES_STREAM) ? List.of(new StreamAbsent(stream)) : List.of();
    }

    private List<String> manualCommands(StreamAction action, StreamChanges changes, CliCommands commands) {
        StreamId stream = action.stream();
        Optional<ConsumerAction> consumerAction = action.consumerAction();
        if (consumerAction.isPresent()) {
            return consumerCommands(consumerAction.get(), commands);
        }
        Backup backup = action.backup();
        if (backup != null) {
            return List.of(
                    commands.forStream(stream, "info"),
                    commands.forStream(stream, "rm -f"),
                    commands.inAccount(stream.account(), "restore", List.of(), backup.path()));
        }
        if (action.is(Trait.CREATES_STREAM)) {
            StreamSpec declared = changes.declarationOf(stream);
            return List.of(commands.createStream(
                    stream, StreamRequest.of(declared, site.source().placementTags(declared))));
        }
        if (action.is(Trait.MOVES_LEADER)) {
            return List.of(commands.stepDown(stream, List.of()));
        }
        return action.is(Trait.DELETES_STREAM) ? List.of(commands.forStream(stream, "rm -f")) : List.of();
    }

    private static List<String> consumerCommands(ConsumerAction action, CliCommands commands) {
        StreamId stream = action.stream();
        Optional<String> config = action.createdConfig();
        if (config.isPresent()) {
            return List.of(
                    commands.createConsumer(stream, action.consumer(), ConsumerRequests.toSavable(config.get())));
        }
        OptionalLong ackFloor = action.newAckFloor();
        if (ackFloor.isPresent()) {
            return List.of(commands.resetConsumer(stream, action.consumer(), ackFloor.getAsLong()));
        }
        return action.deletesConsumer() ? List.of(commands.forConsumer(stream, action.consumer(), "rm -f")) : List.of();
    }
}
