package io.stretchc.backups.archive;

/**
 * Decodes one block of S2. S2 is Snappy with two additions: blocks have up to 4 MiB, and a copy with offset 0 repeats
 * the offset of the previous copy and has its own encoding of lengths. No Java library reads it.
 *
 * <p>A block is its decoded length as a varint, followed by elements. The two low bits of an element's first byte tell
 * whether it is a literal, or a copy of earlier output with an offset of 1, 2 or 4 bytes.
 */
final class S2Block {
    private static final int LITERAL = 0;
    private static final int COPY_1 = 1;
    private static final int COPY_2 = 2;

    private final byte[] in;
    private final int end;
    private int position;

    private S2Block(byte[] in, int position, int end) {
        this.in = in;
        this.position = position;
        this.end = end;
    }

    /**
     * Decodes a block.
     *
     * @param out the destination, large enough for the largest block
     * @return the number of bytes written to {@code out}
     */
    static int decode(byte[] in, int begin, int end, byte[] out) throws DamagedArchiveException {
        return new S2Block(in, begin, end).decodeInto(out);
    }

    /** Returns the decoded length that a block declares, in bytes. */
    static long decodedLength(byte[] in, int begin, int end) throws DamagedArchiveException {
        return new S2Block(in, begin, end).decodedLength();
    }

    private long decodedLength() throws DamagedArchiveException {
        long length = 0;
        int shift = 0;
        int nextByte;
        do {
            nextByte = readByte();
            length |= (long) (nextByte & 0x7f) << shift;
            shift += 7;
        } while (nextByte >= 0x80 && shift < 35);
        return length;
    }

    private int decodeInto(byte[] out) throws DamagedArchiveException {
        long length = decodedLength();
        if (length > out.length) {
            throw corrupt();
        }
        int expectedLength = (int) length;
        int written = 0;
        int offset = 0;
        while (position < end) {
            int tag = readByte();
            int tagType = tag & 3;
            int runLength;
            if (tagType == LITERAL) {
                runLength = literalLength(tag >> 2);
                if (runLength < 0 || runLength > end - position || runLength > expectedLength - written) {
                    throw corrupt();
                }
                System.arraycopy(in, position, out, written, runLength);
                position += runLength;
                written += runLength;
                continue;
            }
            if (tagType == COPY_1) {
                int shortOffset = ((tag & 0xe0) << 3) | readByte();
                runLength = (tag >> 2) & 7;
                if (shortOffset == 0) {
                    runLength = repeatLength(runLength);
                } else {
                    offset = shortOffset;
                }
                runLength += 4;
            } else {
                runLength = 1 + (tag >> 2);
                offset = readLittleEndian(tagType == COPY_2 ? 2 : 4);
            }
            if (offset <= 0 || offset > written || runLength > expectedLength - written) {
                throw corrupt();
            }
            copy(out, written, offset, runLength);
            written += runLength;
        }
        if (written != expectedLength) {
            throw corrupt();
        }
        return written;
    }

    /** Codes from 60 to 63 mean that the length follows in 1 to 4 bytes. */
    private int literalLength(int code) throws DamagedArchiveException {
        return code < 60 ? code + 1 : readLittleEndian(code - 59) + 1;
    }

    /** Codes from 5 to 7 mean that the length follows in 1 to 3 bytes. */
    private int repeatLength(int code) throws DamagedArchiveException {
        return switch (code) {
            case 5 -> readLittleEndian(1) + 4;
            case 6 -> readLittleEndian(2) + (1 << 8);
            case 7 -> readLittleEndian(3) + (1 << 16);
            default -> code;
        };
    }

    /**
     * Copies earlier output. If source and destination overlap, the copy repeats its own output, and so must go byte by
     * byte.
     */
    private static void copy(byte[] out, int position, int offset, int runLength) {
        if (runLength <= offset) {
            System.arraycopy(out, position - offset, out, position, runLength);
            return;
        }
        for (int i = position; i < position + runLength; i++) {
            out[i] = out[i - offset];
        }
    }

    private int readLittleEndian(int bytes) throws DamagedArchiveException {
        int value = 0;
        for (int i = 0; i < bytes; i++) {
            value |= readByte() << (8 * i);
        }
        return value;
    }

    private int readByte() throws DamagedArchiveException {
        if (position >= end) {
            throw corrupt();
        }
        return in[position++] & 0xff;
    }

    private static DamagedArchiveException corrupt() {
        return new DamagedArchiveException(ArchiveDamage.CORRUPT_BLOCK);
    }
}
