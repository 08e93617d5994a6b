package io.stretchc.recovery.plan.builder;

import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.context.PlanningContext;

/**
 * Builds the steps of one plan through four factories that share the step sequence and the projected state.
 *
 * <p>A factory method that returns a {@link StepDraft} has not added the step, but may have changed the
 * {@link ProjectedState}, so the caller must end with {@link StepDraft#addWithReason}.
 * A method whose name starts with {@code add} appends a step that always has the same reason.
 */
public final class PlanBuilder {
    private final ProjectedState projected;
    private final StepSequence sequence;
    private final ClusterSteps cluster;
    private final ServerSteps servers;
    private final StreamSteps streams;
    private final ConsumerSteps consumers;

    PlanBuilder(PlanningContext context) {
        projected = new ProjectedState(context);
        sequence = new StepSequence(projected);
        var commands = new CliCommands(context.cluster());
        cluster = new ClusterSteps(context, sequence, projected, commands);
        servers = new ServerSteps(context, sequence, projected);
        streams = new StreamSteps(context, sequence, projected, commands);
        consumers = new ConsumerSteps(sequence, commands);
    }

    public ClusterSteps cluster() {
        return cluster;
    }

    public ServerSteps servers() {
        return servers;
    }

    public StreamSteps streams() {
        return streams;
    }

    public ConsumerSteps consumers() {
        return consumers;
    }

    public ProjectedState projected() {
        return projected;
    }

    StepSequence sequence() {
        return sequence;
    }
}
