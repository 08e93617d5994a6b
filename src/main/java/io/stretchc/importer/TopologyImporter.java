package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.YamlText;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.importer.deployment.UnverifiedPart;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.SettingKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a topology that compiles to the configurations of running servers. Settings that servers share are declared
 * once. What the configurations do not state, such as sites and hosts, is guessed, and the header comment says so.
 * Cluster-wide settings are taken from the first server. Servers of several clusters become one super-cluster.
 */
public final class TopologyImporter {
    private static final ServerVersion DEFAULT_VERSION =
            ServerVersion.parse("2.12.15").orElseThrow();
    static final String DEFAULT_CLUSTER = "NATS";
    private static final String SUPER_CLUSTER = "SUPER";
    private static final String ACCOUNTS_FILE = "accounts.conf";
    private static final String DEFAULT_OPERATOR_FILE = "operator.conf";
    private static final String HEADER_COMMENT = "# head";
    private static final int MAX_LISTED_NAMES = 5;

    /** The top-level settings that the topology groups under {@code operator}. */
    private static final List<String> OPERATOR_SETTINGS =
            List.of("operator", "trusted_keys", "system_account", "resolver", "resolver_preload", "resolver_tls");

    /** The keys of the topology from which the compiler writes tags such as {@code dc:paris}. */
    private static final List<String> LOCATION_KEYS = List.of("dc", "region");

    private static final Set<String> HUB_SETTINGS = Set.of("urls", "account", "credentials");

    private final ServerVersion version;
    private final boolean isVersionKnown;
    private final List<ServerConf> servers;
    private final ServerConf firstServer;
    private final SiteGuess siteGuess;

    /** The servers of each cluster, in the order of the topology. */
    private final Map<String, List<ServerConf>> clusters;

    private final SharedAccounts accounts;
    private final SecretRegistry secrets;

    /** The lines of the header comment that ask the user to review something. */
    private final List<String> notes = new ArrayList<>();

    private final List<String> hostNotes = new ArrayList<>();
    private final List<UnverifiedPart> unverified = new ArrayList<>();

    private TopologyImporter(List<ServerConf> servers, @Nullable ServerVersion version) {
        this.version = version == null ? DEFAULT_VERSION : version;
        this.isVersionKnown = version != null;
        this.servers = servers;
        this.firstServer = servers.get(0);
        this.siteGuess = SiteGuess.of(servers);
        this.clusters = Clusters.group(
                siteGuess.sites().values().stream().flatMap(List::stream).toList());
        this.accounts = new SharedAccounts(Clusters.group(servers));
        this.secrets = new SecretRegistry(
                firstServer.isReported() || firstServer.traits().contains(ServerConf.Trait.POD)
                        ? SecretRegistry.Storage.ENVIRONMENT
                        : SecretRegistry.Storage.FILES);
    }

    /**
     * The result of an import.
     *
     * @param text the topology as YAML
     * @param secrets the secrets that it refers to, by name
     * @param unreported the keys that the user must complete, each with what servers do not report about it
     * @param accountDifferences a sentence for each cluster that has other accounts than the topology
     * @param hostNotes a sentence for each kind of host that is not certain, although no route depends on it
     * @param unverified what may differ although no comparison shows it, such as a host that only the topology has
     */
    public record Imported(
            String text,
            SortedMap<String, Secret> secrets,
            SortedMap<String, String> unreported,
            List<String> accountDifferences,
            List<String> hostNotes,
            List<UnverifiedPart> unverified) {}

    /**
     * Imports one cluster, or the clusters of a super-cluster.
     *
     * @param servers its servers, at least one
     * @param version the version that they run; null if it is unknown, in which case 2.12.15 is assumed
     * @param streams its streams; empty if they are unknown
     */
    public static Imported importCluster(
            List<ServerConf> servers, @Nullable ServerVersion version, List<StreamConf> streams) {
        var importer = new TopologyImporter(servers, version);
        String text = YamlText.of(importer.buildTopology(streams));
        return new Imported(
                text,
                importer.secrets.secretsByName(),
                importer.findUnreportedKeys(),
                importer.accounts.describeDifferences(),
                importer.hostNotes,
                importer.unverified);
    }

