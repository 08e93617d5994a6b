package io.stretchc.change.baseline;

import io.stretchc.change.diff.ChangedKey;
import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.ChangeEffects;
import java.util.ArrayList;
import java.util.List;

/** Another value of a variable changes each setting that reads it, and so has the effects of those changes. */
record VariableEffects(TopologyComparison comparison, ResolvedTopology target) {
    /** Gives each change of a variable the keys of its settings. */
    List<ClassifiedChange> addTo(ServerName name, List<ClassifiedChange> changes) {
        ClusterModel cluster = target.backbone();
        ServerModel server = cluster.server(name).orElse(null);
        if (server == null || changes.isEmpty()) {
            return changes;
        }
        String accounts = comparison.compiler().accounts(cluster).text();
        String text =
                comparison.compiler().servers(cluster, server::equals).get(0).text();
        return changes.stream().map(found -> withKeys(found, text, accounts)).toList();
    }

    /** Whether a new password of routes or gateways needs stages depends on how many servers get it, not on its key. */
    private ClassifiedChange withKeys(ClassifiedChange found, String text, String accounts) {
        var keys = new ArrayList<>(ChangedKey.between(
                read(text, accounts, found.change(), "before"), read(text, accounts, found.change(), "after")));
        var withAll = new ClassifiedChange(found.change(), found.verdict(), found.gap(), List.copyOf(keys));
        keys.removeAll(comparison.effectsOn(target).find(ChangeEffects.Effect.STAGED, withAll));
        return new ClassifiedChange(found.change(), found.verdict(), found.gap(), List.copyOf(keys));
    }

    /** Reads a configuration in which only the variable of a change has a value. That is never the secret itself. */
    private static ConfBlock read(String text, String accounts, SettingChange change, String value) {
        ConfReader reader = ConfReader.forCompiled(
                accounts, variable -> SettingChange.nameOfVariable(variable).equals(change.name()) ? value : null);
        try {
            return ConfNormalizer.normalize(reader.read("", text));
        } catch (ConfException e) {
            throw new IllegalStateException("a compiled configuration cannot be read", e);
        }
    }
}
