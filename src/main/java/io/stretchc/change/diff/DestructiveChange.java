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
    GATEWAY(
            "gateway, gateway.gateways.*",
            EnumSet.of(How.ADDED),
            AffectedServers.ALL,
            "nats-server may delete all streams of one cluster.",
            """
            New gateways connect {} to another cluster. If both clusters already run, their meta groups merge, and
            the streams that the new meta leader does not know are deleted.""",
            """
            Connect the clusters as leaf nodes instead, each with its own JetStream domain. To use gateways, back up
            the streams of all clusters with `stretchc backup`, delete them with `nats stream
            rm`, connect the clusters, and run `stretchc restore-stream`. If the other cluster has never run, no
            data is at risk: do a manual rolling restart with the compiled configurations, and start the other
            cluster afterwards."""),

    /** A cluster that the topology adds to a super-cluster already runs, outside its meta group. */
    RUNNING_CLUSTER(
            "",
            EnumSet.noneOf(How.class),
            AffectedServers.ALL,
            "nats-server may delete all streams of one cluster.",
            """
            New gateways connect the super-cluster to {}, which already started outside its meta group. When meta
            groups merge, the streams that the new meta leader does not know are deleted.""",
            """
            A cluster must join empty. Back up its streams with `stretchc backup`, stop its servers, move their
            store directories away, and create the plan again. Then run `stretchc restore-stream`."""),

    /** A standalone server joins a cluster. */
    INTO_A_CLUSTER(
            "cluster",
            EnumSet.of(How.ADDED),
            AffectedServers.ALL,
            "nats-server would delete all streams on {}.",
            """
            A standalone server joins a cluster. The new meta group does not know its streams, so they are deleted
            half a minute after the start.""",
            """
            Back up the streams with `stretchc backup`, using the deployed topology. Then stop
            the server, start all servers with their compiled configurations, and run `stretchc restore-stream`."""),

    /** A clustered server becomes standalone. */
    OUT_OF_A_CLUSTER(
            "cluster",
            EnumSet.of(How.REMOVED),
            AffectedServers.ALL,
            "All streams on {} would become unavailable.",
            """
            A clustered server becomes standalone. It does not serve the streams of the cluster, although its
            replicas stay on disk.""",
            """
            Back up the streams with `stretchc backup`, using the deployed topology. Then stop
            all servers, start this one with its compiled configuration and an empty `store_dir`, and run `stretchc
            restore-stream`."""),

    /** JetStream is switched off on a server. */
    JETSTREAM(
            "jetstream",
            EnumSet.of(How.REMOVED),
            AffectedServers.WITH_REPLICAS,
            "Streams would lose their replicas on {}.",
            """
            JetStream is disabled there. The replicas stay on disk, but no stream can use them.""",
            """
            Apply two separate changes: remove the servers from the topology, which moves their replicas, and then
            add them again without JetStream."""),

    /** A server gets another store directory. */
    STORE_DIR(
            "jetstream.store_dir",
            EnumSet.allOf(How.class),
            AffectedServers.NEEDED_FOR_QUORUM,
            "Changing `store_dir` on {} empties every stream there that has only one replica.",
            """
            This includes streams that the topology does not declare. They come back empty and accept writes, so
            clients see no error. Replicated streams catch up from their peers.""",
            """
            To keep the messages of a single-replica stream, scale it to three replicas in a separate, earlier change.
            Alternatively, change one server at a time manually:
            stop it, move the directory, and start it with its compiled configuration."""),

    /** The storage limit of a server falls below its usage. */
    LIMIT(
            "jetstream.max_file_store, jetstream.max_memory_store",
            EnumSet.of(How.ADDED, How.LOWERED),
            AffectedServers.OVER_LIMIT,
            "Streams on {} may lose their leader.",
            """
            Storage usage there exceeds the new `max_file_store` or `max_memory_store`. A server above its limit
            does not vote in elections until the limit is raised.""",
            """
            Keep the limit above the usage, or delete messages first. `nats server report jetstream` shows the
            usage."""),

    /** An account is removed or loses JetStream. */
    ACCOUNT(
            "",
            EnumSet.noneOf(How.class),
            AffectedServers.ALL,
            "All streams of {} would become unavailable.",
            """
            The account is removed, is renamed, or loses JetStream. Its streams stay on disk, and are available
            again if you revert the change.""",
            """
            Keep the account. To rename it, add the new account, back up the streams with `stretchc backup`,
            and restore them into the new account with `nats stream restore`. Then delete the old
            streams with `nats stream rm`, and remove the old account.""");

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
    private final String impact;
    private final String cause;
    private final String remedy;

    /**
     * Creates a constant.
     *
     * @param settings the kinds of settings whose change indicates it, joined by commas; empty if no setting does
     * @param impact the harm, in one sentence; here and in the cause, braces stand for the servers or accounts
     * @param remedy how to make the change without losing a stream
     */
    DestructiveChange(
            String settings,
            Set<How> how,
            AffectedServers affectedServers,
            String impact,
            String cause,
            String remedy) {
        this.settings = List.of(settings.split(", ", -1));
        this.how = how;
        this.affectedServers = affectedServers;
        this.impact = impact;
        this.cause = Messages.joinLines(cause);
        this.remedy = Messages.joinLines(remedy);
    }

    boolean appliesTo(ServerChange server) {
        return server.settings().stream()
                .anyMatch(s -> settings.contains(s.change().kind())
                        && how.contains(s.change().how()));
    }

    /** Describes the harm to the streams of these servers or accounts. */
    String describeImpact(List<String> affected) {
        return impact.replace("{}", name(affected));
    }

    String describeCause(List<String> affected) {
        return cause.replace("{}", name(affected));
    }

    private String name(List<String> affected) {
        return Messages.quoteAfterNoun(this == ACCOUNT ? "account" : "server", affected);
    }

    /** Returns the keys of a topology whose change leads to this one. */
    Set<String> causingKeys() {
        return switch (this) {
            case GATEWAY -> Set.of("gateway");
            case RUNNING_CLUSTER -> Set.of("cluster", "sites");
            case INTO_A_CLUSTER, OUT_OF_A_CLUSTER -> Set.of("servers", "sites");
            case JETSTREAM -> Set.of("jetstream");
            case STORE_DIR -> Set.of("store_dir");
            case LIMIT -> Set.of("limits");
            case ACCOUNT -> Set.of("accounts", "jetstream");
        };
    }

    String remedy() {
        return remedy;
    }
}
