package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.ServerChange.Judged;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.importer.PodDigests;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import io.stretchc.release.ReloadTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares a snapshot with a topology. Of a configuration a snapshot has the digest and the settings that the server
 * reported; if only the digest differs, it is not known which setting does, and the server is to be restarted.
 */
final class SnapshotComparison {
    /** The name of the change that stands for a different digest. */
    static final String DIGEST = "configuration";

    private final TopologyComparison tools;
    private final ClusterSnapshot seen;
    private final ResolvedTopology after;
    private final @Nullable ServerVersion declared;
    private final List<ServerName> partly = new ArrayList<>();
    private final List<Warning> unread = new ArrayList<>();

    /** Compares with a topology whose file declares this release; {@code after} may have the one that a lab runs. */
    SnapshotComparison(
            TopologyComparison tools, ClusterSnapshot seen, ResolvedTopology after, @Nullable ServerVersion declared) {
        this.tools = tools;
        this.seen = seen;
        this.after = after;
        this.declared = declared;
    }

    /** The servers of the backbone, then those that are gone. */
    List<ServerChange> servers() {
        ClusterModel cluster = after.backbone();
        String accounts = tools.compiler().accounts(cluster).text();
        ConfReader reader = ConfReader.compiled(accounts, tools.environment());
        Map<ServerName, String> pods = PodDigests.of(cluster, tools.compiler(), tools.environment());
        var changes = new ArrayList<ServerChange>();
        Map<ServerName, String> texts = tools.compiler().texts(cluster);
        for (ServerModel s : cluster.servers()) {
            ServerState state = seen.server(s.name()).orElse(null);
            if (state == null) {
                changes.add(ServerChange.whole(s.name(), cluster.name(), Effect.NEW));
                continue;
            }
            String text = Objects.requireNonNull(texts.get(s.name()));
            ConfBlock compiled = ConfComparison.compiled(reader, cluster, s, text);
            String running = state.now().configDigest();
            List<Judged> settings = running != null && running.equals(pods.get(s.name()))
                    ? release(state).stream().toList()
                    : settings(s, state, compiled, text, accounts);
            changes.add(ServerChange.common(s.name(), cluster.name(), settings, List.of()));
        }
        unread.addAll(ConfComparison.unread(reader));
        return withFormer(changes);
    }

    /**
     * The changes between the topology that the servers run and the new one, with what is seen besides: other releases, tags
     * that a server got since, as by an evacuation, and members that the topology does not have.
     */
    List<ServerChange> with(List<ServerChange> changes) {
        return withFormer(changes.stream()
                .map(this::withTags)
                .map(c -> seen.server(c.name())
                        .flatMap(this::release)
                        .map(c::with)
                        .orElse(c))
                .toList());
    }

    private ServerChange withTags(ServerChange change) {
        ServerModel server = after.backbone().server(change.name()).orElse(null);
        ServerState state = seen.server(change.name()).orElse(null);
        if (server == null || state == null || Tag.same(server.tags(), state.tags()) || change.changes("server_tags")) {
            return change;
        }
        String now = String.join(", ", state.tags());
        SettingChange tags = SettingChange.changed("server_tags", now, String.join(", ", server.tags()));
        return change.with(Judged.of(tags, tools.reloads(), state.version()));
    }

    /** The release of a server, if it is not the declared one. */
    private Optional<Judged> release(ServerState state) {
        return declared == null || declared.equals(state.version())
                ? Optional.empty()
                : Optional.of(Judged.release(state.version(), declared));
    }

    /** Adds the members that the topology does not have. */
    private List<ServerChange> withFormer(List<ServerChange> changes) {
        var all = new ArrayList<>(changes);
        seen.members().stream()
                .map(ServerState::name)
                .filter(n -> changes.stream()
                        .noneMatch(c -> c.name().equals(n)
                                || (c.former() != null && n.equals(c.former().name()))))
                .forEach(n -> all.add(ServerChange.whole(n, after.backbone().name(), Effect.GONE)));
        return all;
    }

    private List<Judged> settings(
            ServerModel server, ServerState state, ConfBlock compiled, String text, String accounts) {
        var settings = new ArrayList<Judged>();
        String running = state.now().configDigest();
        String digest = digest(text, accounts);
        if (running == null || !running.equals(digest)) {
            ServerConf reported = reported(state, compiled);
            settings.addAll(
                    Judged.all(ConfComparison.changes(server, reported, compiled), tools.reloads(), state.version()));
            List<String> routes = added(reported, compiled);
            if (running == null || digest == null || !settings.isEmpty()) {
                partly.add(server.name());
            } else if (running.equals(digest(without(routes, text), accounts))) {
                SettingChange change = SettingChange.changed("cluster.routes", "", String.join(", ", routes));
                settings.add(Judged.of(change, tools.reloads(), state.version()));
            } else {
                settings.add(new Judged(
                        SettingChange.changed(DIGEST, running, digest),
                        new ReloadTable.Verdict(false, "the snapshot does not say which setting differs")));
                EncryptionChanges.unverified(compiled).ifPresent(settings::add);
            }
        }
        release(state).ifPresent(settings::add);
        return settings;
    }

    private @Nullable String digest(String text, String accounts) {
        return ConfigDigest.of(text, accounts, tools.environment()).orElse(null);
    }

    /** The addresses of the routes that a server does not have yet, which it may learn from the others. */
    private static List<String> added(ServerConf reported, ConfBlock compiled) {
        var routes = new ArrayList<>(ServerConf.reported(compiled).routes());
        routes.removeAll(reported.routes());
        return routes;
    }

    /** A compiled configuration, in which each route has a line of its own, without these. */
    private static String without(List<String> routes, String text) {
        return text.lines()
                .filter(line ->
                        routes.stream().noneMatch(r -> line.endsWith("/" + r + '"') || line.endsWith("@" + r + '"')))
                .collect(Collectors.joining("\n"));
    }

    /** The settings that the server reported. Without a report only its tags and its domain are known. */
    private static ServerConf reported(ServerState state, ConfBlock compiled) {
        String settings = state.now().settings();
        if (settings != null) {
            return ServerConf.reported(StreamRequest.settings(settings));
        }
        ConfBlock known = compiled.with("server_tags", state.tags());
        if (compiled.get("jetstream") instanceof ConfBlock block) {
            ConfBlock jetstream = block.with("domain", String.valueOf(state.domain()));
            if (state.domain() == null) {
                jetstream.remove("domain");
            }
            known = known.with("jetstream", jetstream);
        }
        return ServerConf.reported(known);
    }

    /** Returns whether only the reported settings of a server were compared; to be asked after {@link #servers}. */
    boolean isPartial(ServerName server) {
        return partly.contains(server);
    }

    /** What the snapshot cannot tell; to be asked after {@link #servers}. */
    List<Warning> warnings() {
        var warnings = new ArrayList<>(unread);
        if (!partly.isEmpty()) {
            warnings.add(Warning.of(Warning.Kind.UNSEEN, """
                    The snapshot has only some of the settings of %s. Other settings may differ too, and changing them
                    may need a restart. `stretchc verify --config FILE` compares all settings.""", partly));
        }
        return warnings;
    }
}
