package io.stretchc.recovery.stages.replace;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds why a stream cannot be replaced, as far as configurations show it. {@code plan} and {@code diff} both use it.
 *
 * @param existing all streams before the change
 */
public record ReplacementRules(ResolvedTopology topology, Collection<StreamState> existing, ServerVersion version) {
    /** The way to a stream with other settings for which no consumer loses a message. */
    public static final String BY_HAND = """
            To change it anyway, stop its publishers, wait until its consumers have acknowledged all messages, and save what \
            you still need. Then delete it with `state: absent`, and declare it again.""";

    private static final String REVERT = "Revert the change in the topology. " + BY_HAND;

    /** A mirror cannot have these settings, or would not get what they store. */
    private static final List<String> NOT_COPIED =
            List.of("mirror", "sources", "sealed", "first_seq", "allow_msg_counter", "allow_msg_schedules");

    record Obstacle(String cause, String remedy) {}

    public Optional<Refusal> findRefusal(PendingReplacement pending) {
        if (pending.isCommitted()) {
            return Optional.empty();
        }
        StreamReplacement replacement = pending.replacement();
        return findInCluster()
                .or(() -> new MoveRules(topology, existing, version).findObstacle(pending))
                .or(() -> findInNames(pending))
                .or(() -> findInSettings(pending))
                .or(() -> findUnfitConsumer(pending))
                .or(() -> findDependent(pending))
                .map(obstacle ->
                        refuse(Refusal.Reason.UNSUPPORTED_CHANGE, replacement, obstacle.cause(), obstacle.remedy()));
    }

    /**
     * Creates the refusal of a replacement.
     *
     * @param cause a clause
     */
    public static Refusal refuse(Refusal.Reason reason, StreamReplacement replacement, String cause, String remedy) {
        return new Refusal(
                reason, describeNeed(replacement) + " It cannot be replaced, because " + cause + ".", remedy);
    }

    /** Says in a sentence why an update is not enough. */
    public static String describeNeed(StreamReplacement replacement) {
        List<String> changes = replacement.describeChanges();
        return changes.isEmpty()
                ? Messages.format("The replacement of stream `%s` has not finished.", replacement.origin())
                : Messages.format(
                        "Stream `%s` cannot be updated in place: %s.",
                        replacement.origin(), String.join(", ", changes));
    }

    private Optional<Obstacle> findInCluster() {
        ClusterModel cluster = topology.backbone();
        if (cluster.isMirroredSite()) {
            return obstacle("the mirror in the other site would lose its origin", REVERT);
        }
        if (cluster.isSuperCluster() || !cluster.externalGateways().isEmpty()) {
            return obstacle("stretchc does not replace streams in a super-cluster", REVERT);
        }
        if (cluster.voters().size() == 1) {
            return obstacle("stretchc does not replace streams on a standalone server", REVERT);
        }
        if (!ServerFact.MIRRORS_PROMOTED.isTrueFor(version)) {
            return obstacle(Messages.format("nats-server %s cannot promote a mirror", version), """
                    Revert the change in the topology, or set `server_version` to 2.12 or later. The plan then upgrades the \
                    servers, and replaces the stream with its messages and the positions of its consumers.""");
        }
        return Optional.empty();
    }

    private Optional<Obstacle> findInNames(PendingReplacement pending) {
        StreamReplacement replacement = pending.replacement();
        StreamId origin = replacement.origin();
        if (replacement.usesMirror()
                && Stream.of(origin, replacement.stream())
                        .anyMatch(id ->
                                !new StreamName(id.name()).bucketSubjects().isEmpty())) {
            return obstacle("clients would read outdated values from the bucket while it is copied", """
                    Revert the change in the topology. To change it anyway, declare a bucket with another name, copy the \
                    values while no client writes, and then move the clients to it.""");
        }
        if (replacement.keepsName()) {
            var temporary = new StreamId(origin.account(), ReplacementForm.temporaryName(origin.name()));
            return existing.stream()
                            .anyMatch(stream -> StreamId.of(stream).equals(temporary)
                                    && !pending.parts().contains(stream))
                    ? obstacle(
                            Messages.format("another stream has the name `%s`", temporary.name()),
                            "Delete that stream first.")
                    : Optional.empty();
        }
        return topology.source().streams().stream()
                .filter(other -> !StreamId.of(other).equals(replacement.stream()))
                .filter(other -> StreamId.of(other).equals(origin)
                        || StreamId.formerOf(other).equals(Optional.of(origin)))
                .findFirst()
                .map(other -> new Obstacle(
                        Messages.format("the topology also declares it as `%s`", StreamId.of(other)),
                        "Remove one of the two declarations, or its `renamed_from`."));
    }

