package io.stretchc.importer;

import static io.stretchc.importer.CommonSettings.child;
import static io.stretchc.importer.CommonSettings.settings;
import static io.stretchc.importer.ServerImport.put;
import static io.stretchc.importer.ServerImport.putSome;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Place;
import io.stretchc.compiler.conf.YamlText;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.KnownSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the topology from which the configurations of running servers could have been compiled. What the servers share stands
 * once; what the configurations do not say is guessed, and a comment says so.
 */
public final class TopologyImport {
    /** The file with the accounts that a topology compiles to. */
    private static final String ACCOUNTS = "accounts.conf";

    private static final String OPERATOR = "operator.conf";

    /** Settings of an operator and its resolver that the topology has in one place. */
    private static final List<String> OPERATED =
            List.of("operator", "trusted_keys", "system_account", "resolver", "resolver_preload", "resolver_tls");

    /** A setting of TLS that the topology has only as yes or no; nats-server also takes a delay. */
    private static final String FIRST = "handshake_first";

    private static final List<String> TLS =
            List.of("cert_file", "key_file", "ca_file", "verify", "verify_and_map", "timeout", FIRST);
    private static final List<String> PLACES = List.of("dc", "region");

    private static final Set<String> HUB = Set.of("urls", "account", "credentials");

    private static final ServerVersion USUAL = ServerVersion.parse("2.12.15").orElseThrow();

    private final ServerVersion version;
    private final boolean released;
    private final List<ServerConf> servers;
    private final ServerConf first;
    private final SiteGuess guess;
    private final SecretNames secrets;

    /** Whether the name of a server comes from its environment, as with the pods of Kubernetes. */
    private final boolean pods;

    private final List<String> guesses = new ArrayList<>();

    private TopologyImport(List<ServerConf> servers, @Nullable ServerVersion version) {
        this.version = version == null ? USUAL : version;
        this.released = version != null;
        this.servers = servers;
        this.first = servers.get(0);
        this.guess = SiteGuess.of(servers);
        Place name = first.meaning().place("server_name");
        this.pods = name != null && name.outside();
        this.secrets = new SecretNames(!first.reported() && !pods, new TreeMap<>());
    }

    /**
     * A topology made from configurations.
     *
     * @param text the topology as YAML
     * @param secrets the secrets that it refers to, by their names
     * @param untold keys of the topology that a person completes, each with what servers do not report about it
     */
    public record Imported(String text, SortedMap<String, Secret> secrets, SortedMap<String, String> untold) {}

    /**
     * Makes the topology of one cluster.
     *
     * @param servers its servers, at least one
     * @param version the release that they run; null if it is not known, for the newest of 2.12
     * @param streams the streams that they have, if these are known
     */
    public static Imported of(List<ServerConf> servers, @Nullable ServerVersion version, List<StreamConf> streams) {
        var made = new TopologyImport(servers, version);
        Map<String, Object> topology = made.topology();
        if (!streams.isEmpty()) {
            var importer = new StreamImport(made.guess);
            List<Object> all = importer.streams(streams);
            put(topology, "placements", importer.placements().isEmpty() ? null : importer.placements());
            topology.put("streams", all);
        }
        return new Imported(YamlText.of(topology), made.secrets.all(), made.untold());
    }

    private Map<String, Object> topology() {
        ConfBlock conf = first.meaning();
        String unique = conf.block("jetstream").text("unique_tag");
        String prefix = Objects.requireNonNullElse(unique, "");
        // every server has the unique tag that the compiler makes from its name
        boolean generated = unique != null
                && servers.stream()
                        .allMatch(s -> s.meaning().list("server_tags").stream()
                                .anyMatch(t -> t.toString().equalsIgnoreCase(prefix + s.name())));
        Map<String, Object> cluster = settings(
                "name", Objects.requireNonNullElse(first.cluster(), "NATS"),
                "domain", conf.block("jetstream").text("domain"),
                "server_version", version.toString(),
                "unique_tag", "unique:".equals(unique) ? null : unique,
                "unique_value", generated ? null : unique == null ? "none" : "tags");
        var sites = new ArrayList<Object>();
        Map<String, Object> defaults = sites(sites, prefix);
        Map<String, Object> out = settings(
                "# head", "", "format", 1, "cluster", cluster, "defaults", defaults, "sites", sites, "tls", tls());
        gateway(out, conf.block("gateway"));
        access(out, conf);
        out.put("# head", head());
        return out;
    }

