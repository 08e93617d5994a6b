package io.stretchc.change.baseline;

import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.conf.Fingerprints.Part;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConfigurationChange;
import io.stretchc.recovery.plan.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Puts into words what changes on a server that only shows another digest or fingerprint. The files that it has loaded name
 * the settings. Without those, its fingerprints tell the kind of setting. The result is only for the reviewer.
 */
record UnreportedSettings(
        ConfigCompiler compiler, ClusterSnapshot snapshot, ClusterModel cluster, InstalledState installed) {
    private static final int MAX_VARIABLES = 4;

    /** Returns the listed changes with words in place of those of hashes. */
    List<ConfigurationChange> name(List<ConfigurationChange> listed, List<ServerChange> servers) {
        var unexplained = new LinkedHashMap<ServerName, ServerChange>();
        servers.stream()
                .filter(server -> server.settings().stream().anyMatch(ClassifiedChange::isOfHash))
                .forEach(server -> unexplained.put(server.name(), server));
        if (unexplained.isEmpty()) {
            return listed;
        }
        Set<ConfigurationChange> hashes = unexplained.values().stream()
                .flatMap(server -> server.settings().stream().filter(ClassifiedChange::isOfHash))
                .map(setting -> ConfigurationChange.of(List.of(), setting.change()))
                .collect(Collectors.toSet());
        Map<Boolean, List<ConfigurationChange>> byIsHash = listed.stream()
                .collect(Collectors.partitioningBy(
                        change -> hashes.contains(change.on(List.of()).withUnknownEffects(List.of()))));
        List<String> unknownEffects = ConfigurationChange.findUnknownEffects(byIsHash.getOrDefault(true, List.of()));
        var all = new ArrayList<>(byIsHash.getOrDefault(false, List.of()));
        String accounts = compiler.accounts(cluster).text();
        compiler.texts(
                        cluster,
                        server -> unexplained.containsKey(server.name())
                                && cluster.servers().contains(server))
                .forEach((name, text) -> explain(Objects.requireNonNull(unexplained.get(name)), text, accounts)
                        .forEach(change -> all.add(change.withUnknownEffects(unknownEffects))));
        return merge(all);
    }

    private List<ConfigurationChange> explain(ServerChange server, String text, String accounts) {
        ConfBlock loaded = installed.loaded().get(server.name());
        // The files of inspected hosts have been compared already, and include those with secrets.
        if (loaded == null || !installed.files().isEmpty()) {
            return describeFingerprints(server.name(), text, accounts);
        }
        Set<String> reported = server.settings().stream()
                .map(setting -> setting.change().name())
                .collect(Collectors.toSet());
        List<ConfigurationChange> changes = SettingChanges.between(
                        ConfNormalizer.normalize(loaded), ConfNormalizer.normalize(SettingChanges.read(text, accounts)))
                .stream()
                .filter(change -> !reported.contains(change.name()))
                .map(change ->
                        ConfigurationChange.of(isOfAccounts(change) ? List.of() : List.of(server.name()), change))
                .toList();
        return changes.isEmpty() ? describeFingerprints(server.name(), text, accounts) : changes;
    }

    private static boolean isOfAccounts(SettingChange change) {
        return change.kind().startsWith(Scenario.Converge.ACCOUNTS + ".");
    }

    private List<ConfigurationChange> describeFingerprints(ServerName server, String text, String accounts) {
        Fingerprints running = snapshot.loadedFilesOf(server);
        Fingerprints compiled = Fingerprints.inTexts(text, accounts);
        List<Part> parts = running.partsDifferingFrom(compiled);
        var changes = new ArrayList<ConfigurationChange>();
        if (parts.contains(Part.ACCOUNTS)) {
            changes.add(ConfigurationChange.inWords(
                    List.of(),
                    parts.contains(Part.STARTUP)
                            ? "change a variable, import, export or mapping, and perhaps users or limits"
                            : "change a user, password, permission or limit"));
        }
        if (parts.contains(Part.SERVER) || (parts.isEmpty() && !running.identify(compiled))) {
            changes.add(
                    ConfigurationChange.inWords(List.of(server), "change a setting that the server does not report"));
        }
        if (changes.isEmpty()
                && installed.secretChanges().getOrDefault(server, List.of()).isEmpty()) {
            changes.add(ConfigurationChange.inWords(List.of(server), describeSecrets(text, accounts)));
        }
        return changes;
    }

    /** Fingerprints cover neither the values of variables nor what was edited after compiling. */
    private static String describeSecrets(String text, String accounts) {
        Set<String> variables = SettingChanges.environmentVariables(SettingChanges.read(text, accounts));
        return variables.isEmpty()
                ? "undo a manual edit"
                : "change a password or other secret in "
                        + Messages.joinAbbreviated(variables, MAX_VARIABLES, MAX_VARIABLES - 1)
                        + ", or undo a manual edit";
    }

    /** Lists each change once, with all its servers. */
    private static List<ConfigurationChange> merge(List<ConfigurationChange> changes) {
        return Grouping.byKey(changes, change -> List.of(change.servers().isEmpty(), change.on(List.of()))).stream()
                .map(same -> same.get(0)
                        .on(same.stream()
                                .flatMap(change -> change.servers().stream())
                                .distinct()
                                .toList()))
                .toList();
    }
}
