package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs commands on the two files of the manual's page on environments. */
class EnvironmentsTest {
    @TempDir
    Path directory = Path.of("");

    private Path base = Path.of("");
    private Path staging = Path.of("");

    @BeforeEach
    void writeTheExamples() throws IOException {
        List<String> examples = Pattern.compile("(?s)```yaml\n(.*?)```")
                .matcher(Files.readString(Path.of("src/docs/environments.md")))
                .results()
                .map(example -> example.group(1))
                .toList();
        base = Files.writeString(
                Files.createDirectory(directory.resolve("base")).resolve("common.yaml"), examples.get(0));
        staging = Files.writeString(directory.resolve("staging.yaml"), examples.get(1));
    }

    private static void edit(Path file, String before, String after) throws IOException {
        assertThat(file).content().contains(before);
        Files.writeString(file, Files.readString(file).replace(before, after));
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private static String assertInvalid(String... files) {
        Invocation run = Invocation.of(
                Stream.concat(Stream.of("validate"), Stream.of(files)).toArray(String[]::new));
        assertThat(run.exit()).as("%s", run).isEqualTo(1);
        return run.out() + run.err();
    }

    @Test
    void configurationsHaveTheValuesOfBothFiles() {
        Invocation run = Invocation.of(
                "compile", staging.toString(), "--out", directory.resolve("out").toString());

        assertThat(run.exit()).as("%s", run).isZero();
        assertThat(directory.resolve("out/STAGING/servers/us_1.conf"))
                .content()
                .contains("emea1.staging.example.net", "/var/lib/nats");
    }

    @Test
    void aFindingOfASharedBaseIsShownOnceWithItsLine() throws IOException {
        edit(base, "replicas: 3", "replica: 3");

        assertThat(assertInvalid(staging.toString(), write("prod.yaml", "extends: staging.yaml\n")))
                .containsOnlyOnce(base + ":13:")
                .contains("replica: 3")
                .doesNotContain("also at");
    }

    @Test
    void aCriticalChangeOfTheBaseIsAnnotatedThere() throws IOException {
        String old = write("old.yaml", "extends: staging.yaml\nstreams: [{ name: ORDERS, replicas: 3 }]\n");
        edit(base, "replicas: 3", "replicas: 1");

        assertThat(Invocation.of("diff", old, staging.toString(), "--format", "github")
                        .out())
                .contains("file=" + base + ",line=13");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    staging.yaml           | in a cycle
    ./base/../staging.yaml | in a cycle
    none.yaml              | no such file
    /etc/base.yaml         | relative path
    base/key.pem           | relative path
    https://a.test/b.yaml  | relative path
    [base/common.yaml]     | relative path
    """)
    void anUnusableBaseIsNamedAtItsReference(String reference, String cause) throws IOException {
        edit(staging, "base/common.yaml", reference);

        assertThat(assertInvalid(staging.toString())).contains(staging + ":1:10: error YM108", cause);
    }

    @Test
    void eightLevelsOfBasesAreTheLimit() throws IOException {
        write("1.yaml", "extends: staging.yaml\n");
        for (int level = 2; level <= 8; level++) {
            write(level + ".yaml", "extends: " + (level - 1) + ".yaml\n");
        }

        assertThat(Invocation.of("validate", directory.resolve("7.yaml").toString())
                        .exit())
                .isZero();
        assertThat(assertInvalid(directory.resolve("8.yaml").toString())).contains("more than 8 levels");
    }

    @Test
    void aSyntaxErrorIsShownInTheBase() throws IOException {
        edit(base, "format: 1", "format: [1");

        assertThat(assertInvalid(staging.toString())).contains(base + ":", "YM101");
    }
}
