package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Terminal;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.status.ClusterFixture;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Line wrapping on terminals of 80 and 200 columns. */
class ScreenTest {
    /** Text that is never wrapped: a name, a value, or a command to copy. */
    private static final Pattern UNBREAKABLE = Pattern.compile("(?:.*: )?stretchc .*|\\S*`[^`]*`\\S*|\\S+");

    @TempDir
    static Path home;

    @BeforeAll
    static void files() throws Exception {
        Files.writeString(home.resolve("t.yaml"), Topologies.STRETCH);
        Files.writeString(
                home.resolve("bad.yaml"),
                Topologies.STRETCH.replace("replicas: 3", "replicas: 7").replace("domain: hub", "domian: hub"));
        Files.writeString(home.resolve("new.yaml"), Topologies.STRETCH.replace("domain: hub", "domain: other"));
        try (OutputStream to = Files.newOutputStream(home.resolve("s.json"))) {
            new SnapshotCodec()
                    .write(
                            ClusterFixture.healthy()
                                    .killed("us_1", "us_2", "us_3")
                                    .snapshot(),
                            to);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "validate bad.yaml",
                "status t.yaml --snapshot s.json",
                "verify t.yaml --snapshot s.json",
                "simulate t.yaml --lose us",
                "diff t.yaml new.yaml",
                "plan t.yaml --lost us --snapshot s.json",
                "explain sites.servers",
                "explain IV106",
                "explain PL101",
                "explain --versions",
                "apply --help",
            })
    void outputWrapsAtTheTerminalWidth(String command) {
        List<String> narrow = screen(command, 80);
        List<String> wide = screen(command, 200);

        assertThat(narrow)
                .allMatch(
                        l -> l.length() <= 80 || UNBREAKABLE.matcher(l.strip()).matches());
        assertThat(wide)
                .allMatch(
                        l -> l.length() <= 200 || UNBREAKABLE.matcher(l.strip()).matches());
        assertThat(wide).anyMatch(l -> l.length() > 80).hasSizeLessThan(narrow.size());
    }

    private static List<String> screen(String command, int columns) {
        var shown = new StringWriter();
        var words = new ArrayList<String>();
        for (String word : command.split(" ", -1)) {
            words.add(word.matches(".*[.](yaml|json)") ? home.resolve(word).toString() : word);
        }
        Main.run(
                new PrintWriter(shown),
                new PrintWriter(shown),
                InputStream.nullInputStream(),
                Map.of("NO_COLOR", "1"),
                Terminal.of("out,err," + columns),
                words.toArray(String[]::new));
        return shown.toString().lines().toList();
    }
}
