package io.stretchc.change.diff;

import io.stretchc.change.diff.StreamChange.Kind;
import io.stretchc.change.diff.StreamChange.Move;
import io.stretchc.change.diff.StreamChange.Replicas;
import io.stretchc.change.survival.RaftGroup;
import io.stretchc.change.survival.RaftGroups;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.SiteLink;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.recovery.plan.ConsumerDifference;
import io.stretchc.recovery.stages.replace.FormerName;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.KnownVersions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the settings and the possible servers of streams before and after a change. */
final class StreamComparison {
    private final @Nullable ResolvedTopology before;
    private final ResolvedTopology after;
    private final @Nullable ClusterSnapshot snapshot;

    private final Set<ServerName> removedServers = new HashSet<>();

    /**
     * Creates a comparison. At least one of the previous topology and the snapshot must be given.
     *
     * @param before the topology before the change; null if only the observed cluster is known
     * @param snapshot the cluster before the change; null if it was not observed
     */
    StreamComparison(@Nullable ResolvedTopology before, ResolvedTopology after, @Nullable ClusterSnapshot snapshot) {
        this.before = before;
        this.after = after;
        this.snapshot = snapshot;
        if (before != null) {
            before.backbone().voters().forEach(v -> removedServers.add(v.name()));
        }
        after.backbone().voters().forEach(v -> removedServers.remove(v.name()));
    }

    /**
     * Returns the declared streams that change, in the order of the topology; then those that are deleted or no longer declared;
     * then the undeclared ones that must leave a server.
     */
    List<StreamChange> streams() {
        Map<StreamId, StreamSpec> old = before == null ? Map.of() : streamsById(before);
        Map<StreamId, StreamSpec> newSpecs = streamsById(after);
        Map<StreamId, RaftGroup> oldGroups = before == null ? Map.of() : groupsById(before, before::findClusterFor);
        var states = new LinkedHashMap<StreamId, StreamState>();
        if (snapshot != null) {
            snapshot.streams().forEach(s -> states.put(StreamId.of(s), s));
        }
        Function<StreamSpec, Optional<String>> currentCluster =
                stream -> findCluster(old.get(StreamId.of(stream)), states.get(StreamId.of(stream)));
        Map<StreamId, RaftGroup> newGroups =
                groupsById(after, stream -> findTargetCluster(stream, currentCluster.apply(stream)));
        var changes = new ArrayList<StreamChange>();
        ServerVersion version = Objects.requireNonNullElse(after.backbone().version(), KnownVersions.newest());
        Predicate<StreamId> exists = id -> old.containsKey(id) || states.containsKey(id);
        var renamed = new HashSet<StreamId>();
        newSpecs.forEach((id, stream) -> {
            StreamId earlier = FormerName.of(stream)
                    .filter(former -> exists.test(former) && !exists.test(id))
                    .orElse(id);
            if (!earlier.equals(id)) {
                renamed.add(earlier);
            }
            StreamSpec oldSpec = old.get(earlier);
            StreamState state = states.get(earlier);
            RaftGroup to = Objects.requireNonNull(newGroups.get(id));
            if (oldSpec != null) {
                changes.add(
                        changeOfDeclaration(oldSpec, stream, Objects.requireNonNull(oldGroups.get(earlier)), to, state)
                                .asReplacementIfNeeded(earlier, id, version));
            } else if (state != null && (before == null || renamed.contains(earlier))) {
                changes.add(changeFromObserved(state, stream, to).asReplacementIfNeeded(earlier, id, version));
            } else {
                changes.add(addedOrRemoved(id, Kind.NEW, new Replicas(0, stream.replicas()), define(stream, to))
                        .withConsumers(ConsumerDifference.ofNewStream(stream)));
            }
        });
        Set<StreamId> absent = absentStreams(after);
        absent.removeAll(renamed);
        absent.forEach(id -> findDeletion(id, old.get(id), states.get(id)).ifPresent(changes::add));
        old.forEach((id, stream) -> {
            if (!newSpecs.containsKey(id) && !absent.contains(id) && !renamed.contains(id)) {
                changes.add(addedOrRemoved(id, Kind.GONE, new Replicas(stream.replicas(), 0), null));
            }
        });
        changes.removeIf(c -> !c.hasDifference());
        states.keySet()
                .removeIf(id ->
                        old.containsKey(id) || newSpecs.containsKey(id) || absent.contains(id) || renamed.contains(id));
        changesOfUndeclared(states.values()).forEach(changes::add);
        return changes;
    }

