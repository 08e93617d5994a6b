package io.stretchc.change.diff;

import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.platform.text.Messages;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The changes of a topology after which nats-server deletes existing streams, or no longer serves them. All were
 * measured on 2.10.27, 2.12.15 and 2.15.3, with the same result.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists and sets are never changed
public enum DestructiveChange {
    /** New gateways connect the cluster to another one. */
    GATEWAY("gateway, gateway.gateways.*", EnumSet.of(How.ADDED), AffectedServers.ALL, """
            New gateways connect {} to another cluster. If both clusters run already, each has a meta group.
            Connected, they have one, and nats-server deletes the streams that its leader does not know: those of
            one of the clusters.""", """
            Leave the clusters apart, and connect them as leaf nodes, each with a JetStream domain of its own. Or
            save the streams of all clusters with `stretchc backup --out DIR`, delete them with `nats stream rm`,
            connect the clusters, and bring the streams back with `stretchc restore-stream`. If the other cluster
            has never run, nothing is lost: restart these servers by hand with their compiled configurations, one at
            a time, and start the other cluster afterwards."""),
    /** A standalone server joins a cluster. */
    INTO_A_CLUSTER("cluster", EnumSet.of(How.ADDED), AffectedServers.ALL, """
            {} ran alone until now, and becomes part of a cluster. The new meta group does not know its streams, and
            nats-server deletes them half a minute after the start.""", """
            Save the streams with `stretchc backup --out DIR` and the topology that runs now. Then stop the server,
            start all servers with their compiled configurations, and bring the streams back with `stretchc
            restore-stream`."""),
    /** A clustered server becomes standalone. */
    OUT_OF_A_CLUSTER("cluster", EnumSet.of(How.REMOVED), AffectedServers.ALL, """
            {} belonged to a cluster until now, and runs alone from now on. It does not serve the streams of the
            cluster, although its copies stay on the disk.""", """
            Save the streams with `stretchc backup --out DIR` and the topology that runs now. Then stop all servers,
            start this one with its compiled configuration and an empty `store_dir`, and bring the streams back with
            `stretchc restore-stream`."""),
    /** JetStream is switched off on a server. */
    JETSTREAM("jetstream", EnumSet.of(How.REMOVED), AffectedServers.WITH_REPLICAS, """
            JetStream is switched off on {}. The copies of streams stay on the disks there, and no stream can use
            them.""", """
            First let the streams leave: take the servers out of the topology, plan and apply that, and then add
            them without JetStream."""),
    /** A server gets another store directory. */
    STORE_DIR("jetstream.store_dir", EnumSet.allOf(How.class), AffectedServers.NEEDED_FOR_QUORUM, """
            {} start with another `store_dir`, which is empty. Streams with three replicas get their messages from
            the other servers. Those with one replica there are empty afterwards, and accept messages as if nothing
            had happened.""", """
            Give these streams three replicas first, with `nats stream edit --replicas=3`. Or change one server at a
            time by hand: stop it, move the directory, and start it with its compiled configuration."""),
    /** The storage limit of a server falls below its usage. */
    LIMIT(
            "jetstream.max_file_store, jetstream.max_memory_store",
            EnumSet.of(How.ADDED, How.LOWERED),
            AffectedServers.OVER_LIMIT,
            """
            {} store more than the new `max_file_store` or `max_memory_store` allows. Such a server does not take
            part in elections, and streams without enough other servers have no leader until the limit is higher.""",
            """
            Keep a limit above what is in use, or delete messages first: `nats server report jetstream` shows the
            use."""),
    /** An account is removed or loses JetStream. */
    ACCOUNT("", EnumSet.noneOf(How.class), AffectedServers.ALL, """
            Nobody reaches the streams of {} any more: the account is gone or renamed, or has no JetStream. They
            stay on the disks, and are there again when the account is as it was.""", """
            Keep the account. For another name, add the new account beside it, save the streams with `stretchc
            backup --out DIR`, and restore them in the new account with `nats stream restore`. Remove the old
            account when `nats stream rm` has deleted its streams.""");

    /** The servers on which the change puts streams at risk. */
    enum AffectedServers {
        /** Every changed server, if the cluster has any stream. */
        ALL,
        /** The servers that host a replica. */
        WITH_REPLICAS,
        /** The servers that host a stream with fewer than three peers. */
        NEEDED_FOR_QUORUM,
        /** The servers that store more than their new limit. */
        OVER_LIMIT
    }

    private final List<String> settings;
    private final Set<How> how;
    final AffectedServers affectedServers;
    private final String effect;
    private final String remedy;

    /**
     * Creates a constant.
     *
     * @param settings the kinds of settings whose change indicates it, joined by commas; empty if no setting does
     * @param effect what happens, with braces for the servers or accounts
     * @param remedy how to make the change without losing a stream
     */
    DestructiveChange(String settings, Set<How> how, AffectedServers affectedServers, String effect, String remedy) {
        this.settings = List.of(settings.split(", ", -1));
        this.how = how;
        this.affectedServers = affectedServers;
        this.effect = Messages.joinLines(effect);
        this.remedy = Messages.joinLines(remedy);
    }

    boolean appliesTo(ServerChange server) {
        return server.settings().stream()
                .anyMatch(s -> settings.contains(s.change().kind())
                        && how.contains(s.change().how()));
    }

    /** Describes the risk for the streams of these servers or accounts. */
    String describeEffect(List<String> affected) {
        return effect.replace("{}", Messages.quoteAll(affected));
    }

    String remedy() {
        return remedy;
    }
}
