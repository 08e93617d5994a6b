package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Terminal;
import io.stretchc.golden.GoldenFile;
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
        "UTF-16, '', 1, utf-16.txt",
        "UTF-16LE, '', 1, utf-16.txt",
        "UTF-8, \uFEFF, 1, utf-8-bom.txt",
        "UTF-8, '', 0, utf-8.txt"
    })
    void importNamesAnEncodingThatNatsServerCannotRead(String charset, String mark, int expectedExitCode, String golden)
            throws IOException {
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

        assertThat(exitCode).isEqualTo(expectedExitCode);
        new GoldenFile(Path.of("src/test/golden/cli/import-encoding", golden))
                .assertMatches(err.toString().replace(home.toString(), "$WORK"));
    }
}
