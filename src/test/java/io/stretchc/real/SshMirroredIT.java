package io.stretchc.real;

import static io.stretchc.real.MirroredOnHosts.EAST_HOSTS;
import static io.stretchc.real.MirroredOnHosts.WEST_HOSTS;
import static io.stretchc.real.MirroredOnHosts.unitOn;
import static io.stretchc.real.MirroredSequence.EAST;
import static io.stretchc.real.MirroredSequence.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.stretchc.application.session.ExitCode;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.stages.StagedPlan.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Mirrored clusters on hosts with systemd, with three servers in each site, TLS and busy applications. */
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Tag("mirrored")
final class SshMirroredIT extends OnSystemdHosts {
    private static final System.Logger LOG = System.getLogger(SshMirroredIT.class.getName());
    private static final String VERSION = "2.15.4";
    private static final String OLDER_VERSION = "2.14.11";
    private static final String FIRST_STAGE = "change-site-east";

    @Test
    void noAcknowledgedMessageIsLostWhenThePrimaryLosesPower() throws Exception {
        MirroredOnHosts sites = declareSites(VERSION);
        try (var sequence = new MirroredSequence(sites)) {
            sequence.deploy();
            sequence.startApplications();
            sequence.switchOverAndBack();
            sequence.failOver();

            sites.operator().edit("max_age: 24h", "max_age: 12h");
            assertThat(findChangedSites(sequence.plan(Operation.CHANGE))).containsExactly(WEST);
            sites.operator().apply();

            sequence.failBack();
            LOG.log(System.Logger.Level.INFO, "Pauses of writes: " + sequence.readPauses());
        }
        assertNoSecretIsWritten(sites);
    }

    @Test
    void aStoppedSiteAcceptsNoWriteUntilAPlanForBothSitesAllowsIt() throws Exception {
        MirroredOnHosts sites = declareSites(VERSION);
        try (var sequence = new MirroredSequence(sites)) {
            sequence.deploy();
            fenceThePartitionedPrimary(sites, sequence);
            interruptAndFinishTheFailback(sites, sequence);
            startAfterAPowerFailureOfBothSites(sites, sequence);
        }
    }

    private static void fenceThePartitionedPrimary(MirroredOnHosts sites, MirroredSequence sequence)
            throws IOException {
        sites.cutLink();
        sequence.plan(Operation.FAILOVER, "--lost", EAST);
        sites.operator().apply("--attest-lost", EAST, "--reason", "it is cut off");
        for (String host : EAST_HOSTS) {
            assertThat(sites.hosts().run(host, "systemctl is-enabled " + unitOn(host) + " || true"))
                    .isEqualTo("masked");
            assertThat(sites.hosts().pidOf(host, unitOn(host))).isEqualTo("0");
        }
        sites.hosts().heal(EAST_HOSTS, WEST_HOSTS);
        assertExit(ExitCode.REFUSED, sites.operator().tryPlan("--in-site", EAST));
    }

    private static void interruptAndFinishTheFailback(MirroredOnHosts sites, MirroredSequence sequence)
            throws IOException {
        sequence.plan(Operation.FAILBACK);
        assertExit(ExitCode.STOPPED, sites.operator().tryApply("--pause-after", FIRST_STAGE));
        assertThat(acceptsWrites(sites, EAST)).isFalse();
        CommandRun inSite = sites.operator().run("plan", Operator.TOPOLOGY, "--in-site", EAST, "--detailed-exitcode");
        assertExit(ExitCode.OK, inSite);

        sequence.planAndApply(Operation.FAILBACK);
        assertThat(acceptsWrites(sites, EAST)).isTrue();
    }

