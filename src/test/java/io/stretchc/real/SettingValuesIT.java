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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** stretchc refuses no value of a setting that a server accepts. */
@Tag("long")
final class SettingValuesIT {
    private static final List<String> BLOCKS =
            List.of(KnownSettings.TOP, "cluster", "gateway", "jetstream", "leafnodes", "mqtt", "websocket", "tls");

    private static final Map<String, Setting> VALUES = Map.of(
            "true", new Setting.Literal("true"),
            "40", new Setting.Literal("40"),
            "\"no\"", new Setting.Text("no"),
            "\"40s\"", new Setting.Text("40s"));

    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.15.4"})
    void everyValueThatStretchcRejectsIsRejectedByTheServer(String version, @TempDir Path home) throws IOException {
        var accepted = new ArrayList<String>();
        for (String block : BLOCKS) {
            for (String name :
                    KnownSettings.names(block, ServerVersion.parse(version).orElseThrow())) {
                for (Map.Entry<String, Setting> value : VALUES.entrySet()) {
                    String setting = name + ": " + value.getKey();
                    String text = block.equals(KnownSettings.TOP) ? setting : block + " { " + setting + " }";
                    if (ValueType.of(block, name)
                                    .filter(type -> !type.accepts(value.getValue()))
                                    .isPresent()
                            && !isRejectedAtItsLine(
                                    version, Files.writeString(home.resolve("one.conf"), text + "\n"))) {
                        accepted.add(text);
                    }
                }
            }
        }

        assertThat(accepted).isEmpty();
    }

    /** An incomplete block fails as well, but only a wrong value is reported with its line. */
    private static boolean isRejectedAtItsLine(String version, Path file) {
        ProcessResult check =
                ProcessRunner.run(Duration.ofMinutes(1), Binaries.of(version).toString(), "-t", "-c", file.toString());
        return !check.isSuccess() && check.err().contains(file + ":1:");
    }
}
