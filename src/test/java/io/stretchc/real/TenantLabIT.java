package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.lab.LabAccess;
import io.stretchc.application.lab.LabCatalog;
import io.stretchc.application.session.ExitCode;
import io.stretchc.lab.process.LabState;
import io.stretchc.nats.JnatsQuery;
import io.stretchc.platform.json.JsonText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lab in operator mode, with a tenant for which stretchc has no credentials. */
final class TenantLabIT {
    private static final String TOPOLOGY = "topologies/stretch.yaml";
    private static final String FIRST_PORT = "26500";

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void killServers() {
        TestProcesses.killAllUnder(home);
    }

    @Test
    @Tag("slow")
    void onlyTheApplicationsOfATenantHaveItsCredentials() throws Exception {
        String ledger = home.resolve("ledger.jsonl").toString();
        runOk("lab", "up", TOPOLOGY, "--tenants", "2", "--ports", FIRST_PORT);
        runOk(
                "lab",
                "load",
                TOPOLOGY,
                "--account",
                "tenant2",
                "--streams",
                "r3",
                "--for",
                "1s",
                "--rate",
                "20",
                "--ledger",
                ledger);
        runOk("lab", "audit", TOPOLOGY, "--ledger", ledger);

        // Only an account's own credentials can list its streams.
        assertThat(runOk("observe", TOPOLOGY).snapshot().streams().stream()
                        .map(stream -> stream.name() + " " + stream.live().listed()))
                .containsExactlyInAnyOrder("foo true", "LOAD_R3 null");
        Matcher creds = Pattern.compile("NATS_CREDS='(.*)'")
                .matcher(runOk("lab", "env", "--account", "tenant2").out());
        assertThat(creds.find()).isTrue();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(creds.group(1)))))
                .isEqualTo("rw-------");
        assertThat(run("lab", "up", TOPOLOGY, "--ports", FIRST_PORT).code()).isEqualTo(ExitCode.REFUSED.number());
    }

    /** Servers load an account on its first use, and can reject the JetStream requests that arrive meanwhile. */
    @Test
    @Tag("long")
    void everyServerHasJetStreamForEveryTenantBeforeItsFirstClient() throws Exception {
        runOk("lab", "up", TOPOLOGY, "--tenants", "5", "--no-streams", "--ports", FIRST_PORT);
        LabState lab = LabCatalog.of(Map.of("STRETCHC_STATE", home.toString())).select(null);

        try (var system = JnatsQuery.connect(
                LabAccess.connectionSettingsFor(lab, lab.backbone()).system())) {
            assertThat(system.askAll("$SYS.REQ.SERVER.PING.JSZ", "{}", Duration.ofSeconds(2), Duration.ofSeconds(10)))
                    .extracting(reply ->
                            JsonText.parseOrMissing(reply).at("/data/accounts").asInt())
                    .containsExactly(5, 5, 5, 5, 5, 5);
        }
    }

    private CommandRun run(String... arguments) {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("STRETCHC_STATE", home.toString());
        return CommandRun.run(environment, arguments);
    }

    private CommandRun runOk(String... arguments) {
        CommandRun result = run(arguments);
        assertThat(result.code()).as("%s", result).isZero();
        return result;
    }
}
