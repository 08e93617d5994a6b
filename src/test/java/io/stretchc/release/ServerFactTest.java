package io.stretchc.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ServerFactTest {
    private static final Pattern VERSION = Pattern.compile("2\\.\\d+\\.\\d+");

    /** For each change of a fact, the last version before it and the first version after it. */
    private static final String CHANGES = """
        SUPPORTED                    2.8.99  | 2.9.0
        EMPTY_VOTES_NEED_ALL_MEMBERS 2.11.99 | 2.12.0
        UNKNOWN_VOTES_IGNORED        2.12.13 | 2.12.14 -- 2.13.99 | 2.14.0 -- 2.14.3 | 2.14.4
        META_RESCUE                  2.14.99 | 2.15.0
        GATEWAY_NAMES_COUNT_ONCE     2.12.9  | 2.12.10 -- 2.13.99 | 2.14.0 -- 2.14.1 | 2.14.2
        REMOVED_NAMES_EXPIRE         2.10.27 | 2.10.28 -- 2.10.99 | 2.11.0 -- 2.11.1 | 2.11.2
        START_CAN_BLOCK_RAFT_MESSAGES 2.10.22 | 2.10.23 -- 2.10.99 | 2.11.0
        LAME_DUCK_MODE_KEEPS_PURGES  2.11.10 | 2.11.11 -- 2.11.99 | 2.12.0 -- 2.12.1 | 2.12.2 -- 2.14.5 | 2.14.6
        CONSUMERS_CAN_BE_RESET       2.13.99 | 2.14.0
        UPDATES_NEED_QUORUM          2.14.99 | 2.15.0
        MISSING_REPLICAS_REFILLED    2.14.99 | 2.15.0
        FAILED_REMAP_CHANGES_NOTHING 2.9.21  | 2.9.22
        REMOVED_SERVER_ALWAYS_DROPPED 2.14.99 | 2.15.0
        LAST_REPLICA_TAKES_OVER      2.8.99  | 2.9.0 -- 2.9.99 | 2.10.0 -- 2.12.7 | 2.12.8
        SINGLE_REPLICA_MOVES_RELIABLY 2.11.16 | 2.11.17 -- 2.11.99 | 2.12.0 -- 2.12.14 | 2.12.15 -- 2.13.99 | 2.14.0 -- 2.14.10 | 2.14.11
        STREAM_PEER_REMOVED_BY_ID    2.12.5  | 2.12.6
        RESTORED_SOURCES_TAKEN_AGAIN 2.14.99 | 2.15.0
        ARCHIVES_BY_MESSAGE          2.14.99 | 2.15.0
        CONSUMERS_LIMITED            2.14.99 | 2.15.0
        RETENTION_CHANGES            2.10.13 | 2.10.14
        MIRRORS_PROMOTED             2.11.99 | 2.12.0
        SOURCES_IDENTIFIED_BY_FILTER 2.9.99  | 2.10.0
        SOURCES_START_AT_LAST_MESSAGE 2.10.15 | 2.10.16
        FILTER_UPDATE_SKIPS_FOLLOWERS 2.10.15 | 2.10.16 -- 2.11.11 | 2.11.12 -- 2.11.99 | 2.12.0 -- 2.12.3 | 2.12.4
        FILTERS_INDEPENDENT_OF_SUBJECTS 2.9.99 | 2.10.0
        CONSUMER_LIMIT_CHANGES       2.12.4  | 2.12.5
        FLOW_CONTROL_HEARTBEAT_VARIES 2.14.10 | 2.14.11 -- 2.14.99 | 2.15.0 -- 2.15.3 | 2.15.4
        CONSUMER_FILTERS_OVERLAP     2.12.4  | 2.12.5
        UNSET_CONSUMER_LIMITS_IGNORED 2.12.11 | 2.12.12 -- 2.13.99 | 2.14.0 -- 2.14.2 | 2.14.3
        REPUBLISH_CHANGES            2.9.99  | 2.10.0
        UNKNOWN_FIELDS_REFUSED       2.11.99 | 2.12.0
        API_LEVEL_1                  2.10.99 | 2.11.0
        API_LEVEL_2                  2.11.99 | 2.12.0
        API_LEVEL_3                  2.12.4  | 2.12.5
        API_LEVEL_4                  2.13.99 | 2.14.0
        API_LEVEL_5                  2.14.99 | 2.15.0
        NEXT_MINOR_ROLLED_BACK       2.10.26 | 2.10.27 -- 2.10.99 | 2.11.0 -- 2.11.16 | 2.11.17 -- 2.11.99 | 2.12.0 -- 2.12.7 | 2.12.8 -- 2.12.99 | 2.13.0 -- 2.14.10 | 2.14.11 -- 2.14.99 | 2.15.0
        NEXT_MINOR_INDEX_READ        2.13.99 | 2.14.0 -- 2.14.99 | 2.15.0
        SOURCE_SNAPSHOTS_UNDERSTOOD  2.14.99 | 2.15.0
        SCHEDULES_REPEAT             2.13.99 | 2.14.0
        DELETED_RANGES_REPLICATED    2.14.99 | 2.15.0
        DELETED_RANGES_UNDERSTOOD    2.13.99 | 2.14.0
        COPYING_SURVIVES_GROWTH      2.8.99  | 2.9.0 -- 2.10.14 | 2.10.15 -- 2.15.2 | 2.15.3
        COPYING_SURVIVES_SHRINKING   2.8.99  | 2.9.0 -- 2.10.14 | 2.10.15 -- 2.14.99 | 2.15.0
        SCALE_UP_KEEPS_LEADER        2.14.7  | 2.14.8 -- 2.14.99 | 2.15.0 -- 2.15.0 | 2.15.1
        SCALE_UP_PEERS_OBSERVE       2.11.99 | 2.12.0
        GROUP_CHANGES_DESIRED        2.14.99 | 2.15.0
        WRITE_ERRORS_STOP_REPLICAS   2.13.99 | 2.14.0
        DESIRED_GROUPS_RESPECTED     2.14.6  | 2.14.7
        NEW_CONSUMERS_BLOCK_MOVES    2.8.99  | 2.9.0 -- 2.14.99 | 2.15.0
        DELETED_CONSUMERS_RETURN     2.8.99  | 2.9.0 -- 2.14.99 | 2.15.0
        SINGLE_REPLICA_RENAMES_GROUP 2.12.14 | 2.12.15
        REPLAY_KEEPS_NEW_REPLICAS    2.14.99 | 2.15.0
        REJECTED_MOVE_ALTERS_PLACEMENT 2.8.99 | 2.9.0 -- 2.10.99 | 2.11.0
        STEP_DOWN_NAMES_SUCCESSOR    2.10.99 | 2.11.0
        CONFIG_DIGEST                2.10.99 | 2.11.0
        RAFT_GROUPS_REPORTED         2.10.25 | 2.10.26
        RELOAD_BY_REQUEST            2.9.99  | 2.10.0
        STREAM_IMPORTS_SURVIVE_RELOAD 2.9.16 | 2.9.17
        HEALTH_CHECK_BY_ACCOUNT      2.10.26 | 2.10.27
        HEALTH_CHECK_STARTS_NO_STREAM 2.10.24 | 2.10.25
        HEALTH_CHECK_CHANGES_NOTHING 2.11.16 | 2.11.17
        STREAMS_SURVIVE_EXPIRY       2.11.16 | 2.11.17
        LEAF_NODES_LOG_IN            2.11.99 | 2.12.0
        LEAF_REMOTE_NKEY             2.10.7  | 2.10.8
        NO_AUTH_USER_NKEY            2.10.7  | 2.10.8
        MAPPINGS_PER_CLUSTER         2.9.99  | 2.10.0
        SYNC_INTERVAL                2.9.99  | 2.10.0
        HANDSHAKE_FIRST              2.9.99  | 2.10.0
        CERTIFICATE_LIST             2.10.7  | 2.10.8
        NO_CONNECTIONS_BELOW_ONE     2.12.4  | 2.12.5
        EXCLUDING_TAGS               2.11.99 | 2.12.0
        WILDCARD_SUBSCRIPTIONS_COVERED 2.14.10 | 2.14.11 -- 2.14.99 | 2.15.0 -- 2.15.3 | 2.15.4
        PARTITION_OF_WHOLE_SUBJECT 2.11.99 | 2.12.0
        DUPLICATE_REMOTES_REFUSED 2.13.99 | 2.14.0
        RESERVED_DOMAINS 2.14.9 | 2.14.10 -- 2.14.99 | 2.15.0 -- 2.15.2 | 2.15.3
        RESERVED_DESTINATIONS 2.14.9 | 2.14.10 -- 2.14.99 | 2.15.0 -- 2.15.2 | 2.15.3
        MESSAGE_TTL_CAN_BE_ENABLED 2.11.1 | 2.11.2
        COPIED_ROLLUPS_ACCEPTED 2.13.99 | 2.14.0
        MIRRORS_SHARE_WORK_QUEUES 2.13.99 | 2.14.0
        COPIED_WORK_LEAVES_ALL_REPLICAS 2.10.99 | 2.11.0
        JETSTREAM_LIMITS_REPORTED    2.10.99 | 2.11.0
        DERIVED_LIMIT_INCLUDES_USAGE 2.14.5  | 2.14.6
        HA_ASSETS_LIMIT_ONLY_REQUESTS 2.15.0 | 2.15.1
        CLUSTER_MIGRATE_HAS_A_TYPE 2.10.99 | 2.11.0
        RENAMED_STREAM_CYCLES_REFUSED 2.10.16 | 2.10.17
        STREAM_SETTINGS_OF_2_10      2.9.99  | 2.10.0
        SERVER_SUBJECTS_NEED_NO_ACK  2.10.16 | 2.10.17
        LEADING_WILDCARDS_NEED_NO_ACK 2.10.27 | 2.10.28 -- 2.10.99 | 2.11.0 -- 2.11.1 | 2.11.2
        STREAM_TRANSFORMS_VALIDATED  2.10.99 | 2.11.0
        LEFT_AND_RIGHT_EVALUATED     2.10.15 | 2.10.16
        SCHEDULES_NEED_DISCARD_OLD   2.12.9 | 2.12.10 -- 2.13.99 | 2.14.0 -- 2.14.1 | 2.14.2
        PRIORITIES_NEED_PULL         2.11.6 | 2.11.7
        PRIORITY_SETTINGS_NEED_POLICY 2.11.99 | 2.12.0
        NEGATIVE_WAITS_REFUSED       2.11.99 | 2.12.0
        DELAY_FOR_EVERY_DELIVERY     2.10.22 | 2.10.23
        STREAMS_LOAD_BEYOND_QUOTAS   2.12.4 | 2.12.5
        CONSUMERS_LOAD_BEYOND_LIMIT  2.12.7 | 2.12.8
        LOAD_ERRORS_REPORTED         2.12.8 | 2.12.9 -- 2.13.99 | 2.14.0 -- 2.14.0 | 2.14.1
        """;

    @Test
    void everyFactChangesOnlyAtItsListedVersions() {
        List<ServerVersion> versions = Stream.iterate(0, minor -> minor + 1)
                .limit(20)
                .flatMap(minor -> Stream.iterate(0, patch -> patch + 1)
                        .limit(100)
                        .map(patch -> new ServerVersion(2, minor, patch)))
                .toList();
        var table = new StringBuilder();
        for (ServerFact fact : ServerFact.values()) {
            var changes = new ArrayList<String>();
            assertThat(fact.isTrueFor(versions.get(0))).as("%s of 2.0.0", fact).isFalse();
            for (int i = 1; i < versions.size(); i++) {
                if (fact.isTrueFor(versions.get(i - 1)) != fact.isTrueFor(versions.get(i))) {
                    changes.add(versions.get(i - 1) + " | " + versions.get(i));
                }
            }
            table.append(fact + " " + String.join(" -- ", changes) + "\n");
        }

        assertThat(table.toString()).isEqualTo(CHANGES.replaceAll(" +", " "));
    }

    /** A future version must behave like the known version that it is treated as. */
    @ParameterizedTest
    @EnumSource
    void futureVersionHasTheFactsOfTheNewestKnownBeforeIt(ServerFact fact) {
        for (ServerVersion newest : KnownVersions.newestOfEachMinor()) {
            for (int patch = newest.patch() + 1; patch < newest.patch() + 50; patch++) {
                var later = new ServerVersion(newest.major(), newest.minor(), patch);
                assertThat(fact.isTrueFor(later)).as("%s of %s", fact, later).isEqualTo(fact.isTrueFor(newest));
            }
        }
        for (String later : List.of("2.16.0", "2.17.3", "2.30.0", "3.0.0")) {
            assertThat(fact.isTrueFor(ServerVersion.parse(later).orElseThrow()))
                    .as("%s of %s", fact, later)
                    .isEqualTo(fact.isTrueFor(KnownVersions.newest()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void evidenceNamesPublishedVersionsAndOneWhereTheFactIsTrue(ServerFact fact) {
        List<ServerVersion> named = VERSION.matcher(fact.evidence())
                .results()
                .map(MatchResult::group)
                .map(v -> ServerVersion.parse(v).orElseThrow())
                .toList();

        assertThat(named).anyMatch(fact::isTrueFor).noneMatch(KnownVersions::wasSkipped);
    }

    @ParameterizedTest
    @EnumSource
    void testsNamedByAFactExist(ServerFact fact) {
        assertThat(fact.tests()).allMatch(t -> Files.exists(Path.of("src/test/java/io/stretchc/real", t + ".java")));
    }

    @Test
    void rangesOfAFactAreOrderedAndDisjoint() {
        assertThat(Arrays.stream(ServerFact.values()).map(ServerFact::ranges)).allSatisfy(ranges -> {
            for (int i = 1; i < ranges.size(); i++) {
                assertThat(ranges.get(i - 1).before()).isLessThan(ranges.get(i).from());
            }
        });
    }
}
