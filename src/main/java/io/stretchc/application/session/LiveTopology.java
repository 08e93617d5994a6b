package io.stretchc.application.session;

import io.stretchc.application.lab.LabAccess;
import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ReplacementResolver;
import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.release.Upgrades;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A topology that a live cluster, or a snapshot of one, is compared with.
 *
 * @param topology the topology with the release that runs
 * @param declared the release that the file declares, which a lab need not run; null if it declares none
 * @param hash the hash of the content of the file
 * @param findings what {@code validate} finds in it
 * @param localCluster the lab that runs it; empty when it is not a lab of this machine
 */
public record LiveTopology(
        ResolvedTopology topology,
        @Nullable ServerVersion declared,
        String hash,
        List<Diagnostic> findings,
        Optional<LocalCluster> localCluster) {
    /** Reads a topology for its declared release; one with errors ends the command, as in all of these methods. */
    public static LiveTopology load(String file, Console console) {
        return loadFor(null, file, console);
    }

    /**
     * Reads a topology for a release.
     *
     * @param version the release to assume; null for the declared one
     */
    public static LiveTopology loadFor(@Nullable ServerVersion version, String file, Console console) {
        CheckedTopology checked = TopologyLoader.check(console, file, version);
        ResolvedTopology topology = Objects.requireNonNull(checked.topology());
        return new LiveTopology(
                topology, topology.backbone().version(), checked.hash(), checked.diagnostics(), Optional.empty());
    }

    /** Reads a topology to compare a live cluster with it. In a lab the topology has the release that the lab runs. */
    public static LiveTopology load(String file, Console console, Connection connection) throws CredentialsException {
        LiveTopology read = load(file, console);
        Optional<LocalCluster> lab = connection.findLocalCluster(console, read.topology);
        Optional<ServerVersion> oldest =
                lab.flatMap(l -> l.servers().stream().map(LocalServer::version).min(Comparator.naturalOrder()));
        ServerVersion written = read.declared;
        if (oldest.isPresent() && !oldest.get().equals(written)) {
            if (written != null) {
                console.say("Servers of the lab run nats-server " + oldest.get() + ", but the topology declares "
                        + written + ". This command assumes " + oldest.get() + ".");
            }
            read = loadFor(oldest.get(), file, console);
        }
        return new LiveTopology(read.topology, written, read.hash, read.findings, lab);
    }

    /** The same topology with the names under which rebuilt sites run now. */
    public LiveTopology adopting(ClusterSnapshot seen) {
        return new LiveTopology(
                ReplacementResolver.of(topology, seen).topology(), declared, hash, findings, localCluster);
    }

    /** Returns this topology with further standby servers. */
    public LiveTopology withStandbys(List<ServerModel> standbys) {
        return new LiveTopology(topology.withStandbys(standbys), declared, hash, findings, localCluster);
    }

    /** The same topology with these servers as a site of their own, if they are not one; it need not have them. */
    public LiveTopology with(@Nullable SiteName together) {
        return together == null
                ? this
                : new LiveTopology(
                        FailureScope.withUndeclared(topology, together), declared, hash, findings, localCluster);
    }

    /**
     * What to do about servers that run another release than the declared one; empty if there are none.
     *
     * @param typed what ends a command about this cluster: the topology and the options of the login
     */
    public Optional<String> release(ClusterSnapshot seen, String typed) {
        List<ServerVersion> running = seen.members().stream()
                .map(ServerState::version)
                .distinct()
                .sorted()
                .toList();
        if (declared == null || running.stream().allMatch(declared::equals)) {
            return Optional.empty();
        }
        ServerVersion newest = running.get(running.size() - 1);
        String upgrade = "stretchc plan --release ";
        if (!Upgrades.isUpgrade(declared, newest)) {
            return Optional.of("To upgrade the servers to the declared release: " + upgrade + declared + " " + typed);
        }
        String rest = running.size() == 1 ? "." : ", and complete the upgrade: " + upgrade + newest + " " + typed;
        return Optional.of(Messages.text("""
                Servers run nats-server %s, which is newer than the declared %s. Declare what runs,
                `server_version: %s`%s""", newest, declared, newest, rest));
    }

    /**
     * What to do about servers that were evacuated and are to get everything back; empty if there are none.
     *
     * @param typed what ends a command about this cluster: the topology and the options of the login
     */
    public Optional<String> evacuation(ClusterSnapshot seen, String typed) {
        List<ServerName> evacuated = seen.evacuated(topology.backbone());
        return evacuated.isEmpty() ? Optional.empty() : Optional.of(Messages.text("""
                %s [was|were] evacuated, and so the cluster differs from the topology. Change nothing by hand for that.
                When the maintenance is over, bring everything back: stretchc plan %s""", evacuated, typed));
    }

    /** The census: which servers of the topology answer. */
    public Census census(ClusterSnapshot snapshot) {
        return Census.of(snapshot, Census.Roll.of(topology));
    }

    // REMOVE: localCluster()
    public Optional<LabState> lab() {
        return localCluster.map(LabAccess::stateOf);
    }
}
