package io.stretchc.real;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the README and the operating guides. A lab takes the place of the production cluster. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class ManualGuidesIT {
    private static final int FIRST_PORT = 29100;

    private static final String START_PRODUCTION = """
            cp topologies/stretch.yaml prod.yaml
            stretchc lab up prod.yaml
            """;

    @TempDir
    private Path home = Path.of("");

    @Test
    @Tag("long")
    void theReadmeBehavesAsDocumented() throws Exception {
        Files.writeString(
                home.resolve("prod.yaml"), Walkthrough.firstYamlBlock(Files.readString(Path.of("README.md"))));
        try (var reader = open("README.md")) {
            reader.runUntil("--lost");
            reader.prepare("stretchc lab up prod.yaml\nstretchc lab kill us");
            reader.runUntil("stretchc validate");
            reader.prepare("stretchc lab down");
            reader.runRemaining();
        }
    }

    @Test
    @Tag("long")
    void theMonitoringCommandsPassOnAHealthyCluster() throws Exception {
        try (var reader = open("src/docs/monitoring.md")) {
            // The first elections may put leaders outside their preferred site.
            reader.prepare(START_PRODUCTION + "stretchc plan prod.yaml -o plan.yaml\nstretchc apply plan.yaml");
            reader.runRemaining();
        }
    }

    @Test
    @Tag("long")
    void aBackupIsRestoredToAnEmptyCluster() throws Exception {
        try (var reader = open("src/docs/backup.md")) {
            reader.prepare(START_PRODUCTION);
            reader.runUntil("restore-stream");
            reader.prepare("stretchc lab down\nstretchc lab up prod.yaml --no-streams");
            reader.runRemaining();
        }
    }

    /** The page upgrades to 2.15.4, so the cluster starts on a version that needs no intermediate one. */
    @Test
    @Tag("long")
    void aChangeIsReviewedAndAppliedBeforeADrainAndAnUpgrade() throws Exception {
        try (var reader = open("src/docs/changes.md")) {
            reader.prepare("""
                    commit() { git add prod.yaml; git -c user.name=test -c user.email=test@example.net commit -qm "$1"; }
                    git init -q -b main
                    sed 's/^  server_version: .*/  server_version: 2.15.3/' topologies/stretch.yaml > prod.yaml
                    commit 'Declare the cluster'
                    git checkout -q -b change
                    git show main:prod.yaml | sed 's/placement: ha1 }/placement: ha1, max_bytes: 100MB }/' > prod.yaml
                    commit 'Limit the stream'
                    """);
            reader.runUntil("--from");
            reader.prepare("git checkout -q main\nstretchc lab up prod.yaml\ngit checkout -q change");
            reader.runRemaining();
        }
    }

    @Test
    @Tag("long")
    void thePipelineCommandsDeployACommitAndRecordIt() throws Exception {
        try (var reader = open("src/docs/pipelines.md")) {
            reader.prepare(START_PRODUCTION + """
                    git init -q --bare origin.git
                    git init -q -b main
                    git config user.name test
                    git config user.email test@example.net
                    git remote add origin origin.git
                    git add prod.yaml
                    git commit -qm 'Declare the cluster'
                    git push -q origin main
                    """);
            reader.runUntil("stretchc diff");
            reader.prepare("""
                    git show main:prod.yaml | sed 's/placement: ha1 }/placement: ha1, description: new }/' > prod.yaml
                    git commit -qam 'Describe the stream'
                    stretchc compile prod.yaml
                    touch description.txt
                    """);
            reader.runRemaining();
            reader.prepare("""
                    test "$(git -C origin.git rev-parse refs/stretchc/applied/prod-yaml)" = "$(git rev-parse HEAD)"
                    """);
        }
    }

    @Test
    @Tag("long")
    void labsAndDrillsBehaveAsDocumented() throws Exception {
        try (var reader = open("src/docs/labs.md")) {
            reader.runUntil("--netns");
            NetworkAssumptions.assumeDistance();
            reader.runRemaining();
        }
    }

    @Test
    @Tag("mirrored")
    void mirroredClustersSwitchOverFailOverAndFailBack() throws Exception {
        assumeTrue(NatsCli.find().isPresent(), "the page needs the nats CLI");
        try (var reader = open("src/docs/mirrored-clusters.md")) {
            reader.runRemaining();
        }
    }

    private ManualReader open(String page) throws IOException {
        return new ManualReader(Path.of(page), home, FIRST_PORT);
    }
}
