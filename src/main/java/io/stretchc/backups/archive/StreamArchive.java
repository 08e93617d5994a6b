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
 * Reads the archive of a stream, {@code stream.tar.s2} or {@code stream.arc.s2}, to its end, as the server that
 * restores it will: it unpacks every chunk of S2, compares it with its CRC-32C, and checks that the content is
 * well-formed up to the mark at its end. Up to nats-server 2.14 an archive is a tar of the store's files, which ends
 * with two empty blocks and contains a file {@code errors.txt} if the server met a fault. From 2.15 on it is a list of
 * messages that begins with {@code NATSARC1} and ends with an entry without a name. Of consumers, only the names are read. The
 * messages in the block files of a tar have checksums of their own, which only the server checks.
 */
public final class StreamArchive {
    private static final byte[] MAGIC = "NATSARC1".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_NAME_BYTES = 1 << 20;

    private StreamArchive() {}

    /** Reads an archive and leaves the stream at its end. */
    public static ArchiveContents check(InputStream in) throws IOException, DamagedArchiveException {
        return check(in, bytes -> {});
    }

    /**
     * Reads an archive.
     *
     * @param progress receives the number of bytes of each chunk
     */
    public static ArchiveContents check(InputStream in, LongConsumer progress)
            throws IOException, DamagedArchiveException {
        var archive = new PushbackInputStream(new S2Stream(in, progress), MAGIC.length);
        byte[] magic = archive.readNBytes(MAGIC.length);
        if (magic.length == 0) {
            throw new DamagedArchiveException("is empty");
        }
        try {
            if (Arrays.equals(magic, MAGIC)) {
                return readMessageList(new DataInputStream(archive));
            }
            archive.unread(magic);
            return new TarReader(new DataInputStream(archive)).readToEnd();
        } catch (EOFException e) {
            throw new DamagedArchiveException("is cut off");
        } catch (NumberFormatException e) {
            throw DamagedArchiveException.malformed();
        }
    }

    private static ArchiveContents readMessageList(DataInputStream archive)
            throws IOException, DamagedArchiveException {
        var consumers = new TreeSet<String>();
        long count = 0;
        long lastSequence = 0;
        boolean hasState = false;
        byte[] name = new byte[256];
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
            name = name.length < nameLength ? new byte[(int) nameLength] : name;
            archive.readFully(name, 0, (int) nameLength);
            archive.skipNBytes(headerBytes + bodyBytes);
            if (sequence != 0) {
                if (!hasState || sequence <= lastSequence) {
                    throw DamagedArchiveException.malformed();
                }
                lastSequence = sequence;
                count++;
                continue;
            }
            String path = new String(name, 0, (int) nameLength, StandardCharsets.UTF_8);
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
