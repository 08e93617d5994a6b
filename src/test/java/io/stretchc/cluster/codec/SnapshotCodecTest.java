package io.stretchc.cluster.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.JsonOutput;
import io.stretchc.cluster.GoldenTexts;
import io.stretchc.cluster.codec.SnapshotCodec.Reading;
import io.stretchc.cluster.observe.ManyStreams;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Snapshots;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.StreamState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class SnapshotCodecTest {
    private static final long LIMIT = 100 << 20;

    @RegisterExtension
    final GoldenTexts wording = new GoldenTexts();

    private final SnapshotCodec codec = new SnapshotCodec();

    private static ClusterSnapshot sampleSnapshot() throws QueryFault {
        ClusterSnapshot s = Snapshots.of(new ManyStreams(5));
        var gaps = List.of(new Gap("server \u001b[2Jx", "quotes \" and\nlines"), new Gap("a", "b"));
        return new ClusterSnapshot(s.cluster(), s.domain(), s.servers(), s.meta(), s.streams(), gaps);
    }

    private String text(ClusterSnapshot snapshot) throws IOException {
        var out = new ByteArrayOutputStream();
        codec.write(snapshot, out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private Reading read(String text) {
        return codec.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), LIMIT);
    }

    @Test
    void snapshotSurvivesARoundTrip() throws Exception {
        ClusterSnapshot snapshot = sampleSnapshot();

        String text = text(snapshot);

        assertThat(read(text)).isEqualTo(new Reading.Good(snapshot, codec.fingerprint(snapshot)));
        assertThat(text(snapshot)).isEqualTo(text).contains("\"fingerprint\":\"" + codec.fingerprint(snapshot) + "\"");
        assertThat(text.lines().count()).as("a line per entry").isEqualTo(14 + 6 + 5 + 2);
    }

    /** nats-server 2.10.27 reported these figures for a mirror after a failover. */
    @Test
    void replicaWithMoreMessagesThanSequencesIsRead() throws Exception {
        ClusterSnapshot sample = sampleSnapshot();
        StreamState stream = sample.streams().get(0);
        var replica =
                new StreamState.Replica(Objects.requireNonNull(stream.live().leader()), 6, 294, 1, 2);
        StreamState mirror = stream.with(
                stream.members(), stream.consumers(), new StreamState.Live(replica.server(), List.of(replica)));
        var snapshot = new ClusterSnapshot(
                sample.cluster(), sample.domain(), sample.servers(), sample.meta(), List.of(mirror), List.of());

        assertThat(read(text(snapshot))).isEqualTo(new Reading.Good(snapshot, codec.fingerprint(snapshot)));
    }

    @Test
    void snapshotMatchesItsSchema() throws Exception {
        assertThat(JsonOutput.errors("snapshot", text(sampleSnapshot()))).isEmpty();
        assertThat(JsonOutput.errors("snapshot", "{\"format\":2}")).isNotEmpty();
    }

    @Test
    void snapshotTruncatedAnywhereIsRefused() throws Exception {
        String text = text(sampleSnapshot());

        for (int end = 0; end < text.length() - 2; end += 97) {
            Reading reading = read(text.substring(0, end));

            assertThat(reading).as("cut at " + end).isInstanceOf(Reading.Bad.class);
        }
        String reason = ((Reading.Bad) read(text.substring(0, text.length() / 2))).reason();
        assertThat(reason).contains("stretchc observe -o FILE");
        wording.expect(reason);
    }

    @Test
    void editedSnapshotIsRefused() throws Exception {
        String text = text(sampleSnapshot());

        Reading checksumMismatch = read(text.replaceFirst("\"checksum\":\"crc32c:", "$0f"));
        wording.expect(((Reading.Bad) checksumMismatch).reason());
        for (String changed : List.of(
                text.replace("\"name\":\"s3\"", "\"name\":\"s9\""),
                text.replaceFirst("\"messages\":[0-9]+", "\"messages\":77"),
                text.replaceFirst("\"fingerprint\":\"sha256:.", "\"fingerprint\":\"sha256:"),
                text.replaceFirst("\"checksum\":\"crc32c:.", "\"checksum\":\"crc32c:"),
                text.replace("\n", "\r\n"),
                text + "\n")) {
            assertThat(changed).isNotEqualTo(text);
            assertThat(read(changed)).isEqualTo(checksumMismatch);
        }
        for (String odd : List.of(
                text.replace("\"format\":1", "\"format\":2"),
                text.replace("\"lag\":0", "\"lag\":\"none\""),
                text.replace("\"lag\":0", "\"lag\":1e400"),
                text.replace("\"lag\":0", "\"lag\":99999999999999999999"),
                text.replace("\"peer\"", "\"pear\""),
                text.replace("\"size\":6", "\"size\":-1"),
                text.replace("\"jetstream\":\"enabled\"", "\"jetstream\":\"on\""),
                text.replace("\"cluster\":\"MANY\",\n", "\"cluster\":\"MANY\",\n\"cluster\":\"MANY\",\n"),
                text.replace("\"servers\":[", "\"servers\":[7,"),
                text + "{}",
                "[]",
                "",
                "\u0000")) {
            assertThat(read(odd)).as(odd).isInstanceOf(Reading.Bad.class);
        }
    }

    @Test
    void snapshotOverTheSizeLimitIsRefused() throws Exception {
        byte[] bytes = text(sampleSnapshot()).getBytes(StandardCharsets.UTF_8);

        Reading reading = codec.read(new ByteArrayInputStream(bytes), 500);

        assertThat(((Reading.Bad) reading).reason()).contains("500");
    }

    @Test
    void fingerprintIgnoresVolatileValues() throws Exception {
        ClusterSnapshot a = sampleSnapshot();
        var b = new ClusterSnapshot(a.cluster(), a.domain(), a.servers(), a.meta(), a.streams(), List.of());
        var c = new ClusterSnapshot(
                a.cluster(), a.domain(), a.servers(), a.meta(), a.streams().subList(1, 5), a.gaps());

        assertThat(codec.fingerprint(b)).isEqualTo(codec.fingerprint(a));
        assertThat(codec.fingerprint(c)).isNotEqualTo(codec.fingerprint(a));
    }
}
