package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A topology is read the same in every Unicode encoding and with any line ends. */
class TopologyEncodingTest {
    private static final String TEXT = Topologies.STRETCH.replace("./data/", "./zürich/");

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void unicodeIsReadByItsByteOrderMark(String encoding) throws IOException {
        Path original = Files.writeString(directory.resolve("original.yaml"), TEXT);
        for (String lineEnd : List.of("\r", "\r\n")) {
            String text = "\uFEFF" + TEXT.replace("\n", lineEnd);
            Path saved = Files.write(directory.resolve("saved.yaml"), text.getBytes(Charset.forName(encoding)));

            Invocation diff = Invocation.of("diff", original.toString(), saved.toString(), "--exit-code");

            assertThat(diff.exit()).as(diff.err()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aMissingByteOrderMarkIsNamed(String encoding) throws IOException {
        Path saved = Files.write(directory.resolve("saved.yaml"), TEXT.getBytes(Charset.forName(encoding)));

        assertThat(Invocation.of("validate", saved.toString()).out())
                .contains("error FS101", "UTF-16 or UTF-32 without a byte-order mark");
    }

    @Test
    void anotherEncodingIsRefusedWithTheCause() throws IOException {
        Path saved = Files.write(directory.resolve("saved.yaml"), TEXT.getBytes(StandardCharsets.ISO_8859_1));

        assertThat(Invocation.of("validate", saved.toString()).out()).contains("error FS101", "not UTF-8");
    }
}
