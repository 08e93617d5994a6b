package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.ServerChange.Judged;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Place;
import io.stretchc.compiler.conf.ConfBlock.Unset;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfMeaning;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.ToldSettings;
import io.stretchc.language.diag.Secrets;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.ReloadTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the configurations that servers run with and those that a topology compiles to, by what they mean. A secret that the
 * topology takes from an environment variable counts as equal while that variable is not set here.
 */
public final class ConfComparison {
    private final ConfigCompiler compiler;
    private final ReloadTable reloads;
    private final UnaryOperator<@Nullable String> environment;
    private final List<Warning> unread = new ArrayList<>();
    private final NavigableSet<String> files = new TreeSet<>();

    /**
     * A comparison.
     *
     * @param environment the value of an environment variable; null if it is not set
     */
    public ConfComparison(ConfigCompiler compiler, ReloadTable reloads, UnaryOperator<@Nullable String> environment) {
        this.compiler = compiler;
        this.reloads = reloads;
        this.environment = environment;
    }

    /** Adds what a server needs besides its configuration: files, and variables, which it only gets by a restart. */
    private ServerChange needing(ServerChange change, ServerConf running, String text, String accounts) {
        List<ConfBlock> parts = List.of(SettingChanges.read(text, ""), SettingChanges.read(accounts, ""));
        Set<String> known = running.files();
        Stream.concat(
                        Stream.of("accounts.conf"),
                        parts.stream().map(ServerConf::files).flatMap(Set::stream))
                .map(f -> f.replaceFirst("^(\\.\\./)+", ""))
                .filter(f -> !f.isEmpty() && known.stream().noneMatch(k -> ("/" + k).endsWith("/" + f)))
                .forEach(files::add);
        ServerChange whole = change;
        for (ConfBlock part : parts) {
            for (Judged variable : ServerComparison.variables(part, running.environment())) {
                whole = whole.with(variable);
            }
        }
        return whole;
    }

    /** The servers of the topology, then those that only run. */
    public List<ServerChange> servers(List<ServerConf> running, ResolvedTopology after) {
        return servers(running, after, s -> s.role() == Role.SERVER, false);
    }

    /**
     * The servers of the topology, then those that only run.
     *
     * @param wanted those of the topology to compare with; of a server and its stand-in, which have one name, only one
     * @param needs whether what they need besides their configurations counts, too
     */
    public List<ServerChange> servers(
            List<ServerConf> running, ResolvedTopology after, Predicate<ServerModel> wanted, boolean needs) {
        Map<String, ServerConf> now = new TreeMap<>();
        running.forEach(s -> now.put(s.name(), s));
        var changes = new ArrayList<ServerChange>();
        for (ClusterModel cluster : after.clusters()) {
            Map<ServerName, String> texts = compiler.texts(
                    cluster, wanted.and(s -> now.containsKey(s.name().text())));
            if (texts.isEmpty() && !cluster.equals(after.backbone())) {
                continue;
            }
            String accounts = compiler.accounts(cluster).text();
            ConfReader reader = ConfReader.compiled(accounts, environment);
            for (ServerModel server : cluster.all().filter(wanted).toList()) {
                ServerConf conf = now.remove(server.name().text());
                String text = texts.get(server.name());
                if (conf == null || text == null) {
                    changes.add(ServerChange.whole(server.name(), cluster.name(), Effect.NEW));
                    continue;
                }
                ServerChange change = change(cluster, server, conf, compiled(reader, cluster, server, text));
                changes.add(needs ? needing(change, conf, text, accounts) : change);
            }
            unread.addAll(unread(reader));
        }
        now.values()
                .forEach(s -> changes.add(ServerChange.whole(
                        new ServerName(s.name()), after.backbone().name(), Effect.GONE)));
        return changes;
    }

    /** The variables that could not be compared; to be asked after {@link #servers}. */
    List<Warning> warnings() {
        var warnings = new ArrayList<>(unread);
        if (!files.isEmpty()) {
            warnings.add(0, Warning.of(Warning.Kind.FILES, """
                    The compiled configurations read files that these do not: %s. Copy them to each host first: without
                    them, a server refuses to reload, and does not start.""", files));
        }
        return warnings;
    }

