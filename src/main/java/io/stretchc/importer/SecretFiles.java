package io.stretchc.importer;

import io.stretchc.compiler.compile.ConfText;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.conf.RemoteGateway;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Setting;
import io.stretchc.platform.text.Messages;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The secrets that the servers of an imported topology need besides their configurations.
 *
 * @param contentByFile the content of each file with secrets, by its path relative to {@code accounts.conf}
 * @param originsByFile for each of these files, where its secrets were found
 * @param existingVariables the environment variables that the servers already have, each with the location that refers to it
 * @param missingVariables the environment variables that they lack, each with the location of its value; these need a restart
 * @param missingValuesByFile the values of those variables, in configuration syntax, as far as they are known. Each
 *     cluster of a super-cluster has its own file, since its routes and gateways differ
 */
public record SecretFiles(
        SortedMap<String, String> contentByFile,
        SortedMap<String, String> originsByFile,
        SortedMap<String, String> existingVariables,
        SortedMap<String, String> missingVariables,
        SortedMap<String, SortedMap<String, String>> missingValuesByFile) {
    /** The file for the variables that the servers lack, in the format of {@code kubectl --from-env-file}. */
    private static final String VARIABLES_FILE = "variables.env";

    /**
     * Collects the secrets that the compiled configurations refer to.
     *
     * @param running the configurations that were imported
     */
    public static SecretFiles of(
            TopologyImporter.Imported imported,
            List<ServerConf> running,
            ClusterModel cluster,
            ConfigCompiler compiler) {
        SecretFiles files = ofPasswordFiles(imported);
        String accounts = compiler.accounts(cluster).text();
        Map<String, List<ServerConf>> runningByCluster = Clusters.group(running);
        for (ServerModel server : cluster.servers()) {
            List<ServerConf> members = runningByCluster.getOrDefault(server.cluster(), running);
            ServerConf conf = members.stream()
                    .filter(member -> member.name().equals(server.name().text()))
                    .findFirst()
                    .orElse(members.get(0));
            String file = server.extra().get("include") instanceof Setting.Text text
                    ? server.expandPlaceholders(text.value())
                    : null;
            var values = new Values(
                    imported.secrets(),
                    findUrlVariables(server, cluster, conf, members),
                    conf,
                    variablesFileOf(server, cluster));
            files.assignVariables(null, accounts, values);
            files.assignVariables(
                    file, compiler.servers(cluster, server::equals).get(0).text(), values);
        }
        return files;
    }

    /** Collects the secrets of a topology that cannot be compiled, so that they are not lost while it is corrected. */
    public static SecretFiles withoutCompiling(TopologyImporter.Imported imported) {
        SecretFiles files = ofPasswordFiles(imported);
        imported.secrets().forEach((name, secret) -> {
            if (secret.setting() == null && !secret.isFromEnvironment()) {
                files.addMissingValue(VARIABLES_FILE, name, ConfText.quoted(secret.value()));
            }
        });
        return files;
    }

    private static SecretFiles ofPasswordFiles(TopologyImporter.Imported imported) {
        var files =
                new SecretFiles(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        imported.secrets().forEach((name, secret) -> {
            if (secret.setting() != null) {
                files.addToFile(
                        SecretRegistry.passwordFile(name),
                        secret.setting(),
                        ConfText.quoted(secret.value()),
                        secret.location());
            }
        });
        return files;
    }

    /** Returns the content of each file to write, by its name within the directory of secrets. */
    public SortedMap<String, String> filesToWrite() {
        var files = new TreeMap<String, String>();
        contentByFile.forEach((path, content) -> files.put(path.substring(path.lastIndexOf('/') + 1), content));
        missingValuesByFile.forEach((file, values) ->
                values.forEach((name, value) -> files.merge(file, name + "=" + value + "\n", String::concat)));
        return files;
    }

    /** Returns the values of the environment variables that a server lacks. */
    public Map<String, String> missingValuesOf(ServerModel server, ClusterModel cluster) {
        return missingValuesByFile.getOrDefault(variablesFileOf(server, cluster), Collections.emptySortedMap());
    }

    private static String variablesFileOf(ServerModel server, ClusterModel cluster) {
        return cluster.isSuperCluster()
                ? "variables-" + Messages.percentEncode(server.cluster(), "-._") + ".env"
                : VARIABLES_FILE;
    }

    private void addMissingValue(String file, String name, String value) {
        missingValuesByFile.computeIfAbsent(file, absent -> new TreeMap<>()).putIfAbsent(name, value);
    }

    /**
     * What is known about the variables of one server.
     *
     * @param urls its lists of URLs with credentials, by variable
     * @param variablesFile the file for the environment variables that it lacks
     */
    private record Values(
            Map<String, Secret> secrets, Map<String, String> urls, ServerConf running, String variablesFile) {}

    /** Returns the environment variables that the compiled configurations refer to. */
    public Set<String> variables() {
        var names = new TreeSet<>(existingVariables.keySet());
        names.addAll(missingVariables.keySet());
        return names;
    }

    /**
     * Assigns each variable of a compiled configuration to the environment or to a file.
     *
     * @param file the file that the configuration includes; null if it has none
     */
    private void assignVariables(@Nullable String file, String text, Values values) {
        for (String name : SettingChanges.environmentVariables(SettingChanges.read(text, ""))) {
            Secret secret = values.secrets().get(name);
            String value = secret == null ? values.urls().get(name) : ConfText.quoted(secret.value());
            String location = secret == null ? "" : secret.location();
            if (secret != null && secret.isFromEnvironment()) {
                existingVariables.put(name, location);
            } else if (secret == null && values.running().environmentVariables().contains(name)) {
                existingVariables.putIfAbsent(name, values.running().file());
            } else if (file == null || value == null) {
                boolean needsInnerQuotes = secret != null && !isReadAsString(secret.value());
                missingVariables.put(
                        name, location + (needsInnerQuotes ? ", including inner quotes: " + name + "='\"...\"'" : ""));
                if (value != null) {
                    addMissingValue(values.variablesFile(), name, value);
                }
            } else {
                addToFile(file, name, value, location);
            }
        }
    }

    /** Returns whether nats-server reads a variable with this value as that string, and not as a number or a list. */
    private static boolean isReadAsString(String value) {
        try {
            return value.equals(
                    ConfReader.standalone().read("", "value=" + value).get("value"));
        } catch (ConfException e) {
            return false;
        }
    }

    private void addToFile(String file, String setting, String value, String location) {
        String line = setting + ": " + value + "\n";
        if (!contentByFile.getOrDefault(file, "").contains(line)) {
            contentByFile.merge(file, line, String::concat);
            if (!location.isEmpty()) {
                originsByFile.merge(file, location, (one, other) -> one + ", " + other);
            }
        }
    }

    /** Returns the lists of URLs with credentials that a server reads from variables, in configuration syntax. */
    private static Map<String, String> findUrlVariables(
            ServerModel server, ClusterModel cluster, ServerConf running, List<ServerConf> members) {
        var urls = new TreeMap<String, String>();
        String routesVariable = RouteAuthorization.routesVariable(server);
        String credentials = routesVariable == null ? null : findRouteCredentials(members);
        if (routesVariable != null && credentials != null) {
            urls.put(
                    routesVariable,
                    ConfText.quoted(cluster.routesOf(server).stream()
                            .map(route -> "nats://" + credentials + route)
                            .toList()));
        }
        for (GatewaySpec.Remote remote : cluster.gatewaysOf(server)) {
            String variable = RouteAuthorization.urlsVariable(server, remote);
            // A reload needs exactly the URLs that the server has now.
            List<String> written =
                    running.gateway(remote.name()).map(RemoteGateway::knownUrls).orElse(List.of());
            if (variable != null && !written.isEmpty()) {
                urls.put(variable, ConfText.quoted(written));
            }
        }
        return urls;
    }

    /**
     * Returns {@code user:password@} from the route URLs, or else from the route authorization; null if neither has it.
     */
    static @Nullable String findRouteCredentials(List<ServerConf> running) {
        String fromUrls =
                findCredentials(running.stream().flatMap(s -> s.settings().block("cluster").list("routes").stream()));
        ConfBlock authorization = running.get(0).settings().block("cluster").block("authorization");
        String user = authorization.text("user");
        String password = authorization.text("password");
        if (fromUrls == null && user != null && password != null) {
            return encodeForUrl(user) + ":" + encodeForUrl(password) + "@";
        }
        return fromUrls;
    }

    /** Percent-encodes a user name or password for a URL. */
    private static String encodeForUrl(String text) {
        return Messages.percentEncode(text, "-._~");
    }

    /** Returns {@code user:password@} from the first URL that has credentials, or null. */
    private static @Nullable String findCredentials(Stream<?> urls) {
        return urls.map(Object::toString)
                .filter(u -> u.matches("[^@]*://.*@[^@/]*/?"))
                .map(u -> u.substring(u.indexOf("://") + 3, u.lastIndexOf('@') + 1))
                .findFirst()
                .orElse(null);
    }
}
