package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Reads an archive that nats 0.5.1 gathered from stretch.yaml on nats-server 2.10.27, and files that are not archives.
 */
final class ArchiveReaderTest {
    private static final Path GATHERED = Path.of("src/test/resources/archive/gathered-2.10.27.zip");
    private static final String MANIFEST = "capture/misc/manifest.json";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void gatheredArchiveIsReadAsASnapshot() throws Exception {
        ClusterSnapshot snapshot = ArchiveReader.read(GATHERED, ExpectedCluster.NONE);

        assertThat(snapshot.cluster()).isEqualTo("STRETCH");
        assertThat(snapshot.domain()).isEqualTo("hub");
        assertThat(snapshot.servers())
                .hasSize(6)
                .allMatch(s -> s.jetstream() == ServerState.JetStream.ENABLED
                        && s.live().started() != null);
        assertThat(snapshot.meta().live().leader()).isEqualTo(new ServerName("us_2"));
        assertThat(snapshot.meta().members()).hasSize(6).allMatch(Member::keepsUp);
        assertThat(snapshot.streams()).extracting(StreamState::name).containsExactly("KV_x", "foo", "r1");
        StreamState foo = snapshot.streams().get(1);
        assertThat(foo.live().leader()).isEqualTo(new ServerName("us_2"));
        assertThat(foo.live().replicas()).hasSize(3).allMatch(c -> c.messages() == 5);
        assertThat(Objects.requireNonNull(foo.consumers().get(0).live()).ackFloor())
                .isEqualTo(2);
        assertThat(foo.live().listed()).isNull();
        assertThat(snapshot.gaps()).hasSize(1);
    }

    @Test
    void invalidArchiveIsRejectedWithItsName() throws IOException {
        byte[] bytes = Files.readAllBytes(GATHERED);
        Path cut = Files.write(directory.resolve("cut.zip"), Arrays.copyOf(bytes, bytes.length / 2));
        Path text = Files.writeString(directory.resolve("text.zip"), "no zip");
        Path empty = zip("empty.zip", Map.of());
        Path odd = zip("odd.zip", Map.of(MANIFEST, "{\"../../etc\": 7, \"x\": []}"));
        Path json = zip("json.zip", Map.of(MANIFEST, "{\"x"));
        Path bare = zip("bare.zip", Map.of(MANIFEST, "{}"));
        String tags = "{\"v\":[{\"Name\":\"artifact_type\",\"Value\":\"variables\"}]}";
        Path nonsense = zip("nonsense.zip", Map.of(MANIFEST, tags, "v", "{\"server\":[]}"));

        for (Path file :
                new Path[] {cut, text, empty, odd, json, bare, nonsense, directory, directory.resolve("none")}) {
            assertThatThrownBy(() -> ArchiveReader.read(file, ExpectedCluster.NONE))
                    .as(file.toString())
                    .isInstanceOf(StretchcException.class)
                    .message()
                    .contains(Messages.quote(file));
        }
    }

    @Test
    void damagedJszFileBecomesAServerGap() throws Exception {
        ClusterSnapshot snapshot = readServerWith("{\"data");

        assertThat(snapshot.gaps())
                .anyMatch(
                        g -> g.isAboutServer(new ServerName("a")) && g.reason().contains("damaged"));
        assertThat(snapshot.servers().get(0).jetstream()).isEqualTo(ServerState.JetStream.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"1, ENABLED", "2, UNKNOWN"})
    void streamsAreUnknownIfTheJszFileLacksAccounts(int accounts, ServerState.JetStream expected) throws Exception {
        ClusterSnapshot snapshot = readServerWith("""
                {"server": {"id": "N1"}, "data": {"accounts": %s, "account_details": [{"id": "APP"}]}}""".formatted(accounts));

        assertThat(snapshot.servers().get(0).jetstream()).isEqualTo(expected);
    }

    private ClusterSnapshot readServerWith(String jsz) throws Exception {
        String manifest =
                "{\"v\":[{\"Name\":\"artifact_type\",\"Value\":\"variables\"},{\"Name\":\"server\",\"Value\":\"a\"}],"
                        + "\"j\":[{\"Name\":\"artifact_type\",\"Value\":\"jetstream_info\"},{\"Name\":\"server\",\"Value\":\"a\"}]}";
        Path file = zip(
                "server.zip",
                Map.of(
                        MANIFEST,
                        manifest,
                        "v",
                        "{\"server\":{\"id\":\"N1\",\"name\":\"a\",\"ver\":\"2.10.1\"}}",
                        "j",
                        jsz));
        return ArchiveReader.read(file, ExpectedCluster.NONE);
    }

    private Path zip(String name, Map<String, String> entries) throws IOException {
        Path file = directory.resolve(name);
        try (OutputStream out = Files.newOutputStream(file);
                var zip = new java.util.zip.ZipOutputStream(out)) {
            for (Map.Entry<String, String> e : entries.entrySet()) {
                zip.putNextEntry(new java.util.zip.ZipEntry(e.getKey()));
                zip.write(e.getValue().getBytes(StandardCharsets.UTF_8));
                zip.closeEntry();
            }
        }
        return file;
    }
}
