package io.stretchc.render.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.golden.GoldenFile;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.render.PlanView;
import io.stretchc.render.ShellPlan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs runbooks in a real shell, with a fake {@code nats} CLI that records its calls and replies as a cluster would.
 */
class ShellPlanTest {
    private static final int EXIT_STOPPED = 5;

    /**
     * The fake CLI. The servers in {@code UP} are reachable. {@code LEADER} claims to lead a meta group of {@code SIZE}
     * peers, and lists {@code OTHERS} as its followers. Those in {@code SILENT} respond only to a ping.
     */
    private static final String FAKE_NATS = """
            #!/bin/sh
            { for word in "$@"; do printf '<%s>' "$word"; done; echo; } >> "$CALLS"
            answer() {
              printf '{"server":{"name":"%s","cluster":"STRETCH","domain":"hub"},"data":{"meta_cluster":{' "$1"
              printf '"name":"STRETCH",'
              [ -z "$LEADER" ] || printf '"leader":"%s",' "$LEADER"
              printf '"replicas":['
              [ "$1" != "$LEADER" ] || for other in $OTHERS; do printf '{"name":"%s","current":true,"active":1},' "$other"; done
              printf '],"cluster_size":%s,"quorum_needed":%s%s},' "$SIZE" "$QUORUM" "$RESCUE"
              tag=ha:1
              ! grep -qF '<stream><edit>' "$CALLS" || tag=dc:2
              printf '"stream_detail":[{"name":"%s","created":"","config":{"placement":{"tags":["%s"]}},' "$STREAM" "$tag"
              printf '"state":{"messages":%s,"last_seq":%s}}]}}\\n' "$LAST" "$LAST"
            }
            case "$1 $2 $3" in
              "server request jetstream")
                for name in $UP; do answer "$name"; done ;;
              "request --raw --replies=0")
                for name in $UP $SILENT; do printf '{"server":{"name":"%s","cluster":"STRETCH","domain":"hub"}}\\n' "$name"; done ;;
              "stream info --json")
                printf '  "leader": "emea_1",\\n "current": true,\\n  "current": true\\n  "last_seq": %s,\\n' "$LAST"
                printf '  "consumer_count": %s\\n' "$CONSUMERS" ;;
            esac
            """;

    /** A fake {@code date} that advances by ten seconds at each call, so that timeouts expire without waiting. */
    private static final String FAKE_DATE = """
            #!/bin/sh
            echo . >> "$CALLS.times"
            echo $(($(wc -l < "$CALLS.times") * 10))
            """;

    @TempDir
    Path temporary = Path.of("");

    private String nats = FAKE_NATS;

    private final Map<String, String> environment = new TreeMap<>(Map.of(
            "UP", "emea_1 emea_2 emea_3",
            "LEADER", "emea_1",
            "OTHERS", "emea_2 emea_3",
            "SIZE", "3",
            "QUORUM", "2",
            "RESCUE", "",
            "STREAM", "foo",
            "CONSUMERS", "0",
            "LAST", "5"));

