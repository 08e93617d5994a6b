package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.KnownVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link KnownSettings} lists a setting for a version exactly if that nats-server knows it. */
@Tag("long")
@Tag("settings")
final class KnownSettingsIT {
    /** A configuration for each block, with a place for one setting. */
    static final Map<String, String> BLOCKS = Map.ofEntries(
            Map.entry(KnownSettings.TOP, "%s"),
            Map.entry("cluster", "cluster { %s }"),
            Map.entry("gateway", "gateway { %s }"),
            Map.entry("jetstream", "jetstream { %s }"),
            Map.entry("leafnodes", "leafnodes { %s }"),
            Map.entry("mqtt", "mqtt { %s }"),
            Map.entry("websocket", "websocket { %s }"),
            Map.entry("account", "accounts { A { %s } }"),
            Map.entry("account_jetstream", "accounts { A { jetstream { %s } } }"),
            Map.entry("account_limits", "accounts { A { limits { %s } } }"),
            Map.entry("export", "accounts { A { exports: [ { %s } ] } }"),
            Map.entry("import", "accounts { A { imports: [ { %s } ] } }"),
            Map.entry("responses", "authorization { default_permissions { allow_responses { %s } } }"),
            Map.entry("msg_trace", "accounts { A { msg_trace { dest: d, %s } } }"),
            Map.entry("permissions", "authorization { default_permissions { %s } }"),
            Map.entry("server_authorization", "cluster { authorization { %s } }"),
            Map.entry("simple_authorization", "mqtt { authorization { %s } }"),
            Map.entry("leaf_authorization", "leafnodes { authorization { %s } }"),
            Map.entry("leaf_user", "leafnodes { authorization { users: [ { %s } ] } }"),
            Map.entry("remote", "leafnodes { remotes: [ { urls: [ \"nats://127.0.0.1:1\" ], %s } ] }"),
            Map.entry("compression", "cluster { compression { %s } }"),
            Map.entry("jetstream_limits", "jetstream { limits { %s } }"),
            Map.entry("batch_limits", "jetstream { limits { batch { %s } } }"),
            Map.entry("tpm", "jetstream { tpm { %s } }"),
            Map.entry("ocsp", "ocsp { %s }"),
            Map.entry("tls", "tls { %s }"),
            Map.entry("user", "accounts { A { users: [ { user: a, password: b, %s } ] } }"),
            Map.entry("authorization", "authorization { %s }"));

    /** The unknown field may also be a block around the setting. */
    private static final Pattern UNKNOWN_FIELD = Pattern.compile("(?i)(unknown|unsupported) field");

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.10.27", "2.12.8", "2.12.15", "2.14.11", "2.15.1", "2.15.3", "2.15.4"})
    void theTableListsExactlyTheSettingsThatTheServerKnows(String versionText, @TempDir Path home) throws Exception {
        ServerVersion version = ServerVersion.parse(versionText).orElseThrow();
        var known = new TreeSet<String>();
        var listed = new TreeSet<String>();
        for (String block : BLOCKS.keySet()) {
            for (String name : KnownSettings.names(block, KnownVersions.newest())) {
                if (KnownSettings.has(block, name, version)) {
                    listed.add(block + "." + name);
                }
                String output = testConfig(
                        versionText, home, BLOCKS.getOrDefault(block, "%s").formatted(name + ": 5\n"));
                if (!UNKNOWN_FIELD.matcher(output).find()) {
                    known.add(block + "." + name);
                }
            }
        }

        assertThat(listed).hasSizeGreaterThan(180).isEqualTo(known);
    }

    private static String testConfig(String versionText, Path home, String text)
            throws IOException, InterruptedException {
        Path file = Files.writeString(home.resolve("one.conf"), text);
        Path out = home.resolve("out.txt");
        Process process = new ProcessBuilder(Binaries.of(versionText).toString(), "-t", "-c", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(out.toFile())
                .start();
        process.waitFor();
        return Files.readString(out);
    }
}
