package io.stretchc.compiler.check;

/** Recognises misspelt public nkeys. An nkey ends with a checksum, and nats-server refuses one whose checksum is wrong. */
final class PublicNkey {
    private static final String DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int CHECKSUM = 16;

    private PublicNkey() {}

    /** Returns whether a key has the right form, but not the right checksum: a CRC-16 (XMODEM), its lower byte first. */
    static boolean misspelt(String key) {
        if (!key.matches("[A-Z2-7]{56}")) {
            return false;
        }
        int remainder = 0;
        int bits = key.length() * 5 - CHECKSUM;
        int found = 0;
        for (int i = 0; i < key.length() * 5; i++) {
            int bit = DIGITS.indexOf(key.charAt(i / 5)) >> (4 - i % 5) & 1;
            if (i < bits) {
                boolean divides = (remainder >> (CHECKSUM - 1) & 1) != bit;
                remainder = (remainder << 1 & 0xffff) ^ (divides ? 0x1021 : 0);
            } else {
                found = found << 1 | bit;
            }
        }
        return (found >> 8 | (found & 0xff) << 8) != remainder;
    }
}