    private static Optional<Obstacle> findInSettings(PendingReplacement pending) {
        StreamConfig config = pending.source().config();
        if (!config.isKnown()) {
            return obstacle("no server reports its configuration", "Run `stretchc status TOPOLOGY`.");
        }
        var settings = new StreamSettings(config.json());
        Optional<String> notCopied = NOT_COPIED.stream().filter(settings::has).findFirst();
        if (notCopied.isPresent()) {
            return obstacle(
                    Messages.format("a copy cannot take the place of a stream with `%s`", notCopied.get()), REVERT);
        }
        if (settings.has("no_ack")) {
            return obstacle(
                    "its publishers get no acknowledgements, and would lose messages while it is parked", REVERT);
        }
        if (settings.get("consumer_limits").path("inactive_threshold").asLong() > 0) {
            return obstacle(
                    "the copies of its consumers would expire while they are paused",
                    "Remove `consumer_limits.inactive_threshold` first.");
        }
        if (config.subjects().stream()
                .anyMatch(subject ->
                        Subjects.hasWildcard(subject) && Subjects.overlap(subject, StreamForms.parkedSubject("*")))) {
            return obstacle("its subjects include those of parked streams", "Narrow its subjects first.");
        }
        if (!pending.replacement().usesMirror()) {
            return Optional.empty();
        }
        if (!config.hasLimitsRetention()) {
            return obstacle(
                    "it removes acknowledged messages, whose IDs its copy could not recognize as duplicates", REVERT);
        }
        if (pending.replacement().makesWorkQueue() && settings.has("deny_purge")) {
            return obstacle(
                    "`deny_purge` would keep the acknowledged messages in the work queue",
                    "Set `deny_purge: false` first.");
        }
        return StreamUpdateRules.incompatibilities(
                        config.json(), pending.replacement().changes())
                .stream()
                .findFirst()
                .map(conflict -> new Obstacle(conflict, "Change that other setting first."));
    }

    /** In a work queue, each message has at most one consumer, which must acknowledge it. */
    private static Optional<Obstacle> findUnfitConsumer(PendingReplacement pending) {
        if (!pending.replacement().makesWorkQueue()) {
            return Optional.empty();
        }
        var taken = new ArrayList<String>();
        for (ConsumerState consumer : pending.source().consumers().stream()
                .filter(ConsumerState::durable)
                .toList()) {
            var settings = new StreamSettings(consumer.json());
            List<String> stated = ConsumerSpec.filtersOf(settings::get);
            List<String> filters = stated.isEmpty() ? List.of(">") : stated;
            if (!settings.get("ack_policy").asText().equals("explicit")
                    || !ConsumerStart.deliversAll(ConsumerStart.withOriginalStart(consumer.json()))
                    || filters.stream()
                            .anyMatch(filter -> taken.stream().anyMatch(other -> Subjects.overlap(filter, other)))) {
                return obstacle(Messages.format("a work queue cannot have consumer `%s`", consumer.name()), """
                        Change or delete that consumer first. Each needs `ack_policy: explicit`, `deliver_policy: all`, and \
                        subjects that no other has.""");
            }
            taken.addAll(filters);
        }
        return Optional.empty();
    }

    /** A stream in another account names its origin without the account, so the name alone counts there. */
    private Optional<Obstacle> findDependent(PendingReplacement pending) {
        StreamId origin = pending.replacement().origin();
        return existing.stream()
                .filter(stream -> !pending.parts().contains(stream))
                .filter(stream -> {
                    ParsedStreamConfig config = stream.config().parsed();
                    return Stream.concat(config.mirror().stream(), config.sources().stream())
                            .anyMatch(source -> source.name().equals(origin.name())
                                    && (source.isExternal() || stream.account().equals(origin.account())));
                })
                .findFirst()
                .map(stream -> new Obstacle(
                        Messages.format(
                                "stream `%s` copies it, and could miss or repeat messages", StreamId.of(stream)),
                        "Revert the change in the topology, or first delete that stream or its source."));
    }

    private static Optional<Obstacle> obstacle(String cause, String remedy) {
        return Optional.of(new Obstacle(cause, remedy));
    }
}
