package io.stretchc.change.diff;

import io.stretchc.cluster.status.StreamMigration;
import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ChangeEffects;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which streams a destructive change hits, and the way out. A constant applies only while the table lists its row as
 * destructive.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists and sets are never changed
public enum DestructiveChange {
    /** New gateways connect the cluster to another one. */
    GATEWAY(
            new Row("gateway[to_running_cluster]", How.ADDED),
            "gateway, gateway.gateways.*",
            EnumSet.of(How.ADDED),
            AffectedServers.ALL,
            "nats-server may delete all streams of one cluster.",
            """
            New gateways connect {} to another cluster. If both clusters already run, their meta groups merge, and
            the streams that the new meta leader does not know are deleted.""",
            StreamMigration.withPrecautions("""
            The other cluster must join empty. If it has run before, back up its streams with `stretchc backup`, stop
            its servers, and move their store directories away. Restart the servers of this cluster manually, one at a
            time, with their compiled configurations. Then start those of the other cluster one at a time, and run
            `stretchc restore-stream`.""")),

    /** A cluster that the topology adds to a super-cluster already runs, outside its meta group. */
    RUNNING_CLUSTER(
            new Row("gateway[to_running_cluster]", How.ADDED),
            "",
            EnumSet.noneOf(How.class),
            AffectedServers.ALL,
            "nats-server may delete all streams of one cluster.",
            """
            New gateways connect the super-cluster to {}, which already started outside its meta group. When meta
            groups merge, the streams that the new meta leader does not know are deleted.""",
            StreamMigration.INTO_SUPER_CLUSTER),

    /** A cluster loses its gateways to clusters that another topology manages. */
    LEAVES_SUPER_CLUSTER(
            new Row("gateway[to_running_cluster]", How.REMOVED),
            "gateway",
            EnumSet.of(How.REMOVED),
            AffectedServers.CONNECTED_TO_OTHER_CLUSTERS,
            "The meta group would be split, and at least one cluster would lose its quorum.",
            """
            The gateways of {} are removed, but the servers of the other clusters stay peers of the same meta
            group.""",
            "Keep the gateways. To separate the clusters, " + StreamMigration.TO_NEW_CLUSTER),

    /** A standalone server joins a cluster. */
    INTO_A_CLUSTER(
            new Row("cluster", How.ADDED),
            "cluster",
            EnumSet.of(How.ADDED),
            AffectedServers.ALL,
            "nats-server would delete all streams on {}.",
            """
            A standalone server joins a cluster. The new meta group does not know its streams, so they are deleted
            half a minute after the start.""",
            StreamMigration.withPrecautions("""
            Back up the streams with `stretchc backup`, using the deployed topology. Then stop the server, start all
            servers with their compiled configurations and empty stores, and run `stretchc restore-stream`.""")),

    /** A clustered server becomes standalone. */
    OUT_OF_A_CLUSTER(
            new Row("cluster", How.REMOVED),
            "cluster",
            EnumSet.of(How.REMOVED),
            AffectedServers.ALL,
            "All streams on {} would become unavailable.",
            """
            A clustered server becomes standalone. It does not serve the streams of the cluster, although its
            replicas stay on disk.""",
            StreamMigration.withPrecautions("""
            Back up the streams with `stretchc backup`, using the deployed topology. Then stop all servers, start this
            one with its compiled configuration and an empty `store_dir`, and run `stretchc restore-stream --replicas 1`.""")),

    /** JetStream is switched off on a server. */
    JETSTREAM(
            new Row("jetstream", How.REMOVED),
            "jetstream",
            EnumSet.of(How.REMOVED),
            AffectedServers.WITH_REPLICAS,
            "Streams would lose their replicas on {}.",
            """
            JetStream is disabled there. The replicas stay on disk, but no stream can use them.""",
            """
            Give each of these servers a new name, and its own ports and `store_dir`, in the same change. The plan then moves
            the replicas away, and removes the old servers."""),

    /** A server gets another store directory. */
    STORE_DIR(
            new Row("jetstream.store_dir", How.CHANGED),
            "jetstream.store_dir",
            EnumSet.allOf(How.class),
            AffectedServers.NEEDED_FOR_QUORUM,
            "Changing `store_dir` on {} empties every stream there that has only one replica.",
            """
            This includes streams that the topology does not declare. They come back empty and accept writes, so
            clients see no error. Replicated streams catch up from their peers.""",
            """
            A plan copies the streams into new directories only in a cluster of three or more servers. Here, change one
            server at a time manually: stop it, move the directory, and start it with its compiled configuration."""),

