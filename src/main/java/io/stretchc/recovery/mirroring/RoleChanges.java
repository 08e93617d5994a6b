package io.stretchc.recovery.mirroring;

import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.mirroring.MirrorFeed;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.Fork;
import io.stretchc.recovery.mirroring.state.Promotions;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the changes that are left to give the streams of a site the form of a stage. It finds none once they have it. */
public record RoleChanges(StageContext context) {
    /** The records that a stream can have in its metadata; see {@link Promotions}. */
    static final List<String> RECORD_SETTINGS =
            asSettings(Lists.concat(Fork.METADATA_KEYS, List.of(SiteRoles.EPOCH_KEY, StreamForms.OPEN_SETTINGS_KEY)));

    /** The settings that a promotion and a demotion change or remove. */
    static final List<String> PROMOTION_SETTINGS = Lists.concat(StreamForms.ROLE_SETTINGS, RECORD_SETTINGS);

    private static final List<String> PARKING_SETTINGS =
            Lists.concat(StreamForms.PARKING_SETTINGS, asSettings(List.of(StreamForms.OPEN_SETTINGS_KEY)));
    private static final List<String> RETENTION = List.of("retention");

    private static List<String> asSettings(Collection<String> metadataKeys) {
        return metadataKeys.stream().map(key -> "metadata." + key).toList();
    }

    /** A consumer without a leader is left alone: it can only deliver messages that its copy delivers again. */
    public StreamChanges park() {
        StreamChanges.Builder changes = context.newChanges();
        for (StreamSpec declared : context.declaredStreams()) {
            SiteStream stream = context.here(declared).orElse(null);
            if (stream == null || stream.isMirror() || !changes.requireLeader(context.site(), stream)) {
                continue;
            }
            if (declared.isMirrored() && stream.hasInterestRetention() && !context.isUndecided()) {
                changes.edit(stream, StreamForms.frozen(declared), Lists.concat(PARKING_SETTINGS, RETENTION));
            } else if (stream.acceptsWrites()) {
                changes.edit(stream, StreamForms.parked(declared), PARKING_SETTINGS);
            }
            // The consumers of a stream without a mirror continue, so that workers can drain a queue.
            if (declared.isMirrored()) {
                stream.consumers().stream()
                        .filter(consumer -> consumer.ackFloor().isPresent())
                        .forEach(consumer -> changes.edit(
                                stream.id(),
                                consumer,
                                consumer.configAsStandby(context.state().time())));
            }
        }
        return changes.build();
    }

    /** Returns the configuration that parks each stream that has no leader, and would accept writes with one. */
    public SortedMap<StreamId, String> parkLeaderless() {
        var configs = new TreeMap<StreamId, String>();
        for (StreamSpec declared : context.declaredStreams()) {
            SiteStream stream = context.here(declared).orElse(null);
            if (stream != null && !stream.hasLeader() && stream.acceptsWrites()) {
                StreamChanges.Builder changes = context.newChanges();
                changes.edit(stream, StreamForms.parked(declared), PARKING_SETTINGS);
                for (StreamAction edit : changes.build().actions()) {
                    configs.put(stream.id(), StreamEdit.apply(stream.config(), edit.settingChanges()));
                }
            }
        }
        return configs;
    }

    public StreamChanges recordRoles() {
        StreamChanges.Builder changes = context.newChanges();
        for (StreamSpec bucket : context.topology().controlBuckets(context.site(), context.roles())) {
            if (context.here(bucket)
                    .flatMap(existing -> SiteRoles.fromMetadata(existing.metadata()))
                    .equals(Optional.of(context.roles()))) {
                continue;
            }
            List<String> keys = asSettings(bucket.config()
                    .settings()
                    .get("metadata")
                    .propertyStream()
                    .map(Map.Entry::getKey)
                    .toList());
            context.here(bucket)
                    .ifPresentOrElse(existing -> changes.edit(existing, bucket, keys), () -> changes.create(bucket));
        }
        return changes.build();
    }

    /** The promoted stream is parked, because its end is only final once it no longer follows its origin. */
    public StreamChanges promote(Map<StreamId, SettingOverrides> overrides) {
        StreamChanges.Builder changes = context.newChanges();
        for (StreamSpec declared : context.declaredStreams()) {
            StreamSpec live = overrides
                    .getOrDefault(StreamId.of(declared), SettingOverrides.NONE)
                    .applyTo(declared);
            context.here(declared)
                    .filter(SiteStream::isMirror)
                    .filter(mirror ->
                            changes.requireLeader(context.site(), mirror) && requireSoleWriter(declared, changes))
                    .ifPresent(
                            mirror -> changes.edit(mirror, withEpoch(StreamForms.promoted(live)), PROMOTION_SETTINGS));
        }
        return changes.build();
    }

    private StreamSpec withEpoch(StreamSpec stream) {
        return StreamForms.withMetadata(
                stream,
                Map.of(SiteRoles.EPOCH_KEY, Long.toString(context.roles().epoch())));
    }

    private boolean requireSoleWriter(StreamSpec declared, StreamChanges.Builder changes) {
        boolean isOpenThere =
                context.there(declared).filter(SiteStream::acceptsWrites).isPresent();
        if (isOpenThere) {
            changes.waitFor(Messages.format(
                    "stream `%s` still accepts writes in site `%s`", declared.qualifiedName(), context.otherSite()));
        }
        return !isOpenThere;
    }

