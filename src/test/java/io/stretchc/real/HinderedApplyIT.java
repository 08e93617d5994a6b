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

/** What goes wrong besides the loss of a site, while {@code apply} is asked to mend it (2.10.27). */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
final class HinderedApplyIT {
    private static final int PORTS = 17_700;
    private static final List<String> SURVIVORS = List.of("emea_1", "emea_2", "emea_3");

    /** None of these changes anything. */
    @Test
    void nothingIsDoneBeforeAllIsAsItShouldBe(@TempDir Path home) throws Exception {
        try (var lab = LostSites.up(home, PORTS, "2.10.27")) {
            whileTheSiteIsOnlySuspended(lab);
            lab.lose();
            await().untilAsserted(
                            () -> assertThat(lab.state()).startsWith(SURVIVORS + " " + ObservedCluster.SIX + " "));
            String before = lab.state();

            withoutLeave(lab);
            withAnotherPlan(lab);
            withAnotherTopology(lab);
            withOtherJournals(lab);
            withAFullDisk(lab);
            withWrongCredentials(lab);
            assertThat(lab.state()).isEqualTo(before);
            assertThat(lab.events("call")).isEmpty();

            afterChanges(lab);
            assertThat(lab.events("call")).isEmpty();
        }
    }

    /** The servers of the site accept connections, and may go on at any time. */
    private static void whileTheSiteIsOnlySuspended(LostSites lab) throws Exception {
        List<String> site = processes(lab, "/us_");
        assertThat(site).hasSize(3);
        signal("-STOP", site);
        try {
            await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                Stretchc plan = lab.run("plan", "recover", "--lost", "us", lab.topology());
                assertThat(plan.code()).as(plan.toString()).isEqualTo(4);
                assertThat(plan.err()).contains("These accept connections, but send nothing", "`us_1` at ");
            });
        } finally {
            signal("-CONT", site);
        }
    }

    private static List<String> processes(LostSites lab, String name) {
        return ProcessHandle.allProcesses()
                .filter(p -> p.info()
                        .commandLine()
                        .filter(c -> c.contains(lab.home().toString()) && c.contains(name))
                        .isPresent())
                .map(p -> Long.toString(p.pid()))
                .toList();
    }

    private static void signal(String signal, List<String> processes) throws Exception {
        var command = new ArrayList<>(List.of("kill", signal));
        command.addAll(processes);
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    }

    private static void withoutLeave(LostSites lab) throws IOException {
        String plan = lab.plan().toString();
        String id = lab.id().substring(0, 12);
        refused(
                lab,
                lab.run("apply", plan, "--attest-lost", "us", "--reason", "a test"),
                "The plan is not approved yet.",
                "--approve " + id);
        refused(
                lab,
                lab.run("apply", plan, "--approve", "0123456789ab", "--attest-lost", "us", "--reason", "a test"),
                "The approval names the id `0123456789ab`, but the id of this plan is sha256:" + id);
        refused(lab, lab.run("apply", plan, "--approve", id.substring(0, 8)), "at least its first 12 digits");
        refused(
                lab,
                lab.run("apply", plan, "--yes", "--attest-lost", "us", "--reason", "a test"),
                "`--yes` does not approve what cannot be undone",
                "5 such steps, from `move-acc1-foo` on");
        refused(lab, lab.run("apply", plan, "--approve", id), "Nobody has confirmed that the site `us` is gone");
        refused(
                lab,
                lab.run("apply", plan, "--approve", id, "--attest-lost", "emea", "--reason", "a test"),
                "needs no attestation that the site `emea` is lost");
        Stretchc unreasoned = lab.run("apply", plan, "--approve", id, "--attest-lost", "us");
        assertThat(unreasoned.code()).isEqualTo(2);
        Stretchc dry = lab.run("apply", plan, "--dry-run");
        assertThat(dry.code()).as(dry.toString()).isZero();
        assertThat(dry.out()).contains("[1/14] census: already holds", "remove-us_1: waits for: ");
        assertThat(lab.journal())
                .satisfiesAnyOf(
                        j -> assertThat(j).doesNotExist(), j -> assertThat(j).isEmptyFile());
    }

    private static void withAnotherPlan(LostSites lab) throws IOException {
        String good = Files.readString(lab.plan());
        int first = good.indexOf("format:");
        for (int i = 0; i < 24; i++) {
            int at = first + (int) ((long) i * (good.length() - first - 1) / 23);
            char c = good.charAt(at);
            String edited = good.substring(0, at) + (c == 'x' ? 'y' : 'x') + good.substring(at + 1);
            Files.writeString(lab.plan(), edited);
            Stretchc invalid = lab.run(
                    "apply",
                    lab.plan().toString(),
                    "--approve",
                    "000000000000",
                    "--attest-lost",
                    "us",
                    "--reason",
                    "a");
            assertThat(invalid.code()).as("byte " + at + ", " + invalid).isEqualTo(1);
            assertThat(invalid.err()).as("byte " + at).contains("plan.yaml");
        }
        Files.writeString(lab.plan(), good);
    }

    private static void withAnotherTopology(LostSites lab) throws IOException {
        Path file = Path.of(lab.topology());
        String good = Files.readString(file);
        Files.writeString(file, good.replace("fallbacks: [emea, us]", "fallbacks: [us, emea]"));
        refused(lab, lab.apply(), "is not the one that the plan was made from: it has changed since then");
        Files.delete(file);
        refused(lab, lab.apply(), "was not found. Name it with `--topology`");
        Files.writeString(file, good);
    }

    private static void withOtherJournals(LostSites lab) throws IOException {
        String opened = "{\"n\":1,\"at\":\"2026-01-31T12:00:00Z\",\"event\":\"opened\",\"format\":1,\"plan\":\"sha256:"
                + "0".repeat(64)
                + "\",\"cluster\":\"STRETCH\",\"scenario\":\"recover\",\"subject\":\"us\",\"steps\":14}\n";
        for (String text : List.of("{\n", opened.replace("\"n\":1", "\"n\":2"), "all done\n")) {
            Files.writeString(lab.journal(), text);
            Stretchc refused = lab.apply();
            assertThat(refused.code()).as(text + refused).isEqualTo(1);
            assertThat(refused.err()).contains("The journal ");
            assertThat(lab.journal()).hasContent(text);
        }
        Files.delete(lab.journal());
    }

    private static void withAFullDisk(LostSites lab) throws Exception {
        Process full =
                lab.start(List.of("bash", "-c", "set -o pipefail; (ulimit -f 0; exec \"$@\") 2>&1 | cat", "bash"));
        assertThat(full.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(full.exitValue()).as(Files.readString(lab.said())).isEqualTo(6);
        assertThat(Files.readString(lab.said())).contains("The journal ", "cannot be written: ", "Nothing was done.");
        assertThat(lab.journal()).isEmptyFile();
        Stretchc device = lab.apply("--journal", "/dev/full");
        assertThat(device.code()).as(device.toString()).isEqualTo(1);
        assertThat(device.err()).contains("The journal `/dev/full` cannot be used", "Nothing was done.");
    }

    private static void withWrongCredentials(LostSites lab) throws IOException {
        Stretchc wrong =
                lab.apply("--server", "127.0.0.1:" + PORTS, "--user", "admin", "--password", "old", "--copies-made");
        assertThat(wrong.code()).as(wrong.toString()).isEqualTo(6);
        assertThat(wrong.err()).contains("refuses the credentials (user admin)");
        assertThat(lab.entries()).isEmpty();
    }

    /** A survivor that is gone, and a lost site that is not: the plan does not fit any more. */
    private static void afterChanges(LostSites lab) throws IOException {
        lab.good("lab", "kill", "emea_2");
        refused(lab, lab.apply(), "elies on `emea_2`, but there is no answer from it");
        lab.good("lab", "start", "emea_2");

        lab.good("lab", "start", "us");
        String before = lab.state();
        refused(lab, lab.apply(), "`us_1`");
        assertThat(lab.state()).isEqualTo(before);
        lab.good("lab", "kill", "us");
    }

    private static void refused(LostSites lab, Stretchc run, String... texts) throws IOException {
        assertThat(run.code()).as(run.toString()).isEqualTo(4);
        assertThat(run.err()).contains(texts);
        assertThat(lab.entries()).isEmpty();
    }

    /** All that may happen half-way, in one recovery. */
    @Test
    void whatHappensHalfWayIsSaidAndWhenItIsMendedItGoesOn(@TempDir Path home) throws Exception {
        try (var lab = LostSites.up(home, PORTS, "2.10.27")) {
            lab.lose();
            paused(lab, "copy-stores");
            theArbiterCannotStart(lab);
            paused(lab, "start-emea_4");
            theSiteIsBack(lab);
            theLastLineIsCut(lab);
            theJournalIsEdited(lab);
            twoAtOnce(lab);
            theConnectedServerStalls(lab);
            paused(lab, "move-acc1-foo");
            aSurvivorDies(lab);
            theDiskIsFull(lab);
            theCredentialsAreOld(lab);
            interrupted(lab);
            Stretchc end = lab.apply();
            assertThat(end.code()).as(end.toString()).isZero();
            lab.assertRecovered(SURVIVORS);
            Stretchc again = lab.apply();
            assertThat(again.code()).as(again.toString()).isZero();
            assertThat(again.err()).contains("Nothing to do: this plan was applied to its end at ");
        }
    }

    private static void paused(LostSites lab, String step) throws IOException {
        Stretchc paused = lab.apply("--pause-after", step);
        assertThat(paused.code()).as(paused.toString()).isEqualTo(5);
        assertThat(paused.err()).contains("paused after `" + step + "`; run apply again to continue.");
        assertThat(lab.events("done")).contains("done " + step);
    }

    private static void theArbiterCannotStart(LostSites lab) throws IOException {
        int port = arbiterPort(lab);
        try (var taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(taken.isBound()).isTrue();
            Stretchc stopped = lab.apply();
            assertThat(stopped.code()).as(stopped.toString()).isEqualTo(5);
            assertThat(stopped.err())
                    .contains(
                            "Step `start-emea_4` cannot be done: ",
                            Integer.toString(port),
                            "Fix the cause, then run apply again");
        }
        assertThat(lab.events("done")).doesNotContain("done start-emea_4");
    }

    private static int arbiterPort(LostSites lab) throws IOException {
        try (var files = Files.walk(lab.home())) {
            Path file = files.filter(f -> f.endsWith("arbiters/emea_4.conf"))
                    .findFirst()
                    .orElseThrow();
            String listen = Files.readString(file).replaceAll("(?s).*?\nlisten: *\"?[^:\n]*:(\\d+).*", "$1");
            return Integer.parseInt(listen);
        }
    }

    private static void theSiteIsBack(LostSites lab) throws IOException {
        lab.good("lab", "start", "us");
        int calls = lab.events("call").size();
        String before = lab.state();
        Stretchc refused = lab.apply();
        assertThat(refused.code()).as(refused.toString()).isEqualTo(4);
        assertThat(refused.err())
                .contains(
                        "`us_1`, `us_2`, `us_3` of the site `us`, which was called lost, answer.",
                        "Nothing more is done.");
        assertThat(lab.events("call")).hasSize(calls);
        assertThat(lab.state()).isEqualTo(before);
        lab.good("lab", "kill", "us");
    }

    private static void theLastLineIsCut(LostSites lab) throws IOException {
        int whole = lab.entries().size();
        Files.writeString(lab.journal(), "{\"n\":" + (whole + 1) + ",\"at\":\"2026-", StandardOpenOption.APPEND);
        paused(lab, "await-leader");
        assertThat(lab.entries()).hasSizeGreaterThan(whole);
    }

    /** Whoever makes a step done by hand, or takes one away, is found out. */
    private static void theJournalIsEdited(LostSites lab) throws IOException {
        String good = Files.readString(lab.journal());
        for (String edited : List.of(
                good.replace("\"step\":\"copy-stores\",\"ms\"", "\"step\":\"remove-us_1\",\"ms\""),
                good.replace("\"reason\":\"a test\"", "\"reason\":\"a fire\""),
                good.replaceFirst("\"sum\":\"\\w", "\"sum\":\"_"),
                good.replaceFirst("(?m)^.*\"event\":\"attested\".*\n", ""))) {
            assertThat(edited).isNotEqualTo(good);
            Files.writeString(lab.journal(), edited);
            Stretchc refused = lab.apply();
            assertThat(refused.code()).as(refused.toString()).isEqualTo(1);
            assertThat(refused.err()).contains("cannot be used. Line ");
            assertThat(lab.journal()).hasContent(edited);
        }
        Files.writeString(lab.journal(), good);
    }

    /** The first waits for a survivor that is away; others are refused, whatever journal they name. */
    private static void twoAtOnce(LostSites lab) throws Exception {
        lab.good("lab", "kill", "emea_3");
        int runs = lab.events("run").size();
        Process first = lab.start("--pause-after", "await-leader");
        await().until(() -> lab.events("run").size() > runs);
        Stretchc same = lab.apply();
        assertThat(same.code()).as(same.toString()).isEqualTo(4);
        assertThat(same.err()).contains("Another apply is using the journal ");
        Stretchc other =
                lab.apply("--journal", lab.home().resolve("other.jsonl").toString());
        assertThat(other.code()).as(other.toString()).isEqualTo(4);
        assertThat(other.err()).contains("Another apply is working on this cluster now: run ");
        assertThat(first.isAlive()).isTrue();
        lab.good("lab", "start", "emea_3");
        assertThat(first.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(first.exitValue()).as(Files.readString(lab.said())).isEqualTo(5);
        assertThat(Files.readString(lab.said())).contains("paused after `await-leader`");
    }

    /**
     * It keeps its connections and answers nothing: what is told after that was seen over another server. Meanwhile, apply waits
     * for a survivor that is away.
     */
    private static void theConnectedServerStalls(LostSites lab) throws Exception {
        lab.good("lab", "kill", "emea_3");
        int runs = lab.events("run").size();
        List<String> server = processes(lab, "/emea_1.conf");
        assertThat(server).hasSize(1);
        Process apply = lab.start("--pause-after", "await-leader");
        await().until(() -> lab.events("run").size() > runs);
        signal("-STOP", server);
        int told = Files.readString(lab.said()).length();
        try {
            await().until(() -> Files.readString(lab.said()).substring(told).contains("  waiting: "));
        } finally {
            signal("-CONT", server);
        }
        lab.good("lab", "start", "emea_3");
        assertThat(apply.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(apply.exitValue()).as(Files.readString(lab.said())).isEqualTo(5);
        assertThat(Files.readString(lab.said()).substring(told)).contains("paused after `await-leader`");
    }

    private static void aSurvivorDies(LostSites lab) throws IOException {
        lab.good("lab", "kill", "emea_2");
        Stretchc stopped = lab.apply();
        assertThat(stopped.code()).as(stopped.toString()).isEqualTo(5);
        assertThat(stopped.err())
                .contains("Step `census` was not done within 30 s: it was not observed that `emea_2` answers.");
        lab.good("lab", "start", "emea_2");
    }

    /** A file may have one or two kilobytes more than the journal has: something is written, and then no more. */
    private static void theDiskIsFull(LostSites lab) throws Exception {
        long blocks = Files.size(lab.journal()) / 1024 + 2;
        int calls = lab.events("call").size();
        Process full =
                lab.start(List.of("bash", "-c", "ulimit -f " + blocks + "; exec \"$@\"", "bash"), "--no-copy-stores");
        assertThat(full.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(full.exitValue()).as(Files.readString(lab.said())).isEqualTo(5);
        assertThat(Files.readString(lab.said()))
                .contains("cannot be written: ", "Everything that was done is in the journal.");
        assertThat(Files.readString(lab.journal(), StandardCharsets.UTF_8)).endsWith("}\n");
        assertThat(lab.events("call").size() - calls).isLessThan(8);
        assertThat(lab.events("done")).doesNotContain("done stop-emea_4");
    }

    private static void theCredentialsAreOld(LostSites lab) throws IOException {
        int calls = lab.events("call").size();
        Stretchc wrong =
                lab.apply("--server", "127.0.0.1:" + PORTS, "--user", "admin", "--password", "old", "--copies-made");
        assertThat(wrong.code()).as(wrong.toString()).isEqualTo(6);
        assertThat(lab.events("call")).hasSize(calls);
    }

    /** Ctrl-C, while it waits for a survivor. */
    private static void interrupted(LostSites lab) throws Exception {
        lab.good("lab", "kill", "emea_3");
        int runs = lab.events("run").size();
        Process apply = lab.start();
        await().until(() -> lab.events("run").size() > runs);
        new ProcessBuilder("kill", "-INT", Long.toString(apply.pid())).start().waitFor();
        assertThat(apply.waitFor(3, TimeUnit.MINUTES)).isTrue();
        assertThat(apply.exitValue()).as(Files.readString(lab.said())).isEqualTo(5);
        assertThat(Files.readString(lab.said())).contains("interrupted; run apply again to continue");
        lab.good("lab", "start", "emea_3");
    }
}
