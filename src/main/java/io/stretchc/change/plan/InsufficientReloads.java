package io.stretchc.change.plan;

import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.ReloadGap;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Turns a reload into a restart where connected leaf nodes would miss the change, and explains the restarts for
 * changes that servers would accept in a reload.
 */
final class InsufficientReloads {

    private final ConnectedLeafNodes leafNodes;
    private final SortedMap<String, SortedSet<String>> settingsByReason = new TreeMap<>();

    InsufficientReloads(ConnectedLeafNodes leafNodes) {

        this.leafNodes = leafNodes;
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
        reasons.forEach((setting, reason) ->
                settingsByReason.computeIfAbsent(reason, key -> new TreeSet<>()).add(setting));
        return reasons.isEmpty() ? change : change.withRestart();
    }

    /** Returns a sentence for each reason that {@link #restartIfNeeded} has found. */
    List<String> notices() {
        return settingsByReason.entrySet().stream()
                .map(entry -> Messages.format(
                        "The change of %s needs a restart, because %s.", entry.getValue(), entry.getKey()))
                .toList();
    }
}
