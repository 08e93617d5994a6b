package io.stretchc.application.mirroring;

import io.stretchc.application.plan.RecommendationPresenter;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.GapProbe;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.SiteLink;
import io.stretchc.cluster.snapshot.StreamEnds;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.Instruction;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.cluster.status.partition.Survey;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.mirroring.status.MirroredStatus;
import io.stretchc.recovery.mirroring.status.MirroringAssessment;
import io.stretchc.recovery.mirroring.status.MirroringStatus;
import io.stretchc.recovery.steps.StreamId;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Observes two mirrored clusters for the commands that change nothing. The connections stay open between observations. */
public final class MirroredSource implements AutoCloseable {
    private final Console console;
    private final Connection connection;
    private final MirroredFile file;
    private final MirroredTopology topology;
    private final Map<SiteName, LiveSource> sources = new TreeMap<>();

    /**
     * A reachable site, with what the commands for one cluster need.
     *
     * @param console one for which the topology file is that of this site
     * @param topology what the site must have in its role
     * @param survey without the origins of the mirrors, which the {@link MirroringStatus} judges
     */
    public record Site(SiteName name, Console console, LiveTopology topology, LiveSource live, Survey survey) {}

    /** One observation, in which at least one site is reachable. */
    public record Observation(MirroredState state, MirroringStatus mirroring, List<Site> sites) {}

    public MirroredSource(Console console, Connection connection, MirroredFile file) throws CredentialsException {
        SiteConnections.requireAddressesOfTopology(connection);
        this.console = console;
        this.connection = connection;
        this.file = file;
        this.topology = file.topology();
        for (SiteName site : topology.sites()) {
            SiteView view = SiteView.ofServers(site);
            sources.put(
                    site,
                    new LiveSource(
                            connection.forSite(site),
                            console.withSiteView(view),
                            load(view).topology()));
        }
    }

    /** Formats the topology file and the connection options, for a suggested command to both sites. */
    public String arguments() {
        return DisplayedArgument.quote(file.name()) + connection.toArguments();
    }

    /**
     * Observes both sites at the same time, and compares them.
     *
     * @param listed the streams whose replicas are listed; empty to create no consumer at all
     */
    public Observation observe(Optional<GapProbe.Selection> listed) throws QueryFault {
        var history = new LiveStreamHistory((site, account) -> sourceOf(site).account(account));
        var surveys = new TreeMap<SiteName, Survey>();
        var unreachable = new TreeMap<SiteName, String>();
        for (Attempt attempt : history.queryEach(topology.sites(), site -> survey(site, listed))) {
            attempt.survey()
                    .ifPresentOrElse(
                            survey -> surveys.put(attempt.site(), survey),
                            () -> unreachable.put(attempt.site(), attempt.failure()));
        }
        if (surveys.isEmpty()) {
            throw QueryFault.unreachable(describeOutage(unreachable));
        }
        var states = new TreeMap<SiteName, SiteState>();
        surveys.forEach((site, survey) -> states.put(site, SiteState.of(site, survey.snapshot())));
        var state = new MirroredState(console.clock().now(), states, unreachable);
        MirroringStatus mirroring = MirroringAssessment.assess(topology, state, readEnds(surveys, history), history);
        var sites = new ArrayList<Site>();
        for (var survey : surveys.entrySet()) {
            sites.add(toSite(MirroringAssessment.viewOf(topology, state, survey.getKey()), survey.getValue()));
        }
        return new Observation(state, mirroring, sites);
    }

    private record Attempt(SiteName site, Optional<Survey> survey, String failure) {}

    /** A site that rejects the credentials is running, so that must not look like a reason to fail over. */
    private Attempt survey(SiteName site, Optional<GapProbe.Selection> listed) throws QueryFault {
        Survey survey;
        try {
            survey = sourceOf(site).surveyHealth(listed);
        } catch (CredentialsException e) {
            throw QueryFault.login(e.getMessage());
        } catch (QueryFault e) {
            if (e.reason() == QueryFault.Reason.LOGIN || e.reason() == QueryFault.Reason.TLS) {
                throw new QueryFault(e.reason(), "site " + Messages.quote(site) + ": " + e.getMessage());
            }
            return new Attempt(
                    site,
                    Optional.empty(),
                    Messages.toOneLine(e.getMessage().lines().findFirst().orElse("")));
        }
        SiteConnections.requireSite(site, survey.snapshot());
        return new Attempt(site, Optional.of(survey), "");
    }

