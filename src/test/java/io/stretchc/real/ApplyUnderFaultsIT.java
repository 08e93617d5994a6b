package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Condition;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Injects further faults before and while {@code apply} recovers from the loss of a site (2.10.27). */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
@Tag("failover")
final class ApplyUnderFaultsIT {
    private static final int PORTS = 17_700;
    private static final String JOURNAL = "plan.yaml.journal.jsonl";
    /** The operating system's error for a write beyond {@code ulimit -f}. */
    private static final String FILE_SIZE_ERROR = "File too large";

    private static final List<String> SURVIVORS = List.of("emea_1", "emea_2", "emea_3");

    @Test
    void applyChangesNothingUnlessAllPreconditionsHold(@TempDir Path home) throws Exception {
        try (var lab = SiteLossLab.up(home, PORTS, "2.10.27")) {
            assertSuspendedSiteIsNotLost(lab);
            lab.loseSiteAndPlan();
            await().untilAsserted(() ->
                    assertThat(lab.describeState()).startsWith(SURVIVORS + " " + ObservedCluster.SERVERS + " "));
            String before = lab.describeState();

            assertRefusedWithoutApproval(lab);
            assertEditedPlanIsRejected(lab);
            assertChangedTopologyIsRefused(lab);
            assertInvalidJournalsAreRejected(lab);
            assertUnwritableJournalPreventsTheStart(lab);
            assertWrongCredentialsPreventTheStart(lab);
            assertThat(lab.describeState()).isEqualTo(before);
            assertThat(lab.journalEvents("call")).isEmpty();

            assertStalePlanIsRefused(lab);
            assertThat(lab.journalEvents("call")).isEmpty();
        }
    }

