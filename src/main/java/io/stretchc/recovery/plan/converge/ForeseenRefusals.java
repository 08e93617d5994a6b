package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.compiler.check.RuleSet;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HiddenStream;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.plan.ConsumerDifference;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.converge.SubjectClaims.Claim;
import io.stretchc.recovery.stages.replace.FormerAccounts;
import io.stretchc.recovery.stages.replace.FormerName;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.ReplacementRules;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.KnownVersions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rules of {@link ConvergePlanner} to a change between two topologies. The cluster is taken to be healthy,
 * and to run the earlier topology. A stream that the later one no longer declares keeps running.
 */
public final class ForeseenRefusals {
    /**
     * A reason why there will be no plan.
     *
     * @param stream the declared stream that it is about; null if there is no single one
     */
    public record Foreseen(@Nullable StreamId stream, Refusal refusal) {}

    private final ResolvedTopology before;
    private final ResolvedTopology after;
    private final ServerVersion version;
    private final Map<StreamId, StreamSpec> earlier = new LinkedHashMap<>();
    private final Map<StreamId, StreamState> existing = new LinkedHashMap<>();
    private final MirrorDirect mirrorDirect;
    private final List<HiddenStream> hiddenStreams;
    private final FormerAccounts formerAccounts;

    /**
     * Prepares the search.
     *
     * @param snapshot the cluster before the change, whose streams replace their declarations; null if it was not observed
     */
    public ForeseenRefusals(ResolvedTopology before, ResolvedTopology after, @Nullable ClusterSnapshot snapshot) {
        this.before = before;
        this.after = after;
        version = Objects.requireNonNullElse(after.backbone().version(), KnownVersions.newest());
        before.source().streams().forEach(spec -> earlier.put(StreamId.of(spec), spec));
        earlier.forEach((id, spec) -> existing.put(id, asCreated(spec)));
        // In mirrored clusters, a stream can have the form of an earlier role, which other stages replace.
        if (snapshot != null && !after.backbone().isMirroredSite()) {
            snapshot.streams().stream()
                    .filter(stream -> stream.config().isKnown())
                    .forEach(stream -> existing.put(StreamId.of(stream), stream));
        }
        mirrorDirect = new MirrorDirect(
                id -> Optional.ofNullable(existing.get(id)), new DeclaredStreamIndex(after), id -> true);
        List<PendingReplacement> replacements = after.source().streams().stream()
                .flatMap(spec -> findReplacement(spec).stream())
                .toList();
        hiddenStreams = replacements.stream()
                .flatMap(pending -> pending.replacement().hiddenStreams().stream())
                .toList();
        formerAccounts = FormerAccounts.of(after, List.copyOf(existing.values()), replacements)
                .assuming(snapshot == null ? findUndeclaredOrigins() : List.of());
    }

    /** Returns the streams in other accounts that new declarations name, and that the earlier topology need not declare. */
    private List<StreamId> findUndeclaredOrigins() {
        Predicate<String> isServed = before.source().access().servesStreams();
        return after.source().streams().stream()
                .filter(spec -> !existing.containsKey(StreamId.of(spec)))
                .flatMap(spec ->
                        FormerName.of(spec)
                                .filter(former ->
                                        !former.account().equals(spec.account().text()))
                                .stream())
                .filter(former -> isServed.test(former.account()))
                .toList();
    }

    public FormerAccounts formerAccounts() {
        return formerAccounts;
    }

    /** Returns the streams that the servers hide from clients while they are replaced. */
    public List<HiddenStream> hiddenStreams() {
        return hiddenStreams;
    }

