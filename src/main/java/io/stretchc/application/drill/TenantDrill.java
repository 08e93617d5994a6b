package io.stretchc.application.drill;

import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.application.lab.LabAccess;
import io.stretchc.application.session.LiveCluster;
import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.drill.random.TenantStream;
import io.stretchc.drill.random.TenantStream.Tenant;
import io.stretchc.drill.random.TenantWorkload;
import io.stretchc.drill.report.PlanForecast;
import io.stretchc.drill.report.TenantChecks;
import io.stretchc.drill.report.TenantChecks.Probe;
import io.stretchc.drill.report.TenantReport.Event;
import io.stretchc.drill.report.UnavailabilityCause;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** Measures, after each step of a {@link TenantsScript}, what the applications of the tenants can do and have lost. */
final class TenantDrill {
    /** How long streams get to elect leaders. */
    private static final Duration SETTLE_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

    private final DrillSession session;
    private final TenantWorkload workload;
    private final TenantApplications applications;
    private final TenantChecks checks;

    /** A probe, with the observation that explains it. */
    private record Observation(Probe probe, ClusterSnapshot snapshot) {}

    TenantDrill(DrillSession session) throws DrillException {
        this.session = session;
        this.workload = TenantWorkload.generate(
                session.topology(), tenantsOf(session), session.options().workload());
        this.applications = new TenantApplications(workload);
        this.checks = new TenantChecks(workload);
    }

    /** Returns the accounts of the lab that may use JetStream. */
    private static List<Tenant> tenantsOf(DrillSession session) throws DrillException {
        List<String> withoutJetStream = session.topology().backbone().access().accounts().stream()
                .filter(account -> !account.jetstream().enabled())
                .map(account -> account.name().text())
                .toList();
        List<Tenant> tenants = Objects.requireNonNull(
                        session.labState().backbone().operator())
                .tenants()
                .stream()
                .filter(account -> !withoutJetStream.contains(account.name()))
                .map(account -> new Tenant(account.name(), account.id(), account.managed()))
                .toList();
        if (tenants.isEmpty()) {
            throw new DrillException("Cannot create streams: no tenant has JetStream. Raise `--tenants`.");
        }
        return tenants;
    }

    /** Returns the id of an account for which stretchc has credentials; empty if there is none. */
    String managedAccount() {
        return workload.tenants().stream()
                .filter(Tenant::managed)
                .map(Tenant::id)
                .findFirst()
                .orElse("");
    }

    /** Creates the workload, and makes sure that the audit finds all of it before anything has failed. */
    void populate() throws DrillException {
        session.progress()
                .begin(
                        DrillPhase.POPULATE,
                        Messages.formatCount(workload.streams().size(), "stream") + " and "
                                + Messages.formatCount(workload.consumers().size(), "consumer"));
        long startNanos = System.nanoTime();
        try (TenantConnections connections = connect()) {
            applications.populate(connections);
            Observation observation =
                    probeUntil(connections, probe -> probe.unavailable().isEmpty());
            checks.record(Event.CREATED, "", observation.probe());
            List<TenantChecks.Reading<?>> readings = List.of(
                    applications.auditMessages(connections, observation.snapshot()),
                    applications.auditPositions(connections, observation.snapshot()));
            if (!observation.probe().unavailable().isEmpty()
                    || readings.stream()
                            .anyMatch(reading -> !reading.lost().isEmpty()
                                    || !reading.unreadable().isEmpty())) {
                throw new DrillException("Streams or consumers do not work before any failure. This machine may be"
                        + " overloaded: lower `--streams` and `--consumers`.");
            }
        }
        session.shell()
                .recordSuccess("create streams", CommandResult.ofAction("Every stream accepts writes"), startNanos);
    }

    /** Kills the target site of a session with writes in flight, and probes the streams. */
    void killSiteWhileWriting(DrillSession loss) throws DrillException {
        try (TenantConnections connections = connect()) {
            List<Callable<Boolean>> tasks = List.of(
                    () -> applications.write(connections, workload.streams()).isEmpty(), () -> {
                        loss.killSite();
                        return true;
                    });
            Threads.runAll("loss", tasks.size(), tasks, DrillException.class, DrillShell::interrupted);
        }
        probeWithoutPlan(Event.LOST, loss.target());
    }

    void probeWithoutPlan(Event event, DrillTarget target) throws DrillException {
        session.progress().begin(DrillPhase.PROBE);
        try (TenantConnections connections = connect()) {
            checks.record(
                    event,
                    target.site().text(),
                    probeUntil(connections, TenantDrill::hasOnlyLastingCauses).probe());
        }
    }

