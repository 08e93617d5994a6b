package io.stretchc.recovery.plan.hosts;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.HostState;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.InstalledServer.State;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.release.Quorum;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the state of the hosts whether servers may be started. A host that could not be inspected may hold data
 * or the record of a failover, so it rules out a start unless its servers are known to be lost.
 *
 * @param topology the topology, with its derived standby servers
 */
public record HostDiagnosis(ResolvedTopology topology, HostInventory inventory) {
    /** The scenario that starts the cluster, or the reason why there is none. */
    public sealed interface StartDecision {
        record Possible(Scenario.Start scenario) implements StartDecision {}

        record Impossible(Refusal refusal) implements StartDecision {}
    }

    /** Returns whether no inspected host runs a server of the cluster, under any unit. */
    public boolean isNothingRunning() {
        return inventory.servers().noneMatch(InstalledServer::isRunning)
                && topology.backbone().servers().stream().noneMatch(this::isClientPortInUse);
    }

    private boolean isClientPortInUse(ServerModel server) {
        HostState host = inventory.hosts().get(server.host());
        return host != null && host.listeningPorts().contains(server.ports().client());
    }

    /** Returns whether a first deployment was interrupted before it had started all servers. */
    public boolean isDeploymentUnfinished() {
        return inventory.epoch() == 0
                && regularServers().stream()
                        .anyMatch(server -> inventory.isInState(server, State.AWAITING_FIRST_START));
    }

    /** Returns the servers that were interrupted, still have their stores, and were not declared lost. */
    public List<ServerLocation> findStoppedServers() {
        return topology.backbone()
                .all()
                .filter(model -> !model.votes()
                        || inventory.findData(ServerLocation.of(model)).isPresent())
                .map(ServerLocation::of)
                .filter(server -> inventory.isInState(server, State.INTERRUPTED) && !inventory.isLost(server))
                .toList();
    }

    /** Returns the members that are down, and of which their hosts have neither an installation nor a store. */
    public List<ServerName> findWipedServers(ClusterSnapshot snapshot) {
        return topology.backbone().voters().stream()
                .filter(model -> snapshot.meta().hasMember(model.name())
                        && snapshot.server(model.name()).isEmpty())
                .filter(model -> inventory.isInspected(model.host()) && !isClientPortInUse(model))
                .map(ServerLocation::of)
                .filter(server -> inventory.find(server).isEmpty()
                        && inventory.findData(server).isEmpty()
                        && !inventory.isLost(server))
                .map(ServerLocation::server)
                .toList();
    }

    /** Returns the regular servers that wait because their stores are empty, or not mounted. */
    public List<ServerName> findServersWithEmptyStores() {
        return topology.backbone().voters().stream()
                .map(ServerLocation::of)
                .filter(server -> inventory.isInState(server, State.INTERRUPTED)
                        && inventory.findData(server).isEmpty()
                        && !inventory.isLost(server))
                .map(ServerLocation::server)
                .toList();
    }

    /** Returns whether a running cluster shows nothing against the start of a stopped server. */
    public boolean mayRejoin(ServerName server, ClusterSnapshot snapshot) {
        boolean isVoter =
                topology.backbone().all().anyMatch(model -> model.name().equals(server) && model.votes());
        return snapshot.server(server).isEmpty() && (!isVoter || snapshot.meta().mayHaveMember(server));
    }

    /**
     * Decides how to start the cluster.
     *
     * @param absent the sites and servers that the operator says are down; null if there are none
     */
    public StartDecision decideStart(@Nullable SiteName absent) {
        boolean isFirstDeployment = isDeploymentUnfinished() || !hasTracesOfCluster();
        SiteName without = isFirstDeployment ? null : absent;
        boolean deniesWrites = !isFirstDeployment && mustStartWithWritesDenied();
        List<ServerLocation> candidates = deniesWrites ? findServersToStartWithWritesDenied() : findStoppedServers();
        List<ServerLocation> servers = isFirstDeployment
                ? regularServers()
                : candidates.stream().filter(server -> !isIn(without, server)).toList();
        var scenario = new Scenario.Start(servers, isFirstDeployment, without, deniesWrites);
        return findObstacle(scenario)
                .<StartDecision>map(StartDecision.Impossible::new)
                .orElseGet(() -> new StartDecision.Possible(scenario));
    }

