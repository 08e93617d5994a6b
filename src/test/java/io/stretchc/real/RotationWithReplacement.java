package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/**
 * One plan gives the routes a new password and replaces the stream ORDERS under its name, while a client writes. Its {@code apply} is killed
 * while the servers require different passwords.
 *
 * @param hosts those of the servers, in the order of the topology
 */
record RotationWithReplacement(Operator operator, OrdersWriter writer, String cluster, List<String> hosts) {
    static final String VARIABLE = "ROUTE_PASSWORD";
    static final String OLD_PASSWORD = "link-Secret-1";
    static final String NEW_PASSWORD = "link-Secret-2";
    static final String ROUTES = "routes: { authorization: { user: route, password: { env: " + VARIABLE + " } } }";
    private static final String USER = "route";
    private static final int ROUTE_PORT = 6222;

    /** Runs the change. The variable must have the new password, and the stream a setting that no update gives it. */
    void apply() throws IOException, InterruptedException {
        CommandRun plan = operator.tryPlan();
        assertThat(plan.code()).as("%s", plan).isZero();
        assertThat(PlanFiles.countReplacements(operator.file(Operator.PLAN))).isOne();
        List<RoutePort> ports = hosts.stream()
                .map(host -> new RoutePort(operator, host, ROUTE_PORT))
                .toList();

        Process apply = operator.start(Main.class, operator.applyArguments(), "killed.log");
        try {
            await().atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> !apply.isAlive() || ports.get(0).accepts(cluster, USER, NEW_PASSWORD));
            assertThat(apply.isAlive())
                    .as(Files.readString(operator.file("killed.log")))
                    .isTrue();
        } finally {
            apply.destroyForcibly().waitFor();
        }
        ports.get(ports.size() - 1).assertRequires(cluster, USER, OLD_PASSWORD, NEW_PASSWORD);
        operator.apply();

        ports.forEach(port -> port.assertRequires(cluster, USER, NEW_PASSWORD, OLD_PASSWORD));
        writer.awaitWrites();
        writer.assertAcknowledgedMessagesAreIn(List.of("ORDERS"));
        operator.assertNoChanges();
        operator.assertFilesHaveNoSecrets();
    }
}
