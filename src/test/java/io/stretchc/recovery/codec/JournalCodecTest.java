package io.stretchc.recovery.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.JsonOutput;
import io.stretchc.golden.GoldenFile;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.codec.JournalCodec.Defect;
import io.stretchc.recovery.codec.JournalCodec.Reading;
import io.stretchc.recovery.journal.ConsumerPosition;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JournalCodecTest {
    private static final Instant AT = Instant.parse("2026-01-31T12:00:00.5Z");
    private static final StepId STEP = new StepId("remove-us_1");
    private static final List<Entry> ALL = List.of(
            new Entry.Opened(AT, "sha256:" + "0f".repeat(32), "STRETCH \"x\"\n", "recover", "us", 14),
            new Entry.Run(AT, "3f2a9c1d", "somebody", "ann", "d6b4d3276-dirty"),
            new Entry.Approved(AT, "id", "somebody"),
            new Entry.Attested(AT, new SiteName("us"), "fire \u2028 {\"n\":1}\n", "somebody"),
            new Entry.Begin(AT, STEP),
            new Entry.Call(AT, STEP, "$JS.API.SERVER.REMOVE us_1"),
            new Entry.Reply(AT, STEP, "success"),
            new Entry.RepairCall(AT, STEP, new RepairKind("rescale_stream"), "replicas 2"),
            new Entry.RepairReply(AT, STEP, new RepairKind("rescale_stream"), "success"),
            new Entry.Done(AT, STEP, 12, Entry.How.CALLED),
            new Entry.Note(AT, null, "a note"),
            new Entry.Note(AT, STEP, "a note on a step"),
            new Entry.Send(AT, STEP),
            new Entry.ConsumerSaved(AT, new StreamId("APP", "foo"), "dur", "{\"num_replicas\":3}"),
            new Entry.ConsumerRestored(AT, new StreamId("APP", "foo"), "dur"),
            new Entry.Positions(
                    AT,
                    new StreamId("APP", "foo"),
                    List.of(new ConsumerPosition("dur", 7, 0, AT, null), new ConsumerPosition("lost", 7, 5, AT, 0L))),
            new Entry.PositionsKept(AT, new StreamId("APP", "foo")),
            new Entry.Stopped(AT, null, "why", 4),
            new Entry.Stopped(AT, STEP, "why", 5),
            new Entry.Finished(AT, 1200, 30, List.of("IV203 foo")));

    private final JournalCodec codec = new JournalCodec();

    private String text() {
        var text = new StringBuilder();
        String before = "";
        for (int i = 0; i < ALL.size(); i++) {
            before = codec.line(i + 1, before, ALL.get(i));
            text.append(before);
        }
        return text.toString();
    }

    private Reading read(String text) {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    private Reading read(byte[] bytes) {
        try {
            return codec.read(new ByteArrayInputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void journalEntriesSurviveARoundTrip() {
        String text = text();

        assertThat(read(text)).isEqualTo(good(ALL, text));
        assertThat(read("")).isEqualTo(good(List.of(), ""));
        assertThat(text.lines()).hasSize(ALL.size());
    }

    @Test
    void truncatedJournalKeepsItsCompleteLines() {
        String text = text();
        for (int end = 0; end <= text.length(); end++) {
            String cut = text.substring(0, end);
            int lines = (int) cut.chars().filter(c -> c == '\n').count();
            String whole = cut.substring(0, cut.lastIndexOf('\n') + 1);

            assertThat(read(cut)).as("cut at %d", end).isEqualTo(good(ALL.subList(0, lines), whole));
        }
    }

    private static Reading.Good good(List<Entry> entries, String text) {
        String last = text.substring(text.lastIndexOf('\n', text.length() - 2) + 1);
        return new Reading.Good(entries, text.getBytes(StandardCharsets.UTF_8).length, last);
    }

    @Test
    void changedByteOrMissingDuplicatedOrMovedLineIsDetected() {
        String text = text();
        for (int at = 0; at < text.length() - 1; at++) {
            String other = text.charAt(at) == '0' ? "1" : "0";
            assertThat(read(text.substring(0, at) + other + text.substring(at + 1)))
                    .as("at %d", at)
                    .isInstanceOf(Reading.Bad.class);
        }
        List<String> lines = text.lines().map(l -> l + "\n").toList();
        assertRefused(lines.get(0) + String.join("", lines.subList(2, lines.size())), Defect.OUT_OF_ORDER, 2);
        assertRefused(lines.get(0) + lines.get(0), Defect.OUT_OF_ORDER, 2);
        assertRefused(lines.get(0) + lines.get(2) + lines.get(1), Defect.OUT_OF_ORDER, 2);
        assertRefused(lines.get(0) + "\n" + lines.get(1), Defect.MALFORMED, 2);
        assertRefused(text + "\n", Defect.MALFORMED, ALL.size() + 1);
        assertRefused(text.replaceFirst("somebody", "nobody"), Defect.EDITED, 2);
    }

    @Test
    void editedJournalIsRefusedWithTheLineNumber() {
        String text = text();

        assertRefused(text.replaceFirst("(?m)^.*\"event\":\"run\".*\n", ""), Defect.OUT_OF_ORDER, 2);
        assertRefused(text.replace("\"event\":\"begin\"", "\"event\":\"began\""), Defect.MALFORMED, 5);
        assertRefused(text.replace("\"ms\":12", "\"ms\":\"12\""), Defect.MALFORMED, 10);
        assertRefused(text.replace("\"format\":1", "\"format\":2"), Defect.OTHER_FORMAT, 1);
        assertRefused(text.replaceFirst("2026-01-31", "yesterday"), Defect.MALFORMED, 1);
        assertRefused("{}\n", Defect.OUT_OF_ORDER, 1);
        assertRefused("no journal\n", Defect.MALFORMED, 1);
        assertRefused(text.lines().skip(1).reduce("", (a, b) -> a + b + "\n"), Defect.OUT_OF_ORDER, 1);
        assertThat(read(new byte[] {(byte) 0xff, '\n'})).isInstanceOf(Reading.Bad.class);
    }

    @Test
    void fileWithoutALineBreakIsAJournalOnlyIfItStartsLikeOne() {
        assertRefused("my notes", Defect.NOT_A_JOURNAL, 1);
        assertThat(read("\0\0\0\0")).as("zeros after a power failure").isEqualTo(good(List.of(), ""));
    }

    @Test
    void everyJournalLineMatchesTheSchema() throws IOException {
        for (String line : text().lines().toList()) {
            assertThat(JsonOutput.errors("journal", line)).as(line).isEmpty();
            assertThat(JsonOutput.errors("journal", line.replaceFirst("\\{", "{\"more\":1,")))
                    .as(line)
                    .isNotEmpty();
        }
    }

    @Test
    void refusalsStateTheirCause() {
        String reasons = Stream.of(
                        "no journal\n",
                        "my notes",
                        text().replaceFirst("somebody", "nobody"),
                        text().replace("\"format\":1", "\"format\":2"))
                .map(text -> ((Reading.Bad) read(text)).reason() + "\n")
                .collect(Collectors.joining());

        new GoldenFile(Path.of("src/test/golden/executor/journal-refusals.txt")).assertMatches(reasons);
    }

    private void assertRefused(String text, Defect defect, int line) {
        assertThat(read(text)).isInstanceOfSatisfying(Reading.Bad.class, bad -> {
            assertThat(bad.defect()).as(bad.reason()).isEqualTo(defect);
            assertThat(bad.line()).isEqualTo(line);
        });
    }
}
