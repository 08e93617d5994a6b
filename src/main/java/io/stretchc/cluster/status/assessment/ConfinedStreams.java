package io.stretchc.cluster.status.assessment;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.DisplayedNames;
import io.stretchc.cluster.status.Instruction.Nats;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.checks.PlacementChecks;
import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.cluster.status.placement.SiteConfinement;
import io.stretchc.cluster.status.report.StatusInputs;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Optional;

/**
 * What {@code status} says about the streams with all replicas in one site. It says nothing while servers are missing:
 * no plan spreads streams then, and the operator has more urgent things to read.
 */
record ConfinedStreams(StatusInputs inputs, List<Problem> problems) {
    static ConfinedStreams of(StatusInputs inputs) {
        boolean isComplete = inputs.membership().unreachable().isEmpty();
        return new ConfinedStreams(
                inputs,
                inputs.problems().stream()
                        .filter(problem -> isComplete && problem.kind() == ProblemKind.ONE_SITE)
                        .filter(problem -> !inputs.intended().explains(problem))
                        .toList());
    }

    /** Returns a clause for the headline. */
    Optional<String> cause() {
        return problems.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Messages.format("%s [stream has|streams have] all replicas in one site", problems.size()));
    }

    Optional<String> warning() {
        List<String> paths = problems.stream().map(Problem::subject).sorted().toList();
        return cause().map(cause -> cause + ", and would be lost with it: " + DisplayedNames.list(paths) + ".");
    }

    /** Returns how to spread the streams. The planner recommends that itself for those whose placement it changed. */
    Optional<NextStep> nextStep(String commandSuffix) {
        var confinement = new SiteConfinement(inputs.membership());
        List<StreamState> streams = problems.stream()
                .flatMap(problem -> inputs.context().snapshot().stream(problem.account(), problem.stream()).stream())
                .toList();
        if (streams.stream().anyMatch(stream -> confinement.confinedTo(stream).isPresent())) {
            return Optional.of(NextStep.run(
                    NextStep.Kind.PLAN,
                    "To spread the replicas over the sites, run:",
                    Stretchc.plan("--rebalance").withOutputFile("plan.yaml"),
                    commandSuffix));
        }
        return streams.stream()
                .filter(stream -> PlacementChecks.mayHaveUnrecordedPlacement(inputs.context()))
                .flatMap(stream -> changePlacement(stream).stream())
                .findFirst();
    }

    private Optional<NextStep> changePlacement(StreamState stream) {
        String account = inputs.context().snapshot().accountName(stream.account());
        return inputs.context()
                .declaredStreams()
                .findSpreadingTags(stream.config().replicas())
                .map(tags -> NextStep.runNats(
                        Messages.format("""
                            If a failover or a drain has left a stream in one site, change its placement. For the
                            first of them, run as a user of account `%s`:""", account),
                        Nats.of(
                                "stream edit",
                                DisplayedArgument.quote(stream.name()),
                                DeclaredStreamIndex.toTagOptions(tags))));
    }
}
