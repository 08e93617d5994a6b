package io.stretchc.recovery.plan.builder;

import com.google.errorprone.annotations.CheckReturnValue;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.ConsumerRequests;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.context.ManualUpdate;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.ConsumerAction.CreateConsumer;
import io.stretchc.recovery.steps.ConsumerAction.DeleteConsumer;
import io.stretchc.recovery.steps.ConsumerAction.EditConsumer;
import io.stretchc.recovery.steps.ConsumerAction.RecreateConsumer;
import io.stretchc.recovery.steps.ConsumerCondition;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Creates single steps for durable consumers. */
@CheckReturnValue
public final class ConsumerSteps {
    private final StepSequence sequence;
    private final CliCommands commands;

    ConsumerSteps(StepSequence sequence, CliCommands commands) {
        this.sequence = sequence;
        this.commands = commands;
    }

    public StepDraft create(StreamId stream, ConsumerSpec consumer) {
        var action = new CreateConsumer(stream, consumer.name(), ConsumerEdit.creation(consumer));
        return configuring(action)
                .safe("delete the consumer, if no client has used it")
                .manually(
                        "a response without \"error\"",
                        commands.createConsumer(stream, consumer.name(), action.config()));
    }

    /** Updates a consumer. The caller sets the risk. */
    public StepDraft edit(StreamId stream, String consumer, List<StreamSettingChange> changes) {
        return edit(stream, consumer, changes, null);
    }

    /** Updates a consumer, and waits until this many of its replicas are current, unless that is null. */
    public StepDraft edit(
            StreamId stream, String consumer, List<StreamSettingChange> changes, @Nullable Integer currentReplicas) {
        var instructions = new StringJoiner("; ");
        List<StreamSettingChange> updates = changes.stream()
                .filter(change -> !change.setting().equals(ConsumerEdit.PAUSE_UNTIL))
                .toList();
        if (!updates.isEmpty()) {
            instructions.add(ManualUpdate.describeInteractiveEdit(
                    commands.forConsumer(stream, consumer, "edit --interactive"), updates));
        }
        if (updates.size() < changes.size()) {
            instructions.add("run "
                    + Messages.quoteVerbatim(
                            commands.pauseConsumer(stream, consumer, StreamEdit.apply("{}", changes))));
        }
        return draft(new EditConsumer(stream, consumer, changes))
                .ensures(new ConsumerCondition.ConsumerConfigured(stream, consumer, changes, currentReplicas))
                .manually(instructions.toString());
    }

    /** Deletes a consumer, and creates it with these changes to its current configuration. */
    public StepDraft recreate(StreamId stream, ConsumerState current, List<StreamSettingChange> changes) {
        String name = current.name();
        String config = StreamEdit.apply(ConsumerRequests.toSavable(current.json()), changes);
        return configuring(new RecreateConsumer(stream, name, changes, config))
                .irreversible()
                .manually(
                        "a response without \"error\"",
                        commands.forConsumer(stream, name, "rm -f"),
                        commands.createConsumer(stream, name, config));
    }

    public StepDraft delete(StreamId stream, String consumer) {
        return draft(new DeleteConsumer(stream, consumer))
                .ensures(new ConsumerCondition.ConsumerAbsent(stream, consumer))
                .irreversible()
                .manually("the consumer no longer exists", commands.forConsumer(stream, consumer, "rm -f"));
    }

    private StepDraft configuring(ConsumerAction action) {
        return draft(action)
                .ensures(
                        new ConsumerCondition.ConsumerConfigured(action.stream(), action.consumer(), action.changes()));
    }

    private StepDraft draft(ConsumerAction action) {
        StreamId stream = action.stream();
        return sequence.draft(
                        String.join("-", action.verb(), "consumer", stream.account(), stream.name(), action.consumer()),
                        action)
                .requires(new MetaCondition.MetaLeaderElected());
    }
}