    /** Returns the distinct cluster names of the servers. */
    public static List<String> clusterNames(List<ServerConf> servers) {
        return servers.stream()
                .flatMap(server -> Stream.ofNullable(server.cluster()))
                .distinct()
                .toList();
    }

    private YamlMap buildTopology(List<StreamConf> streams) {
        // The header comes first, but its text depends on everything else.
        var topology = new YamlMap().add(HEADER_COMMENT, "").add("format", 1).add("cluster", importClusterSettings());
        var tlsImporter = new TlsImporter(version, secrets);
        YamlMap gateway = addServers(topology, tlsImporter);
        topology.add("tls", tlsImporter.importListeners(servers, siteGuess::siteOf));
        if (isSuperCluster()
                ? !gateway.isEmpty()
                : !firstServer.settings().block("gateway").isEmpty()) {
            topology.put("gateway", gateway);
        }
        addAccess(topology);
        servers.forEach(server -> unverified.addAll(LostDetails.describe(server, version)));
        var streamImporter = new StreamImporter(siteGuess::siteOf, isSuperCluster() ? clusters : Map.of());
        List<YamlMap> importedStreams = streamImporter.importStreams(streams);
        topology.add("placements", streamImporter.placements()).add("streams", importedStreams);
        topology.put(HEADER_COMMENT, formatHeader());
        return topology;
    }

    private boolean isSuperCluster() {
        return clusters.size() > 1;
    }

    private String name() {
        return isSuperCluster() ? SUPER_CLUSTER : clusters.keySet().iterator().next();
    }

    private YamlMap importClusterSettings() {
        ConfBlock jetStream = findJetStreamSettings();
        var cluster = new YamlMap()
                .add("name", name())
                .add("domain", jetStream.text("domain"))
                .add("server_version", version.toString());
        String uniquePrefix = jetStream.text("unique_tag");
        if (uniquePrefix == null) {
            return cluster.add("unique_value", "none");
        }
        if (!uniquePrefix.equals("unique:")) {
            cluster.put("unique_tag", uniquePrefix);
        }
        if (!servers.stream().allMatch(server -> hasTag(server, uniquePrefix + server.name()))) {
            cluster.put("unique_value", "tags");
        }
        return cluster;
    }

    /** Returns the settings of the first server that has JetStream. */
    private ConfBlock findJetStreamSettings() {
        return servers.stream()
                .filter(server -> server.settings().containsKey("jetstream"))
                .findFirst()
                .orElse(firstServer)
                .settings()
                .block("jetstream");
    }

    private static boolean hasTag(ServerConf server, String tag) {
        return server.settings().list("server_tags").stream()
                .anyMatch(t -> t.toString().equalsIgnoreCase(tag));
    }

    private String formatHeader() {
        String count = servers.size() == 1 ? "1 server" : servers.size() + " servers";
        String source = firstServer.isReported() ? "the reported settings of " : "the configurations of ";
        var lines = new ArrayList<>(
                List.of(
                        "Created by `stretchc import` from " + source + count + ".",
                        "Review it, check it with `stretchc validate`, and compare it with your servers using `stretchc diff`."));
        if (firstServer.isReported()) {
            lines.add("Servers do not report all settings. Add these yourself: "
                    + String.join(", ", findUnreportedKeys().keySet()) + ".");
        } else if (!isVersionKnown) {
            lines.add("Version: check `server_version`, because configuration files do not state it.");
        }
        if (isSuperCluster()) {
            lines.add(
                    "Name: `cluster.name` names the super-cluster, and no server uses it. Choose it before the first `apply`.");
        }
        lines.addAll(accounts.describeDifferences());
        lines.addAll(notes);
        return String.join("\n", lines);
    }

