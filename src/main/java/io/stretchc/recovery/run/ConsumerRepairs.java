package io.stretchc.recovery.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Repairs of durable consumers that take two requests: one scales the consumer down or deletes it, and one gives it its
 * configuration again. The configuration is in the journal before the first, and the repair stays pending, in this run and in
 * later ones, until the second has succeeded. Calls run on other threads than the engine.
 */
final class ConsumerRepairs {
    private static final String REPLICAS = "num_replicas";
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** A deletion may get no answer when no replica is left. */
    private static final Duration DELETION_TIMEOUT = Duration.ofSeconds(1);

    private final JetStreamAnswers answers;
    private final Recorder journal;
    private final Clock clock;
    private final List<SavedConsumer> pending = new CopyOnWriteArrayList<>();

    /** A consumer with its original configuration, which is redacted if it was read from the journal. */
    private record SavedConsumer(StreamId stream, String name, String config) {}

    ConsumerRepairs(Cluster cluster, Recorder journal, Clock clock, Progress progress) {
        this.answers = new JetStreamAnswers(cluster);
        this.journal = journal;
        this.clock = clock;
        progress.unrestoredConsumers()
                .forEach(entry -> pending.add(new SavedConsumer(entry.stream(), entry.consumer(), entry.config())));
    }

    /** The first request of a repair; returns the error of its answer. */
    private interface FirstRequest {
        Optional<String> send(SavedConsumer consumer) throws QueryFault;
    }

    /** Scales consumers to one replica and back, which gives them new Raft groups and keeps their positions. */
    Call rescale(StreamId stream, List<ConsumerState> consumers) {
        return new Call(
                "scale " + names(consumers) + " to one replica, and back",
                RETRY,
                () -> repair(
                        stream,
                        consumers,
                        saved -> create(saved, parse(saved.config()).put(REPLICAS, 1)),
                        "success"));
    }

    /** Deletes consumers and creates them again. They lose their positions. */
    Call recreate(StreamId stream, List<ConsumerState> consumers) {
        String result = "the consumer " + names(consumers)
                + " is recreated and loses its position: its only replica was on a permanently lost server";
        return new Call(
                "recreate the consumer " + names(consumers) + " of " + stream.name(),
                RETRY,
                () -> repair(stream, consumers, this::delete, result));
    }

    /** Returns whether a consumer of the stream may still lack its configuration. */
    boolean isPending(@Nullable StreamId stream) {
        return pending.stream().anyMatch(saved -> saved.stream().equals(stream));
    }

    /** The call that finishes an interrupted repair of a consumer of this stream; empty if there is none. */
    Optional<Call> finish(StreamId stream, ClusterSnapshot seen) {
        return pending.stream()
                .filter(saved -> saved.stream().equals(stream))
                .findFirst()
                .map(saved -> new Call(
                        "restore the configuration of the consumer " + Messages.of(saved.name()),
                        RETRY,
                        () -> finish(saved, seen)));
    }

    /** A consumer that still exists only needs its number of replicas, and has all its other values unredacted. */
    private Reply finish(SavedConsumer saved, ClusterSnapshot seen) throws QueryFault {
        ObjectNode original = parse(saved.config());
        Optional<ConsumerState> existing = saved.stream().in(seen).stream()
                .flatMap(stream -> stream.consumers().stream())
                .filter(consumer -> consumer.name().equals(saved.name()) && consumer.durable())
                .findFirst();
        if (existing.isPresent()) {
            return restore(
                    saved,
                    parse(existing.get().json())
                            .put(REPLICAS, original.path(REPLICAS).asInt()));
        }
        List<String> redacted = JsonRedaction.removePlaceholders(original);
        Reply reply = restore(saved, original);
        return reply.good() && !redacted.isEmpty()
                ? Reply.good("the consumer " + Messages.of(saved.name()) + " was created without "
                        + Messages.all(redacted) + ": the journal has no values that look like secrets")
                : reply;
    }

    private Reply repair(StreamId stream, List<ConsumerState> consumers, FirstRequest first, String result)
            throws QueryFault {
        for (ConsumerState consumer : consumers) {
            String config = JsonText.line(parse(consumer.json()).put(REPLICAS, consumer.replicas()));
            var saved = new SavedConsumer(stream, consumer.name(), config);
            try {
                journal.write(new Entry.ConsumerSaved(clock.now(), stream, saved.name(), JsonRedaction.redact(config)));
            } catch (RecorderFault e) {
                return Reply.fatal(String.valueOf(e.getMessage()));
            }
            pending.add(saved);
            Optional<String> fault = first.send(saved);
            Reply reply = fault.isPresent() ? JetStreamAnswers.reply(fault) : restore(saved, parse(config));
            if (!reply.good()) {
                return reply;
            }
        }
        return Reply.good(result);
    }

    private Reply restore(SavedConsumer saved, ObjectNode config) throws QueryFault {
        Optional<String> fault = create(saved, config);
        if (fault.isEmpty()) {
            try {
                journal.write(new Entry.ConsumerRestored(clock.now(), saved.stream(), saved.name()));
            } catch (RecorderFault e) {
                return Reply.fatal(String.valueOf(e.getMessage()));
            }
            pending.remove(saved);
        }
        return JetStreamAnswers.reply(fault);
    }

    /** Ignores the answer: the creation that follows shows whether the consumer is gone. */
    private Optional<String> delete(SavedConsumer saved) throws QueryFault {
        answers.fault(saved.stream().account(), subject("DELETE", saved), "", DELETION_TIMEOUT);
        return Optional.empty();
    }

    private Optional<String> create(SavedConsumer saved, ObjectNode config) throws QueryFault {
        ObjectNode request = JsonNodeFactory.instance
                .objectNode()
                .put("stream_name", saved.stream().name());
        request.set("config", config);
        return answers.fault(saved.stream().account(), subject("DURABLE.CREATE", saved), JsonText.line(request));
    }

    private static String subject(String operation, SavedConsumer saved) {
        return "$JS.API.CONSUMER." + operation + "." + saved.stream().name() + "." + saved.name();
    }

    private static ObjectNode parse(String config) {
        return JsonText.tree(config) instanceof ObjectNode object ? object : JsonNodeFactory.instance.objectNode();
    }

    private static String names(List<ConsumerState> consumers) {
        return Messages.all(consumers.stream().map(ConsumerState::name).toList());
    }
}
