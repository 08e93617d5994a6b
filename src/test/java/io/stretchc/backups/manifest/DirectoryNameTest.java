package io.stretchc.backups.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DirectoryNameTest {
    @Test
    void plainNamesAreNotEncoded() {
        for (String name : new String[] {"acc1", "KV_bucket", "$G", "a-b.c"}) {
            assertThat(DirectoryName.encode(name)).isEqualTo(name);
        }
    }

    @Test
    void anyNameEncodesToOneSafeDirectoryAndDecodesAgain() {
        for (String name : new String[] {
            "",
            ".",
            "..",
            "../x",
            "/etc",
            "a/b",
            "a\\b",
            "a b",
            "%",
            "%41",
            "é😀",
            "\0",
            "-x",
            ".partial",
            "a:b",
            "$(id)"
        }) {
            String directory = DirectoryName.encode(name);

            assertThat(directory)
                    .doesNotContain("/", "\\", "\0", " ", ":")
                    .isNotEmpty()
                    .doesNotStartWith(".");
            assertThat(DirectoryName.decode(directory)).as(name).contains(name);
        }
    }

    @Test
    void nonCanonicalDirectoryNameDoesNotDecode() {
        assertThat(DirectoryName.decode("%4")).isEmpty();
        assertThat(DirectoryName.decode("%41")).isEmpty();
        assertThat(DirectoryName.decode("a b")).isEmpty();
        assertThat(DirectoryName.decode("%zz")).isEmpty();
    }
}
