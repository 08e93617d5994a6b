package io.stretchc.change.diff;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.Upgrades;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects the warnings that a reviewer must read before a change is applied. */
final class ChangeWarnings {
    private static final Pattern ADDRESS_SETTINGS =
            Pattern.compile("((cluster|leafnodes|gateway|websocket)\\.)?(listen|advertise)|client_advertise");

    private final List<Warning> warnings = new ArrayList<>();

    private ChangeWarnings() {}

    static List<Warning> of(
            ResolvedTopology before,
            ResolvedTopology after,
            List<ServerChange> servers,
            List<TopologyDiff.Accounts> accounts,
            List<StreamChange> streams) {
        var collector = new ChangeWarnings();
        StreamsAtRisk.of(before, after, servers).forEach(s -> collector.warnings.add(s.toWarning()));
        collector.checkClusterSettings(before, after);
        collector.checkMembership(servers);
        collector.warnings.addAll(routeWarnings(servers));
        Warning.ofNewSecretFiles(before.backbone(), after.backbone()).ifPresent(collector.warnings::add);
        if (!before.backbone().routes().equals(after.backbone().routes())) {
            RouteAuthorization.describeRouteChange(after.backbone())
                    .ifPresent(t -> collector.warnings.add(new Warning(Warning.Kind.FILES, t)));
        }
        collector.checkAddresses(servers);
        collector.checkLimits(servers, accounts);
        collector.checkStreams(streams, after.backbone().version());
        return collector.warnings;
    }

    /** Returns the warnings for a change of an observed cluster. */
    static List<Warning> of(
            ClusterSnapshot snapshot, ResolvedTopology after, List<ServerChange> servers, List<StreamChange> streams) {
        var collector = new ChangeWarnings();
        StreamsAtRisk.of(snapshot, after, servers).forEach(s -> collector.warnings.add(s.toWarning()));
        if (!snapshot.cluster().isEmpty()) { // a standalone server reports no cluster name
            collector.checkClusterName(snapshot.cluster(), after.backbone().name());
        }
        collector.checkMembership(servers);
        collector.checkStreams(streams, snapshot.oldestVersion().orElse(null));
        return collector.warnings;
    }

    private void checkStreams(List<StreamChange> streams, @Nullable ServerVersion declared) {
        ServerVersion version = declared == null ? KnownVersions.newest() : declared;
        var streamsByImmutableSetting = new TreeMap<String, List<String>>();
        streams.forEach(s -> s.settings().stream()
                .filter(c -> !StreamUpdateRules.accepts(c, version))
                .forEach(c -> streamsByImmutableSetting
                        .computeIfAbsent(c.name(), k -> new ArrayList<>())
                        .add(s.account() + "/" + s.name())));
        streamsByImmutableSetting.forEach((setting, names) -> add(Warning.Kind.LIMITS, """
                nats-server %s does not change `%s` of a stream, so `stretchc plan` refuses the change of %s. Declare the value
                that [it has|they have]. Or create a stream with another name, copy the messages into it (`sources`), and then
                delete the old one.""", version, setting, names));
        List<String> truncated = streams.stream()
                .filter(s -> s.settings().stream()
                        .anyMatch(c -> StreamUpdateRules.mayDeleteMessages(c, Long.MAX_VALUE, Long.MAX_VALUE)))
                .map(s -> s.account() + "/" + s.name())
                .toList();
        if (!truncated.isEmpty()) {
            add(Warning.Kind.LIMITS, """
                    nats-server deletes the messages that are beyond the new limits of %s, as soon as the change is
                    applied. `stretchc backup` keeps them.""", Messages.quoteAll(truncated));
        }
    }

    private void checkClusterName(String name, String newName) {
        if (!name.equals(newName)) {
            add(Warning.Kind.CLUSTER_NAME, """
                    The name of the cluster changes from `%s` to `%s`. Servers accept that and then no longer find their
                    streams. Keep the name; for another one, build a new cluster beside this one and move the streams
                    there.""", name, newName);
        }
    }

