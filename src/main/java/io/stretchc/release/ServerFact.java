package io.stretchc.release;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.template.PackagedText;
import java.util.List;
import java.util.stream.Stream;

/**
 * The behaviours in which nats-server versions differ. Code outside this package asks for a fact instead of comparing
 * versions. Each constant has an entry in {@code facts.txt} with its versions, its statement, the evidence, and the
 * tests on real servers that rely on it.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists are copies that cannot be changed
public enum ServerFact {
    /** The behaviour of servers after the loss of a site is known. */
    SUPPORTED,

    // Elections
    /** The vote of a server with an empty log counts only when as many servers vote as the group has members. */
    EMPTY_VOTES_NEED_ALL_MEMBERS,
    /** The vote of a server that the group does not know is ignored. */
    UNKNOWN_VOTES_IGNORED,
    /** META.RESCUE lowers the quorum of the meta group, for 5 minutes at most. */
    META_RESCUE,
    /** A new server expects one peer for the host name of a gateway, not one for each of its IP addresses. */
    GATEWAY_NAMES_COUNT_ONCE,

    // Members
    /** The name of a removed server is admitted again 5 minutes after the removal. */
    REMOVED_NAMES_EXPIRE,
    /** A process can start in a state in which it sends no Raft messages. */
    START_CAN_BLOCK_RAFT_MESSAGES,
    /** A server that shuts JetStream down in lame duck mode applies its pending purges after the restart. */
    LAME_DUCK_MODE_KEEPS_PURGES,

    // Mirrored clusters

    /** A consumer can be reset to a sequence without losing its configuration, which a promotion of its mirror needs. */
    CONSUMERS_CAN_BE_RESET,

    // Streams
    /** An update of a stream without a quorum is not answered. */
    UPDATES_NEED_QUORUM,
    /** A server that joins takes a missing replica of a stream only if it has the tags of the stream. */
    MISSING_REPLICAS_REFILLED,
    /** STREAM.PEER.REMOVE that finds no other server (503/10075) leaves the replicas as they are. */
    FAILED_REMAP_CHANGES_NOTHING,
    /** SERVER.REMOVE drops the server from every stream, even if no other can take its place. */
    REMOVED_SERVER_ALWAYS_DROPPED,
    /** A stream without a leader accepts writes once it is scaled to one replica. */
    LAST_REPLICA_TAKES_OVER,
    /** A stream with one replica finishes a move, and its consumers keep their positions. */
    SINGLE_REPLICA_MOVES_RELIABLY,
    /** STREAM.PEER.REMOVE takes a peer id. */
    STREAM_PEER_REMOVED_BY_ID,
    /** A stream takes all messages of its source once more when the source is restored. */
    RESTORED_SOURCES_TAKEN_AGAIN,
    /** The archive of a stream holds messages instead of the files of its store, and streams in memory have one too. */
    ARCHIVES_BY_MESSAGE,
    /** A stream takes 1,000 consumers unless it or its servers set another limit. */
    CONSUMERS_LIMITED,
    /** The retention of a stream can change from limits to interest, and back. */
    RETENTION_CHANGES,
    /** A mirror becomes an ordinary stream when an update leaves out its origin. */
    MIRRORS_PROMOTED,
    /** A source whose filter changes is a new source, with a position of its own. */
    SOURCES_IDENTIFIED_BY_FILTER,
    /** A new source can start at the time of its stream's last message, instead of where it declares. */
    SOURCES_START_AT_LAST_MESSAGE,
    /** After an update of a consumer's filter, its followers match no new message until they restart. */
    FILTER_UPDATE_SKIPS_FOLLOWERS,
    /** The filter of a consumer can have subjects that its stream does not take. */
    FILTERS_INDEPENDENT_OF_SUBJECTS,
    /** The max_consumers of a stream can change. */
    CONSUMER_LIMIT_CHANGES,
    /** A consumer with ack_policy flow_control may have a heartbeat of up to a minute. */
    FLOW_CONTROL_HEARTBEAT_VARIES,
    /** The filters of a consumer may overlap, unless one covers another. */
    CONSUMER_FILTERS_OVERLAP,
    /** An update of consumer_limits does not compare consumers with a limit that is not set. */
    UNSET_CONSUMER_LIMITS_IGNORED,
    /** The republish of a stream can change. */
    REPUBLISH_CHANGES,
    /** A request to JetStream with an unknown field is refused. */
    UNKNOWN_FIELDS_REFUSED,

    // Levels of the JetStream API
    API_LEVEL_1,
    API_LEVEL_2,
    API_LEVEL_3,
    API_LEVEL_4,
    API_LEVEL_5,

    // Mixed versions
    /** A server takes over the store of the next minor version, and runs beside it. */
    NEXT_MINOR_ROLLED_BACK,
    /** A server reads the index of a stream that the next minor version has written, and need not rebuild it. */
    NEXT_MINOR_INDEX_READ,
    /** A server accepts a Raft snapshot of a stream that includes the positions of its sources. */
    SOURCE_SNAPSHOTS_UNDERSTOOD,
    /** A message schedule can repeat. */
    SCHEDULES_REPEAT,
    /** A server replicates ranges of deleted messages as one entry. */
    DELETED_RANGES_REPLICATED,
    /** A server understands the entry for a range of deleted messages. */
    DELETED_RANGES_UNDERSTOOD,
    /** A mirror, or a stream with sources, goes on copying when it gets its second replica. */
    COPYING_SURVIVES_GROWTH,
    /** A stream with sources copies every message although it is scaled to one replica meanwhile. */
    COPYING_SURVIVES_SHRINKING,
    /** The only replica of a stream or consumer leads after a scale-up, however many empty peers it gets at once. */
    SCALE_UP_KEEPS_LEADER,
    /** The new peers of a stream that is scaled up do not campaign until they have heard from a leader. */
    SCALE_UP_PEERS_OBSERVE,
    /** A change of the replicas of a stream is first noted as desired, and then applied step by step. */
    GROUP_CHANGES_DESIRED,
    /** A replica stops at an entry that it cannot write, and HEALTHZ has the error. */
    WRITE_ERRORS_STOP_REPLICAS,
    /** A server that leads a stream leaves a change to the servers that apply it step by step. */
    DESIRED_GROUPS_RESPECTED,
    /** A consumer that is created during the move of its stream can keep that move from ending. */
    NEW_CONSUMERS_BLOCK_MOVES,
    /** A deleted consumer can come back if its stream is moved or scaled at the same time. */
    DELETED_CONSUMERS_RETURN,
    /** A stream or consumer that is scaled down to one replica gets a Raft group whose name says so. */
    SINGLE_REPLICA_RENAMES_GROUP,
    /** A server that crashes before its next snapshot of the meta group keeps the replicas that have moved to it. */
    REPLAY_KEEPS_NEW_REPLICAS,
    /** A rejected request to move a replica adds its tags to the placement of the stream. */
    REJECTED_MOVE_ALTERS_PLACEMENT,

    // Requests to servers
    /** A request for a leader to step down can name its successor. */
    STEP_DOWN_NAMES_SUCCESSOR,
    /** The server reports a digest of its running configuration. */
    CONFIG_DIGEST,
    /** A server answers RAFTZ in the system account. */
    RAFT_GROUPS_REPORTED,
    /** A request in the system account makes a server reload its configuration. */
    RELOAD_BY_REQUEST,
    /** After a reload, new subscriptions still get imported messages from other servers. */
    STREAM_IMPORTS_SURVIVE_RELOAD,
    /** HEALTHZ can check one account, and lists every stream that fails. */
    HEALTH_CHECK_BY_ACCOUNT,
    /** HEALTHZ can check one stream, and only reports it if the server does not run it. */
    HEALTH_CHECK_STARTS_NO_STREAM,
    /** HEALTHZ only reports. Before, it restarts or resets the streams and consumers that it finds inconsistent. */
    HEALTH_CHECK_CHANGES_NOTHING,
    /** The streams of an expired account work again when it is renewed. Before, their servers must restart. */
    STREAMS_SURVIVE_EXPIRY,

    // Configuration
    /** A server whose accounts have users refuses leaf nodes without credentials. */
    LEAF_NODES_LOG_IN,
    /** The remote of a leaf node can log in with an nkey. */
    LEAF_REMOTE_NKEY,
    /** no_auth_user can be the nkey of a user. */
    NO_AUTH_USER_NKEY,
    /** A mapping can leave tokens out, and the weights of each cluster are added up by themselves. */
    MAPPINGS_PER_CLUSTER,
    /** sync_interval can be set, and its default is 2 minutes instead of 1. */
    SYNC_INTERVAL,
    /** A listener can begin with the TLS handshake. */
    HANDSHAKE_FIRST,
    /** A TLS block can have a list of certificates. */
    CERTIFICATE_LIST,
    /** With a max_connections of 0 or less, a server rejects every client. */
    NO_CONNECTIONS_BELOW_ONE,
    /** A placement can exclude servers by a tag that begins with an exclamation mark. */
    EXCLUDING_TAGS,
    /** A subscription with wildcards is refused unless the allow list covers all of it. */
    WILDCARD_SUBSCRIPTIONS_COVERED,
    /** The mapping function partition needs no wildcard numbers. */
    PARTITION_OF_WHOLE_SUBJECT,
    /** A server does not start with two leaf remotes that have the same URLs, account and credentials. */
    DUPLICATE_REMOTES_REFUSED,
    /** A server does not start with a JetStream domain that is also a token of its own subjects. */
    RESERVED_DOMAINS,
    /** Consumers and republishing streams cannot send to the subjects of JetStream itself, or to reply prefixes. */
    RESERVED_DESTINATIONS,
    /** An update can enable allow_msg_ttl. */
    MESSAGE_TTL_CAN_BE_ENABLED,
    /** A mirror or a stream with sources accepts the rollups of its origin without allow_rollup_hdrs. */
    COPIED_ROLLUPS_ACCEPTED,
    /** The consumer of a mirror does not exclude the other consumers of a work queue. */
    MIRRORS_SHARE_WORK_QUEUES,
    /** A message that a mirror or source takes from a work queue is removed from all replicas, not only the leader's. */
    COPIED_WORK_LEAVES_ALL_REPLICAS,
    /** JSZ has the limits of the block jetstream.limits. */
    JETSTREAM_LIMITS_REPORTED,
    /** A server without max_file_store counts its own streams as free space when it derives that limit. */
    DERIVED_LIMIT_INCLUDES_USAGE,
    /** max_ha_assets limits only requests, and neither the start of a server nor the replacement of a removed peer. */
    HA_ASSETS_LIMIT_ONLY_REQUESTS,
    /** A server checks the value of jetstream_cluster_migrate. */
    CLUSTER_MIGRATE_HAS_A_TYPE,
    /** A server does not start with a cycle of stream imports that rename their subjects. */
    RENAMED_STREAM_CYCLES_REFUSED,
    /** Streams have compression, first_seq, subject_transform and metadata. */
    STREAM_SETTINGS_OF_2_10,

    // What a server loads at its start
    /** A stream on {@code >} or on subjects below {@code $JS} or {@code $SYS} needs {@code no_ack}, also to be loaded. */
    SERVER_SUBJECTS_NEED_NO_ACK,
    /** A stream on a subject that starts with {@code *} or {@code $NRG} needs {@code no_ack}, also to be loaded. */
    LEADING_WILDCARDS_NEED_NO_ACK,
    /** The transforms of a stream may use only the functions that a mapping may use. */
    STREAM_TRANSFORMS_VALIDATED,
    /** The functions {@code left} and {@code right} work where a server does not check their names. */
    LEFT_AND_RIGHT_EVALUATED,
    /** A stream with {@code allow_msg_schedules} cannot have {@code discard: new}. */
    SCHEDULES_NEED_DISCARD_OLD,
    /** A push consumer cannot have a {@code priority_policy}. */
    PRIORITIES_NEED_PULL,
    /** A consumer with {@code priority_groups} or {@code priority_timeout} needs a {@code priority_policy}. */
    PRIORITY_SETTINGS_NEED_POLICY,
    /** A consumer cannot have a negative {@code ack_wait} or {@code backoff}. */
    NEGATIVE_WAITS_REFUSED,
    /** {@code backoff} may have as many delays as {@code max_deliver} allows deliveries, instead of one less. */
    DELAY_FOR_EVERY_DELIVERY,
    /** A server loads a stream whose {@code max_bytes} or {@code max_consumers} exceeds what is left of the limits of its account. */
    STREAMS_LOAD_BEYOND_QUOTAS,
    /** A server loads more consumers of a stream than {@code max_consumers} allows. */
    CONSUMERS_LOAD_BEYOND_LIMIT,
    /** HEALTHZ has the error with which a server has failed to load a stream or consumer. */
    LOAD_ERRORS_REPORTED;

    private final String statement;
    private final String evidence;
    private final List<String> tests;
    private final List<VersionRange> ranges;

    /**
     * Parses the entry that starts with the constant's name. Its lines are "NAME: ranges", the statement, any number of
     * lines of evidence, and optionally "Tests: names".
     */
    ServerFact() {
        String entry = Table.TEXT.substring(Table.TEXT.indexOf("\n" + name() + ": ") + 1);
        List<String> lines = entry.split("\n\n", 2)[0].lines().toList();
        tests = lines.stream()
                .filter(l -> l.startsWith(Table.TESTS))
                .flatMap(l -> Stream.of(l.substring(Table.TESTS.length()).split(", ", -1)))
                .toList();
        statement = lines.get(1);
        evidence = String.join(" ", lines.subList(2, lines.size() - (tests.isEmpty() ? 0 : 1)));
        ranges = Stream.of(lines.get(0).substring(name().length() + 2).split(", ", -1))
                .map(VersionRange::parse)
                .toList();
    }

    /** Holds the constants, because an enum's constructor cannot read the enum's own static fields. */
    private static final class Table {
        static final String TEXT = PackagedText.read("release/facts.txt");
        static final String TESTS = "Tests: ";
    }

    public boolean isTrueFor(ServerVersion version) {
        return ranges.stream().anyMatch(r -> r.contains(version));
    }

    /** Returns the first version for which the fact is true. */
    public ServerVersion since() {
        return ranges.get(0).from();
    }

    /** Returns the fact as a sentence without a full stop. */
    public String statement() {
        return statement;
    }

    /** Returns what was measured or read in the source code, and on which versions. */
    public String evidence() {
        return evidence;
    }

    /** Returns the names of the tests on real servers that rely on the fact, if any. */
    public List<String> tests() {
        return tests;
    }

    /** Returns the versions for which the fact is true, in ascending order. */
    public List<VersionRange> ranges() {
        return ranges;
    }
}