    public List<Foreseen> find() {
        var found = new ArrayList<>(replaceStreams());
        List<@Nullable StreamId> unreplaced =
                found.stream().map(Foreseen::stream).toList();
        formerAccounts.findRefusals().forEach(refusal -> found.add(new Foreseen(null, refusal)));
        refuseRetirement().ifPresent(refusal -> found.add(new Foreseen(null, refusal)));
        refuseStrandedStreams().forEach(refusal -> found.add(new Foreseen(null, refusal)));
        var claims = new ArrayList<Claim>();
        var sent = new HashSet<StreamId>();
        for (StreamSpec spec : after.source().streams()) {
            StreamId id = StreamId.of(spec);
            if (unreplaced.contains(id)) {
                continue;
            }
            StreamState state = existing.get(id);
            if (state == null) {
                sent.add(id);
                claims.add(Claim.ofCreation(spec));
                mirrorDirect.refuseCreation(spec).ifPresent(refusal -> found.add(new Foreseen(id, refusal)));
                continue;
            }
            List<StreamSettingChange> changes = findChanges(state, spec);
            if (!changes.isEmpty()) {
                sent.add(id);
            }
            Claim.ofEdit(id, changes).ifPresent(claims::add);
            refuseEdit(state, spec, changes).forEach(refusal -> found.add(new Foreseen(id, refusal)));
        }
        Set<StreamId> replaced = findReplacedOrigins();
        var subjects = new SubjectClaims(
                existing.values().stream().filter(stream -> !replaced.contains(StreamId.of(stream))), claims);
        claims.forEach(claim ->
                subjects.findRefusals(claim).forEach(refusal -> found.add(new Foreseen(claim.stream(), refusal))));
        RuleSet.findRejections(after, stream -> sent.contains(StreamId.of(stream)))
                .forEach(finding -> found.add(new Foreseen(null, Refusal.ofRejection(finding))));
        return found;
    }

    private Optional<PendingReplacement> findReplacement(StreamSpec spec) {
        return PendingReplacement.find(spec, id -> Optional.ofNullable(existing.get(id)), version);
    }

    /** Gives the other rules the streams as they are after their replacements, and returns why those cannot be made. */
    private List<Foreseen> replaceStreams() {
        var rules = new ReplacementRules(after, List.copyOf(existing.values()), version);
        var refusals = new ArrayList<Foreseen>();
        var replacements = new ArrayList<PendingReplacement>();
        for (StreamSpec spec : after.source().streams()) {
            Optional<PendingReplacement> pending = findReplacement(spec);
            pending.flatMap(rules::findRefusal)
                    .ifPresentOrElse(
                            refusal -> refusals.add(new Foreseen(StreamId.of(spec), refusal)),
                            () -> pending.ifPresent(replacements::add));
        }
        for (PendingReplacement pending : replacements) {
            pending.parts().forEach(part -> existing.remove(StreamId.of(part)));
            existing.put(pending.replacement().stream(), pending.forecast());
        }
        after.source().absentStreams().forEach(spec -> existing.remove(StreamId.of(spec)));
        return refusals;
    }

    /** Another cluster in the placement is a move, not an edit. */
    private List<StreamSettingChange> findChanges(StreamState state, StreamSpec spec) {
        StreamSpec old = earlier.get(StreamId.of(spec));
        List<String> dropped = old == null ? List.of() : StreamEdit.droppedSettings(old, spec);
        return StreamEdit.changes(state.config().json(), spec, dropped).stream()
                .filter(change -> !change.setting().equals(StreamRequest.PLACEMENT_CLUSTER))
                .toList();
    }

    private List<Refusal> refuseEdit(StreamState state, StreamSpec spec, List<StreamSettingChange> changes) {
        StreamSpec old = earlier.get(StreamId.of(spec));
        List<String> dropped = old == null ? List.of() : ConsumerEdit.droppedSettings(old, spec);
        var order = ConsumerOrder.of(state, spec, ConsumerDifference.findAll(state, spec, dropped));
        return Lists.concat(
                new StreamEditRules(state, spec, changes, version, mirrorDirect).findRefusals(),
                new ConsumerChangeRules(state, spec, order, List.of(version)).findRefusals());
    }

