package io.stretchc.driver.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.HostProblem;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.steps.StartServer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stand-in on the host west-0 starts while the other hosts run with the password {@code current}. */
final class SurvivorCredentialsTest {
    private static final String VARIABLE = "APP_PASSWORD";
    private static final String ACCOUNTS =
            "accounts: [{ name: APP, users: [{ user: app, password: { env: APP_PASSWORD } }] }]\n";

    private final SimulatedHosts cluster = new SimulatedHosts();

    private record Start(Revision revision, List<HostProblem> problems) {}

    @BeforeEach
    void installPassword() {
        String digest = SecretContent.of(VARIABLE + "=\"current\"").digest();
        List.of("west-0", "east-1")
                .forEach(host -> cluster.host(host).variableDigests.put(VARIABLE, digest));
    }

    @Test
    void theServerOnItsHostOverridesThisMachine() throws Exception {
        Start start = startWith("revoked");

        assertThat(start.revision().transfers()).isEmpty();
        assertThat(start.revision().inherits(SecretTransfer.Kind.VARIABLE, VARIABLE))
                .isTrue();
        assertThat(start.problems()).isEmpty();
    }

    @Test
    void aloneOnItsHostItNeedsThePasswordOfTheOthers() throws Exception {
        cluster.host("west-0").runningLimit = 0;

        assertThat(startWith("revoked").problems()).singleElement().asString().contains(VARIABLE);
        assertThat(startWith("current").problems()).isEmpty();
    }

    private Start startWith(String password) throws IOException, HostException {
        cluster.environment.put(VARIABLE, password);
        try (SshHosts hosts = cluster.openWith(ACCOUNTS)) {
            CompiledServer original = hosts.serversOn("west-0").get(0);
            var site = new SiteName("west");
            var name = new ServerName("east-0");
            var standIn = new CompiledServer(
                    ServerModel.undeclared(name, Role.STAND_IN, site, "west-0", "/data"),
                    original.configuration(),
                    original.accounts(),
                    original.variables(),
                    original.includes(),
                    original.files(),
                    original.definesVariables());
            HostReport host = hosts.report("west-0");
            var action = new StartServer(name, Role.STAND_IN, site, /* blank= */ true);
            Revision revision = Revision.forStart(hosts, standIn, host, action, new ServerVersion(2, 12, 15))
                    .orElseThrow();
            return new Start(revision, new SecretChecks(hosts, host, revision).findDifferencesFromSurvivors());
        }
    }
}
