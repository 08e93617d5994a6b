package io.stretchc.application.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.Topologies;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Credentials;
import io.stretchc.recovery.run.Clock;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finding credentials in options, environment variables, contexts and the topology. */
final class ConnectionTest {
    private static final Clock NO_CLOCK = new Clock() {
        @Override
        public Instant now() {
            return Instant.EPOCH;
        }

        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public void pause(Duration duration) {}
    };

    @TempDir
    private Path home = Path.of("");

    private ConnectionSettings findSystemSettings(String... variables) throws Exception {
        var environment = new TreeMap<String, String>(Map.of("HOME", home.toString()));
        for (int i = 0; i < variables.length; i += 2) {
            environment.put(variables[i], variables[i + 1]);
        }
        var nowhere = new PrintWriter(Writer.nullWriter());
        var console = new Console(
                nowhere,
                nowhere,
                InputStream.nullInputStream(),
                environment,
                Terminal.NONE,
                Terminal.NONE,
                LocalClusters.NONE,
                NO_CLOCK);
        return Connection.NONE.findCredentials(console, null).system();
    }

    /** The user has a context; only the variable with its password is not set. */
    @Test
    void missingAccountCredentialsNameThePasswordVariable() throws Exception {
        var topology =
                Topologies.resolve(Topologies.STRETCH.replace("NATS_APP }", "NATS_APP }, context: { name: app }"));
        var environment = new TreeMap<>(Map.of("HOME", home.toString(), "NATS_ADMIN", "a"));

        ClusterConnectionSettings credentials =
                new CredentialsSearch(Connection.NONE, environment, topology).find(Optional.empty());

        assertThatThrownBy(() -> new LiveAccounts(credentials).query("APP"))
                .hasMessageContainingAll("`APP`", "NATS_APP", "app", "--account-context APP=NAME");
        environment.put("NATS_APP", "b");
        assertThat(new CredentialsSearch(Connection.NONE, environment, topology)
                        .find(Optional.empty())
                        .missingCredentialHints())
                .isEmpty();
    }

    private static final String WITHOUT_CONTEXTS = """
            format: 1
            cluster: { name: SHOP, server_version: 2.12.15 }
            sites: [{ name: a, servers: [{ name: a1, host: a1.example }] }]
            accounts:
              - { name: SYS, system: true, users: [{ user: admin, password: { env: ADMIN } }] }
              - name: APP
                users:
                  - { user: reader, password: { env: READER }, permissions: { publish: { allow: ["orders.>"] } } }
                  - { user: app, password: { env: APP }, permissions: { publish: { deny: ["secret.>"] } } }
            """;

    private ClusterConnectionSettings credentialsWithoutContexts(Map<String, String> variables) throws Exception {
        var environment = new TreeMap<>(variables);
        environment.put("HOME", home.toString());
        return new CredentialsSearch(Connection.NONE, environment, Topologies.resolve(WITHOUT_CONTEXTS))
                .find(Optional.empty());
    }

    @Test
    void usersWithoutAContextAreUsedIfTheirPermissionsAllowApiRequests() throws Exception {
        ClusterConnectionSettings credentials =
                credentialsWithoutContexts(Map.of("ADMIN", "a", "READER", "r", "APP", "p"));

        assertThat(credentials.system().credentials()).isEqualTo(new Credentials.UserPassword("admin", "a"));
        assertThat(credentials.accounts().values())
                .extracting(ConnectionSettings::credentials)
                .containsExactly(new Credentials.UserPassword("app", "p"));
    }

    @Test
    void accountsUseTheAddressAndAuthorityOfASystemUserFromTheEnvironment() throws Exception {
        ClusterConnectionSettings credentials = credentialsWithoutContexts(Map.of(
                "NATS_URL",
                "tls://lb.example",
                "NATS_USER",
                "ops",
                "NATS_PASSWORD",
                "o",
                "NATS_CA",
                "ca.pem",
                "APP",
                "p"));

        assertThat(credentials.accounts().values()).singleElement().satisfies(app -> {
            assertThat(app.urls()).containsExactly("tls://lb.example");
            assertThat(app.tls().ca()).isEqualTo("ca.pem");
        });
    }