    static List<Warning> unread(ConfReader reader) {
        return reader.broken().stream()
                .map(text -> new Warning(Warning.Kind.VARIABLE, text))
                .toList();
    }

    /** What a compiled configuration means. */
    static ConfBlock compiled(ConfReader reader, ClusterModel cluster, ServerModel server, String text) {
        try {
            return addressed(ConfMeaning.of(reader.read(cluster.directory() + "/" + server.file(), text)), cluster);
        } catch (ConfException e) {
            throw new IllegalStateException("a compiled configuration cannot be read", e);
        }
    }

    /**
     * A compiled configuration with the addresses of the routes, without their login, in place of the variable that has both. Only
     * one from an included file counts: a server reads its environment when it starts, and learns new routes from others.
     */
    static ConfBlock addressed(ConfBlock compiled, ClusterModel cluster) {
        ConfBlock block = compiled.block("cluster");
        List<String> routes =
                cluster.routes().stream().map(r -> "nats://" + r).sorted().toList();
        return block.get("routes") instanceof Unset && compiled.containsKey("include")
                ? compiled.with("cluster", block.with("routes", routes))
                : compiled;
    }

    private ServerChange change(ClusterModel cluster, ServerModel server, ServerConf running, ConfBlock compiled) {
        var settings = new ArrayList<>(Judged.all(changes(server, running, compiled), reloads, cluster.version()));
        if (!settings.isEmpty()) {
            EncryptionChanges.between(running.meaning(), compiled).ifPresent(settings::add);
        }
        return ServerChange.common(server.name(), cluster.name(), settings, List.of());
    }

    /** The settings in which a running configuration, or what a server reported of it, differs from the compiled one. */
    static List<SettingChange> changes(ServerModel server, ServerConf running, ConfBlock compiled) {
        ConfBlock before = hidden(included(running.meaning(), compiled), compiled);
        if (!running.named()) {
            before.put("server_name", running.name(), null);
        }
        ConfBlock routed = routed(before, server, compiled);
        return running.reported() ? between(routed, compiled) : SettingChanges.between(routed, compiled);
    }

    /** The names of the settings that a server reports and that differ from a configuration. */
    public static List<String> told(ServerConf server, ConfBlock configuration) {
        return between(hidden(server.meaning(), configuration), configuration).stream()
                .map(SettingChange::name)
                .toList();
    }

    private static List<SettingChange> between(ConfBlock told, ConfBlock configuration) {
        ConfBlock wanted = ToldSettings.of(configuration, told);
        return SettingChanges.between(remote(ToldSettings.of(told, configuration), wanted), wanted);
    }

    /** What a server reported, without the gateway addresses that it learned from other servers. */
    private static ConfBlock remote(ConfBlock told, ConfBlock wanted) {
        ConfBlock gateway = told.block("gateway");
        if (!(gateway.get("gateways") instanceof List<?> all)
                || !(wanted.block("gateway").get("gateways") instanceof List<?> declared)) {
            return told;
        }
        List<Object> urls = all.stream().map(g -> configured(g, declared)).toList();
        return told.with("gateway", gateway.with("gateways", urls));
    }

    private static Object configured(Object told, List<?> declared) {
        for (Object wanted : declared) {
            if (told instanceof ConfBlock block
                    && wanted instanceof ConfBlock other
                    && String.valueOf(block.get("name")).equals(String.valueOf(other.get("name")))
                    && block.get("urls") instanceof List<?> all
                    && other.get("urls") instanceof List<?> some
                    && new HashSet<Object>(all).containsAll(some)) {
                return wanted;
            }
        }
        return told;
    }