    /** Returns the cluster in which a stream is observed, or else in which its former declaration has it. */
    private Optional<String> findCluster(@Nullable StreamSpec oldSpec, @Nullable StreamState state) {
        Optional<String> observed = snapshot == null || state == null ? Optional.empty() : snapshot.clusterOf(state);
        return observed.or(() ->
                before == null || oldSpec == null ? Optional.empty() : Optional.of(before.findClusterFor(oldSpec)));
    }

    /** A stream whose placement names no cluster stays in its cluster, as long as that can hold it. */
    private String findTargetCluster(StreamSpec stream, Optional<String> current) {
        return current.filter(
                        cluster -> after.source().placementCluster(stream).isEmpty() && after.canHold(cluster, stream))
                .orElseGet(() -> after.findClusterFor(stream));
    }

    /** Where clusters are named, another cluster is a move, whether the stream or its placement names it. */
    private List<SettingChange> withClusterChange(
            List<SettingChange> settings,
            @Nullable StreamSpec oldSpec,
            StreamSpec stream,
            @Nullable StreamState state) {
        if (!after.source().namesClusters()) {
            return settings;
        }
        Optional<String> current = findCluster(oldSpec, state);
        String target = findTargetCluster(stream, current);
        return Stream.concat(
                        current
                                .filter(cluster -> !cluster.equals(target))
                                .map(cluster -> SettingChange.changed("placement.cluster", cluster, target))
                                .stream(),
                        settings.stream().filter(change -> !change.name().equals(StreamRequest.PLACEMENT_CLUSTER)))
                .toList();
    }

    /** Compares an observed stream with its declaration. Without a declared placement, it keeps its own. */
    private StreamChange changeFromObserved(StreamState state, StreamSpec stream, RaftGroup to) {
        List<String> runningTags = state.config().placementTags();
        List<String> declaredTags = after.source().placementTags(stream);
        List<SettingChange> settings = settingChanges(
                StreamEdit.changes(state.config().json(), stream, List.of()),
                runningTags,
                declaredTags.isEmpty() ? runningTags : declaredTags);
        return observedChange(
                        state, stream.replicas(), null, to.servers(), withClusterChange(settings, null, stream, state))
                .withConsumers(ConsumerDifference.findAll(state, stream, List.of()));
    }

    /** Compares two declarations of a stream. What was observed of it counts, as it does in a plan. */
    private StreamChange changeOfDeclaration(
            StreamSpec oldSpec, StreamSpec stream, RaftGroup from, RaftGroup to, @Nullable StreamState state) {
        ResolvedTopology old = Objects.requireNonNull(before);
        List<StreamSettingChange> edits = state == null || !state.config().isKnown()
                ? StreamEdit.between(oldSpec, stream)
                : StreamEdit.changes(state.config().json(), stream, StreamEdit.droppedSettings(oldSpec, stream));
        var settings = new ArrayList<>(withClusterChange(
                settingChanges(
                        edits,
                        old.source().placementTags(oldSpec),
                        after.source().placementTags(stream)),
                oldSpec,
                stream,
                state));
        String site = preferredSite(old, oldSpec);
        String newSite = preferredSite(after, stream);
        if (!site.equals(newSite)) {
            settings.add(SettingChange.ofValue("preferred_site", site, newSite));
        }
        if (state == null || state.members().isEmpty()) {
            return declaredChange(oldSpec, stream, from, to, settings)
                    .withConsumers(ConsumerDifference.between(oldSpec, stream));
        }
        boolean changesCluster = findCluster(oldSpec, state)
                .filter(cluster -> after.backbone().isSuperCluster()
                        && !cluster.equals(findTargetCluster(stream, Optional.of(cluster))))
                .isPresent();
        Set<ServerName> held = changesCluster ? null : withRemovedServers(from.servers());
        return observedChange(state, stream.replicas(), held, to.servers(), settings)
                .withConsumers(
                        ConsumerDifference.findAll(state, stream, ConsumerEdit.droppedSettings(oldSpec, stream)));
    }

