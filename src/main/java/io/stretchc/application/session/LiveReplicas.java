package io.stretchc.application.session;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.observe.probe.GapProbe;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.nats.ReplicaListing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the replicas of streams over the connections to their accounts. */
public record LiveReplicas(LiveAccounts accounts) implements GapProbe.Replicas {
    @Override
    public boolean canRead(StreamState stream) {
        return accounts.hasCredentials(stream.account());
    }

    @Override
    public long readLastSequence(StreamState stream) throws QueryFault {
        return leaderOf(stream).readInfo().at("/state/last_seq").asLong();
    }

    @Override
    public Optional<Map<ServerName, SequenceSet>> list(StreamState stream, List<ServerName> servers, long lastSequence)
            throws QueryFault {
        try {
            return new ReplicaListing(accounts.client(stream.account()), leaderOf(stream), stream)
                    .read(servers, lastSequence);
        } catch (QueryFault e) {
            if (e.reason() == QueryFault.Reason.LOGIN || e.reason() == QueryFault.Reason.TLS) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public void pause(StreamState stream, Duration time) throws QueryFault {
        accounts.query(stream.account()).pause(time);
    }

    private MessageReader leaderOf(StreamState stream) throws QueryFault {
        return new MessageReader(
                accounts.query(stream.account()), MessageReader.LOCAL_API, stream.name(), Timeouts.DEFAULT.request());
    }
}
