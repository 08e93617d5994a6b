package io.stretchc.backups.manifest;

import io.stretchc.language.diag.Messages;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Turns the name of an account or a stream into the name of a directory. Plain names stay as they are, since the {@code
 * nats} CLI takes the name of the directory as that of the stream. Every other character becomes a percent sign and two
 * digits for each of its bytes, so that no name leads to another directory.
 */
public final class DirectoryName {
    private static final String UNESCAPED_PUNCTUATION = "-_.$@+=,~";

    private DirectoryName() {}

    /** The directory of a name. */
    public static String of(String name) {
        String text = Messages.percent(name, UNESCAPED_PUNCTUATION);
        return text.isEmpty() ? "%" : text.replaceFirst("^[.]", "%2E");
    }

    /** The name that a directory stands for; null if the directory was not named by this class. */
    public static Optional<String> decode(String directory) {
        if (directory.equals("%")) {
            return Optional.of("");
        }
        try {
            String name = URLDecoder.decode(directory.replace("+", "%2B"), StandardCharsets.UTF_8);
            return of(name).equals(directory) ? Optional.of(name) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
