package io.stretchc.render;

import io.stretchc.change.diff.ServerChange;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.importer.SecretFiles;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.TopologyImporter;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renders the report of {@code import}: what the operator must complete, and which settings the topology changes. */
public final class ImportText {
    /** A value that is, or ends in, a reference to an environment variable. */
    private static final Pattern VARIABLE_REFERENCE = Pattern.compile("(.*:)?[$]\\w+");

    private final Screen screen;
    private final TextLines text = new TextLines();

    private ImportText(Screen screen) {
        this.screen = screen;
    }

    /** A changed setting, with its position in the configuration of each server that has this change. */
    private record Difference(SettingChange change, List<String> positions) {}

    /**
     * Renders the report.
     *
     * @param changes the differences between the imported configurations and those that the topology compiles to
     * @param secrets the files and variables that the servers read besides their configurations
     * @param secretsDirectory where the files with secrets were written, or null if they were not
     */
    public static String render(
            List<ServerChange> changes,
            List<ServerConf> servers,
            TopologyImporter.Imported imported,
            SecretFiles secrets,
            @Nullable String secretsDirectory,
            Screen screen) {
        var report = new ImportText(screen);
        report.addTable(
                "Servers do not report these parts of their configuration. Complete those that you use:",
                "KEY",
                "NOT REPORTED",
                imported.unreported());
        report.addSecretFiles(secrets, secretsDirectory);
        report.addVariables(secrets);
        String source = imported.unreported().isEmpty() ? "these files" : "what the servers report";
        report.addDifferences(findDifferences(changes, servers), source, servers.size());
        return screen.wrapLines(report.text.toString());
    }

    private void addSecretFiles(SecretFiles secrets, @Nullable String directory) {
        var origins = new TreeMap<String, String>();
        for (String file : secrets.contentByFile().keySet()) {
            origins.put(
                    file,
                    "those of "
                            + Messages.sanitizeSentence(
                                    secrets.originsByFile().getOrDefault(file, "the addresses of routes")));
        }
        if (origins.isEmpty()) {
            return;
        }
        addTable(
                "The topology holds no secrets. The servers read them from these files beside `accounts.conf`, and need"
                        + " no restart for it:",
                "FILE",
                "SECRETS",
                origins);
        text.add(
                directory == null
                        ? "\nImport again with `--secrets DIR` to have them written.\n"
                        : "\nThey are in " + Messages.quote(directory) + ". Copy them to each host first.\n");
    }

    private void addVariables(SecretFiles secrets) {
        var existing = new TreeMap<>(secrets.existingVariables());
        existing.replaceAll((name, position) -> Messages.sanitizeSentence(position));
        addTable("The servers read these variables of their environment, as now:", "VARIABLE", "USED IN", existing);

        var missing = new TreeMap<>(secrets.missingVariables());
        missing.replaceAll((name, position) -> position.isEmpty()
                ? "the addresses with user and password; copy the example from the compiled file"
                : "that of " + Messages.sanitizeSentence(position));
        addTable(
                "The topology holds no secrets. Set these variables for the server processes, which read them only when"
                        + " they start:",
                "VARIABLE",
                "VALUE",
                missing);
    }

    /** Adds a table below its introduction, unless it has no rows. */
    private void addTable(String introduction, String keyHeading, String valueHeading, Map<String, String> rows) {
        if (rows.isEmpty()) {
            return;
        }
        TextTable table = screen.newTable().addRow(keyHeading, valueHeading);
        rows.forEach(table::addRow);
        text.add("\n" + introduction + "\n\n" + table.render(""));
    }

    private void addDifferences(Collection<Difference> differences, String source, int serverCount) {
        if (differences.isEmpty()) {
            text.add("\nThe compiled configurations mean the same as " + source + ".\n");
            return;
        }
        text.add("\nThe compiled configurations differ from " + source + ":\n\n");
        for (Difference difference : differences) {
            long otherPositions = difference.positions().stream().distinct().count() - 1;
            String others = otherPositions == 0 ? "" : " (and " + otherPositions + " more places)";
            text.addLine(
                    "%s: %s%s",
                    Messages.sanitizeSentence(difference.positions().get(0)),
                    difference.change().describe(),
                    others);
            text.addLine("    fix: %s", suggestFix(difference, serverCount));
        }
    }

    /** Merges the changes that several servers have in common. */
    private static Collection<Difference> findDifferences(List<ServerChange> changes, List<ServerConf> servers) {
        var byDescription = new LinkedHashMap<String, Difference>();
        for (ServerChange server : changes) {
            for (ServerChange.ClassifiedChange setting : server.settings()) {
                SettingChange change = setting.change();
                Difference difference = byDescription.computeIfAbsent(
                        change.describe(), unused -> new Difference(change, new ArrayList<>()));
                difference.positions().add(findPosition(servers, server.name().text(), change.name()));
            }
        }
        return byDescription.values();
    }

    /** Returns where the server's configuration has the setting, or else the name of the server. */
    private static String findPosition(List<ServerConf> servers, String serverName, String setting) {
        return servers.stream()
                .filter(server -> server.name().equals(serverName))
                .flatMap(server -> Stream.ofNullable(server.settings().findLocation(setting)))
                .map(Object::toString)
                .findFirst()
                .orElse(serverName);
    }

    /** Says what the operator can do about a setting that the topology does not reproduce. */
    private static String suggestFix(Difference difference, int serverCount) {
        SettingChange change = difference.change();
        if (isChangeOf(change, "cluster.name", SettingChange.How.ADDED)) {
            return "Without a name, nats-server makes one up. Write the name that you want as `cluster.name`.";
        }
        if (isChangeOf(change, "cluster.listen", SettingChange.How.ADDED)) {
            return "Nothing to do: with the compiled configuration, the server also listens for routes, so that you"
                    + " can add servers.";
        }
        if (isChangeOf(change, "cluster.routes", SettingChange.How.CHANGED)) {
            return "Nothing to do if the old routes lead to all servers. The compiled configuration names each server.";
        }
        if (isChangeOf(change, "cluster.routes", SettingChange.How.ADDED)) {
            return "The files name no routes. Start servers with the compiled configurations without `--routes`.";
        }
        if (VARIABLE_REFERENCE.matcher(change.before()).matches()) {
            return "Set this variable for `stretchc import` too: the topology needs the value.";
        }
        String topLevelKey = change.name().replaceFirst("\\..*", "");
        return switch (topLevelKey) {
            case "operator", "resolver", "resolver_preload", "resolver_tls", "include", "system_account" ->
                "Put it into the file that `operator.include` names.";
            case "accounts", "authorization", "no_auth_user" ->
                "Keep all accounts in a file of your own, and name it in `operator.include`.";
            case "cluster", "tls", "gateway", "leafnodes", "websocket" ->
                suggestFixForClusterWideSetting(difference, serverCount);
            default ->
                change.how() == SettingChange.How.REMOVED
                        ? "Check `--server-version`: settings that the release does not know are left out."
                        : "Write the value that you want into the topology.";
        };
    }

    private static String suggestFixForClusterWideSetting(Difference difference, int serverCount) {
        if (difference.positions().size() < serverCount) {
            return "Give all servers the same setting; the topology has one for the cluster.";
        }
        if (serverCount == 1 && difference.change().name().startsWith("cluster")) {
            return "A server alone gets no cluster. Import the files of all servers together; if they share one, copy it"
                    + " for each, with its `server_name`.";
        }
        return "The topology has no key for this setting.";
    }

    private static boolean isChangeOf(SettingChange change, String setting, SettingChange.How kind) {
        return change.name().equals(setting) && change.how() == kind;
    }
}
