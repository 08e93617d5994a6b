package io.stretchc.recovery.stages.replace.simulate;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import io.stretchc.recovery.stages.replace.run.StreamTransfer;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;

/** Restores the archives of a {@link SimulatedParts}, with all durable consumers. */
record SimulatedTransfer(SimulatedParts cluster, String formerAccount, String account) implements StreamTransfer {
    @Override
    public List<String> copy(ReplacementForm stream) throws QueryFault {
        SimulatedPart archived = cluster.require(new StreamId(formerAccount, stream.name()));
        var restored = new SimulatedPart(stream);
        restored.copyFrom(archived);
        restored.consumers.putAll(archived.consumers);
        cluster.create(new StreamId(account, stream.name()), restored);
        return List.copyOf(archived.consumers.keySet());
    }

    @Override
    public Duration findLifeOfRemovedIds(String stream) {
        return Duration.ZERO;
    }

    @Override
    public boolean isAssigned(String stream) {
        return cluster.streams().containsKey(new StreamId(account, stream));
    }

    @Override
    public long findReplicatedEnd(String stream) throws QueryFault {
        return cluster.require(new StreamId(account, stream)).lastSequence;
    }
}
