package io.stretchc.render.topology;

import io.stretchc.change.diff.ServerChange;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.importer.DifferenceAdvice;
import io.stretchc.importer.SecretFiles;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.TopologyImporter;
import io.stretchc.importer.deployment.UnverifiedPart;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import io.stretchc.render.TextTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renders the report of {@code import}: what the operator must complete, and which settings the topology changes. */
public final class ImportText {
    private final Screen screen;
    private final TextLines text = new TextLines();

    private ImportText(Screen screen) {
        this.screen = screen;
    }

    /** A changed setting, with the servers that have this change, and its position in the configuration of each. */
    private record Difference(SettingChange change, List<String> servers, List<String> positions) {}

    /**
     * Renders the report.
     *
     * @param changes the differences between the imported configurations and those that the topology compiles to
     * @param streamDifferences a sentence for each difference in streams and consumers
     * @param unverified the parts of the input that could not be compared
     * @param assumedRelease the name that was assumed for a Helm release; null if none was needed
     * @param secrets the files and variables that the servers read besides their configurations
     * @param secretsDirectory where the files with secrets were written, or null if they were not
     */
    public static String render(
            List<ServerChange> changes,
            List<String> streamDifferences,
            List<UnverifiedPart> unverified,
            @Nullable String assumedRelease,
            DifferenceAdvice advice,
            TopologyImporter.Imported imported,
            SecretFiles secrets,
            @Nullable String secretsDirectory,
            Screen screen) {
        List<ServerConf> servers = advice.servers();
        var report = new ImportText(screen);
        report.addTable(
                "Servers do not report these settings. Add the ones that you use to the topology:",
                "KEY",
                "NOT REPORTED",
                imported.unreported());
        report.addSecretFiles(secrets, secretsDirectory);
        report.addVariables(secrets, secretsDirectory);
        String source = imported.unreported().isEmpty() ? "the imported files" : "the reported settings";
        Collection<Difference> differences = findDifferences(changes, servers);
        report.addDifferences(differences, source, advice);
        report.addUnverified(unverified);
        report.addStreamDifferences(streamDifferences);
        if (differences.isEmpty()
                && unverified.isEmpty()
                && streamDifferences.isEmpty()
                && imported.accountDifferences().isEmpty()) {
            report.addConclusion(source, assumedRelease, servers);
        }
        return screen.wrapLines(report.text.toString());
    }

    private void addConclusion(String source, @Nullable String assumedRelease, List<ServerConf> servers) {
        if (assumedRelease != null) {
            text.add("\nThe topology fits only a Helm release named " + Messages.quote(assumedRelease)
                    + ": under another name, the servers have other names and routes, and are other JetStream peers."
                    + " Check the name with `helm list`, and import again with `--helm-release NAME`.\n");
            return;
        }
        text.add("\nThe compiled configurations are equivalent to " + source + ".\n");
        if (!servers.stream().allMatch(ServerConf::hasExplicitName)) {
            text.add("They add `server_name`, which replaces a name that nats-server generates at each start.\n");
        }
    }

    /** Renders the report for files that define streams, but no servers. */
    public static String renderOnlyStreams(List<String> differences, Screen screen) {
        var report = new ImportText(screen);
        report.addStreamDifferences(differences);
        report.text.add(
                "\nThe files have no servers, so the result is only a part of a topology. Copy it into yours, and run `stretchc validate` on that.\n");
        return screen.wrapLines(report.text.toString());
    }

    private void addStreamDifferences(List<String> differences) {
        if (!differences.isEmpty()) {
            text.add("\nThe topology does not reproduce all streams and consumers:\n\n" + String.join("\n", differences)
                    + "\n");
        }
    }

    private void addSecretFiles(SecretFiles secrets, @Nullable String directory) {
        var origins = new TreeMap<String, String>();
        for (String file : secrets.contentByFile().keySet()) {
            origins.put(
                    file,
                    "from " + Messages.sanitizeSentence(secrets.originsByFile().getOrDefault(file, "the route URLs")));
        }
        if (origins.isEmpty()) {
            return;
        }
        addTable(
                "Secrets are not stored in the topology. Servers read them from these files next to `accounts.conf`, which needs no restart:",
                "FILE",
                "SECRETS",
                origins);
        text.add(
                directory == null
                        ? "\nTo write these files, run this command again with `--secrets DIR`.\n"
                        : "\nThe files are in " + Messages.quote(directory)
                                + ". Copy them to each host before you deploy.\n");
    }

    private void addVariables(SecretFiles secrets, @Nullable String directory) {
        var existing = new TreeMap<>(secrets.existingVariables());
        existing.replaceAll((name, position) -> Messages.sanitizeSentence(position));
        addTable("Servers still need these environment variables:", "VARIABLE", "USED IN", existing);

        var missing = new TreeMap<>(secrets.missingVariables());
        missing.replaceAll((name, position) -> position.isEmpty()
                ? "the URLs with user and password; the compiled file has an example"
                : "the value at " + Messages.sanitizeSentence(position));
        addTable(
                "Secrets are not stored in the topology. Set these environment variables for the servers, which read them only at startup:",
                "VARIABLE",
                "VALUE",
                missing);
        if (!secrets.missingValuesByFile().isEmpty()) {
            text.add(
                    directory == null
                            ? "\nTo write these values to a file, run this command again with `--secrets DIR`.\n"
                            : "\nThe values are in "
                                    + Messages.quoteAll(secrets.missingValuesByFile().keySet().stream()
                                            .map(file -> directory + "/" + file)
                                            .toList())
                                    + ". Their quotes are part of them.\n");
        }
    }

    private void addUnverified(List<UnverifiedPart> unverified) {
        if (unverified.isEmpty()) {
            return;
        }
        text.add("\nThe topology may change what the servers do, because these parts could not be compared:\n\n");
        for (UnverifiedPart part : unverified) {
            text.addLine("%s: %s", Messages.sanitizeSentence(part.location()), part.problem());
            text.addLine("    fix: %s", part.fix());
        }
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

    private void addDifferences(Collection<Difference> differences, String source, DifferenceAdvice advice) {
        if (differences.isEmpty()) {
            return;
        }
        text.add("\nThe compiled configurations differ from " + source + ":\n\n");
        for (Difference difference : differences) {
            long otherPositions = difference.positions().stream().distinct().count() - 1;
            String others =
                    otherPositions == 0 ? "" : " (and " + Messages.formatCount(otherPositions, "more place") + ")";
            text.addLine(
                    "%s: %s%s",
                    Messages.sanitizeSentence(difference.positions().get(0)),
                    difference.change().describe(),
                    others);
            text.addLine("    fix: %s", advice.suggestFix(difference.change(), difference.servers()));
        }
    }

    /** Merges the changes that several servers have in common. */
    private static Collection<Difference> findDifferences(List<ServerChange> changes, List<ServerConf> servers) {
        var byDescription = new LinkedHashMap<String, Difference>();
        for (ServerChange server : changes) {
            for (ServerChange.ClassifiedChange setting : server.settings()) {
                SettingChange change = setting.change();
                Difference difference = byDescription.computeIfAbsent(
                        change.describe(), unused -> new Difference(change, new ArrayList<>(), new ArrayList<>()));
                difference.servers().add(server.name().text());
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
}
