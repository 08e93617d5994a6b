package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.CHECKS_REACHABILITY;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.Step;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;

/** Words what a step is waiting for, and why it timed out. */
record WaitMessages(ApplySession session, Step step, StepConditions conditions) {
    private static final int MAX_LISTED = 3;

    /** How long nats-server rejects the name of a server that was removed from the meta group. */
    private static final Duration REMOVED_NAME_BLOCK = Duration.ofMinutes(5);

    String describeWait(ClusterSnapshot snapshot, CallStatus calls, Duration elapsed) {
        List<ServerName> unreachable = findUnreachableRequiredServers(snapshot);
        String partitionHint = unreachable.size() > 1
                ? "; no answer from " + Messages.quoteAll(unreachable) + ", which may be cut off"
                : "";
        return describe(conditions.awaited(snapshot, calls), snapshot)
                + removedNameHint(snapshot, elapsed)
                + partitionHint;
    }

    static String describeViolations(List<String> violations) {
        return "for what must hold at the end and does not yet: "
                + violations.stream().limit(MAX_LISTED).collect(Collectors.joining("; "));
    }

    String describeTimeout(ClusterSnapshot snapshot, CallStatus calls, Duration elapsed) {
        List<Condition> preconditions = conditions.unmetPreconditions(snapshot);
        String cause = !calls.hasCalled() && !preconditions.isEmpty()
                ? "before this step, it must hold that " + describe(preconditions, snapshot)
                : "it was not observed that " + describe(conditions.unmetPostconditions(snapshot), snapshot);
        String lastReply = calls.lastReply().isEmpty()
                ? ""
                : " The last answer was: " + calls.lastReply().replaceAll("[.]$", "") + ".";
        return "Step " + Messages.quote(step.id()) + " was not done within " + elapsed.toSeconds() + " s: " + cause
                + "."
                + unreachableServersHint(snapshot)
                + step.action().hint()
                + lastReply
                + " Check the cluster with `stretchc status`, then run apply again: it continues with this step. If it"
                + " stops here again, make a new plan, which fits the present state.";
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
        return "; if it was removed before, nats-server refuses its name for five minutes, until "
                + session.clock().now().plus(remaining).truncatedTo(ChronoUnit.SECONDS) + " at the latest";
    }

    private String unreachableServersHint(ClusterSnapshot snapshot) {
        List<ServerName> unreachable = findUnreachableRequiredServers(snapshot);
        if (unreachable.isEmpty()) {
            return "";
        }
        return " The plan relies on " + Messages.quoteAll(unreachable) + ", but there is no answer from "
                + (unreachable.size() == 1 ? "it." : "them.");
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

    private static String describe(List<Condition> unmet, ClusterSnapshot snapshot) {
        if (unmet.isEmpty()) {
            return "an answer to its request";
        }
        return unmet.stream()
                .limit(MAX_LISTED)
                .map(condition -> condition.describeUnmet(snapshot))
                .collect(Collectors.joining("; "));
    }
}
