package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The programs and files around the shipped scheduled backup. */
final class BackupTools {
    static final Path EXAMPLES = Path.of("src/docs/examples").toAbsolutePath();
    static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Path SCRIPT =
            Path.of("src/test/resources/io/stretchc/backups/backup-tools").toAbsolutePath();

    /** Whose build of restic is used. Debian's is the older one. */
    enum Restic {
        DEBIAN("debian/usr"),
        CONDA_FORGE("conda");

        private final String prefix;

        Restic(String prefix) {
            this.prefix = prefix;
        }
    }

    private BackupTools() {}

    /** Fetches the programs, and returns the directory of conda-forge's restic. It takes Debian and micromamba. */
    static Path fetch() {
        return Path.of(run("fetch").strip());
    }

    /** Installs this build below a directory, with all that the shipped script needs except a shell's utilities. */
    static Path install(Path root, Restic restic) {
        fetch();
        run("root", root.toString(), System.getProperty("java.home"), restic.prefix);
        return root;
    }

    static List<String> command(String... arguments) {
        return Stream.concat(Stream.of("bash", SCRIPT.toString()), Stream.of(arguments))
                .toList();
    }

    /** Returns the value for a stream of the account {@code APP} that the shipped alert would read from these metrics. */
    static Instant savedUntil(String metrics, String stream) throws IOException {
        Matcher rule = Pattern.compile("JetStreamBackupStale\\s+expr: .*?(stretchc_\\w+)")
                .matcher(Files.readString(Path.of("src/docs/alerts.yaml")));
        assertThat(rule.find()).isTrue();
        List<String> samples = metrics.lines()
                .filter(line -> line.startsWith(rule.group(1) + "{") && line.contains("stream=\"" + stream + "\""))
                .toList();
        assertThat(samples).as(metrics).singleElement().asString().contains("cluster=\"PROD\"", "account=\"APP\"");
        return Instant.ofEpochSecond((long) Double.parseDouble(samples.get(0).replaceFirst(".* ", "")));
    }

    private static String run(String... arguments) {
        ProcessResult result = ProcessRunner.run(TIMEOUT, command(arguments).toArray(String[]::new));
        assertThat(result.isSuccess()).as("%s", result).isTrue();
        return result.out();
    }
}
