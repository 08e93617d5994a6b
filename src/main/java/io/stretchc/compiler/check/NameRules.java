package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks that names are valid and unique, and that server names hash to distinct peer ids. */
final class NameRules implements Rule {
    private static final Pattern SERVER_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,199}");
    private static final Pattern DOMAIN_NAME = Pattern.compile("[A-Za-z0-9_-]{1,255}");
    private static final Pattern SITE_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]{0,63}");
    private static final Pattern STREAM_NAME = Pattern.compile("[^\\s.*>/\\\\]{1,255}");
    private static final Pattern ACCOUNT_NAME = Pattern.compile("(?![.]{1,2}$)[^\\s*>\"'/\\\\]{1,255}");
    static final Pattern RESERVED_DOMAIN = Pattern.compile("ACK|EVENT|FC|SNAPSHOT");
    private static final Pattern ANY_NAME = Pattern.compile("(?s).*");
    private static final String PLAIN_NAME_REMEDY = "Use letters, digits, `_` and `-`.";
    private static final String DOTTED_NAME_REMEDY =
            "Use letters, digits, `_`, `-` and `.`, and start with a letter, digit or `_`.";

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        Topology source = topology.source();
        var clusters = new NameRegistry(diagnostics, "cluster", SERVER_NAME, DOTTED_NAME_REMEDY);
        var domains = new NameRegistry(
                diagnostics, "domain", DOMAIN_NAME, PLAIN_NAME_REMEDY + " A domain must be a single subject token.");
        for (ClusterModel cluster : topology.clusters()) {
            clusters.register(Code.TP110, cluster.name(), cluster.path().child("name"));
            domains.register(Code.TP110, cluster.domain(), cluster.path().child("domain"));
            checkReservedDomain(cluster, diagnostics);
            checkServers(cluster, diagnostics);
            checkAccounts(cluster, diagnostics);
        }
        checkSuperCluster(topology, clusters, diagnostics);
        var sites = new NameRegistry(diagnostics, "site", SITE_NAME, PLAIN_NAME_REMEDY);
        Path.ROOT.child("sites").forEachItem(source.sites(), (site, path) -> {
            sites.register(Code.TP101, site.name().text(), path.child("name"));
        });
        var placements = new NameRegistry(diagnostics, "placement", ANY_NAME, "");
        Path.ROOT.child("placements").forEachItem(source.placements(), (placement, path) -> {
            placements.register(Code.TP101, placement.name().text(), path.child("name"));
        });
        String streamRemedy = "Use letters, digits, `_` and `-`. A stream name must be a single subject token.";
        var streams = new NameRegistry(diagnostics, "stream", STREAM_NAME, streamRemedy);
        Path.ROOT.child("streams").forEachItem(source.streamEntries(), (stream, path) -> {
            String name = stream.name().text();
            streams.checkSyntax(name, path.child("name"));
            String message = Messages.format("""
                    Stream `%s` is declared twice.""", stream.qualifiedName());
            streams.registerUnique(Code.TP101, stream.account() + " " + name, path.child("name"), message);
            checkConsumers(stream, path, diagnostics);
        });
    }

    /** The name of the topology may be that of one of its clusters, and each cluster may have one declared gateway. */
    private static void checkSuperCluster(ResolvedTopology topology, NameRegistry clusters, Diagnostics diagnostics) {
        ClusterModel backbone = topology.backbone();
        List<String> members = topology.source().namesClusters() ? backbone.clusterNames() : List.of();
        for (String member : members) {
            if (!member.equals(backbone.name())) {
                ServerModel first = backbone.serversOfCluster(member).get(0);
                clusters.register(Code.TP110, member, SuperClusterRules.pathOfCluster(first, diagnostics));
            }
        }
        var gateways = new NameRegistry(diagnostics, "gateway", ANY_NAME, "");
        GatewaySpec gateway = Objects.requireNonNullElse(backbone.gateway(), GatewaySpec.DEFAULT);
        Path.ROOT.child("gateway").child("clusters").forEachItem(gateway.clusters(), (remote, path) -> {
            NameRegistry registry = members.contains(remote.name()) ? gateways : clusters;
            if (remote.listedBy().isEmpty()) {
                registry.register(Code.TP110, remote.name(), path.child("name"));
            }
        });
    }

    private static void checkConsumers(StreamSpec stream, Path streamPath, Diagnostics diagnostics) {
        var names = new NameRegistry(diagnostics, "consumer", STREAM_NAME, PLAIN_NAME_REMEDY);
        streamPath
                .child("consumers")
                .forEachItem(
                        stream.consumers(),
                        (consumer, path) -> names.register(
                                Code.TP101,
                                consumer.name(),
                                path.child(consumer.settings().keyOf(ConsumerSpec.DURABLE_NAME))));
    }

    private static void checkReservedDomain(ClusterModel cluster, Diagnostics diagnostics) {
        if (cluster.domain() != null
                && RESERVED_DOMAIN.matcher(cluster.domain()).matches()
                && cluster.version() != null
                && ServerFact.RESERVED_DOMAINS.isTrueFor(cluster.version())) {
            diagnostics.add(Code.TP102, cluster.path().child("domain"), """
                    nats-server %s will not start: the domain `%s` is reserved.

                    Choose another name.""", cluster.version(), cluster.domain());
        }
    }

    private static void checkServers(ClusterModel cluster, Diagnostics diagnostics) {
        var names = new NameRegistry(diagnostics, "server", SERVER_NAME, DOTTED_NAME_REMEDY);
        Map<String, ServerModel> byPeerId = new HashMap<>();
        Map<String, ServerModel> byLowerCaseName = new HashMap<>();
        for (ServerModel server :
                cluster.all().filter(s -> s.role() != Role.STAND_IN).toList()) {
            String name = server.name().text();
            Path path = server.path().child("name");
            boolean isNew = server.role() != Role.REPLACEMENT
                    ? names.register(Code.TP101, name, path)
                    : names.registerUnique(Code.TP101, name, path, Messages.format("""
                            The replacement for this server would be named `%s`, but another server already has that
                            name.""", name));
            if (!isNew || name.isEmpty()) {
                continue;
            }
            String peerId = server.name().peerId();
            ServerModel samePeerId = byPeerId.putIfAbsent(peerId, server);
            if (samePeerId != null) {
                var other = new Link(samePeerId.path().child("name"), "other server");
                diagnostics.add(Code.TP104, path, other, """
                        Servers `%s` and `%s` would count as one peer: both names hash to peer ID `%s`.

                        Rename one of the two servers.""", samePeerId.name(), name, peerId);
            }
            ServerModel sameButForCase = byLowerCaseName.putIfAbsent(name.toLowerCase(Locale.ROOT), server);
            if (sameButForCase != null) {
                String consequence = cluster.uniqueTag().generated()
                        ? "so they get the same unique tag"
                        : "so their files collide on case-insensitive file systems";
                var other = new Link(sameButForCase.path().child("name"), "other server");
                diagnostics.add(Code.TP103, path, other, """
                        The server names `%s` and `%s` differ only in case, %s.

                        Rename one of the two servers.""", sameButForCase.name(), name, consequence);
            }
        }
    }

    private static void checkAccounts(ClusterModel cluster, Diagnostics diagnostics) {
        var names = new NameRegistry(diagnostics, "account", ACCOUNT_NAME, PLAIN_NAME_REMEDY);
        var users = new NameRegistry(diagnostics, "user", ANY_NAME, "");
        var contexts = new NameRegistry(diagnostics, "context", ANY_NAME, "");
        cluster.settingsPath().child("accounts").forEachItem(cluster.access().accounts(), (account, accountPath) -> {
            String name = account.name().text();
            Path path = accountPath.child("name");
            names.checkSyntax(name, path);
            if (account.name().equals(AccountName.DEFAULT_SYSTEM)
                    && cluster.access().systemAccountName().isEmpty()) {
                diagnostics.add(Code.TP102, path, """
                        `$SYS` cannot be an ordinary account: nats-server makes it the system account if there is no other.

                        Add `system: true`, or rename the account.""");
            }
            if (name.contains(".")) {
                diagnostics.add(Code.TP103, path, """
                        The account name `%s` contains a dot, which breaks the system subjects that include it.

                        Use `_` or `-` instead.""", name);
            }
            names.registerUnique(Code.TP101, name, path, names.duplicateMessage(name));
            accountPath.child("users").forEachItem(account.users(), (user, userPath) -> {
                users.register(Code.TP101, user.user(), userPath.child("user"));
                users.register(Code.TP101, user.nkey(), userPath.child("nkey"));
                String context = user.context() == null ? null : user.context().name();
                contexts.register(Code.TP101, context, userPath.child("context").child("name"));
            });
        });
    }

    /** The declared names of one kind, each of which must be valid and unique. An absent name is ignored. */
    private record NameRegistry(
            Diagnostics diagnostics, String kind, Pattern syntax, String remedy, Map<String, Path> firstDeclarations) {
        NameRegistry(Diagnostics diagnostics, String kind, Pattern syntax, String remedy) {
            this(diagnostics, kind, syntax, remedy, new HashMap<>());
        }

        /** Checks the syntax and uniqueness of a name; returns false if it is a duplicate. */
        boolean register(Code code, @Nullable String name, Path path) {
            if (name == null) {
                return true;
            }
            checkSyntax(name, path);
            return registerUnique(code, name, path, duplicateMessage(name));
        }

        void checkSyntax(String name, Path path) {
            if (!name.isEmpty() && !syntax.matcher(name).matches()) {
                diagnostics.add(Code.TP102, path, "The %s name `%s` is not valid.\n\n%s", kind, name, remedy);
            }
        }

        String duplicateMessage(String name) {
            return "The " + kind + " " + Messages.quote(name) + " is declared twice.";
        }

        /** Returns whether the name is new; otherwise reports it, with a link to its first declaration. */
        boolean registerUnique(Code code, String name, Path path, String message) {
            Path firstDeclaration = name.isEmpty() ? null : firstDeclarations.putIfAbsent(name, path);
            if (firstDeclaration != null) {
                diagnostics.add(
                        code,
                        path,
                        new Link(firstDeclaration, "first declaration"),
                        "%s\n\nRename one of the two.",
                        message);
            }
            return firstDeclaration == null;
        }
    }
}
