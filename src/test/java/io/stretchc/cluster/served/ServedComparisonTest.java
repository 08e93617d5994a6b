package io.stretchc.cluster.served;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.served.Removals.Coverage;
import io.stretchc.cluster.served.ServedStream.Consumer;
import io.stretchc.cluster.served.ServedStream.Contents;
import io.stretchc.cluster.served.ServedStream.Copies;
import io.stretchc.cluster.served.ServedStream.Position;
import io.stretchc.cluster.served.Shortfall.Kind;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tells what a restart has done to a server from what applications, limits and the plan have done. */
class ServedComparisonTest {
    private static final ServerName SERVER = new ServerName("us_1");
    private static final AssetId NOTES = AssetId.ofStream("APP", "NOTES");
    private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant LAST = FIRST.plusSeconds(30);
    private static final Instant NOW = FIRST.plus(Duration.ofHours(1));
    private static final Contents THIRTY = new Contents(30, 1, 30, FIRST, LAST);
    private static final Contents EMPTIED = new Contents(0, 31, 30, null, LAST);
    private static final Logins BOTH = new Logins(Logins.Port.OPEN, List.of("APP", "SYS"));
    private static final Removals NONE = new Removals(Coverage.COMPLETE, Set.of(), Set.of(), Set.of(), Map.of());

    private ClusterSnapshot snapshot = ClusterFixture.healthy().snapshot();
    private Removals removals = NONE;
    private String retention = "limits";
    private String settings = "{}";
    private Set<String> changedLogins = Set.of();
    private Set<AssetId> atRisk = Set.of();

    @Test
    void anUnchangedServerHasNoShortfall() {
        assertThat(compare(notes(THIRTY), notes(THIRTY))).isEmpty();
    }

    @Test
    void aStreamThatNobodyDeletedIsMissing() {
        assertThat(compare(served("old", notes(THIRTY)), served("new"))).containsExactly(Kind.MISSING);
    }

    @Test
    void aDeletedStreamIsNotMissing() {
        removals = new Removals(Coverage.COMPLETE, Set.of(NOTES), Set.of(), Set.of(), Map.of());
        assertThat(compare(served("old", notes(THIRTY)), served("new"))).isEmpty();
    }

    @Test
    void anUnwatchedStreamIsMissingWithoutOtherEvidence() {
        removals = Removals.UNKNOWN;
        assertThat(compare(served("old", notes(THIRTY)), served("new"))).containsExactly(Kind.MISSING);
    }

    @Test
    void aReplicaThatItsGroupStillCountsIsMissingEvenAfterADeletion() {
        var stream = snapshot.streams().stream()
                .filter(state -> state.hasMember(SERVER))
                .findFirst()
                .orElseThrow();
        var replica = new ServedStream(stream.account(), stream.name(), "", Copies.REPLICATED, THIRTY, List.of());
        removals = new Removals(Coverage.COMPLETE, Set.of(replica.id()), Set.of(), Set.of(), Map.of());
        assertThat(compare(served("old", replica), served("new"))).containsExactly(Kind.MISSING);
    }

    @Test
    void messagesThatNobodyRemovedAreLost() {
        assertThat(compare(notes(THIRTY), notes(EMPTIED))).containsExactly(Kind.LOST);
    }

    @Test
    void purgedMessagesAreNotLost() {
        removals = new Removals(Coverage.COMPLETE, Set.of(), Set.of(NOTES), Set.of(), Map.of());
        assertThat(compare(notes(THIRTY), notes(EMPTIED))).isEmpty();
    }

    @Test
    void aPurgeDoesNotExcuseALowerLastSequence() {
        removals = new Removals(Coverage.COMPLETE, Set.of(), Set.of(NOTES), Set.of(), Map.of());
        assertThat(compare(notes(THIRTY), notes(Contents.NONE))).containsExactly(Kind.LOST);
    }