    /**
     * The running configuration with all routes of the compiled one, if it has some of them. Servers learn the other
     * routes from each other, unless {@code no_advertise} is set. A server ignores the route to itself (2.9 to 2.15).
     */
    private static ConfBlock routed(ConfBlock running, ServerModel server, ConfBlock compiled) {
        ConfBlock cluster = running.block("cluster");
        boolean told = !Boolean.TRUE.equals(cluster.get("no_advertise"));
        if (!(compiled.block("cluster").get("routes") instanceof List<?> all)
                || !(cluster.getOrDefault("routes", List.of()) instanceof List<?> urls)) {
            return running;
        }
        List<String> some = urls.stream()
                .map(u -> u.toString().replaceFirst("//[^/@]*@", "//"))
                .toList();
        String own = "nats://" + server.route();
        boolean same = only(some, all, own) && (told || only(all, some, own));
        return same || !urls.isEmpty() ? running.with("cluster", cluster.with("routes", same ? all : some)) : running;
    }

    /** Returns whether all of these routes are in another list, but for one. */
    private static boolean only(List<?> some, List<?> all, String own) {
        var known = new HashSet<Object>(all);
        return some.stream().allMatch(r -> known.contains(r) || r.equals(own));
    }

    /**
     * The running configuration, with an include in place of the settings that come from the file that the compiled one
     * includes.
     */
    private static ConfBlock included(ConfBlock running, ConfBlock compiled) {
        String files = compiled.text("include");
        if (files == null) {
            return running;
        }
        var out = new ConfBlock();
        running.forEach((name, value) -> {
            Place place = running.place(name);
            boolean inside = place != null
                    && Stream.of(files.split(", ", -1)).anyMatch(f -> ("/" + place.file()).endsWith("/" + f));
            out.put(inside ? "include" : name, inside ? files : value, place);
        });
        return out;
    }

    /**
     * The running configuration with a variable in place of each value that the compiled one takes from this variable, and with
     * a file in place of each secret that the compiled one takes from this file.
     */
    private static ConfBlock hidden(ConfBlock running, ConfBlock compiled) {
        var out = new ConfBlock();
        Object secrets = running.containsKey("include") ? null : compiled.get("include");
        running.forEach((name, value) -> {
            if (secrets == null || compiled.containsKey(name) || !Secrets.namesSecret(name)) {
                out.put(name, hidden(value, compiled.get(name)), running.place(name));
            } else {
                out.put("include", secrets, running.place(name));
            }
        });
        if (secrets != null && secrets.toString().startsWith("secrets/")) {
            out.put("include", secrets, null); // it only has variables
        }
        return out;
    }

    private static Object hidden(Object running, @Nullable Object compiled) {
        if (compiled instanceof Unset) {
            return compiled;
        }
        if (running instanceof ConfBlock a && compiled instanceof ConfBlock b) {
            return hidden(a, b);
        }
        return running instanceof List<?> a
                        && compiled instanceof List<?> b
                        && !b.stream().allMatch(String.class::isInstance)
                ? hidden(a, b)
                : running;
    }

    /** The items in the order of their twins. Both lists are in that of their texts, in which a variable stands elsewhere. */
    private static List<Object> hidden(List<?> running, List<?> compiled) {
        var rest = new ArrayList<Object>(running);
        var out = new ArrayList<Object>();
        for (Object item : compiled) {
            Object twin = twin(item, rest, compiled);
            if (twin != null) {
                rest.remove(twin);
                out.add(hidden(twin, item));
            }
        }
        out.addAll(rest);
        return out;
    }

    /** The item of a running configuration that a compiled one has in another form; null if there is none. */
    private static @Nullable Object twin(Object compiled, List<Object> running, List<?> others) {
        if (running.contains(compiled)) {
            return compiled;
        }
        return running.stream()
                .filter(r -> !others.contains(r) && (compiled instanceof Unset || alike(compiled, r)))
                .findFirst()
                .orElse(null);
    }

    private static boolean alike(Object compiled, Object running) {
        return compiled instanceof ConfBlock a
                && running instanceof ConfBlock b
                && SettingChanges.IDENTITIES.stream()
                        .allMatch(i -> a.get(i) instanceof Unset || Objects.equals(a.get(i), b.get(i)));
    }
}
