package io.stretchc.render.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the comparison of replicas in a real shell, on prepared readings of the servers n1, which leads, and n2. */
@DisabledOnOs(OS.WINDOWS)
final class ShellReplicaGuardTest {
    private static final int READINGS = ReplicaReadings.CONCLUSIVE_COUNT + 1;

    /** Prints the outcome. Each call of {@code all_ours} returns the next reading. */
    private static final String HARNESS = """
            fail() { echo stops; exit; }
            confirm() { echo asks; exit; }
            all_ours() { cat "reading$round"; }
            readings=0
            for round in $ROUNDS; do
              replicas_match --accounts $SELECTION && { echo passes; exit; }
            done
            echo waits
            """;

    @TempDir
    Path home;

    /** A state is the message count, the first and the last sequence, and optionally the size, each with its growth between two readings. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            idle                       | 100 1 100               | 100 1 100               | passes
            busy log                   | 100+50 1 100+50         | 97+50 1 97+50           | passes
            busy log with a gap        | 100+50 1 100+50         | 90+50 1 97+50           | stops
            lost first block           | 90+50 11 100+50         | 100+50 1 100+50         | stops
            different blocks lost      | 90 11 100               | 90 1 100                | stops
            same gaps                  | 99 1 100 990            | 99 1 100 990            | passes
            other gaps                 | 99 1 100 990            | 99 1 100 991            | stops
            other size without gaps    | 100 1 100 990           | 100 1 100 991           | passes
            empty leader               | 0 0 0                   | 100 1 100               | stops
            missed purge               | 0 101 100               | 30 71 100               | stops
            at its limit, equal once   | 100 51+50 150+50        | 100 48+51 147+51        | passes
            at its limit with a gap    | 100 51+20 150+20        | 100 41+20 150+20        | asks
            busy bucket that lost keys | 20 1 100+50             | 15 1 100+50             | asks
            """)
    void onlyEqualReplicasPassWithoutTheOperator(String name, String leader, String follower, String outcome)
            throws Exception {
        writeReadings(leader, follower);

        assertThat(compare("STREAM=S", "")).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            STREAM=S                 | APP/S | asks
            STREAM=S                 | *     | asks
            STREAM=S                 | APP/T | stops
            STREAM=T                 | ''    | passes
            SERVER=n2                | ''    | stops
            SERVER=n3                | ''    | passes
            SERVER=n2 STORAGE=memory | ''    | passes
            SERVER=n2 STORAGE=file   | ''    | stops
            """)
    void aDifferenceThatThePlanAllowsForStillNeedsTheOperator(String selection, String damageAllowed, String outcome)
            throws Exception {
        writeReadings("90 1 100", "100 1 100");

        assertThat(compare(selection, damageAllowed)).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "subject_transform":{"dest":"a.>"}                | passes
            "subject_delete_marker_ttl":1000000000            | passes
            "mirror":{"subject_transforms":[{"dest":"a.>"}]}  | stops
            """)
    void sizesAreNotComparedIfEachReplicaRewritesMessages(String setting, String outcome) throws Exception {
        String reading = report("n1", "99 1 100 990", 0) + report("n2", "99 1 100 991", 0);
        for (int round = 0; round < READINGS; round++) {
            Files.writeString(home.resolve("reading" + round), reading.replace("\"max_age\":0", setting));
        }

        assertThat(compare("STREAM=S", "")).isEqualTo(outcome);
    }

    @Test
    void aMissingReportIsNoMatch() throws Exception {
        assertThat(compare("STREAM=S", "")).isEqualTo("waits");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.1"})
    void aFailoverComparesOnlyStreamsThatAcceptWrites(String version) {
        Plan plan = LostSite.recover(version);
        var guard = new ShellReplicaGuard(plan);

        assertThat(plan.steps())
                .filteredOn(step -> !guard.renderCheck(step).isEmpty())
                .extracting(step -> step.id().text())
                .containsExactly("move-APP-em2");
    }

    private void writeReadings(String leader, String follower) throws IOException {
        for (int round = 0; round < READINGS; round++) {
            Files.writeString(
                    home.resolve("reading" + round), report("n1", leader, round) + report("n2", follower, round));
        }
    }

    private static String report(String server, String state, int round) {
        long[] values = Stream.of((state + " 0").split(" ", -1))
                .map(value -> (value + "+0").split("\\+", -1))
                .mapToLong(terms -> Long.parseLong(terms[0]) + round * Long.parseLong(terms[1]))
                .toArray();
        return """
                {"server":{"name":"%s","host":"h","id":"N"},"data":{"account_details":[{"name":"shop","id":"APP",\
                "stream_detail":[{"name":"S","created":"","cluster":{"name":"C","leader":"n1",\
                "replicas":[{"name":"n2","current":true}]},"config":{"name":"S","retention":"limits","max_age":0,\
                "storage":"file"},"state":{"messages":%s,"first_seq":%s,"last_seq":%s,"bytes":%s}}]}]}}
                """.formatted(server, values[0], values[1], values[2], values[3]);
    }

    private String compare(String selection, String damageAllowed) throws Exception {
        var builder = new ProcessBuilder("sh", "-uc", PackagedText.read("render/replicas.sh") + HARNESS)
                .directory(home.toFile())
                .redirectErrorStream(true);
        String rounds = IntStream.range(0, READINGS).mapToObj(String::valueOf).collect(Collectors.joining(" "));
        builder.environment().putAll(Map.of("ROUNDS", rounds, "SELECTION", selection, "DAMAGE_ALLOWED", damageAllowed));
        try (InputStream output = builder.start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .reduce("", (earlier, later) -> later);
        }
    }
}
