package io.stretchc.recovery.run.session;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamList;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The undeclared streams with no surviving replica that a failover leaves behind. Each is named and journaled before
 * the first peer is removed. Its configuration is saved at the end: servers respond slowly about such a stream, and the
 * other streams must accept writes first.
 */
public record AbandonedStreams(ApplySession session) {
    /** The meta leader waits four seconds for the replicas of a stream before it lists the others. */
    private static final Duration LISTING_TIMEOUT = Duration.ofSeconds(10);

    /** Names a stream for the operator and in the journal, unless that was done before. */
    void add(Step step, StreamId stream) throws RecorderFault {
        if (session.progress.abandonedStreams().stream()
                .noneMatch(entry -> entry.stream().equals(stream))) {
            session.write(new Entry.StreamAbandoned(session.clock().now(), stream, null));
            session.note(
                    step,
                    Messages.format(
                            "Warning: undeclared stream `%s` has no replica on a surviving server. The failover continues without its messages.",
                            stream.path()));
        }
    }

    /** Journals the configurations that are not saved yet, and returns a sentence for each of these streams. */
    public List<String> saveConfigurations(ClusterSnapshot snapshot) throws RecorderFault {
        var listings = new HashMap<String, Listing>();
        var sentences = new ArrayList<String>();
        for (Entry.StreamAbandoned entry : session.progress.abandonedStreams()) {
            StreamId stream = entry.stream();
            if (entry.config() != null) {
                continue;
            }
            Optional<String> config = stream.in(snapshot)
                    .filter(state -> state.config().isKnown())
                    .map(state -> state.config().json())
                    .or(() -> listings.computeIfAbsent(stream.account(), this::list)
                            .configOf(stream));
            if (config.isPresent()) {
                session.write(
                        new Entry.StreamAbandoned(session.clock().now(), stream, JsonRedaction.redact(config.get())));
                sentences.add(describeSaved(stream, snapshot));
            } else if (!listings.computeIfAbsent(stream.account(), this::list).showsDeletionOf(stream)) {
                sentences.add(Messages.format("""
                        Warning: stream `%s` is unavailable, and its configuration could not be saved. The meta leader \
                        keeps it, and shows it in the response to `$JS.API.STREAM.LIST` once it considers the lost \
                        servers offline, which takes up to four minutes.""", stream.path()));
            }
        }
        return sentences;
    }

    private String describeSaved(StreamId stream, ClusterSnapshot snapshot) {
        if (session.plan().losses().stream().anyMatch(loss -> loss.id().equals(stream))) {
            return Messages.format("The journal has the configuration of stream `%s`.", stream.path());
        }
        String state = stream.in(snapshot).isPresent()
                ? "exists again on the surviving servers, without any earlier messages"
                : "is unavailable until you delete it, and create or restore it";
        return Messages.format("Warning: stream `%s` %s. The journal has its configuration.", stream.path(), state);
    }

    /**
     * What the meta leader lists for an account.
     *
     * @param names the names of all streams; null if they could not be listed
     */
    private record Listing(@Nullable Set<String> names, Map<String, String> configs) {
        Optional<String> configOf(StreamId stream) {
            return Optional.ofNullable(configs.get(stream.name()));
        }

        boolean showsDeletionOf(StreamId stream) {
            return names != null && !names.contains(stream.name());
        }
    }

    private Listing list(String account) {
        var configs = new HashMap<String, String>();
        try {
            Optional<ClusterQuery> query = session.setup.cluster().account(account);
            if (query.isEmpty()) {
                return new Listing(null, configs);
            }
            SortedSet<String> names = JetStreamList.read(
                    query.get(),
                    "STREAM.LIST",
                    "streams",
                    LISTING_TIMEOUT,
                    info -> configs.put(
                            info.path("config").path("name").asText(), JsonText.toLine(info.path("config"))));
            names.addAll(configs.keySet());
            return new Listing(names, configs);
        } catch (QueryFault | JetStreamList.ListingException e) {
            return new Listing(null, configs);
        }
    }
}
