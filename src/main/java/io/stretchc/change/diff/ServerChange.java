package io.stretchc.change.diff;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ReloadTable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a change of the topology means for one server.
 *
 * @param cluster the name of its cluster
 * @param settings the settings that differ, except for those of accounts, which all servers share
 * @param accountSettings the settings of accounts that differ
 * @param former the server of which it seems to be a new name; null if there is none
 */
public record ServerChange(
        ServerName name,
        String cluster,
        Effect effect,
        List<ClassifiedChange> settings,
        List<ClassifiedChange> accountSettings,
        @Nullable Former former) {
    /** No running cluster can change this setting: servers reload it, and then belong to other Raft groups. */
    private static final String CLUSTER_NAME = "cluster.name";

    /**
     * The server that was probably renamed.
     *
     * @param name its old name
     * @param sameAddress whether both have the same address, so that they cannot run at the same time
     * @param reason the evidence that both are the same server, for display
     */
    public record Former(ServerName name, boolean sameAddress, String reason) {}

    /** What must be done with a server. From {@code NONE} to {@code IMPOSSIBLE}, the order is by disruption. */
    public enum Effect {
        @JsonProperty("none")
        NONE,
        @JsonProperty("reload")
        RELOAD,
        @JsonProperty("restart")
        RESTART,
        /** A running cluster cannot take the change. */
        @JsonProperty("impossible")
        IMPOSSIBLE,
        @JsonProperty("renamed")
        RENAMED,
        @JsonProperty("new")
        NEW,
        @JsonProperty("gone")
        GONE;

        /** Returns the name that messages use. */
        public String title() {
            return switch (this) {
                case NONE -> "none";
                case RELOAD -> "reload";
                case RESTART -> "restart";
                case IMPOSSIBLE -> "not possible";
                case RENAMED -> "replace";
                case NEW -> "add";
                case GONE -> "remove";
            };
        }
    }

    /** For whom a change does not work after a reload that the server has accepted. */
    public enum ReloadGap {
        NONE,
        /** The leaf nodes that are connected during the reload. */
        LEAF_NODES,
        ALL_CLIENTS
    }

    /**
     * A setting that differs, and whether a running server can reload it.
     *
     * @param keys the keys that change with it, under which the table lists its effects; none if it is no setting
     */
    public record ClassifiedChange(
            SettingChange change, ReloadTable.Verdict verdict, ReloadGap gap, List<ChangedKey> keys) {
        /** Creates the change of a setting whose contents are not known. */
        public ClassifiedChange(SettingChange change, ReloadTable.Verdict verdict) {
            this(change, verdict, ReloadGap.NONE);
        }

        public ClassifiedChange(SettingChange change, ReloadTable.Verdict verdict, ReloadGap gap) {
            this(change, verdict, gap, List.of(new ChangedKey(change.name(), change.kind(), change.how())));
        }

        /** Creates a change that gives no setting another meaning. */
        static ClassifiedChange withoutKeys(SettingChange change, ReloadTable.Verdict verdict) {
            return new ClassifiedChange(change, verdict, ReloadGap.NONE, List.of());
        }

        /** Returns whether it only says that a digest or a fingerprint differs. */
        public boolean isOfHash() {
            return change.kind().equals(SnapshotComparison.DIGEST) && !equals(UnreportedChanges.UNIDENTIFIED);
        }

        ClassifiedChange withKeys(List<ChangedKey> changed) {
            return new ClassifiedChange(change, verdict, gap, changed);
        }

        /** Returns the change of the binary; empty if the versions are equal, or if either is unknown. */
        static Optional<ClassifiedChange> ofVersions(@Nullable ServerVersion before, @Nullable ServerVersion after) {
            if (before == null || after == null || before.equals(after)) {
                return Optional.empty();
            }
            return Optional.of(withoutKeys(
                    SettingChange.changed("server_version", before.toString(), after.toString()),
                    new ReloadTable.Verdict(/* isReloadable= */ false, "a new binary needs a restart")));
        }

        /**
         * Returns a change for each environment variable that a configuration newly uses, which running servers may lack.
         * The variables of a configuration with an include are defined in the included file.
         */
        static List<ClassifiedChange> ofNewVariables(ConfBlock after, Set<String> known) {
            var restart = new ReloadTable.Verdict(
                    /* isReloadable= */ false, "environment variables are only read at startup");
            return SettingChanges.environmentVariables(after).stream()
                    .filter(v -> !known.contains(v) && !after.containsKey("include"))
                    .map(v -> withoutKeys(
                            new SettingChange("environment", "environment", SettingChange.How.ADDED, "", v), restart))
                    .toList();
        }

        /** Returns the change of a pod that was created before its StatefulSet changed. */
        public static ClassifiedChange ofPodTemplate() {
            return withoutKeys(
                    SettingChange.changed("pod template", "(of the running pod)", "(of the StatefulSet)"),
                    new ReloadTable.Verdict(/* isReloadable= */ false, "only a new pod gets a new template"));
        }

        /** Returns the change of a file that was written after its server had loaded it. */
        public static ClassifiedChange ofModifiedFile(String path) {
            return ofInstalled(
                    SettingChange.changed("file " + path, "(as loaded)", "(modified since)"),
                    /* needsRestart= */ false);
        }

        /** Classifies a change that only a driver can find, such as that of a variable or a file. */
        public static ClassifiedChange ofInstalled(SettingChange change, boolean needsRestart) {
            String basis = needsRestart ? "a server reads it only at startup" : "a reload reads the file again";
            return withoutKeys(change, new ReloadTable.Verdict(!needsRestart, basis));
        }

        /** Looks up whether a server of this version can reload a setting. */
        static ClassifiedChange classify(SettingChange change, ReloadTable reloads, @Nullable ServerVersion version) {
            if (!change.kind().equals(CLUSTER_NAME)) {
                return new ClassifiedChange(
                        change, reloads.verdict(change.kind(), change.how().word(), version));
            }
            String basis = renamesCluster(change) ? "a cluster cannot be renamed" : "takes effect at the next start";
            return new ClassifiedChange(change, new ReloadTable.Verdict(/* isReloadable= */ false, basis));
        }
    }

    /**
     * Returns whether a named cluster gets another name. A cluster without a name has no JetStream. Its servers can get
     * one in turn and stay connected; they use it from their next start on (2.10.27, 2.15.3).
     */
    private static boolean renamesCluster(SettingChange change) {
        return change.kind().equals(CLUSTER_NAME) && change.how() != SettingChange.How.ADDED;
    }

    /** Creates the change of a server that is added or removed. */
    static ServerChange membershipChange(ServerName name, String cluster, Effect effect) {
        return new ServerChange(name, cluster, effect, List.of(), List.of(), null);
    }

    /** Creates the change of a server that stays, from its own changed settings and those of the accounts. */
    static ServerChange ofSettings(
            ServerName name, String cluster, List<ClassifiedChange> settings, List<ClassifiedChange> accounts) {
        return new ServerChange(name, cluster, effectOf(settings, accounts), settings, accounts, null);
    }

    private static Effect effectOf(List<ClassifiedChange> settings, List<ClassifiedChange> accounts) {
        if (settings.isEmpty() && accounts.isEmpty()) {
            return Effect.NONE;
        }
        if (settings.stream().anyMatch(setting -> renamesCluster(setting.change()))) {
            return Effect.IMPOSSIBLE;
        }
        boolean canReload = Stream.concat(settings.stream(), accounts.stream())
                .allMatch(setting -> setting.verdict().isReloadable());
        return canReload ? Effect.RELOAD : Effect.RESTART;
    }

    /** Adds a changed setting, and raises the effect to a reload or a restart if the setting needs it. */
    ServerChange withSetting(ClassifiedChange setting) {
        Effect required = setting.verdict().isReloadable() ? Effect.RELOAD : Effect.RESTART;
        Effect combined = effect == Effect.NONE || effect == Effect.RELOAD ? required : effect;
        List<ClassifiedChange> all =
                Stream.concat(settings.stream(), Stream.of(setting)).toList();
        return new ServerChange(name, cluster, combined, all, accountSettings, former);
    }

    /** Adds those of these changed settings that this change does not have yet. */
    public ServerChange withSettings(List<ClassifiedChange> others) {
        ServerChange merged = this;
        for (ClassifiedChange other : others) {
            if (settings.stream().noneMatch(known -> known.change().equals(other.change()))) {
                merged = merged.withSetting(other);
            }
        }
        return merged;
    }

    /** Returns whether the settings of accounts change too. */
    public boolean accountsChange() {
        return !accountSettings.isEmpty();
    }

    /** Returns the changes of the server and of the accounts after which a reload leaves this gap. */
    public Stream<ClassifiedChange> settingsWith(ReloadGap gap) {
        return Stream.concat(settings.stream(), accountSettings.stream()).filter(setting -> setting.gap() == gap);
    }

    /** Returns this change with a restart in place of a reload. */
    public ServerChange withRestart() {
        return effect == Effect.RELOAD
                ? new ServerChange(name, cluster, Effect.RESTART, settings, accountSettings, former)
                : this;
    }

    /** Returns the change of the configuration alone. An upgrade is a stage of its own. */
    public ServerChange withoutVersion() {
        List<ClassifiedChange> others = settings.stream()
                .filter(setting -> !setting.change().kind().equals("server_version"))
                .toList();
        return effect == Effect.RESTART && others.size() < settings.size()
                ? ofSettings(name, cluster, others, accountSettings)
                : this;
    }

    /** Returns the former server whose address this one takes, so that both cannot run at the same time. */
    public Optional<ServerName> sharesAddressWith() {
        return Optional.ofNullable(former).filter(Former::sameAddress).map(Former::name);
    }

    /** Explains why this server cannot start while the former one runs; empty if it can. */
    public Optional<String> describeAddressConflict() {
        return sharesAddressWith().map(other -> Messages.format("""
                New server `%s` has the same address as `%s`, which must keep running until its streams have
                moved. Give `%s` other ports or another host.""", name, other, name));
    }

    /** Returns whether this server is added, perhaps in place of another. */
    boolean joins() {
        return effect == Effect.NEW || effect == Effect.RENAMED;
    }

    /** Returns the server that is removed: this one, or the one that it replaces. */
    Optional<ServerName> findLeavingServer() {
        return effect == Effect.GONE
                ? Optional.of(name)
                : Optional.ofNullable(former).map(Former::name);
    }

    /** Returns whether this is the next generation of the former server: {@code us_1.1} after {@code us_1}. */
    boolean isNextGeneration() {
        return former != null && baseName(former.name()).equals(baseName(name));
    }

    private static String baseName(ServerName name) {
        return name.text().replaceFirst("\\.\\d+$", "");
    }

    /**
     * Returns whether only the list of routes changes. A server that reloads a shorter list closes the dropped routes,
     * even to running servers (2.9.25 to 2.15.3), so this change must wait until those have left.
     */
    public boolean changesOnlyRoutes() {
        return effect == Effect.RELOAD
                && !accountsChange()
                && settings.stream().allMatch(s -> s.change().kind().equals("cluster.routes"));
    }

    /** Returns whether a setting of this kind changes. */
    boolean changesSetting(String kind) {
        return settings.stream().anyMatch(s -> s.change().kind().equals(kind));
    }

    /** Returns the settings that cause the effect, by name. */
    public List<ClassifiedChange> decidingSettings() {
        return settings.stream()
                .filter(s -> effect != Effect.RESTART || !s.verdict().isReloadable())
                .filter(s -> effect != Effect.IMPOSSIBLE || renamesCluster(s.change()))
                .sorted(Comparator.comparing(s -> s.change().name()))
                .toList();
    }
}
