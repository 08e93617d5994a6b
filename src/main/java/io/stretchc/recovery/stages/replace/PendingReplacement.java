package io.stretchc.recovery.stages.replace;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A replacement that a declared stream needs, or that an earlier run has begun.
 *
 * @param source the stream that has all messages now
 * @param parts the origin and its copies, as far as they exist
 */
public record PendingReplacement(StreamReplacement replacement, StreamState source, List<StreamState> parts) {
    /** The settings that a copy is known to take on, in the tests on real servers. */
    private static final Set<String> REPLACEABLE =
            Set.of("storage", "retention", "deny_delete", "deny_purge", "allow_msg_ttl", "persist_mode");

    /** Returns whether no update can make a change, but a replacement can. */
    public static boolean isNeededFor(SettingChange change, ServerVersion version) {
        return REPLACEABLE.contains(change.name()) && !StreamUpdateRules.accepts(change, version);
    }

    /** Returns whether a version has a way to make a change: an update, or a replacement. */
    public static boolean isPossibleInPlan(SettingChange change, ServerVersion version) {
        return isNeededFor(change, version)
                ? ServerFact.MIRRORS_PROMOTED.isTrueFor(version)
                : StreamUpdateRules.accepts(change, version);
    }

    /** Finds the replacement of a declared stream among the existing ones. */
    public static Optional<PendingReplacement> find(
            StreamSpec declared, Function<StreamId, Optional<StreamState>> existing, ServerVersion version) {
        return new MoveSearch(declared, existing, version).find().or(() -> findInAccount(declared, existing, version));
    }

    private static Optional<PendingReplacement> findInAccount(
            StreamSpec declared, Function<StreamId, Optional<StreamState>> existing, ServerVersion version) {
        StreamId id = StreamId.of(declared);
        Function<String, Optional<StreamState>> named = name -> existing.apply(new StreamId(id.account(), name));
        String temporaryName = ReplacementForm.temporaryName(id.name());
        boolean renamesParked = named.apply(id.name())
                        .filter(stream -> ParkedPredecessor.is(formOf(stream)))
                        .isPresent()
                && Optional.ofNullable(declared.renamedFrom())
                        .flatMap(named)
                        .filter(former -> formOf(former).isOpen())
                        .isPresent();
        Optional<StreamState> own = named.apply(id.name()).filter(stream -> !renamesParked);
        Optional<StreamState> temporary =
                named.apply(temporaryName).filter(stream -> formOf(stream).isCopyOf(id.name()));
        Optional<String> copied = own.flatMap(stream -> formOf(stream).findOrigin());
        Optional<String> renamed = Optional.ofNullable(declared.renamedFrom())
                .flatMap(named)
                .filter(former ->
                        temporary.isEmpty() && (own.isEmpty() || formOf(former).isParkedOrigin()))
                .map(StreamState::name);
        Optional<String> formerName =
                copied.filter(name -> !name.equals(temporaryName)).or(() -> renamed);
        List<StreamState> parts = Stream.of(own, temporary, formerName.flatMap(named))
                .flatMap(Optional::stream)
                .toList();
        Optional<StreamState> source = findSource(parts);
        if (source.isEmpty()) {
            return Optional.empty();
        }
        List<StreamSettingChange> changes = findChanges(source.get(), declared, version);
        if (changes.isEmpty() && formerName.isEmpty() && temporary.isEmpty() && copied.isEmpty()) {
            return Optional.empty();
        }
        var replacement = new StreamReplacement(
                id,
                formerName.orElse(null),
                changes,
                source.get().maxOverReplicas(StreamState.Replica::messages),
                source.get().bytes(),
                findRestartedConsumers(source.get(), version),
                formOf(source.get()).isWorkQueue(),
                formOf(source.get()).observationOfIds().toSeconds(),
                null,
                renamesParked);
        return Optional.of(new PendingReplacement(replacement, source.get(), parts));
    }

    /** Returns the part that has all messages, of parts that begin with the latest copy. */
    static Optional<StreamState> findSource(List<StreamState> parts) {
        return parts.stream()
                .filter(stream -> formOf(stream).isOpen())
                .findFirst()
                .or(() -> parts.stream()
                        .filter(stream -> formOf(stream).isParkedOrigin())
                        .findFirst())
                .or(() -> parts.stream().reduce((first, second) -> second));
    }

    /** Finds the replacement of a declared stream in a cluster. */
    public static Optional<PendingReplacement> find(StreamSpec declared, ClusterSnapshot snapshot) {
        return snapshot.oldestVersion().flatMap(version -> find(declared, id -> id.in(snapshot), version));
    }

