package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.RouteLogin;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Nearest;
import io.stretchc.language.diag.Path;
import io.stretchc.language.diag.Secrets;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSettings;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.Tls;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.language.topology.Topology;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.ValueType;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks free-form settings: names must be possible for nats-server and not generated, and values must not hold
 * secrets.
 */
record ExtraRules(
        Diagnostics found,
        List<ServerModel> servers,
        @Nullable ServerVersion version,
        boolean twoRemotes,
        boolean leafAccount) {
    /** Generated blocks that need a port, and the purpose of that port. */
    private static final Map<String, String> LISTENERS =
            new TreeMap<>(Map.of("leafnodes", "leaf", "gateway", "gateway", "websocket", "websocket"));

    private static final String ADVERTISE = "advertise";
    private static final String INCLUDE = "include";
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]{0,63}");
    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    /** Settings that are generated only for servers with a port for monitoring, or only for those that announce their host. */
    private static final Set<String> OF_MONITORING = Set.of("http", "https", "https_port");

    private static final Set<String> ANNOUNCING = Set.of("client_advertise", ADVERTISE);

    /** Settings whose names are subjects. */
    private static final Set<String> MAPPINGS = Set.of("mappings", "maps");

    /** Checks the extra settings of a topology. */
    static void check(ResolvedTopology topology, Diagnostics found) {
        List<ClusterModel> clusters = topology.clusters();
        boolean twoRemotes = clusters.stream()
                .filter(ExtraRules::connects)
                .flatMap(ClusterModel::all)
                .anyMatch(ExtraRules::remotes);
        List<ServerModel> servers = clusters.stream().flatMap(ClusterModel::all).toList();
        boolean leafAccount = clusters.stream().anyMatch(c -> c.leafAccount() != null);
        new ExtraRules(found, servers, topology.backbone().version(), twoRemotes, leafAccount).topology(topology);
    }

    /** Returns whether the servers of a cluster connect to others as leaf nodes, by keys of the topology. */
    private static boolean connects(ClusterModel cluster) {
        return !cluster.remotes().isEmpty() || !cluster.access().hubs().isEmpty();
    }

    /** Returns whether a server does so by an extra setting. */
    private static boolean remotes(ServerModel server) {
        return server.extra().block("leafnodes").get("remotes") != null;
    }

    private void topology(ResolvedTopology topology) {
        Topology t = topology.source();
        cluster(topology.backbone(), t.defaults(), t.access(), t.tls(), Path.ROOT);
        if (t.gateway() != null) {
            Path.ROOT.child("gateway").child("clusters").each(t.gateway().clusters(), (other, at) -> {
                if (other.tls() != null) {
                    tls(other.tls(), at.child("tls"));
                }
            });
        }
        Path.ROOT.child("sites").each(t.sites(), (site, at) -> {
            settings(site.defaults(), at.child("defaults"));
            servers(site.servers(), at.child("servers"));
            servers(site.arbiters(), at.child("arbiters"));
            servers(site.standIns(), at.child("stand_ins"));
        });
        Path.ROOT.child("leaf_clusters").each(t.leafClusters(), (leaf, at) -> {
            ClusterModel model = topology.leafClusters().get(Integer.parseInt(at.segment()));
            cluster(model, leaf.defaults(), leaf.access(), leaf.tls(), at);
            servers(leaf.servers(), at.child("servers"));
        });
    }

    private void cluster(ClusterModel cluster, ServerSettings defaults, Access access, Tls tls, Path at) {
        settings(defaults, at.child("defaults"));
        accounts(access, at);
        tls.blocks().forEach((name, block) -> tls(block, at.child("tls").child(name)));
        withoutCluster(cluster);
        routeLogin(cluster);
        LISTENERS.forEach((block, port) -> withoutListener(cluster, defaults, at.child("defaults"), block, port));
    }

    private void servers(List<ServerSpec> all, Path at) {
        at.each(all, (server, serverAt) -> settings(server.settings(), serverAt));
    }

    private void accounts(Access access, Path base) {
        if (access.operator() != null) {
            access(KnownSettings.TOP, access.operator().extra(), Set.of(), base.child("operator"));
        }
        base.child("accounts").each(access.accounts(), (account, at) -> {
            var generated = new HashSet<>(Set.of("users"));
            given(generated, account.defaultPermissions() != null, "default_permissions");
            given(generated, !account.exports().isEmpty(), "exports");
            given(generated, !account.imports().isEmpty(), "imports");
            given(generated, !account.mappings().isEmpty(), "mappings");
            given(generated, account.global(), "user", "password", "token");
            access(account.global() ? "authorization" : "account", account.extra(), generated, at);
            Path jetstream = at.child("extra").child("jetstream");
            known("account_jetstream", account.extra().block("jetstream"), jetstream);
            at.child("users").each(account.users(), (user, userAt) -> {
                var own = new HashSet<>(Set.of("user", "nkey", "password"));
                given(own, user.permissions() != null, "permissions");
                access("user", user.extra(), own, userAt);
            });
        });
    }

    private void tls(TlsBlock block, Path at) {
        var generated =
                new HashSet<>(Set.of("cert_file", "key_file", "ca_file", "verify", "verify_and_map", "timeout"));
        given(generated, block.handshakeFirst(), "handshake_first");
        access("tls", block.extra(), generated, at);
    }

    private static void given(Set<String> generated, boolean given, String... names) {
        if (given) {
            generated.addAll(List.of(names));
        }
    }

    /** Checks the extra settings of something that is not a server, of which some are generated. */
    private void access(String block, Setting.Block extra, Set<String> generated, Path owner) {
        Path at = owner.child("extra");
        known(block, extra, at);
        types(block, extra, at);
        forms(extra, at);
        extra.entries().stream()
                .filter(n -> generated.contains(usual(block, n)))
                .forEach(n -> collision(n.name(), at.child(n.name())));
    }

    /** The name under which the tables have a setting. */
    private static String usual(String block, Setting.Named setting) {
        return KnownSettings.usual(block, setting.name().toLowerCase(Locale.ROOT));
    }

    private void settings(ServerSettings settings, Path at) {
        Path extra = at.child("extra");
        known(KnownSettings.TOP, settings.extra(), extra);
        types(KnownSettings.TOP, settings.extra(), extra);
        forms(settings.extra(), extra);
        for (Setting.Named n : settings.extra().entries()) {
            String name = usual(KnownSettings.TOP, n);
            if (GeneratedSettings.has(KnownSettings.TOP, name) && !name.equals(INCLUDE) && !free(name, name)) {
                collision(n.name(), extra.child(n.name()));
            } else if (GeneratedSettings.block(name)) {
                inside(name, n, extra.child(n.name()));
            }
        }
    }

    /** Returns whether no server with this extra setting has it from a key of the topology too. */
    private boolean free(String name, String extra) {
        boolean monitoring = OF_MONITORING.contains(name);
        return (monitoring || ANNOUNCING.contains(name))
                && servers.stream()
                        .filter(s -> s.extra().get(extra) != null)
                        .noneMatch(s -> monitoring ? s.ports().monitor() != null : s.advertise());
    }

    /** Reports settings that the declared release does not know: its servers would not start. */
    private void known(String block, Setting.Block settings, Path at) {
        ServerVersion declared = version;
        if (declared == null) {
            return;
        }
        boolean top = block.equals(KnownSettings.TOP);
        for (Setting.Named n : settings.entries()) {
            String name = n.name().toLowerCase(Locale.ROOT);
            if (KnownSettings.has(block, name, declared) || !NAME.matcher(name).matches() || name.equals(INCLUDE)) {
                if (top && KnownSettings.lists(name) && n.value() instanceof Setting.Block inner) {
                    known(name, inner, at.child(n.name()));
                }
                continue;
            }
            String title = top ? n.name() : block.replace('_', '.') + "." + n.name();
            String since = KnownSettings.since(block, name, declared)
                    .map(v -> "nats-server " + v)
                    .orElse("");
            String fix = since.isEmpty()
                    ? Nearest.to(name, KnownSettings.names(block, declared))
                            .map(near -> "Did you mean " + Messages.of(near) + "?")
                            .orElse("Remove it.")
                    : "Remove it, or run " + since + ".";
            String start = since.isEmpty() ? "" : "; " + since + " has it";
            found.add(Code.TP107, at.child(n.name()).key(), """
                    nats-server %s has no setting `%s` and would not start%s.

                    %s""", declared, title, start, fix);
        }
    }

    /** Reports values of the wrong type, such as the text {@code no} for a boolean: their servers would not start. */
    private void types(String block, Setting.Block settings, Path at) {
        for (Setting.Named n : settings.entries()) {
            String name = usual(block, n);
            if (block.equals(KnownSettings.TOP) && n.value() instanceof Setting.Block inner) {
                types(name, inner, at.child(n.name()));
            }
            ValueType.of(block, name)
                    .filter(type -> !type.accepts(n.value()))
                    .ifPresent(type -> found.add(Code.TP109, at.child(n.name()), """
                            nats-server would not start with this value of `%s`.

                            Write %s.""", n.name(), type.description()));
        }
    }

    private void inside(String block, Setting.Named n, Path at) {
        if (!(n.value() instanceof Setting.Block inner) || !n.name().equals(block)) {
            found.add(Code.TP108, at.key(), """
                    The extra setting `%s` would replace the generated block `%s`.

                    Write it as a mapping named `%s`; its settings are added to the generated block.
                    """, n.name(), block, block);
            return;
        }
        boolean leafs = block.equals("leafnodes");
        boolean closed = block.equals("mqtt")
                && servers.stream()
                        .filter(s -> s.extra().get("mqtt") != null)
                        .noneMatch(s -> s.ports().byPurpose().containsKey("mqtt"));
        for (Setting.Named i : inner.entries()) {
            String name = usual(block, i);
            boolean unsaid = switch (name) {
                case "remotes" -> leafs && !twoRemotes;
                case "authorization" -> leafs && !leafAccount;
                case ADVERTISE -> free(ADVERTISE, block);
                default -> false;
            };
            if (GeneratedSettings.has(block, name) && !closed && !unsaid) {
                collision(n.name() + "." + i.name(), at.child(i.name()));
            }
        }
    }

    private void collision(String name, Path at) {
        found.add(Code.TP108, at.key(), """
                The extra setting `%s` is already generated.

                Remove it; the topology has a key of its own for this setting.""", name);
    }

    private void forms(Setting value, Path at) {
        if (value instanceof Setting.Many many) {
            at.each(many.items(), this::forms);
        } else if (value instanceof Setting.Literal literal) {
            number(literal.value(), at);
        } else if (value instanceof Setting.Variable variable
                && !VARIABLE.matcher(variable.name()).matches()) {
            found.add(Code.TP109, at.child("env"), """
                    `%s` is not a possible name of an environment variable.

                    Use letters, digits and `_`, and do not start with a digit.""", variable.name());
        } else if (value instanceof Setting.Block block) {
            var names = new HashSet<String>();
            block.entries().forEach(n -> named(n, at.child(n.name()), names));
        }
    }

    private void named(Setting.Named n, Path at, Set<String> names) {
        String name = n.name().toLowerCase(Locale.ROOT);
        if (MAPPINGS.contains(name) && n.value() instanceof Setting.Block map) {
            for (Setting.Named m : map.entries()) {
                if (m.name().indexOf('"') >= 0 || m.name().chars().anyMatch(Character::isISOControl)) {
                    found.add(Code.TP109, at.child(m.name()).key(), """
                            nats-server cannot read the subject `%s`.

                            Remove the quote or the control character.""", m.name());
                }
                forms(m.value(), at.child(m.name()));
            }
            return;
        }
        // the path of a file is checked with others
        boolean file = n.name().equals(INCLUDE) && n.value() instanceof Setting.Text;
        if (!NAME.matcher(n.name()).matches() || (name.equals(INCLUDE) && !file)) {
            found.add(Code.TP109, at.key(), """
                    The name `%s` is not a valid name for a setting of nats-server.

                    Use letters, digits and `_`; `include` takes the path of a file.""", n.name());
        } else if (!names.add(name)) {
            found.add(Code.TP108, at.key(), """
                    The setting `%s` appears twice; nats-server does not distinguish upper and lower case.

                    Keep one of the two.""", n.name());
        }
        boolean written = n.value() instanceof Setting.Text text
                ? !Secrets.plainlyPublic(n.name(), text.value())
                : n.value() instanceof Setting.Literal;
        if (written && Secrets.namesSecret(n.name())) {
            found.add(Code.AC105, at, """
                    The extra setting `%s` holds a secret in plain text.

                    Write `%s`, which refers to an environment variable of the server.
                    """, n.name(), n.name() + ": { env: NAME }");
        }
        forms(n.value(), at);
    }

    /**
     * Checks a number. nats-server reads {@code 1e3} as one exa-something and a stray 3, and whole numbers as 64 bits
     * (2.9 to 2.15).
     */
    private void number(String text, Path at) {
        boolean exponent = text.matches("-?[0-9.]+[eE].*");
        if (exponent || (text.matches("-?[0-9]+") && new BigInteger(text).bitLength() > 63)) {
            found.add(Code.TP109, at, """
                    nats-server cannot read the number `%s`: its numbers have no exponents and at most 64 bits.

                    Write out all digits, or quote the value if it is text.""", text);
        }
    }

    /** Reports cluster settings of a server that is alone, and so gets no cluster block. */
    private void withoutCluster(ClusterModel cluster) {
        for (ServerModel server : cluster.servers()) {
            if (!cluster.routed() && server.extra().get("cluster") != null) {
                found.add(Code.TP108, server.path().child("extra").child("cluster"), """
                        The server `%s` has extra cluster settings, but it is the only server and so runs outside a
                        cluster.

                        Remove the extra settings, or add servers.""", server.name());
            }
        }
    }

    /** Reports servers whose routes log in otherwise than those of the others: they never join the cluster. */
    private void routeLogin(ClusterModel cluster) {
        Stream<Setting.Block> logins = cluster.all().flatMap(s -> Stream.ofNullable(RouteLogin.of(s)));
        logins.findFirst()
                .flatMap(login -> cluster.all()
                        .filter(s -> !login.equals(RouteLogin.of(s)) || RouteLogin.variable(s) == null)
                        .findFirst())
                .ifPresent(odd -> found.add(Code.TP109, odd.path(), """
                        The routes of `%s` cannot log in to the other servers, so it never joins the cluster.

                        Write `cluster: { authorization: { user: NAME, password: { env: VARIABLE } } }` into
                        `defaults.extra`, for all servers.""", odd.name()));
    }

    /** Reports a leaf, gateway or WebSocket block without its port: the block is not generated. */
    private void withoutListener(
            ClusterModel cluster, ServerSettings defaults, Path defaultsAt, String block, String port) {
        boolean unused = port.equals("gateway") && cluster.gateway() == null;
        List<ServerModel> without = cluster.servers().stream()
                .filter(s -> s.extra().get(block) != null)
                .filter(s -> !port.equals("leaf") || !remotes(s))
                .filter(s -> !s.ports().byPurpose().containsKey(port) || unused)
                .toList();
        if (without.isEmpty() || (port.equals("leaf") && connects(cluster))) {
            return;
        }
        Path at = defaults.extra().get(block) != null
                ? defaultsAt
                : without.get(0).path();
        List<ServerName> who = without.stream().map(ServerModel::name).toList();
        String why = unused ? "the topology declares no gateway" : "no " + port + " port is declared there";
        String fix = unused ? "Declare `gateway`" : "Add `ports." + port + "` there";
        found.add(Code.TP108, at.child("extra").child(block), """
                Extra settings for `%s` are given on %s, but %s.

                %s, or remove the extra settings.""", block, who, why, fix);
    }
}
