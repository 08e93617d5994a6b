package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Resources;
import io.stretchc.change.diff.ChangedKey;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.release.ChangeEffects;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.SettingKey;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every setting has a result in {@code changes.txt}. To add one, give it a line in {@code change-probes.txt}. */
class ChangeTableTest {
    private static final ChangeEffects TABLE = Resources.reloads().effects();

    @Test
    void everySettingOfNatsServerHasAResult() {
        assertThat(SettingKey.all(KnownVersions.newest()).stream().filter(key -> !hasResult(key)))
                .isEmpty();
    }

    @Test
    void everySettingThatATopologyCompilesToHasAResult() {
        Map<String, String> files = Topologies.compile(Topologies.resource("reload/all.yaml"));
        Stream<ChangedKey> keys = Stream.of("ALL/servers/a_1.conf", "ALL/leafs/EDGE/servers/e_1.conf")
                .map(file -> SettingChanges.read(
                        Objects.requireNonNull(files.get(file)),
                        Objects.requireNonNull(files.get(file.replaceFirst("servers/.*", "accounts.conf")))))
                .flatMap(server -> ChangedKey.between(new ConfBlock(), ConfNormalizer.normalize(server)).stream());

        assertThat(keys.map(ChangedKey::key).filter(key -> !hasResult(key))).isEmpty();
    }

    @Test
    void aSettingThatCannotBeMeasuredHasTheReasonInTheTable() throws IOException {
        new ReloadTableFile().assertUnmeasurable(ChangeProbes.read().unmeasurable());
    }

    private static boolean hasResult(String key) {
        return Stream.of("added", "removed", "changed", "raised", "lowered", ReloadTableFile.ANY_CHANGE)
                .anyMatch(change -> TABLE.find(key, change, null).isPresent());
    }
}
