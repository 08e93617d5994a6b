package io.stretchc.change.diff;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.release.ReloadTable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a change of the topology means for one server.
 *
 * @param cluster the cluster that it belongs to
 * @param settings the settings that differ, with what a running server does about each; those of the accounts are not
 * among them, since all servers share them
 * @param accountsChange whether accounts change as well
 * @param former the server that it seems to be under a new name; null if it is none
 */
public record ServerChange(
        ServerName name,
        String cluster,
        Effect effect,
        List<Judged> settings,
        boolean accountsChange,
        @Nullable Former former) {
    /** The setting that no running cluster can change: servers take it by a reload, and then belong to another Raft group. */
    private static final String CLUSTER_NAME = "cluster.name";

    /**
     * The server that was probably renamed.
     *
     * @param name its old name
     * @param sameAddress whether both have the same address, so that they cannot run at the same time
     * @param reason why stretchc takes it for the same server
     */
    public record Former(ServerName name, boolean sameAddress, String reason) {}

    /** What is to be done with a server. */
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

        /** The name that messages use. */
        public String title() {
            return this == NONE ? "nothing" : JsonResult.word(this);
        }
    }

    /** A setting that differs, and what a running server does about it. */
    public record Judged(SettingChange change, ReloadTable.Verdict verdict) {
        /** Another release. */
        static Judged versionChange(ServerVersion before, ServerVersion after) {
            return new Judged(
                    SettingChange.changed("server_version", before.toString(), after.toString()),
                    new ReloadTable.Verdict(false, "another program"));
        }

        /** Looks up what a server of this release does about each of these. */
        static List<Judged> classifyAll(
                List<SettingChange> changes, ReloadTable reloads, @Nullable ServerVersion version) {
            return changes.stream().map(c -> classify(c, reloads, version)).toList();
        }

        /** Looks up what a server of this release does. */
        static Judged classify(SettingChange change, ReloadTable reloads, @Nullable ServerVersion version) {
            if (!change.kind().equals(CLUSTER_NAME)) {
                return new Judged(
                        change, reloads.verdict(change.kind(), change.how().word(), version));
            }
            String basis = renamesCluster(change) ? "must never change" : "used from the next start on";
            return new Judged(change, new ReloadTable.Verdict(false, basis));
        }
    }

    /**
     * Returns whether a cluster gets another name. A cluster without a name has no JetStream. Its servers can get one, each
     * in turn, and stay connected; they use it from their next start on (2.10.27, 2.15.3).
     */
    private static boolean renamesCluster(SettingChange change) {
        return change.kind().equals(CLUSTER_NAME) && change.how() != SettingChange.How.ADDED;
    }

    /** A server that comes or goes. */
    static ServerChange membershipChange(ServerName name, String cluster, Effect effect) {
        return new ServerChange(name, cluster, effect, List.of(), false, null);
    }

    /** A server that stays; the settings of the accounts that change count, too. */
    static ServerChange ofSettings(ServerName name, String cluster, List<Judged> settings, List<Judged> accounts) {
        Effect effect = settings.isEmpty() && accounts.isEmpty()
                ? Effect.NONE
                : settings.stream().anyMatch(s -> renamesCluster(s.change()))
                        ? Effect.IMPOSSIBLE
                        : Stream.concat(settings.stream(), accounts.stream())
                                        .allMatch(s -> s.verdict().reloads())
                                ? Effect.RELOAD
                                : Effect.RESTART;
        return new ServerChange(name, cluster, effect, settings, !accounts.isEmpty(), null);
    }

    /** The same server with one more setting that a reload changes. */
    ServerChange withSetting(Judged setting) {
        Effect required = setting.verdict().reloads() ? Effect.RELOAD : Effect.RESTART;
        Effect combined = effect == Effect.NONE || effect == Effect.RELOAD ? required : effect;
        List<Judged> all = Stream.concat(settings.stream(), Stream.of(setting)).toList();
        return new ServerChange(name, cluster, combined, all, accountsChange, former);
    }

    /** The former server whose address it takes, so that both cannot run at the same time; empty if there is none. */
    public Optional<ServerName> sharesAddressWith() {
        return Optional.ofNullable(former).filter(Former::sameAddress).map(Former::name);
    }

    /** Returns whether it is the former server in its next generation: {@code us_1.1} after {@code us_1}. */
    boolean isNextGeneration() {
        return former != null && baseName(former.name()).equals(baseName(name));
    }

    private static String baseName(ServerName name) {
        return name.text().replaceFirst("\\.\\d+$", "");
    }

    /**
     * Returns whether only the list of routes changes. A server that reads a shorter list again closes the routes that it no
     * longer has, although they may lead to servers that run (2.9.25 to 2.15.3). So this change must wait until those are gone.
     */
    public boolean changesOnlyRoutes() {
        return effect == Effect.RELOAD
                && !accountsChange
                && settings.stream().allMatch(s -> s.change().kind().equals("cluster.routes"));
    }

    /** Returns whether a setting of this kind changes. */
    boolean changesSetting(String kind) {
        return settings.stream().anyMatch(s -> s.change().kind().equals(kind));
    }

    /** The settings that the effect rests on. */
    public List<Judged> deciding() {
        return settings.stream()
                .filter(s -> effect != Effect.RESTART || !s.verdict().reloads())
                .filter(s -> effect != Effect.IMPOSSIBLE || renamesCluster(s.change()))
                .sorted(Comparator.comparing(s -> s.change().name()))
                .toList();
    }
}
