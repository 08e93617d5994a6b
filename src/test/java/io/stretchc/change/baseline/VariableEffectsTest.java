package io.stretchc.change.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.change.diff.ChangedKey;
import io.stretchc.change.diff.Diffs;
import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariableEffectsTest {
    @ParameterizedTest
    @CsvSource({"LOG, log_file", "PW, accounts.*.users.*.password"})
    void aVariableHasTheKeysOfItsSettings(String variable, String key) {
        var effects = new VariableEffects(Diffs.comparison(), Topologies.resolve("""
                format: 1
                cluster: { name: C, server_version: 2.12.15 }
                defaults: { extra: { log_file: { env: LOG } } }
                sites: [{ name: a, servers: [{ name: n1 }] }]
                accounts: [{ name: SYS, system: true, users: [{ user: sys, password: { env: PW } }] }]
                """));
        ClassifiedChange change = ClassifiedChange.ofInstalled(
                SettingChange.changed(SettingChange.nameOfVariable(variable), "old", "new"), /* needsRestart= */ true);

        assertThat(effects.addTo(new ServerName("n1"), List.of(change)))
                .flatMap(ClassifiedChange::keys)
                .map(ChangedKey::key)
                .containsExactly(key);
    }
}
