package io.stretchc.importer.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemdUnitTest {
    private static final String UNIT = "nats.service";
    private final DeploymentFixture files = new DeploymentFixture();

    @Test
    void variablesReachTheCommandAndTheConfiguration() throws Exception {
        files.write("n.conf", "server_name: $NAME, pid_file: $PID");
        files.write("nats", "NAME=\"from-file\"\n# PID=comment\nMORE=-p 5 -D");
        files.write(UNIT, """
                [Service]
                EnvironmentFile=-/etc/default/nats
                Environment=NAME=overridden "PID=a" DIR=/etc/nats
                ExecStartPre=/bin/mkdir -p /data
                ExecStart=/usr/bin/nats-server -c ${DIR}/n.conf \\
                  $MORE""");

        files.assertMeans("server_name: from-file, pid_file: a, port: 5, debug: true", UNIT);
    }

    @Test
    void dropInReplacesTheCommand() throws Exception {
        files.write(UNIT, "[Service]\nExecStart=/usr/bin/nats-server -p 1");
        files.write(UNIT + ".d/override.conf", "[Service]\nExecStart=\nExecStart=/usr/bin/nats-server -p 2");

        files.assertMeans("port: 2", UNIT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ExecStart=/usr/bin/nats-server -n %H                          | %H
            ExecStart=/usr/bin/nats-server $OPTIONS                       | $OPTIONS
            ExecStart=/usr/bin/docker run nats nats-server -js            | docker
            """)
    void whatCannotBeDeterminedIsReported(String directive, String cause) throws Exception {
        files.write(UNIT, "[Service]\n" + directive);

        files.servers(UNIT);

        assertThat(files.unverified()).anyMatch(problem -> problem.contains(cause));
    }
}
