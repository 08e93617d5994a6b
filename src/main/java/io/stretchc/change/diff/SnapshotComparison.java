package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.compile.FingerprintWriter;
import io.stretchc.compiler.compile.PeerUrls;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.importer.PodDigests;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.ConfigurationChange;
import io.stretchc.release.ReloadTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the servers in a snapshot with a topology. A snapshot has the settings that each server reported, the
 * {@link Fingerprints} of its files, and from 2.11 on a digest. If only the digest differs, the changed setting is unknown,
 * and the server must restart. Where the digest cannot tell, the fingerprints do; a server without them must reload.
 */
final class SnapshotComparison {
    /** The name of the change that stands for a different digest. */
    static final String DIGEST = ConfigurationChange.UNNAMED;

    private final TopologyComparison comparison;
    private final ClusterSnapshot snapshot;
    private final ResolvedTopology after;
    private final @Nullable ServerVersion declaredVersion;
    private final List<ServerName> partiallyCompared = new ArrayList<>();
    private final Set<ServerName> identified = new TreeSet<>();
    private final List<Warning> variableWarnings = new ArrayList<>();
    private @Nullable Map<ServerName, String> podDigests;

    /** What a server reads when it loads its compiled configuration. */
    private record Source(String text, String accounts, UnaryOperator<@Nullable String> environment) {
        @Nullable
        String digest() {
            return ConfigDigest.of(text, accounts, environment).orElse(null);
        }

        Source withText(String otherText) {
            return new Source(otherText, accounts, environment);
        }
    }

    /**
     * Creates a comparison.
     *
     * @param declaredVersion the version in the topology file, which a lab need not run; null to ignore versions
     */
    SnapshotComparison(
            TopologyComparison comparison,
            ClusterSnapshot snapshot,
            ResolvedTopology after,
            @Nullable ServerVersion declaredVersion) {
        this.comparison = comparison;
        this.snapshot = snapshot;
        this.after = after;
        this.declaredVersion = declaredVersion;
    }

    /** Returns the changes of the backbone's servers, followed by the servers that run but are not declared. */
    List<ServerChange> servers() {
        ClusterModel cluster = after.backbone();
        String accounts = comparison.compiler().accounts(cluster).text();
        var readers = new CompiledReaders(cluster, accounts, comparison.environment());
        var changes = new ArrayList<ServerChange>();
        Map<ServerName, String> texts = comparison.compiler().texts(cluster);
        for (ServerModel server : cluster.servers()) {
            ServerState state = snapshot.server(server.name()).orElse(null);
            if (state == null) {
                changes.add(ServerChange.membershipChange(server.name(), cluster.name(), Effect.NEW));
                continue;
            }
            String text = Objects.requireNonNull(texts.get(server.name()));
            TargetConfiguration compiled = TargetConfiguration.parse(readers.readerOf(server), cluster, server, text);
            Fingerprints loaded = state.live().loadedFiles();
            var source = new Source(loaded.restrict(text), loaded.restrict(accounts), readers.environmentOf(server));
            var settings = new ArrayList<ClassifiedChange>();
            // A driver derives the URLs of routes and gateways. An operator's own may differ, so they only confirm.
            var derived = new Source(
                    source.text(), source.accounts(), PeerUrls.addTo(comparison.environment(), cluster, server));
            boolean hasDerivedUrls = !PeerUrls.of(cluster, server).isEmpty();
            if (!isConfirmedByDigest(state, source) && !(hasDerivedUrls && isConfirmedByDigest(state, derived))) {
                settings.addAll(compareSettings(state, compiled, source, Fingerprints.inTexts(text, accounts)));
            }
            findVersionChange(state).ifPresent(settings::add);
            changes.add(ServerChange.ofSettings(server.name(), cluster.name(), settings, List.of()));
        }
        variableWarnings.addAll(readers.variableWarnings());
        return withUndeclaredMembers(changes);
    }

