package io.stretchc.backups.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.JsonOutput;
import io.stretchc.backups.codec.BackupCodec.Reading;
import io.stretchc.backups.manifest.ArchiveFormat;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.language.topology.ServerVersion;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BackupCodecTest {
    private static final String HASH = "0123456789abcdef".repeat(4);
    private static final BackupManifest MANIFEST = new BackupManifest(
            "acc 1",
            "foo",
            "STRETCH",
            new ServerVersion(2, 12, 15),
            ArchiveFormat.TAR,
            Instant.parse("2026-01-02T03:04:05Z"),
            new BackupManifest.State(3, 400, 1, 4),
            "sha256:" + HASH,
            List.of(
                    new BackupManifest.FileChecksum("stream.tar.s2", 1000, HASH),
                    new BackupManifest.FileChecksum("backup.json", 20, HASH)),
            "{\"name\":\"foo\",\"max_age\":18446744073709551615}",
            List.of(new BackupManifest.Consumer(
                    "dur", new BackupManifest.Position(7, 8), new BackupManifest.Position(5, 6), "{\"a\":[]}")),
            List.of());

    private final BackupCodec codec = new BackupCodec();

    @Test
    void manifestSurvivesARoundTrip() {
        assertThat(codec.read(codec.text(MANIFEST))).isEqualTo(new Reading.Good(MANIFEST));
    }

    @Test
    void editedManifestIsRefused() {
        String text = codec.text(MANIFEST);

        for (String edited : new String[] {
            text.replace("\"messages\" : 3", "\"messages\" : 4"),
            text.replace("acc 1", "acc 2"),
            text.replace("\"bytes\" : 1000", "\"bytes\" : 1001"),
            text.replaceFirst(HASH, "f".repeat(64)),
            text.replace("\"format\" : 1", "\"format\" : 2"),
            text.substring(0, text.length() / 2),
            "",
            "[]",
            "null"
        }) {
            assertThat(codec.read(edited)).as(edited).isInstanceOf(Reading.Bad.class);
        }
    }

    @Test
    void manifestMatchesItsSchema() throws IOException {
        assertThat(JsonOutput.errors("backup", codec.text(MANIFEST))).isEmpty();
        assertThat(JsonOutput.errors("backup", "{\"format\":1}")).isNotEmpty();
    }

    @Test
    void backupJsonHasTheLayoutOfTheNatsCli() {
        var file = BackupFile.read("{\"type\":\"x\",\"config\":{\"name\":\"foo\",\"subjects\":[\"a\"],\"sources\":[],"
                        + "\"consumer_limits\":{}},\"state\":{\"messages\":2,\"last_seq\":5}}")
                .orElseThrow();

        assertThat(file.text()).isEqualTo("""
                {
                  "config": {
                    "name": "foo",
                    "subjects": [
                      "a"
                    ],
                    "sources": [],
                    "consumer_limits": {}
                  },
                  "state": {
                    "messages": 2,
                    "last_seq": 5
                  }
                }""");
        assertThat(file.restoreRequest(List.of("dc:2"), null, 3))
                .contains("\"placement\":{\"tags\":[\"dc:2\"]},\"num_replicas\":3")
                .contains("\"state\":{\"messages\":2,\"last_seq\":5}");
    }
}
