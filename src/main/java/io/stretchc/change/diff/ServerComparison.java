package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.ServerChange.Former;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ReloadTable;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the compiled configurations of one cluster before and after a change. */
final class ServerComparison {
    private final ConfigCompiler compiler;
    private final ReloadClassifier classifier;
    private final String oldAccounts;
    private final String newAccounts;
    private final ClusterModel before;
    private final ClusterModel after;
    private final BiFunction<ConfBlock, ConfBlock, List<SettingChange>> differences;
    /** The changed settings of the accounts. */
    final List<ClassifiedChange> accountChanges;

    final List<PermissionChange> permissionChanges;

    /** The environment variables that the accounts use, before or after the change. */
    private final SortedSet<String> accountVariables;

    /** Compares what the configurations mean to nats-server. */
    static ServerComparison byMeaning(
            ConfigCompiler compiler, ReloadTable reloads, ClusterModel before, ClusterModel after) {
        return new ServerComparison(compiler, reloads, before, after, SettingChanges::betweenMeanings);
    }

    /**
     * Finds what running servers must take. If they report a digest of their configuration, that includes another
     * spelling of the same value: without it, the digest would later look like an unknown change.
     */
    static ServerComparison forRollout(
            ConfigCompiler compiler, ReloadTable reloads, ClusterModel before, ClusterModel after) {
        ServerVersion version = after.version();
        return version == null || ServerFact.CONFIG_DIGEST.isTrueFor(version)
                ? new ServerComparison(compiler, reloads, before, after, SettingChanges::between)
                : byMeaning(compiler, reloads, before, after);
    }

    private ServerComparison(
            ConfigCompiler compiler,
            ReloadTable reloads,
            ClusterModel before,
            ClusterModel after,
            BiFunction<ConfBlock, ConfBlock, List<SettingChange>> differences) {
        this.differences = differences;
        this.compiler = compiler;
        this.before = before;
        this.after = after;
        oldAccounts = compiler.accounts(before).text();
        newAccounts = compiler.accounts(after).text();
        ConfBlock old = SettingChanges.read(oldAccounts, "");
        ConfBlock now = SettingChanges.read(newAccounts, "");
        expandJetStream(old.block("accounts"), now.block("accounts"));
        expandJetStream(now.block("accounts"), old.block("accounts"));
        classifier = new ReloadClassifier(
                reloads, before.version(), after, ConfNormalizer.normalize(old), ConfNormalizer.normalize(now));
        this.accountChanges = new ArrayList<>(classifier.classifyWritten(differences.apply(old, now), old, now));
        accountChanges.addAll(ClassifiedChange.ofNewVariables(now, SettingChanges.environmentVariables(old)));
        permissionChanges = PermissionComparison.between(old, now);
        accountVariables = SettingChanges.environmentVariables(old);
        accountVariables.addAll(SettingChanges.environmentVariables(now));
    }

    /** Writes {@code jetstream: enabled} as an empty block where the other accounts have limits, so that each is compared. */
    private static void expandJetStream(ConfBlock accounts, ConfBlock others) {
        for (String name : accounts.keySet()) {
            ConfBlock account = accounts.block(name);
            if (account.get("jetstream") instanceof String
                    && !others.block(name).block("jetstream").isEmpty()) {
                account.put("jetstream", new ConfBlock());
            }
        }
    }

    /** Returns the changes of the servers of the new topology, followed by the removed servers. */
    List<ServerChange> servers() {
        Map<ServerName, String> old = compiler.texts(before);
        var changes = new ArrayList<ServerChange>();
        var renamed = new ArrayList<ServerName>();
        compiler.texts(after).forEach((name, text) -> {
            String oldText = old.get(name);
            if (oldText != null) {
                changes.add(compareServer(name, oldText, text));
                return;
            }
            Former former = findFormerName(after.server(name).orElseThrow(), renamed);
            if (former != null) {
                renamed.add(former.name());
            }
            Effect effect = former == null ? Effect.NEW : Effect.RENAMED;
            changes.add(new ServerChange(name, after.name(), effect, List.of(), List.of(), former));
        });
        old.keySet().stream()
                .filter(server -> after.server(server).isEmpty() && !renamed.contains(server))
                .forEach(server -> changes.add(ServerChange.membershipChange(server, before.name(), Effect.GONE)));
        return changes;
    }

