package io.stretchc.recovery.mirroring.tail;

import static io.stretchc.recovery.mirroring.StatusFixture.EAST;
import static io.stretchc.recovery.mirroring.StatusFixture.ORDERS;
import static io.stretchc.recovery.mirroring.StatusFixture.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.StatusFixture;
import io.stretchc.recovery.mirroring.state.ReplayProgress;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.status.MirroringAdvisor;
import io.stretchc.recovery.steps.StreamId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TailReplayTest {
    private static final StreamId TAIL = SavedTail.idOf(ORDERS, 1);

    private final StatusFixture sites = StatusFixture.healthy();
    private final StatusFixture.Stored tail = sites.stream(WEST, TAIL);

    TailReplayTest() {
        tail.listenOn(StreamForms.parkedSubject(TAIL.name()));
        tail.config.setAll(SavedTail.settingsFor(ORDERS));
        tail.append(7, 6);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0, stretchc replay t.yaml",
        "2, 1, stretchc replay t.yaml --stream APP/ORDERS --dry-run",
        "2, 0, nats stream rm --context=app-west ORDERS_TAIL_1"
    })
    void statusAdvisesTheDeletionOnlyAfterEveryMessageWasReplayed(long through, long leftOut, String command)
            throws QueryFault {
        assertThat(advice()).containsExactly("stretchc replay t.yaml");

        new ReplayProgress(through, leftOut, new TreeMap<>(), 3, 0, /* isPublishing= */ false)
                .toMetadata()
                .forEach(tail.config.withObjectProperty("metadata")::put);

        assertThat(advice()).containsExactly(command);
        assertThat(manualCommands()).isEmpty();
    }

    @Test
    void aTailOfAnEarlierVersionIsFoundButNoOtherStreamWithSuchAName() {
        tail.config.remove("metadata");
        assertThat(SavedTail.findAll(sites.state()))
                .extracting(SavedTail::stream)
                .containsExactly(ORDERS);

        tail.config.remove("description");
        assertThat(SavedTail.findAll(sites.state())).isEmpty();
    }

    @Test
    void theSourceOfAManualReplayStartsAtTheFirstMessage() {
        assertThat(manualCommands())
                .map(command -> command.replaceFirst(" (--|t[.]yaml).*", ""))
                .containsExactly(
                        "nats stream backup",
                        "nats stream restore",
                        "nats request",
                        "stretchc apply",
                        "stretchc replay");
        assertThat(manualCommands().get(2)).contains("opt_start_seq: 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"max_msgs_per_subject\": 1}",
                "{\"allow_rollup_hdrs\": true}",
                "{\"allow_msg_ttl\": true}",
                "{\"republish\": {\"dest\": \"copy.>\"}}",
                "{\"subject_transform\": {\"dest\": \"x.>\"}}"
            })
    void noSourceIsOfferedWhereItWouldDoHarm(String settings) {
        sites.origin().config.setAll((ObjectNode) JsonText.parseOrMissing(settings));

        assertThat(manualCommands()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"copy.>", "copy.{{wildcard(1)}}.x", "{{split(1,-)}}", "copy.$1.x"})
    void aStreamIsReplayedAfterThoseThatRepublishToIt(String destination) {
        sites.origin().config.putObject("republish").put("dest", destination);
        addStreamWithTail("ARCHIVE", "archive.>");
        addStreamWithTail("COPY", "copy.a.x").config.putObject("republish").put("dest", "archive.all");
        addStreamWithTail("UNRELATED", "other");

        assertThat(new Republishing(sites.state(), EAST).sortForReplay(SavedTail.findAll(sites.state())))
                .extracting(saved -> saved.stream().name())
                .containsExactly("ORDERS", "COPY", "ARCHIVE", "UNRELATED");
        assertThat(new Republishing(sites.state(), EAST).findReceivers(ORDERS))
                .extracting(stream -> stream.id().name())
                .contains("COPY", "ARCHIVE")
                .doesNotContain("ORDERS");
    }

    @Test
    void noSourceIsOfferedForAStreamToWhichAnotherRepublishes() {
        StatusFixture.Stored sender = addStreamWithTail("SENDER", "sender");
        assertThat(manualCommands()).isNotEmpty();

        sender.config.putObject("republish").put("dest", "orders.copy");

        assertThat(manualCommands()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"orders.new, true", "copy.*, true", "archive.>, true", "jobs.>, false"})
    void aReplayReachesItsOwnSubjectsAndEveryDestinationOfItsCopies(String subject, boolean isReached) {
        sites.origin().config.putObject("republish").put("dest", "copy.>");
        addStreamWithTail("COPY", "copy.a.x").config.putObject("republish").put("dest", "archive.all");

        assertThat(new Republishing(sites.state(), EAST)
                        .findReached(ORDERS, List.of(subject))
                        .isPresent())
                .isEqualTo(isReached);
    }

    @Test
    void onlyAStreamOfAnApplicationCanBeAReceiverInAnotherAccount() {
        sites.stream(EAST, new StreamId("AUDIT", "KV_stretchc_east"));
        assertThat(new Republishing(sites.state(), EAST).mayHaveReceiversInOtherAccounts(ORDERS))
                .isFalse();

        sites.stream(EAST, new StreamId("AUDIT", "LOG"));

        assertThat(new Republishing(sites.state(), EAST).mayHaveReceiversInOtherAccounts(ORDERS))
                .isTrue();
    }

    @CanIgnoreReturnValue
    private StatusFixture.Stored addStreamWithTail(String name, String subject) {
        var id = new StreamId(ORDERS.account(), name);
        StreamId tailId = SavedTail.idOf(id, 1);
        StatusFixture.Stored saved = sites.stream(WEST, tailId);
        saved.listenOn(StreamForms.parkedSubject(tailId.name()));
        saved.config.setAll(SavedTail.settingsFor(id));
        StatusFixture.Stored stream = sites.stream(EAST, id);
        stream.listenOn(subject);
        return stream;
    }

    @Test
    void aSourceIsRemovedBeforeTheReplay() throws QueryFault {
        sites.origin().config.putArray("sources").addObject().put("name", TAIL.name());

        assertThat(advice()).endsWith("stretchc apply t.yaml", "stretchc replay t.yaml --stream APP/ORDERS");
    }

    @Test
    void longNamesStayWithinTheLimitAndApart() {
        List<String> names = Stream.of("a", "b")
                .map(end -> new StreamId("APP", "ü".repeat(127) + end))
                .flatMap(stream -> Stream.of(SavedTail.idOf(stream, 1), SavedTail.idOf(stream, 1, 2)))
                .map(StreamId::name)
                .toList();

        assertThat(names).doesNotHaveDuplicates().allMatch(name -> name.getBytes(StandardCharsets.UTF_8).length <= 255);
    }

    private List<String> advice() throws QueryFault {
        return commandsOf(new MirroringAdvisor(sites.topology(), sites.state(), sites.assess(), "t.yaml").findSteps());
    }

    private List<String> manualCommands() {
        return commandsOf(new TailReplay(sites.topology(), sites.state(), EAST, "t.yaml")
                .findManualSteps(SavedTail.findAll(sites.state()).get(0)));
    }

    private static List<String> commandsOf(List<NextStep> steps) {
        return steps.stream().map(step -> String.valueOf(step.command())).toList();
    }
}
