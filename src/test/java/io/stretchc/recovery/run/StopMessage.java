package io.stretchc.recovery.run;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What {@code apply} or {@code plan} says when it does not reach the goal, as an operator reads it. */
record StopMessage(String text) {
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");
    private static final List<Pattern> UNREACHABLE_CLAIMS = List.of(
            Pattern.compile("[Ss]ervers? ((?:`[^`]+`(?:, | and )?)+) became unreachable"),
            Pattern.compile("The plan needs ((?:`[^`]+`(?:, | and )?)+), but \\w+ servers? (?:is|are) unreachable"));
    /** No seeded run has another apply, a second cluster, a lost disk, or somebody who changes things by hand. */
    private static final Set<Reason> NEVER_TRUE = EnumSet.of(
            Reason.LOCK_HELD,
            Reason.LOCK_LOST_WHILE_SUSPENDED,
            Reason.SUSPENDED,
            Reason.FOREIGN_CLUSTER,
            Reason.DUPLICATE_SERVER_NAME,
            Reason.LOST_SERVER_RESPONDS,
            Reason.LOST_SERVER_RETURNED,
            Reason.REQUIRED_SERVER_REMOVED,
            Reason.REMOVED_SERVER_REJOINED,
            Reason.REQUIRED_REPLICA_LOST,
            Reason.STREAM_SETTINGS_CHANGED,
            Reason.RELOAD_INEFFECTIVE);

    StopMessage {
        text = text.replaceAll("\\s+", " ");
    }

    static StopMessage of(PlanResult.Refused refused) {
        return new StopMessage(refused.reasons().stream()
                .map(refusal ->
                        refusal.problem() + " " + refusal.suggestedRemedy().template())
                .collect(Collectors.joining(" ", "plan is refused: ", "")));
    }

    /**
     * Returns what is untrue in the message of a failure.
     *
     * @param down tells which servers were down when the run failed
     * @param hasChangedCluster whether the run has done anything that needs an approval
     */
    static List<String> findUntruths(ApplyFailure failure, Predicate<ServerName> down, boolean hasChangedCluster) {
        var untruths = new ArrayList<String>();
        var message = new StopMessage(failure.getMessage());
        failure.failureReason()
                .filter(NEVER_TRUE::contains)
                .ifPresent(reason -> untruths.add("nothing has happened that " + reason + " describes"));
        UNREACHABLE_CLAIMS.stream()
                .flatMap(claim -> claim.matcher(message.text).results())
                .flatMap(claim -> QUOTED.matcher(claim.group(1)).results())
                .map(name -> new ServerName(name.group(1)))
                .filter(down.negate())
                .forEach(server -> untruths.add(server + " is not unreachable"));
        if (hasChangedCluster && (message.says("no changes were made") || message.says("made no changes"))) {
            untruths.add("the run has changed the cluster");
        }
        return untruths;
    }

    /** Returns whether the operator learns that this server is down, from the message or the command that it names. */
    boolean pointsTo(ServerName server) {
        return names(server.text()) || says("stretchc status");
    }

    boolean names(String name) {
        return text.contains("`" + name + "`");
    }

    /** Returns whether the message is about the data of this stream or consumer, and not just about its progress. */
    boolean namesRiskTo(String name) {
        return (names(name) && (says("at risk") || says("would lose messages")))
                || says("Unmet precondition: stream `" + name + "` has no replica on");
    }

    boolean advisesRepairPlan() {
        return says("apply the plan that repairs the stream");
    }

    boolean advisesBackupAndDeletion() {
        return says("with `stretchc backup`, delete");
    }

    boolean advisesSalvage() {
        return says("with `stretchc salvage`. Then delete");
    }

    boolean advisesResuming() {
        return says("run this command again");
    }

    boolean advisesPlanning() {
        return says("create a new plan") || says("create and review a plan") || says("stretchc plan");
    }

    private boolean says(String words) {
        return text.toLowerCase(Locale.ROOT).contains(words.toLowerCase(Locale.ROOT));
    }
}
