package io.stretchc.recovery.stages.replace.simulate;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The origin of a replacement and its copies, with a publisher that writes after every change. It rejects what nats-server would,
 * and records the changes after which a message is in no stream, or two streams accept writes.
 */
final class SimulatedParts {
    private final ServerVersion version;
    private final SortedMap<StreamId, SimulatedPart> streams = new TreeMap<>();
    private final SortedSet<Long> acknowledged = new TreeSet<>();
    private final List<String> violations = new ArrayList<>();
    private final Runnable afterChange;

    SimulatedParts(PendingReplacement pending, ServerVersion version, Runnable afterChange) {
        this.version = version;
        this.afterChange = afterChange;
        long last = pending.source().maxOverReplicas(StreamState.Replica::lastSequence) + 1;
        pending.parts().forEach(part -> streams.put(StreamId.of(part), SimulatedPart.of(part, last)));
        acknowledged.add(last);
    }

    SortedMap<StreamId, SimulatedPart> streams() {
        return streams;
    }

    /** Returns clauses, in the order in which they became true. */
    List<String> violations() {
        return violations;
    }

    SimulatedPart require(StreamId id) throws QueryFault {
        return Optional.ofNullable(streams.get(id)).orElseThrow(() -> reject(id, "it does not exist"));
    }

    void create(StreamId id, SimulatedPart stream) throws QueryFault {
        if (streams.containsKey(id)) {
            throw reject(id, "it exists");
        }
        requireValid(id, "{}", stream.form);
        streams.put(id, stream);
        recordChange();
    }

    void update(StreamId id, ReplacementForm form) throws QueryFault {
        SimulatedPart stream = require(id);
        Optional<SettingChange> immutable = findChanges(stream.form.json(), form).stream()
                .flatMap(change -> change.details().stream())
                .filter(change -> !StreamUpdateRules.accepts(change, version))
                .findFirst();
        if (immutable.isPresent()) {
            throw reject(id, "no update can do this: " + immutable.get().describe());
        }
        // nats-server itself gives a sealed stream the other settings that it needs.
        if (!StreamEdit.sealing().isAppliedIn(form.json())) {
            requireValid(id, stream.form.json(), form);
        }
        stream.form = form;
        recordChange();
    }

    void delete(StreamId id) {
        streams.remove(id);
        recordChange();
    }

    private void requireValid(StreamId id, String before, ReplacementForm form) throws QueryFault {
        List<String> conflicts = StreamUpdateRules.incompatibilities(before, findChanges(before, form));
        if (!conflicts.isEmpty()) {
            throw reject(id, conflicts.get(0));
        }
    }

    private static List<StreamSettingChange> findChanges(String before, ReplacementForm after) {
        return StreamSettingChange.between(before, after.json());
    }

    private QueryFault reject(StreamId id, String cause) {
        violations.add(Messages.format("nats-server rejects a request for stream `%s`: ", id) + cause);
        return QueryFault.lost(cause);
    }

    /** Lets the publisher write and the mirrors catch up, and checks the result. */
    void recordChange() {
        List<SimulatedPart> open =
                streams.values().stream().filter(stream -> stream.form.isOpen()).toList();
        if (open.size() > 1) {
            violations.add("two streams accept its writes");
        } else if (open.size() == 1) {
            publish(open.get(0));
        }
        streams.forEach((id, stream) -> findOriginOfMirror(id, stream).ifPresent(stream::copyFrom));
        if (streams.values().stream().noneMatch(this::hasAllMessages)) {
            violations.add("no stream has all its messages");
        }
        afterChange.run();
    }

    private void publish(SimulatedPart stream) {
        long sequence = stream.lastSequence + 1;
        stream.store(sequence);
        if (!acknowledged.add(sequence)) {
            violations.add("two messages get the same sequence");
        }
    }

    private Optional<SimulatedPart> findOriginOfMirror(StreamId id, SimulatedPart stream) {
        return stream.form.isMirror()
                ? stream.form.findOrigin().map(origin -> streams.get(new StreamId(id.account(), origin)))
                : Optional.empty();
    }

    private boolean hasAllMessages(SimulatedPart stream) {
        return stream.messages.size() == acknowledged.size() && !stream.form.isMirror();
    }
}