    /** Returns the promoted streams that have not accepted writes yet. */
    public List<SiteStream> findAwaitingOpening() {
        return context.streamsHere()
                .filter(stream -> stream.hasLeader()
                        && stream.awaitsOpening(context.roles().epoch()))
                .toList();
    }

    /** Returns a clause for each promoted stream that has not accepted writes yet, and has no leader. */
    public List<String> findElectionsBeforeOpening() {
        StreamChanges.Builder changes = context.newChanges();
        context.streamsHere()
                .filter(stream -> stream.awaitsOpening(context.roles().epoch()))
                .forEach(stream -> changes.requireLeader(context.site(), stream));
        return changes.build().waitingFor();
    }

    /**
     * Opens promoted and parked streams, creates those that the site lacks, and resumes the consumers. It removes the
     * records from the metadata of the streams, so the control buckets must have them.
     *
     * @param unsaved the forks that the buckets lack
     */
    public StreamChanges open(Map<StreamId, SettingOverrides> overrides, Map<StreamId, Fork> unsaved) {
        StreamChanges.Builder changes = context.newChanges();
        for (StreamSpec declared : context.declaredStreams()) {
            SiteStream stream = context.here(declared).orElse(null);
            // Clients that have not moved yet can create a stream in the other site, with a new name or with one that
            // is open here.
            boolean needsOpening =
                    !StreamForms.isOfApplication(declared) || (stream != null && !stream.acceptsWrites());
            if ((stream != null && stream.isMirror()) || (needsOpening && !requireSoleWriter(declared, changes))) {
                continue;
            }
            SettingOverrides saved = overrides.getOrDefault(StreamId.of(declared), SettingOverrides.NONE);
            if (stream == null && needsOpening) {
                changes.create(saved.applyTo(declared));
            } else if (stream != null && changes.requireLeader(context.site(), stream)) {
                if ((stream.isParked() || hasRecords(stream)) && !awaitsConsumers(stream, declared)) {
                    open(stream, declared, saved, Optional.ofNullable(unsaved.get(stream.id())), changes);
                }
                resumeConsumers(stream, declared, changes);
            }
        }
        return changes.build();
    }

    /** An interest stream discards at its opening what no consumer needs, so the declared ones are created first. */
    private static boolean awaitsConsumers(SiteStream stream, StreamSpec declared) {
        return MirrorFeed.isNeededBy(declared)
                && declared.presentConsumers().stream()
                        .anyMatch(consumer -> stream.consumer(consumer.name()).isEmpty());
    }

    /** Returns whether a stream has records in its metadata. */
    public static boolean hasRecords(SiteStream stream) {
        return stream.metadata().containsKey(SiteRoles.EPOCH_KEY);
    }

    private void open(
            SiteStream stream,
            StreamSpec declared,
            SettingOverrides overrides,
            Optional<Fork> unsaved,
            StreamChanges.Builder changes) {
        StreamSpec origin = StreamForms.origin(overrides.applyTo(declared));
        StreamSpec wanted = unsaved.map(fork -> withEpoch(StreamForms.withMetadata(origin, fork.toMetadata())))
                .orElse(origin);
        changes.edit(stream, wanted, Lists.concat(findSettingsToOpen(stream, declared, overrides), RECORD_SETTINGS));
    }

    private static List<String> findSettingsToOpen(SiteStream stream, StreamSpec declared, SettingOverrides overrides) {
        if (!stream.isParked()) {
            return List.of();
        }
        if (hasRecords(stream) && Fork.fromMetadata(stream.metadata()).isEmpty()) {
            return Lists.concat(StreamForms.ROLE_SETTINGS, overrides.settings());
        }
        // A former origin has kept all other settings. A stream without a mirror has been parked for a whole epoch.
        return declared.isMirrored()
                ? Lists.concat(StreamForms.INPUT_SETTINGS, MirrorFeed.isNeededBy(declared) ? RETENTION : List.of())
                : Lists.concat(StreamForms.INPUT_SETTINGS, overrides.settings());
    }

    private static void resumeConsumers(SiteStream stream, StreamSpec declared, StreamChanges.Builder changes) {
        for (SiteConsumer consumer : stream.consumers()) {
            if (consumer.isPausedAsStandby() && consumer.ackFloor().isPresent()) {
                changes.edit(stream.id(), consumer, consumer.configWhenOpening());
            }
        }
        declared.presentConsumers().stream()
                .filter(consumer -> stream.consumer(consumer.name()).isEmpty())
                .forEach(consumer -> changes.add(new ConsumerAction.CreateConsumer(
                        stream.id(), consumer.name(), ConsumerEdit.creation(consumer))));
    }

    /** Creates those of declared streams. Each checkpoint creates the others. */
    public StreamChanges createMirrors() {
        StreamChanges.Builder changes = context.newChanges();
        context.declaredStreams().stream()
                .filter(declared -> declared.isMirrored()
                        && !StreamForms.isOfApplication(declared)
                        && context.here(declared).isEmpty())
                .forEach(declared -> changes.create(context.mirrorOf(declared)));
        return changes.build();
    }
}
