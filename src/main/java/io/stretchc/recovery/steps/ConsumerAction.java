package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** An action that creates, changes or deletes one durable consumer. */
public sealed interface ConsumerAction extends StreamAction {
    String consumer();

    /** Returns what the action does to the consumer, such as {@code create}. */
    String verb();

    /** Returns the old and new value of each setting that the action changes. The old value is a precondition. */
    List<StreamSettingChange> changes();

    /** Returns the configuration, as JSON, if the action creates a consumer that does not exist. */
    default Optional<String> createdConfig() {
        return Optional.empty();
    }

    /** Returns the stream sequence after which the consumer continues, if the action moves it. */
    default OptionalLong newAckFloor() {
        return OptionalLong.empty();
    }

    /** Returns whether the action changes an existing consumer, which continues where it was. */
    default boolean keepsPosition() {
        return false;
    }

    /** Returns whether the consumer no longer exists afterwards. */
    default boolean deletesConsumer() {
        return false;
    }

    @Override
    default Optional<ConsumerAction> consumerAction() {
        return Optional.of(this);
    }

    @Override
    default Set<Trait> traits() {
        return EnumSet.noneOf(Trait.class);
    }

    @Override
    default Phase phase() {
        return Phase.ANY;
    }

    /** A simulated cluster has no consumers, so only the kind of the action matters. */
    @Override
    default Object equivalenceKey() {
        return getClass();
    }

    /** Returns the words for the consumer in a title. */
    default String subject() {
        return "consumer " + consumer() + " of " + stream().title();
    }

    @Override
    default List<String> describeConflicts(StreamState current) {
        return current.consumer(consumer())
                .filter(state -> !state.isListedOnly())
                .map(state -> describeConflicts(state.json()))
                .orElse(List.of());
    }

    /** Describes each setting whose value in the consumer's configuration is neither the old nor the new one. */
    default List<String> describeConflicts(String configJson) {
        return changes().stream()
                .flatMap(change -> change.conflictIn(configJson).stream())
                .map(conflict -> Messages.format(
                                "in consumer `%s` of stream `%s`, ",
                                consumer(), stream().path())
                        + conflict)
                .toList();
    }

    /** Creates a consumer that the topology declares and the stream does not have ({@code CONSUMER.CREATE}). */
    @JsonTypeName("create_consumer")
    record CreateConsumer(
            StreamId stream,
            @JsonProperty("consumer") String consumer,
            @JsonProperty("changes") List<StreamSettingChange> changes)
            implements ConsumerAction {
        /** Returns the configuration of the new consumer, as JSON. */
        public String config() {
            return StreamEdit.apply("{}", changes);
        }

        @Override
        public Optional<String> createdConfig() {
            return Optional.of(config());
        }

        @Override
        public String title() {
            return "Create " + subject();
        }

        @Override
        public String verb() {
            return "create";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.createConsumer(this);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.REQUEST);
        }
    }

    /** Updates settings of a consumer, which keeps its position. */
    @JsonTypeName("edit_consumer")
    record EditConsumer(
            StreamId stream,
            @JsonProperty("consumer") String consumer,
            @JsonProperty("changes") List<StreamSettingChange> changes)
            implements ConsumerAction {
        @Override
        public String title() {
            String fields =
                    changes.stream().map(StreamSettingChange::field).distinct().collect(Collectors.joining(", "));
            return "Change " + fields + " of " + subject();
        }

        @Override
        public boolean keepsPosition() {
            return true;
        }

        @Override
        public String verb() {
            return "update";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.editConsumer(this);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of();
        }
    }

    /**
     * Deletes a consumer and creates it with settings that no update can change. It loses its position.
     *
     * @param config the new configuration as JSON, without secrets, for a run that resumes after the deletion
     */
    @JsonTypeName("recreate_consumer")
    record RecreateConsumer(
            StreamId stream,
            @JsonProperty("consumer") String consumer,
            @JsonProperty("changes") List<StreamSettingChange> changes,
            @JsonProperty("config") String config)
            implements ConsumerAction {
        @Override
        public String title() {
            return "Recreate " + subject();
        }

        @Override
        public String verb() {
            return "recreate";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.recreateConsumer(this);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.DELETE, NatsCommand.REQUEST);
        }
    }

    /** Deletes a consumer that the topology declares absent ({@code CONSUMER.DELETE}). */
    @JsonTypeName("delete_consumer")
    record DeleteConsumer(
            StreamId stream, @JsonProperty("consumer") String consumer) implements ConsumerAction {
        @Override
        public List<StreamSettingChange> changes() {
            return List.of();
        }

        @Override
        public boolean deletesConsumer() {
            return true;
        }

        /** No snapshot of a run shows a consumer whose servers are all down. The meta leader knows it. */
        @Override
        public Set<Trait> traits() {
            return EnumSet.of(Trait.NEVER_SKIPPED, Trait.NEEDS_SUCCESSFUL_REPLY);
        }

        @Override
        public String title() {
            return "Delete " + subject();
        }

        @Override
        public String verb() {
            return "delete";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.deleteConsumer(this);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.DELETE);
        }
    }

    /**
     * Makes a consumer continue after a stream sequence, as if it had acknowledged everything up to that ({@code
     * CONSUMER.RESET}). No condition covers positions, so the step is never skipped, and its call checks the response.
     */
    @JsonTypeName("reset_consumer")
    record ResetConsumer(
            StreamId stream,
            @JsonProperty("consumer") String consumer,

            @JsonProperty("ack_floor") @Stored(mayBeEmpty = true)
            long ackFloor)
            implements ConsumerAction {
        @Override
        public List<StreamSettingChange> changes() {
            return List.of();
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(Trait.NEVER_SKIPPED, Trait.NEEDS_SUCCESSFUL_REPLY);
        }

        @Override
        public OptionalLong newAckFloor() {
            return OptionalLong.of(ackFloor);
        }

        @Override
        public String title() {
            return "Reset " + subject() + " to sequence " + (ackFloor + 1);
        }

        @Override
        public String verb() {
            return "reset";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.resetConsumer(this);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.REQUEST);
        }
    }
}