    /** Without a snapshot, a stream that is newly declared absent may exist, whether it was declared before or not. */
    private Optional<StreamChange> findDeletion(
            StreamId id, @Nullable StreamSpec oldSpec, @Nullable StreamState state) {
        boolean mayExist = snapshot == null
                ? !absentStreams(Objects.requireNonNull(before)).contains(id)
                : state != null;
        int declaredReplicas = oldSpec == null ? 0 : oldSpec.replicas();
        var replicas =
                new Replicas(state == null ? declaredReplicas : state.config().replicas(), 0);
        return mayExist ? Optional.of(addedOrRemoved(id, Kind.DELETED, replicas, null)) : Optional.empty();
    }

    private static Set<StreamId> absentStreams(ResolvedTopology topology) {
        return topology.source().absentStreams().stream()
                .map(StreamId::of)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns the running streams that a topology does not mention, each as {@code ACCOUNT/STREAM}. */
    static List<String> findUndeclared(ClusterSnapshot snapshot, ResolvedTopology topology) {
        Set<StreamId> declared =
                topology.source().streamEntries().stream().map(StreamId::of).collect(Collectors.toSet());
        return snapshot.streams().stream()
                .filter(stream -> !declared.contains(StreamId.of(stream)) && !SiteLink.isGuard(snapshot, stream))
                .map(stream -> StreamPath.of(snapshot.accountName(stream.account()), stream.name()))
                .sorted()
                .toList();
    }

    /** Returns the undeclared streams that must leave a server, judged by the tags in their observed configuration. */
    private Stream<StreamChange> changesOfUndeclared(Collection<StreamState> streams) {
        var from = new HashMap<List<String>, Set<ServerName>>();
        var to = new HashMap<List<String>, Set<ServerName>>();
        return streams.stream()
                .filter(s -> !s.members().isEmpty())
                .map(s -> {
                    List<String> tags = s.config().placementTags();
                    Set<ServerName> held = before == null
                            ? null
                            : from.computeIfAbsent(tags, t -> withRemovedServers(matchingServers(before, t)));
                    Set<ServerName> kept = to.computeIfAbsent(tags, t -> matchingServers(after, t));
                    return observedChange(s, s.config().replicas(), held, kept, List.of());
                })
                .filter(c -> !c.leaving().isEmpty());
    }

    /** Adds the servers that leave the cluster, which every stream must leave, even one that was misplaced. */
    private Set<ServerName> withRemovedServers(Set<ServerName> servers) {
        var all = new HashSet<>(servers);
        all.addAll(removedServers);
        return all;
    }

    private static Set<ServerName> matchingServers(ResolvedTopology topology, List<String> tags) {
        return new HashSet<>(ServerModel.names(topology.backbone().votersMatching(tags)));
    }

    private static StreamChange addedOrRemoved(
            StreamId id, Kind kind, Replicas replicas, StreamChange.@Nullable Definition definition) {
        return new StreamChange(
                id.account(),
                id.name(),
                kind,
                replicas,
                List.of(),
                null,
                0,
                0,
                /* observed= */ false,
                List.of(),
                List.of(),
                definition);
    }

    private StreamChange.Definition define(StreamSpec stream, RaftGroup group) {
        List<String> origins =
                stream.config().origins().stream().map(StreamSpec.Origin::name).toList();

        return new StreamChange.Definition(
                stream.storedSubjects(),
                origins,
                after.source().placementTags(stream),
                after.backbone().sitesOf(group.servers()));
    }

    /** Returns the change of a stream whose peers are unknown, for its worst possible placement. */
    private StreamChange declaredChange(
            StreamSpec oldSpec, StreamSpec stream, RaftGroup from, RaftGroup to, List<SettingChange> settings) {
        Set<ServerName> kept = to.servers();
        List<ServerName> leaving =
                from.servers().stream().filter(s -> !kept.contains(s)).toList();
        int staying = Math.min(from.survivorsAtWorst(new TreeSet<>(leaving)), oldSpec.replicas());
        int copies = Math.max(0, stream.replicas() - staying);
        var replicas = new Replicas(oldSpec.replicas(), stream.replicas());
        Move move = findSiteMove(
                Objects.requireNonNull(before).backbone().sitesOf(leaving),
                after.backbone().sitesOf(kept));
        return new StreamChange(
                from.account(),
                from.name(),
                Kind.CHANGED,
                replicas,
                leaving,
                move,
                copies,
                0,
                /* observed= */ false,
                settings,
                List.of(),
                null);
    }

    /**
     * Returns the change of a stream whose peers were observed.
     *
     * @param replicas the number of replicas after the change
     * @param from the servers that could host it before the change, and those that leave the cluster; null for all of
     *     its peers. A replica on any other server was already misplaced, and is not counted
     * @param kept the servers that can host it after the change
     */
    private StreamChange observedChange(
            StreamState state,
            int replicas,
            @Nullable Set<ServerName> from,
            Set<ServerName> kept,
            List<SettingChange> settings) {
        List<ServerName> leaving = state.members().stream()
                .filter(m -> kept.stream().noneMatch(m::is))
                .filter(m -> from == null || from.stream().anyMatch(m::is))
                .map(m -> new ServerName(m.label()))
                .toList();
        int copies = Math.max(0, replicas - (state.members().size() - leaving.size()));
        long bytes = copies * state.bytes();
        var replicaCounts = new Replicas(state.members().size(), replicas);
        Move move =
                findSiteMove(after.backbone().sitesOf(leaving), after.backbone().sitesOf(kept));
        return new StreamChange(
                state.account(),
                state.name(),
                Kind.CHANGED,
                replicaCounts,
                leaving,
                move,
                copies,
                bytes,
                /* observed= */ true,
                settings,
                List.of(),
                null);
    }

    private static @Nullable Move findSiteMove(List<SiteName> from, List<SiteName> to) {
        return from.isEmpty() || to.isEmpty() || to.stream().anyMatch(from::contains) ? null : new Move(from, to);
    }

    /** Returns the changed settings of a stream, with those of its placement, ordered by name. */
    private static List<SettingChange> settingChanges(
            List<StreamSettingChange> edits, List<String> oldTags, List<String> tags) {
        return Stream.concat(
                        edits.stream().flatMap(edit -> edit.details().stream()),
                        placementChanges(oldTags, tags).stream())
                .sorted(Comparator.comparing(SettingChange::name))
                .toList();
    }

    private static List<SettingChange> placementChanges(List<String> before, List<String> after) {
        return Tag.areEquivalent(before, after)
                ? List.of()
                : SettingChanges.between(placement(before), placement(after));
    }

    private static ConfBlock placement(List<String> tags) {
        return StreamRequest.settings(
                tags.isEmpty() ? "{}" : JsonResult.line(Map.of("placement", Map.of("tags", tags))));
    }

    private static String preferredSite(ResolvedTopology topology, StreamSpec stream) {
        return topology.source()
                .placement(stream.placement())
                .map(Placement::preferredSite)
                .map(SiteName::text)
                .orElse("");
    }

    private static Map<StreamId, StreamSpec> streamsById(ResolvedTopology topology) {
        var streams = new LinkedHashMap<StreamId, StreamSpec>();
        topology.source().streams().forEach(s -> streams.put(StreamId.of(s), s));
        return streams;
    }

    private static Map<StreamId, RaftGroup> groupsById(
            ResolvedTopology topology, Function<StreamSpec, String> clusterOf) {
        var groups = new LinkedHashMap<StreamId, RaftGroup>();
        RaftGroups.declared(topology, clusterOf).forEach(g -> groups.put(new StreamId(g.account(), g.name()), g));
        return groups;
    }
}
