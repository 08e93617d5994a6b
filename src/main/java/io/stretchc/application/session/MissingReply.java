package io.stretchc.application.session;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.cluster.status.checks.UnseenSettings;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Optional;

/**
 * A reply of a server or host without which no command may say that a cluster matches its topology. It stops nothing
 * else, so that it cannot block a failover. A server that is down owes no reply.
 *
 * @param cause what is missing, as a clause
 * @param remedy how to get it, as sentences
 */
public record MissingReply(String cause, String remedy) {
    private MissingReply(String cause) {
        this(cause, "Check the permissions of your credentials and the network, then run this command again.");
    }

    /** Finds the lack of evidence for servers of which only a part of the configuration was compared. */
    public static Optional<MissingReply> ofUnseen(LiveTopology topology, List<ServerName> unseen) {
        return unseen.isEmpty() || topology.topology().source().acceptsOtherConfigurations()
                ? Optional.empty()
                : Optional.of(new MissingReply(UnseenSettings.describe(unseen), UnseenSettings.REMEDY));
    }

    public static Optional<MissingReply> find(LiveTopology topology, ClusterSnapshot snapshot) {
        return HealthChecks.findMissingReply(topology.withCurrentNames(snapshot).topology(), snapshot)
                .or(() -> topology.hosts().flatMap(hosts -> hosts.describeUninspected(snapshot)))
                .map(MissingReply::new);
    }

    /** Returns the failure of a command that has found no difference. */
    public QueryFault toFault() {
        return QueryFault.lost("cannot tell whether the cluster matches the topology\n\n"
                + "No difference was found, but " + cause + ".\n\n"
                + remedy);
    }
}
