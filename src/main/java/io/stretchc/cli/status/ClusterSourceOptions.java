package io.stretchc.cli.status;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.application.session.SnapshotFile;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cli.common.ConnectionOptions;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.cluster.status.membership.ReachabilityText;
import io.stretchc.cluster.status.partition.Survey;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select the source of a cluster's state: a live cluster, or a snapshot file. */
final class ClusterSourceOptions {

    @Option(
            names = "--snapshot",
            paramLabel = "FILE",
            description = "Read a snapshot from `stretchc observe` instead of the live cluster.")
    private @Nullable String snapshotFile;

    @Mixin
    final ConnectionOptions connectionOptions = new ConnectionOptions();

    /** The part of a command that runs while the connections to the cluster are open. */
    interface Comparison {
        ExitCode run(LiveTopology topology, LiveSource live) throws QueryFault, CredentialsException;
    }

    /** Reads the topology, runs the comparison, and closes any connections that it opened. */
    ExitCode compare(Console console, String file, Comparison comparison) throws QueryFault, CredentialsException {
        LiveTopology topology = isLive()
                ? LiveTopology.load(file, console, connectionOptions.connection())
                : LiveTopology.load(file, console);
        try (var live = new LiveSource(connectionOptions.connection(), console, topology.topology())) {
            return comparison.run(topology, live);
        } catch (QueryFault e) {
            if (e.reason() == QueryFault.Reason.UNREACHABLE && LiveHosts.areUsedBy(topology)) {
                boolean arePods = topology.topology().source().lifecycle().kind() == Lifecycle.Kind.KUBERNETES;
                throw QueryFault.unreachable(
                        e.getMessage() + (arePods ? "\nNew pods" : "\nAfter a power failure, the servers")
                                + " wait until a plan starts them."
                                + " To inspect the hosts and plan the next step, run: "
                                + Stretchc.plan().withOutputFile("plan.yaml").render(clusterArguments(file)));
            }
            throw e;
        }
    }

    /** Like {@link #compare}, and also inspects the hosts of a live cluster whose driver manages them. */
    ExitCode compareWithHosts(Console console, String file, Comparison comparison)
            throws QueryFault, CredentialsException {
        return compare(
                console,
                file,
                (topology, live) -> withHosts(console, file, topology, inspected -> comparison.run(inspected, live)));
    }

    /** What a command does with a topology whose hosts may have been inspected. */
    interface Check<T> {
        T run(LiveTopology topology) throws QueryFault, CredentialsException;
    }

    /** Runs a check, with the hosts of a live cluster whose driver manages them. */
    <T> T withHosts(Console console, String file, LiveTopology topology, Check<T> check)
            throws QueryFault, CredentialsException {
        if (!isLive() || !LiveHosts.areUsedBy(topology)) {
            return check.run(topology);
        }
        try (LiveHosts hosts = LiveHosts.inspectWithDerivedStandbys(console, topology.topology(), file)) {
            return check.run(topology.withHosts(hosts));
        }
    }

    /** Returns the file if it has mirrored clusters, and no site is selected. */
    Optional<MirroredFile> findMirrored(Console console, String file) {
        Optional<MirroredFile> mirrored = TopologyLoader.findMirrored(console, file);
        if (mirrored.isPresent() && !isLive()) {
            throw needsOneSite("--snapshot", mirrored.get());
        }
        return mirrored;
    }

    static UsageException needsOneSite(String option, MirroredFile file) {
        return new UsageException(Messages.format("""
                %s works on one cluster, but the topology has two

                Add `--in-site` with one of %s.""", option, file.topology().sites()));
    }

    /** Formats the topology file and the connection options for a suggested command to the same cluster. */
    String clusterArguments(String file) {
        return DisplayedArgument.quote(file) + connectionOptions.connection().toArguments();
    }

    boolean isLive() {
        return snapshotFile == null;
    }

    /** Observes the cluster, or reads the snapshot. */
    ClusterSnapshot observe(Console console, LiveSource live) throws QueryFault, CredentialsException {
        return snapshotFile == null ? live.observe() : SnapshotFile.read(snapshotFile, console);
    }

    /** Observes every partition of a live cluster, for commands that report a split-brain instead of refusing. */
    Survey survey(Console console, LiveTopology topology, LiveSource live) throws QueryFault, CredentialsException {
        return isLive() ? live.survey() : Survey.of(topology.topology(), observe(console, live));
    }

    /**
     * Returns whether the addresses lead to a different cluster, so that the command must refuse. Also prints which
     * other clusters were seen.
     */
    static boolean reportOtherClusters(Console console, Census census) {
        if (census.hasForeignClusters()) {
            ReachabilityText.describe(census).forEach(console::say);
        } else if (!census.connectedClusters().isEmpty()) {
            console.say(census.describeConnectedClusters());
        }
        return census.hasForeignClusters();
    }
}
