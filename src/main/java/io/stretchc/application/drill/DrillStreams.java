package io.stretchc.application.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.drill.codec.StreamDraft;
import io.stretchc.drill.random.RandomDrillStream;
import io.stretchc.drill.random.SiteTags;
import io.stretchc.language.topology.StreamSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates and edits the streams of a drill, other than those that {@code lab load} creates itself. */
record DrillStreams(DrillSession session) {
    /**
     * Returns the declared streams that the load can publish to. If the topology has a suitable placement, this also
     * creates and returns a stream that keeps its quorum without the target site, so that the report shows both cases.
     */
    List<String> createDefaults() throws DrillException {
        DrillTarget target = session.target();
        var names = new ArrayList<String>();
        for (StreamSpec spec : session.topology().source().streams()) {
            boolean acceptsMessages =
                    !spec.config().subjects().isEmpty() && spec.config().mirror() == null;
            if (acceptsMessages && spec.account().text().equals(target.account().orElse(""))) {
                names.add(spec.name().text());
            }
        }
        if (session.cluster().loadAccountCredentials() != null
                && !target.majorityElsewhereTags().isEmpty()) {
            names.addAll(create(List.of(RandomDrillStream.log("DRILL_MOST", 3, target.majorityElsewhereTags()))));
        }
        return names;
    }

    /**
     * Does what {@link #createDefaults} does, and adds a stream with all its replicas in the target site.
     *
     * @param enabledSettings boolean settings to enable on that stream, such as {@code allow_atomic}
     */
    List<String> createWithSiteLocalStream(String... enabledSettings) throws DrillException {
        var names = new ArrayList<>(createDefaults());
        int replicas = Math.min(3, session.target().servers().size());
        var siteLocal = RandomDrillStream.log("DRILL_LOST", replicas, List.of(findExclusiveSiteTag()));
        names.addAll(create(List.of(siteLocal), enabledSettings));
        return names;
    }

    /** Finds a tag that all servers of the target site have, and no other server has. */
    private String findExclusiveSiteTag() throws DrillException {
        return SiteTags.findExclusive(
                        session.topology().backbone(), session.target().servers())
                .orElseThrow(() -> new DrillException(
                        "Cannot place a stream only in " + session.target().label()
                                + ": this drill needs a tag that all of its servers have, and no other server has."));
    }

    /** Creates the streams that do not exist yet, and their consumers. Returns the names of those to publish to. */
    List<String> create(List<RandomDrillStream> streams, String... enabledSettings) throws DrillException {
        if (session.cluster().loadAccountCredentials() == null) {
            throw new DrillException("Cannot create the drill's streams: the topology has no account with JetStream.");
        }
        for (RandomDrillStream stream : streams) {
            if (readConfig(stream.name()).isEmpty()) {
                requestUntilAccepted(
                        "STREAM.CREATE." + stream.name(),
                        StreamDraft.streamRequest(stream, stream.tags(), enabledSettings));
            }
            if (stream.consumer() != RandomDrillStream.Consumer.NONE) {
                requestUntilAccepted(
                        "CONSUMER.DURABLE.CREATE." + stream.name() + "." + StreamDraft.CONSUMER_NAME,
                        StreamDraft.consumerRequest(stream));
            }
        }
        return streams.stream()
                .filter(RandomDrillStream::receivesLoad)
                .map(RandomDrillStream::name)
                .toList();
    }

    /**
     * Repeats a create request until it succeeds. A request without a response may have been executed. Its repetition
     * then fails with "name in use", because the server has added defaults to the configuration, and that counts as
     * success.
     */
    private void requestUntilAccepted(String api, String payload) throws DrillException {
        DrillShell.await(() -> {
            Reply reply = session.cluster().request(api, payload);
            if (!(reply instanceof Reply.Answer)) {
                return "request " + api + " got no response";
            }
            return reply.error()
                    .filter(error -> !error.is(ErrorCode.STREAM_NAME_IN_USE))
                    .map(error -> "request " + api + " failed: " + error.text())
                    .orElse("");
        });
    }

    /**
     * Scales undeclared streams back up after a recovery has scaled them down, which the plan leaves to the operator.
     *
     * @return whether all streams had their replicas already
     */
    boolean restoreReplicas(List<RandomDrillStream> streams, ClusterSnapshot snapshot) throws DrillException {
        boolean allRestored = true;
        for (RandomDrillStream stream : streams) {
            Optional<StreamConfig> scaledDown = snapshot.streams().stream()
                    .filter(state -> state.name().equals(stream.name()))
                    .map(StreamState::config)
                    .filter(config -> config.replicas() > 0 && config.replicas() < stream.replicas())
                    .findFirst();
            if (!stream.declared() && scaledDown.isPresent()) {
                allRestored = false;
                String update =
                        StreamDraft.streamRequest(stream, scaledDown.get().placementTags());
                session.cluster().request("STREAM.UPDATE." + stream.name(), update);
            }
        }
        return allRestored;
    }

    /** Changes the number of replicas of a stream and keeps its other settings, as {@code nats stream edit} does. */
    void changeReplicas(String stream) throws DrillException {
        Optional<ParsedStreamConfig> config = readConfig(stream);
        if (config.isPresent()) {
            int replicas = config.get().replicas() == 1 ? 3 : 2;
            session.cluster()
                    .request(
                            "STREAM.UPDATE." + stream,
                            config.get().withReplicas(replicas).toJson());
        }
    }

    /** Returns the configuration of a stream; empty if it does not exist or no server responds. */
    private Optional<ParsedStreamConfig> readConfig(String stream) throws DrillException {
        JsonNode config =
                session.cluster().request("STREAM.INFO." + stream, "").tree().path("config");
        return config.isObject() ? Optional.of(ParsedStreamConfig.from(config)) : Optional.empty();
    }
}
