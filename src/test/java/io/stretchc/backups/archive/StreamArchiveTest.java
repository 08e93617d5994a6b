package io.stretchc.backups.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.backups.manifest.ArchiveFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;

/** Uses archives written by nats-server 2.12.15 and 2.15.1. */
final class StreamArchiveTest {
    private static final byte[] S2_IDENTIFIER = {(byte) 0xff, 6, 0, 0, 'S', '2', 's', 'T', 'w', 'O'};

    @Test
    void tarAndMessageArchivesOfRealServersAreAccepted() throws Exception {
        assertThat(check(readFixture("tar.s2"))).isEqualTo(new ArchiveContents(ArchiveFormat.TAR, Set.of(), -1, -1));
        assertThat(check(readFixture("messages.s2")))
                .isEqualTo(new ArchiveContents(ArchiveFormat.MESSAGES, Set.of("dur"), 40, 40));
    }

    @Test
    void archiveTruncatedAtAnyLengthIsRejected() throws Exception {
        for (String name : new String[] {"tar.s2", "messages.s2"}) {
            byte[] all = readFixture(name);
            for (int length = 0; length < all.length; length++) {
                byte[] truncated = Arrays.copyOf(all, length);
                assertThatThrownBy(() -> check(truncated))
                        .as(name + " up to " + length)
                        .isInstanceOf(DamagedArchiveException.class);
            }
        }
    }

    /** Some bits of the encoding do not affect the content, such as where in a run of zeros a copy begins. */
    @Test
    void flippedBitIsRejectedUnlessTheContentIsUnchanged() throws Exception {
        for (String name : new String[] {"tar.s2", "messages.s2"}) {
            byte[] all = readFixture(name);
            byte[] content = decompress(all);
            for (int at = 0; at < all.length; at++) {
                for (int bit = 0; bit < 8; bit += 3) {
                    byte[] changed = all.clone();
                    changed[at] ^= (byte) (1 << bit);
                    try {
                        check(changed);
                        assertThat(decompress(changed))
                                .as(name + " at " + at + ", bit " + bit)
                                .isEqualTo(content);
                    } catch (DamagedArchiveException e) {
                        assertThat(e).hasMessage(e.damage().description());
                    }
                }
            }
        }
    }

    @Test
    void fileOfAnotherFormatIsRejected() {
        for (String text : new String[] {"", "{}", "PK\u0003\u0004 a zip file", "sNaPpY", "x".repeat(5000)}) {
            assertThatThrownBy(() -> check(text.getBytes(StandardCharsets.UTF_8)))
                    .isInstanceOf(DamagedArchiveException.class);
        }
    }

    @Test
    void tarWithErrorsFileIsRejected() throws Exception {
        var tar = new ByteArrayOutputStream();
        tar.write(tarEntry("meta.inf", "{}"));
        tar.write(tarEntry("errors.txt", "could not read message block [1]"));
        tar.write(new byte[1024]);

        assertThatThrownBy(() -> check(uncompressedS2(tar.toByteArray())))
                .isInstanceOfSatisfying(
                        DamagedArchiveException.class,
                        e -> assertThat(e.damage()).isEqualTo(ArchiveDamage.SERVER_ERROR));
    }

    @Test
    void s2BlockWithRepeatedOffsetsIsDecoded() throws Exception {
        // "ab", a copy of 4 two back, then repeats of that offset: 4 + 1 more, then 8 + 3 by a byte of length
        byte[] block = {
            2 + 4 + 5 + 11, 1 << 2, 'a', 'b', 1, 2, 1 | 1 << 2, 0, 1 | 5 << 2, 0, 3,
        };
        byte[] out = new byte[64];

        assertThat(S2Block.decode(block, 0, block.length, out)).isEqualTo(22);
        assertThat(new String(out, 0, 22, StandardCharsets.US_ASCII)).isEqualTo("ab".repeat(11));
    }

    @Test
    void progressAddsUpToTheDecompressedSize() throws Exception {
        for (String name : new String[] {"tar.s2", "messages.s2"}) {
            byte[] all = readFixture(name);
            var progress = new AtomicLong();
            StreamArchive.check(new ByteArrayInputStream(all), progress::addAndGet);
            assertThat(progress).as(name).hasValue(decompress(all).length);
        }
    }

    @Test
    void tarMayBeFollowedOnlyByZeros() throws Exception {
        var tar = new ByteArrayOutputStream();
        tar.write(tarEntry("meta.inf", "{}"));
        tar.write(new byte[1024]);
        byte[] complete = tar.toByteArray();

        assertThat(check(uncompressedS2(Arrays.copyOf(complete, complete.length + 700)))
                        .format())
                .isEqualTo(ArchiveFormat.TAR);
        tar.write(tarEntry("more.inf", "{}"));
        assertThatThrownBy(() -> check(uncompressedS2(tar.toByteArray())))
                .isInstanceOfSatisfying(
                        DamagedArchiveException.class,
                        e -> assertThat(e.damage()).isEqualTo(ArchiveDamage.MALFORMED));
    }

