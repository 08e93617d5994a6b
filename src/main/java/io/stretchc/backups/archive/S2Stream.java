package io.stretchc.backups.archive;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/**
 * Unpacks an S2 stream chunk by chunk and checks each chunk against its CRC-32C, so that no changed byte goes
 * unnoticed. The framing is that of Snappy, with another identifier and blocks of up to 4 MiB. Memory is needed for two
 * blocks.
 */
final class S2Stream extends InputStream {
    private static final int USUAL = 1 << 12;
    private static final int LARGEST = 4 << 20;
    /** A block that cannot be compressed is a few bytes longer. */
    private static final int LARGEST_CHUNK = LARGEST + LARGEST / 6 + 64;

    private static final int COMPRESSED = 0x00;
    private static final int PLAIN = 0x01;
    private static final int NAME = 0xff;
    private static final int FIRST_SKIPPABLE = 0x80;
    private static final byte[][] NAMES = {
        {'S', '2', 's', 'T', 'w', 'O'}, {'s', 'N', 'a', 'P', 'p', 'Y'},
    };

    private final InputStream in;
    private final LongConsumer unpacked;
    private byte[] chunk = new byte[USUAL];
    private byte[] block = new byte[USUAL];
    private final byte[] header = new byte[4];
    private final CRC32C crc = new CRC32C();
    private boolean named;
    private int at;
    private int end;

    /**
     * Creates a stream.
     *
     * @param unpacked receives the number of bytes of each chunk
     */
    S2Stream(InputStream in, LongConsumer unpacked) {
        this.in = in;
        this.unpacked = unpacked;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    /** The next bytes; -1 at the end, which must be the end of a chunk. */
    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        while (at == end) {
            if (!fill()) {
                return -1;
            }
        }
        int n = Math.min(length, end - at);
        System.arraycopy(block, at, to, offset, n);
        at += n;
        return n;
    }

    private static DamagedArchiveException cut() {
        return new DamagedArchiveException("is cut off");
    }

    /** Unpacks the next chunk, which may be empty. Returns whether there was one. */
    private boolean fill() throws IOException {
        int n = in.readNBytes(header, 0, header.length);
        if (n == 0) {
            return false;
        }
        if (n < header.length) {
            throw cut();
        }
        int kind = header[0] & 0xff;
        int length = (header[1] & 0xff) | ((header[2] & 0xff) << 8) | ((header[3] & 0xff) << 16);
        if (!named && kind != NAME) {
            throw new DamagedArchiveException("is not an S2 stream");
        }
        if (length > LARGEST_CHUNK && kind < FIRST_SKIPPABLE) {
            throw new DamagedArchiveException("holds a chunk that is too large");
        }
        if (kind >= FIRST_SKIPPABLE && kind != NAME) {
            if (in.readNBytes(length).length < length) { // read, not skipped: the caller hashes all bytes
                throw cut();
            }
            return true;
        }
        if (chunk.length < length) {
            chunk = new byte[Math.min(LARGEST_CHUNK, length * 2)];
        }
        if (in.readNBytes(chunk, 0, length) < length) {
            throw cut();
        }
        if (kind == NAME) {
            name(length);
            return true;
        }
        if (kind > PLAIN || length < 4) {
            throw new DamagedArchiveException("holds a chunk of an unknown type");
        }
        unpack(kind, length);
        return true;
    }

    private void name(int length) throws DamagedArchiveException {
        for (byte[] name : NAMES) {
            named |= length == name.length && java.util.Arrays.equals(chunk, 0, length, name, 0, length);
        }
        if (!named) {
            throw new DamagedArchiveException("is not an S2 stream");
        }
    }

    private void reserve(long size) throws DamagedArchiveException {
        if (size > LARGEST) {
            throw new DamagedArchiveException("holds a chunk that is too large");
        }
        if (size > block.length) {
            block = new byte[(int) Math.min(LARGEST, size * 2)];
        }
    }

    private void unpack(int kind, int length) throws DamagedArchiveException {
        int size;
        if (kind == COMPRESSED) {
            reserve(S2Block.length(chunk, 4, length));
            size = S2Block.decode(chunk, 4, length, block);
        } else {
            size = length - 4;
            reserve(size);
            System.arraycopy(chunk, 4, block, 0, size);
        }
        crc.reset();
        crc.update(block, 0, size);
        int sum = (int) crc.getValue();
        int masked = ((sum >>> 15) | (sum << 17)) + 0xa282ead8;
        int said = (chunk[0] & 0xff) | ((chunk[1] & 0xff) << 8) | ((chunk[2] & 0xff) << 16) | ((chunk[3] & 0xff) << 24);
        if (masked != said) {
            throw new DamagedArchiveException("was changed: a checksum in it is wrong");
        }
        at = 0;
        end = size;
        unpacked.accept(size);
    }
}
