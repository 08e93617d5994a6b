package io.stretchc.importer;

import io.stretchc.compiler.compile.ConfText;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.RouteLogin;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.Setting;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the servers of an imported topology read besides their configurations.
 *
 * @param texts the files with secrets, by their paths beside {@code accounts.conf}
 * @param places the places of the secrets in each of them
 * @param kept environment variables that the servers have now, each with the place that refers to it
 * @param wanted environment variables that they lack, each with the place of its value; they get them only by a start
 */
public record SecretFiles(
        SortedMap<String, String> texts,
        SortedMap<String, String> places,
        SortedMap<String, String> kept,
        SortedMap<String, String> wanted) {
    /**
     * Finds what the compiled configurations refer to.
     *
     * @param running the servers with their former configurations
     */
    public static SecretFiles of(
            TopologyImport.Imported made, List<ServerConf> running, ClusterModel cluster, ConfigCompiler compiler) {
        var files = new SecretFiles(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        made.secrets().forEach((name, secret) -> {
            if (secret.setting() != null) {
                files.add(SecretNames.file(name), secret.setting(), ConfText.quoted(secret.value()), secret.place());
            }
        });
        files.variables(null, compiler.accounts(cluster).text(), made.secrets(), Map.of());
        for (ServerModel server : cluster.servers()) {
            String file =
                    server.extra().get("include") instanceof Setting.Text text ? server.named(text.value()) : null;
            String text = compiler.servers(cluster, server::equals).get(0).text();
            files.variables(file, text, made.secrets(), addresses(server, cluster, running));
        }
        return files;
    }

    private void variables(
            @Nullable String file, String text, Map<String, Secret> secrets, Map<String, String> addresses) {
        for (String name : SettingChanges.variables(SettingChanges.read(text, ""))) {
            Secret secret = secrets.get(name);
            String value = secret == null ? addresses.get(name) : ConfText.quoted(secret.value());
            String place = secret == null ? "" : secret.place();
            if (secret != null && secret.outside()) {
                kept.put(name, place);
            } else if (file == null || value == null) {
                boolean quotes = secret != null && !readsAsWritten(secret.value());
                wanted.put(name, place + (quotes ? ", with quotes inside: " + name + "='\"...\"'" : ""));
            } else {
                add(file, name, value, place);
            }
        }
    }

    /** Returns whether nats-server takes the value of a variable for this text, and not for a number or a list. */
    private static boolean readsAsWritten(String value) {
        try {
            return value.equals(ConfReader.plain().read("", "value=" + value).get("value"));
        } catch (ConfException e) {
            return false;
        }
    }

    private void add(String file, String setting, String value, String place) {
        String line = setting + ": " + value + "\n";
        if (!texts.getOrDefault(file, "").contains(line)) {
            texts.merge(file, line, String::concat);
            if (!place.isEmpty()) {
                places.merge(file, place, (one, other) -> one + ", " + other);
            }
        }
    }

    /** The addresses with a login that a configuration takes from variables, in the grammar of nats-server. */
    private static Map<String, String> addresses(ServerModel server, ClusterModel cluster, List<ServerConf> running) {
        var addresses = new TreeMap<String, String>();
        String routes = RouteLogin.variable(server);
        String login = routes == null ? null : routeLogin(running); // which reads the routes of all servers
        if (routes != null && login != null) {
            addresses.put(routes, RouteLogin.form(cluster.routes()).replace("USER:PASSWORD@", login));
        }
        if (cluster.gateway() != null) {
            cluster.gateway().clusters().forEach(other -> {
                String variable = RouteLogin.variable(server, other.name());
                String own = login(running.stream()
                        .flatMap(s -> s.meaning().block("gateway").list("gateways").stream())
                        .filter(g ->
                                g instanceof ConfBlock block && other.name().equals(block.get("name")))
                        .flatMap(g -> ((ConfBlock) g).list("urls").stream()));
                if (variable != null && own != null) {
                    addresses.put(variable, RouteLogin.form(other.hosts()).replace("USER:PASSWORD@", own));
                }
            });
        }
        addresses.replaceAll((name, list) -> list.replaceAll("([^\\[\\], ]+)", "\"$1\""));
        return addresses;
    }

    /** The login of routes as it stands in their addresses: as there now, or else from what servers ask for; null without one. */
    static @Nullable String routeLogin(List<ServerConf> running) {
        String there = login(running.stream().flatMap(s -> s.meaning().block("cluster").list("routes").stream()));
        ConfBlock asked = running.get(0).meaning().block("cluster").block("authorization");
        String user = asked.text("user");
        String password = asked.text("password");
        return there != null || user == null || password == null
                ? there
                : encoded(user) + ":" + encoded(password) + "@";
    }

    /** A text as it stands in an address. */
    static String encoded(String text) {
        return Messages.percent(text, "-._~");
    }

    /** What stands before the host in the first address with a login; null if there is none. */
    private static @Nullable String login(Stream<?> addresses) {
        return addresses
                .map(Object::toString)
                .filter(u -> u.matches("[^@]*://.*@[^@/]*/?"))
                .map(u -> u.substring(u.indexOf("://") + 3, u.lastIndexOf('@') + 1))
                .findFirst()
                .orElse(null);
    }
}