    private String describeOutage(SortedMap<SiteName, String> unreachable) {
        String causes = unreachable.entrySet().stream()
                .map(site -> Messages.format("Site `%s`: %s", site.getKey(), site.getValue()))
                .collect(Collectors.joining("\n"));
        String remedy = topology.source().lifecycle().managesHosts()
                ? "To inspect the hosts and plan the next step, run: "
                        + Instruction.Stretchc.plan()
                                .withOutputFile("plan.yaml")
                                .render(arguments())
                : "Check that the servers are running, and that this machine can reach them.";
        return "both sites are unreachable\n\n" + causes + "\n" + remedy;
    }

    /** A survey takes seconds if a server is down, so both sites are read once more, at the same moment. */
    private Map<SiteName, Map<StreamId, StreamEnds>> readEnds(
            SortedMap<SiteName, Survey> surveys, StreamHistory history) throws QueryFault {
        var bySite = new ConcurrentHashMap<SiteName, Map<StreamId, StreamEnds>>();
        if (surveys.size() == topology.sites().size()) {
            history.queryEach(List.copyOf(surveys.entrySet()), survey -> {
                var ends = new HashMap<StreamId, StreamEnds>();
                sourceOf(survey.getKey())
                        .readEnds(survey.getValue().snapshot())
                        .forEach((group, read) -> ends.put(new StreamId(group.account(), group.stream()), read));
                bySite.put(survey.getKey(), ends);
                return ends;
            });
        }
        return bySite;
    }

    private Site toSite(SiteView view, Survey survey) throws QueryFault {
        try {
            return new Site(
                    view.site(),
                    console.withSiteView(view),
                    load(view),
                    sourceOf(view.site()),
                    survey.withConnected(
                            SiteLink.withoutOrigins(survey.partitions().get(0).snapshot())));
        } catch (CredentialsException e) {
            throw QueryFault.login(e.getMessage());
        }
    }

    /** Reads the file again only for a lab, which may run another version than the declared one. */
    private LiveTopology load(SiteView view) throws CredentialsException {
        ResolvedTopology resolved = topology.resolve(view);
        Console siteConsole = console.withSiteView(view);
        Connection siteConnection = connection.forSite(view.site());
        return siteConnection.findLocalCluster(siteConsole, resolved).isPresent()
                ? LiveTopology.load(
                        file.name(), siteConsole.withMessagesTo(new PrintWriter(Writer.nullWriter())), siteConnection)
                : new LiveTopology(resolved, resolved.backbone().version(), file.hash(), List.of(), Optional.empty());
    }

    /** Adds the ordinary status of each site to an observation. */
    public MirroredStatus statusOf(Observation observation) {
        return statusOf(observation, (site, status) -> status);
    }

    /** Like {@link #statusOf(Observation)}, with an addition to the status of each site. */
    public MirroredStatus statusOf(Observation observation, BiFunction<Site, ClusterStatus, ClusterStatus> addition) {
        var statuses = new TreeMap<SiteName, ClusterStatus>();
        observation.sites().forEach(site -> statuses.put(site.name(), addition.apply(site, statusOf(site))));
        List<MirroredStatus.Site> sites = topology.sites().stream()
                .map(site -> new MirroredStatus.Site(
                        site,
                        topology.clusterName(site),
                        serversOf(site),
                        statuses.get(site),
                        observation.state().unreachable().getOrDefault(site, ""),
                        argumentsFor(site)))
                .toList();
        return MirroredStatus.of(topology, observation.state(), observation.mirroring(), sites, arguments());
    }

    public List<ServerName> serversOf(SiteName site) {
        return ServerModel.names(
                topology.resolve(SiteView.ofServers(site)).backbone().servers());
    }

    /** Formats the topology file and the connection options, for a suggested command to one site. */
    public String argumentsFor(SiteName site) {
        return DisplayedArgument.quote(file.name()) + connection.forSite(site).toArguments();
    }

    private ClusterStatus statusOf(Site site) {
        String siteArguments = argumentsFor(site.name());
        ClusterSnapshot snapshot = site.survey().snapshot();
        return StatusReader.read(
                site.topology().withCurrentNames(snapshot).topology(),
                site.survey(),
                null,
                siteArguments,
                RecommendationPresenter.guidance(site.console(), site.topology(), snapshot, siteArguments));
    }

    private LiveSource sourceOf(SiteName site) {
        return Objects.requireNonNull(sources.get(site));
    }

    @Override
    public void close() {
        sources.values().forEach(LiveSource::close);
    }
}
