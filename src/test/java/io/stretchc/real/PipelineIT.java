package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.api.StreamConfiguration;
import io.stretchc.nats.ClusterLock;
import io.stretchc.platform.system.LocalHost;
import io.stretchc.platform.system.Threads;
import io.stretchc.real.JobShell.Result;
import io.stretchc.real.Pipeline.Run;
import io.stretchc.real.Pipeline.Trigger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Operates a cluster with each shipped pipeline, from the first commit to a failover. The servers run compiled files, a
 * client keeps writing, and every job has a fresh clone and no terminal. nats-server 2.10 reports no digest of its
 * configuration, so the two versions also cover both ways of checking {@code --from}.
 */
@SuppressWarnings("NullAway.Init") // the test method sets the fields before the steps that use them
final class PipelineIT {
    private static final String APPLIED = "refs/stretchc/applied/topologies-prod-yaml";
    private static final String JOURNAL = "plan.yaml.journal.jsonl";
    private static final Map<String, String> PASSWORDS =
            Map.of("NATS_ADMIN_PASSWORD", "admin-secret", "NATS_APP_PASSWORD", "app-secret");
    private static final List<String> FRA = List.of("nats-fra-1", "nats-fra-2", "nats-fra-3");
    private static final List<String> SERVERS =
            List.of("nats-ams-1", "nats-ams-2", "nats-ams-3", "nats-fra-1", "nats-fra-2", "nats-fra-3");
    private static final String[] AMS_URLS = {"nats://127.0.0.1:18601", "nats://127.0.0.1:18602"};
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: PAY, server_version: "%s", unique_tag: "unique:" }
            defaults:
              host: 127.0.0.1
              listen: 127.0.0.1
              store_dir: "%s/stores/{server}"
              sync_interval: 2m
            sites:
              - name: fra
                dc: fra
                servers:
                  - { name: nats-fra-1, tags: ["ha:1"], ports: { client: 18501, cluster: 18521 } }
                  - { name: nats-fra-2, tags: ["ha:1"], ports: { client: 18502, cluster: 18522 } }
                  - { name: nats-fra-3, ports: { client: 18503, cluster: 18523 } }
              - name: ams
                dc: ams
                servers:
                  - { name: nats-ams-1, tags: ["ha:1"], ports: { client: 18601, cluster: 18621 } }
                  - { name: nats-ams-2, ports: { client: 18602, cluster: 18622 } }
                  - { name: nats-ams-3, ports: { client: 18603, cluster: 18623 } }
            placements:
              - { name: stretched, tags: ["ha:1"] }
            accounts:
              - name: SYS
                system: true
                users: [{ user: admin, password: { env: NATS_ADMIN_PASSWORD } }]
              - name: APP
                users: [{ user: app, password: { env: NATS_APP_PASSWORD } }]
            streams:
              - { name: ORDERS, account: APP, subjects: ["orders.>"], replicas: 3, placement: stretched, storage: file, max_bytes: 100MB }
            """;

    @TempDir
    private Path home = Path.of("");

    private final AtomicLong lastAcknowledged = new AtomicLong();
    private final ScheduledExecutorService writer = Threads.scheduledPool("writer", 1);
    private GitRepository repository;
    private Pipeline pipeline;
    private LoopbackHosts hosts;
    private SystemView system;
    private TestClient app;

    @Test
    @Tag("slow")
    void theGitLabPipelineAppliesAChangeAndFailsOver() throws Exception {
        repository = new GitRepository(home);
        pipeline = new GitLabPipeline(home, repository);
        startCluster("2.10.27");
        planAndApply();
        startWriting();

        String topology = Files.readString(repository.file(Pipeline.TOPOLOGY));
        repository.write(Pipeline.TOPOLOGY, "extends: base/common.yaml\n");
        // The second plan reads the base of the applied revision from Git, and that of the new one from the checkout.
        for (long megabytes : List.of(150L, 200L)) {
            repository.write("topologies/base/common.yaml", topology.replace("100MB", megabytes + "MB"));
            repository.commit();
            planAndApply();
            assertThat(orders().getMaxBytes()).isEqualTo(megabytes << 20);
        }
        aSiteFailsOver();
    }

    @Test
    @Tag("long")
    void theGitLabPipelineOperatesAClusterFromItsFirstCommitToAFailover() throws Exception {
        repository = new GitRepository(home);
        pipeline = new GitLabPipeline(home, repository);
        operateCluster("2.10.27");
    }

    @Test
    @Tag("long")
    void theGitHubPipelineOperatesAClusterFromItsFirstCommitToAFailover() throws Exception {
        repository = new GitRepository(home);
        pipeline = new GitHubPipeline(home, repository);
        operateCluster("2.12.15");
    }

    /** The cluster stands for staging here. Its topology is a variation, so an edit of the base must reach it. */
    @ParameterizedTest
    @CsvSource({"GitHub, staging", "GitLab, plan-staging apply-staging"})
    @Tag("long")
    void aMergeIsDeployedToStagingWithoutAnApproval(String system, String jobs) throws Exception {
        repository = new GitRepository(home);
        pipeline =
                system.equals("GitHub") ? new GitHubPipeline(home, repository) : new GitLabPipeline(home, repository);
        startCluster("2.12.15");
        repository.write("topologies/staging.yaml", "extends: prod.yaml\nstreams: [{ name: ORDERS, max_msgs: 7 }]\n");
        repository.commit();
        deployToStaging(jobs);

        commitChange("max_bytes: 100MB", "max_bytes: 200MB");
        deployToStaging(jobs);

        assertThat(orders().getMaxMsgs()).isEqualTo(7);
        assertThat(orders().getMaxBytes()).isEqualTo(200L << 20);
    }

    private void deployToStaging(String jobs) throws Exception {
        Run run = push();
        for (String job : jobs.split(" ", -1)) {
            assertSucceeds(pipeline.job(job, run));
        }
        assertThat(repository.revision("refs/stretchc/applied/topologies-staging-yaml"))
                .isEqualTo(run.push().after());
    }

    private void operateCluster(String version) throws Exception {
        startCluster(version);
        firstCommitListsAndChecksCredentials();
        startWriting();

        aMergeWithoutChangesGivesAnEmptyPlan();
        anUnappliedChangeIsNeverReportedAsNoChanges();
        anImpossibleChangeFailsThePlan();
        aStreamSettingChangedByHandMakesThePlanStale();
        aServerSettingChangedByHandMakesThePlanStale();
        aSecondApplyIsRefusedAndAKilledOneResumes();
        assertSucceeds(pipeline.job("drift", new Run(Trigger.SCHEDULE, repository.push("main"), Map.of())));

        aSiteFailsOver();
    }

    private void startCluster(String version) throws Exception {
        pipeline.secrets.putAll(PASSWORDS);
        hosts = new LoopbackHosts(home.resolve("hosts"), version, PASSWORDS);
        if (version.startsWith("2.10.")) {
            pipeline.copyBeforeJobs(hosts); // These servers report no digest.
        }
        startServers(TOPOLOGY.formatted(version, home) + hosts.lifecycle());
    }

    /** Starts a client that writes to the declared stream, and to one that it creates. */
    private void startWriting() throws Exception {
        streams()
                .addStream(StreamConfiguration.builder()
                        .name("UNDECLARED")
                        .subjects("undeclared")
                        .replicas(3)
                        .build());
        Future<?> unused = writer.scheduleWithFixedDelay(this::publish, 0, 200, TimeUnit.MILLISECONDS);
    }

    private void planAndApply() throws Exception {
        Run run = push();
        assertSucceeds(pipeline.job("plan", run));
        assertApplied(run);
    }

    private void startServers(String topology) throws Exception {
        repository.write(Pipeline.TOPOLOGY, topology);
        repository.commit();
        Path compiled =
                CompiledTopologies.compileText("prod.yaml", topology, home).resolve("PAY");
        for (String server : SERVERS) {
            hosts.start(server, compiled);
        }
        system = SystemView.connect(RealCluster.clientOptions(AMS_URLS)
                .userInfo("admin", "admin-secret")
                .build());
        app = TestClient.connect(RealCluster.clientOptions(AMS_URLS)
                .userInfo("app", "app-secret")
                .build());
        restartServersLeftOut(compiled);
        awaitHealthy();
    }

    /** On a busy machine, a meta group of 2.10.27 can form without one of its servers, which joins when it restarts. */
    private void restartServersLeftOut(Path compiled) throws Exception {
        List<String> members =
                SystemView.currentPeers(await().until(system::metaLeaders, leaders -> leaders.size() == 1)
                        .get(0));
        for (String server : SERVERS) {
            if (!members.contains(server)) {
                hosts.kill(server);
                hosts.start(server, compiled);
            }
        }
    }

    private void firstCommitListsAndChecksCredentials() throws Exception {
        Run run = push();
        pipeline.secrets.remove("NATS_APP_PASSWORD");
        assertThat(assertSucceeds(pipeline.job("plan", run))).contains("APP/ORDERS", "`NATS_APP_PASSWORD`");
        assertThat(run.artifacts().get("plan.yaml")).contains("create-APP-ORDERS");

        run.inputs().put("options", "--dry-run");
        assertThat(assertRefused(pipeline.job("apply", run))).contains("NATS_APP_PASSWORD");

        run.inputs().clear();
        pipeline.secrets.putAll(PASSWORDS);
        aLockThatCannotBeCheckedRefusesTheApply(run);
        assertApplied(run);
        assertThat(orders().getReplicas()).isEqualTo(3);
    }

    /** A subscriber that never responds stands for a suspended run. */
    private void aLockThatCannotBeCheckedRefusesTheApply(Run run) throws Exception {
        try (var suspended = TestClient.connect(RealCluster.clientOptions(AMS_URLS)
                .userInfo("admin", "admin-secret")
                .build())) {
            suspended.connection().subscribe(ClusterLock.subject("PAY"));

            assertThat(assertRefused(pipeline.job("apply", run))).contains("`--no-lock`");
        }
    }

    private void aMergeWithoutChangesGivesAnEmptyPlan() throws Exception {
        commitReadme("What this repository is for");
        Run run = push();

        assertSucceeds(pipeline.job("plan", run));
        assertThat(run.artifacts().get("plan.yaml")).contains("steps: []");
        assertSucceeds(pipeline.job("apply", run));
        assertThat(run.artifacts()).doesNotContainKey(JOURNAL);
    }

    /**
     * The change is the first of two commits in a push that is never applied, and {@code --from} then claims that it
     * was.
     */
    private void anUnappliedChangeIsNeverReportedAsNoChanges() throws Exception {
        commitChange(
                "NATS_APP_PASSWORD } }", "NATS_APP_PASSWORD }, permissions: { publish: { deny: [\"secret.>\"] } } }");
        commitReadme("Who may publish what");
        assertReloadsAllServers(push());

        commitReadme("Whom to call");
        Run run = push();
        assertReloadsAllServers(new Run(Trigger.PUSH, run.push(), Map.of("base", "HEAD")));
        assertReloadsAllServers(run);
        assertApplied(run);

        await().untilAsserted(() -> {
            app.connection().publish("secret.plans", new byte[0]);
            assertThat(app.connection().getLastError()).contains("Permissions Violation");
        });
    }

    private void assertReloadsAllServers(Run run) throws Exception {
        assertSucceeds(pipeline.job("plan", run));
        assertThat(run.artifacts().get("plan.yaml"))
                .contains(SERVERS.stream().map(server -> "configure-" + server).toList())
                .contains("restart: []");
    }

    private void anImpossibleChangeFailsThePlan() throws Exception {
        commitChange("storage: file", "storage: file, first_seq: 5");

        assertThat(assertRefused(pipeline.job("plan", push()))).contains("`first_seq`");
        commitChange("storage: file, first_seq: 5", "storage: file");
    }

    private void aStreamSettingChangedByHandMakesThePlanStale() throws Exception {
        commitChange("max_bytes: 100MB", "max_bytes: 200MB");
        Run run = push();
        assertSucceeds(pipeline.job("plan", run));
        streams()
                .updateStream(StreamConfiguration.builder(orders())
                        .maxBytes(500L << 20)
                        .build());

        assertThat(assertRefused(pipeline.job("apply", run))).contains("max_bytes", "500MB");
        assertThat(orders().getMaxBytes()).isEqualTo(500L << 20);
    }

    private void aServerSettingChangedByHandMakesThePlanStale() throws Exception {
        commitChange(
                "  sync_interval: 2m\n",
                "  sync_interval: 2m\n  extra: { jetstream: { max_outstanding_catchup: 8MB } }\n");
        Run run = push();
        assertSucceeds(pipeline.job("plan", run));
        hosts.reconfigureByHand("nats-ams-3", "max_connections: 4321");
        await().untilAsserted(() -> assertThat(system.requestAll("$SYS.REQ.SERVER.PING.VARZ", "{}"))
                .anyMatch(reply -> reply.at("/data/max_connections").asInt() == 4321));

        assertThat(assertRefused(pipeline.job("apply", run))).contains("`max_connections`", "`nats-ams-3`", "`4321`");
    }

    /** The pending change restarts all servers. The first job dies between the stop and the start of one. */
    private void aSecondApplyIsRefusedAndAKilledOneResumes() throws Exception {
        Run run = push();
        assertSucceeds(pipeline.job("plan", run));
        hosts.holdStarts();
        ExecutorService runner = Executors.newSingleThreadExecutor();
        try {
            Future<Result> first = runner.submit(() -> pipeline.job("apply", run));
            await().until(() -> !hosts.heldServer().isEmpty() || first.isDone());
            assertThat(first.isDone() ? first.get().log() : "still running").isEqualTo("still running");

            assertThat(assertRefused(pipeline.job("apply", run)))
                    .as("the host of the other run")
                    .contains(LocalHost.name(Map.of()))
                    .doesNotContain("--no-lock");
        } finally {
            runner.shutdownNow();
        }
        assertThat(runner.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        hosts.releaseStarts();

        assertApplied(run);
        Journal journal = Journal.parse(run.artifacts().getOrDefault(JOURNAL, ""));
        assertThat(journal.values("run", "run"))
                .as("runs, without the killed one")
                .hasSize(1);
        assertThat(journal.values("call", "step")).contains("configure-" + hosts.heldServer());
        assertThat(journal.values("done", "step")).contains("configure-" + hosts.heldServer());
        awaitHealthy();
        assertThat(orders().getMaxBytes()).isEqualTo(200L << 20);
    }

    private void aSiteFailsOver() throws Exception {
        writer.shutdown();
        assertThat(writer.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        awaitHealthy();
        String applied = repository.revision(APPLIED);
        for (String server : FRA) {
            hosts.kill(server);
        }
        commitReadme("The incident");
        assertThat(assertRefused(pipeline.job("plan", push()))).contains("--lost fra");

        var run = new Run(
                Trigger.MANUAL, repository.push("main"), Map.of("lost", "fra", "reason", "power is cut; $(id)"));
        assertSucceeds(pipeline.job("plan", run));
        assertSucceeds(pipeline.job("apply", run));

        assertThat(run.artifacts().get(JOURNAL))
                .contains("\"reason\":\"power is cut; $(id)\"", "\"event\":\"finished\"");
        assertThat(repository.revision(APPLIED)).isEqualTo(applied);
        assertThat(lastAcknowledged).hasPositiveValue();
        assertThat(streams().getStreamInfo("ORDERS").getStreamState().getMsgCount())
                .isGreaterThanOrEqualTo(lastAcknowledged.get());
        for (String subject : List.of("orders.after", "undeclared")) {
            assertThat(app.connection()
                            .jetStream()
                            .publish(subject, new byte[0])
                            .hasError())
                    .isFalse();
        }
    }

    private void publish() {
        try {
            lastAcknowledged.set(app.connection()
                    .jetStream()
                    .publish("orders.new", new byte[16])
                    .getSeqno());
            app.connection().jetStream().publish("undeclared", new byte[16]);
        } catch (IOException | JetStreamApiException e) {
            // not acknowledged, as during an election
        }
    }

    /** Waits until all servers are current members of the meta group and all replicas are current. */
    private void awaitHealthy() {
        await().untilAsserted(() -> {
            assertThat(system.metaLeaders())
                    .singleElement()
                    .extracting(SystemView::currentPeers)
                    .satisfies(members -> assertThat(members).containsExactlyInAnyOrderElementsOf(SERVERS));
            CommandRun answer = CommandRun.run(
                    PASSWORDS,
                    "ok-to-stop",
                    "nats-fra-1",
                    repository.file(Pipeline.TOPOLOGY).toString());
            assertThat(answer.code()).as(answer.toString()).isZero();
        });
    }

    private JetStreamManagement streams() throws IOException {
        return app.connection().jetStreamManagement();
    }

    private StreamConfiguration orders() throws Exception {
        return streams().getStreamInfo("ORDERS").getConfiguration();
    }

    private void commitChange(String before, String after) throws Exception {
        String topology = Files.readString(repository.file(Pipeline.TOPOLOGY));
        assertThat(topology).contains(before);
        repository.write(Pipeline.TOPOLOGY, topology.replace(before, after));
        repository.commit();
    }

    private void commitReadme(String text) throws Exception {
        repository.write("README.md", text);
        repository.commit();
    }

    private Run push() throws Exception {
        return new Run(Trigger.PUSH, repository.push("main"), Map.of());
    }

    /** Runs the job {@code apply}, which must keep a journal without secrets and record the revision. */
    private void assertApplied(Run run) throws Exception {
        String log = assertSucceeds(pipeline.job("apply", run));
        assertThat(run.artifacts().get(JOURNAL)).contains("\"event\":\"finished\"");
        assertThat(log + run.artifacts()).doesNotContain(PASSWORDS.values());
        assertThat(repository.revision(APPLIED)).as(log).isEqualTo(run.push().after());
    }

    private static String assertSucceeds(Result job) {
        assertThat(job.code()).as(job.log()).isZero();
        return job.log();
    }

    private static String assertRefused(Result job) {
        assertThat(job.code()).as(job.log()).isEqualTo(4);
        return job.log();
    }

    @AfterEach
    void stop() throws Exception {
        writer.shutdownNow();
        if (hosts != null) {
            hosts.killAll();
        }
        if (system != null) {
            system.close();
        }
        if (app != null) {
            app.close();
        }
    }
}