    private static void startAfterAPowerFailureOfBothSites(MirroredOnHosts sites, MirroredSequence sequence)
            throws IOException {
        List<String> all = Lists.concat(EAST_HOSTS, WEST_HOSTS);
        sites.hosts().cutPower(all);
        sites.boot(all);

        sequence.planAndApply(Operation.CHANGE);
        assertThat(acceptsWrites(sites, EAST)).isFalse();
        String process = sites.hosts().pidOf("h1", unitOn("h1"));
        sequence.planAndApply(Operation.CHANGE);
        assertThat(acceptsWrites(sites, EAST)).isTrue();
        assertThat(sites.hosts().pidOf("h1", unitOn("h1")))
                .as("a reload lifts the denial")
                .isEqualTo(process);
    }

    @Test
    void changesReachTheStandbyFirst() throws Exception {
        MirroredOnHosts sites = declareSites(OLDER_VERSION);
        SshOperator operator = sites.operator();
        try (var sequence = new MirroredSequence(sites)) {
            sequence.deploy();

            operator.edit("max_age: 24h", "max_age: 12h");
            operator.environment.put(MirroredOnHosts.LINK_VARIABLE, "link-Secret/2");
            applyToStandbyFirst(sequence, operator);
            assertThat(sites.hosts().run("h4", "cat /opt/stretchc/*/servers/west_1/current/environment"))
                    .contains("link-APP:link-Secret%2F2@h1:7422");
            assertThat(findChangedSites(sequence.plan(Operation.CHANGE, "--restart")))
                    .containsExactly(WEST, EAST);

            operator.edit(OLDER_VERSION, VERSION);
            applyToStandbyFirst(sequence, operator, "--upgrade-to", VERSION);
            assertThat(sequence.plan(Operation.CHANGE).stages()).isEmpty();
        }
        assertNoSecretIsWritten(sites);
    }

    private MirroredOnHosts declareSites(String version) throws IOException, InterruptedException {
        Binaries.of(VERSION);
        SystemdHosts hosts = bootHosts(EAST_HOSTS.size() + WEST_HOSTS.size());
        return MirroredOnHosts.declare(hosts, createOperator(hosts, EAST_HOSTS.size(), version), version);
    }

    private static void applyToStandbyFirst(MirroredSequence sequence, Operator operator, String... options)
            throws IOException {
        assertThat(findChangedSites(sequence.plan(Operation.CHANGE, options))).containsExactly(WEST, EAST);
        operator.apply();
    }

    private static List<String> findChangedSites(StagedPlan plan) {
        return plan.stages().stream()
                .filter(stage -> stage.kind() == Stage.Kind.CHANGE_SITE)
                .map(stage -> stage.site().text())
                .toList();
    }

    private static boolean acceptsWrites(MirroredOnHosts sites, String site) {
        CommandRun run = sites.operator()
                .runProgram(Operator.java(
                        SinglePublisher.class, List.of(sites.clientUrls(site).get(0))));
        assertExit(ExitCode.OK, run);
        return run.out().contains("stored");
    }

    private static void assertNoSecretIsWritten(MirroredOnHosts sites) throws IOException {
        sites.operator().assertFilesHaveNoSecrets();
        assertThat(sites.hosts().readServerLogs())
                .contains("Leafnode connection created")
                .doesNotContain("link-Secret");
    }

    /** Publishes one message, and prints whether a stream has stored it. */
    static final class SinglePublisher {
        private SinglePublisher() {}

        @SuppressWarnings("SystemOut") // the test reads it
        public static void main(String[] arguments) throws Exception {
            Options options = new Options.Builder()
                    .server(arguments[0])
                    .userInfo("app", System.getenv("NATS_APP_PASSWORD"))
                    .sslContext(new Certificates(Path.of("authority")).trustingContext())
                    .build();
            Connection connection = Nats.connect(options);
            try {
                System.out.println("stored as "
                        + connection
                                .jetStream()
                                .publish("orders.probe", new byte[1])
                                .getSeqno());
            } catch (IOException e) {
                System.out.println("not acknowledged");
            } finally {
                connection.close();
            }
        }
    }
}