    /** Suspended servers still accept connections and can resume at any time, so the site does not count as lost. */
    private static void assertSuspendedSiteIsNotLost(SiteLossLab lab) throws Exception {
        List<String> site = findPids(lab, "/us_");
        assertThat(site).hasSize(3);
        signal("-STOP", site);
        try {
            await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                CommandRun plan = lab.run("plan", "recover", "--lost", "us", lab.topology());
                assertThat(plan.code()).as(plan.toString()).isEqualTo(4);
                assertThat(plan.err()).contains("`us`").containsPattern("`us_1`[^`]*127\\.0\\.0\\.1:\\d+");
            });
        } finally {
            signal("-CONT", site);
        }
    }

    private static List<String> findPids(SiteLossLab lab, String name) {
        return ProcessHandle.allProcesses()
                .filter(p -> p.info()
                        .commandLine()
                        .filter(replaced -> replaced.contains(lab.home().toString()) && replaced.contains(name))
                        .isPresent())
                .map(p -> Long.toString(p.pid()))
                .toList();
    }

    private static void signal(String signal, List<String> processes) throws Exception {
        var command = new ArrayList<>(List.of("kill", signal));
        command.addAll(processes);
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    }

    private static void assertRefusedWithoutApproval(SiteLossLab lab) throws IOException {
        String plan = lab.plan().toString();
        String id = lab.planId().substring(0, 12);
        assertRefused(
                lab,
                lab.run("apply", plan, "--attest-lost", "us", "--reason", "a test"),
                "stretchc show",
                "--approve " + id);
        assertRefused(
                lab,
                lab.run("apply", plan, "--approve", "0123456789ab", "--attest-lost", "us", "--reason", "a test"),
                "`--approve 0123456789ab`",
                "sha256:" + id);
        assertRefused(
                lab,
                lab.run("apply", plan, "--approve", id.substring(0, 8)),
                "`--approve " + id.substring(0, 8) + "`",
                "sha256:" + id);
        assertRefused(
                lab,
                lab.run("apply", plan, "--yes", "--attest-lost", "us", "--reason", "a test"),
                "`--yes`",
                stepTitle(lab, "move-acc1-foo"),
                "--approve " + id);
        assertRefused(lab, lab.run("apply", plan, "--approve", id), "--attest-lost us");
        assertRefused(
                lab,
                lab.run("apply", plan, "--approve", id, "--attest-lost", "emea", "--reason", "a test"),
                "`emea`",
                "`us`");
        CommandRun withoutReason = lab.run("apply", plan, "--approve", id, "--attest-lost", "us");
        assertThat(withoutReason.code()).isEqualTo(2);
        CommandRun dryRun = lab.run("apply", plan, "--dry-run");
        assertThat(dryRun.code()).as(dryRun.toString()).isZero();
        assertDryRunNamesUnmetConditions(dryRun, PlanFiles.read(lab.plan()));
        assertThat(lab.journal())
                .satisfiesAnyOf(
                        j -> assertThat(j).doesNotExist(), j -> assertThat(j).isEmptyFile());
    }

    private static void assertDryRunNamesUnmetConditions(CommandRun dryRun, Plan plan) {
        List<String> steps = plan.steps().stream().map(step -> step.id().text()).toList();
        List<String> lines = dryRun.out().lines().toList();
        int removal = steps.indexOf("remove-us_1");
        assertThat(lines).hasSize(14);
        assertThat(lines.get(0))
                .contains("census")
                .doesNotContain(describe(plan.steps().get(0).after()));
        assertThat(lines.get(removal))
                .contains("remove-us_1")
                .containsAnyOf(describe(plan.steps().get(removal).before()));
    }

    private static String stepTitle(SiteLossLab lab, String id) throws IOException {
        return PlanFiles.read(lab.plan()).steps().stream()
                .filter(step -> step.id().text().equals(id))
                .findFirst()
                .orElseThrow()
                .action()
                .title();
    }

    private static String[] describe(List<Condition> conditions) {
        return conditions.stream().map(Condition::describe).toArray(String[]::new);
    }

    private static void assertEditedPlanIsRejected(SiteLossLab lab) throws IOException {
        String original = Files.readString(lab.plan());
        int first = original.indexOf("format:");
        for (int i = 0; i < 24; i++) {
            int offset = first + (int) ((long) i * (original.length() - first - 1) / 23);
            char replaced = original.charAt(offset);
            String edited =
                    original.substring(0, offset) + (replaced == 'x' ? 'y' : 'x') + original.substring(offset + 1);
            Files.writeString(lab.plan(), edited);
            CommandRun invalid = lab.run(
                    "apply",
                    lab.plan().toString(),
                    "--approve",
                    "000000000000",
                    "--attest-lost",
                    "us",
                    "--reason",
                    "a");
            assertThat(invalid.code()).as("byte " + offset + ", " + invalid).isEqualTo(1);
            assertThat(invalid.err()).as("byte " + offset).contains("plan.yaml");
        }
        Files.writeString(lab.plan(), original);
    }

    private static void assertChangedTopologyIsRefused(SiteLossLab lab) throws IOException {
        Path file = Path.of(lab.topology());
        String original = Files.readString(file);
        Files.writeString(file, original.replace("fallbacks: [emea, us]", "fallbacks: [us, emea]"));
        assertRefused(lab, lab.apply(), "topology.yaml`", "`--topology`");
        Files.delete(file);
        assertRefused(lab, lab.apply(), "topology.yaml`", "`--topology`");
        Files.writeString(file, original);
    }

    private static void assertInvalidJournalsAreRejected(SiteLossLab lab) throws IOException {
        String opened = "{\"n\":1,\"at\":\"2026-01-31T12:00:00Z\",\"event\":\"opened\",\"format\":1,\"plan\":\"sha256:"
                + "0".repeat(64)
                + "\",\"cluster\":\"STRETCH\",\"scenario\":\"recover\",\"subject\":\"us\",\"steps\":14}\n";
        for (String text : List.of("{\n", opened.replace("\"n\":1", "\"n\":2"), "all done\n")) {
            Files.writeString(lab.journal(), text);
            CommandRun refused = lab.apply();
            assertThat(refused.code()).as(text + refused).isEqualTo(1);
            assertThat(refused.err()).contains(JOURNAL);
            assertThat(lab.journal()).hasContent(text);
        }
        Files.delete(lab.journal());
    }

    private static void assertUnwritableJournalPreventsTheStart(SiteLossLab lab) throws Exception {
        Process full =
                lab.startApply(List.of("bash", "-c", "set -o pipefail; (ulimit -f 0; exec \"$@\") 2>&1 | cat", "bash"));
        assertThat(full.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(full.exitValue()).as(Files.readString(lab.applyOutput())).isEqualTo(6);
        assertThat(Files.readString(lab.applyOutput())).contains(JOURNAL, FILE_SIZE_ERROR, "`--journal`");
        assertThat(lab.journal()).isEmptyFile();
        CommandRun device = lab.apply("--journal", "/dev/full");
        assertThat(device.code()).as(device.toString()).isEqualTo(1);
        assertThat(device.err()).contains("`/dev/full`", "`--journal`");
    }

    private static void assertWrongCredentialsPreventTheStart(SiteLossLab lab) throws IOException {
        CommandRun wrong =
                lab.apply("--server", "127.0.0.1:" + PORTS, "--user", "admin", "--password", "old", "--copies-made");
        assertThat(wrong.code()).as(wrong.toString()).isEqualTo(6);
        assertThat(wrong.err()).contains("127.0.0.1:" + PORTS, "admin");
        assertThat(lab.journalEntries()).isEmpty();
    }

    /** The plan is stale when a survivor is down, or when the lost site runs again. */
    private static void assertStalePlanIsRefused(SiteLossLab lab) throws IOException {
        lab.runOk("lab", "kill", "emea_2");
        assertRefused(lab, lab.apply(), "`emea_2`");
        lab.runOk("lab", "start", "emea_2");

        lab.runOk("lab", "start", "us");
        String before = lab.describeState();
        assertRefused(lab, lab.apply(), "`us_1`");
        assertThat(lab.describeState()).isEqualTo(before);
        lab.runOk("lab", "kill", "us");
    }

    private static void assertRefused(SiteLossLab lab, CommandRun run, String... texts) throws IOException {
        assertThat(run.code()).as(run.toString()).isEqualTo(4);
        assertThat(run.err()).contains(texts);
        assertThat(lab.journalEntries()).isEmpty();
    }

    @Test
    void applyReportsFaultsDuringARecoveryAndResumesOnceTheyAreFixed(@TempDir Path home) throws Exception {
        try (var lab = SiteLossLab.up(home, PORTS, "2.10.27")) {
            lab.loseSiteAndPlan();
            applyUntil(lab, "copy-stores");
            assertStopsIfTheArbiterCannotStart(lab);
            applyUntil(lab, "start-emea_4");
            assertRefusedIfTheSiteIsBack(lab);
            assertResumesAfterATruncatedJournalLine(lab);
            assertEditedJournalIsRejected(lab);
            assertConcurrentApplyIsRefused(lab);
            assertSurvivesAStalledConnection(lab);
            applyUntil(lab, "move-acc1-foo");
            assertStopsIfASurvivorDies(lab);
            assertStopsIfTheJournalDiskFills(lab);
            assertWrongCredentialsPreventResuming(lab);
            assertStopsOnInterrupt(lab);
            CommandRun end = lab.apply();
            assertThat(end.code()).as(end.toString()).isZero();
            lab.assertRecovered(SURVIVORS);
            await().untilAsserted(
                            () -> assertThat(lab.runOk("status", lab.topology()).unwrappedOut())
                                    .contains("Health: " + Health.FAILED_OVER.title()));
            List<JsonNode> finished = lab.journalEntries();
            CommandRun again = lab.apply();
            assertThat(again.code()).as(again.toString()).isZero();
            assertThat(lab.journalEntries()).isEqualTo(finished);
        }
    }

    private static void applyUntil(SiteLossLab lab, String step) throws IOException {
        CommandRun paused = lab.apply("--pause-after", step);
        assertThat(paused.code()).as(paused.toString()).isEqualTo(5);
        assertThat(paused.err()).contains("`" + step + "`");
        assertPausedAfter(lab, step);
    }

    private static void assertPausedAfter(SiteLossLab lab, String step) throws IOException {
        JsonNode last = lab.readJournal().last();
        assertThat(last.path("event").asText()).as("%s", last).isEqualTo("stopped");
        assertThat(last.path("step").asText()).as("%s", last).isEqualTo(step);
        assertThat(lab.journalEvents("done")).contains("done " + step);
    }

    private static void assertStopsIfTheArbiterCannotStart(SiteLossLab lab) throws IOException {
        int port = arbiterPort(lab);
        try (var taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(taken.isBound()).isTrue();
            CommandRun stopped = lab.apply();
            assertThat(stopped.code()).as(stopped.toString()).isEqualTo(5);
            assertThat(stopped.err()).contains("`start-emea_4`", Integer.toString(port));
        }
        assertThat(lab.journalEvents("done")).doesNotContain("done start-emea_4");
    }

    private static int arbiterPort(SiteLossLab lab) throws IOException {
        try (var files = Files.walk(lab.home())) {
            Path file = files.filter(f -> f.endsWith("arbiters/emea_4.conf"))
                    .findFirst()
                    .orElseThrow();
            String listen = Files.readString(file).replaceAll("(?s).*?\nlisten: *\"?[^:\n]*:(\\d+).*", "$1");
            return Integer.parseInt(listen);
        }
    }

    private static void assertRefusedIfTheSiteIsBack(SiteLossLab lab) throws IOException {
        lab.runOk("lab", "start", "us");
        int calls = lab.journalEvents("call").size();
        String before = lab.describeState();
        CommandRun refused = lab.apply();
        assertThat(refused.code()).as(refused.toString()).isEqualTo(4);
        assertThat(refused.err()).contains("`us_1`", "`us_2`", "`us_3`", "`us`");
        assertThat(lab.journalEvents("call")).hasSize(calls);
        assertThat(lab.describeState()).isEqualTo(before);
        lab.runOk("lab", "kill", "us");
    }

    private static void assertResumesAfterATruncatedJournalLine(SiteLossLab lab) throws IOException {
        int completeLines = lab.journalEntries().size();
        Files.writeString(
                lab.journal(), "{\"n\":" + (completeLines + 1) + ",\"at\":\"2026-", StandardOpenOption.APPEND);
        applyUntil(lab, "await-leader");
        assertThat(lab.journalEntries()).hasSizeGreaterThan(completeLines);
    }

    /** Edited and deleted journal lines are detected. */
    private static void assertEditedJournalIsRejected(SiteLossLab lab) throws IOException {
        String original = Files.readString(lab.journal());
        for (String edited : List.of(
                original.replace("\"step\":\"copy-stores\",\"ms\"", "\"step\":\"remove-us_1\",\"ms\""),
                original.replace("\"reason\":\"a test\"", "\"reason\":\"a fire\""),
                original.replaceFirst("\"sum\":\"\\w", "\"sum\":\"_"),
                original.replaceFirst("(?m)^.*\"event\":\"attested\".*\n", ""))) {
            assertThat(edited).isNotEqualTo(original);
            Files.writeString(lab.journal(), edited);
            CommandRun refused = lab.apply();
            assertThat(refused.code()).as(refused.toString()).isEqualTo(1);
            assertThat(refused.err()).contains(JOURNAL);
            assertThat(lab.journal()).hasContent(edited);
        }
        Files.writeString(lab.journal(), original);
    }

    /** While the first run waits for a stopped survivor, other runs are refused, whichever journal they use. */
    private static void assertConcurrentApplyIsRefused(SiteLossLab lab) throws Exception {
        lab.runOk("lab", "kill", "emea_3");
        int runs = lab.journalEvents("run").size();
        Process first = lab.startApply("--pause-after", "await-leader");
        await().until(() -> lab.journalEvents("run").size() > runs);
        CommandRun same = lab.apply();
        assertThat(same.code()).as(same.toString()).isEqualTo(4);
        assertThat(same.err()).contains(JOURNAL);
        CommandRun other =
                lab.apply("--journal", lab.home().resolve("other.jsonl").toString());
        assertThat(other.code()).as(other.toString()).isEqualTo(4);
        assertThat(other.err()).contains(lab.readJournal().values("run", "run").get(runs));
        assertThat(first.isAlive()).isTrue();
        lab.runOk("lab", "start", "emea_3");
        assertThat(first.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(first.exitValue()).as(Files.readString(lab.applyOutput())).isEqualTo(5);
        assertPausedAfter(lab, "await-leader");
    }

    /**
     * The suspended server keeps its connections open and does not respond, so any later progress was observed through
     * another server. A stopped survivor keeps {@code apply} waiting meanwhile.
     */
    private static void assertSurvivesAStalledConnection(SiteLossLab lab) throws Exception {
        lab.runOk("lab", "kill", "emea_3");
        int runs = lab.journalEvents("run").size();
        List<String> server = findPids(lab, "/emea_1.conf");
        assertThat(server).hasSize(1);
        Process apply = lab.startApply("--pause-after", "await-leader");
        await().until(() -> lab.journalEvents("run").size() > runs);
        signal("-STOP", server);
        int outputOffset = Files.readString(lab.applyOutput()).length();
        try {
            await().until(() ->
                    Files.readString(lab.applyOutput()).substring(outputOffset).contains("`emea_"));
        } finally {
            signal("-CONT", server);
        }
        lab.runOk("lab", "start", "emea_3");
        assertThat(apply.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(apply.exitValue()).as(Files.readString(lab.applyOutput())).isEqualTo(5);
        assertPausedAfter(lab, "await-leader");
    }

    private static void assertStopsIfASurvivorDies(SiteLossLab lab) throws IOException {
        lab.runOk("lab", "kill", "emea_2");
        CommandRun stopped = lab.apply();
        assertThat(stopped.code()).as(stopped.toString()).isEqualTo(5);
        assertThat(stopped.err()).contains("`census`", "`emea_2`");
        lab.runOk("lab", "start", "emea_2");
    }

    /** Limits files to one or two kilobytes more than the journal has, so that writing fails after a few entries. */
    private static void assertStopsIfTheJournalDiskFills(SiteLossLab lab) throws Exception {
        long blocks = Files.size(lab.journal()) / 1024 + 2;
        int calls = lab.journalEvents("call").size();
        Process full = lab.startApply(
                List.of("bash", "-c", "ulimit -f " + blocks + "; exec \"$@\"", "bash"), "--no-copy-stores");
        assertThat(full.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(full.exitValue()).as(Files.readString(lab.applyOutput())).isEqualTo(5);
        assertThat(Files.readString(lab.applyOutput())).contains(FILE_SIZE_ERROR);
        assertThat(Files.readString(lab.journal(), StandardCharsets.UTF_8)).endsWith("}\n");
        assertThat(lab.journalEvents("call").size() - calls).isLessThan(8);
        assertThat(lab.journalEvents("done")).doesNotContain("done stop-emea_4");
    }

    private static void assertWrongCredentialsPreventResuming(SiteLossLab lab) throws IOException {
        int calls = lab.journalEvents("call").size();
        CommandRun wrong =
                lab.apply("--server", "127.0.0.1:" + PORTS, "--user", "admin", "--password", "old", "--copies-made");
        assertThat(wrong.code()).as(wrong.toString()).isEqualTo(6);
        assertThat(lab.journalEvents("call")).hasSize(calls);
    }

    /** Sends SIGINT while {@code apply} waits for a stopped survivor. */
    private static void assertStopsOnInterrupt(SiteLossLab lab) throws Exception {
        lab.runOk("lab", "kill", "emea_3");
        int runs = lab.journalEvents("run").size();
        Process apply = lab.startApply();
        await().until(() -> lab.journalEvents("run").size() > runs);
        new ProcessBuilder("kill", "-INT", Long.toString(apply.pid())).start().waitFor();
        assertThat(apply.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(apply.exitValue()).as(Files.readString(lab.applyOutput())).isEqualTo(5);
        assertThat(lab.readJournal().last().path("reason").asText()).isEqualTo("interrupted");
        lab.runOk("lab", "start", "emea_3");
    }
}