    private void checkClusterSettings(ResolvedTopology before, ResolvedTopology after) {
        checkClusterName(before.backbone().name(), after.backbone().name());
        String domain = Objects.requireNonNullElse(before.backbone().domain(), "");
        String newDomain = Objects.requireNonNullElse(after.backbone().domain(), "");
        if (!domain.equals(newDomain)) {
            add(Warning.Kind.DOMAIN, """
                    The JetStream domain changes from %s to %s. Mirrors, sources and clients that name the old
                    domain no longer reach the streams. Change them in the same hour.""", quoteOrNone(domain), quoteOrNone(newDomain));
        }
        String tag = before.backbone().uniqueTag().prefix();
        String newTag = after.backbone().uniqueTag().prefix();
        if (!tag.equals(newTag)) {
            add(Warning.Kind.UNIQUE_TAG, """
                    The unique tag changes from %s to %s. When a stream is placed, only the value of the meta leader
                    counts. Create and move no stream until all servers were restarted, and restart the meta leader
                    last.""", quoteOrNone(tag), quoteOrNone(newTag));
        }
        ServerVersion version = before.backbone().version();
        ServerVersion newVersion = after.backbone().version();
        if (version != null && newVersion != null && !version.equals(newVersion)) {
            String advice = Upgrades.isUpgrade(version, newVersion)
                    ? describeUpgrade(version, newVersion)
                    : Messages.joinLines("""
                    Servers of an older release do not serve streams and consumers with settings that only the newer one
                    has, so restart one first, and look at its streams.""");
            add(Warning.Kind.RELEASE, """
                    The release changes from %s to %s. %s Create, scale and move no stream until all servers run %s.
                    """, version, newVersion, advice, newVersion);
        }
    }

    private static String describeUpgrade(ServerVersion from, ServerVersion to) {
        List<ServerVersion> path = Upgrades.path(from, to);
        String first = "`stretchc plan --release " + to + "` restarts one server at a time, the meta leader last.";
        if (path.size() == 1) {
            return first;
        }
        String harm = Upgrades.describeIncompatibility(from, to).orElseThrow();
        return Messages.format("""
                %s All servers run %s in between: %s and %s must not run side by side, since %s.
                """, first, path.get(0), from, to, harm);
    }

    private static String quoteOrNone(String value) {
        return value.isEmpty() ? "none" : Messages.quote(value);
    }

    private void checkMembership(List<ServerChange> servers) {
        long renamed = count(servers, Effect.RENAMED);
        long joining = count(servers, Effect.NEW) + renamed;
        long leaving = count(servers, Effect.GONE) + renamed;
        if (renamed > 0
                && servers.stream()
                        .filter(s -> s.effect() == Effect.RENAMED)
                        .allMatch(ServerChange::isNextGeneration)) {
            add(Warning.Kind.MEMBERSHIP, """
                    These are the names that a plan gives to the servers of a site that comes back. If it has done so,
                    they run already, and nothing else changes.""");
        } else if (renamed > 0) {
            boolean shared =
                    servers.stream().anyMatch(s -> s.sharesAddressWith().isPresent());
            String ports = shared ? " Both run for a while, so the new one needs ports or a host of its own." : "";
            add(Warning.Kind.MEMBERSHIP, """
                    %s renamed. For the cluster that is a new server, and the old one leaves:
                    `stretchc plan` starts the new one, moves the streams to it, and then removes the old one.%s
                    """, renamed == 1 ? "A server is" : renamed + " servers are", ports);
        } else if (joining + leaving > 1) {
            add(Warning.Kind.MEMBERSHIP, """
                    %s servers join and %s leave. `stretchc plan` changes one at a time, and waits until all members are
                    current.""", joining, leaving);
        }
        List<ServerChange> rerouted = servers.stream()
                .filter(s -> s.effect() == Effect.RELOAD && s.changesSetting("cluster.routes"))
                .toList();
        if (leaving > 0 && !rerouted.stream().allMatch(ServerChange::changesOnlyRoutes)) {
            add(Warning.Kind.MEMBERSHIP, """
                    Servers read a new list of routes together with other settings, while servers that the list no
                    longer has still run. Their routes are closed, and streams can pause for some seconds. To avoid
                    that, make two changes, and apply each: first the settings, then the servers.""");
        } else if (leaving > 0 && !rerouted.isEmpty()) {
            add(Warning.Kind.MEMBERSHIP, """
                    A server that reads its new list of routes closes its routes to servers that are no longer in it,
                    even if they run. `stretchc plan` reloads the list when they have left. If you change the servers by
                    hand, do the same.""");
        }
    }

