package io.stretchc.recovery.stages.replace.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a mirror from consuming the messages of its origin. A work queue removes a job that its mirror has received, unless another
 * consumer still needs it (2.12.15, 2.15.4). So a paused consumer takes the subjects that no worker has, and the mirror reads only
 * what some consumer covers. A job on any other subject stays in the origin, where the comparison finds it.
 */
record JobKeeper(ReplacementSession session, String origin, String copy) {
    private static final int MAX_SUBJECTS = 1000;

    /** Returns the subjects that the mirror of a work queue may read; none if it may read all. */
    List<String> protect() throws ApplyFailure, QueryFault {
        List<JsonNode> workers = readConfigs();
        if (workers.isEmpty()) {
            createKeeper(List.of());
            return List.of();
        }
        var covered = new ArrayList<String>();
        for (JsonNode worker : workers) {
            List<String> filters = ConsumerSpec.filtersOf(worker::path);
            if (filters.isEmpty()) {
                return List.of();
            }
            covered.addAll(filters);
        }
        List<String> others = Subjects.findUncovered(session.streams().listSubjects(origin), covered);
        if (others.size() > MAX_SUBJECTS) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.UNPLANNED_LOSS, """
                    it has jobs on more than %s subjects that no consumer covers, and its copy would consume them. \
                    Create a consumer for them""", MAX_SUBJECTS);
        }
        if (!others.isEmpty()) {
            createKeeper(others);
        }
        covered.addAll(others);
        return covered;
    }

    private void createKeeper(List<String> subjects) throws ApplyFailure, QueryFault {
        ObjectNode config = JsonNodeFactory.instance
                .objectNode()
                .put("durable_name", ReplacementForm.KEEPER)
                .put("ack_policy", "explicit")
                .put("pause_until", SiteConsumer.STANDBY_PAUSE.toString());
        subjects.forEach(config.withArrayProperty("filter_subjects")::add);
        session.streams().createConsumer(origin, ReplacementForm.KEEPER, JsonText.toLine(config));
    }

    /**
     * Waits until the mirror has acknowledged all messages, which it does after a second without any (2.15.4). A work queue
     * keeps a finished job until then, and permanently if the mirror is promoted earlier.
     */
    void awaitAcknowledgements() throws ApplyFailure, QueryFault {
        List<String> mirrors = findConsumersOfMirror();
        session.await(ReplacementSession.PARKED_PATIENCE, () -> {
            for (String name : mirrors) {
                if (session.streams()
                        .findConsumer(origin, name)
                        .filter(AccountStreams.ConsumerReading::awaitsAcknowledgements)
                        .isPresent()) {
                    return Optional.of("its copy has not acknowledged all jobs");
                }
            }
            return Optional.empty();
        });
    }

    private List<String> findConsumersOfMirror() throws QueryFault {
        return readConfigs().stream()
                .filter(config -> config.path("metadata")
                        .path("_nats.mirror.stream")
                        .asText()
                        .equals(copy))
                .map(config -> config.path("name").asText())
                .toList();
    }

    /** Removes what a deleted copy has left in its origin. The keeper goes last, or the mirror's consumer would take its jobs. */
    void release() throws ApplyFailure, QueryFault {
        AccountStreams streams = session.streams();
        for (String name : findConsumersOfMirror()) {
            streams.deleteConsumer(origin, name);
        }
        if (streams.listConsumers(origin).contains(ReplacementForm.KEEPER)) {
            session.requireNotCopied(origin);
            streams.deleteConsumer(origin, ReplacementForm.KEEPER);
        }
    }

    private List<JsonNode> readConfigs() throws QueryFault {
        var configs = new ArrayList<JsonNode>();
        for (String name : session.streams().listConsumers(origin)) {
            session.streams()
                    .findConsumer(origin, name)
                    .ifPresent(found ->
                            configs.add(JsonText.parseOrMissing(found.consumer().config())));
        }
        return configs;
    }
}
