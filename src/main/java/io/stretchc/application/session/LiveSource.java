package io.stretchc.application.session;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.GapProbe;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamEnds;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.cluster.status.partition.SplitBrain;
import io.stretchc.cluster.status.partition.Survey;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.Credentials;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.Greetings;
import io.stretchc.nats.Tunnels;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Observes a live cluster repeatedly over connections that stay open. After a failure the next observation reconnects,
 * since the servers behind the connection may be permanently lost.
 */
public final class LiveSource implements AutoCloseable {
    private final Connection connection;
    private final Console console;
    private final ResolvedTopology topology;
    private @Nullable Session session;

    private record Session(LiveCluster cluster, PartitionSearch search, Optional<LocalCluster> lab, Tunnels tunnels) {}

    public LiveSource(Connection connection, Console console, ResolvedTopology topology) {
        this.connection = connection;
        this.console = console;
        this.topology = topology;
    }

    /** Observes the cluster. A split-brain ends the command, since neither side represents the cluster. */
    public ClusterSnapshot observe() throws QueryFault, CredentialsException {
        Survey survey = survey();
        Optional<SplitBrain> split = survey.splitBrain();
        if (split.isPresent()) {
            throw new CommandExitException(ExitCode.REFUSED, split.get().refusal());
        }
        survey.describeUnqueried().ifPresent(console::say);
        return survey.snapshot();
    }

    /** Observes every partition of the cluster that this machine reaches. */
    public Survey survey() throws QueryFault, CredentialsException {
        console.showActivity("Querying the cluster");
        try {
            Session open = session;
            if (open != null) {
                Greetings others = open.search().probeOthers();
                ClusterSnapshot snapshot = open.cluster().observe(LiveCluster.expected(topology));
                if (snapshot.servers().stream().noneMatch(ServerState::isGreetingOnly)) {
                    return open.search().completeSurvey(snapshot, open.search()::probeGiven, others);
                }
                close(); // the greetings are as old as the connection: a server that died since would look partitioned
            }
            return connectAndSurvey();
        } catch (QueryFault e) {
            close();
            throw e;
        }
    }

    /**
     * Surveys the cluster for an assessment of its health. Replicas that differ, and consumers or mirrors beyond the
     * end of their stream, are normal under load, so these take a second observation. An outage is not prolonged by it.
     *
     * @param listed the streams whose replicas are listed; empty to create no consumer at all
     */
    public Survey surveyHealth(Optional<GapProbe.Selection> listed) throws QueryFault, CredentialsException {
        Survey first = survey();
        ClusterSnapshot snapshot = first.snapshot();
        boolean isOutage = snapshot.meta().live().leader() == null && !snapshot.hasNoMetaGroup();
        if (isOutage || !HealthChecks.needsSecondSnapshot(topology, snapshot)) {
            return examineHealth(first, listed);
        }
        return examineHealth(survey().after(snapshot), listed);
    }

    private Survey examineHealth(Survey survey, Optional<GapProbe.Selection> listed) throws QueryFault {
        Survey compared = listed.isPresent() ? withComparedGaps(survey, listed.get()) : survey;
        return withDefects(withCertificateFiles(withClientUsage(withMessageFlow(compared))));
    }

    /** Adds to the latest survey where the gaps of streams are. */
    public Survey withComparedGaps(Survey survey, GapProbe.Selection selection) throws QueryFault {
        return survey.withConnected(withComparedGaps(survey.partitions().get(0).snapshot(), selection));
    }

    /** Adds to the latest snapshot where the gaps of streams are. */
    public ClusterSnapshot withComparedGaps(ClusterSnapshot snapshot, GapProbe.Selection selection) throws QueryFault {
        List<String> unknown = selection.findUnknown(snapshot);
        if (!unknown.isEmpty()) {
            throw new CommandExitException(
                    ExitCode.USAGE,
                    Messages.format(
                            "--compare takes ACCOUNT/STREAM, and the cluster has no stream %s",
                            Messages.quoteAll(unknown)));
        }
        return Objects.requireNonNull(session).cluster().withComparedGaps(snapshot, selection, topology);
    }

    /** Adds to the latest survey the defects that have a repair, and that last. An outage is not prolonged by that. */
    public Survey withDefects(Survey survey) throws QueryFault {
        if (survey.snapshot().meta().live().leader() == null) {
            return survey;
        }
        try {
            return new DefectSearch(Objects.requireNonNull(session).cluster(), topology).addTo(survey);
        } catch (QueryFault e) {
            close();
            throw e;
        }
    }

    private Survey withClientUsage(Survey survey) throws QueryFault {
        try {
            return survey.withConnected(Objects.requireNonNull(session)
                    .cluster()
                    .withClientUsage(survey.partitions().get(0).snapshot(), topology));
        } catch (QueryFault e) {
            close();
            throw e;
        }
    }

    /** Monitoring runs often, and so does not connect to the ports: servers log each such handshake as an error. */
    private Survey withCertificateFiles(Survey survey) {
        var reader = new CertificateReader(
                topology, Objects.requireNonNull(session).lab(), Optional.empty(), Optional.empty());
        return survey.withConnected(reader.addTo(survey.partitions().get(0).snapshot()));
    }

    /** Adds the certificates in the servers' files, and those on the ports of servers that do not report their expiry. */
    public ClusterSnapshot withCertificates(ClusterSnapshot snapshot, Optional<LiveHosts> hosts) {
        Session open = Objects.requireNonNull(session);
        return new CertificateReader(topology, open.lab(), hosts, Optional.of(open.tunnels())).addTo(snapshot);
    }

    /** Adds to the latest survey whether mirrors, sources and work queues make progress. */
    public Survey withMessageFlow(Survey survey) throws QueryFault {
        try {
            return survey.withConnected(Objects.requireNonNull(session)
                    .cluster()
                    .withMessageFlow(survey.partitions().get(0).snapshot()));
        } catch (QueryFault e) {
            close();
            throw e;
        }
    }

    /** Reads the ends of the streams of the latest survey again. */
    public Map<ClusterSnapshot.Group, StreamEnds> readEnds(ClusterSnapshot snapshot) throws QueryFault {
        try {
            return Objects.requireNonNull(session).cluster().readEnds(snapshot);
        } catch (QueryFault e) {
            close();
            throw e;
        }
    }

    /** Returns the connection of the latest survey to an account. */
    public ClusterQuery account(String name) throws QueryFault {
        return Objects.requireNonNull(session).cluster().requireAccount(name);
    }

    private Survey connectAndSurvey() throws QueryFault, CredentialsException {
        ClusterConnectionSettings credentials = connection.findCredentials(console, topology);
        if (credentials.system().credentials() instanceof Credentials.UserJwt jwt) {
            jwt.expiryWarning(console.clock().now()).ifPresent(console::say);
        }
        Optional<LocalCluster> lab = connection.findLocalCluster(console, topology);
        var search = new PartitionSearch(topology, lab, credentials, console.clock());
        Greetings others = search.probeOthers(); // the wait for a dead site passes while the cluster is observed
        LiveCluster cluster = LiveCluster.connect(console.clock(), credentials);
        session = new Session(cluster, search, lab, credentials.system().tunnels());
        console.showActivity("Querying the cluster");
        return search.completeSurvey(cluster.observe(LiveCluster.expected(topology)), cluster::greetings, others);
    }

    @Override
    public void close() {
        if (session != null) {
            session.cluster().close();
            session = null;
        }
    }
}