    /**
     * Adds to the changes between two topologies what only the snapshot shows: other versions, tags that a server got
     * since, as in a drain, and undeclared servers.
     */
    List<ServerChange> addObservedDifferences(List<ServerChange> changes) {
        return withUndeclaredMembers(changes.stream()
                .map(this::withTagDifference)
                .map(c -> snapshot.server(c.name())
                        .flatMap(this::findVersionChange)
                        .map(c::withSetting)
                        .orElse(c))
                .toList());
    }

    private ServerChange withTagDifference(ServerChange change) {
        ServerModel server = after.backbone().server(change.name()).orElse(null);
        ServerState state = snapshot.server(change.name()).orElse(null);
        if (server == null
                || state == null
                || Tag.areEquivalent(server.tags(), state.tags())
                || change.changesSetting("server_tags")) {
            return change;
        }
        String runningTags = String.join(", ", state.tags());
        SettingChange tags = SettingChange.changed("server_tags", runningTags, String.join(", ", server.tags()));
        return change.withSetting(ClassifiedChange.classify(tags, comparison.reloads(), state.version()));
    }

    private Optional<ClassifiedChange> findVersionChange(ServerState state) {
        return ClassifiedChange.ofVersions(state.version(), declaredVersion);
    }

    private List<ServerChange> withUndeclaredMembers(List<ServerChange> changes) {
        var all = new ArrayList<>(changes);
        snapshot.ownClusterServers().stream()
                .map(ServerState::name)
                .filter(n -> changes.stream()
                        .noneMatch(c -> c.name().equals(n)
                                || (c.former() != null && n.equals(c.former().name()))))
                .forEach(n -> all.add(
                        ServerChange.membershipChange(n, after.backbone().name(), Effect.GONE)));
        return all;
    }

    /** Returns whether a server reports a digest that the compiled configuration has in some deployment. */
    private boolean isConfirmedByDigest(ServerState state, Source source) {
        String runningDigest = state.live().configDigest();
        return runningDigest != null
                && (LiveMatch.matchesWithClaimLimit(
                                after, state, source.text(), source.accounts(), source.environment())
                        || runningDigest.equals(source.digest())
                        || isDigestOfChart(state.name(), runningDigest));
    }

    /** Returns the changes of the reported settings or, if there are none, what else explains a different digest. */
    private List<ClassifiedChange> compareSettings(
            ServerState state, TargetConfiguration compiled, Source source, Fingerprints fingerprints) {
        ServerConf reported = reportedConfiguration(state, compiled.settings());
        ReloadClassifier classifier = compiled.classifierFor(reported, state.version(), comparison.reloads());
        var changes = new ArrayList<>(compiled.changesFrom(reported, RouteLists.Match.SUBSET));
        for (SettingChange dropped : GatewayLists.findDropped(state, compiled, snapshot)) {
            if (changes.stream().noneMatch(known -> known.name().equals(dropped.name()))) {
                changes.add(dropped);
            }
        }
        var settings = new ArrayList<>(classifier.classifyAll(changes));
        String runningDigest = state.live().configDigest();
        String digest = source.digest();
        List<String> routes = missingRoutes(reported, compiled.settings());
        if (runningDigest == null || digest == null || !settings.isEmpty()) {
            addUnreported(
                    state,
                    compiled,
                    fingerprints,
                    settings,
                    () -> lacksOnlyWhatReloads(state, reported, compiled, source));
        } else if (runningDigest.equals(
                source.withText(withoutRoutes(routes, source.text())).digest())) {
            SettingChange change = SettingChange.changed("cluster.routes", "", String.join(", ", routes));
            settings.add(ClassifiedChange.classify(change, comparison.reloads(), state.version()));
        } else {
            settings.add(new ClassifiedChange(
                    SettingChange.changed(DIGEST, runningDigest, digest),
                    new ReloadTable.Verdict(
                            /* isReloadable= */ false, "only the digest differs, so the setting is unknown")));
            EncryptionChanges.unverified(compiled.settings()).ifPresent(settings::add);
        }
        return settings;
    }