    /** Returns what servers (2.9 to 2.15) do not report, by topology key. Empty for an import from files. */
    private SortedMap<String, String> findUnreportedKeys() {
        var unreported = new TreeMap<String, String>();
        if (!firstServer.isReported()) {
            return unreported;
        }
        ConfBlock conf = firstServer.settings();
        if (conf.containsKey("operator")) {
            unreported.put("operator", "the file with the operator, the system account and the resolver");
        } else {
            unreported.put("accounts", "users with their permissions; limits, imports, exports and mappings");
        }
        Map.of("cluster", "routes", "gateway", "gateways", "leafnodes", "leaf nodes")
                .forEach((block, connections) -> {
                    if (conf.containsKey(block)) {
                        unreported.put("defaults.extra." + block, "the credentials for " + connections + ", if any");
                    }
                });
        if (isSuperCluster()) {
            unreported.put("gateway.clusters", "the gateway addresses in your configuration files, in their order");
        }
        conf.visit((parent, name, value) -> {
            if (name.equals("tls") && value instanceof ConfBlock) {
                unreported.put("tls", "the certificate files");
            }
        });
        unreported.put("defaults.extra", "logging, and any other settings in your configuration files");
        return unreported;
    }

    /** Adds {@code defaults} and {@code sites}, and returns the content of {@code gateway}. */
    private YamlMap addServers(YamlMap topology, TlsImporter tlsImporter) {
        var hostsByCluster = new LinkedHashMap<String, HostGuesser>();
        var settingsByServer = new LinkedHashMap<String, YamlMap>();
        Clusters.group(servers).forEach((cluster, members) -> {
            var hosts = new HostGuesser(members, findGatewayHosts(cluster));
            hostsByCluster.put(cluster, hosts);
            ServerImporter importer = createServerImporter(hosts);
            members.forEach(server -> settingsByServer.put(server.name(), importer.importServer(server)));
        });
        var gateways = new GatewayImporter(clusters, settingsByServer, secrets, tlsImporter, version);
        addSecretIncludes(settingsByServer, gateways);

        YamlMap defaults = CommonSettings.extract(List.copyOf(settingsByServer.values()));
        takeAuthorization("cluster", defaults, settingsByServer.values())
                .ifPresent(authorization ->
                        topology.child("cluster").child("routes").put("authorization", authorization));
        var gateway = new YamlMap()
                .add(
                        "authorization",
                        takeAuthorization("gateway", defaults, settingsByServer.values())
                                .orElse(null))
                .add(
                        "reject_unknown_cluster",
                        firstServer.settings().block("gateway").get("reject_unknown_cluster"))
                .add("clusters", gateways.entries(name()));
        topology.add("defaults", defaults);
        var sites = new ArrayList<YamlMap>();
        siteGuess.sites().forEach((name, members) -> sites.add(importSite(name, members, settingsByServer)));
        topology.add("sites", sites);
        addServerNotes(hostsByCluster.values());
        return gateway;
    }

    private ServerImporter createServerImporter(HostGuesser hosts) {
        ConfBlock conf = firstServer.settings();
        boolean hasClusterBlock = !isSingleServer() || !conf.containsKey("jetstream");
        boolean hasHubs = !importHubs().isEmpty();
        String uniquePrefix = Objects.requireNonNullElse(findJetStreamSettings().text("unique_tag"), "");
        return new ServerImporter(version, hasClusterBlock, hasHubs, uniquePrefix, hosts, secrets);
    }

    /** Returns the hosts at which the other clusters reach a cluster. */
    private List<String> findGatewayHosts(String cluster) {
        return servers.stream()
                .filter(server -> isSuperCluster() && !cluster.equals(server.cluster()))
                .flatMap(server -> server.gateway(cluster).stream())
                .flatMap(remote -> ServerConf.addressesOf(remote.knownUrls()).stream())
                .map(HostPort::parseHost)
                .distinct()
                .toList();
    }