    /** The S2 stream around it is intact, as when a server stops writing. */
    @Test
    void tarThatEndsEarlyIsTruncated() throws Exception {
        byte[] tar = decompress(readFixture("tar.s2"));
        for (int length = 128; length < tar.length; length += 128) {
            assertDamage(Arrays.copyOf(tar, length), ArchiveDamage.TRUNCATED);
        }
    }

    @Test
    void tarWithAChangedHeaderIsMalformed() {
        byte[] tar = Arrays.copyOf(tarEntry("meta.inf", "{}"), 2048);
        tar[0] = 'x';

        assertDamage(tar, ArchiveDamage.MALFORMED);
    }

    @Test
    void tarWithAnOversizedPaxHeaderIsMalformed() throws Exception {
        var tar = new ByteArrayOutputStream();
        try (var out = new TarArchiveOutputStream(tar)) {
            var entry = new TarArchiveEntry("meta.inf");
            entry.addPaxHeader("comment", "x".repeat(2 << 20));
            out.putArchiveEntry(entry);
            out.closeArchiveEntry();
        }

        assertDamage(tar.toByteArray(), ArchiveDamage.MALFORMED);
    }

    @Test
    void consumerWithALongNameIsFound() throws Exception {
        String name = "ü".repeat(120);
        var tar = new ByteArrayOutputStream();
        try (var out = new TarArchiveOutputStream(tar, "UTF-8")) {
            out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (String path : List.of("meta.inf", "obs/" + name + "/o.dat")) {
                out.putArchiveEntry(new TarArchiveEntry(path));
                out.closeArchiveEntry();
            }
        }

        assertThat(check(uncompressedS2(tar.toByteArray())).consumers()).containsExactly(name);
    }

    private static void assertDamage(byte[] tar, ArchiveDamage expected) {
        assertThatThrownBy(() -> check(uncompressedS2(tar)))
                .as("%d bytes", tar.length)
                .isInstanceOfSatisfying(
                        DamagedArchiveException.class,
                        e -> assertThat(e.damage()).isEqualTo(expected));
    }

    private static byte[] decompress(byte[] all) throws IOException, DamagedArchiveException {
        var s2 = new S2Stream(new ByteArrayInputStream(all), bytes -> {});
        byte[] some = new byte[1000];
        var out = new ByteArrayOutputStream();
        for (int n = s2.read(some, 0, some.length); n >= 0; n = s2.read(some, 0, some.length)) {
            out.write(some, 0, n);
        }
        return out.toByteArray();
    }

    private static ArchiveContents check(byte[] archive) throws IOException, DamagedArchiveException {
        return StreamArchive.check(new ByteArrayInputStream(archive));
    }

    private static byte[] readFixture(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(StreamArchiveTest.class.getResourceAsStream(name), name)) {
            return in.readAllBytes();
        }
    }

    private static byte[] tarEntry(String name, String text) {
        byte[] data = text.getBytes(StandardCharsets.UTF_8);
        byte[] all = new byte[1024];
        System.arraycopy(name.getBytes(StandardCharsets.UTF_8), 0, all, 0, name.length());
        byte[] size = "%011o".formatted(data.length).getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(size, 0, all, 124, size.length);
        all[156] = '0';
        Arrays.fill(all, 148, 156, (byte) ' ');
        int sum = 0;
        for (int i = 0; i < 512; i++) {
            sum += all[i] & 0xff;
        }
        byte[] digits = "%06o\0".formatted(sum).getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(digits, 0, all, 148, digits.length);
        System.arraycopy(data, 0, all, 512, data.length);
        return all;
    }

    /** Wraps data in an S2 stream with one uncompressed chunk. */
    private static byte[] uncompressedS2(byte[] data) {
        var crc = new CRC32C();
        crc.update(data);
        int sum = (int) crc.getValue();
        int masked = ((sum >>> 15) | (sum << 17)) + 0xa282ead8;
        int length = data.length + 4;
        var out = new ByteArrayOutputStream();
        out.writeBytes(S2_IDENTIFIER);
        out.writeBytes(new byte[] {1, (byte) length, (byte) (length >> 8), (byte) (length >> 16)});
        out.writeBytes(new byte[] {(byte) masked, (byte) (masked >> 8), (byte) (masked >> 16), (byte) (masked >> 24)});
        out.writeBytes(data);
        return out.toByteArray();
    }
}
