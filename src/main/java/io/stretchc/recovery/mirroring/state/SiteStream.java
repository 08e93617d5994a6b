package io.stretchc.recovery.mirroring.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.StreamEnds;
import io.stretchc.cluster.snapshot.StreamSource;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.GuardStream;
import io.stretchc.compiler.mirroring.MirrorFeed;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.stages.StreamOutlook;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stream in one site.
 *
 * @param contents what its leader has stored; null without a leader
 * @param hasOriginContact whether it is a mirror that receives messages or heartbeats from its origin
 * @param durables its durable consumers, ordered by name, including a {@link MirrorFeed}
 */
public record SiteStream(
        StreamId id, Form form, @Nullable Contents contents, boolean hasOriginContact, List<SiteConsumer> durables) {
    /** Creates a stream from its configuration, as JSON. */
    public SiteStream(
            StreamId id,
            String config,
            @Nullable Contents contents,
            boolean hasOriginContact,
            List<SiteConsumer> consumers) {
        this(id, Form.parse(config), contents, hasOriginContact, consumers);
    }

    /** A configuration, with the settings that every stage reads. They are parsed once. */
    public record Form(
            String config, List<String> subjects, @Nullable StreamSource mirror, Map<String, String> metadata) {
        public static Form parse(String config) {
            JsonNode json = JsonText.parseOrMissing(config);
            var parsed = ParsedStreamConfig.from(json);
            return new Form(
                    config,
                    JsonText.texts(json.path("subjects")),
                    parsed.mirror().orElse(null),
                    parsed.metadata());
        }
    }

    /**
     * The stored messages. Sequences that were deleted count towards the last sequence.
     *
     * @param lowestLastSequence the last sequence of the reachable replica that is furthest behind
     * @param betterLeaders if the leader lacks messages, the servers whose replica is known to have them
     */
    public record Contents(
            long firstSequence,
            long lastSequence,
            long messages,
            long bytes,
            long lowestLastSequence,
            ReplicaAgreement replicas,
            List<ServerName> betterLeaders) {
        /** Creates contents that all replicas have. */
        public Contents(long firstSequence, long lastSequence, long messages, long bytes) {
            this(firstSequence, lastSequence, messages, bytes, lastSequence, ReplicaAgreement.COMPLETE, List.of());
        }

        /** Returns the first sequence, or that of the next message if there is none. */
        public long startSequence() {
            return messages == 0 ? lastSequence + 1 : firstSequence;
        }

        /** Returns whether no message is missing from a sequence up to the last. */
        public boolean hasAllFrom(long sequence) {
            return countGaps() == 0 && startSequence() <= sequence;
        }

        /** Returns how many sequences between the first and the last have no message. */
        public long countGaps() {
            return lastSequence - startSequence() + 1 - messages;
        }
    }

    public boolean isObjectStore() {
        return new StreamName(id.name()).isObjectStore();
    }

    static SiteStream of(ClusterSnapshot snapshot, StreamState stream) {
        long lowestLastSequence = stream.live().replicas().stream()
                .mapToLong(StreamState.Replica::lastSequence)
                .min()
                .orElse(0);
        return new SiteStream(
                StreamId.of(stream),
                stream.config().json(),
                stream.replicaOn(stream.live().leader())
                        .map(leader -> new Contents(
                                leader.firstSequence(),
                                leader.lastSequence(),
                                leader.messages(),
                                leader.bytes(),
                                lowestLastSequence,
                                ReplicaAgreement.of(snapshot, stream),
                                ReplicaDamage.find(snapshot, stream)
                                        .filter(ReplicaDamage::lacksCompleteLeader)
                                        .map(ReplicaDamage::completeServers)
                                        .orElse(List.of())))
                        .orElse(null),
                stream.live().origins().stream().anyMatch(origin -> !origin.missesHeartbeats()),
                stream.consumers().stream()
                        .filter(ConsumerState::durable)
                        .map(SiteConsumer::of)
                        .toList());
    }

    /** Returns this stream with a later reading of its leader. */
    public SiteStream withEnds(StreamEnds ends) {
        var later = new Contents(
                ends.firstSequence(), ends.lastSequence(), ends.messages(), contents == null ? 0 : contents.bytes());
        return new SiteStream(id, form, later, hasOriginContact, durables);
    }

    /** Returns the durable consumers of applications. */
    public List<SiteConsumer> consumers() {
        return durables.stream()
                .filter(consumer -> !MirrorFeed.isName(consumer.name()))
                .toList();
    }

    /** Returns whether single messages can expire, which happens in a mirror and in its origin at different moments. */
    public boolean allowsMessageTtl() {
        return JsonText.parseOrMissing(config()).path("allow_msg_ttl").asBoolean();
    }

    public boolean hasInterestRetention() {
        return JsonText.parseOrMissing(config()).path("retention").asText().equals("interest");
    }

    /** Returns the sequence up to which an interest stream no longer needs its messages; 0 for any other stream. */
    public long findFinishedSequence() {
        return hasInterestRetention()
                ? consumers().stream()
                        .mapToLong(consumer -> consumer.ackFloor().orElse(0))
                        .min()
                        .orElse(stored().lastSequence())
                : 0;
    }

    /** Returns its configuration, as JSON. */
    public String config() {
        return form.config();
    }

    public boolean hasLeader() {
        return contents != null;
    }

    /** Returns the contents of a stream that has a leader. */
    public Contents stored() {
        return Objects.requireNonNull(contents);
    }

    /** Returns whether one of its replicas is known to lack messages. */
    public boolean isDamaged() {
        return hasIncompleteLeader() || (hasLeader() && stored().replicas() == ReplicaAgreement.FOLLOWER_INCOMPLETE);
    }

    public boolean hasIncompleteLeader() {
        return hasLeader() && stored().replicas() == ReplicaAgreement.LEADER_INCOMPLETE;
    }

    /** Returns whether it mirrors a stream of the other site. */
    public boolean isMirror() {
        StreamSource mirror = form.mirror();
        return mirror != null && mirror.isExternal();
    }

    public boolean isParked() {
        return form.subjects().equals(List.of(StreamForms.parkedSubject(id.name())));
    }

    /** Returns whether clients can publish to it. */
    public boolean acceptsWrites() {
        return !form.subjects().isEmpty() && !isParked();
    }

    /** Returns whether its metadata has this epoch. That ends when it opens; {@link Promotions} knows it afterwards. */
    public boolean wasPromotedIn(long epoch) {
        return Long.toString(epoch).equals(metadata().get(SiteRoles.EPOCH_KEY));
    }

    /** Returns whether it was promoted in this epoch, and has not accepted writes since. */
    public boolean awaitsOpening(long epoch) {
        return isParked()
                && wasPromotedIn(epoch)
                && Fork.fromMetadata(metadata()).isEmpty();
    }

    /** Returns whether it is not the control bucket or the guard of its site, or a saved tail. */
    public boolean holdsApplicationData(SiteName site) {
        return !id.name().equals(ControlBucket.streamName(site))
                && !id.name().equals(GuardStream.name(site))
                && SavedTail.of(site, this).isEmpty();
    }

    /**
     * Returns a lower bound for the messages that this mirror still has although its origin has deleted or purged them.
     * Both need a leader.
     */
    public long countDeletedOnlyIn(SiteStream origin) {
        long newer = Math.max(0, stored().lastSequence() - origin.stored().lastSequence());
        return Math.max(0, stored().messages() - newer - origin.stored().messages());
    }

    /**
     * Returns whether it is empty, and a follower is at an earlier sequence. When the origin has removed the messages that
     * an empty mirror lacks, only the leader skips them; the followers do so with the next message (2.14.11, 2.15.4).
     */
    public boolean hasUnreplicatedSkip() {
        return contents != null && contents.messages() == 0 && contents.lowestLastSequence() < contents.lastSequence();
    }

    public boolean isInMemory() {
        return JsonText.parseOrMissing(config()).path("storage").asText().equals("memory");
    }

    public Map<String, String> metadata() {
        return form.metadata();
    }

    public ParsedStreamConfig parsedConfig() {
        return ParsedStreamConfig.parse(config());
    }

    public Optional<SiteConsumer> consumer(String name) {
        return durables.stream()
                .filter(consumer -> consumer.name().equals(name))
                .findFirst();
    }

    /** Returns an outlook that concerns all messages. The stream must have a leader. */
    public StreamOutlook toOutlook(StreamOutlook.Phase phase, StreamOutlook.Outcome outcome) {
        return StreamOutlook.of(id(), phase, outcome, stored().messages(), stored().bytes());
    }
}
