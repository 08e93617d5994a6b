package io.stretchc.recovery.plan.builder;

import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.PlanAccount;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.OwnerEdits;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UnsafeMove;
import io.stretchc.release.ScaleUp;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Collects what a plan records of accounts: their names, missing credentials, and the tasks for their owners. */
record PlanAccounts(PlanningContext context, PlanFindings findings) {
    /**
     * Leaves each stream to its owner that the plan would move home if it had the credentials.
     *
     * @param placements the hosts after the plan
     */
    void leaveMisplacedStreams(PlacementSearch placements) {
        context.streams(stream -> !context.hasCredentialsFor(stream.id()) && !stream.hasNoSurvivor())
                .forEach(stream -> leaveIfMisplaced(stream, placements));
    }

    private void leaveIfMisplaced(StreamAssessment stream, PlacementSearch placements) {
        var owner = new OwnerEdits(context, stream);
        var commands = new ArrayList<String>();
        List<String> tags = placements.findHomeTags(stream).orElse(stream.tags());
        int replicas = placements.preferredReplicas(stream);
        if (!placements.forStream(stream).canHold(tags, replicas)
                && !(context.absentServers().isEmpty()
                        && context.runningStandIns().isEmpty())) {
            return; // Its servers come back with the failback.
        }
        boolean moves = !Tag.areEquivalent(tags, stream.tags());
        if (!moves || !UnsafeMove.isPossible(stream.replicas(), context.version())) {
            if (moves) {
                commands.add(owner.move(tags));
            }
            if (replicas != stream.replicas()) {
                commands.addAll(owner.scale(replicas));
            }
        } else if (replicas > 1 && placements.forStream(stream).canHold(stream.tags(), ScaleUp.INTERIM_REPLICAS)) {
            commands.addAll(owner.growAndMove(tags, replicas));
        } else {
            findings.leaveToOwner(
                    stream.id(),
                    OwnerTask.State.MISPLACED,
                    UnsafeMove.ONLY_BY_APPLY + " Create a new plan with the account's credentials.",
                    List.of());
        }
        if (!commands.isEmpty()) {
            findings.leaveToOwner(
                    stream.id(),
                    OwnerTask.State.MISPLACED,
                    "Changing the placement or the number of replicas needs the account's credentials."
                            + " Wait for each move to end.",
                    commands);
        }
    }

    /** Leaves the streams of expired accounts to their owners, and reports those that a failure has degraded. */
    void leaveStreamsOfInactiveAccounts(Scenario scenario) {
        for (StreamAssessment stream : context.streamsOfInactiveAccounts()) {
            findings.leaveToOwner(
                    stream.id(),
                    OwnerTask.State.UNAVAILABLE,
                    "The account has expired, so servers cannot start new replicas. To include its"
                            + " streams, renew it and create a new plan.",
                    List.of());
            if (scenario.recovers() && stream.isDegraded()) {
                findings.addLoss(LossReport.forPermanentLoss(stream));
            }
        }
    }

    /** Returns the accounts of the plan. One is named only if a step or the loss report mentions it. */
    List<PlanAccount> collect(List<Step> steps, List<LossEntry> losses) {
        SortedSet<String> withoutCredentials = context.input().accountsWithoutCredentials();
        var ids = new TreeSet<>(withoutCredentials);
        ids.addAll(findings.accountsWithTasks());
        Stream.concat(
                        steps.stream().flatMap(step -> Stream.ofNullable(step.action().stream())),
                        losses.stream().map(LossEntry::id))
                .map(StreamId::account)
                .distinct()
                .filter(id -> !nameOf(id).isEmpty())
                .forEach(ids::add);
        return ids.stream()
                .map(id -> new PlanAccount(id, nameOf(id), withoutCredentials.contains(id), findings.tasksOf(id)))
                .toList();
    }

    /** Only the earlier snapshot knows an account that has lost all its streams. */
    private String nameOf(String id) {
        return Stream.concat(
                        Stream.of(context.snapshot()),
                        Stream.ofNullable(context.input().earlierSnapshot()))
                .map(snapshot -> snapshot.accountName(id))
                .filter(name -> !name.equals(id))
                .findFirst()
                .orElse("");
    }
}