    /**
     * Removes the authorization of {@code cluster} or {@code gateway} from {@code extra} and returns it, if its own key
     * can express it for all servers.
     */
    private static Optional<YamlMap> takeAuthorization(String block, YamlMap defaults, Collection<YamlMap> servers) {
        if (servers.stream().noneMatch(server -> hasAuthorization(server, block))
                && defaults.find("extra", block, "authorization").orElse(null) instanceof YamlMap authorization
                && Set.of("user", "password", "timeout").containsAll(authorization.keySet())
                && authorization.get("user") instanceof String user
                && !user.contains("{")
                && (!authorization.containsKey("password") || authorization.get("password") instanceof YamlMap)
                && authorization.getOrDefault("timeout", 0) instanceof Number) {
            YamlMap extra = defaults.child("extra");
            extra.child(block).remove("authorization");
            extra.remove(block, Map.of());
            defaults.remove("extra", Map.of());
            return Optional.of(authorization);
        }
        return Optional.empty();
    }

    private boolean isSingleServer() {
        return servers.size() == 1 && !firstServer.settings().containsKey("gateway");
    }

    private void addServerNotes(Collection<HostGuesser> hosts) {
        if (isSingleServer() && !firstServer.routes().isEmpty()) {
            notes.add("Servers: this server has routes to " + abbreviate(firstServer.routes())
                    + ". Import the configurations of all servers together.");
        }
        List<String> withPublishedPort = hosts.stream()
                .flatMap(guesser -> guesser.serversWithPublishedPort().stream())
                .toList();
        if (!withPublishedPort.isEmpty()) {
            notes.add(
                    "Ports: routes to " + abbreviate(withPublishedPort)
                            + " use another port than the listener, as with published container ports. `ports.cluster` is the port in the routes.");
        }
        if (firstServer.traits().contains(ServerConf.Trait.NAMED_AFTER_ROUTE)) {
            notes.add("Servers: derived from the routes, because `server_name` comes from the environment.");
        }
        notes.add("Sites: " + siteGuess.reason());
        addHostNotes(hosts);
        if (!servers.stream().allMatch(ServerConf::hasExplicitName)) {
            notes.add("Names: a server without `server_name` is named after its file, service or pod.");
        }
    }

    private void addHostNotes(Collection<HostGuesser> hosts) {
        var namesByBasis = new EnumMap<HostGuesser.Basis, List<String>>(HostGuesser.Basis.class);
        hosts.forEach(guesser -> guesser.servers()
                .forEach(server -> namesByBasis
                        .computeIfAbsent(guesser.basisOf(server), absent -> new ArrayList<>())
                        .add(server.name())));
        namesByBasis.forEach((basis, names) -> {
            String listed = abbreviate(names);
            switch (basis) {
                case STATED -> {}
                case GUESSED -> addHostNote("Hosts: guessed from the routes for " + listed + ".");
                case LOCAL -> addHostNote("Hosts: none is known for " + listed + ", so 127.0.0.1 is assumed.");
                case INVENTED -> {
                    notes.add("Hosts: none is known for " + listed
                            + ". Replace each assumed `host`, or the cluster may split.");
                    unverified.add(new UnverifiedPart(
                            listed,
                            "no host is known, so the compiled routes lead to an assumed one, and the cluster may split",
                            "In the topology, set `host` to the address at which the other servers reach each."));
                }
            }
        });
    }

    private void addHostNote(String note) {
        notes.add(note);
        hostNotes.add(note);
    }

    private YamlMap importSite(String name, List<ServerConf> members, Map<String, YamlMap> settingsByServer) {
        List<YamlMap> memberSettings = members.stream()
                .map(member -> Objects.requireNonNull(settingsByServer.get(member.name())))
                .toList();
        YamlMap defaults = CommonSettings.extract(memberSettings);
        String cluster = isSuperCluster() ? findLargestCluster(members) : null;
        var site = new YamlMap().add("name", name).add("cluster", cluster);
        moveLocationTags(members.size() == 1 ? memberSettings.get(0) : defaults, site);
        var siteServers = new ArrayList<YamlMap>();
        for (int i = 0; i < members.size(); i++) {
            var server = new YamlMap().add("name", members.get(i).name());
            if (cluster != null && !cluster.equals(members.get(i).cluster())) {
                server.add("cluster", members.get(i).cluster());
            }
            moveLocationTags(memberSettings.get(i), server);
            server.putAll(memberSettings.get(i));
            siteServers.add(server);
        }
        return site.add("defaults", defaults).add("servers", siteServers);
    }