    private String head() {
        String count = servers.size() == 1 ? "one server" : servers.size() + " servers";
        String source = first.reported() ? "the reports of " : "the configurations of ";
        var lines = new ArrayList<>(List.of(
                "Made by `stretchc import` from " + source + count + ". Review it, then:",
                "`stretchc validate` checks it, and `stretchc diff` compares it with what runs."));
        if (first.reported()) {
            lines.add("Servers do not report all settings. Complete " + String.join(", ", untold().keySet()) + ".");
        } else if (!released) {
            lines.add("The configurations do not say which release runs: check `server_version`.");
        }
        lines.addAll(guesses);
        return String.join("\n", lines);
    }

    /** What servers (2.9 to 2.15) do not report; empty if the topology is made from configuration files. */
    private SortedMap<String, String> untold() {
        var untold = new TreeMap<String, String>();
        if (!first.reported()) {
            return untold;
        }
        ConfBlock conf = first.meaning();
        if (conf.containsKey("operator")) {
            untold.put("operator", "the file with the operator, the system account and the resolver");
        } else {
            untold.put("accounts", "users with their permissions; limits, imports, exports and mappings");
        }
        Map.of("cluster", "routes", "gateway", "gateways", "leafnodes", "leaf nodes")
                .forEach((block, who) -> {
                    if (conf.containsKey(block)) {
                        untold.put("defaults.extra." + block, "the login of " + who + ", if they have one");
                    }
                });
        if (conf.toString().contains("tls={")) {
            untold.put("tls", "the certificate files");
        }
        untold.put("defaults.extra", "logging, and other settings that the configurations contain");
        return untold;
    }

    /** Adds the sites, and returns the settings that all servers share. */
    private Map<String, Object> sites(List<Object> sites, String prefix) {
        var hosts = new HostGuess(servers);
        boolean alone = servers.size() == 1 && !first.meaning().containsKey("gateway");
        boolean clustered = !alone || !first.meaning().containsKey("jetstream");
        if (alone && !first.routes().isEmpty()) {
            guesses.add("Servers: the routes lead to " + some(first.routes())
                    + ". Import the configurations of all servers together.");
        }
        var importer = new ServerImport(version, clustered, !hubs().isEmpty(), secrets);
        var settings = new LinkedHashMap<String, Map<String, Object>>();
        servers.forEach(s -> settings.put(s.name(), importer.of(s, hosts, prefix)));
        include(settings);
        Map<String, Object> defaults = CommonSettings.takeOut(List.copyOf(settings.values()));
        List<String> published = servers.stream()
                .filter(s -> hosts.published(s) != null)
                .map(ServerConf::name)
                .toList();
        if (!published.isEmpty()) {
            guesses.add("Ports: the routes lead to another port than that on which " + some(published)
                    + " listen, as with containers. `ports.cluster` is that of the routes.");
        }
        if (servers.size() > 1
                && pods
                && servers.stream().allMatch(s -> s.file().equals(first.file()))) {
            guesses.add("Servers: those that the routes lead to; `server_name` comes from the environment.");
        }
        guesses.add("Sites: " + guess.reason());
        if (!hosts.guessed.isEmpty()) {
            guesses.add("Hosts: those of " + some(hosts.guessed) + " are a guess from the routes.");
        }
        servers.stream()
                .filter(s -> !s.named())
                .findFirst()
                .ifPresent(s -> guesses.add("Names: a server without `server_name` has the name of its file."));
        guess.sites().forEach((name, members) -> {
            var site = new LinkedHashMap<String, Object>();
            site.put("name", name);
            List<Map<String, Object>> inside = members.stream()
                    .map(s -> settings.getOrDefault(s.name(), Map.of()))
                    .toList();
            Map<String, Object> shared = CommonSettings.takeOut(inside);
            Map<String, Object> everywhere = inside.size() == 1 ? inside.get(0) : shared;
            PLACES.forEach(p -> put(site, p, place(everywhere, p)));
            putSome(site, "defaults", shared);
            var list = new ArrayList<Object>();
            for (ServerConf s : members) {
                var server = new LinkedHashMap<String, Object>();
                server.put("name", s.name());
                Map<String, Object> own = settings.getOrDefault(s.name(), Map.of());
                PLACES.forEach(p -> put(server, p, place(own, p)));
                server.putAll(own);
                list.add(server);
            }
            site.put("servers", list);
            sites.add(site);
        });
        return defaults;
    }