    @Test
    void theSelectedContextTakesPrecedenceOverASystemUserWithoutAContext() throws Exception {
        Files.createDirectories(home.resolve(".config/nats/context"));
        Files.writeString(home.resolve(".config/nats/context/ops.json"), "{\"user\":\"ops\",\"password\":\"o\"}");
        Files.writeString(home.resolve(".config/nats/context.txt"), "ops");

        assertThat(credentialsWithoutContexts(Map.of("ADMIN", "a")).system().credentials())
                .isEqualTo(new Credentials.UserPassword("ops", "o"));
    }

    @Test
    void aTokenOrJwtIsReadFromItsVariable() throws Exception {
        assertThat(findSystemSettings("NATS_TOKEN", "t").credentials()).isEqualTo(new Credentials.Token("t"));
        assertThat(findSystemSettings("NATS_JWT", "ey.J.x", "NATS_SEED", "env://S", "S", "SUX")
                        .credentials())
                .isEqualTo(new Credentials.UserJwt("ey.J.x", "SUX"));
        assertThat(findSystemSettings("NATS_JWT", "ey.J.x").credentials())
                .isEqualTo(new Credentials.UserJwt("ey.J.x", null));
        assertThat(findSystemSettings("NATS_USER", "t").credentials()).isEqualTo(new Credentials.Token("t"));
        assertThat(findSystemSettings("NATS_USER", "u", "NATS_PASSWORD", "p", "NATS_TOKEN", "t")
                        .credentials())
                .isEqualTo(new Credentials.UserPassword("u", "p"));
    }

    @Test
    void aPasswordWithoutAUserAppliesToTheUserOfTheContext() throws Exception {
        Files.createDirectories(home.resolve(".config/nats/context"));
        Files.writeString(home.resolve(".config/nats/context/a.json"), "{\"user\":\"u\",\"password\":\"old\"}");

        assertThat(findSystemSettings("NATS_CONTEXT", "a", "NATS_PASSWORD", "new")
                        .credentials())
                .isEqualTo(new Credentials.UserPassword("u", "new"));
        assertThat(findSystemSettings("NATS_CONTEXT", "a", "NATS_TOKEN", "t").credentials())
                .isEqualTo(new Credentials.UserPassword("u", "old"));
    }

    @Test
    void suggestedArgumentsOmitPasswordsInUrls() {
        var options = new LinkedHashMap<ConnectionOption, String>();
        options.put(ConnectionOption.SERVER, "admin:hunter2@h1,nats://admin:hunter2@h2");
        options.put(ConnectionOption.TLS_NAME, "n1");

        assertThat(new Connection(options, /* tlsFirst= */ false, Map.of()).toArguments())
                .isEqualTo(" --server h1,nats://h2 --tls-name n1");
    }

    @Test
    void natsCliArgumentsReadThePasswordFromItsSourceAndOmitOptionsOfStretchc() {
        var fromVariable = new Connection(
                Map.of(
                        ConnectionOption.USER,
                        "ops",
                        ConnectionOption.PASSWORD_ENV,
                        "PW",
                        ConnectionOption.TLS_NAME,
                        "n1"),
                /* tlsFirst= */ true,
                Map.of("APP", "app"));
        var fromFile = new Connection(Map.of(ConnectionOption.PASSWORD_FILE, "a b"), /* tlsFirst= */ false, Map.of());

        assertThat(fromVariable.hasIdentity()).isTrue();
        assertThat(fromVariable.toNatsCliArguments()).isEqualTo(" --user ops --password \"$PW\" --tlsfirst");
        assertThat(fromFile.hasIdentity()).isFalse();
        assertThat(fromFile.toNatsCliArguments()).isEqualTo(" --password \"$(cat 'a b')\"");
    }
}
