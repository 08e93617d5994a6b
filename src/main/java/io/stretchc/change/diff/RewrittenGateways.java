package io.stretchc.change.diff;

import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.RemoteGateway;
import io.stretchc.importer.ServerConf;
import java.util.ArrayList;
import java.util.List;

/** Finds the remote gateways that mean the same in two configurations, but keep a server from reloading. */
final class RewrittenGateways {
    private static final String SETTING = "gateway.gateways";

    private RewrittenGateways() {}

    /**
     * Adds a change for each gateway that is {@linkplain RemoteGateway written} otherwise, unless there is one already.
     *
     * @param compiled the compiled configuration, not normalized
     */
    static List<SettingChange> addTo(List<SettingChange> changes, ServerConf running, ConfBlock compiled) {
        if (running.isReported()) {
            return changes;
        }
        var all = new ArrayList<>(changes);
        for (String gateway : RemoteGateway.findDifferences(running.gateways(), RemoteGateway.listIn(compiled))) {
            String name = SETTING + "." + gateway + ".urls";
            if (changes.stream().noneMatch(change -> (name + ".").startsWith(change.name() + "."))) {
                all.add(new SettingChange(
                        name,
                        SETTING + ".*.urls",
                        SettingChange.How.CHANGED,
                        "as written",
                        "another order, scheme or entry"));
            }
        }
        return all;
    }
}
