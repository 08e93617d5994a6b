package io.stretchc.recovery.mirroring.sync;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.ControlStreams;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.ReplicaProcesses;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the last comparison of a stream's two copies has found. It is a record in the control bucket of a site.
 *
 * @param compared for each site, the {@link ReplicaProcesses} that had lost no message other than the kept ones
 * @param leaders for each site, the one of them that led
 * @param kept the messages that this site keeps because the other one may have lost them
 * @param reusedSequence one under which the two copies have different messages; 0 if none is known
 */
public record LossRecord(
        Map<SiteName, Set<String>> compared, Map<SiteName, String> leaders, SequenceSet kept, long reusedSequence) {
    private static final LossRecord EMPTY = new LossRecord(Map.of(), Map.of(), SequenceSet.EMPTY, 0);

    /** More ranges are merged into one, which bounds the size of a record. */
    private static final int MAX_RANGES = 100;

    /** Returns the record of a stream, which is empty if the site has none. */
    public static LossRecord read(StreamHistory history, SiteName site, StreamId stream) throws QueryFault {
        return history.findRecord(site, stream.account(), keyOf(stream))
                .map(LossRecord::parse)
                .orElse(EMPTY);
    }

    /**
     * Returns whether the replicas of a stream in a site are exactly the processes that were last compared. One that has
     * started, joined or left since may have led with an incomplete store, which its followers copy when they catch up.
     */
    public static boolean isUnchanged(MirroredState state, SiteName site, StreamId stream, StreamHistory history)
            throws QueryFault {
        ReplicaProcesses processes = state.processesOf(site, stream);
        boolean wasCompared = false;
        for (SiteName holder : state.sites().keySet()) {
            Set<String> ids = read(history, holder, stream).compared().get(site);
            if (processes.ids().equals(ids)) {
                return true;
            }
            wasCompared |= ids != null;
        }
        return !wasCompared && processes.lastRestart().isEmpty();
    }

    /** Returns whether the processes that had a stream when it was last compared still run, whether or not they have it now. */
    public static boolean areStillRunning(MirroredState state, SiteName site, StreamId stream, StreamHistory history)
            throws QueryFault {
        Set<String> running = state.site(site).map(SiteState::runningProcesses).orElse(Set.of());
        for (SiteName holder : state.sites().keySet()) {
            Set<String> ids = read(history, holder, stream).compared().get(site);
            if (ids != null && running.containsAll(ids)) {
                return true;
            }
        }
        return false;
    }

    /** Starts the record of a new mirror, in place of that of an earlier one. */
    public static void begin(ControlStreams control, StageContext mirrors, StreamId stream) throws QueryFault {
        EMPTY.withCompared(mirrors.otherSite(), mirrors.state().processesOf(mirrors.otherSite(), stream))
                .save(control, mirrors.site(), stream);
    }

    public static void remove(ControlStreams control, SiteName site, StreamId stream) throws QueryFault {
        control.removeRecords(site, stream.account(), keyOf(stream));
    }

    /** Returns whether the leader of a stream in a site is the process that led when it was last compared. */
    static boolean hasSameLeader(MirroredState state, SiteName site, StreamId stream, StreamHistory history)
            throws QueryFault {
        Optional<String> leader = state.processesOf(site, stream).leader();
        for (SiteName holder : state.sites().keySet()) {
            String recorded = read(history, holder, stream).leaders().get(site);
            if (leader.filter(id -> id.equals(recorded)).isPresent()) {
                return true;
            }
        }
        return false;
    }

    public void save(ControlStreams control, SiteName site, StreamId stream) throws QueryFault {
        control.saveRecord(site, stream.account(), keyOf(stream), toJson());
    }

    private static String keyOf(StreamId stream) {
        return "losses." + stream.name();
    }

    public LossRecord withCompared(SiteName site, ReplicaProcesses processes) {
        var all = new HashMap<>(compared);
        all.put(site, processes.ids());
        all.values().removeIf(Set::isEmpty);
        var allLeaders = new HashMap<>(leaders);
        allLeaders.compute(site, (key, earlier) -> processes.leader().orElse(null));
        return new LossRecord(all, allLeaders, kept, reusedSequence);
    }

    LossRecord withKept(SequenceSet messages) {
        boolean isTooLarge = messages.ranges().size() > MAX_RANGES;
        return new LossRecord(
                compared,
                leaders,
                isTooLarge ? SequenceSet.between(messages.first(), messages.last()) : messages,
                reusedSequence);
    }

    LossRecord withAlsoKept(SequenceSet messages) {
        SequenceSet all = SequenceSet.between(1, Long.MAX_VALUE - 1);
        return withKept(all.minus(all.minus(kept).minus(messages)));
    }

    LossRecord withReusedSequence(long sequence) {
        return new LossRecord(compared, leaders, kept, sequence);
    }

    private String toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ObjectNode sites = json.putObject("compared");
        new TreeMap<>(compared).forEach((site, ids) -> new TreeSet<>(ids).forEach(sites.putArray(site.text())::add));
        ObjectNode leaderIds = json.putObject("leaders");
        new TreeMap<>(leaders).forEach((site, id) -> leaderIds.put(site.text(), id));
        ArrayNode ranges = json.putArray("kept");
        kept.ranges().forEach(range -> ranges.addArray().add(range.first()).add(range.last()));
        return JsonText.toLine(json.put("reused_sequence", reusedSequence));
    }

    private static LossRecord parse(String text) {
        JsonNode json = JsonText.parseOrMissing(text);
        var compared = new HashMap<SiteName, Set<String>>();
        json.path("compared")
                .properties()
                .forEach(
                        site -> compared.put(new SiteName(site.getKey()), Set.copyOf(JsonText.texts(site.getValue()))));
        var leaders = new HashMap<SiteName, String>();
        json.path("leaders")
                .properties()
                .forEach(site ->
                        leaders.put(new SiteName(site.getKey()), site.getValue().asText()));
        List<SequenceSet.Range> ranges = json.path("kept")
                .valueStream()
                .map(range -> new SequenceSet.Range(
                        range.path(0).asLong(), range.path(1).asLong()))
                .toList();
        return new LossRecord(
                compared,
                leaders,
                new SequenceSet(ranges),
                json.path("reused_sequence").asLong());
    }
}
