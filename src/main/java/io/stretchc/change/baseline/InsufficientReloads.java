package io.stretchc.change.baseline;

import io.stretchc.change.diff.GatewayLists;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.ReloadGap;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.plan.warning.ServerWarning.ReloadMayBeInsufficient.UncheckedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Turns a reload into a restart where connected leaf nodes would miss the change, and explains the restarts for
 * changes that servers would accept in a reload. Where the changes are not all known, it warns instead.
 */
final class InsufficientReloads {
    private final ResolvedTopology target;
    private final ClusterSnapshot snapshot;
    private final ConnectedLeafNodes leafNodes;
    private final boolean mayLoseLastGlobalMapping;
    private final SortedMap<String, SortedSet<String>> settingsByReason = new TreeMap<>();

    /**
     * Creates the check for a target topology.
     *
     * @param access its normalized {@code accounts.conf}
     */
    InsufficientReloads(ResolvedTopology target, ClusterSnapshot snapshot, ConfBlock access) {
        this.target = target;
        this.snapshot = snapshot;
        leafNodes = new ConnectedLeafNodes(target, snapshot, access);
        mayLoseLastGlobalMapping = access.block("mappings").isEmpty()
                && target.backbone().access().accounts().stream().anyMatch(AccountSpec::isGlobal);
    }

    ServerChange restartIfNeeded(ServerChange change) {
        var reasons = new TreeMap<String, String>();
        change.settingsWith(ReloadGap.LEAF_NODES)
                .filter(setting -> leafNodes.mayUse(setting.change()) && leafNodes.mayBeOn(change.name()))
                .forEach(setting -> reasons.put(
                        setting.change().name(),
                        "a reload does not apply it to the connected leaf nodes, which may use it"));
        change.settingsWith(ReloadGap.ALL_CLIENTS)
                .forEach(setting ->
                        reasons.put(setting.change().name(), setting.verdict().basis()));
        if (change.effect() == ServerChange.Effect.RELOAD && changesOwnGatewayEntry(change.name())) {
            reasons.put(
                    "gateway.gateways",
                    "nats-server cannot reload the addition or removal of an entry for its own cluster");
        }
        reasons.forEach((setting, reason) ->
                settingsByReason.computeIfAbsent(reason, key -> new TreeSet<>()).add(setting));
        return reasons.isEmpty() ? change : change.withRestart();
    }

    /** The chart of Kubernetes, and the operator's own files, keep their lists from one configuration to the next. */
    private boolean changesOwnGatewayEntry(ServerName name) {
        ClusterModel cluster = target.backbone();
        return target.source().lifecycle().kind() != Lifecycle.Kind.KUBERNETES
                && !target.source().acceptsOtherConfigurations()
                && cluster.server(name)
                        .flatMap(server -> snapshot.server(name)
                                .filter(running -> GatewayLists.differInOwnEntry(running, server, cluster)))
                        .isPresent();
    }

    /**
     * Names the changes that would need a restart, and that servers do not report. The digest cannot reveal them beside
     * a reported change.
     *
     * @param reloaded the servers that only reload, and whose earlier configurations are unknown
     */
    Optional<PlanWarning> describeUnchecked(List<ServerName> reloaded) {
        var changes = new ArrayList<UncheckedChange>();
        if (leafNodes.mayExist() && reloaded.stream().anyMatch(leafNodes::mayBeOn)) {
            changes.add(UncheckedChange.LEAF_NODE_ACCESS);
        }
        if (mayLoseLastGlobalMapping && !reloaded.isEmpty()) {
            changes.add(UncheckedChange.LAST_GLOBAL_MAPPING);
        }
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ServerWarning.ReloadMayBeInsufficient(reloaded, List.copyOf(changes)));
    }

    /** Returns a sentence for each reason that {@link #restartIfNeeded} has found. */
    List<String> notices() {
        return settingsByReason.entrySet().stream()
                .map(entry -> Messages.format(
                        "The change of %s needs a restart, because %s.", entry.getValue(), entry.getKey()))
                .toList();
    }
}
