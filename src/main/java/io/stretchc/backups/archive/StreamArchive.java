package io.stretchc.backups.archive;

import io.stretchc.backups.manifest.ArchiveFormat;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/**
 * Verifies the archive of a stream, {@code stream.tar.s2} or {@code stream.arc.s2}, by reading it to its end as a
 * restoring server would. Every S2 chunk is checked against its CRC-32C, and the content must be well-formed up to its
 * end marker. Of consumers, only the names are read.
 *
 * <p>Up to nats-server 2.14, an archive is a tar of the store's files. It ends with two empty blocks, and contains
 * {@code errors.txt} if the server had an error. The messages in its block files have their own checksums, which only a
 * server checks. From 2.15 on, an archive is a list of messages that begins with {@code NATSARC1} and ends with an
 * entry without a name.
 */
public final class StreamArchive {
    private static final byte[] MAGIC = "NATSARC1".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_NAME_BYTES = 1 << 20;

    private StreamArchive() {}

    /** Verifies an archive, and leaves the input at its end. */
    public static ArchiveContents check(InputStream in) throws IOException, DamagedArchiveException {
        return check(in, bytes -> {});
    }

    /**
     * Verifies an archive.
     *
     * @param progress receives the decompressed size of each chunk
     */
    public static ArchiveContents check(InputStream in, LongConsumer progress)
            throws IOException, DamagedArchiveException {
        var archive = new PushbackInputStream(new S2Stream(in, progress), MAGIC.length);
        byte[] magic = archive.readNBytes(MAGIC.length);
        if (magic.length == 0) {
            throw new DamagedArchiveException(ArchiveDamage.EMPTY);
        }
        try {
            if (Arrays.equals(magic, MAGIC)) {
                return readMessageList(new DataInputStream(archive));
            }
            archive.unread(magic);
            return TarReader.readToEnd(archive);
        } catch (EOFException e) {
            throw new DamagedArchiveException(ArchiveDamage.TRUNCATED);
        }
    }

    /**
     * Entries with sequence 0 are files: {@code state.json}, which must precede the messages, and one for each
     * consumer.
     */
    private static ArchiveContents readMessageList(DataInputStream archive)
            throws IOException, DamagedArchiveException {
        var consumers = new TreeSet<String>();
        long count = 0;
        long lastSequence = 0;
        boolean hasState = false;

        while (true) {
            long nameLength = readVarint(archive);
            long time = readVarint(archive);
            long sequence = readVarint(archive);
            long headerBytes = readVarint(archive);
            long bodyBytes = readVarint(archive);
            if (nameLength < 0
                    || nameLength > MAX_NAME_BYTES
                    || headerBytes < 0
                    || bodyBytes < 0
                    || headerBytes + bodyBytes < 0) {
                throw DamagedArchiveException.malformed();
            }
            if (nameLength == 0 && time == 0 && sequence == 0 && headerBytes == 0 && bodyBytes == 0) {
                break;
            }
            byte[] name = new byte[(int) nameLength];
            archive.readFully(name);
            archive.skipNBytes(headerBytes + bodyBytes);
            if (sequence != 0) {
                if (!hasState || sequence <= lastSequence) {
                    throw DamagedArchiveException.malformed();
                }
                lastSequence = sequence;
                count++;
                continue;
            }
            String path = new String(name, StandardCharsets.UTF_8);
            if (path.equals("state.json")) {
                hasState = true;
            } else {
                consumers.add(path.substring(path.lastIndexOf('/') + 1));
            }
        }
        if (!hasState || archive.read() >= 0) {
            throw DamagedArchiveException.malformed();
        }
        return new ArchiveContents(ArchiveFormat.MESSAGES, consumers, count, lastSequence);
    }

    private static long readVarint(DataInputStream archive) throws IOException {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            byte next = archive.readByte();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw DamagedArchiveException.malformed();
    }
}
