package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the approval of a plan covers besides its steps. When the cluster has changed, {@code apply} may replace the
 * remaining steps by a successor plan for the same goal. The plan's irreversible steps, its loss report and its
 * changed values limit every successor; the allowances are the only exceptions.
 *
 * @param maxSuccessors how many successor plans one run of {@code apply} may use
 */
public record ApprovalLimits(
        @JsonProperty("max_successors") int maxSuccessors,

        @JsonProperty("allowances") @Stored(mayBeEmpty = true)
        List<Allowance> allowances) {
    /** The limits of {@code apply --exact}: only the listed steps, with only the listed risks, and no repair. */
    public static final ApprovalLimits EXACT = new ApprovalLimits(0, List.of());

    /** The limits of the steps into which a stage of mirrored clusters turns its changes. They are never saved. */
    public static final ApprovalLimits OF_STAGE = new ApprovalLimits(0, List.of(Allowance.RISKS_OF_STAGE));

    private static final int MAX_SUCCESSORS = 10;

    /** Something that {@code apply} may do although the plan cannot list it. */
    public enum Allowance {
        /** Streams that the topology does not declare may get other replicas and leaders. */
        @JsonProperty("move_undeclared_streams")
        MOVE_UNDECLARED_STREAMS(
                "Streams that applications create meanwhile are moved like the others, and deleted ones are skipped."),

        /** A failover continues when it finds undeclared streams and consumers that have lost replicas. */
        @JsonProperty("abandon_unlisted_replicas")
        ABANDON_UNLISTED_REPLICAS("Undeclared streams and consumers with no surviving replica may be missing from this"
                + " plan. They lose their data, and do not stop the failover. `apply` names each such stream that it"
                + " finds, and saves its configuration in the journal. It also names new undeclared consumers that a"
                + " step may reset, because they have one replica or are in memory, and continues."),
        /** To end a stalled or blocked move, new consumers may be reset, and ephemeral consumers deleted. */
        @JsonProperty("interrupt_new_consumers")
        INTERRUPT_NEW_CONSUMERS(
                "On this version, a move can stall, or be blocked by a consumer that is created during it."
                        + " `apply` may then reset that consumer, delete the stream's ephemeral consumers, and briefly change its"
                        + " number of replicas. Clients recreate ordered consumers, such as key-value watchers."),

        /** A drain moves new undeclared streams with one replica, although that can reset their consumers. */
        @JsonProperty("reset_consumers_of_single_replicas")
        RESET_CONSUMERS_OF_SINGLE_REPLICAS("On this version, moving a stream with one replica can reset its consumers."
                + " That risk includes those that applications create meanwhile in undeclared streams."),

        /** Undeclared interest streams may get new replicas, although those can lack messages at first. */
        @JsonProperty("replicate_interest_streams")
        REPLICATE_INTEREST_STREAMS("A new replica of an interest stream can discard unconsumed messages. That risk"
                + " includes undeclared streams that this plan does not list, such as those created meanwhile."),

        /** A failover starts servers whose stores the commands of the {@code lifecycle} cannot set aside. */
        @JsonProperty("confirmed_empty_stores")
        CONFIRMED_EMPTY_STORES(
                "`lifecycle` has no `set_aside` command. Check that the servers which must start with an empty"
                        + " store have one, before you pass `--stores-empty`."),
        /** A failover backs up stores, but the {@code lifecycle} has no command for that. */
        @JsonProperty("confirmed_store_backups")
        CONFIRMED_STORE_BACKUPS(
                "`lifecycle` has no `copy` command. Back up the stores of the step `copy-stores` before you"
                        + " pass `--copies-made`."),
        /** The steps belong to a stage of mirrored clusters, whose own check covers their messages and consumers. */
        @JsonProperty("risks_of_stage")
        RISKS_OF_STAGE("The approval of the stage covers what these steps do to messages and consumers.");

        private final String description;

        Allowance(String description) {
            this.description = description;
        }
    }

    /** Returns the limits of a new plan. */
    static ApprovalLimits of(Scenario scenario, ServerVersion version, List<Step> steps) {
        boolean mayMoveStreams = scenario.recovers()
                || !scenario.relieved().isEmpty()
                || steps.stream().map(Step::action).anyMatch(ApprovalLimits::affectsReplicas);
        var allowances = new ArrayList<Allowance>();
        if (mayMoveStreams) {
            allowances.add(Allowance.MOVE_UNDECLARED_STREAMS);
        }
        if (scenario.recovers() && !keepsLostPeers(steps)) {
            allowances.add(Allowance.ABANDON_UNLISTED_REPLICAS);
        }
        if (mayMoveStreams && ServerFact.NEW_CONSUMERS_BLOCK_MOVES.isTrueFor(version)) {
            allowances.add(Allowance.INTERRUPT_NEW_CONSUMERS);
        }
        if (!scenario.relieved().isEmpty() && !ServerFact.SINGLE_REPLICA_MOVES_RELIABLY.isTrueFor(version)) {
            allowances.add(Allowance.RESET_CONSUMERS_OF_SINGLE_REPLICAS);
        }
        return new ApprovalLimits(MAX_SUCCESSORS, List.copyOf(allowances));
    }

    /** Returns whether a plan runs with {@code apply --exact}. */
    public static boolean areExact(Plan plan) {
        return EXACT.equals(plan.limits());
    }

    /** Returns these limits with a further allowance. */
    ApprovalLimits with(Allowance further) {
        return new ApprovalLimits(
                maxSuccessors,
                Stream.concat(allowances.stream(), Stream.of(further))
                        .distinct()
                        .toList());
    }

    private static boolean affectsReplicas(Action action) {
        return action.is(Trait.CHANGES_REPLICAS)
                || action.awaitsReplication()
                || action.is(Trait.STARTS_SERVER)
                || action.is(Trait.STOPS_SERVER)
                || action.removedMetaPeer() != null;
    }

    /** Describes the limits for a reviewer, with one paragraph for each rule. */
    public List<String> describe() {
        String rule = Messages.format("""
                If the cluster changes, `apply` plans again, up to %s [time|times], but adds no irreversible step, risk or \
                new value.""", maxSuccessors);
        return Stream.concat(Stream.of(rule), allowances.stream().map(allowance -> allowance.description))
                .toList();
    }

    /** The failover from a whole cluster only reports its peers as offline, and so abandons none of their replicas. */
    private static boolean keepsLostPeers(List<Step> steps) {
        List<Action> actions = steps.stream().map(Step::action).toList();
        return actions.stream().anyMatch(action -> action.is(Trait.ONLY_INFORMS))
                && actions.stream()
                        .noneMatch(action -> action.removedMetaPeer() != null || action.is(Trait.CHANGES_REPLICAS));
    }
}
