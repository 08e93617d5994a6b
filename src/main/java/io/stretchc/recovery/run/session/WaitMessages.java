package io.stretchc.recovery.run.session;

import static io.stretchc.recovery.steps.Trait.CHECKS_REACHABILITY;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.repair.defects.Defects;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.Step;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Words what a step is waiting for, and why it timed out. */
public record WaitMessages(ApplySession session, Step step, StepConditions conditions) {
    private static final int MAX_LISTED = 3;

    /** How long nats-server rejects the name of a server that was removed from the meta group. */
    private static final Duration REMOVED_NAME_BLOCK = Duration.ofMinutes(5);

    String describeWait(ClusterSnapshot snapshot, CallStatus calls, Duration elapsed) {
        List<ServerName> unreachable = findUnreachableRequiredServers(snapshot);
        String partitionHint = unreachable.size() > 1
                ? "; " + StepLabels.servers(unreachable) + " are unreachable, and may be partitioned"
                : "";
        List<Condition> awaited = conditions.awaited(snapshot, calls);
        return (awaited.isEmpty() ? "for " : "until ")
                + describe(awaited, snapshot)
                + removedNameHint(snapshot, elapsed)
                + partitionHint;
    }

    public static String describeViolations(List<String> violations) {
        if (violations.isEmpty()) {
            return "for the replicas to be compared and repaired";
        }
        return "health checks still fail: "
                + violations.stream().limit(MAX_LISTED).collect(Collectors.joining("; "));
    }

    String describeTimeout(ClusterSnapshot snapshot, CallStatus calls, Duration elapsed) {
        String explanation = Defects.explainTimeout(session.plan(), session.progress, step, snapshot)
                .orElseGet(() -> describeUnknownCause(snapshot, calls));
        return Messages.format(
                "step %s timed out after %s s\n\n%s", StepLabels.idAndTitle(step), elapsed.toSeconds(), explanation);
    }

    private String describeUnknownCause(ClusterSnapshot snapshot, CallStatus calls) {
        List<Condition> preconditions = conditions.unmetPreconditions(snapshot);
        var details = new ArrayList<String>();
        List<ServerName> unreachable = findUnreachableRequiredServers(snapshot);
        if (!unreachable.isEmpty()) {
            details.add(Messages.format(
                    "The plan needs %s, but [that server was|those servers were] unreachable when the step timed out.",
                    unreachable));
        }
        details.add(
                !calls.hasCalled() && !preconditions.isEmpty()
                        ? "Unmet precondition: " + describe(preconditions, snapshot) + "."
                        : "Expected, but not observed: " + describe(conditions.unmetPostconditions(snapshot), snapshot)
                                + ".");
        if (!calls.lastReply().isEmpty()) {
            details.add("Last response: " + calls.lastReply());
        }
        if (!step.action().hint().isEmpty()) {
            details.add(step.action().hint().strip());
        }
        return Messages.format("""
                    %s

                    Find the cause with `stretchc status`, then run this command again to retry the step. If it
                    times out again, create a new plan.""", String.join("\n", details));
    }

    /** Explains why a started server may not have joined yet. Any removal of its name happened before this step. */
    private String removedNameHint(ClusterSnapshot snapshot, Duration elapsed) {
        ServerName started = step.action().startedServer();
        Duration remaining = REMOVED_NAME_BLOCK.minus(elapsed);
        boolean mayBeBlocked = started != null
                && !remaining.isNegative()
                && snapshot.server(started).isPresent()
                && conditions.unmetPostconditions(snapshot).contains(new MetaCurrent(List.of(started)))
                && ServerFact.REMOVED_NAMES_EXPIRE.isTrueFor(session.plan().version());
        if (!mayBeBlocked) {
            return "";
        }
        return "; if the server was removed earlier, nats-server rejects its name for five minutes, until "
                + session.clock().now().plus(remaining).truncatedTo(ChronoUnit.SECONDS) + " at the latest";
    }

    /** These servers are the most likely cause of any wait. The preflight check names them in its own conditions. */
    private List<ServerName> findUnreachableRequiredServers(ClusterSnapshot snapshot) {
        if (step.action().is(CHECKS_REACHABILITY)) {
            return List.of();
        }
        return session.requiredServers().stream()
                .filter(server -> snapshot.server(server).isEmpty())
                .toList();
    }

    private String describe(List<Condition> unmet, ClusterSnapshot snapshot) {
        if (unmet.isEmpty()) {
            return step.action().changesOnlyHosts() || step.action().is(NEEDS_DRIVER)
                    ? "the driver to finish"
                    : "a successful response to the request";
        }
        return unmet.stream()
                .limit(MAX_LISTED)
                .map(condition -> condition.explainUnmet(snapshot))
                .collect(Collectors.joining("; "));
    }
}
