package io.stretchc.platform.hash;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The only place that computes SHA-256 digests. */
public final class Sha256 {
    private static final String PREFIX = "sha256:";

    private Sha256() {}

    public static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /** Completes the digest and returns it as 64 lower-case hexadecimal digits. */
    public static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Completes the digest and returns it as {@code sha256:} and hexadecimal digits. */
    public static String prefixedHex(MessageDigest digest) {
        return PREFIX + hex(digest);
    }

    /** The digest of a text in UTF-8. */
    public static byte[] bytes(String text) {
        return newDigest().digest(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The digest of a text in UTF-8, in hexadecimal digits. */
    public static String hex(String text) {
        return HexFormat.of().formatHex(bytes(text));
    }

    /** The digest of a text in UTF-8, as {@code sha256:} and its hexadecimal digits. */
    public static String prefixedHex(String text) {
        return PREFIX + hex(text);
    }
}
