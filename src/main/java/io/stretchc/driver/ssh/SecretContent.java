package io.stretchc.driver.ssh;

import io.stretchc.platform.hash.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;

/** The content of a secret file, or a line of an environment file. */
record SecretContent(String base64) {
    static SecretContent of(String text) {
        return new SecretContent(HostScript.encode(text));
    }

    /** Returns the digest as {@code sha256sum} prints it. */
    String digest() {
        MessageDigest digest = Sha256.newDigest();
        digest.update(Base64.getDecoder().decode(base64));
        return Sha256.hex(digest);
    }

    String text() {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return "SecretContent";
    }
}
