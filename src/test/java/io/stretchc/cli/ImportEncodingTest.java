package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Configurations in encodings that Windows writes. nats-server reads only the last one (2.10.27, 2.15.3). */
class ImportEncodingTest {
    @TempDir
    Path home = Path.of("");

    @ParameterizedTest
    @CsvSource({
        "UTF-16, '', 1, is saved as UTF-16",
        "UTF-16LE, '', 1, is saved as UTF-16",
        "UTF-8, \uFEFF, 1, is saved as UTF-8 with a byte-order mark (BOM)",
        "UTF-8, '', 0, mean the same as these files"
    })
    void importNamesAnEncodingThatNatsServerCannotRead(
            String charset, String mark, int expectedExitCode, String expectedMessage) throws IOException {
        Path file = Files.writeString(
                home.resolve("n1.conf"),
                mark + "server_name: n1\r\nport: 4300\r\njetstream { store_dir: /data }\r\n",
                Charset.forName(charset));
        var err = new StringWriter();

        int exitCode = Main.run(
                new PrintWriter(new StringWriter()),
                new PrintWriter(err),
                InputStream.nullInputStream(),
                Map.of(),
                Terminal.NONE,
                "import",
                file.toString());

        assertThat(err.toString()).contains(expectedMessage);
        assertThat(exitCode).isEqualTo(expectedExitCode);
    }
}
