package io.stretchc.recovery.steps;

import io.stretchc.cluster.served.ClientDeletion;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamAction.RemoveStreamPeer;
import io.stretchc.release.ScaleUp;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * An action on a stream that only the remedies of defects use. It passes the same guards as any other action. No plan
 * has one, so this type is not sealed, which keeps it out of the format of plan files.
 */
public non-sealed interface RepairAction extends StreamAction {
    /** Calls the visitor's method for this kind of action. */
    <R> R dispatch(RepairVisitor<R> visitor);

    @Override
    default <R> R accept(Visitor<R> visitor) {
        return visitor.repair(this);
    }

    @Override
    default Set<Trait> traits() {
        return Set.of();
    }

    @Override
    default List<NatsCommand> commands() {
        return List.of();
    }

    @Override
    default Object equivalenceKey() {
        return this;
    }

    @Override
    default List<String> describeConflicts(StreamState current) {
        return List.of();
    }

    /** Returns the commands with which an operator performs the action; empty if there are none. */
    default List<String> manualCommands(ConfigCommands cli, StreamState current) {
        return List.of();
    }

    /** Formats the commands of repairs. An update reads a configuration, changes it with a jq filter, and sends it back. */
    interface ConfigCommands {
        String updateStream(StreamId stream, String filter);

        String updateConsumer(StreamId stream, String consumer, String filter);

        /** Returns a command that ends when a consumer with two replicas has a current follower. */
        String awaitSecondReplica(StreamId stream, String consumer);
    }

    private static String describeGroup(StreamId stream, String consumer) {
        return consumer.isEmpty() ? stream.title() : describeConsumers(stream, List.of(consumer));
    }

    private static String describeConsumers(StreamId stream, List<String> consumers) {
        return (consumers.size() == 1 ? "consumer " : "consumers ") + String.join(", ", consumers) + " of "
                + stream.title();
    }

    /**
     * Sends an unchanged configuration. Every member then takes the assigned peers again, also without a leader (2.12.15,
     * 2.14.11).
     *
     * @param consumer empty for the stream itself
     */
    record ResendConfig(StreamId stream, String consumer) implements RepairAction {
        public static ResendConfig of(StreamId stream) {
            return new ResendConfig(stream, "");
        }

        @Override
        public List<String> manualCommands(ConfigCommands cli, StreamState current) {
            return List.of(
                    consumer.isEmpty()
                            ? cli.updateStream(stream, ".config")
                            : cli.updateConsumer(stream, consumer, ".config"));
        }

        @Override
        public String title() {
            return "Resend the configuration of " + describeGroup(stream, consumer);
        }

        @Override
        public <R> R dispatch(RepairVisitor<R> visitor) {
            return visitor.resendConfig(this);
        }
    }

    /**
     * Triggers an election, and ignores a rejection.
     *
     * @param consumer empty for the stream itself
     * @param successors from 2.11 on, the request names the first of these that can lead
     */
    record StepDown(StreamId stream, String consumer, List<ServerName> successors) implements RepairAction {
        @Override
        public String title() {
            return "Elect another leader of " + describeGroup(stream, consumer);
        }

        @Override
        public <R> R dispatch(RepairVisitor<R> visitor) {
            return visitor.stepDown(this);
        }
    }

    /** Returns a moving stream to its former peers ({@code ACCOUNT.STREAM.CANCEL_MOVE}). */
    record CancelMove(StreamId stream) implements RepairAction {
        /** Returns the subject of the request. */
        public String subject() {
            return "$JS.API.ACCOUNT.STREAM.CANCEL_MOVE." + stream.account() + "." + stream.name();
        }

        @Override
        public String title() {
            return "Cancel the move of " + stream.title();
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(Trait.CHANGES_REPLICAS, Trait.DISTURBS_LEADERS, Trait.USES_SYSTEM_ACCOUNT);
        }

        @Override
        public <R> R dispatch(RepairVisitor<R> visitor) {
            return visitor.cancelMove(this);
        }
    }

    /**
     * Removes the peers that a moving stream leaves, even its leader. It continues with the next peer only while no other
     * server takes the place of a removed one.
     */
    record DropPeers(StreamId stream, List<Peer> peers) implements RepairAction {
        @Override
        public List<Action> simulatedActions() {
            return peers.stream()
                    .<Action>map(peer -> new RemoveStreamPeer(stream, peer.id(), peer.name()))
                    .toList();
        }

        @Override
        public String title() {
            return "Remove " + peers.stream().map(Peer::label).collect(Collectors.joining(", ")) + " from "
                    + stream.title();
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(Trait.CHANGES_REPLICAS, Trait.DISTURBS_LEADERS, Trait.PREVENTS_REJOIN);
        }

        @Override
        public <R> R dispatch(RepairVisitor<R> visitor) {
            return visitor.dropPeers(this);
        }
    }

    /** Records the configurations of consumers in the journal, for {@link RestoreConsumer}. */
    record SaveConsumers(StreamId stream, List<String> consumers) implements RepairAction {
        @Override
        public String title() {
            return "Save the configuration of " + describeConsumers(stream, consumers);
        }

        @Override
        public <R> R dispatch(RepairVisitor<R> visitor) {
            return visitor.saveConsumers(this);
        }
    }

    /** Saves consumers, and sets their replicas until {@link RestoreConsumer}. */
    record ScaleConsumers(StreamId stream, List<String> consumers, int replicas) implements RepairAction {
        @Override
        public List<String> rescaledConsumers() {
            return consumers;
        }

        @Override
        public OptionalInt temporaryConsumerReplicas() {
            return OptionalInt.of(replicas);
        }

        @Override
        public String title() {
            return "Scale " + describeConsumers(stream, consumers) + " to " + Messages.formatCount(replicas, "replica");
        }

        @Override
        public <R> R dispatch(RepairVisitor<R> visitor) {
            return visitor.scaleConsumers(this);
        }
    }

    /** Saves consumers, and scales each to one replica and back. That gives it a new Raft group, and keeps its position. */
    record RescaleConsumers(StreamId stream, List<String> consumers) implements RepairAction {
        @Override
        public List<String> rescaledConsumers() {
            return consumers;
        }

        @Override
        public OptionalInt temporaryConsumerReplicas() {
            return OptionalInt.of(1);
        }

        @Override
        public List<String> manualCommands(ConfigCommands cli, StreamState current) {
            return consumers.stream()
                    .flatMap(name -> current.consumer(name).stream())
                    .flatMap(consumer -> rescale(cli, consumer, current).stream())
                    .toList();
        }

        /** The stage with two replicas does no harm on the versions that do not need it. */
        private List<String> rescale(ConfigCommands cli, ConsumerState consumer, StreamState current) {
            IntFunction<String> scale =
                    replicas -> cli.updateConsumer(stream, consumer.name(), ".config | .num_replicas = " + replicas);
            int wanted = consumer.replicas() == 0 ? current.config().replicas() : consumer.replicas();
            return wanted > ScaleUp.INTERIM_REPLICAS
                    ? List.of(
                            scale.apply(1),
                            scale.apply(ScaleUp.INTERIM_REPLICAS),
                            cli.awaitSecondReplica(stream, consumer.name()),
                            scale.apply(consumer.replicas()))
                    : List.of(scale.apply(1), scale.apply(consumer.replicas()));
        }

        @Override
        public String title() {
            return "Scale " + describeConsumers(stream, consumers) + " to one replica and back";
        }

        @Override
        public <R> R dispatch(RepairVisitor<R> visitor) {
            return visitor.rescaleConsumers(this);
        }
    }

    /**
     * Saves durable consumers, deletes them and creates them again.
     *
     * @param cause tells the journal why they lose their positions
     */
    record RecreateConsumers(StreamId stream, List<String> consumers, String cause) implements RepairAction {
        @Override
        public String title() {
            return "Recreate " + describeConsumers(stream, consumers);
        }

        @Override
        public <R> R dispatch(RepairVisitor<R> visitor) {
            return visitor.recreateConsumers(this);
        }
    }

    /** Deletes ephemeral consumers, as the removal of their server would. It does not wait for responses. */
    record DeleteEphemeralConsumers(StreamId stream, List<String> consumers) implements RepairAction {
        @Override
        public String title() {
            return "Delete the ephemeral " + describeConsumers(stream, consumers);
        }

        @Override
        public <R> R dispatch(RepairVisitor<R> visitor) {
            return visitor.deleteEphemeralConsumers(this);
        }
    }

    /**
     * Deletes a consumer that has come back after a client deleted it, if that is still proven.
     *
     * @param created the time of creation of the deleted consumer
     */
    record RepeatConsumerDeletion(StreamId stream, String consumer, Instant created) implements RepairAction {
        @Override
        public String title() {
            return "Repeat the deletion of " + describeGroup(stream, consumer);
        }

        @Override
        public <R> R dispatch(RepairVisitor<R> visitor) {
            return visitor.repeatConsumerDeletion(this);
        }
    }

    /** Gives a saved consumer its configuration again, and creates it if a repair has deleted it. */
    record RestoreConsumer(StreamId stream, String consumer) implements RepairAction {
        @Override
        public List<String> rescaledConsumers() {
            return List.of(consumer);
        }

        @Override
        public String title() {
            return "Restore the configuration of " + describeGroup(stream, consumer);
        }

        @Override
        public <R> R dispatch(RepairVisitor<R> visitor) {
            return visitor.restoreConsumer(this);
        }
    }

    /**
     * Sends the requests of clients again, each only for messages that the leader has removed already.
     *
     * @param trustedLeaders the servers whose replica may decide that; under another leader, nothing is removed
     */
    record RepeatDeletions(StreamId stream, List<ClientDeletion> deletions, List<ServerName> trustedLeaders)
            implements RepairAction {
        @Override
        public String title() {
            return "Repeat " + Messages.formatCount(deletions.size(), "deletion") + " in " + stream.title();
        }

        @Override
        public <R> R dispatch(RepairVisitor<R> visitor) {
            return visitor.repeatDeletions(this);
        }
    }

    /** One method for each kind. */
    interface RepairVisitor<R> {
        R resendConfig(ResendConfig action);

        R stepDown(StepDown action);

        R cancelMove(CancelMove action);

        R repeatDeletions(RepeatDeletions action);

        R dropPeers(DropPeers action);

        R saveConsumers(SaveConsumers action);

        R scaleConsumers(ScaleConsumers action);

        R rescaleConsumers(RescaleConsumers action);

        R recreateConsumers(RecreateConsumers action);

        R deleteEphemeralConsumers(DeleteEphemeralConsumers action);

        R repeatConsumerDeletion(RepeatConsumerDeletion action);

        R restoreConsumer(RestoreConsumer action);
    }
}
