package io.stretchc.application.session;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.hosts.Generations;
import io.stretchc.release.Upgrades;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A topology that a live cluster, or a snapshot of one, is compared with.
 *
 * @param topology the topology, resolved for the running version
 * @param declaredVersion the version that the file declares, which a lab need not run; null if it declares none
 * @param hash the hash of the file's content
 * @param diagnostics the diagnostics of {@code validate}
 * @param localCluster the lab that runs the topology, if there is one
 * @param hosts its hosts, if this command inspects them
 */
public record LiveTopology(
        ResolvedTopology topology,
        @Nullable ServerVersion declaredVersion,
        String hash,
        List<Diagnostic> diagnostics,
        Optional<LocalCluster> localCluster,
        Optional<LiveHosts> hosts) {
    /** Creates a topology whose hosts are not inspected. */
    public LiveTopology(
            ResolvedTopology topology,
            @Nullable ServerVersion declaredVersion,
            String hash,
            List<Diagnostic> diagnostics,
            Optional<LocalCluster> localCluster) {
        this(topology, declaredVersion, hash, diagnostics, localCluster, Optional.empty());
    }

    /** Reads a topology for its declared version. As in all load methods, an invalid topology ends the command. */
    public static LiveTopology load(String file, Console console) {
        return loadFor(null, file, console);
    }

    /**
     * Reads a topology for a version.
     *
     * @param version the version to assume; null for the declared one
     */
    public static LiveTopology loadFor(@Nullable ServerVersion version, String file, Console console) {
        CheckedTopology checked = TopologyLoader.check(console, file, version);
        ResolvedTopology topology = Objects.requireNonNull(checked.topology());
        return new LiveTopology(
                topology, topology.backbone().version(), checked.hash(), checked.diagnostics(), Optional.empty());
    }

    /** Reads a topology and finds its lab. If there is one, the topology is resolved for the lab's oldest version. */
    public static LiveTopology load(String file, Console console, Connection connection) throws CredentialsException {
        LiveTopology loaded = load(file, console);
        Optional<LocalCluster> lab = connection.findLocalCluster(console, loaded.topology);
        Optional<ServerVersion> oldest =
                lab.flatMap(l -> l.servers().stream().map(LocalServer::version).min(Comparator.naturalOrder()));
        ServerVersion declaredInFile = loaded.declaredVersion;
        if (oldest.isPresent() && !oldest.get().equals(declaredInFile)) {
            if (declaredInFile != null) {
                console.say("Note: assuming nats-server " + oldest.get()
                        + ", which the lab runs. The topology declares " + declaredInFile + ".");
            }
            loaded = loadFor(oldest.get(), file, console);
        }
        ResolvedTopology topology = lab.isPresent() ? lab.get().translateAccounts(loaded.topology) : loaded.topology;
        return new LiveTopology(topology, declaredInFile, loaded.hash, loaded.diagnostics, lab);
    }

    /** Returns another revision of this topology with the accounts as the servers of its lab know them. */
    public ResolvedTopology translateAccounts(ResolvedTopology revision) {
        return localCluster.map(lab -> lab.translateAccounts(revision)).orElse(revision);
    }

    /** Returns this topology with the server names under which rebuilt sites run now. */
    public LiveTopology withCurrentNames(ClusterSnapshot snapshot) {
        return with(ReplacementResolver.of(topology, snapshot).topology());
    }

    /** Returns this topology at the generations that its servers have reached; see {@link Generations}. */
    public LiveTopology withRunningGenerations(ClusterSnapshot snapshot) {
        return withGenerationsOf(findLaterNames(snapshot));
    }

    /**
     * Returns the servers that are at a later generation than the file declares, if the driver can follow them.
     *
     * @param snapshot null if no server responds
     */
    public List<ServerName> findLaterNames(@Nullable ClusterSnapshot snapshot) {
        if (localCluster.isPresent()) {
            return List.of();
        }
        HostInventory inventory =
                hosts.map(LiveHosts::inventory).orElseGet(() -> new HostInventory(new TreeMap<>(), new TreeMap<>()));
        return Generations.findLaterNames(topology, snapshot, inventory);
    }

    /** Returns this topology, and its hosts, as if the file declared the generations of these names. */
    public LiveTopology withGenerationsOf(List<ServerName> names) {
        if (names.isEmpty()) {
            return this;
        }
        ResolvedTopology advanced = Generations.advance(topology, names);
        return new LiveTopology(
                advanced,
                declaredVersion,
                hash,
                diagnostics,
                localCluster,
                hosts.map(inspected -> inspected.inspectFor(LiveHosts.withDerivedStandbys(advanced))));
    }

    /** Returns this topology with further standby servers. */
    public LiveTopology withStandbys(List<ServerModel> standbys) {
        return with(topology.withStandbys(standbys));
    }

    /** Returns this topology with the servers of a failure scope grouped as one site, even if it does not declare them. */
    public LiveTopology withFailureScope(@Nullable SiteName scope) {
        return scope == null ? this : with(FailureScope.regroup(topology, scope));
    }

    public LiveTopology withHosts(LiveHosts inspected) {
        return new LiveTopology(topology, declaredVersion, hash, diagnostics, localCluster, Optional.of(inspected));
    }

    private LiveTopology with(ResolvedTopology other) {
        return new LiveTopology(other, declaredVersion, hash, diagnostics, localCluster, hosts);
    }

    /**
     * Returns advice if servers run another version than the declared one.
     *
     * @param clusterArguments the topology file and the connection options, for the suggested command
     */
    public Optional<String> findVersionAdvice(ClusterSnapshot snapshot, String clusterArguments) {
        List<ServerVersion> running = snapshot.ownClusterServers().stream()
                .map(ServerState::version)
                .distinct()
                .sorted()
                .toList();
        if (declaredVersion == null || running.stream().allMatch(declaredVersion::equals)) {
            return Optional.empty();
        }
        ServerVersion newest = running.get(running.size() - 1);
        String upgrade = "stretchc plan --upgrade-to ";
        if (!Upgrades.isUpgrade(declaredVersion, newest)) {
            return Optional.of("To upgrade the servers to the declared version, run: " + upgrade + declaredVersion + " "
                    + clusterArguments);
        }
        String rest =
                running.size() == 1 ? "." : ", then complete the upgrade: " + upgrade + newest + " " + clusterArguments;
        return Optional.of(Messages.format("""
                Servers run nats-server %s, but the topology declares the older %s. Set `server_version: %s` in the
                topology%s""", newest, declaredVersion, newest, rest));
    }

    /**
     * Returns advice if servers were drained and still await their failback.
     *
     * @param clusterArguments the topology file and the connection options, for the suggested command
     */
    public Optional<String> findFailbackAdvice(ClusterSnapshot snapshot, String clusterArguments) {
        List<ServerName> drained = snapshot.drainedServers(topology.backbone());
        return drained.isEmpty() ? Optional.empty() : Optional.of(Messages.format("""
                The cluster differs from the topology because %s [is|are] drained. Do not fix this manually.
                After the maintenance, plan the failback: stretchc plan %s""", drained, clusterArguments));
    }

    /** Determines which servers of the topology are reachable. */
    public Census census(ClusterSnapshot snapshot) {
        return Census.of(snapshot, Census.ExpectedServers.of(topology));
    }
}