    static List<String> scenarios() {
        return PlannedScenario.WORDS;
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void everyConditionIsCheckedOrAskedFor(String scenario) throws Exception {
        Plan plan = PlannedScenario.of(scenario, "2.10.27").plan();
        Path script = writeScript(plan);
        assertThat(new ProcessBuilder("sh", "-n", script.toString()).start().waitFor())
                .isZero();

        String text = Files.readString(script).replace("'\\''", "'");
        for (Step step : plan.steps()) {
            String block = text.substring(text.indexOf("\n# " + step.id() + ": "));
            String body = block.substring(0, block.indexOf("\nfi\n"));
            for (Condition condition : step.before()) {
                assertThat(body)
                        .contains(
                                condition instanceof Unreachable unreachable
                                        ? "unreachable " + ShellText.quoteNames(unreachable.servers()) + " || fail "
                                        : condition.describe());
            }
            step.after().forEach(condition -> assertThat(body).contains(condition.describe()));
        }
    }

    @Test
    void theScriptStopsInsteadOfMovingTheOnlyReplicaOfAStream() throws Exception {
        Plan plan = PlannedScenario.of("converge", "2.12.15").plan();

        String script = Files.readString(writeScript(plan));

        assertThat(script.substring(0, script.indexOf("\nif begin ")))
                .contains("say 'Warning: this script stops at step `move-APP-moves`");
        assertThat(script.substring(script.indexOf("\n# move-APP-moves: "), script.indexOf("\n# await-APP-moves: ")))
                .contains("fail 'On this version, only `stretchc apply` can move")
                .doesNotContain("nats stream edit");
    }

    @ParameterizedTest
    @CsvSource({"converge, 2.15.3", "recover, 2.12.15"})
    void theScriptMakesOtherMoves(String scenario, String version) throws Exception {
        Plan plan = PlannedScenario.of(scenario, version).plan();

        assertThat(plan.steps())
                .anyMatch(step -> step.action().destinationTags().isPresent());
        assertThat(Files.readString(writeScript(plan))).doesNotContain("only `stretchc apply` can move");
    }

    @Test
    void anUpgradeStopsUnlessTheOperatorConfirmsThatStreamsKeepTheirQuorum() throws Exception {
        environment.put("UP", "emea_1 emea_2 emea_3 us_1 us_2 us_3");
        environment.put("OTHERS", "emea_2 emea_3 us_1 us_2 us_3");
        Plan plan = PlannedScenario.of("upgrade", "2.10.27").plan();
        markOtherStepsFinished(plan, "upgrade-");

        assertThat(runScript(writeScript(plan), "no\n")).isEqualTo(EXIT_STOPPED);
        assertLastStepMatches("quorum-not-confirmed.txt");
    }

    @Test
    void aStreamIsNotMovedWhileItsSurvivingReplicaLacksMessages() throws Exception {
        environment.put("LAST", "4");

        assertThat(runSteps(LostSite.recover("2.10.27"), "move-APP-foo")).isEqualTo(EXIT_STOPPED);
        assertLastStepMatches("replica-lacks-messages.txt");
        assertThat(readCalls()).noneMatch(c -> c.startsWith("<stream><edit>"));
    }

    @Test
    void theOperatorChecksConsumersOnlyIfThereAreAny() throws Exception {
        assertThat(runSteps(LostSite.recover("2.10.27"), "await-APP-foo"))
                .as(readOutput())
                .isZero();
        assertThat(readOutput()).doesNotContain("nats consumer report");

        environment.put("CONSUMERS", "2");
        assertThat(runSteps(LostSite.recover("2.10.27"), "await-APP-foo"))
                .as(readOutput())
                .isZero();
        assertThat(readOutput()).contains("nats consumer report --context=APP foo");
    }

    @Test
    void aSecondRunResumesAfterTheFinishedSteps() throws Exception {
        Plan plan = LostSite.recover("2.10.27");
        Path script = writeScript(plan);
        assertThat(runScript(script, "done\nno\n")).isEqualTo(EXIT_STOPPED);
        assertThat(temporary.resolve("progress")).hasContent("census\nattest-us");
        assertThat(readOutput()).contains(instructionsOf(plan, "attest-us"));

        assertThat(runScript(script, "no\n")).isEqualTo(EXIT_STOPPED);
        assertThat(readOutput())
                .contains(instructionsOf(plan, "copy-stores"))
                .doesNotContain(instructionsOf(plan, "attest-us"));
    }

    /** Five messages arrive between two observations. */
    @ParameterizedTest
    @CsvSource({"2, 0", "5, 0", "6, 5"})
    void replicaCountsAsCurrentIfItLacksOnlyNewMessages(int lag, int exit) throws Exception {
        String busy = FAKE_NATS.replace(
                "\"current\": true,\\n  \"current\": true\\n  \"last_seq\": %s,\\n' \"$LAST\"",
                "\"current\": true\\n }\\n \"current\": false,\\n \"lag\": " + lag
                        + "\\n }\\n \"last_seq\": %s,\\n' $(($(wc -l < \"$CALLS\") * 5))");
        assertThat(busy).isNotEqualTo(FAKE_NATS);
        nats = busy;

        assertThat(runSteps(LostSite.recover("2.10.27"), "await-APP-foo"))
                .as(readOutput())
                .isEqualTo(exit);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "it's",
                "a\"b",
                "$(touch pwned)",
                "`touch pwned`",
                "a;touch pwned",
                "-f",
                "--help",
                "a b",
                "*",
                "$HOME",
                "\\",
                "'",
                "&touch pwned",
                "#x",
                "!x",
                "|touch pwned"
            })
    void streamNameWithShellSyntaxIsPassedAsOneLiteralWord(String name) throws Exception {
        ClusterFixture world = LostSite.of("2.10.27");
        world.with(name, new ClusterFixture.Stream("emea_1", "us_1", "us_2"));
        world.stream(name).leader = null;
        world.stream(name).messages.remove("us_1");
        world.stream(name).messages.remove("us_2");

        String json = ShellText.toServerJson(name);
        environment.put("STREAM", json.substring(1, json.length() - 1));
        Plan plan = plan(world);
        Step move = plan.steps().stream()
                .filter(s -> s.action() instanceof MoveStream action
                        && action.stream().name().equals(name))
                .findFirst()
                .orElseThrow();

        assertThat(runSteps(plan, move.id().text())).as(readOutput()).isZero();

        String word = name.startsWith("-") ? "<--><" + name + ">" : "<" + name + ">";
        assertThat(readCalls())
                .contains("<stream><edit><-f><--tag=dc:2><--metadata=stretchc.former_tags=ha:1>"
                        + "<--metadata=stretchc.given_tags=dc:2><--context=APP>" + word);
        assertThat(temporary.resolve("pwned")).doesNotExist();
    }

