package io.stretchc.application.mirroring;

import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.plan.PlanRequest;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.SitePlanner;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.hosts.HostDiagnosis;
import io.stretchc.recovery.plan.hosts.HostSteps;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.steps.HostAction;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Creates the plans of single sites with the ordinary planner.
 *
 * @param goals creates the goal of a site from its console and its creator of plans
 */
record LiveSitePlanner(Console console, Connection connection, MirroredFile file, SiteGoal goals)
        implements SitePlanner {

    @Override
    public Downtime inspect(SiteName site) {
        LiveTopology topology = load(SiteView.ofServers(site));
        if (LiveHosts.areUsedBy(topology)) {
            try (LiveHosts hosts = inspectHosts(site, topology)) {
                HostDiagnosis diagnosis = hosts.diagnose();
                if ((diagnosis.isNothingRunning() || diagnosis.isDeploymentUnfinished())
                        && diagnosis.decideStart(null) instanceof HostDiagnosis.StartDecision.Possible possible) {
                    return possible.scenario().isFirstDeployment() ? Downtime.NEW : Downtime.STOPPED;
                }
                return Downtime.UNKNOWN;
            }
        }
        return isNewOnThisMachine(topology) ? Downtime.NEW : Downtime.UNKNOWN;
    }

    /** The process driver starts servers from compiled files, which cannot deny writes, so it only deploys. */
    private static boolean isNewOnThisMachine(LiveTopology topology) {
        return topology.localCluster().isEmpty()
                && topology.topology().source().lifecycle().kind() == Lifecycle.Kind.PROCESS
                && topology.topology().backbone().servers().stream()
                        .noneMatch(server -> Files.exists(Path.of(server.storeDir(), "jetstream")));
    }

    @Override
    public PlanResult plan(SiteView view) throws QueryFault {
        LiveTopology topology = load(view);
        if (isNewOnThisMachine(topology)) {
            return planFirstStart(topology.topology());
        }
        var notices = new StringWriter();
        Console siteConsole = console.withSiteView(view).withMessagesTo(new PrintWriter(notices));
        Connection siteConnection = connection.forSite(view.site());
        var creator = new PlanCreator(
                siteConsole,
                new PlanRequest(
                        file.name(),
                        /* snapshot= */ null,
                        /* since= */ null,
                        /* output= */ null,
                        /* detailedExitCode= */ false,
                        /* isAppliedNext= */ false,
                        siteConnection));
        PlanResult result;
        try {
            result = creator.planOnly(goals.create(siteConsole, creator));
        } finally {
            notices.toString()
                    .lines()
                    .forEach(notice -> console.say("Site " + Messages.quote(view.site()) + ": " + notice));
        }
        if (!(result instanceof PlanResult.Refused refused)) {
            return result;
        }
        String arguments = DisplayedArgument.quote(file.name()) + siteConnection.toArguments();
        return new PlanResult.Refused(refused.reasons().stream()
                .map(refusal -> new Refusal(
                        refusal.reason(),
                        Messages.format("Site `%s`: %s", view.site(), refusal.problem()),
                        refusal.suggestedRemedy().render(arguments)))
                .toList());
    }

    private PlanResult planFirstStart(ResolvedTopology topology) {
        PlanInput input = inputWithoutCluster(topology);
        List<ServerLocation> servers =
                topology.backbone().servers().stream().map(ServerLocation::of).toList();
        return new PlanVerifier()
                .verify(input, Planner.plan(input, new Scenario.Start(servers, /* isFirstDeployment= */ true, null)));
    }

    @Override
    public Optional<Plan> planFencing(SiteName site) {
        LiveTopology topology = load(SiteView.ofServers(site));
        if (!LiveHosts.areUsedBy(topology)) {
            return Optional.empty();
        }
        try (LiveHosts hosts = inspectHosts(site, topology)) {
            List<ServerLocation> servers = topology.topology().backbone().servers().stream()
                    .map(ServerLocation::of)
                    .toList();
            return Optional.of(
                    new HostSteps(inputWithoutCluster(topology.topology()), hosts.inventory(), hosts::findOutdated)
                            .planFencing(servers, HostAction.FenceServers.Cause.FAILOVER));
        }
    }

    private LiveHosts inspectHosts(SiteName site, LiveTopology topology) {
        return LiveHosts.inspect(console.withSiteView(SiteView.ofServers(site)), topology.topology(), file.name());
    }

    private PlanInput inputWithoutCluster(ResolvedTopology topology) {
        ClusterSnapshot snapshot = ClusterSnapshot.ofStoppedCluster(topology.backbone());
        return new PlanInput(topology, file.source(), snapshot, new SnapshotCodec().fingerprint(snapshot), null);
    }

    private LiveTopology load(SiteView view) {
        ResolvedTopology topology = file.topology().resolve(view);
        try {
            return new LiveTopology(
                    topology,
                    topology.backbone().version(),
                    file.hash(),
                    List.of(),
                    connection.forSite(view.site()).findLocalCluster(console.withSiteView(view), topology));
        } catch (CredentialsException e) {
            throw new CommandExitException(ExitCode.of(e), e.getMessage());
        }
    }
}