    private static long count(List<ServerChange> servers, Effect effect) {
        return servers.stream().filter(s -> s.effect() == effect).count();
    }

    /**
     * Warns of changes to what both ends of a route must share. A server with new route credentials had no routes after
     * its reload (2.12.15, 2.15.3; 2.10.27 kept them). One that restarted with a new CA and certificate, or with TLS,
     * had none on any of these versions. With the steps that the warnings name, all routes stayed.
     */
    static List<Warning> routeWarnings(List<ServerChange> servers) {
        var changed = new TreeSet<String>();
        servers.forEach(s -> s.settings().forEach(j -> changed.add(j.change().kind())));
        var warnings = new ArrayList<Warning>();
        if (changed.stream().anyMatch(k -> k.matches("cluster\\.authorization\\.(user|password|token)"))) {
            warnings.add(Warning.of(Warning.Kind.ROUTES, """
                    The login of the routes changes. The first server with the new login would be cut off from the
                    others. Make two changes of it, and apply each: first remove `authorization`, then declare the new
                    login."""));
        }
        if (changed.containsAll(List.of("cluster.tls.ca_file", "cluster.tls.cert_file"))) {
            warnings.add(Warning.of(Warning.Kind.ROUTES, """
                    The CA and the certificates of the routes change at once. Servers with the old ones and servers with
                    the new ones would refuse each other's connections. Make three changes of it, and apply each: first
                    a `ca_file` that contains both CAs, then the new certificates, then a `ca_file` with the new CA
                    only."""));
        }
        if (changed.contains("cluster.tls") && count(servers, Effect.RESTART) > 0) {
            warnings.add(Warning.of(Warning.Kind.ROUTES, """
                    The routes change between TLS and plain connections, and servers restart for other settings. A
                    server that restarts meanwhile would be cut off from the others. Change `tls` alone first, and apply
                    that: servers take it by a reload, and keep their routes."""));
        }
        return warnings;
    }

    private void checkAddresses(List<ServerChange> servers) {
        List<ServerName> readdressed = servers.stream()
                .filter(s -> s.settings().stream()
                        .anyMatch(
                                j -> ADDRESS_SETTINGS.matcher(j.change().kind()).matches()))
                .map(ServerChange::name)
                .toList();
        if (!readdressed.isEmpty()) {
            add(Warning.Kind.ADDRESSES, """
                    Addresses change on %s. Give clients, contexts, leaf nodes and gateways the new ones before the old
                    ones close.""", readdressed);
        }
    }

    private void checkLimits(List<ServerChange> servers, List<TopologyDiff.Accounts> accounts) {
        Map<SettingChange, List<ServerName>> lowered = new LinkedHashMap<>();
        for (ServerChange server : servers) {
            server.settings().stream()
                    .map(ClassifiedChange::change)
                    .filter(ChangeWarnings::isLoweredLimit)
                    .forEach(c ->
                            lowered.computeIfAbsent(c, k -> new ArrayList<>()).add(server.name()));
        }
        lowered.forEach((c, names) -> warnOfLoweredLimit(c, " on " + Messages.quoteAll(names)));
        accounts.forEach(a -> a.settings().stream()
                .map(ClassifiedChange::change)
                .filter(ChangeWarnings::isLoweredLimit)
                .forEach(c -> warnOfLoweredLimit(c, " in " + Messages.quote(a.cluster()))));
    }

    private static boolean isLoweredLimit(SettingChange change) {
        return change.how() == SettingChange.How.LOWERED && change.name().contains("max_");
    }

    private void warnOfLoweredLimit(SettingChange change, String where) {
        String before = change.formatValue(change.before());
        String after = change.formatValue(change.after());
        add(Warning.Kind.LIMITS, """
                The limit `%s` shrinks from %s to %s%s. Check first that less is in use.
                """, change.name(), before, after, where);
    }

    @FormatMethod
    private void add(Warning.Kind kind, @FormatString String text, Object... values) {
        warnings.add(Warning.of(kind, text, values));
    }
}