    @Test
    void plannerRefusesAStreamNameWithALineBreak() {
        ClusterFixture world = LostSite.of("2.10.27");
        world.with("a\nb", new ClusterFixture.Stream("emea_1", "us_1", "us_2"));

        assertThat(LostSite.refused(
                        LostSite.result(world, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null)))
                .isNotEmpty();
    }

    @Test
    void scriptStopsUnlessTheOperatorTypesDone() throws Exception {
        Path script = writeScript(LostSite.recover("2.10.27"));

        assertThat(runScript(script, "no\n")).isEqualTo(EXIT_STOPPED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.1"})
    void reachableServerIsNotRemoved(String version) throws Exception {
        environment.put("OTHERS", "emea_2 emea_3 us_1 us_2 us_3");
        environment.put("UP", "emea_1 emea_2 emea_3 us_1");

        assertThat(runSteps(LostSite.recover(version), "remove-us_1")).isEqualTo(EXIT_STOPPED);
        assertLastStepMatches("removal-of-reachable-server.txt");
        assertThat(readCalls()).noneMatch(c -> c.contains("peer-remove"));
    }

    @Test
    void serverThatRespondsOnlyToThePingIsNotRemoved() throws Exception {
        environment.put("OTHERS", "emea_2 emea_3 us_1 us_2 us_3");
        environment.put("SILENT", "us_1");

        assertThat(runSteps(LostSite.recover("2.15.1"), "remove-us_1")).isEqualTo(EXIT_STOPPED);
        assertThat(readCalls()).noneMatch(c -> c.contains("peer-remove"));
    }

    @Test
    void waitForTheLossOfTheMetaLeaderGoesOnWhileARunningServerDoesNotReport() throws Exception {
        environment.put("LEADER", "");
        environment.put("UP", "emea_2 emea_3");
        environment.put("SILENT", "emea_1");
        Plan plan = LostSite.recover("2.15.1");
        Step rescue = plan.steps().stream()
                .filter(step -> step.before().contains(new MetaCondition.NoMetaLeaderKnown()))
                .findFirst()
                .orElseThrow();

        assertThat(runSteps(plan, rescue.id().text())).isEqualTo(EXIT_STOPPED);
        assertThat(readOutput()).contains("Unknown: emea_1 runs, but did not report.");
        assertThat(readCalls()).noneMatch(c -> c.contains("RESCUE"));
    }

    @Test
    void removalIsRequestedForAnUnreachableServer() throws Exception {
        environment.put("OTHERS", "emea_2 emea_3 us_1 us_2 us_3");

        assertThat(runSteps(LostSite.recover("2.15.1"), "remove-us_1")).isEqualTo(EXIT_STOPPED);
        assertLastStepMatches("removal-times-out.txt");
        assertThat(readCalls()).contains("<server><raft><peer-remove><-f><us_1><--context=admin>");
    }

    /**
     * Three of six peers are no quorum, so the leader cannot commit. Yet no rescue is possible while servers name it.
     */
    @Test
    void rescueIsNotRequestedWhileALeaderWithoutQuorumIsStillNamed() throws Exception {
        environment.put("OTHERS", "emea_2 emea_3 us_1 us_2 us_3");
        environment.put("SIZE", "6");
        environment.put("QUORUM", "4");

        assertThat(runSteps(LostSite.recover("2.15.1"), "rescue")).isEqualTo(EXIT_STOPPED);
        assertLastStepMatches("rescue-with-named-leader.txt");
        assertThat(readCalls()).noneMatch(c -> c.contains("META.RESCUE"));
    }

    @Test
    void rescueIsRequestedWhenNoServerNamesALeader() throws Exception {
        environment.put("LEADER", "");
        environment.put("SIZE", "6");

        assertThat(runSteps(LostSite.recover("2.15.1"), "rescue")).isEqualTo(EXIT_STOPPED);
        assertThat(readCalls().stream().filter(c -> c.contains("META.RESCUE"))).hasSizeGreaterThan(1);
    }

    @Test
    void leaderWithALoweredQuorumCompletesTheRescueStep() throws Exception {
        environment.put("SIZE", "6");
        environment.put("QUORUM", "3");
        environment.put("RESCUE", ",\"rescue\":true");

        assertThat(runSteps(LostSite.recover("2.15.1"), "rescue"))
                .as(readOutput())
                .isZero();
    }

    @Test
    void rescueIsNotRequestedWhenALostServerIsReachable() throws Exception {
        environment.put("LEADER", "");
        environment.put("UP", "emea_1 emea_2 emea_3 us_2");

        assertThat(runSteps(LostSite.recover("2.15.1"), "rescue")).isEqualTo(EXIT_STOPPED);
        assertLastStepMatches("rescue-with-reachable-lost-server.txt");
        assertThat(readCalls()).noneMatch(c -> c.contains("META.RESCUE"));
    }

    @Test
    void rescueStopsIfTheNatsCliDoesNotReportTheQuorum() throws Exception {
        String old = FAKE_NATS.replace(",\"quorum_needed\":%s%s", "").replace(" \"$QUORUM\" \"$RESCUE\"", "");
        assertThat(old).isNotEqualTo(FAKE_NATS);
        nats = old;
        environment.put("LEADER", "");

        assertThat(runSteps(LostSite.recover("2.15.1"), "rescue")).isEqualTo(EXIT_STOPPED);
        assertLastStepMatches("rescue-with-old-cli.txt");
    }

    @Test
    void rescueIsNotRequestedWhenNoServerIsReachable() throws Exception {
        environment.put("UP", "");

        assertThat(runSteps(LostSite.recover("2.15.1"), "rescue")).isEqualTo(EXIT_STOPPED);
        assertLastStepMatches("rescue-without-servers.txt");
        assertThat(readCalls()).noneMatch(c -> c.contains("META.RESCUE"));
    }

    /** A client has written to the stream that is to be restored from its backup. */
    @Test
    void restoreStopsIfTheStreamHasMessages() throws Exception {
        environment.put("STREAM", "usr3");

        assertThat(runSteps(LostSite.recoverFromBackup("2.10.27"), "restore-")).isEqualTo(EXIT_STOPPED);
        assertThat(readOutput()).contains("`nats stream rm -f --context=APP usr3`");
        assertLastStepMatches("restore-over-messages.txt");
        assertThat(readCalls()).noneMatch(c -> c.startsWith("<stream><rm>") || c.startsWith("<stream><restore>"));
    }

    @Test
    void alreadyRestoredStreamIsNotRestoredAgain() throws Exception {
        environment.put("LAST", "44");
        environment.put("STREAM", "usr3");
        nats = FAKE_NATS.replace("tag=ha:1", "tag=dc:2");

        assertThat(runSteps(LostSite.recoverFromBackup("2.10.27"), "restore-"))
                .as(readOutput())
                .isZero();
        assertThat(readCalls()).noneMatch(c -> c.startsWith("<stream><rm>") || c.startsWith("<stream><restore>"));
    }

    private static Plan plan(ClusterFixture world) {
        return LostSite.planned(LostSite.result(world, LostSite.RICH, new Scenario.Recover(new SiteName("us")), null));
    }

    /** Runs the steps whose ids begin like this, with an operator who confirms everything. */
    private int runSteps(Plan plan, String idPrefix) throws IOException, InterruptedException {
        markOtherStepsFinished(plan, idPrefix);
        return runScript(writeScript(plan), "done\n".repeat(30));
    }

    /** Records all other steps as finished by an earlier run. */
    private void markOtherStepsFinished(Plan plan, String idPrefix) throws IOException {
        List<String> others = LostSite.ids(plan).stream()
                .filter(id -> !id.startsWith(idPrefix))
                .toList();
        assertThat(others).hasSizeLessThan(plan.steps().size());
        Files.write(temporary.resolve("progress"), others);
    }

    private static String instructionsOf(Plan plan, String stepId) {
        return plan.steps().stream()
                .filter(step -> step.id().text().equals(stepId))
                .findFirst()
                .orElseThrow()
                .byHand()
                .instructions();
    }

    /** Compares the output of the step at which the script stopped with a golden file. */
    private void assertLastStepMatches(String name) throws IOException {
        String output = readOutput();
        new GoldenFile(Path.of("src/test/golden/render/shell-stops", name))
                .assertMatches(output.substring(output.lastIndexOf("\n== ") + 1));
    }

    private List<String> readCalls() throws IOException {
        return new ArrayList<>(Files.readAllLines(temporary.resolve("calls")));
    }

    private String readOutput() throws IOException {
        return Files.exists(temporary.resolve("out")) ? Files.readString(temporary.resolve("out")) : "";
    }

    private Path writeScript(Plan plan) throws IOException {
        return Files.writeString(
                temporary.resolve("plan.sh"),
                ShellPlan.render(new PlanView(plan, new PlanCodec().id(plan), "plan.yaml")));
    }

    private int runScript(Path script, String answers) throws IOException, InterruptedException {
        Path bin = Files.createDirectories(temporary.resolve("bin"));
        for (var tool :
                Map.of("nats", nats, "date", FAKE_DATE, "sleep", "#!/bin/sh\n").entrySet()) {
            Path file = Files.writeString(bin.resolve(tool.getKey()), tool.getValue());
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }
        var builder = new ProcessBuilder("sh", script.toString()).directory(temporary.toFile());
        builder.environment().put("PATH", bin + ":" + System.getenv("PATH"));
        builder.environment().put("BACKUPS", temporary.toString());
        builder.environment().putAll(environment);
        builder.environment().put("PROGRESS", temporary.resolve("progress").toString());
        builder.environment().put("CALLS", temporary.resolve("calls").toString());
        builder.redirectErrorStream(true)
                .redirectOutput(temporary.resolve("out").toFile());
        Process process = builder.start();
        try (var in = process.getOutputStream()) {
            in.write(answers.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("pipe"); // it ended before it read all
        }
        return process.waitFor();
    }
}
