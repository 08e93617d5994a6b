package io.stretchc.release;

/** Detects mistyped public nkeys. An nkey ends with a checksum, and nats-server rejects one that does not match. */
public final class PublicNkey {
    private static final String BASE32_ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int BITS_PER_CHARACTER = 5;
    private static final int CHECKSUM_BITS = 16;
    private static final int CRC_POLYNOMIAL = 0x1021;

    private PublicNkey() {}

    /** Returns whether a well-formed key has a wrong checksum: a CRC-16 (XMODEM), stored with its low byte first. */
    public static boolean hasWrongChecksum(String key) {
        if (!key.matches("[A-Z2-7]{56}")) {
            return false;
        }
        int totalBits = key.length() * BITS_PER_CHARACTER;
        int payloadBits = totalBits - CHECKSUM_BITS;
        int computed = 0;
        for (int i = 0; i < payloadBits; i++) {
            int topBit = (computed >> (CHECKSUM_BITS - 1)) & 1;
            computed = (computed << 1) & 0xffff;
            if (topBit != bitAt(key, i)) {
                computed ^= CRC_POLYNOMIAL;
            }
        }
        int stored = 0;
        for (int i = payloadBits; i < totalBits; i++) {
            stored = (stored << 1) | bitAt(key, i);
        }
        int storedHighByteFirst = (stored >> 8) | ((stored & 0xff) << 8);
        return storedHighByteFirst != computed;
    }

    private static int bitAt(String key, int index) {
        int digit = BASE32_ALPHABET.indexOf(key.charAt(index / BITS_PER_CHARACTER));
        return (digit >> (BITS_PER_CHARACTER - 1 - index % BITS_PER_CHARACTER)) & 1;
    }
}
