package io.stretchc.backups.archive;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/**
 * Decompresses an S2 stream chunk by chunk, and checks each chunk against its CRC-32C. The framing is that of Snappy,
 * with another identifier and blocks of up to 4 MiB. Each chunk has a type byte, a 3-byte length and, if it has data, a
 * checksum. Memory is needed for two blocks.
 */
final class S2Stream extends InputStream {
    private static final int INITIAL_BUFFER_BYTES = 1 << 12;
    private static final int MAX_BLOCK_BYTES = 4 << 20;
    /** An incompressible block grows a little when it is encoded. */
    private static final int MAX_CHUNK_BYTES = MAX_BLOCK_BYTES + MAX_BLOCK_BYTES / 6 + 64;

    private static final int CHECKSUM_BYTES = 4;
    private static final int COMPRESSED = 0x00;
    private static final int UNCOMPRESSED = 0x01;
    private static final int STREAM_IDENTIFIER = 0xff;
    private static final int FIRST_SKIPPABLE = 0x80;
    private static final byte[][] IDENTIFIERS = {
        {'S', '2', 's', 'T', 'w', 'O'}, {'s', 'N', 'a', 'P', 'p', 'Y'},
    };

    private final InputStream in;
    private final LongConsumer progress;
    private byte[] chunk = new byte[INITIAL_BUFFER_BYTES];
    private byte[] block = new byte[INITIAL_BUFFER_BYTES];
    private final byte[] header = new byte[4];
    private final CRC32C crc = new CRC32C();
    private boolean identified;
    private int position;
    private int end;

    /**
     * Creates a stream.
     *
     * @param progress receives the decompressed size of each chunk
     */
    S2Stream(InputStream in, LongConsumer progress) {
        this.in = in;
        this.progress = progress;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    /** Reads decompressed bytes. The input may end only between two chunks. */
    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        while (position == end) {
            if (!readChunk()) {
                return -1;
            }
        }
        int count = Math.min(length, end - position);
        System.arraycopy(block, position, buffer, offset, count);
        position += count;
        return count;
    }

    private static DamagedArchiveException truncated() {
        return new DamagedArchiveException(ArchiveDamage.TRUNCATED);
    }

    /** Reads the next chunk, which may have no data. Returns false at the end of the input. */
    private boolean readChunk() throws IOException {
        int count = in.readNBytes(header, 0, header.length);
        if (count == 0) {
            return false;
        }
        if (count < header.length) {
            throw truncated();
        }
        int chunkType = header[0] & 0xff;
        int length = littleEndian(header, 1, 3);
        if (!identified && chunkType != STREAM_IDENTIFIER) {
            throw new DamagedArchiveException(ArchiveDamage.NOT_S2);
        }
        if (length > MAX_CHUNK_BYTES && chunkType < FIRST_SKIPPABLE) {
            throw new DamagedArchiveException(ArchiveDamage.CHUNK_TOO_LARGE);
        }
        if (chunkType >= FIRST_SKIPPABLE && chunkType != STREAM_IDENTIFIER) {
            if (in.readNBytes(length).length
                    < length) { // The chunk is read instead of skipped, because the caller hashes all bytes.
                throw truncated();
            }
            return true;
        }
        if (chunk.length < length) {
            chunk = new byte[Math.min(MAX_CHUNK_BYTES, length * 2)];
        }
        if (in.readNBytes(chunk, 0, length) < length) {
            throw truncated();
        }
        if (chunkType == STREAM_IDENTIFIER) {
            checkIdentifier(length);
            return true;
        }
        if (chunkType > UNCOMPRESSED || length < CHECKSUM_BYTES) {
            throw new DamagedArchiveException(ArchiveDamage.UNKNOWN_CHUNK);
        }
        unpack(chunkType, length);
        return true;
    }

    private void checkIdentifier(int length) throws DamagedArchiveException {
        for (byte[] identifier : IDENTIFIERS) {
            identified |= length == identifier.length && Arrays.equals(chunk, 0, length, identifier, 0, length);
        }
        if (!identified) {
            throw new DamagedArchiveException(ArchiveDamage.NOT_S2);
        }
    }

    private void ensureBlockCapacity(long size) throws DamagedArchiveException {
        if (size > MAX_BLOCK_BYTES) {
            throw new DamagedArchiveException(ArchiveDamage.CHUNK_TOO_LARGE);
        }
        if (size > block.length) {
            block = new byte[(int) Math.min(MAX_BLOCK_BYTES, size * 2)];
        }
    }

    private void unpack(int chunkType, int length) throws DamagedArchiveException {
        int size;
        if (chunkType == COMPRESSED) {
            ensureBlockCapacity(S2Block.decodedLength(chunk, CHECKSUM_BYTES, length));
            size = S2Block.decode(chunk, CHECKSUM_BYTES, length, block);
        } else {
            size = length - CHECKSUM_BYTES;
            ensureBlockCapacity(size);
            System.arraycopy(chunk, CHECKSUM_BYTES, block, 0, size);
        }
        crc.reset();
        crc.update(block, 0, size);

        int storedChecksum = littleEndian(chunk, 0, CHECKSUM_BYTES);
        if (mask((int) crc.getValue()) != storedChecksum) {
            throw new DamagedArchiveException(ArchiveDamage.WRONG_CHECKSUM);
        }
        position = 0;
        end = size;
        progress.accept(size);
    }

    /** Masks a CRC-32C as the Snappy framing format prescribes. */
    private static int mask(int checksum) {
        return Integer.rotateRight(checksum, 15) + 0xa282ead8;
    }

    private static int littleEndian(byte[] bytes, int offset, int length) {
        int value = 0;
        for (int i = 0; i < length; i++) {
            value |= (bytes[offset + i] & 0xff) << (8 * i);
        }
        return value;
    }
}
