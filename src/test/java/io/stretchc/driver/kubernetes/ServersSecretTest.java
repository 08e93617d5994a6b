package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.compile.AccountsArchive;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.HostException;
import io.stretchc.driver.kubernetes.ServersSecret.Entry;
import io.stretchc.driver.kubernetes.ServersSecret.Status;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServersSecretTest {
    private static final String FORMAT_1 = """
            { "format": 1,
              "pods": { "east-0": { "server": "east-0.1", "role": "replacement", "host": "h", "status": "fenced", "epoch": 2 } },
              "losses": { "east-0.1": 3 } }""";

    @Test
    void firstFormatIsReadAndWrittenBackInFull() throws HostException {
        JsonNode written = read(FORMAT_1).toManifest();

        ServersSecret secret = ServersSecret.read("servers", Optional.of(written));

        assertThat(secret.entry("east-0"))
                .contains(new Entry("east-0.1", Role.REPLACEMENT, "h", Status.FENCED, 2, null, null));
        assertThat(secret.losses()).isEqualTo(Map.of("east-0.1", 3L));
        assertThat(written.at("/metadata/resourceVersion").asText()).isEqualTo("7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{ \"format\": 2, \"pods\": {}, \"losses\": {} }", "{ \"format\": 1 }", "null", "{ \"form"})
    void damagedOrNewerStateIsRefused(String state) {
        assertThatThrownBy(() -> read(state)).isInstanceOf(HostException.class).hasMessageContaining("`state.json`");
    }

    @Test
    void repeatedWriteKeepsTheFileToRollBackTo() throws HostException {
        ServersSecret secret = read(FORMAT_1);
        secret.setFile("east-0", "old");
        secret.changeFile("east-0", "new", "plan");
        secret.changeFile("east-0", "new", "plan");

        secret.restorePreviousFile("east-0");

        assertThat(secret.file("east-0")).contains("old");
    }

    @Test
    void largeAccountsAreStoredOnceForAllPodsAndDeletedWithTheirLastFile() throws HostException {
        ServersSecret secret = read(FORMAT_1);
        for (String version : List.of("A", "B", "C")) {
            String accounts = "\naccounts {\n" + ("  " + version + " {}\n").repeat(100_000) + "}\n";
            for (int pod = 0; pod < 6; pod++) {
                secret.setFile("east-" + pod, AccountsArchive.markIfLarge("port: " + pod + accounts));
            }
            secret = ServersSecret.read("servers", Optional.of(secret.toManifest()));
        }

        assertThat(ServersSecret.decode(secret.toManifest()).keySet())
                .filteredOn(AccountsArchive::isKey)
                .hasSize(2);
        assertThat(secret.previousFile("east-5").orElseThrow())
                .startsWith("port: 5")
                .hasSizeGreaterThan(700_000)
                .contains("B {}");
    }

    @Test
    void aSecretThatWouldOverflowIsNotWritten() throws HostException {
        ServersSecret secret = read(FORMAT_1);
        secret.setFile("east-0", "#".repeat(AccountsArchive.MAX_SECRET_BYTES));

        assertThatThrownBy(secret::toManifest).isInstanceOf(HostException.class).hasMessageContaining("TP119");
    }

    private static ServersSecret read(String state) throws HostException {
        ObjectNode stored = JsonNodeFactory.instance.objectNode();
        stored.putObject("metadata").put("resourceVersion", "7");
        stored.putObject("data")
                .put("state.json", Base64.getEncoder().encodeToString(state.getBytes(StandardCharsets.UTF_8)));
        return ServersSecret.read("servers", Optional.of(stored));
    }
}
