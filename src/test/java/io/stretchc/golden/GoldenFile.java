package io.stretchc.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file with the expected output of a test. With {@code -Dgolden=write} a file that differs is rewritten, and the test
 * still fails, so that the change is reviewed before it is committed.
 */
public record GoldenFile(Path path) {
    /**
     * Returns whether golden files are to be rewritten. Maven passes an unset property as an empty text or as its
     * placeholder.
     */
    public static boolean isRewriting() {
        return "write".equals(System.getProperty("golden"));
    }

    /** Fails unless the text equals the file byte for byte. */
    public void assertMatches(String actual) {
        String expected = text();
        if (expected.equals(actual)) {
            return;
        }
        if (isRewriting()) {
            write(actual);
            fail("rewrote " + path + "; read the change, then run again without -Dgolden=write");
        }
        assertThat(actual).as("%s (rewrite with -Dgolden=write)", path).isEqualTo(expected);
    }

    private String text() {
        try {
            return Files.exists(path) ? Files.readString(path) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(String text) {
        try {
            Files.createDirectories(path.toAbsolutePath().getParent());
            Files.write(path, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
