package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.resolve.ServerModel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports values that come from variables, and values with white space that nats-server ignores. */
class ImportValuesTest {
    private static final String CLUSTER = "cluster { name: C, port: 6222, routes: [nats://n1:6222, nats://n2:6222] }\n";

    private final ImportRig rig;

    ImportValuesTest(@TempDir Path directory) {
        rig = new ImportRig(directory);
    }

    private void writeServers(String settings) throws IOException {
        for (String server : List.of("n1", "n2")) {
            rig.write(
                    server + ".conf",
                    "server_name: " + server + "\n" + CLUSTER + settings.replace("NAME", server) + "\n");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "accounts { A { users: [{ nkey: $KEY }, { nkey: $OTHER, permissions { publish: a } }] } }",
                "accounts { A { users: [{ user: $KEY, password: p }] } }",
                "accounts { A { nkey: $KEY } }",
                "authorization { users: [{ nkey: $KEY }] }",
                "authorization { user: $KEY, password: $PASSWORD }",
                "accounts { A { users: [{ nkey: $KEY }] } }\nauthorization { auth_callout { account: A, issuer: $ISSUER, xkey: $XKEY, auth_users: [$KEY] } }",
                "leafnodes { port: 7422, authorization { nkey: $KEY } }",
                "leafnodes { remotes: [{ url: nats://hub:7422, nkey: $KEY }] }",
                "proxies { trusted: [{ key: $KEY }] }",
                "jetstream { store_dir: /data, key: $KEY }",
                "operator: $KEY\nsystem_account: $SYSTEM\nresolver: MEMORY\nresolver_preload { AB: $JWT }",
                "trusted_keys: [$KEY]\nresolver: MEMORY"
            })
    void keyFromAnUnsetVariableStaysAVariable(String settings) throws Exception {
        writeServers(settings);

        rig.importEquivalent();

        assertThat(SettingChanges.environmentVariables(rig.compiled("n1"))).contains("KEY");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "accounts { A { users: [{ nkey: $KEY }] } }\nno_auth_user: $KEY",
                "tls { cert_file: a.crt, key_file: $KEY }",
                "trusted_keys: [$KEY]"
            })
    void variableThatATopologyCannotReferToIsNamed(String settings) throws Exception {
        writeServers(settings);

        ImportRig.Result result = rig.runImport();

        assertThat(result.code()).as("%s", result).isEqualTo(3);
        assertThat(result.messages()).contains("$KEY", "import again");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster { name: C, port: 6222, routes: [' nats://n1:6222', \"nats://n2:6222\\n\", 'nats://n2:6222\u00a0'] }",
                "cluster { name: C, port: 6222, authorization { user: r, password: p }, routes: ['nats://r:p@n1:6222 ', ' nats://r:p@n2:6222'] }",
                "cluster { name: C, port: 6222, advertise: \" NAME :\\t6222\\n\", routes: [nats://n1:6222, nats://n2:6222] }",
                "client_advertise: ' NAME '",
                "gateway { name: C, port: 7222, advertise: 'NAME:7222 ', gateways: [{ name: D, url: ' nats://d:7222 ' }] }",
                "accounts { A {} }\nleafnodes { remotes: [{ account: A, url: ' nats://hub:7422 ' }] }",
                "leafnodes { remotes: [{ no_randomize: true, urls: [' nats://b:7422', 'nats://u:p@a:7422 '] }] }",
                "server_tags: [' ssd ', 'az:NAME\u00a0']\njetstream { store_dir: /data, unique_tag: ' AZ: ' }",
                "accounts { A { users: [{ user: a, password: p, permissions { subscribe: [\" jobs \\t workers \"] } }] } }",
                "accounts { A { mappings { 'a.*': 'b.{{ wildcard( 1 ) }}', 'c.*.*': 'd.{{partition( 3 , 1, 2 )}}' } } }",
                "system_account: S\naccounts { S {}, A { exports: [{ service: a, latency { sampling: ' headers ', subject: b } }] } }",
                "operator: op.jwt\nresolver: 'URL( http://localhost:9090/jwt/ ) '",
                "operator: op.jwt\nresolver: \" MEMORY\\n\"",
                "operator: \"eyJh.eyJz.AA\\n\"\nresolver: MEMORY\nresolver_preload { AB: \"eyJh.eyJ.AA\\r\\n\" }"
            })
    void whiteSpaceThatTheServerIgnoresIsNoError(String settings) throws Exception {
        writeServers(settings);

        assertThat(rig.importEquivalent().backbone().servers())
                .extracting(ServerModel::host)
                .containsExactly("n1", "n2");
    }
}
