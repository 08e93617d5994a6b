package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.RemovalStream;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.Bytes;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.ControlStreams;
import io.stretchc.recovery.steps.StreamId;
import java.util.Optional;

/**
 * Saves messages that count as deleted before their last copy is removed. nats-server keeps no record of a deletion, and a
 * running store can lose messages without a report, so no witness of {@link PossibleLosses} is a proof.
 *
 * @param site the one that still has them
 */
public record UnprovenDeletions(ControlStreams control, MirroredTopology topology, SiteName site) {
    /** Returns why the messages must stay, as a clause; empty if they are saved. */
    public Optional<String> save(StreamId stream, SequenceSet messages) throws QueryFault {
        if (messages.isEmpty()) {
            return Optional.empty();
        }
        return control.saveMessages(site, stream, messages, findShareOfServers())
                .map(cause -> Messages.format(
                        "stream `%s` in site `%s` cannot take %s that `%s` lacks in the other site (%s)",
                        RemovalStream.name(site), site, PossibleLosses.describe(messages), stream, cause));
    }

    private long findShareOfServers() {
        long parts = (long) RemovalStream.PARTS_OF_STORAGE
                * topology.streamAccounts().size();
        return topology.resolve(SiteView.ofServers(site)).backbone().servers().stream()
                .mapToLong(server -> Bytes.limitOrZero(server.limits().maxFileStore()))
                .filter(limit -> limit > 0)
                .map(limit -> limit / parts)
                .reduce(RemovalStream.MAX_BYTES, Math::min);
    }
}
