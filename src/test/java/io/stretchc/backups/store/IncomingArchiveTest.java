package io.stretchc.backups.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.backups.archive.ArchiveContents;
import io.stretchc.backups.archive.ArchiveDamage;
import io.stretchc.backups.archive.DamagedArchiveException;
import io.stretchc.backups.manifest.ArchiveFormat;
import io.stretchc.platform.system.FileHash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class IncomingArchiveTest {
    @Test
    void archiveInChunksOfAnySizeIsVerifiedHashedAndWritten(@TempDir Path home) throws Exception {
        byte[] archive = readFixture();
        for (int chunkBytes : new int[] {1, 7, 100, archive.length}) {
            Path path = home.resolve("arriving-" + chunkBytes);
            var progress = new AtomicLong();
            IncomingArchive.Received received;
            try (var incoming = new IncomingArchive(path, 2, progress::addAndGet)) {
                feed(incoming, archive, chunkBytes);
                received = incoming.finish();
            }
            assertThat(received)
                    .isEqualTo(new IncomingArchive.Received(
                            new ArchiveContents(ArchiveFormat.MESSAGES, Set.of("dur"), 40, 40),
                            archive.length,
                            FileHash.of(path)));
            assertThat(Files.readAllBytes(path)).isEqualTo(archive);
            assertThat(progress).hasPositiveValue();
        }
    }

    /** Damage that is found early must not block the receiving thread. */
    @Test
    void damagedArchiveFailsOnlyWhenFinished(@TempDir Path home) throws Exception {
        byte[] changed = readFixture();
        changed[12] ^= 4;
        try (var incoming = new IncomingArchive(home.resolve("changed"), 2, bytes -> {})) {
            feed(incoming, changed, 1);
            assertThatThrownBy(incoming::finish).isInstanceOf(DamagedArchiveException.class);
        }
        byte[] truncated = Arrays.copyOf(readFixture(), 200);
        try (var arrival = new IncomingArchive(home.resolve("cut"), 2, bytes -> {})) {
            feed(arrival, truncated, 7);
            assertThatThrownBy(arrival::finish).isInstanceOf(DamagedArchiveException.class);
        }
        try (var arrival = new IncomingArchive(home.resolve("empty"), 2, bytes -> {})) {
            assertThatThrownBy(arrival::finish)
                    .isInstanceOfSatisfying(
                            DamagedArchiveException.class,
                            e -> assertThat(e.damage()).isEqualTo(ArchiveDamage.EMPTY));
        }
    }

    @Test
    void fileThatDiffersFromTheReceivedBytesIsRejected(@TempDir Path home) throws Exception {
        byte[] archive = readFixture();
        Path path = home.resolve("arriving");
        try (var incoming = new IncomingArchive(path, 2, bytes -> {})) {
            feed(incoming, archive, 100);
            byte[] other = archive.clone();
            other[archive.length / 2] ^= 1;
            Files.write(path, other);
            assertThatThrownBy(incoming::finish).isInstanceOf(IncomingArchive.ReadBackException.class);
        }
    }

    private static void feed(IncomingArchive incoming, byte[] archive, int chunkBytes) throws IOException {
        for (int at = 0; at < archive.length; at += chunkBytes) {
            incoming.accept(Arrays.copyOfRange(archive, at, Math.min(archive.length, at + chunkBytes)));
        }
    }

    private static byte[] readFixture() throws IOException {
        try (InputStream in = Objects.requireNonNull(
                IncomingArchiveTest.class.getResourceAsStream("/io/stretchc/backups/archive/messages.s2"))) {
            return in.readAllBytes();
        }
    }
}