    /** Adds to the changes of the reported settings what the fingerprints show about the others. */
    private void addUnreported(
            ServerState state,
            TargetConfiguration compiled,
            Fingerprints fingerprints,
            List<ClassifiedChange> settings,
            BooleanSupplier lacksOnlyAccounts) {
        Fingerprints loaded = state.live().loadedFiles();
        if (loaded.identify(fingerprints) && state.live().settings() != null) {
            identified.add(state.name());
            return;
        }
        partiallyCompared.add(state.name());
        settings.addAll(UnreportedChanges.of(state, fingerprints, compiled.settings(), lacksOnlyAccounts));
        if (loaded.partsDifferingFrom(fingerprints).contains(Fingerprints.Part.SERVER)) {
            EncryptionChanges.unverified(compiled.settings()).ifPresent(settings::add);
        }
        if (settings.isEmpty()
                && state.live().lacksFingerprints(fingerprints)
                && !after.source().acceptsOtherConfigurations()) {
            settings.add(UnreportedChanges.UNIDENTIFIED);
        }
    }

    private static boolean lacksOnlyWhatReloads(
            ServerState state, ServerConf reported, TargetConfiguration compiled, Source source) {
        var missing = new TreeSet<>(compiled.settings().block("accounts").keySet());
        missing.removeAll(reported.settings().block("accounts").keySet());
        return state.live()
                .loadedFiles()
                .tags()
                .contains(FingerprintWriter.startupTagWithout(source.accounts(), missing));
    }

    /** Rendering the chart takes seconds with thousands of accounts, so it waits until a digest needs explaining. */
    private boolean isDigestOfChart(ServerName server, String runningDigest) {
        if (after.source().lifecycle().kind() == Lifecycle.Kind.SSH) {
            return false;
        }
        if (podDigests == null) {
            ClusterModel cluster = after.backbone();
            List<ServerModel> standIns = cluster.servers().stream()
                    .filter(other -> other.role() == Role.STAND_IN)
                    .toList();
            podDigests = PodDigests.of(
                    cluster.without(standIns),
                    comparison.compiler(),
                    comparison.environment(),
                    snapshot::loadedFilesOf);
        }
        return runningDigest.equals(podDigests.get(server));
    }

    /** Returns the compiled routes that a server does not report yet; it may have learned them from other servers. */
    private static List<String> missingRoutes(ServerConf reported, ConfBlock compiled) {
        var routes = new ArrayList<>(ServerConf.routesIn(compiled));
        routes.removeAll(Set.copyOf(reported.routes()));
        return routes;
    }

    /** Removes routes from the text of a compiled configuration, in which each has a line of its own. */
    private static String withoutRoutes(List<String> routes, String text) {
        return text.lines()
                .filter(line ->
                        routes.stream().noneMatch(r -> line.endsWith("/" + r + '"') || line.endsWith("@" + r + '"')))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the settings that a server reported. Without a report, only its tags and its domain are known. */
    private static ServerConf reportedConfiguration(ServerState state, ConfBlock compiled) {
        String settings = state.live().settings();
        if (settings != null) {
            return ServerConf.fromReport(StreamRequest.settings(settings));
        }
        ConfBlock known = compiled.with("server_tags", state.tags());
        if (compiled.get("jetstream") instanceof ConfBlock block) {
            ConfBlock jetstream = block.with("domain", String.valueOf(state.domain()));
            if (state.domain() == null) {
                jetstream.remove("domain");
            }
            known = known.with("jetstream", jetstream);
        }
        return ServerConf.fromReport(known);
    }

    /** Returns whether only the reported settings of a server were compared. Call it after {@link #servers}. */
    boolean isPartial(ServerName server) {
        return partiallyCompared.contains(server);
    }

    /** Returns whether fingerprints took the place of a server's digest. Call it after {@link #servers}. */
    boolean isIdentified(ServerName server) {
        return identified.contains(server);
    }

    /** Returns the warnings about what could not be compared. Call it after {@link #servers}. */
    List<Warning> warnings() {
        var warnings = new ArrayList<>(variableWarnings);
        var partial = new ArrayList<>(partiallyCompared);
        if (after.source().acceptsOtherConfigurations()) {
            partial.addAll(identified); // Without that entry, a command fails unless their hosts show the rest.
        }
        if (!partial.isEmpty()) {
            warnings.add(new IncompleteComparison.PartlyCompared(List.copyOf(partial)));
        }
        return warnings;
    }
}
