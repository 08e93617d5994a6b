package io.stretchc.change.diff;

import static io.stretchc.release.ChangeEffects.Effect.DESTRUCTIVE;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Setting;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.ReloadTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the servers that could not decrypt their stores after a change, and what keeps a plan from refilling them. */
final class EncryptionChanges {
    private static final String JETSTREAM = "jetstream";
    private static final String KEY_NAME = "encryption_key";
    private static final String KEY = JETSTREAM + "." + KEY_NAME;
    private static final String ROTATED_KEY = KEY + "[with_prev_key]";
    private static final String TPM = "jetstream.tpm";
    private static final String KEY_UNVERIFIED = "jetstream.encryption_unverified";

    private EncryptionChanges() {}

    /** Tells a rotation from another change of the key. The settings of a TPM in use stand for the key that it holds. */
    static ChangedKey withCircumstance(ChangedKey changed, ConfBlock before, ConfBlock after) {
        ConfBlock old = before.block(JETSTREAM);
        if (changed.isWithin(TPM) && old.containsKey("tpm")) {
            return new ChangedKey(changed.name(), KEY, How.CHANGED);
        }
        boolean isRotation = changed.key().equals(KEY)
                && changed.how() == How.CHANGED
                && Objects.equals(old.get(KEY_NAME), after.block(JETSTREAM).get("prev_key"));
        return isRotation ? new ChangedKey(changed.name(), ROTATED_KEY, How.CHANGED) : changed;
    }

    /** Returns whether this class explains a destructive change of this key. */
    static boolean explains(ChangedKey changed) {
        return changed.key().equals(KEY) || changed.key().equals(ROTATED_KEY);
    }

    /**
     * Returns the change for an unexplained difference, which may be the key; empty if the server has no encryption.
     *
     * @param after a normalized configuration
     */
    static Optional<ClassifiedChange> unverified(ConfBlock after) {
        if (!after.block(JETSTREAM).containsKey(KEY_NAME)
                && !after.block(JETSTREAM).containsKey("tpm")) {
            return Optional.empty();
        }
        return Optional.of(ClassifiedChange.withoutKeys(
                new SettingChange(KEY_UNVERIFIED, KEY_UNVERIFIED, How.CHANGED, "(the key in use)", ""),
                ReloadTable.Verdict.restart("the store cannot be read without its key")));
    }

    /** Returns the servers whose configurations replace or remove the key, so that they must restart empty. */
    static List<ServerName> findRefilled(MeasuredEffects effects, ClusterModel after, List<ServerChange> changes) {
        return findServers(
                changes,
                server -> server.cluster().equals(after.name())
                        && effects.find(DESTRUCTIVE, server).anyMatch(EncryptionChanges::explains));
    }

    /** Returns the warnings that explain why no plan makes these changes in a cluster of a topology. */
    static List<Warning> findObstacles(
            MeasuredEffects effects, ResolvedTopology topology, ClusterModel after, List<ServerChange> changes) {
        List<ServerChange> servers = changes.stream()
                .filter(change -> change.cluster().equals(after.name()))
                .toList();
        boolean needsItsKey = effects.is(DESTRUCTIVE, KEY, How.CHANGED);
        var warnings = new ArrayList<Warning>();
        List<ServerName> withOtherValue =
                findServers(servers, server -> needsItsKey && changesValueOfKey(server, after));
        if (!withOtherValue.isEmpty()) {
            warnings.add(new DataLoss.EncryptionKeyLost(
                    withOtherValue,
                    "Its variable has another value here, which may be a mistake. Put a new key into a new variable."));
        }
        List<ServerName> refilled = findRefilled(effects, after, servers);
        if (!refilled.isEmpty()) {
            findLimitation(topology, after, refilled)
                    .ifPresent(cause -> warnings.add(new DataLoss.EncryptionKeyLost(refilled, cause)));
        }
        List<ServerName> unverified =
                findServers(servers, server -> needsItsKey && server.changesSetting(KEY_UNVERIFIED));
        if (!unverified.isEmpty()) {
            warnings.add(new IncompleteComparison.EncryptionKeyUnverified(unverified));
        }
        return warnings;
    }

    private static Optional<String> findLimitation(
            ResolvedTopology topology, ClusterModel cluster, List<ServerName> refilled) {
        if (!cluster.name().equals(topology.backbone().name())) {
            return Optional.of(
                    "No plan restarts the servers of a leaf cluster. Back up its streams, and restore them on empty stores.");
        }
        if (!refilled.stream().allMatch(server -> LostStores.hasEnoughPeers(server, cluster))) {
            return Optional.of(
                    "A server must restart empty while two others of its cluster have its streams. Add servers, or back up the streams and restore them on empty stores.");
        }
        return Optional.empty();
    }

    /** Only a driver that inspects hosts sees that the variable with the key gets another value. */
    private static boolean changesValueOfKey(ServerChange change, ClusterModel after) {
        List<String> changedVariables = change.settings().stream()
                .map(ClassifiedChange::change)
                .filter(setting -> setting.how() != How.ADDED)
                .map(SettingChange::kind)
                .toList();
        return after.server(change.name()).stream()
                .flatMap(server -> server.extra().block(JETSTREAM).entries().stream())
                .filter(entry -> KnownSettings.canonicalName(JETSTREAM, entry).equals(KEY_NAME))
                .anyMatch(entry -> entry.value() instanceof Setting.Variable key
                        && changedVariables.contains(SettingChange.nameOfVariable(key.name()))
                        && change.settings().stream()
                                .flatMap(setting -> setting.keys().stream())
                                .noneMatch(EncryptionChanges::explains));
    }

    private static List<ServerName> findServers(List<ServerChange> servers, Predicate<ServerChange> test) {
        return servers.stream().filter(test).map(ServerChange::name).toList();
    }
}
