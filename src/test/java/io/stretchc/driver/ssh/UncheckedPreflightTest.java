package io.stretchc.driver.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.driver.HostProblem;
import io.stretchc.driver.HostProblem.Kind;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A preflight check that lacks its evidence says so, and does not block a plan. */
final class UncheckedPreflightTest {

    @Test
    void aPortInUseIsAnErrorOnlyForAServerThatListensOnAllAddresses() throws Exception {
        try (SshHosts hosts = new SimulatedHosts().openWith("")) {
            var taken = new TreeSet<>(List.of(4222));

            assertThat(hosts.servers().stream()
                            .flatMap(server -> HostPreflight.judgeTakenPorts(server, taken).stream()))
                    .extracting(problem -> problem.host() + " " + problem.kind() + " " + problem.blocksApply())
                    .hasSize(4)
                    .contains("east-0 PORT_IN_USE true", "west-0 NOT_CHECKED false");
        }
    }

    @Test
    void aPartitionIsNotRuledOutIfClientPortsSendNoGreeting() throws Exception {
        String tls = "tls: { client: { cert_file: a.crt, key_file: a.key, handshake_first: true } }\n";
        try (SshHosts hosts = new SimulatedHosts().openWith(tls)) {
            assertThat(new ReturnChecks(hosts).findProblems(hosts.servers().get(0)))
                    .extracting(HostProblem::kind)
                    .containsExactly(Kind.NOT_CHECKED);
        }
    }
}
