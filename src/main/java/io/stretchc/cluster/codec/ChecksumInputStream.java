package io.stretchc.cluster.codec;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * Computes the CRC-32C of a snapshot file while it is read, leaving out the trailer that holds the stored checksum. A
 * mismatch reveals an edited or damaged file; it is no protection against forgery.
 */
final class ChecksumInputStream extends FilterInputStream {
    private static final int TRAILER_LENGTH = trailer(new CRC32C()).length();

    private final Checksum checksum = new CRC32C();

    /** The last bytes read. They are not in the checksum yet, because they may be the trailer. */
    private byte[] tail = {};

    ChecksumInputStream(InputStream in) {
        super(in);
    }

    /** Returns the end of a file whose preceding bytes have this checksum. */
    static String trailer(Checksum checksum) {
        return ",\n\"checksum\":\"" + format(checksum) + "\"\n}\n";
    }

    private static String format(Checksum checksum) {
        return "crc32c:%08x".formatted(checksum.getValue());
    }

    /** Returns the checksum of everything read, without the trailer, in its stored form. */
    String checksum() {
        return format(checksum);
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = super.read(bytes, offset, length);
        if (count > 0) {
            update(bytes, offset, count);
        }
        return count;
    }

    private void update(byte[] bytes, int offset, int count) {
        byte[] pending = Arrays.copyOf(tail, tail.length + count);
        System.arraycopy(bytes, offset, pending, tail.length, count);
        int covered = Math.max(0, pending.length - TRAILER_LENGTH);
        checksum.update(pending, 0, covered);
        tail = Arrays.copyOfRange(pending, covered, pending.length);
    }
}