    /**
     * Decides how to start the cluster without servers that can return at any time. A host that boots starts its server
     * beside the running ones, with the configuration that it had.
     */
    public StartDecision decideStartUntilReturn(SiteName unavailable) {
        StartDecision decision = decideStart(unavailable);
        if (decision instanceof StartDecision.Possible possible
                && possible.scenario().deniesWrites()) {
            return new StartDecision.Impossible(Refusal.ofLiteral(Reason.HOST_UNREACHABLE, """
                    Both sites could accept writes: an unavailable host cannot get the configuration that denies them, and \
                    starts its server as soon as it boots.

                    Restore the host, and run `plan` without `--in-site`. Or fence it, so that it cannot boot before the \
                    sites have their roles, and replace `--unavailable` with `--lost`."""));
        }
        return decision;
    }

    /** The hosts of a mirrored site cannot know whether the other site has taken over while they were down. */
    private boolean mustStartWithWritesDenied() {
        return topology.backbone().isMirroredSite() && (isNothingRunning() || hasFencedServerWithData());
    }

    /** Returns whether a fenced server could start with its store. */
    public boolean hasFencedServerWithData() {
        return findServersWithData().stream().anyMatch(server -> inventory.isInState(server, State.FENCED));
    }

    /** Running servers that lack a quorum start again too, since the others would let them accept writes. */
    private List<ServerLocation> findServersToStartWithWritesDenied() {
        long running = inventory.servers().filter(InstalledServer::isRunning).count();
        boolean hasQuorum = Quorum.isReached(running, regularServers().size());
        return findServersWithData().stream()
                .filter(server -> inventory.isInState(server, State.FENCED)
                        || (inventory.isInState(server, State.INTERRUPTED) && !inventory.isLost(server))
                        || (inventory.isInState(server, State.RUNNING) && !hasQuorum))
                .toList();
    }

    /** Checks a start against the hosts. {@code apply} repeats this, also when it resumes. */
    public Optional<Refusal> findObstacle(Scenario.Start scenario) {
        return checkHostsAreInspected(scenario)
                .or(() -> checkNoneIsLost(scenario))
                .or(() -> checkWritesAreDenied(scenario))
                .or(() -> scenario.isFirstDeployment()
                        ? checkFirstDeployment(scenario)
                        : checkSomeServerCanStart(scenario));
    }

    private boolean hasTracesOfCluster() {
        return inventory.epoch() > 0
                || inventory.servers().anyMatch(server -> server.isInService() || server.state() == State.FENCED)
                || !findServersWithData().isEmpty();
    }

    private Optional<Refusal> checkHostsAreInspected(Scenario.Start scenario) {
        List<String> hosts = regularServers().stream()
                .filter(server -> !isIn(scenario.site(), server) && !inventory.isLost(server))
                .map(ServerLocation::host)
                .filter(host -> !inventory.isInspected(host))
                .distinct()
                .toList();
        if (hosts.isEmpty()) {
            return Optional.empty();
        }
        String alternative = topology.backbone().isMirroredSite()
                ? " To start without servers that are down and fenced, add `--in-site SITE --lost SERVERS`."
                : " To start without a site that is down, add `--lost SITE` or `--unavailable SITE`.";
        String remedy =
                HostWording.of(topology.source()).reachAllHosts() + (scenario.isFirstDeployment() ? "" : alternative);
        return Optional.of(Refusal.ofLiteral(
                Reason.HOST_UNREACHABLE, """
                Cannot start the cluster: %s could not be inspected. [It|They] may hold data, or run \
                servers. %s

                %s""", hosts, inventory.unreachable().getOrDefault(hosts.get(0), ""), remedy));
    }