    /** Lets the configurations include the secrets that they refer to, in one file if all of them need the same. */
    private void include(Map<String, Map<String, Object>> settings) {
        var needed = new TreeMap<String, Set<String>>();
        boolean routes = secrets.inFiles() && SecretFiles.routeLogin(servers) != null;
        settings.forEach((server, own) -> {
            Set<String> names = secrets.defined(own);
            if (routes
                    && own.get("extra") instanceof Map<?, ?> extra
                    && extra.get("cluster") instanceof Map<?, ?> cluster
                    && cluster.containsKey("authorization")) {
                names.add("the addresses of routes"); // they have the login, too
            }
            needed.put(server, names);
        });
        boolean same = Set.copyOf(needed.values()).size() == 1;
        settings.forEach((server, own) -> {
            if (!Objects.requireNonNull(needed.get(server)).isEmpty()) {
                child(own, "extra").put("include", SecretNames.DIRECTORY + (same ? "servers" : "{server}") + ".conf");
            }
        });
    }

    /** Takes the value of a {@code dc:} or {@code region:} tag out of the tags, as the topology has keys for them. */
    private static @Nullable Object place(Map<String, Object> settings, String name) {
        List<?> tags = settings.get("tags") instanceof List<?> all ? all : List.of();
        List<?> own =
                tags.stream().filter(t -> t.toString().matches(name + ":.+")).toList();
        if (own.size() != 1) {
            return null;
        }
        settings.remove("tags");
        putSome(settings, "tags", tags.stream().filter(t -> !own.contains(t)).toList());
        return own.get(0).toString().substring(name.length() + 1);
    }

    private Map<String, Object> tls() {
        var out = new LinkedHashMap<String, Object>();
        for (String name : List.of("client", "cluster", "leafnodes", "gateway", "websocket")) {
            for (ServerConf s : servers) {
                ConfBlock around =
                        name.equals("client") ? s.meaning() : s.meaning().block(name);
                if (around.get("tls") instanceof ConfBlock tls) {
                    String key = name.equals("leafnodes") ? "leaf" : name;
                    put(out, key, certified(tls) ? tls(tls, s, key) : null);
                    break;
                }
            }
        }
        return out;
    }

    private static boolean certified(ConfBlock tls) {
        return tls.containsKey("cert_file") && tls.containsKey("key_file");
    }

    private Map<String, Object> tls(ConfBlock tls, ServerConf server, String owner) {
        var settings = new LinkedHashMap<String, Object>();
        List<String> keys = TLS.stream()
                .filter(key -> !key.equals(FIRST) || tls.get(key) instanceof Boolean)
                .toList();
        for (String key : keys) {
            Object value = tls.get(key);
            put(settings, key, value instanceof String text ? ServerImport.templated(text, server) : value);
        }
        var free = new FreeSettings(secrets, text -> String.valueOf(ServerImport.templated(text, server)));
        tls.keySet().stream()
                .filter(key -> !keys.contains(key) && KnownSettings.has("tls", key, version))
                .forEach(key -> put(child(settings, "extra"), key, free.setting(tls, key, owner)));
        return settings;
    }

    private void gateway(Map<String, Object> out, ConfBlock conf) {
        if (conf.isEmpty()) {
            return;
        }
        Map<String, Object> gateway = child(out, "gateway");
        put(gateway, "reject_unknown_cluster", conf.get("reject_unknown_cluster"));
        var clusters = new ArrayList<Object>();
        for (Object other : conf.list("gateways")) {
            if (other instanceof ConfBlock block && block.get("urls") instanceof List<?> urls) {
                ConfBlock tls = block.block("tls");
                clusters.add(settings(
                        "name", String.valueOf(block.get("name")),
                        "hosts", ServerConf.addresses(urls),
                        "tls", certified(tls) ? tls(tls, first, "gateway") : null));
            }
        }
        put(gateway, "clusters", conf.get("gateways") instanceof List<?> ? clusters : null);
    }

