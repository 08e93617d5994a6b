package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.ServerChange.Former;
import io.stretchc.change.diff.ServerChange.Judged;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ReloadTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the compiled configurations of one cluster before and after a change. */
final class ServerComparison {
    private final ConfigCompiler compiler;
    private final ReloadTable reloads;
    private final ClusterModel before;
    private final ClusterModel after;
    /** The settings of the accounts that differ. */
    final List<Judged> accounts;
    /** The environment variables of the accounts, before and after. */
    private final SortedSet<String> known;

    ServerComparison(ConfigCompiler compiler, ReloadTable reloads, ClusterModel before, ClusterModel after) {
        this.compiler = compiler;
        this.reloads = reloads;
        this.before = before;
        this.after = after;
        ConfBlock old = SettingChanges.read(compiler.accounts(before).text(), "");
        ConfBlock now = SettingChanges.read(compiler.accounts(after).text(), "");
        this.accounts = new ArrayList<>(Judged.all(SettingChanges.between(old, now), reloads, before.version()));
        accounts.addAll(variables(now, SettingChanges.variables(old)));
        known = SettingChanges.variables(old);
        known.addAll(SettingChanges.variables(now));
    }

    /**
     * The environment variables that a configuration takes values from, and that running servers may lack. Those of one that
     * includes a file are defined there.
     */
    static List<Judged> variables(ConfBlock now, Set<String> known) {
        var restart = new ReloadTable.Verdict(false, "a server reads its environment when it starts");
        return SettingChanges.variables(now).stream()
                .filter(v -> !known.contains(v) && !now.containsKey("include"))
                .map(v -> new Judged(new SettingChange("environment", "environment", How.ADDED, "", v), restart))
                .toList();
    }

    /** The servers after the change, then those that are gone. */
    List<ServerChange> servers() {
        Map<ServerName, String> old = compiler.texts(before);
        var changes = new ArrayList<ServerChange>();
        var renamed = new ArrayList<ServerName>();
        compiler.texts(after).forEach((name, text) -> {
            String was = old.get(name);
            if (was != null) {
                changes.add(common(name, was, text));
                return;
            }
            Former former = former(after.server(name).orElseThrow(), renamed);
            if (former != null) {
                renamed.add(former.name());
            }
            Effect effect = former == null ? Effect.NEW : Effect.RENAMED;
            changes.add(new ServerChange(name, after.name(), effect, List.of(), false, former));
        });
        old.keySet().stream()
                .filter(s -> after.server(s).isEmpty() && !renamed.contains(s))
                .forEach(s -> changes.add(ServerChange.whole(s, before.name(), Effect.GONE)));
        return changes;
    }

    /** The number of configurations that differ and that no running server uses. */
    int reserves() {
        Map<String, String> old = reserves(before);
        Map<String, String> now = reserves(after);
        return (int) Stream.concat(old.keySet().stream(), now.keySet().stream())
                .distinct()
                .filter(path -> !Objects.equals(old.get(path), now.get(path)))
                .count();
    }

    private Map<String, String> reserves(ClusterModel cluster) {
        var texts = new LinkedHashMap<String, String>();
        compiler.servers(cluster, s -> s.role() != Role.SERVER)
                .forEach(f -> texts.put(f.path().substring(cluster.directory().length()), f.text()));
        return texts;
    }

    private ServerChange common(ServerName name, String was, String text) {
        var settings = new ArrayList<Judged>();
        ServerVersion version = before.version();
        if (version != null && after.version() != null && !version.equals(after.version())) {
            settings.add(Judged.release(version, after.version()));
        }
        if (!was.equals(text)) {
            ConfBlock old = SettingChanges.read(was, "");
            ConfBlock now = SettingChanges.read(text, "");
            settings.addAll(Judged.all(
                    SettingChanges.between(ConfComparison.addressed(old, before), ConfComparison.addressed(now, after)),
                    reloads,
                    before.version()));
            EncryptionChanges.between(old, now).ifPresent(settings::add);
            SortedSet<String> had = SettingChanges.variables(old);
            had.addAll(known);
            settings.addAll(variables(now, had));
        }
        return ServerChange.common(name, after.name(), settings, accounts);
    }

    /** The server that a new one seems to be under its former name. */
    private @Nullable Former former(ServerModel now, List<ServerName> taken) {
        List<ServerModel> gone = before.servers().stream()
                .filter(s -> !taken.contains(s.name()) && after.server(s.name()).isEmpty())
                .toList();
        HostPort address = now.client();
        for (ServerModel s : gone) {
            if (address.equals(s.client())) {
                return new Former(s.name(), true, "both have the address " + Messages.of(address));
            }
        }
        List<ServerModel> here =
                gone.stream().filter(s -> Objects.equals(s.site(), now.site())).toList();
        long joining = after.servers().stream()
                .filter(s -> Objects.equals(s.site(), now.site())
                        && before.server(s.name()).isEmpty())
                .count();
        if (here.size() != 1 || joining != 1 || now.site() == null) {
            return null;
        }
        String why = "one server of the site " + Messages.of(now.site()) + " goes, and one comes";
        return new Former(here.get(0).name(), false, why);
    }
}