    /** Probes the streams, reads back messages and positions, and compares that with the plan that was applied last. */
    void checkPlan(Event event, DrillTarget target) throws DrillException {
        session.progress().begin(DrillPhase.PROBE);
        applications.countAppliedPlan();
        PlanForecast forecast = PlanForecast.of(session.results().takeApprovedPlans());
        try (TenantConnections connections = connect()) {
            Observation observation = probeUntil(
                    connections,
                    probe -> hasOnlyLastingCauses(probe)
                            && checks.findUnexpectedlyUnavailable(forecast, probe)
                                    .isEmpty());
            session.progress().begin(DrillPhase.AUDIT);
            checks.recordAndCheck(
                    event,
                    target.site().text(),
                    forecast,
                    observation.probe(),
                    applications.auditMessages(connections, observation.snapshot()),
                    applications.auditPositions(connections, observation.snapshot()));
        }
    }

    void recordResults() {
        session.results()
                .recordTenants(checks.report(session.options().workload().seed()));
        checks.violations().forEach(session.results()::recordViolation);
    }

    private static boolean hasOnlyLastingCauses(Probe probe) {
        return probe.unavailable().values().stream().allMatch(UnavailabilityCause::isLasting);
    }

    private TenantConnections connect() throws DrillException {
        return TenantConnections.open(session.labState(), workload.tenants());
    }

    /** Writes to every stream, and repeats that for those that fail until the result is settled or the time is up. */
    private Observation probeUntil(TenantConnections connections, Predicate<Probe> isSettled) throws DrillException {
        long deadline = System.nanoTime() + SETTLE_TIMEOUT.toNanos();
        Set<TenantStream> failed = applications.write(connections, workload.streams());
        while (true) {
            Observation observation = observe(failed);
            if (isSettled.test(observation.probe()) || System.nanoTime() > deadline) {
                session.progress()
                        .notice(Messages.format(
                                "%s of %s streams accept writes",
                                workload.streams().size()
                                        - observation.probe().unavailable().size(),
                                workload.streams().size()));
                return observation;
            }
            DrillShell.pause(PROBE_INTERVAL);
            failed = applications.write(connections, List.copyOf(failed));
        }
    }

    /** Nobody can write to a mirror, so it counts as accepting writes if it has a quorum and a leader. */
    private Observation observe(Set<TenantStream> failed) throws DrillException {
        SortedMap<ServerName, SiteName> sites = findRunningServers();
        ClusterSnapshot snapshot = observeCompletely(sites);
        var unavailable = new LinkedHashMap<TenantStream, UnavailabilityCause>();
        for (TenantStream stream : workload.streams()) {
            Optional<UnavailabilityCause> cause = UnavailabilityCause.find(stream, snapshot);
            if (failed.contains(stream)) {
                unavailable.put(stream, cause.orElse(UnavailabilityCause.NOT_ACKNOWLEDGED));
            } else if (stream.kind() == TenantStream.Kind.MIRROR) {
                cause.ifPresent(found -> unavailable.put(stream, found));
            }
        }
        List<TenantStream> spread = workload.streams().stream()
                .filter(stream -> stream.id()
                        .in(snapshot)
                        .filter(state -> countSites(state, sites) > 1)
                        .isPresent())
                .toList();
        return new Observation(new Probe(unavailable, spread), snapshot);
    }

    /** Counts the sites in which a peer of the stream runs and has a replica. */
    private static long countSites(StreamState stream, Map<ServerName, SiteName> sites) {
        return stream.live().replicas().stream()
                .map(StreamState.Replica::server)
                .filter(stream::hasMember)
                .map(sites::get)
                .distinct()
                .count();
    }

    /** Returns the backbone's running servers, with the sites that they run in. */
    private SortedMap<ServerName, SiteName> findRunningServers() throws DrillException {
        LabState lab = session.labState();
        var sites = new TreeMap<ServerName, SiteName>();
        for (LocalServer server : Processes.findRunning(lab.servers()).keySet()) {
            if (server.cluster().equals(lab.backbone().name())) {
                sites.put(server.name(), new SiteName(server.location()));
            }
        }
        return sites;
    }

    /**
     * Observes with the system account until every running server has reported, since a missing one looks like a loss.
     */
    private ClusterSnapshot observeCompletely(SortedMap<ServerName, SiteName> servers) throws DrillException {
        LabState lab = session.labState();
        ClusterConnectionSettings all = LabAccess.connectionSettingsFor(lab, lab.backbone());
        var systemOnly = new ClusterConnectionSettings(all.system(), new TreeMap<>(), all.origin());
        var snapshots = new ArrayList<ClusterSnapshot>();
        DrillShell.await(() -> {
            try (var live = LiveCluster.connect(session.console().clock(), systemOnly)) {
                ClusterSnapshot snapshot = live.observe(new ExpectedCluster(null, servers));
                if (!snapshot.partiallyObservedServers().isEmpty()
                        || servers.keySet().stream()
                                .anyMatch(name -> snapshot.server(name).isEmpty())) {
                    return "a running server does not report its streams";
                }
                snapshots.add(snapshot);
                return "";
            }
        });
        return snapshots.get(0);
    }
}