    private Optional<Refusal> checkNoneIsLost(Scenario.Start scenario) {
        List<ServerLocation> lost = scenario.locations().stream()
                .filter(server -> inventory.isLost(server)
                        || (inventory.isInState(server, State.FENCED) && !scenario.deniesWrites()))
                .toList();
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(Refusal.of(Reason.LOST_SERVER_RUNNING, """
                        %s must not start: [it was|they were] declared lost.

                        Create a new plan: `stretchc plan TOPOLOGY`.""", ServerLocation.names(lost)));
    }

    private Optional<Refusal> checkWritesAreDenied(Scenario.Start scenario) {
        return scenario.isFirstDeployment() || scenario.deniesWrites() || !mustStartWithWritesDenied()
                ? Optional.empty()
                : Optional.of(Refusal.ofLiteral(Reason.UNFINISHED, """
                        The servers must not accept writes: this site has stopped, and the other one may have become the primary.

                        Run `plan` without `--in-site`."""));
    }

    /** A first deployment prepares all hosts before it starts a server, so any other mix is an existing cluster. */
    private Optional<Refusal> checkFirstDeployment(Scenario.Start scenario) {
        if (topology.backbone().version() == null) {
            return Optional.of(Refusal.of(Reason.VERSIONS, """
                    The topology does not say which version of nats-server to install.

                    Set `cluster.server_version`."""));
        }
        boolean areAllPrepared = scenario.locations().stream()
                .allMatch(server -> inventory
                        .find(server)
                        .filter(InstalledServer::isManaged)
                        .isPresent());
        return areAllPrepared || !hasTracesOfCluster() ? Optional.empty() : Optional.of(unmanagedStores());
    }

    private Optional<Refusal> checkSomeServerCanStart(Scenario.Start scenario) {
        if (!scenario.locations().isEmpty()) {
            return Optional.empty();
        }
        if (inventory.servers().noneMatch(InstalledServer::isInService)) {
            return Optional.of(unmanagedStores());
        }
        return Optional.of(Refusal.of(
                Reason.SURVIVORS_MISSING, """
                No server can start: those that could be inspected were declared lost, or their stores are empty.

                Check that the disks are mounted, and that the other %s are reachable.""", HostWording.of(topology.source()).places()));
    }

    private Refusal unmanagedStores() {
        List<String> stores = findServersWithData().stream()
                .map(server -> server.host() + ":"
                        + inventory.findData(server).orElseThrow().path())
                .toList();
        return Refusal.of(
                Reason.UNMANAGED_STORE,
                """
                Cannot deploy a new cluster: there are data or servers of an existing one. Stores with data: %s.

                %s""",
                stores,
                HostWording.of(topology.source()).adoptExistingCluster());
    }

    private List<ServerLocation> findServersWithData() {
        return topology.backbone()
                .all()
                .map(ServerLocation::of)
                .filter(server -> inventory.findData(server).isPresent())
                .toList();
    }

    private List<ServerLocation> regularServers() {
        return topology.backbone().servers().stream().map(ServerLocation::of).toList();
    }

    /** Returns the running servers among these sites and servers. */
    public List<ServerLocation> findRunningServers(SiteName scope) {
        return inventory
                .servers()
                .filter(server -> server.isRunning() && isIn(scope, server.location()))
                .map(InstalledServer::location)
                .toList();
    }

    /** A stand-in belongs to the site that hosts it, and not to the server whose name it has. */
    private boolean isIn(@Nullable SiteName scope, ServerLocation server) {
        return scope != null
                && FailureScope.regroupIfKnown(topology, scope)
                        .backbone()
                        .all()
                        .anyMatch(model -> scope.equals(model.site())
                                && ServerLocation.of(model).isSameInstance(server));
    }
}
