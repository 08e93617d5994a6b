package io.stretchc.backups.manifest;

import io.stretchc.platform.text.Messages;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Converts the name of an account or a stream to the name of a directory. Plain names stay as they are, because the
 * {@code nats} CLI takes the name of the directory as that of the stream. All other characters are percent-encoded, so
 * that no name can lead to another directory.
 */
public final class DirectoryName {
    private static final String UNESCAPED_PUNCTUATION = "-_.$@+=,~";

    private DirectoryName() {}

    public static String encode(String name) {
        String text = Messages.percentEncode(name, UNESCAPED_PUNCTUATION);
        return text.isEmpty() ? "%" : text.replaceFirst("^[.]", "%2E");
    }

    /** Decodes the name of a directory; empty if this class would not have produced it. */
    public static Optional<String> decode(String directory) {
        if (directory.equals("%")) {
            return Optional.of("");
        }
        try {
            String name = URLDecoder.decode(directory.replace("+", "%2B"), StandardCharsets.UTF_8);
            return encode(name).equals(directory) ? Optional.of(name) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