    private static String findLargestCluster(List<ServerConf> members) {
        return Collections.max(
                        Clusters.group(members).entrySet(),
                        Comparator.comparing(cluster -> cluster.getValue().size()))
                .getKey();
    }

    /** Removes a single {@code dc:} or {@code region:} tag from the settings, and adds it as a key to the target. */
    private static void moveLocationTags(YamlMap settings, YamlMap target) {
        for (String key : LOCATION_KEYS) {
            List<?> tags = CommonSettings.tagsOf(settings);
            List<?> matching = tags.stream()
                    .filter(tag -> tag.toString().matches(key + ":.+"))
                    .toList();
            if (matching.size() == 1) {
                settings.remove("tags");
                settings.add(
                        "tags",
                        tags.stream().filter(tag -> !matching.contains(tag)).toList());
                target.put(key, matching.get(0).toString().substring(key.length() + 1));
            }
        }
    }

    /**
     * The secrets that a server must include.
     *
     * @param routesOf the cluster whose route URLs it needs with credentials; null for none
     * @param gatewayUrls the URLs with credentials for each gateway
     */
    private record RequiredSecrets(
            Set<String> variables, @Nullable String routesOf, Map<String, List<String>> gatewayUrls) {
        boolean isEmpty() {
            return variables.isEmpty() && routesOf == null && gatewayUrls.isEmpty();
        }
    }

    /** Makes each server include the secrets that it refers to. If all need the same ones, they share one file. */
    private void addSecretIncludes(Map<String, YamlMap> settingsByServer, GatewayImporter gateways) {
        if (!secrets.usesFiles()) {
            return;
        }
        var requiredByServer = new HashMap<String, RequiredSecrets>();
        clusters.forEach((cluster, members) -> {
            boolean hasRouteCredentials = SecretFiles.findRouteCredentials(members) != null;
            List<YamlMap> entries = gateways.entriesOf(cluster);
            for (ServerConf server : members) {
                YamlMap settings = Objects.requireNonNull(settingsByServer.get(server.name()));
                requiredByServer.put(
                        server.name(),
                        new RequiredSecrets(
                                secrets.findVariablesToInclude(List.of(settings, entries)),
                                hasRouteCredentials && lacksRoutesVariable(server, settings) ? cluster : null,
                                gateways.findUrlLists(cluster, server)));
            }
        });
        boolean allNeedTheSame = Set.copyOf(requiredByServer.values()).size() == 1;
        String file = SecretRegistry.DIRECTORY + (allNeedTheSame ? "servers" : "{server}") + ".conf";
        settingsByServer.forEach((server, settings) -> {
            if (!Objects.requireNonNull(requiredByServer.get(server)).isEmpty()) {
                settings.child("extra").put("include", file);
            }
        });
    }

    /** Returns whether the compiled configuration reads its routes from a variable that the server does not have. */
    private static boolean lacksRoutesVariable(ServerConf server, YamlMap settings) {
        return ServerImporter.findPasswordVariable(settings, "cluster")
                .map(RouteAuthorization::nameRoutesVariable)
                .filter(variable -> !server.environmentVariables().contains(variable))
                .isPresent();
    }

    private static boolean hasAuthorization(YamlMap settings, String block) {
        return settings.find("extra", block, "authorization").isPresent();
    }

    /** Adds either the operator, or the accounts and what refers to them. */
    private void addAccess(YamlMap topology) {
        ConfBlock conf = firstServer.settings();
        YamlMap inlineOperator = importInlineOperator(conf);
        if (!inlineOperator.isEmpty()) {
            topology.child("operator").put("extra", inlineOperator);
            return;
        }
        String operatorFile = findOperatorFile(conf);
        if (operatorFile != null) {
            topology.child("operator").put("include", operatorFile);
            notes.add(
                    operatorFile.equals(conf.text("include"))
                            ? "Incomplete: " + operatorFile
                                    + " was not found. It stays included through `operator`, but its settings are missing here."
                            : "Operator: " + operatorFile
                                    + " must contain `operator`, `system_account` and the resolver. Put it next to accounts.conf.");
            return;
        }
        var confBySite = new LinkedHashMap<String, ConfBlock>();
        siteGuess
                .sites()
                .forEach((site, members) -> confBySite.put(site, members.get(0).settings()));
        var accountImporter = new AccountImporter(secrets, version, name(), confBySite);
        topology.add("accounts", accountImporter.importAccounts(accounts.addMissingTo(conf)))
                .add("no_auth_user", conf.text("no_auth_user"))
                .add("hubs", importHubs());
        if (firstServer.hasAnonymousLeafAccount()) {
            Object account = conf.block("leafnodes").block("authorization").get("account");
            topology.add("leaf_listener", new YamlMap().add("account", account));
        }
    }

