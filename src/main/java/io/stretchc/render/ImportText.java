package io.stretchc.render;

import io.stretchc.change.diff.ServerChange;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfBlock.Place;
import io.stretchc.importer.SecretFiles;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.TopologyImport;
import io.stretchc.language.diag.Messages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renders what a person must know of an imported topology: the variables to set, and the settings that differ. */
public final class ImportText {
    private ImportText() {}

    /**
     * The whole text.
     *
     * @param changes what differs between the files and what the topology compiles to
     * @param needed what the servers read besides their configurations
     * @param directory where the files with secrets are now; null if they were not written
     */
    public static String render(
            List<ServerChange> changes,
            List<ServerConf> servers,
            TopologyImport.Imported made,
            SecretFiles needed,
            @Nullable String directory,
            Screen screen) {
        boolean reported = !made.untold().isEmpty();
        var text = new TextLines();
        section(text, screen, "KEY", "NOT REPORTED", made.untold(), """
                Servers do not report these parts of their configuration. Complete those that you use:
                """);
        secrets(needed, directory, text, screen);
        var found = new LinkedHashMap<String, SettingChange>();
        var places = new TreeMap<String, List<String>>();
        for (ServerChange server : changes) {
            String name = server.name().text();
            for (ServerChange.Judged judged : server.settings()) {
                String place = servers.stream()
                        .filter(s -> s.name().equals(name))
                        .flatMap(s -> Stream.ofNullable(
                                s.meaning().find(judged.change().name())))
                        .map(Place::toString)
                        .findFirst()
                        .orElse(name);
                String what = judged.change().told();
                found.putIfAbsent(what, judged.change());
                places.computeIfAbsent(what, k -> new ArrayList<>()).add(place);
            }
        }
        String source = reported ? "what the servers report" : "these files";
        text.add("\nThe compiled configurations " + (found.isEmpty() ? "mean the same as " : "differ from ") + source
                + (found.isEmpty() ? ".\n" : ":\n\n"));
        found.forEach((what, change) -> {
            List<String> where = places.getOrDefault(what, List.of());
            long all = where.stream().distinct().count();
            String more = all == 1 ? "" : " (and " + (all - 1) + " more places)";
            text.line("%s: %s%s", Messages.sentence(where.get(0)), what, more);
            text.line("    fix: %s", fix(change, servers.size(), where.size()));
        });
        return screen.lines(text.toString());
    }

    /** A table under a sentence; nothing if it has no rows. */
    private static void section(
            TextLines text, Screen screen, String key, String value, Map<String, String> rows, String sentence) {
        if (!rows.isEmpty()) {
            var columns = screen.table().add(key, value);
            rows.forEach(columns::add);
            text.add("\n" + Messages.joined(sentence) + "\n\n" + columns.text(""));
        }
    }

    private static void secrets(SecretFiles needed, @Nullable String directory, TextLines text, Screen screen) {
        var files = new TreeMap<String, String>();
        needed.texts()
                .keySet()
                .forEach(f -> files.put(
                        f,
                        "those of " + Messages.sentence(needed.places().getOrDefault(f, "the addresses of routes"))));
        section(text, screen, "FILE", "SECRETS", files, """
                The topology holds no secrets. The servers read them from these files beside `accounts.conf`, and need no
                restart for it:""");
        if (!files.isEmpty()) {
            text.add("\n")
                    .add(
                            directory == null
                                    ? "Import again with `--secrets DIR` to have them written.\n"
                                    : "They are in " + Messages.of(directory) + ". Copy them to each host first.\n");
        }
        var kept = new TreeMap<>(needed.kept());
        kept.replaceAll((name, place) -> Messages.sentence(place));
        section(text, screen, "VARIABLE", "USED IN", kept, """
                The servers read these variables of their environment, as now:""");
        var wanted = new TreeMap<>(needed.wanted());
        wanted.replaceAll((name, place) -> place.isEmpty()
                ? "the addresses with user and password; copy the example from the compiled file"
                : "that of " + Messages.sentence(place));
        section(text, screen, "VARIABLE", "VALUE", wanted, """
                The topology holds no secrets. Set these variables for the server processes, which read them only when they
                start:""");
    }

    /**
     * What a person can do about a setting that the topology does not reproduce.
     *
     * @param servers how many servers there are
     * @param here how many of them have it
     */
    private static String fix(SettingChange change, int servers, int here) {
        switch (change.name() + " " + change.how().word()) {
            case "cluster.name added" -> {
                return "Without a name, nats-server makes one up. Write the name that you want as `cluster.name`.";
            }
            case "cluster.listen added" -> {
                return "Nothing to do: with the compiled configuration, the server also listens for routes, so that you"
                        + " can add servers.";
            }
            case "cluster.routes changed" -> {
                return "Nothing to do if the old routes lead to all servers. The compiled configuration names each"
                        + " server.";
            }
            case "cluster.routes added" -> {
                return "The files name no routes. Start servers with the compiled configurations without `--routes`.";
            }
            default -> {}
        }
        if (change.before().matches("(.*:)?[$]\\w+")) {
            return "Set this variable for `stretchc import` too: the topology needs the value.";
        }
        return switch (change.name().replaceFirst("\\..*", "")) {
            case "operator", "resolver", "resolver_preload", "resolver_tls", "include", "system_account" ->
                "Put it into the file that `operator.include` names.";
            case "accounts", "authorization", "no_auth_user" ->
                "Keep all accounts in a file of your own, and name it in `operator.include`.";
            case "cluster", "tls", "gateway", "leafnodes", "websocket" ->
                here < servers
                        ? "Give all servers the same setting; the topology has one for the cluster."
                        : servers == 1 && change.name().startsWith("cluster")
                                ? "A server alone gets no cluster. Import the files of all servers together; if they share"
                                        + " one, copy it for each, with its `server_name`."
                                : "The topology has no key for this setting.";
            default ->
                change.how() == SettingChange.How.REMOVED
                        ? "Check `--server-version`: settings that the release does not know are left out."
                        : "Write the value that you want into the topology.";
        };
    }
}
