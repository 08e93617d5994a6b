package io.stretchc.recovery.stages.replace;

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
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.time.Duration;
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

    private static final String REMOVE_CONSUMER_LIMITS =
            "Remove its `consumer_limits` with `nats stream edit`. The plan sets the declared ones afterwards.";

    /** A mirror cannot have these settings, or would not get what they store. */
    private static final List<String> NOT_COPIED =
            List.of("mirror", "sources", "sealed", "first_seq", "allow_msg_counter", "allow_msg_schedules");

    /** The {@code max_ack_pending} of the consumer through which a mirror reads a work queue or an interest stream (2.15.4). */
    private static final int UNACKNOWLEDGED_BY_MIRROR = 1000;

    /** The copy runs beside such a stream for a whole duplicate window, while the stream may be hidden. */
    private static final Duration MAX_OBSERVATION_OF_IDS = Duration.ofMinutes(5);

    record Obstacle(String cause, String remedy) {}

    public Optional<Refusal> findRefusal(PendingReplacement pending) {
        if (pending.isCommitted()) {
            return Optional.empty();
        }
        StreamReplacement replacement = pending.replacement();
        return findInCluster()
                .or(() -> new MoveRules(topology, existing, version).findObstacle(pending))
                .or(() -> findUnhidden(replacement))
                .or(() -> findInNames(pending))
                .or(() -> findInBucket(pending))
                .or(() -> findInSettings(pending))
                .or(() -> new CopiedConsumerRules(pending).findObstacle())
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

    /** Returns the refusal that only the stage of a replacement lifts. */
    public static Refusal refuseWithoutStage(PendingReplacement pending) {
        return new Refusal(
                Refusal.Reason.UNSUPPORTED_CHANGE,
                describeNeed(pending.replacement()) + " Only a plan for the whole topology replaces it.",
                "Run `stretchc plan TOPOLOGY`.");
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
        if (!cluster.externalGateways().isEmpty()) {
            return obstacle("the topology does not manage all clusters whose clients use it", REVERT);
        }
        if (!ServerFact.MIRRORS_PROMOTED.isTrueFor(version)) {
            return obstacle(Messages.format("nats-server %s cannot promote a mirror", version), """
                    Revert the change in the topology, or set `server_version` to 2.12 or later. The plan then upgrades the \
                    servers, and replaces the stream with its messages and the positions of its consumers.""");
        }
        return Optional.empty();
    }

    private Optional<Obstacle> findUnhidden(StreamReplacement replacement) {
        if (replacement.hiddenStreams().isEmpty()) {
            return Optional.empty();
        }
        String cause = "clients would use its incomplete copy: hiding it needs mappings in its account, and ";
        String remedy = replacement.isBucket() || replacement.isWorkQueue() || replacement.move() != null
                ? REVERT
                : "Give it a new name too, with `renamed_from`. That needs no mappings.";
        if (topology.backbone().access().operator() != null) {
            return obstacle(cause + "in operator mode these are part of its JWT", remedy);
        }
        return topology.source().acceptsOtherConfigurations()
                ? obstacle(cause + "the topology accepts other configurations than the compiled ones (IV108)", remedy)
                : Optional.empty();
    }

    /** The name of a bucket is part of its subjects. */
    private static Optional<Obstacle> findInBucket(PendingReplacement pending) {
        var former = new StreamName(pending.replacement().origin().name());
        var renamed = new StreamName(pending.replacement().stream().name());
        if (former.bucketSubjects().equals(renamed.bucketSubjects())) {
            return Optional.empty();
        }
        if (BucketRename.between(former.text(), renamed.text()).isEmpty()) {
            return obstacle(
                    former.isObjectStore() && renamed.isObjectStore()
                            ? "the description of each object has the name of its bucket"
                            : "streams, key-value buckets and object stores have different kinds of subjects",
                    "Keep its name.");
        }
        var settings = new StreamSettings(pending.source().config().json());
        boolean namesSubjects = settings.has("republish")
                || settings.has("subject_transform")
                || PendingReplacement.findCopiedConsumers(pending.source()).stream()
                        .anyMatch(consumer -> !ConsumerSpec.filtersOf(new StreamSettings(consumer.json())::get)
                                .isEmpty());
        return namesSubjects
                ? obstacle(
                        "its `republish`, its `subject_transform` or the filter of a durable consumer has its present name",
                        "Keep its name, or remove that with `nats stream edit` or `nats consumer rm`.")
                : Optional.empty();
    }

    private Optional<Obstacle> findInNames(PendingReplacement pending) {
        StreamReplacement replacement = pending.replacement();
        StreamId origin = replacement.origin();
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
        StreamId aside = pending.idOfRenamedPredecessor();
        if (replacement.renamesParked()
                && existing.stream()
                        .anyMatch(stream -> StreamId.of(stream).equals(aside)
                                && !PendingReplacement.formOf(stream)
                                        .isCopyOf(replacement.stream().name()))) {
            return obstacle(
                    Messages.format(
                            "the parked stream `%s` must first get the name `%s`, which another stream has",
                            replacement.stream(), aside.name()),
                    "Save what you need of that other stream, and delete it with `nats stream rm`.");
        }
        return topology.source().streams().stream()
                .filter(other -> !StreamId.of(other).equals(replacement.stream()))
                .filter(other -> !becomesMirror(other, replacement))
                .filter(other -> StreamId.of(other).equals(origin)
                        || FormerName.of(other).equals(Optional.of(origin)))
                .findFirst()
                .map(other -> new Obstacle(
                        Messages.format("the topology also declares it as `%s`", StreamId.of(other)),
                        "Remove one of the two declarations, or its `renamed_from`."));
    }

    /** The former name may be declared again for the mirror that the stream was before a failover. */
    private static boolean becomesMirror(StreamSpec other, StreamReplacement replacement) {
        StreamSpec.Origin origin = other.config().mirror();
        return StreamId.of(other).equals(replacement.origin())
                && origin != null
                && origin.isLocal()
                && origin.name().equals(replacement.stream().name());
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
            return obstacle("the copies of its consumers would expire while they are paused", REMOVE_CONSUMER_LIMITS);
        }
        if (settings.get("consumer_limits").path("max_ack_pending").asLong() > 0) {
            return obstacle(
                    "nats-server applies its `max_ack_pending` to the consumer of a copy, and then rejects that",
                    REMOVE_CONSUMER_LIMITS);
        }
        if (config.subjects().stream()
                .anyMatch(subject ->
                        Subjects.hasWildcard(subject) && Subjects.overlap(subject, StreamForms.parkedSubject("*")))) {
            return obstacle(
                    "its subjects include those of parked streams", "Narrow its subjects with `nats stream edit`.");
        }
        if (!pending.replacement().usesMirror()) {
            return Optional.empty();
        }
        if (pending.replacement().idWaitSeconds() > MAX_OBSERVATION_OF_IDS.toSeconds()) {
            long minutes = MAX_OBSERVATION_OF_IDS.toMinutes();
            return obstacle(
                    Messages.format(
                            "its copy would accept duplicates of acknowledged messages: their IDs are collected for at most %s minutes, and its `duplicate_window` is longer",
                            minutes),
                    Messages.format(
                            "If a shorter window is acceptable meanwhile, run `nats stream edit --dupe-window=%sm`. The plan sets a declared one afterwards.",
                            minutes));
        }
        ParsedStreamConfig limits = config.parsed();
        if (!config.hasLimitsRetention()
                && !limits.discardsNew()
                && limits.maxMessages() > 0
                && limits.maxMessages() < pending.replacement().messages() + UNACKNOWLEDGED_BY_MIRROR) {
            return obstacle(
                    Messages.format(
                            "it keeps up to %s finished messages while it is copied, and `max_msgs` would then discard pending ones",
                            UNACKNOWLEDGED_BY_MIRROR),
                    "Give it more room with `nats stream edit --max-msgs`. The plan sets the declared limit afterwards.");
        }
        if (pending.replacement().makesWorkQueue()
                && new StreamSettings(pending.result().json()).has("deny_purge")) {
            return obstacle(
                    "`deny_purge` would keep the acknowledged messages in the work queue",
                    "Set `deny_purge: false` in the same change.");
        }
        return StreamUpdateRules.incompatibilities(
                        config.json(), pending.replacement().changes())
                .stream()
                .findFirst()
                .map(conflict -> new Obstacle(conflict, "Change that other setting with `nats stream edit`."));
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
