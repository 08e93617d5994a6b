package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSettings;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.Tls;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.language.topology.Topology;
import io.stretchc.language.topology.UserSpec;
import io.stretchc.release.KnownSettings;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the free-form {@code extra} settings: nats-server must be able to read them, they must not collide with
 * generated settings, and they must not hold secrets.
 *
 * @param servers all servers and standbys of all clusters
 * @param remotesConflict whether a server has leaf remotes both from the topology and from {@code extra}
 * @param hasLeafAccount whether {@code leafnodes.authorization} is generated
 */
record ExtraRules(
        Diagnostics diagnostics,
        List<ServerModel> servers,
        @Nullable ServerVersion version,
        boolean remotesConflict,
        boolean hasLeafAccount) {
    /** The blocks that are generated only if a port is declared, each with the key of that port. */
    private static final Map<String, String> PORT_BY_BLOCK =
            new TreeMap<>(Map.of("leafnodes", "leaf", "gateway", "gateway", "websocket", "websocket"));

    private static final String ADVERTISE = "advertise";
    private static final String INCLUDE = "include";
    private static final String KNOWN_URLS = "verify_cert_and_check_known_urls";
    private static final Set<String> CLIENT_TLS_KINDS = Set.of("client", "leaf", "websocket");

    /** Settings that are generated only for servers with a monitoring port. */
    private static final Set<String> MONITORING_SETTINGS = Set.of("http", "https", "https_port");

    /** Settings that are generated only for servers that advertise their host. */
    private static final Set<String> ADVERTISE_SETTINGS = Set.of("client_advertise", ADVERTISE);

    static void check(ResolvedTopology topology, Diagnostics diagnostics) {
        List<ClusterModel> clusters = topology.clusters();
        boolean remotesConflict = clusters.stream()
                .filter(ExtraRules::hasDeclaredRemotes)
                .flatMap(ClusterModel::all)
                .anyMatch(ExtraRules::hasExtraRemotes);
        List<ServerModel> servers = clusters.stream().flatMap(ClusterModel::all).toList();
        boolean hasLeafAccount = clusters.stream().anyMatch(c -> c.leafAccount() != null);
        new ExtraRules(diagnostics, servers, topology.backbone().version(), remotesConflict, hasLeafAccount)
                .checkTopology(topology);
    }

    /** Returns whether the topology declares leaf connections from this cluster to others. */
    private static boolean hasDeclaredRemotes(ClusterModel cluster) {
        return !cluster.remotes().isEmpty() || !cluster.access().hubs().isEmpty();
    }

    private static boolean hasExtraRemotes(ServerModel server) {
        return server.extra().block("leafnodes").get("remotes") != null;
    }

    private void checkTopology(ResolvedTopology topology) {
        Topology source = topology.source();
        checkCluster(topology.backbone(), source.defaults(), source.access(), source.tls(), Path.ROOT);
        if (source.gateway() != null) {
            Path.ROOT
                    .child("gateway")
                    .child("clusters")
                    .forEachItem(source.gateway().clusters(), (other, path) -> {
                        if (other.tls() != null) {
                            checkTls(other.tls(), ExtraUsage.allUsed(other.tls().extra()), path.child("tls"));
                        }
                    });
        }
        Path.ROOT.child("sites").forEachItem(source.sites(), (site, path) -> {
            checkServerExtra(site.defaults(), path.child("defaults"));
            checkServers(site.servers(), path.child("servers"));
            checkServers(site.arbiters(), path.child("arbiters"));
            checkServers(site.standIns(), path.child("stand_ins"));
        });
        Path.ROOT.child("leaf_clusters").forEachItem(source.leafClusters(), (leaf, path) -> {
            ClusterModel model = topology.leafClusters().get(Integer.parseInt(path.segment()));
            checkCluster(model, leaf.defaults(), leaf.access(), leaf.tls(), path);
            checkServers(leaf.servers(), path.child("servers"));
        });
    }

    private void checkCluster(ClusterModel cluster, ServerSettings defaults, Access access, Tls tls, Path path) {
        checkServerExtra(defaults, path.child("defaults"));
        checkAccounts(access, path);
        tls.blocks()
                .forEach((name, block) -> checkTls(
                        block,
                        ExtraUsage.ofTls(block.extra(), name, cluster),
                        path.child("tls").child(name)));
        PORT_BY_BLOCK.forEach(
                (block, port) -> checkListenerExists(cluster, defaults, path.child("defaults"), block, port));
    }

    private void checkServers(List<ServerSpec> specs, Path path) {
        path.forEachItem(specs, (server, serverPath) -> checkServerExtra(server.settings(), serverPath));
    }

    private void checkAccounts(Access access, Path base) {
        if (access.operator() != null) {
            checkOwnedExtra(
                    KnownSettings.TOP, ExtraUsage.allUsed(access.operator().extra()), Set.of(), base.child("operator"));
        }
        base.child("accounts").forEachItem(access.accounts(), (account, path) -> {
            Set<String> generated = generatedSettings(account);

            checkOwnedExtra(
                    account.isGlobal() ? "authorization" : "account", ExtraUsage.ofAccount(account), generated, path);
            path.child("users").forEachItem(account.users(), (user, userPath) -> {
                checkOwnedExtra("user", ExtraUsage.allUsed(user.extra()), generatedSettings(user), userPath);
            });
        });
    }

    private void checkTls(TlsBlock block, ExtraUsage usage, Path path) {
        var generated =
                new HashSet<>(Set.of("cert_file", "key_file", "ca_file", "verify", "verify_and_map", "timeout"));
        if (block.listsCertificates()
                || !KnownSettings.withCanonicalNames("tls", usage.used())
                        .list("certs")
                        .isEmpty()) {
            generated.add("certs");
        }
        if (block.handshakeFirst()) {
            generated.add("handshake_first");
        }
        checkOwnedExtra("tls", usage, generated, path);
        if (CLIENT_TLS_KINDS.contains(path.segment())
                && Setting.Literal.TRUE.equals(usage.used().get(KNOWN_URLS))) {
            diagnostics.add(Code.TP109, path.child("extra").child(KNOWN_URLS), """
                    nats-server will not start: `%s` applies only to routes and gateways.

                    Remove it.""", KNOWN_URLS);
        }
    }

    private static Set<String> generatedSettings(AccountSpec account) {
        var generated = new HashSet<>(Set.of("users"));
        if (account.defaultPermissions() != null) {
            generated.add("default_permissions");
        }
        if (!account.exports().isEmpty()) {
            generated.add("exports");
        }
        if (!account.imports().isEmpty()) {
            generated.add("imports");
        }
        if (!account.mappings().isEmpty()) {
            generated.add("mappings");
        }
        if (account.isGlobal()) {
            generated.addAll(List.of("user", "password", "token"));
        }
        return generated;
    }

    private static Set<String> generatedSettings(UserSpec user) {
        var generated =
                new HashSet<>(user.isIdentifiedByVariable() ? Set.of("password") : Set.of("user", "nkey", "password"));
        if (user.permissions() != null) {
            generated.add("permissions");
        }
        return generated;
    }

    /**
     * Checks the extra settings of an operator, account, user or TLS block.
     *
     * @param generated the settings that the compiler writes into the same block
     */
    private void checkOwnedExtra(String block, ExtraUsage extra, Set<String> generated, Path owner) {
        Path path = owner.child("extra");
        checkReadable(block, extra, path);
        if (version != null) {
            ExtraBlockRules.findConflicts(block, extra.used(), version)
                    .forEach(conflict -> conflict.report("nats-server", path, diagnostics));
        }
        extra.used().entries().stream()
                .filter(entry -> generated.contains(KnownSettings.canonicalName(block, entry)))
                .forEach(entry -> reportCollision(entry.name(), path.child(entry.name())));
    }

    private void checkReadable(String block, ExtraUsage extra, Path path) {
        var syntax = new ExtraSyntaxRules(diagnostics);
        syntax.checkSyntax(extra.used(), path);
        syntax.checkSyntax(extra.unused(), path);
        checkValues(block, extra.used(), path, diagnostics);
        var ofUnused = new Diagnostics(diagnostics.document());
        checkValues(block, extra.unused(), path, ofUnused);
        ofUnused.sorted()
                .forEach(finding -> diagnostics.add(new Diagnostic(
                        Code.TP120,
                        Code.TP120.severity(),
                        finding.file(),
                        finding.span(),
                        "This setting is invalid, but no server uses it.",
                        finding.fix(),
                        finding.related())));
    }

    private void checkValues(String block, Setting.Block extra, Path path, Diagnostics findings) {
        if (version != null) {
            new ExtraTypeRules(findings, version).checkBlock(block, extra, path);
            new MappingRules(version, findings).checkExtra(block, extra, path);
        }
    }

    private void checkServerExtra(ServerSettings settings, Path path) {
        Path extra = path.child("extra");
        checkReadable(KnownSettings.TOP, ExtraUsage.ofServers(settings.extra(), servers), extra);
        for (Setting.Entry entry : settings.extra().entries()) {
            String name = KnownSettings.canonicalName(KnownSettings.TOP, entry);
            if (GeneratedSettings.isGenerated(KnownSettings.TOP, name)
                    && !name.equals(INCLUDE)
                    && !isLeftToExtra(name, name)) {
                reportCollision(entry.name(), extra.child(entry.name()));
            } else if (GeneratedSettings.isGeneratedBlock(name)) {
                checkGeneratedBlock(name, entry, extra.child(entry.name()));
            }
        }
    }

    /**
     * Returns whether a monitoring or advertise setting is free for use in {@code extra}, because it is generated for
     * none of the servers that have {@code extraKey} there.
     */
    private boolean isLeftToExtra(String name, String extraKey) {
        boolean monitoring = MONITORING_SETTINGS.contains(name);
        return (monitoring || ADVERTISE_SETTINGS.contains(name))
                && servers.stream()
                        .filter(s -> s.extra().get(extraKey) != null)
                        .noneMatch(s -> monitoring ? s.ports().monitor() != null : s.advertise());
    }

    /** Checks extra settings that are merged into a generated block, such as {@code cluster}. */
    private void checkGeneratedBlock(String block, Setting.Entry entry, Path path) {
        if (!(entry.value() instanceof Setting.Block inner) || !entry.name().equals(block)) {
            diagnostics.add(Code.TP108, path.key(), """
                    `%s` in `extra` would replace the generated `%s` block.

                    Write it as a mapping named `%s`, so that it is merged into the generated block.""", entry.name(), block, block);
            return;
        }
        boolean isLeafnodes = block.equals("leafnodes");
        boolean mqttWithoutPort = block.equals("mqtt")
                && servers.stream()
                        .filter(s -> s.extra().get("mqtt") != null)
                        .noneMatch(s -> s.ports().byPurpose().containsKey("mqtt"));
        for (Setting.Entry innerEntry : inner.entries()) {
            String name = KnownSettings.canonicalName(block, innerEntry);
            boolean notGenerated = switch (name) {
                case "remotes" -> isLeafnodes && !remotesConflict;
                case "authorization" -> isLeafnodes && !hasLeafAccount;
                case ADVERTISE -> block.equals("gateway") || isLeftToExtra(ADVERTISE, block);
                default -> false;
            };
            if (GeneratedSettings.isGenerated(block, name) && !mqttWithoutPort && !notGenerated) {
                reportCollision(entry.name() + "." + innerEntry.name(), path.child(innerEntry.name()));
            }
        }
    }

    private void reportCollision(String name, Path path) {
        diagnostics.add(Code.TP108, path.key(), """
                `%s` in `extra` conflicts with a setting that stretchc generates.

                Remove it, and use the topology key for this setting. `stretchc explain TP108` lists these keys.""", name);
    }

    /**
     * Reports extra leaf, gateway or WebSocket settings without the port that makes the compiler generate the block.
     */
    private void checkListenerExists(
            ClusterModel cluster, ServerSettings defaults, Path defaultsPath, String block, String port) {
        boolean gatewayUndeclared = port.equals("gateway") && cluster.gateway() == null;
        List<ServerModel> withoutPort = cluster.servers().stream()
                .filter(s -> s.extra().get(block) != null)
                .filter(s -> !port.equals("leaf") || !hasExtraRemotes(s))
                .filter(s -> !s.ports().byPurpose().containsKey(port) || gatewayUndeclared)
                .toList();
        if (withoutPort.isEmpty() || (port.equals("leaf") && hasDeclaredRemotes(cluster))) {
            return;
        }
        Path path = defaults.extra().get(block) != null
                ? defaultsPath
                : withoutPort.get(0).path();
        List<ServerName> names = withoutPort.stream().map(ServerModel::name).toList();
        String cause = gatewayUndeclared ? "the topology declares no gateway" : "no " + port + " port is declared";
        String remedy = gatewayUndeclared ? "Declare `gateway`" : "Add `ports." + port + "`";
        diagnostics.add(Code.TP108, path.child("extra").child(block), """
                `extra.%s` cannot be used on %s: %s.

                %s, or remove these settings.""", block, names, cause, remedy);
    }
}