    /** Returns the operator's settings if they are in the server's own file or in accounts.conf; otherwise none. */
    private YamlMap importInlineOperator(ConfBlock conf) {
        var settings = new YamlMap();
        Location location = findOperatorLocation(conf);
        if (location != null
                && (location.file().equals(firstServer.file())
                        || location.file().endsWith("/" + ACCOUNTS_FILE))) {
            var extraSettings = ExtraSettings.shared(secrets, version);
            OPERATOR_SETTINGS.forEach(name ->
                    settings.putIfNotNull(name, extraSettings.convert(conf, SettingKey.ROOT, name, "operator")));
        }
        return settings;
    }

    /** Returns the included file that configures the operator, or null if there seems to be no operator. */
    private static @Nullable String findOperatorFile(ConfBlock conf) {
        Location location = findOperatorLocation(conf);
        if (location != null) {
            return location.file().substring(location.file().lastIndexOf('/') + 1);
        }
        if (conf.containsKey("operator")) {
            return DEFAULT_OPERATOR_FILE; // reported by the server, so there is no location
        }
        // Without any accounts, `operator.include` can keep a single include that could not be read.
        boolean hasAccounts = conf.containsKey("accounts") || conf.containsKey("authorization");
        String missingIncludes = conf.text("include");
        boolean isSingleOtherFile = missingIncludes != null
                && !missingIncludes.contains(ServerConf.INCLUDE_SEPARATOR)
                && !missingIncludes.endsWith(ACCOUNTS_FILE);
        return !hasAccounts && isSingleOtherFile ? missingIncludes : null;
    }

    private static @Nullable Location findOperatorLocation(ConfBlock conf) {
        return conf.location(conf.containsKey("operator") ? "operator" : "resolver");
    }

    /** Imports the leaf node remotes as hubs. Returns none if the servers differ, or if a remote is too complex. */
    private List<YamlMap> importHubs() {
        ConfBlock conf = firstServer.settings();
        // A hub must name an account of the topology, which has none in operator mode.
        if (conf.containsKey("operator") || conf.containsKey("resolver")) {
            return List.of();
        }
        List<?> remotes = conf.block("leafnodes").list("remotes");
        if (!servers.stream()
                .allMatch(s -> remotes.equals(s.settings().block("leafnodes").get("remotes")))) {
            return List.of();
        }
        var hubs = new ArrayList<YamlMap>();
        for (Object item : remotes) {
            if (!(item instanceof ConfBlock remote) || !isExpressibleAsHub(remote)) {
                return List.of();
            }
            hubs.add(new YamlMap()
                    .add("account", remote.text("account"))
                    .add("urls", remote.get("urls"))
                    .add("creds_file", remote.text("credentials")));
        }
        return hubs;
    }

    /** A hub has an account, URLs without credentials or a path, and at most a credentials file besides. */
    private static boolean isExpressibleAsHub(ConfBlock remote) {
        return HUB_SETTINGS.containsAll(remote.keySet())
                && remote.containsKey("account")
                && remote.get("urls") instanceof List<?> urls
                && urls.stream().allMatch(url -> url.toString().matches("[a-z-]+://[^/@]+/?"));
    }

    private static String abbreviate(Collection<String> names) {
        return Messages.joinAbbreviated(names, MAX_LISTED_NAMES, MAX_LISTED_NAMES);
    }
}
