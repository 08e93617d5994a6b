package io.stretchc.application.drill;

import io.stretchc.cluster.observe.JetStreamError;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.drill.codec.StreamDraft;
import io.stretchc.drill.random.RandomDrillStream;
import io.stretchc.language.topology.StreamSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The streams that a drill loads besides those of the load itself: the declared streams, and one that has most of its copies in the other sites, so that the drill sees clients of both kinds.
 */
record DrillStreams(DrillSession session) {
    /** The configuration in the answer about a stream, around its number of replicas. */
    private static final Pattern CONFIG =
            Pattern.compile("\"config\":(\\{.*?\"num_replicas\":)(\\d+)(.*?\\}),\"created\"", Pattern.DOTALL);

    /** The error code of a name that is in use with another configuration, which defaults make of the same one. */
    private static final String NAME_IN_USE = "/10058";

    /**
     * Creates the streams that are missing; returns the names of all.
     *
     * @param inTheSite whether one of them is to live only in the site that will be lost
     * @param settings settings of that one that are true, such as {@code allow_atomic}
     */
    List<String> create(boolean inTheSite, String... settings) throws DrillException {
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
        if (inTheSite) {
            int replicas = Math.min(3, target.servers().size());
            names.addAll(create(
                    List.of(RandomDrillStream.log("DRILL_LOST", replicas, List.of(findExclusiveSiteTag()))), settings));
        }
        return names;
    }

    /** Finds a tag that all servers of the site have and no other server has. */
    private String findExclusiveSiteTag() throws DrillException {
        List<ServerModel> voters = session.topology().backbone().voters();
        return voters.stream()
                .flatMap(v -> v.tags().stream())
                .sorted()
                .filter(t -> voters.stream()
                        .allMatch(v -> v.tags().contains(t)
                                == session.target().servers().contains(v.name())))
                .findFirst()
                .orElseThrow(() -> new DrillException(
                        "No stream can live in the site alone: its servers have no tag in common that no other server"
                                + " has."));
    }

    /** Creates those of these streams that the topology does not declare, with these settings; returns the names of those to load. */
    List<String> create(List<RandomDrillStream> streams, String... settings) throws DrillException {
        if (session.cluster().loadAccountCredentials() == null) {
            throw new DrillException("The topology has no account in which streams can be created.");
        }
        for (RandomDrillStream stream : streams) {
            if (!config(stream.name()).find()) {
                requestUntilAccepted(
                        "STREAM.CREATE." + stream.name(), StreamDraft.streamRequest(stream, stream.tags(), settings));
            }
            if (stream.consumer() != RandomDrillStream.Consumer.NONE) {
                requestUntilAccepted(
                        "CONSUMER.DURABLE.CREATE." + stream.name() + ".C", StreamDraft.consumerRequest(stream));
            }
        }
        return streams.stream()
                .filter(RandomDrillStream::receivesLoad)
                .map(RandomDrillStream::name)
                .toList();
    }

    /** A request without an answer may have been carried out: the stream then exists when it is sent again. */
    private void requestUntilAccepted(String api, String request) throws DrillException {
        DrillShell.await(() -> {
            String answer = session.cluster().request(api, request);
            String fault = answer.isEmpty()
                    ? "no server answers"
                    : JetStreamError.in(answer)
                            .filter(e -> !e.contains(NAME_IN_USE))
                            .orElse("");
            return fault.isEmpty() ? "" : "the request " + api + " failed: " + fault;
        });
    }

    /**
     * Gives undeclared streams back the replicas that a recovery took from them, as its plan asks for; returns whether all have
     * them.
     */
    boolean restoreReplicas(List<RandomDrillStream> streams, ClusterSnapshot snapshot) throws DrillException {
        boolean all = true;
        for (RandomDrillStream stream :
                streams.stream().filter(s -> !s.declared()).toList()) {
            Optional<StreamConfig> has = snapshot.streams().stream()
                    .filter(s -> s.name().equals(stream.name()))
                    .map(StreamState::config)
                    .filter(c -> c.replicas() > 0 && c.replicas() < stream.replicas())
                    .findFirst();
            if (has.isPresent()) {
                all = false;
                List<String> tags = has.get().placementTags();
                session.cluster().request("STREAM.UPDATE." + stream.name(), StreamDraft.streamRequest(stream, tags));
            }
        }
        return all;
    }

    /** Gives a stream another number of replicas, and leaves its other settings, as {@code nats stream edit} does. */
    void changeReplicas(String stream) throws DrillException {
        Matcher config = config(stream);
        if (config.find()) {
            String replicas = config.group(2).equals("1") ? "3" : "2";
            session.cluster().request("STREAM.UPDATE." + stream, config.group(1) + replicas + config.group(3));
        }
    }

    private Matcher config(String stream) throws DrillException {
        return CONFIG.matcher(session.cluster().request("STREAM.INFO." + stream, ""));
    }
}
