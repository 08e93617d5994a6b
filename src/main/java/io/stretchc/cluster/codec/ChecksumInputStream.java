package io.stretchc.cluster.codec;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * A text that ends with a checksum of everything before it, which is computed while the text is read. It reveals a file
 * that was edited or damaged. Like any hash without a key, it does not prevent anybody from making another file.
 */
final class ChecksumInputStream extends FilterInputStream {
    private static final String SEAL = ",\n\"checksum\":\"crc32c:01234567\"\n}\n";

    private final Checksum checksum = fresh();
    private byte[] held = {};

    ChecksumInputStream(InputStream in) {
        super(in);
    }

    /**
     * Creates an empty content. CRC-32C is used because every Java computes it at the speed of memory, even before
     * anything is compiled.
     */
    static Checksum fresh() {
        return new CRC32C();
    }

    /** The form of the checksum in files. */
    static String text(Checksum checksum) {
        return "crc32c:%08x".formatted(checksum.getValue());
    }

    /** The checksum of everything that was read, except for the end of the text that can hold the checksum itself. */
    String checksum() {
        return text(checksum);
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int n = super.read(bytes, offset, length);
        if (n > 0) {
            hold(bytes, offset, n);
        }
        return n;
    }

    private void hold(byte[] bytes, int offset, int n) {
        byte[] all = Arrays.copyOf(held, held.length + n);
        System.arraycopy(bytes, offset, all, held.length, n);
        int covered = Math.max(0, all.length - SEAL.length());
        checksum.update(all, 0, covered);
        held = Arrays.copyOfRange(all, covered, all.length);
    }
}