    private void access(Map<String, Object> out, ConfBlock conf) {
        Map<String, Object> own = operatorSettings(conf);
        String operator = operator(conf);
        if (!own.isEmpty() || operator != null) {
            out.put("operator", own.isEmpty() ? settings("include", operator) : settings("extra", own));
            if (own.isEmpty()) {
                guesses.add("Operator: " + operator
                        + " must contain `operator`, `system_account` and the resolver. Put it beside accounts.conf.");
            }
            return;
        }
        var places = new LinkedHashMap<String, ConfBlock>();
        guess.sites().forEach((site, members) -> places.put(site, members.get(0).meaning()));
        var free = new FreeSettings(secrets, text -> text);
        ConfBlock leafs = conf.block("leafnodes");
        Object account = onlyAccount(leafs) ? leafs.block("authorization").get("account") : null;
        out.putAll(settings(
                "accounts",
                        new AccessImport(secrets, free, Objects.requireNonNullElse(first.cluster(), "nats"), places)
                                .accounts(conf),
                "no_auth_user", conf.text("no_auth_user"),
                "hubs", hubs(),
                "leaf_listener", settings("account", account)));
    }

    /** The operator with its resolver, if the configurations of the servers themselves have it. */
    private Map<String, Object> operatorSettings(ConfBlock conf) {
        var settings = new LinkedHashMap<String, Object>();
        Place place = conf.place(conf.containsKey("operator") ? "operator" : "resolver");
        if (place != null && (place.file().equals(first.file()) || place.file().endsWith("/" + ACCOUNTS))) {
            var free = new FreeSettings(secrets, text -> text);
            OPERATED.forEach(name -> put(settings, name, free.setting(conf, name, "operator")));
        }
        return settings;
    }

    /** The file that gives all servers their operator; null if the accounts are in the configurations, or not known. */
    private @Nullable String operator(ConfBlock conf) {
        Place place = conf.place(conf.containsKey("operator") ? "operator" : "resolver");
        if (place != null) {
            return place.file().substring(place.file().lastIndexOf('/') + 1);
        }
        boolean open = !conf.containsKey("accounts") && !conf.containsKey("authorization");
        String unread = conf.text("include");
        boolean other = unread != null && !unread.contains(", ") && !unread.endsWith(ACCOUNTS);
        return conf.containsKey("operator") ? OPERATOR : open && other ? unread : null;
    }

    /** Returns whether leaf nodes join an account without a login, for which the topology has a key. */
    static boolean onlyAccount(ConfBlock leafs) {
        return leafs.block("authorization").keySet().equals(Set.of("account"));
    }

    /** The clusters of others; empty if the servers connect to different ones, or in a way that only {@code extra} can say. */
    private List<Object> hubs() {
        ConfBlock conf = first.meaning();
        Object remotes = conf.block("leafnodes").get("remotes");
        var hubs = new ArrayList<Object>();
        if (conf.containsKey("operator") // its accounts are not in the topology, which a hub must name
                || conf.containsKey("resolver")
                || !(remotes instanceof List<?> all)
                || !servers.stream()
                        .allMatch(s -> all.equals(s.meaning().block("leafnodes").get("remotes")))) {
            return hubs;
        }
        for (Object remote : all) {
            boolean plain = remote instanceof ConfBlock r
                    && HUB.containsAll(r.keySet())
                    && r.containsKey("account")
                    && r.get("urls") instanceof List<?> urls
                    && urls.stream().allMatch(u -> u.toString().matches("[a-z-]+://[^/@]+/?"));
            if (!plain) {
                return List.of();
            }
            ConfBlock hub = (ConfBlock) remote;
            hubs.add(settings(
                    "account", hub.text("account"), "urls", hub.get("urls"), "creds_file", hub.text("credentials")));
        }
        return hubs;
    }

    private static String some(Collection<String> names) {
        return Messages.some(names, 5, 5);
    }

    /** The names of the clusters that these servers are in. */
    public static List<String> clusters(List<ServerConf> servers) {
        return servers.stream()
                .flatMap(s -> Stream.ofNullable(s.cluster()))
                .distinct()
                .toList();
    }
}