    @Test
    void messagesThatMayHaveBeenPurgedUnseenAreReportedAsUnchecked() {
        removals = Removals.UNKNOWN;
        assertThat(compare(notes(THIRTY), notes(EMPTIED))).containsExactly(Kind.UNCHECKED);
    }

    @Test
    void newMessagesDoNotHideAnEmptyStore() {
        assertThat(compare(notes(THIRTY), notes(new Contents(40, 1, 40, NOW, NOW))))
                .containsExactly(Kind.LOST);
    }

    @Test
    void aLossThatThePlanListsIsNoShortfall() {
        atRisk = Set.of(NOTES);
        assertThat(compare(notes(THIRTY), notes(Contents.NONE))).isEmpty();
    }

    @Test
    void anotherStreamOfTheSameNameIsALossUnlessAClientHasDeletedTheFirst() {
        var recreated = new ServedStream("APP", "NOTES", "other", Copies.ONLY_ON_DISK, Contents.NONE, List.of());
        assertThat(compare(notes(THIRTY), recreated)).containsExactly(Kind.LOST);

        removals = new Removals(Coverage.COMPLETE, Set.of(NOTES), Set.of(), Set.of(), Map.of());
        assertThat(compare(notes(THIRTY), recreated)).isEmpty();
    }

    @Test
    void anotherRaftGroupWithTheSameMessagesIsNoLoss() {
        var regrouped = new ServedStream("APP", "NOTES", "other", Copies.ONLY_ON_DISK, THIRTY, List.of());
        assertThat(compare(notes(THIRTY), regrouped)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"max_age":1000000000}       | 0 | 30 | false
            {"max_age":86400000000000}   | 0 | 30 | true
            {"max_msgs":30}              | 5 | 5  | false
            {"max_msgs":30}              | 5 | 30 | true
            {"max_msgs_per_subject":1}   | 5 | 5  | false
            {"max_bytes":1000}           | 1 | 30 | false
            {"max_bytes":1000}           | 0 | 30 | true
            {"allow_rollup_hdrs":true}   | 1 | 30 | false
            {"allow_msg_ttl":true}       | 0 | 30 | false
            {}                           | 5 | 1  | true
            """)
    void limitsExplainOnlyWhatTheyCanRemove(String json, int written, int removed, boolean isLost) {
        settings = json;
        var after = new Contents(30 + written - removed, 1 + removed, 30 + written, null, NOW);
        assertThat(compare(notes(THIRTY), notes(after))).isEqualTo(isLost ? List.of(Kind.LOST) : List.of());
    }

    @Test
    void aQueueLosesOnlyWhatItsConsumerHasReceived() {
        retention = "workqueue";
        ServedStream before = notes(THIRTY).withConsumers(List.of(reader(new Position(2, 0, 28, 2))));
        List<Consumer> after = List.of(reader(new Position(10, 10, 20, 0)));
        assertThat(compare(before, notes(new Contents(20, 11, 30, FIRST, LAST)).withConsumers(after)))
                .isEmpty();
        assertThat(compare(before, notes(EMPTIED).withConsumers(after))).containsExactly(Kind.LOST);
    }

    @Test
    void aConsumerMustKeepItsPosition() {
        ServedStream before = notes(THIRTY).withConsumers(List.of(reader(new Position(10, 10, 20, 0))));
        assertThat(compare(before, notes(THIRTY))).containsExactly(Kind.MISSING);
        assertThat(compare(before, notes(THIRTY).withConsumers(List.of(reader(Position.NONE)))))
                .containsExactly(Kind.LOST);
        removals = new Removals(
                Coverage.COMPLETE, Set.of(new AssetId("APP", "NOTES", "reader")), Set.of(), Set.of(), Map.of());
        assertThat(compare(before, notes(THIRTY))).isEmpty();
    }

    @Test
    void aMemoryStreamMayEmptyInARestartButNotInAReload() {
        var stream = new ServedStream("APP", "NOTES", "group", Copies.ONLY_IN_MEMORY, THIRTY, List.of());
        assertThat(compare(served("old", stream), served("new"))).isEmpty();
        assertThat(compare(served("old", stream), served("old"))).containsExactly(Kind.MISSING);
    }

    @Test
    void aRouteIsMissingUnlessItsOtherEndIsDown() {
        Served before = linked(List.of("us_2", "us_3"), List.of("APP"), BOTH);
        Served after = linked(List.of("us_3"), List.of("APP"), BOTH);
        assertThat(compare(before, after)).containsExactly(Kind.MISSING);
        snapshot = ClusterFixture.healthy().killed("us_2").snapshot();
        assertThat(compare(before, after)).isEmpty();
    }

    @Test
    void onlyAnAccountThatIsToKeepJetStreamIsMissed() {
        Served before = linked(List.of(), List.of("APP", "REMOVED"), BOTH);
        assertThat(compare(before, linked(List.of(), List.of("APP"), BOTH))).isEmpty();
        assertThat(compare(before, linked(List.of(), List.of(), BOTH))).containsExactly(Kind.MISSING);
    }

    @Test
    void rejectedCredentialsAreMissedUnlessThePlanChangesThem() {
        Served before = linked(List.of(), List.of(), BOTH);
        Served after = linked(List.of(), List.of(), new Logins(Logins.Port.OPEN, List.of("SYS")));
        assertThat(compare(before, after)).containsExactly(Kind.MISSING);
        assertThat(compare(before, linked(List.of(), List.of(), Logins.UNKNOWN)))
                .containsExactly(Kind.UNCHECKED);
        changedLogins = Set.of("APP");
        assertThat(compare(before, after)).isEmpty();
    }

    @Test
    void aDividedRecordJoinsToTheSame() {
        List<Consumer> many = IntStream.range(0, 7)
                .mapToObj(number ->
                        new Consumer("c" + number, "", Copies.ONLY_ON_DISK, /* expires= */ false, Position.NONE))
                .toList();
        var other = new ServedStream("APP", "OTHER", "", Copies.ONLY_ON_DISK, THIRTY, List.of());
        Served whole = served("old", notes(THIRTY).withConsumers(many), other);
        assertThat(whole.divide(3)).hasSizeGreaterThan(3);
        assertThat(whole.divide(3).stream().reduce(Served::join)).contains(whole);
    }

    private static ServedStream notes(Contents contents) {
        return new ServedStream("APP", "NOTES", "group", Copies.ONLY_ON_DISK, contents, List.of());
    }

    private static Consumer reader(Position position) {
        return new Consumer("reader", "group", Copies.ONLY_ON_DISK, /* expires= */ false, position);
    }

    private static Served served(String process, ServedStream... streams) {
        return new Served(
                SERVER,
                process,
                null,
                /* hasJetStream= */ true,
                List.of(),
                List.of(),
                List.of(),
                BOTH,
                List.of(streams));
    }

    private static Served linked(List<String> routes, List<String> accounts, Logins logins) {
        return new Served(SERVER, "", null, /* hasJetStream= */ true, accounts, routes, List.of(), logins, List.of());
    }

    private List<Kind> compare(ServedStream before, ServedStream after) {
        return compare(served("old", before), served("new", after));
    }

    private List<Kind> compare(Served before, Served after) {
        var config = new StreamConfig(1, null, List.of(), List.of(), "file", retention, settings);
        var planned = new PlannedChanges(
                /* keepsJetStream= */ true,
                Set.of("APP"),
                Set.of("us_2", "us_3"),
                Set.of(),
                changedLogins,
                /* movesClientPort= */ false,
                atRisk);
        return new ServedComparison(
                        before, new Reading(after, NOW, 1, Map.of(NOTES, config)), snapshot, removals, planned)
                .findShortfalls().stream().map(Shortfall::kind).toList();
    }
}
