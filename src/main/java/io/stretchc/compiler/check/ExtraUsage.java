package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Divides {@code extra} into the settings that a server reads, and those that cannot keep any server from starting. */
record ExtraUsage(Setting.Block used, Setting.Block unused) {
    static ExtraUsage allUsed(Setting.Block extra) {
        return new ExtraUsage(extra, Setting.Block.EMPTY);
    }

    /** Divides the settings of a server or of {@code defaults}, which servers may override. */
    static ExtraUsage ofServers(Setting.Block extra, List<ServerModel> servers) {
        if (servers.isEmpty()) {
            return allUsed(extra);
        }
        return divide(
                extra,
                List.of(),
                (names, value) -> servers.stream()
                        .anyMatch(server ->
                                value.equals(valueAt(server.extra(), names)) && isRead(server, names, value)));
    }

    /** The JetStream limits of an account are compiled only if it has JetStream. */
    static ExtraUsage ofAccount(AccountSpec account) {
        boolean lacksJetStream = account.system() || !account.jetstream().enabled();
        return divide(account.extra(), List.of(), (names, value) -> !(lacksJetStream && isInside("jetstream", names)));
    }

    /** A TLS block is compiled only for the kinds of connections that a cluster has. */
    static ExtraUsage ofTls(Setting.Block extra, String kind, ClusterModel cluster) {
        boolean hasPort =
                cluster.all().anyMatch(server -> server.ports().byPurpose().containsKey(kind));
        boolean isUsed = switch (kind) {
            case "cluster" -> cluster.hasRoutePort();
            case "gateway" -> cluster.gateway() != null;
            case "leaf" -> hasPort || cluster.remotes().stream().anyMatch(ClusterModel.LeafRemote::tls);
            case "websocket" -> hasPort;
            default -> true;
        };
        return isUsed ? allUsed(extra) : new ExtraUsage(Setting.Block.EMPTY, extra);
    }

    /** nats-server checks the content of some strings only when it opens their listener. */
    private static boolean isRead(ServerModel server, List<String> names, Setting value) {
        if (isInside("jetstream", names)) {
            return server.votes();
        }
        if (!(value instanceof Setting.Text text)) {
            return true;
        }
        Setting.Block mqtt = server.extra().block("mqtt");
        return switch (String.join(".", names)) {
            case "leafnodes.advertise" -> server.ports().leaf() != null;
            case "mqtt.ack_wait", "mqtt.js_api_timeout" ->
                !text.value().startsWith("-")
                        || server.ports().byPurpose().containsKey("mqtt")
                        || mqtt.get("port") != null
                        || mqtt.get("listen") != null;
            default -> true;
        };
    }

    private static boolean isInside(String block, List<String> names) {
        return names.size() > 1 && names.get(0).equals(block);
    }

    private static @Nullable Setting valueAt(Setting.Block extra, List<String> names) {
        return names.size() == 1
                ? extra.get(names.get(0))
                : valueAt(extra.block(names.get(0)), names.subList(1, names.size()));
    }

    private static ExtraUsage divide(
            Setting.Block block, List<String> parents, BiPredicate<List<String>, Setting> isUsed) {
        var used = new ArrayList<Setting.Entry>();
        var unused = new ArrayList<Setting.Entry>();
        for (Setting.Entry entry : block.entries()) {
            List<String> names =
                    Stream.concat(parents.stream(), Stream.of(entry.name())).toList();
            // Names that differ in case, such as subjects, cannot be looked up one by one.
            if (!entry.value().equals(block.get(entry.name()))) {
                used.add(entry);
            } else if (entry.value() instanceof Setting.Block inner
                    && !inner.entries().isEmpty()) {
                ExtraUsage parts = divide(inner, names, isUsed);
                addUnlessEmpty(entry.name(), parts.used, used);
                addUnlessEmpty(entry.name(), parts.unused, unused);
            } else if (isUsed.test(names, entry.value())) {
                used.add(entry);
            } else {
                unused.add(entry);
            }
        }
        return new ExtraUsage(new Setting.Block(used), new Setting.Block(unused));
    }

    private static void addUnlessEmpty(String name, Setting.Block block, List<Setting.Entry> entries) {
        if (!block.entries().isEmpty()) {
            entries.add(new Setting.Entry(name, block));
        }
    }
}
