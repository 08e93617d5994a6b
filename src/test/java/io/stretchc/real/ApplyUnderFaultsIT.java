package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
final class ApplyUnderFaultsIT {
    private static final int PORTS = 17_700;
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
                assertThat(plan.err()).contains("These accept connections, but send nothing", "`us_1` at ");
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
                "The plan is not approved yet.",
                "--approve " + id);
        assertRefused(
                lab,
                lab.run("apply", plan, "--approve", "0123456789ab", "--attest-lost", "us", "--reason", "a test"),
                "The approval names the id `0123456789ab`, but the id of this plan is sha256:" + id);
        assertRefused(lab, lab.run("apply", plan, "--approve", id.substring(0, 8)), "at least its first 12 digits");
        assertRefused(
                lab,
                lab.run("apply", plan, "--yes", "--attest-lost", "us", "--reason", "a test"),
                "`--yes` does not approve what cannot be undone",
                "5 such steps, from `move-acc1-foo` on");
        assertRefused(lab, lab.run("apply", plan, "--approve", id), "Nobody has confirmed that the site `us` is gone");
        assertRefused(
                lab,
                lab.run("apply", plan, "--approve", id, "--attest-lost", "emea", "--reason", "a test"),
                "needs no attestation that the site `emea` is lost");
        CommandRun withoutReason = lab.run("apply", plan, "--approve", id, "--attest-lost", "us");
        assertThat(withoutReason.code()).isEqualTo(2);
        CommandRun dryRun = lab.run("apply", plan, "--dry-run");
        assertThat(dryRun.code()).as(dryRun.toString()).isZero();
        assertThat(dryRun.out()).contains("[1/14] census: already holds", "remove-us_1: waits for: ");
        assertThat(lab.journal())
                .satisfiesAnyOf(
                        j -> assertThat(j).doesNotExist(), j -> assertThat(j).isEmptyFile());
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
        assertRefused(lab, lab.apply(), "is not the one that the plan was made from: it has changed since then");
        Files.delete(file);
        assertRefused(lab, lab.apply(), "was not found. Name it with `--topology`");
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
            assertThat(refused.err()).contains("The journal ");
            assertThat(lab.journal()).hasContent(text);
        }
        Files.delete(lab.journal());
    }

    private static void assertUnwritableJournalPreventsTheStart(SiteLossLab lab) throws Exception {
        Process full =
                lab.startApply(List.of("bash", "-c", "set -o pipefail; (ulimit -f 0; exec \"$@\") 2>&1 | cat", "bash"));
        assertThat(full.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(full.exitValue()).as(Files.readString(lab.applyOutput())).isEqualTo(6);
        assertThat(Files.readString(lab.applyOutput()))
                .contains("The journal ", "cannot be written: ", "Nothing was done.");
        assertThat(lab.journal()).isEmptyFile();
        CommandRun device = lab.apply("--journal", "/dev/full");
        assertThat(device.code()).as(device.toString()).isEqualTo(1);
        assertThat(device.err()).contains("The journal `/dev/full` cannot be used", "Nothing was done.");
    }

    private static void assertWrongCredentialsPreventTheStart(SiteLossLab lab) throws IOException {
        CommandRun wrong =
                lab.apply("--server", "127.0.0.1:" + PORTS, "--user", "admin", "--password", "old", "--copies-made");
        assertThat(wrong.code()).as(wrong.toString()).isEqualTo(6);
        assertThat(wrong.err()).contains("refuses the credentials (user admin)");
        assertThat(lab.journalEntries()).isEmpty();
    }

    /** The plan is stale when a survivor is down, or when the lost site runs again. */
    private static void assertStalePlanIsRefused(SiteLossLab lab) throws IOException {
        lab.runOk("lab", "kill", "emea_2");
        assertRefused(lab, lab.apply(), "elies on `emea_2`, but there is no answer from it");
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
            CommandRun again = lab.apply();
            assertThat(again.code()).as(again.toString()).isZero();
            assertThat(again.err()).contains("Nothing to do: this plan was applied to its end at ");
        }
    }

    private static void applyUntil(SiteLossLab lab, String step) throws IOException {
        CommandRun paused = lab.apply("--pause-after", step);
        assertThat(paused.code()).as(paused.toString()).isEqualTo(5);
        assertThat(paused.err()).contains("paused after `" + step + "`; run apply again to continue.");
        assertThat(lab.journalEvents("done")).contains("done " + step);
    }

    private static void assertStopsIfTheArbiterCannotStart(SiteLossLab lab) throws IOException {
        int port = arbiterPort(lab);
        try (var taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(taken.isBound()).isTrue();
            CommandRun stopped = lab.apply();
            assertThat(stopped.code()).as(stopped.toString()).isEqualTo(5);
            assertThat(stopped.err())
                    .contains(
                            "Step `start-emea_4` cannot be done: ",
                            Integer.toString(port),
                            "Fix the cause, then run apply again");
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
        assertThat(refused.err())
                .contains(
                        "`us_1`, `us_2`, `us_3` of the site `us`, which was called lost, answer.",
                        "Nothing more is done.");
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
            assertThat(refused.err()).contains("cannot be used. Line ");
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
        assertThat(same.err()).contains("Another apply is using the journal ");
        CommandRun other =
                lab.apply("--journal", lab.home().resolve("other.jsonl").toString());
        assertThat(other.code()).as(other.toString()).isEqualTo(4);
        assertThat(other.err()).contains("Another apply is working on this cluster now: run ");
        assertThat(first.isAlive()).isTrue();
        lab.runOk("lab", "start", "emea_3");
        assertThat(first.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(first.exitValue()).as(Files.readString(lab.applyOutput())).isEqualTo(5);
        assertThat(Files.readString(lab.applyOutput())).contains("paused after `await-leader`");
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
                    Files.readString(lab.applyOutput()).substring(outputOffset).contains("  waiting: "));
        } finally {
            signal("-CONT", server);
        }
        lab.runOk("lab", "start", "emea_3");
        assertThat(apply.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(apply.exitValue()).as(Files.readString(lab.applyOutput())).isEqualTo(5);
        assertThat(Files.readString(lab.applyOutput()).substring(outputOffset)).contains("paused after `await-leader`");
    }

    private static void assertStopsIfASurvivorDies(SiteLossLab lab) throws IOException {
        lab.runOk("lab", "kill", "emea_2");
        CommandRun stopped = lab.apply();
        assertThat(stopped.code()).as(stopped.toString()).isEqualTo(5);
        assertThat(stopped.err())
                .contains("Step `census` was not done within 30 s: it was not observed that `emea_2` answers.");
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
        assertThat(Files.readString(lab.applyOutput()))
                .contains("cannot be written: ", "Everything that was done is in the journal.");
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
        assertThat(Files.readString(lab.applyOutput())).contains("interrupted; run apply again to continue");
        lab.runOk("lab", "start", "emea_3");
    }
}