    /** The storage limit of a server falls below its usage. */
    LIMIT(
            new Row("jetstream.max_file_store[exceeded]", How.LOWERED),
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
            new Row("accounts.*.jetstream", How.REMOVED),
            "",
            EnumSet.noneOf(How.class),
            AffectedServers.ALL,
            "All streams of {} would become unavailable.",
            """
            The account is removed, is renamed, or loses JetStream. Its streams stay on disk, and are available
            again if you revert the change.""",
            """
            Keep the account, or declare each of its streams in another one, with `renamed_from: ACCOUNT/STREAM`. Plain `plan`
            then moves them first."""),

    /** The first account is added beside the global one. */
    GLOBAL_ACCOUNT(
            new Row("accounts.*[beside_global]", How.ADDED),
            "",
            EnumSet.noneOf(How.class),
            AffectedServers.ALL,
            "All streams of {} would become unavailable.",
            """
            The global account has JetStream only beside the system account. A server stops serving its streams
            when it next starts. They stay on disk, and are available again if you revert the change.""",
            """
            Declare each of them in a named account, with `renamed_from: $G/STREAM`. Plain `plan` then moves them first."""),

    /** Any other change that is destructive in a cluster, such as a new name for the system account. */
    OTHER(
            null,
            "",
            EnumSet.noneOf(How.class),
            AffectedServers.ALL,
            "Streams would become unavailable if {} changed.",
            "After this change, nats-server no longer serves the streams that it has stored.",
            "Keep the old value. To change it, " + StreamMigration.TO_NEW_CLUSTER);

    /** A row of the table. */
    private record Row(String key, How how) {}

    /** The servers on which the change puts streams at risk. */
    enum AffectedServers {
        /** Every changed server, if the cluster has any stream. */
        ALL,
        /** The servers that host a replica. */
        WITH_REPLICAS,
        /** The servers that host a stream with fewer than three peers. */
        NEEDED_FOR_QUORUM,
        /** The servers that store more than their new limit. */
        OVER_LIMIT,
        /** Every changed server, if the meta group has servers that the topology does not manage. */
        CONNECTED_TO_OTHER_CLUSTERS
    }

    private final @Nullable Row row;
    private final List<String> settings;
    private final Set<How> how;
    final AffectedServers affectedServers;
    private final String impact;
    private final String cause;
    private final String remedy;

    /**
     * Creates a constant.
     *
     * @param row the row of the table that measures it; null if any destructive one may
     * @param settings the kinds of settings whose change indicates it, joined by commas; empty if no setting does
     * @param impact the harm, in one sentence; here and in the cause, braces stand for the servers or accounts
     * @param remedy how to make the change without losing a stream
     */
    DestructiveChange(
            @Nullable Row row,
            String settings,
            Set<How> how,
            AffectedServers affectedServers,
            String impact,
            String cause,
            String remedy) {
        this.row = row;
        this.settings = List.of(settings.split(", ", -1));
        this.how = how;
        this.affectedServers = affectedServers;
        this.impact = impact;
        this.cause = Messages.joinLines(cause);
        this.remedy = Messages.joinLines(remedy);
    }

    /** Returns whether the table lists this change as destructive. */
    boolean isMeasured(MeasuredEffects effects) {
        return row == null || effects.is(ChangeEffects.Effect.DESTRUCTIVE, row.key(), row.how());
    }

    /** Returns whether a constant besides {@link #OTHER} describes the change of a key. */
    static boolean describes(ChangedKey changed) {
        return Set.of("accounts", "accounts.*").contains(changed.key())
                || Arrays.stream(values())
                        .anyMatch(
                                change -> change.row != null && change.row.key().equals(changed.key()));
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
        if (this == OTHER) {
            return Messages.quoteAfterNoun("setting", affected);
        }
        return Messages.quoteAfterNoun(this == ACCOUNT || this == GLOBAL_ACCOUNT ? "account" : "server", affected);
    }

    /** Returns the keys of a topology whose change leads to this one. */
    Set<String> causingKeys() {
        return switch (this) {
            case GATEWAY, LEAVES_SUPER_CLUSTER -> Set.of("gateway");
            case RUNNING_CLUSTER -> Set.of("cluster", "sites");
            case INTO_A_CLUSTER, OUT_OF_A_CLUSTER -> Set.of("servers", "sites");
            case JETSTREAM -> Set.of("jetstream");
            case STORE_DIR -> Set.of("store_dir");
            case LIMIT -> Set.of("limits");
            case ACCOUNT, GLOBAL_ACCOUNT -> Set.of("accounts", "jetstream");
            case OTHER -> Set.of("extra", "accounts", "cluster");
        };
    }

    String remedy() {
        return remedy;
    }
}
