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
    private static final int LONGEST_NAME = 1 << 20;

    private StreamArchive() {}

    /** Reads an archive and leaves the stream at its end. */
    public static Contents check(InputStream in) throws IOException, DamagedArchiveException {
        return check(in, bytes -> {});
    }

    /**
     * Reads an archive.
     *
     * @param unpacked receives the number of bytes of each chunk
     */
    public static Contents check(InputStream in, LongConsumer unpacked) throws IOException, DamagedArchiveException {
        var archive = new PushbackInputStream(new S2Stream(in, unpacked), MAGIC.length);
        byte[] first = archive.readNBytes(MAGIC.length);
        if (first.length == 0) {
            throw new DamagedArchiveException("is empty");
        }
        try {
            if (Arrays.equals(first, MAGIC)) {
                return messages(new DataInputStream(archive));
            }
            archive.unread(first);
            return new TarWalk(new DataInputStream(archive)).walk();
        } catch (EOFException e) {
            throw new DamagedArchiveException("is cut off");
        } catch (NumberFormatException e) {
            throw DamagedArchiveException.misshapen();
        }
    }

    private static Contents messages(DataInputStream archive) throws IOException, DamagedArchiveException {
        var consumers = new TreeSet<String>();
        long count = 0;
        long last = 0;
        boolean state = false;
        byte[] name = new byte[256];
        while (true) {
            long nameLength = varint(archive);
            long time = varint(archive);
            long sequence = varint(archive);
            long head = varint(archive);
            long body = varint(archive);
            if (nameLength < 0 || nameLength > LONGEST_NAME || head < 0 || body < 0 || head + body < 0) {
                throw DamagedArchiveException.misshapen();
            }
            if (nameLength == 0 && time == 0 && sequence == 0 && head == 0 && body == 0) {
                break;
            }
            name = name.length < nameLength ? new byte[(int) nameLength] : name;
            archive.readFully(name, 0, (int) nameLength);
            archive.skipNBytes(head + body);
            if (sequence != 0) {
                if (!state || sequence <= last) {
                    throw DamagedArchiveException.misshapen();
                }
                last = sequence;
                count++;
                continue;
            }
            String path = new String(name, 0, (int) nameLength, StandardCharsets.UTF_8);
            if (path.equals("state.json")) {
                state = true;
            } else {
                consumers.add(path.substring(path.lastIndexOf('/') + 1));
            }
        }
        if (!state || archive.read() >= 0) {
            throw DamagedArchiveException.misshapen();
        }
        return new Contents(ArchiveFormat.MESSAGES, consumers, count, last);
    }

    private static long varint(DataInputStream archive) throws IOException {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            byte next = archive.readByte();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw DamagedArchiveException.misshapen();
    }
}
