package io.stretchc.backups.store;

import io.stretchc.backups.codec.ConsumerRequest;
import io.stretchc.backups.codec.StreamInspector;
import io.stretchc.backups.manifest.BackupManifest.Consumer;
import io.stretchc.backups.manifest.BackupManifest.Position;
import io.stretchc.cluster.snapshot.ConsumerState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the consumers of a stream for its manifest, from the most current source that has each. */
final class SavedConsumers {
    private static final Position START = new Position(0, 0);

    private final SortedMap<String, Consumer> consumers = new TreeMap<>();
    private final SortedSet<String> unreachable = new TreeSet<>();

    /**
     * Takes each consumer from the JetStream API's list, or else from the reports of the servers.
     *
     * @param listed empty without a meta leader
     * @param observed the consumers in the reports of the servers
     */
    SavedConsumers(Optional<StreamInspector.Inspection> listed, List<ConsumerState> observed) {
        listed.ifPresent(list -> {
            list.consumers().forEach(consumer -> consumers.put(consumer.name(), consumer));
            unreachable.addAll(list.unreachable());
        });
        for (ConsumerState state : observed) {
            if (listed.isEmpty() || unreachable.contains(state.name())) {
                add(state);
            }
        }
    }

    private void add(ConsumerState state) {
        ConsumerState.Live progress = state.live();
        if (state.isListedOnly()) {
            unreachable.add(state.name());
        } else if (!state.durable()) {
            unreachable.remove(state.name());
        } else if (progress == null) {
            unreachable.add(state.name());
            consumers.put(state.name(), new Consumer(state.name(), START, START, state.json()));
        } else {
            unreachable.remove(state.name());
            var delivered = new Position(progress.deliveredConsumerSequence(), progress.delivered());
            var ackFloor = new Position(progress.ackFloorConsumer(), progress.ackFloor());
            consumers.put(state.name(), new Consumer(state.name(), delivered, ackFloor, state.json()));
        }
    }

    /** Takes the consumers that are unreachable now from the backup that is being replaced. */
    void keepUnreachable(List<Consumer> previous) {
        previous.stream()
                .filter(consumer -> unreachable.contains(consumer.name()))
                .filter(ConsumerRequest::isDurable)
                .forEach(consumer -> consumers.put(consumer.name(), consumer));
    }

    List<Consumer> all() {
        return List.copyOf(consumers.values());
    }

    /** Returns the names of the consumers that have no leader and are not in the archive either. */
    List<String> unreachable(Set<String> archived) {
        return unreachable.stream().filter(name -> !archived.contains(name)).toList();
    }

    boolean hasUnreachable() {
        return !unreachable.isEmpty();
    }
}
