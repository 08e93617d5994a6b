package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.ValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table of settings accepts a type of value exactly if {@code nats-server -t} does. */
@Tag("long")
@Tag("settings")
final class SettingValuesIT {
    private static final Map<String, Setting> VALUES = Map.of(
            "true", new Setting.Literal("true"),
            "40", new Setting.Literal("40"),
            "0.5", new Setting.Literal("0.5"),
            "\"no\"", new Setting.Text("no"),
            "\"40s\"", new Setting.Text("40s"),
            "[]", new Setting.Sequence(List.of()),
            "{}", Setting.Block.EMPTY);

    /** Settings whose value must also refer to something, such as a file or a key, or must not be empty. */
    private static final Pattern CONTENT_IS_CHECKED = Pattern.compile(".*[.]nkey|export.latency|import.(stream|service)"
            + "|authorization.auth_callout|tls.(ca_file|cert_file|key_file|cert_store|cert_match_by)"
            + "|tls.verify_cert_and_check_known_urls|top.(operator|resolver|trusted|trusted_keys|allowed_algorithms)");

    /** Settings of which {@code -t} accepts more: the server checks them only when it starts, or ignores a wrong value. */
    private static final Pattern NOT_CHECKED_BY_TEST_MODE = Pattern.compile(
            "(cluster|leafnodes|remote).compression|compression.mode|jetstream.extension_hint|websocket.allowed_origins"
                    + "|.*authorization.timeout|remote.jetstream_cluster_migrate|tls.ca_certs_match|mqtt.consumer_replicas");

    /** An incomplete configuration fails as well, but only a wrong value is reported with its line or in these words. */
    private static final Pattern WRONG_VALUE =
            Pattern.compile("one.conf:1:|Expected|interface conversion|invalid duration");

    /** A server starts with these settings, although {@code -t} fails because of the warning. */
    private static final Pattern WARNING =
            Pattern.compile("converted to a duration|will reset to|setting ignored|is deprecated");

    @ParameterizedTest
    @ValueSource(strings = {"2.9.25", "2.11.17", "2.15.4"})
    void tableAndServerAcceptTheSameValues(String versionText, @TempDir Path home) throws IOException {
        ServerVersion version = ServerVersion.parse(versionText).orElseThrow();
        var disagreements = new TreeSet<String>();
        for (Map.Entry<String, String> block : KnownSettingsIT.BLOCKS.entrySet()) {
            for (String name : KnownSettings.names(block.getKey(), version)) {
                if (!KnownSettings.canonicalName(block.getKey(), name).equals(name)) {
                    continue;
                }
                ValueType type = KnownSettings.typeOf(block.getKey(), name).orElseThrow();
                String setting = block.getKey() + "." + name;
                for (Map.Entry<String, Setting> value : VALUES.entrySet()) {
                    boolean isListed = type.match(value.getValue(), version).isPresent();
                    Pattern exceptions = isListed ? CONTENT_IS_CHECKED : NOT_CHECKED_BY_TEST_MODE;
                    String text = block.getValue().formatted(name + ": " + value.getKey()) + "\n";
                    if (!exceptions.matcher(setting).matches()
                            && isListed == isRejected(versionText, Files.writeString(home.resolve("one.conf"), text))) {
                        disagreements.add((isListed ? "the server rejects " : "the server accepts ") + setting + ": "
                                + value.getKey());
                    }
                }
            }
        }

        assertThat(disagreements).isEmpty();
    }

    private static boolean isRejected(String version, Path file) {
        ProcessResult check =
                ProcessRunner.run(Duration.ofMinutes(1), Binaries.of(version).toString(), "-t", "-c", file.toString());
        return !check.isSuccess()
                && check.err()
                        .lines()
                        .anyMatch(line -> WRONG_VALUE.matcher(line).find()
                                && !WARNING.matcher(line).find());
    }
}
