package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.RollingRestart;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StrandedServer;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.steps.ConfigureServer;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Plans a change of which one server is down or cut off, which is how a half-applied change is completed or undone:
 *
 * <ol>
 *   <li>Restart that server with its configuration from the topology, and wait until it is current.
 *   <li>Reload and restart the other servers that differ, and verify the cluster.
 * </ol>
 *
 * <p>It changes no stream and no membership, because what the missing server has is unknown.
 */
public final class StrandedChangePlanner extends AbstractScenarioPlanner {
    private final Scenario.Converge change;
    private final ServerModel stranded;

    /** @param scenario the result of {@link Scenario.Converge#limitedToServers} */
    public StrandedChangePlanner(PlanningContext context, Scenario.Converge scenario, ServerModel stranded) {
        super(context, scenario, context.reachableMemberTags());
        this.change = scenario;
        this.stranded = stranded;
    }

    @Override
    protected List<ServerName> serversExpectedToBeDown() {
        return List.of(stranded.name());
    }

    @Override
    protected PlanResult buildSteps() {
        steps.cluster()
                .addPreflightCheck(Lists.without(context.reachableServers().keySet(), serversExpectedToBeDown()));
        steps.servers()
                .configureUnreachable(stranded)
                .addWithReason(StrandedServer.explainRestart(stranded.name(), context));
        awaitStreamsAfterAbsence();
        Lists.concat(change.reload(), change.reroute()).forEach(server -> configure(server, List.of()));
        List<ServerName> restarts = Lists.without(change.restart(), List.of(stranded.name()));
        if (!restarts.isEmpty()) {
            var members = new TreeSet<>(context.reachableServers().keySet());
            members.add(stranded.name());
            withThirdReplicas(() -> new RollingRestart(context, steps, members).restart(restarts, this::configure));
        }
        steps.cluster().verify(null).addWithReason("Runs the checks of `stretchc verify`.");
        findings.warn(new FollowUpWarning.OnlyServersChange(stranded.name()));
        return finish(new Strategy(
                null,
                Messages.format(
                        "Server `%s` restarts first, with its store and its configuration from the topology.",
                        stranded.name())));
    }

    /** A server keeps the tags that it has, because a stream may need them until the next plan has moved it. */
    private void configure(ServerName server, List<ServerName> serversThatMustBeUp) {
        Optional<ServerModel> model = context.runningModel(server);
        Optional<ServerState> observed = context.snapshot().server(server);
        if (model.isPresent() && observed.isPresent()) {
            List<String> tags = Lists.concat(model.get().tags(), findNeededTags(model.get(), observed.get()));
            var action = new ConfigureServer(
                    server,
                    tags,
                    change.restart().contains(server),
                    context.isRunningStandIn(server) ? Role.STAND_IN : null,
                    context.input().source().describeIntermediate(),
                    /* emptiesStore= */ false);
            steps.servers()
                    .configure(model.get(), action, observed.get(), serversThatMustBeUp)
                    .addWithReason("The server has another configuration than the topology.");
        }
    }

    private List<String> findNeededTags(ServerModel model, ServerState observed) {
        return observed.tags().stream()
                .filter(tag -> model.tags().stream().noneMatch(tag::equalsIgnoreCase))
                .filter(tag -> context.streams().stream()
                        .anyMatch(stream -> stream.tags().stream().anyMatch(tag::equalsIgnoreCase)))
                .toList();
    }
}
