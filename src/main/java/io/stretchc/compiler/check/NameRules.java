package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.Topology;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks names: they must be valid and unique, and have distinct peer ids. */
final class NameRules implements Rule {
    private static final Pattern SERVER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,199}");
    private static final Pattern DOMAIN = Pattern.compile("[A-Za-z0-9_-]{1,255}");
    private static final Pattern SITE = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]{0,63}");
    private static final Pattern STREAM = Pattern.compile("[^\\s.*>/\\\\]{1,255}");
    private static final Pattern ACCOUNT = Pattern.compile("(?![.]{1,2}$)[^\\s*>\"'/\\\\$][^\\s*>\"'/\\\\]{0,254}");
    private static final Pattern ANY = Pattern.compile("(?s).*");
    private static final String PLAIN = "Use letters, digits, `_` and `-`.";
    private static final String DOTTED =
            "Use letters, digits, `_`, `-` and `.`, and start with a letter, digit or `_`.";

    @Override
    public void check(ResolvedTopology topology, Diagnostics found) {
        Topology t = topology.source();
        var clusters = new Names(found, "cluster", SERVER, DOTTED);
        var domains = new Names(found, "domain", DOMAIN, PLAIN + " A domain is one token of a subject.");
        for (ClusterModel cluster : topology.clusters()) {
            clusters.take(Code.TP110, cluster.name(), cluster.path().child("name"));
            domains.take(Code.TP110, cluster.domain(), cluster.path().child("domain"));
            servers(cluster, found);
            accounts(cluster, found);
        }
        if (t.gateway() != null) {
            Path.ROOT.child("gateway").child("clusters").each(t.gateway().clusters(), (cluster, at) -> {
                clusters.take(Code.TP110, cluster.name(), at.child("name"));
            });
        }
        var sites = new Names(found, "site", SITE, PLAIN);
        Path.ROOT.child("sites").each(t.sites(), (site, at) -> {
            sites.take(Code.TP101, site.name().text(), at.child("name"));
        });
        var placements = new Names(found, "placement", ANY, "");
        Path.ROOT.child("placements").each(t.placements(), (placement, at) -> {
            placements.take(Code.TP101, placement.name().text(), at.child("name"));
        });
        String token = "Use letters, digits, `_` and `-`; a stream's name is one token of its API subjects.";
        var streams = new Names(found, "stream", STREAM, token);
        Path.ROOT.child("streams").each(t.streams(), (stream, at) -> {
            String name = stream.name().text();
            streams.valid(name, at.child("name"));
            String message = Messages.text("""
                    The stream `%s` of account `%s` is declared twice.""", name, stream.account());
            streams.once(Code.TP101, stream.account() + " " + name, at.child("name"), message);
        });
    }

    private static void servers(ClusterModel cluster, Diagnostics found) {
        var names = new Names(found, "server", SERVER, DOTTED);
        Map<String, ServerModel> ids = new HashMap<>();
        Map<String, ServerModel> folded = new HashMap<>();
        for (ServerModel s :
                cluster.all().filter(s -> s.role() != Role.STAND_IN).toList()) {
            String name = s.name().text();
            Path at = s.path().child("name");
            boolean fresh = s.role() != Role.REPLACEMENT
                    ? names.take(Code.TP101, name, at)
                    : names.once(Code.TP101, name, at, Messages.text("""
                            The name `%s`, which a replacement of this server would have, belongs to another server.
                            """, name));
            if (!fresh || name.isEmpty()) {
                continue;
            }
            String id = s.name().peerId();
            ServerModel same = ids.putIfAbsent(id, s);
            if (same != null) {
                var other = new Link(same.path().child("name"), "the other server");
                found.add(Code.TP104, at, other, """
                        The servers `%s` and `%s` have the same peer id `%s`, so the meta group would count them as one
                        member.

                        Rename one of them; any change gives another id.""", same.name(), name, id);
            }
            ServerModel twin = folded.putIfAbsent(name.toLowerCase(Locale.ROOT), s);
            if (twin != null) {
                String why = cluster.uniqueTag().generated()
                        ? "so their generated unique tags are equal"
                        : "which some file systems and most people overlook";
                var other = new Link(twin.path().child("name"), "the other server");
                found.add(Code.TP103, at, other, """
                        The server names `%s` and `%s` differ only in case, %s.

                        Rename one of them.""", twin.name(), name, why);
            }
        }
    }

    private static void accounts(ClusterModel cluster, Diagnostics found) {
        var names = new Names(found, "account", ACCOUNT, PLAIN);
        var users = new Names(found, "user", ANY, "");
        var contexts = new Names(found, "context", ANY, "");
        cluster.base().child("accounts").each(cluster.access().accounts(), (account, accountAt) -> {
            String name = account.name().text();
            Path at = accountAt.child("name");
            if (!(name.equals("$SYS") && account.system()) && !account.global()) {
                names.valid(name, at);
            }
            if (name.contains(".")) {
                found.add(Code.TP103, at, """
                        The account name `%s` contains a dot, but an account name is a single token of system subjects.

                        Use `_` or `-` instead.""", name);
            }
            names.once(Code.TP101, name, at, names.twice(name));
            accountAt.child("users").each(account.users(), (user, userAt) -> {
                users.take(Code.TP101, user.user(), userAt.child("user"));
                users.take(Code.TP101, user.nkey(), userAt.child("nkey"));
                String context = user.context() == null ? null : user.context().name();
                contexts.take(Code.TP101, context, userAt.child("context").child("name"));
            });
        });
    }

    /** Names of one kind, each of which must be valid and stand once. One that is not given is neither checked nor counted. */
    private record Names(Diagnostics found, String what, Pattern form, String fix, Map<String, Path> first) {
        Names(Diagnostics found, String what, Pattern form, String fix) {
            this(found, what, form, fix, new HashMap<>());
        }

        /** Returns whether the name is new; otherwise reports it, with the place where it was declared first. */
        boolean take(Code code, @Nullable String name, Path at) {
            if (name == null) {
                return true;
            }
            valid(name, at);
            return once(code, name, at, twice(name));
        }

        void valid(String name, Path at) {
            if (!name.isEmpty() && !form.matcher(name).matches()) {
                found.add(Code.TP102, at, "The %s name `%s` is not valid.\n\n%s", what, name, fix);
            }
        }

        String twice(String name) {
            return "The " + what + " " + Messages.of(name) + " is declared twice.";
        }

        boolean once(Code code, String name, Path at, String message) {
            Path before = name.isEmpty() ? null : first.putIfAbsent(name, at);
            if (before != null) {
                found.add(code, at, new Link(before, "declared here first"), "%s\n\nRename one of the two.", message);
            }
            return before == null;
        }
    }
}