    /**
     * Returns the streams that are no longer declared, and whose mirror is promoted or becomes a source. If their
     * cluster is offline, which no topology shows, {@link OriginReplacements} frees their subjects.
     */
    private Set<StreamId> findReplacedOrigins() {
        if (!after.backbone().isSuperCluster()
                && after.backbone().externalGateways().isEmpty()) {
            return Set.of();
        }
        var origins = new HashSet<StreamId>();
        for (StreamSpec spec : after.source().streams()) {
            Stream<String> sources = spec.config().sources().stream().map(StreamSpec.Origin::name);
            String account = spec.account().text();
            Stream.concat(Stream.of(spec.name().text()), sources)
                    .filter(name -> spec.config().mirror() == null)
                    .flatMap(name -> Stream.ofNullable(existing.get(new StreamId(account, name))))
                    .flatMap(mirror -> mirror.config().mirror().stream())
                    .forEach(origin -> origins.add(new StreamId(account, origin)));
        }
        after.source().streams().forEach(spec -> origins.remove(StreamId.of(spec)));
        return origins;
    }

    /**
     * {@code validate} finds this for declared streams. With external gateways, another topology may take over the
     * stream and its servers.
     */
    private List<Refusal> refuseStrandedStreams() {
        Set<StreamId> declared =
                after.source().streamEntries().stream().map(StreamId::of).collect(Collectors.toSet());
        var refusals = new ArrayList<Refusal>();
        earlier.forEach((id, spec) -> {
            if (!declared.contains(id) && after.backbone().externalGateways().isEmpty()) {
                List<String> tags = before.source().placementTags(spec);
                List<ServerName> candidates = ServerModel.names(after.backbone().votersMatching(tags));
                List<ServerName> leaving =
                        Lists.without(ServerModel.names(before.backbone().votersMatching(tags)), candidates);
                DisplacedReplicas.refuseUnlessPlaced(id, spec.replicas(), tags, leaving, candidates.size())
                        .ifPresent(refusals::add);
            }
        });
        return refusals;
    }

    /** A cluster that another topology takes over, or hands over, neither leaves nor joins. */
    private Optional<Refusal> refuseRetirement() {
        ClusterModel old = before.backbone();
        ClusterModel now = after.backbone();
        if (findServersOfClustersUnknownTo(now, old).isEmpty()) {
            return Optional.empty();
        }
        var tags = new LinkedHashMap<ServerName, List<String>>();
        var leaving = new ArrayList<ServerName>();
        for (ServerModel server : old.voters()) {
            if (now.server(server.name()).isPresent()) {
                tags.put(server.name(), server.tags());
            } else {
                leaving.add(server.name());
            }
        }
        return ClusterRetirement.refuseUnlessAlone(
                leaving,
                findServersOfClustersUnknownTo(old, now),
                tags,
                server -> now.server(server).orElseThrow().tags());
    }

    private static List<ServerModel> findServersOfClustersUnknownTo(ClusterModel other, ClusterModel backbone) {
        return backbone.voters().stream()
                .filter(server ->
                        backbone.isSuperCluster() && other.server(server.name()).isEmpty())
                .filter(server -> !other.clusterNames().contains(server.cluster()))
                .filter(server -> other.externalGateways().stream()
                        .noneMatch(remote -> remote.name().equals(server.cluster())))
                .toList();
    }

    /** Returns an empty stream with the declared settings and consumers. */
    private static StreamState asCreated(StreamSpec spec) {
        var config = new StreamConfig(
                spec.replicas(),
                null,
                List.of(),
                spec.storedSubjects(),
                spec.config().settings().text("storage"),
                spec.config().retention(),
                JsonText.toLine(StreamRequest.configuration(spec, List.of())));
        List<Member> somewhere = List.of(new Member(null, "", Member.Live.withoutLag(/* current= */ true)));
        List<ConsumerState> consumers = spec.presentConsumers().stream()
                .map(consumer -> new ConsumerState(
                        consumer.name(),
                        /* durable= */ true,
                        (int) consumer.settings().number(StreamRequest.REPLICAS),
                        ConsumerEdit.configurationOf(consumer, spec),
                        somewhere,
                        null))
                .toList();
        return new StreamState(
                spec.account().text(),
                spec.name().text(),
                config,
                somewhere,
                consumers,
                new StreamState.Live(null, List.of()));
    }
}