    /** Messages are larger in files than in memory, so a copy also gets a higher {@code max_bytes} at once. */
    static List<StreamSettingChange> findChanges(StreamState source, StreamSpec declared, ServerVersion version) {
        if (!source.config().isKnown()) {
            return List.of();
        }
        List<StreamSettingChange> all =
                StreamEdit.changes(formOf(source).withOwnRetention().json(), declared, List.of());
        Predicate<StreamSettingChange> isImmutable =
                change -> change.details().stream().anyMatch(detail -> isNeededFor(detail, version));
        if (all.stream().noneMatch(isImmutable)) {
            return List.of();
        }
        long limit = declared.config().maxBytes();
        long present = source.config().parsed().maxBytes();
        boolean raisesLimit = present > 0 && (limit == 0 || limit > present);
        return all.stream()
                .filter(isImmutable.or(change -> raisesLimit && change.setting().equals("max_bytes")))
                .toList();
    }

    static List<String> findRestartedConsumers(StreamState source, ServerVersion version) {
        return findCopiedConsumers(source).stream()
                .filter(consumer ->
                        !formOf(source).isWorkQueue() && new ConsumerStart(version).changesPolicy(consumer.json()))
                .map(ConsumerState::name)
                .toList();
    }

    static List<ConsumerState> findCopiedConsumers(StreamState source) {
        return source.consumers().stream()
                .filter(consumer ->
                        consumer.durable() && !ReplacementForm.isInternalConsumer(consumer.name(), consumer.json()))
                .toList();
    }

    static ReplacementForm formOf(StreamState stream) {
        return new ReplacementForm(stream.config().json());
    }

    /** Returns whether a copy has taken over the writes, so that the replacement can only be completed. */
    public boolean isCommitted() {
        return !StreamId.of(source).equals(replacement.origin())
                || formOf(source).findOrigin().isPresent()
                || parts.stream()
                        .anyMatch(part -> !part.equals(source) && formOf(part).isParkedOrigin());
    }

    /** Returns whether there is only the origin, and clients can write to it. */
    public boolean isUntouched() {
        return !isCommitted() && parts.size() == 1 && formOf(source).isOpen();
    }

    /** Returns the configuration of the stream afterwards. */
    public ReplacementForm result() {
        return new MovedForm(formOf(source).copyAs(replacement.stream().name(), replacement.changes())).finished();
    }

    /** Returns the streams of a cluster as they will be. */
    public List<StreamState> forecast(List<StreamState> streams) {
        Stream<StreamState> others = streams.stream()
                .filter(stream -> !parts.contains(stream))
                .filter(stream ->
                        !replacement.renamesParked() || !StreamId.of(stream).equals(idOfRenamedPredecessor()))
                .map(stream ->
                        replacement.renamesParked() && StreamId.of(stream).equals(replacement.stream())
                                ? ParkedPredecessor.forecast(stream)
                                : stream);
        return Stream.concat(others, Stream.of(forecast())).toList();
    }

    /**
     * Returns a server as it will be: without the errors of the parts that are deleted. A server that has given up the
     * restore of a copy reports that for as long as the copy exists.
     */
    public ServerState forecast(ServerState server) {
        ServerHealth health = server.live().health();
        return health == null
                ? server
                : server.withHealth(health.without(
                        error -> parts.stream().anyMatch(part -> !part.equals(source) && error.isAbout(part))));
    }

    StreamId idOfRenamedPredecessor() {
        return new StreamId(
                replacement.stream().account(),
                ParkedPredecessor.nameOf(replacement.stream().name()));
    }

    /** Returns the stream as it will be, without what identifies the one that it replaces. */
    public StreamState forecast() {
        String json = result().json();
        JsonNode settings = JsonText.parseOrMissing(json);
        StreamConfig before = source.config();
        var config = new StreamConfig(
                before.replicas(),
                before.placementCluster(),
                before.placementTags(),
                JsonText.texts(settings.path("subjects")),
                settings.path("storage").asText(),
                settings.path("retention").asText(),
                json);
        List<ConsumerState> consumers = findCopiedConsumers(source).stream()
                .map(consumer -> consumer.createdAt(null).inRaftGroup(null))
                .toList();
        var live = new StreamState.Live(source.live().leader(), source.live().replicas());
        return new StreamState(
                replacement.stream().account(), replacement.stream().name(), config, source.members(), consumers, live);
    }
}
