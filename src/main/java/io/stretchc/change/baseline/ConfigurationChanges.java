package io.stretchc.change.baseline;

import io.stretchc.change.diff.ChangedKey;
import io.stretchc.change.diff.MeasuredEffects;
import io.stretchc.change.diff.PermissionChange;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Password;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConfigurationChange;
import io.stretchc.recovery.plan.ObservedConfiguration;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.release.ChangeEffects;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the old and new values that the summary of a plan shows for servers and accounts. */
final class ConfigurationChanges {
    private ConfigurationChanges() {}

    /** Returns each distinct change once, with its servers. Settings whose observed values the plan has are left out. */
    static List<ConfigurationChange> ofServers(List<ServerChange> servers, List<ObservedConfiguration> observed) {
        Map<ServerName, List<String>> observedSettings = observed.stream()
                .collect(Collectors.toMap(
                        ObservedConfiguration::server,
                        configuration -> configuration.changes().stream()
                                .map(ObservedConfiguration.ReportedChange::setting)
                                .toList()));
        var serversByChange = new LinkedHashMap<SettingChange, List<ServerName>>();
        for (ServerChange server : servers) {
            List<String> known = observedSettings.getOrDefault(server.name(), List.of());
            server.settings().stream()
                    .map(ClassifiedChange::change)
                    .filter(change -> !known.contains(change.name()))
                    .forEach(change -> serversByChange
                            .computeIfAbsent(change, key -> new ArrayList<>())
                            .add(server.name()));
        }
        return serversByChange.entrySet().stream()
                .map(entry -> ConfigurationChange.of(List.copyOf(entry.getValue()), entry.getKey()))
                .toList();
    }

    /** Marks the changes whose effect is unknown, and adds those of them that the list does not have. */
    static List<ConfigurationChange> withUnknownEffects(
            List<ConfigurationChange> listed, List<ServerChange> servers, MeasuredEffects effects) {
        var unknown = new LinkedHashMap<String, ConfigurationChange>();
        for (ServerChange server : servers) {
            for (ClassifiedChange setting : Lists.concat(server.settings(), server.accountSettings())) {
                List<String> keys = effects.find(ChangeEffects.Effect.UNKNOWN, setting).stream()
                        .map(ChangedKey::name)
                        .toList();
                if (!keys.isEmpty()) {
                    unknown.putIfAbsent(
                            setting.change().name(),
                            ConfigurationChange.of(List.of(server.name()), setting.change())
                                    .withUnknownEffects(keys));
                }
            }
        }
        var all = new ArrayList<ConfigurationChange>();
        for (ConfigurationChange change : listed) {
            ConfigurationChange marked = unknown.remove(change.setting());
            all.add(marked == null ? change : change.withUnknownEffects(marked.unknownEffects()));
        }
        all.addAll(unknown.values());
        return List.copyOf(all);
    }

    static List<ConfigurationChange> ofAccounts(TopologyDiff.Accounts accounts) {
        return Stream.concat(
                        accounts.settingsBesidesPermissions().stream()
                                .map(change -> ConfigurationChange.of(List.of(), change)),
                        accounts.permissions().stream().map(ConfigurationChanges::ofPermission))
                .toList();
    }

    /** Returns a change of the accounts for each user whose password is in one of the variables that change. */
    static List<ConfigurationChange> ofPasswords(List<ConfigurationChange> listed, ClusterModel cluster) {
        Set<String> settings = listed.stream().map(ConfigurationChange::setting).collect(Collectors.toSet());
        var changes = new ArrayList<ConfigurationChange>();
        for (AccountSpec account : cluster.access().accounts()) {
            account.users().stream()
                    .filter(user -> user.user() != null
                            && user.password() instanceof Password.Environment password
                            && settings.contains(SettingChange.nameOfVariable(password.variable())))
                    .forEach(user -> changes.add(new ConfigurationChange(
                            List.of(),
                            "password of user " + Messages.sanitize(user.id()) + " of " + account.name(),
                            How.CHANGED,
                            "",
                            "")));
        }
        return changes;
    }

    private static ConfigurationChange ofPermission(PermissionChange change) {
        String owner = change.user() == null ? "account " : "user " + change.user() + " of ";
        return new ConfigurationChange(
                List.of(),
                change.rule() + " of " + owner + change.account(),
                kindOf(change),
                change.describeBefore(ConfigurationChanges::join),
                change.describeAfter(ConfigurationChanges::join));
    }

    private static How kindOf(PermissionChange change) {
        if (change.before().isEmpty()) {
            return How.ADDED;
        }
        return change.after().isEmpty() ? How.REMOVED : How.CHANGED;
    }

    private static String join(List<String> values) {
        return values.stream().map(Messages::sanitizeSentence).collect(Collectors.joining(", "));
    }
}