    /** Returns the number of configurations of standby servers that differ. */
    int countChangedStandbys() {
        Map<String, String> old = standbyConfigurations(before);
        Map<String, String> now = standbyConfigurations(after);
        return (int) Stream.concat(old.keySet().stream(), now.keySet().stream())
                .distinct()
                .filter(path -> isChanged(old.get(path), now.get(path)))
                .count();
    }

    private boolean isChanged(@Nullable String oldText, @Nullable String text) {
        if (oldText == null || text == null) {
            return true;
        }
        if (oldText.equals(text)) {
            return false;
        }
        // The comments say on which host a standby server runs.
        return !comments(oldText).equals(comments(text))
                || !differences
                        .apply(SettingChanges.read(oldText, ""), SettingChanges.read(text, ""))
                        .isEmpty();
    }

    private static List<String> comments(String text) {
        return text.lines().filter(line -> line.strip().startsWith("#")).toList();
    }

    private Map<String, String> standbyConfigurations(ClusterModel cluster) {
        var texts = new LinkedHashMap<String, String>();
        compiler.servers(cluster, server -> server.role() != Role.SERVER)
                .forEach(f -> texts.put(f.path().substring(cluster.directory().length()), f.text()));
        return texts;
    }

    private ServerChange compareServer(ServerName name, String oldText, String text) {
        var settings = new ArrayList<ClassifiedChange>();
        ClassifiedChange.ofVersions(before.version(), after.version()).ifPresent(settings::add);
        if (!oldText.equals(text)) {
            boolean movesAccounts = hasOwnAccounts(before, name) != hasOwnAccounts(after, name);
            ConfBlock old = SettingChanges.read(oldText, movesAccounts ? oldAccounts : "");
            ConfBlock now = SettingChanges.read(text, movesAccounts ? newAccounts : "");
            settings.addAll(compareSettings(
                    RouteLists.withAddresses(old, before, before.server(name).orElseThrow()),
                    RouteLists.withAddresses(now, after, after.server(name).orElseThrow())));
            SortedSet<String> knownVariables = SettingChanges.environmentVariables(old);
            knownVariables.addAll(accountVariables);
            settings.addAll(ClassifiedChange.ofNewVariables(now, knownVariables));
        }
        return ServerChange.ofSettings(name, after.name(), settings, accountChanges);
    }

    /** The servers of a site with subject mappings have the accounts in their own files. */
    private static boolean hasOwnAccounts(ClusterModel cluster, ServerName name) {
        Set<SiteName> sites = cluster.access().sitesWithMappings();
        return !sites.isEmpty()
                && cluster.server(name)
                        .map(ServerModel::site)
                        .filter(sites::contains)
                        .isPresent();
    }

    private List<ClassifiedChange> compareSettings(ConfBlock old, ConfBlock now) {
        List<SettingChange> changes = differences.apply(old, now);
        if (!changes.isEmpty() && Respelling.isOnlyDifference(old, now)) {
            var reload = ReloadTable.Verdict.reload("only the spelling changes, and with it the digest");
            return changes.stream()
                    .map(change -> ClassifiedChange.withoutKeys(change, reload))
                    .toList();
        }
        return classifier.classifyWritten(changes, old, now);
    }

    /**
     * Returns the removed server of which an added one seems to be a new name: the one with its address, or else the
     * only one that leaves a site that it alone joins.
     */
    private @Nullable Former findFormerName(ServerModel added, List<ServerName> alreadyRenamed) {
        List<ServerModel> removed = before.servers().stream()
                .filter(server -> !alreadyRenamed.contains(server.name())
                        && after.server(server.name()).isEmpty())
                .toList();
        HostPort address = added.clientAddress();
        for (ServerModel server : removed) {
            if (address.equals(server.clientAddress())) {
                return new Former(server.name(), /* sameAddress= */ true, "same address, " + Messages.quote(address));
            }
        }
        List<ServerModel> removedInSite = removed.stream()
                .filter(server -> Objects.equals(server.site(), added.site()))
                .filter(server -> !after.isSuperCluster() || server.cluster().equals(added.cluster()))
                .toList();
        long joining = after.servers().stream()
                .filter(server -> Objects.equals(server.site(), added.site())
                        && before.server(server.name()).isEmpty())
                .count();
        if (removedInSite.size() != 1 || joining != 1 || added.site() == null) {
            return null;
        }
        String evidence = "the only server replaced in site " + Messages.quote(added.site());
        return new Former(removedInSite.get(0).name(), /* sameAddress= */ false, evidence);
    }
}
