package io.stretchc.backups.store;

import io.stretchc.backups.codec.ConsumerRequest;
import io.stretchc.backups.codec.StreamInspector;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.manifest.BackupManifest.Consumer;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recreates the durable consumers that the manifest of a backup has and the restored stream lacks. Up to 2.14, an
 * archive has only the consumers that are stored on the stream leader; from 2.15 on, it has none if any was unreachable.
 * A server also deletes restored consumers if its check for orphans, 30 s after its start, runs before it has asked the
 * meta leader to assign them.
 */
public final class ConsumerRestore {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration ASSIGNMENT_POLL_INTERVAL = Duration.ofMillis(200);

    /** Ten seconds. A server asks for the assignments when the restore ends, and repeats that every second. */
    private static final int ASSIGNMENT_POLLS = 50;

    private final StoredBackup.Verified backup;

    /** The consumers of the archive that the server has not restored. */
    private final Set<String> dropped = new ConcurrentSkipListSet<>();

    public ConsumerRestore(StoredBackup.Verified backup) {
        this.backup = backup;
    }

    public StoredBackup.Verified backup() {
        return backup;
    }

    /** Returns whether the backup has or names any consumer. */
    public boolean isNeeded() {
        return !backup.contents().consumers().isEmpty() || !remarks().isEmpty();
    }

    /** Returns the consumers of the archive that the server has not restored, and that no manifest describes. */
    public List<String> unrecoverable() {
        Set<String> described = savedConsumers().map(Consumer::name).collect(Collectors.toSet());
        return dropped.stream().filter(name -> !described.contains(name)).toList();
    }

    private Stream<Consumer> savedConsumers() {
        return backup.manifest().map(BackupManifest::consumers).orElse(List.of()).stream();
    }

    /** Returns the consumers to recreate. */
    public List<Consumer> consumers() {
        return savedConsumers()
                .filter(consumer ->
                        !backup.contents().consumers().contains(consumer.name()) || dropped.contains(consumer.name()))
                .filter(ConsumerRequest::isDurable)
                .toList();
    }

    /**
     * Returns what the operator must know about the consumers after the restore; empty if all came from the archive.
     */
    public List<String> remarks() {
        var remarks = new ArrayList<String>();
        List<String> recreated = consumers().stream().map(Consumer::name).toList();
        if (!recreated.isEmpty()) {
            remarks.add(Messages.format("""
                    Consumers recreated from the manifest: %s. [It resumes after its|They resume after their] ack
                    floor, so some messages may be redelivered.""", recreated));
        }

        if (!recreated.isEmpty()
                && backup.file().removesAcknowledgedMessages()
                && !backup.contents().consumers().isEmpty()) {
            remarks.add(Messages.format(
                    """
                    WARNING: messages may be missing. With %s retention, nats-server may have removed messages for these
                    consumers before they were recreated. The backup has %s [message|messages].""", backup.file().retention(), backup.file().counts().messages()));
        }
        List<String> unreachable =
                backup.manifest().map(BackupManifest::unreachableConsumers).orElse(List.of());
        List<String> outdated = unreachable.stream().filter(recreated::contains).toList();
        List<String> absent =
                unreachable.stream().filter(name -> !recreated.contains(name)).toList();
        if (!outdated.isEmpty()) {
            remarks.add(Messages.format("""
                    Consumers with an outdated or reset position: %s. [It|They] had no leader during the
                    backup.""", outdated));
        }
        if (!absent.isEmpty()) {
            remarks.add(Messages.format("""
                    Consumers NOT RESTORED: %s. [It|They] had no leader during the backup. Recreate [it|them]
                    manually.""", absent));
        }
        if (!unrecoverable().isEmpty()) {
            remarks.add(Messages.format("""
                    Consumers NOT RESTORED: %s. nats-server has deleted [it|them], and no manifest has [its|their]
                    settings. Delete the stream, and restore it again.""", unrecoverable()));
        }
        return remarks;
    }

    /** Creates the consumers that do not exist yet, and so can be retried. Returns why some are still missing. */
    public Optional<String> createMissing(ClusterQuery account) throws QueryFault {
        String stream = backup.file().stream();
        var inspector = new StreamInspector(account);
        Optional<StreamInspector.Info> info = inspector.info(stream);
        Optional<Set<String>> existing = awaitAssignments(inspector);
        if (info.isEmpty() || existing.isEmpty()) {
            return Optional.of("the consumers of the stream cannot be listed");
        }
        findAwaited(existing.get()).forEach(dropped::add);
        int streamReplicas = info.get().replicas();
        var failures = new ArrayList<String>();
        for (Consumer consumer : consumers()) {
            if (existing.get().contains(consumer.name())) {
                continue;
            }
            ClusterQuery.Reply reply = account.ask(
                    "$JS.API.CONSUMER.CREATE." + stream + "." + consumer.name(),
                    ConsumerRequest.create(consumer, backup.file(), streamReplicas),
                    TIMEOUT);
            Optional<String> error = reply instanceof ClusterQuery.Reply.Answer
                    ? reply.error().map(JetStreamApiError::text)
                    : Optional.of("no response");
            error.ifPresent(reason ->
                    failures.add(Messages.quote(consumer.name()) + " (" + Messages.sanitizeSentence(reason) + ")"));
        }
        return failures.isEmpty() ? Optional.empty() : Optional.of("cannot create " + String.join(", ", failures));
    }

    /** Lists the consumers once those of the archive are assigned, or else when that can no longer be expected. */
    private Optional<Set<String>> awaitAssignments(StreamInspector inspector) throws QueryFault {
        Optional<Set<String>> existing = inspector.consumerNames(backup.file().stream());
        for (int poll = 0; poll < ASSIGNMENT_POLLS; poll++) {
            if (existing.isEmpty() || findAwaited(existing.get()).isEmpty()) {
                break;
            }
            inspector.account().pause(ASSIGNMENT_POLL_INTERVAL);
            existing = inspector.consumerNames(backup.file().stream());
        }
        return existing;
    }

    /** Returns the consumers of the archive that are still to appear. An ephemeral one may have expired already. */
    private List<String> findAwaited(Set<String> existing) {
        Set<String> ephemeral = savedConsumers()
                .filter(consumer -> !ConsumerRequest.isDurable(consumer))
                .map(Consumer::name)
                .collect(Collectors.toSet());
        return backup.contents().consumers().stream()
                .filter(name -> !existing.contains(name) && !ephemeral.contains(name) && !dropped.contains(name))
                .toList();
    }
}
