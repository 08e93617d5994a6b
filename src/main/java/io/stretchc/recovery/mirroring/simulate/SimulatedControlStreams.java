package io.stretchc.recovery.mirroring.simulate;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.GuardStream;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.ControlStreams;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The control buckets and guards of {@link SimulatedSites}. */
class SimulatedControlStreams implements ControlStreams {
    private final SimulatedSites sites;

    SimulatedControlStreams(SimulatedSites sites) {
        this.sites = sites;
    }

    /** Returns the records of an account, by key. The map may be changed. */
    Map<String, String> records(SiteName site, String account) {
        return sites.find(site, new StreamId(account, ControlBucket.streamName(site)))
                .map(bucket -> bucket.records)
                .orElseGet(TreeMap::new);
    }

    List<String> listRecords(SiteName site, String account, String keyPattern) {
        return records(site, account).keySet().stream()
                .filter(key -> Subjects.covers(keyPattern, key))
                .toList();
    }

    @Override
    public void saveRecord(SiteName site, String account, String key, String value) throws QueryFault {
        records(site, account).put(key, value);
    }

    @Override
    public void removeRecords(SiteName site, String account, String keyPattern) {
        listRecords(site, account, keyPattern).forEach(records(site, account)::remove);
    }

    /** A simulated mirror needs no consumer. */
    @Override
    public void saveFeed(SiteName site, StreamSpec stream) {}

    @Override
    public void saveGuard(SiteName site, StreamSpec guard) throws QueryFault {
        streamsOf(site).put(StreamId.of(guard), SimulatedStream.of(guard));
    }

    @Override
    public void removeGuard(SiteName site, String account) throws QueryFault {
        streamsOf(site).remove(new StreamId(account, GuardStream.name(site)));
    }

    private Map<StreamId, SimulatedStream> streamsOf(SiteName site) throws QueryFault {
        return Optional.ofNullable(sites.running().get(site))
                .orElseThrow(() -> QueryFault.lost(Messages.format("site `%s` is down", site)));
    }
}
