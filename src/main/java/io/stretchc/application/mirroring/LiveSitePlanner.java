package io.stretchc.application.mirroring;

import io.stretchc.application.plan.FirstDeployment;
import io.stretchc.application.plan.PlanCreator;
import io.stretchc.application.plan.PlanRequest;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.MissingReply;
import io.stretchc.application.session.WriteDenial;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.SitePlanner;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.hosts.HostDiagnosis;
import io.stretchc.recovery.plan.hosts.HostDiagnosis.StartDecision;
import io.stretchc.recovery.plan.hosts.HostSteps;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.steps.HostAction;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Creates the plans of single sites with the ordinary planner.
 *
 * @param goals creates the goal of a site from its console and its creator of plans
 * @param responding the sites that are known to run. Their stores may be relative to another working directory
 * @param missingReplies receives the replies that a site's plan had to do without
 */
record LiveSitePlanner(
        Console console,
        Connection connection,
        MirroredFile file,
        SiteGoal goals,
        Set<SiteName> responding,
        Consumer<MissingReply> missingReplies)
        implements SitePlanner {
    /** Creates the planner for a running plan, whose steps check their own replies. */
    LiveSitePlanner(
            Console console, Connection connection, MirroredFile file, SiteGoal goals, Set<SiteName> responding) {
        this(console, connection, file, goals, responding, missing -> {});
    }

    @Override
    public Downtime inspect(SiteName site) {
        return askHosts(site, hosts -> findDowntime(site, hosts.diagnose()))
                .orElseGet(() ->
                        FirstDeployment.isPending(load(SiteView.ofServers(site))) ? Downtime.NEW : Downtime.UNKNOWN);
    }

    private Downtime findDowntime(SiteName site, HostDiagnosis diagnosis) {
        if (!diagnosis.isNothingRunning() && !diagnosis.isDeploymentUnfinished()) {
            return Downtime.UNKNOWN;
        }
        StartDecision decision = diagnosis.decideStart(null);
        if (decision instanceof StartDecision.Possible possible) {
            return possible.scenario().isFirstDeployment() ? Downtime.NEW : Downtime.STOPPED;
        }
        Refusal obstacle = ((StartDecision.Impossible) decision).refusal();
        console.say("Site " + Messages.quote(site) + ": " + obstacle.problem()
                + (diagnosis.inventory().hosts().isEmpty() ? "" : " " + obstacle.remedy()));
        return Downtime.UNKNOWN;
    }

    @Override
    public boolean isPartlyFenced(SiteName site) {
        return askHosts(
                        site,
                        hosts -> hosts.diagnose().hasFencedServerWithData()
                                && hosts.diagnose().decideStart(null) instanceof StartDecision.Possible)
                .orElse(false);
    }

    @Override
    public boolean deniesWrites(SiteName site) {
        return askHosts(site, WriteDenial::isInstalled).orElse(false);
    }

    /** Inspects the hosts of a site; empty if its driver has none. */
    private <T> Optional<T> askHosts(SiteName site, Function<LiveHosts, T> question) {
        LiveTopology topology = load(SiteView.ofServers(site));
        if (!LiveHosts.areUsedBy(topology)) {
            return Optional.empty();
        }
        try (LiveHosts hosts =
                LiveHosts.inspect(console.withSiteView(SiteView.ofServers(site)), topology.topology(), file.name())) {
            return Optional.of(question.apply(hosts));
        }
    }

    @Override
    public PlanResult plan(SiteView view) throws QueryFault {
        return plan(view, PlanCreator.Extent.FIRST_PLAN).first();
    }

    @Override
    public Plans planStages(SiteView view) throws QueryFault {
        return plan(view, PlanCreator.Extent.ALL_STAGES);
    }

    private Plans plan(SiteView view, PlanCreator.Extent extent) throws QueryFault {
        LiveTopology topology = load(view);
        if (!responding.contains(view.site()) && FirstDeployment.isPending(topology)) {
            // The process driver starts servers from compiled files, which cannot deny writes, so it only deploys.
            return new Plans(
                    FirstDeployment.plan(inputWithoutCluster(topology.topology()), new PlanVerifier()), List.of());
        }
        Optional<PlanResult> start = view.deniesWrites() ? askHosts(view.site(), this::planStart) : Optional.empty();
        Plans plans = start.isPresent() ? new Plans(start.get(), List.of()) : planGoal(view, extent);
        return new Plans(nameSite(view.site(), plans.first()), plans.later());
    }

    /** The cluster is not asked, since it may have no quorum, and only a start is wanted of it. */
    private PlanResult planStart(LiveHosts hosts) {
        StartDecision decision = hosts.diagnose().decideStart(null);
        if (decision instanceof StartDecision.Impossible impossible) {
            return new PlanResult.Refused(List.of(impossible.refusal()));
        }
        PlanInput input = inputWithoutCluster(hosts.topology());
        PlanResult result = Planner.plan(input, ((StartDecision.Possible) decision).scenario());
        if (!(result instanceof PlanResult.Planned planned)) {
            return result;
        }
        var hostSteps = new HostSteps(input, hosts.inventory(), hosts::findOutdated);
        return new PlanVerifier().verify(input, hostSteps.addTo(planned));
    }

    private Plans planGoal(SiteView view, PlanCreator.Extent extent) throws QueryFault {
        var notices = new StringWriter();
        Console siteConsole = console.withSiteView(view).withMessagesTo(new PrintWriter(notices));
        Connection siteConnection = connection.forSite(view.site());
        var creator = new PlanCreator(
                siteConsole,
                new PlanRequest(
                        file.name(),
                        /* snapshot= */ null,
                        /* since= */ null,
                        /* compared= */ List.of(),
                        /* output= */ null,
                        /* detailedExitCode= */ false,
                        /* isAppliedNext= */ false,
                        siteConnection));
        try {
            PlanCreator.Outcome outcome = creator.planOnly(goals.create(siteConsole, creator), extent);
            outcome.findMissingReply().ifPresent(missingReplies);
            return new Plans(outcome.result(), outcome.laterPlans());
        } finally {
            notices.toString()
                    .lines()
                    .forEach(notice -> console.say("Site " + Messages.quote(view.site()) + ": " + notice));
        }
    }

    private PlanResult nameSite(SiteName site, PlanResult result) {
        if (!(result instanceof PlanResult.Refused refused)) {
            return result;
        }
        String arguments =
                DisplayedArgument.quote(file.name()) + connection.forSite(site).toArguments();
        return new PlanResult.Refused(refused.reasons().stream()
                .map(refusal -> new Refusal(
                                refusal.reason(),
                                Messages.format("Site `%s`: %s", site, refusal.problem()),
                                refusal.suggestedRemedy().render(arguments))
                        .withHaltedStream(refusal.haltedStream()))
                .toList());
    }

    @Override
    public Optional<Plan> planFencing(SiteName site) {
        LiveTopology topology = load(SiteView.ofServers(site));
        if (!LiveHosts.areUsedBy(topology)) {
            return Optional.empty();
        }
        // The step names all servers, so the plan need not wait for hosts that are down.
        var uninspected = new HostInventory(new TreeMap<>(), new TreeMap<>());
        List<ServerLocation> servers = topology.topology().backbone().servers().stream()
                .map(ServerLocation::of)
                .toList();
        return Optional.of(new HostSteps(inputWithoutCluster(topology.topology()), uninspected, version -> List.of())
                .planFencing(servers, HostAction.FenceServers.Cause.PROMOTION));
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
