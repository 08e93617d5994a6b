package io.stretchc.application.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.flow.HiddenConsumers;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.cluster.observe.messages.RawStream;
import io.stretchc.cluster.observe.monitoring.ConsumerReading;
import io.stretchc.cluster.observe.monitoring.StreamDetailParser;
import io.stretchc.cluster.served.Reading;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.RecentIds;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.ConsumerRequests;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.topology.ServerName;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.nats.JnatsRawStream;
import io.stretchc.nats.MessageIdRegistration;
import io.stretchc.nats.MessageRemoval;
import io.stretchc.nats.SequenceListing;
import io.stretchc.nats.StreamComparer;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.ReplicaAgreement;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.session.CallGuard;
import io.stretchc.recovery.stages.replace.BucketRename;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import io.stretchc.recovery.stages.replace.run.AccountStreams;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The streams of one account of the live cluster. A request is repeated while the cluster elects a leader.
 *
 * @param api the prefix of the requests
 */
record LiveAccountStreams(ApplyCluster cluster, String account, String api, Clock clock) implements AccountStreams {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);

    /** Longer than an election. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(25);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    @Override
    public Optional<Reading> find(String stream) throws QueryFault {
        return ask("STREAM.INFO." + stream, "", ErrorCode.STREAM_NOT_FOUND)
                .map(info -> new Reading(
                        new ReplacementForm(JsonText.toLine(info.path("config"))),
                        info.at("/state/last_seq").asLong(),
                        info.at("/state/bytes").asLong(),
                        ApiValues.parseTime(info.at("/state/last_ts").asText()).orElse(Instant.EPOCH),
                        ApiValues.parseTime(info.path("ts").asText()).orElseThrow()));
    }

    @Override
    public Optional<Long> findSince(String stream, Instant time) throws QueryFault {
        return new JnatsRawStream(client(), stream).findSince(time).map(RawMessage::sequence);
    }

    @Override
    public List<MessageReading> readMessages(String stream, long first, long last) throws QueryFault {
        var messages = new ArrayList<MessageReading>();
        new JnatsRawStream(client(), stream)
                .read(RawStream.ALL_SUBJECTS, first, last)
                .forEachRemaining(message -> messages.add(new MessageReading(
                        message.sequence(), message.time(), message.headers().find("Nats-Msg-Id"))));
        return messages;
    }

    @Override
    public List<String> listSubjects(String stream) throws QueryFault {
        return ask("STREAM.INFO." + stream, "{\"subjects_filter\":\">\"}")
                .orElseThrow()
                .at("/state/subjects")
                .propertyStream()
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public boolean hasMessageBetween(String stream, long first, long last) throws QueryFault {
        return reader(stream)
                .findNext(RawStream.ALL_SUBJECTS, first)
                .filter(message -> message.sequence() <= last)
                .isPresent();
    }

    @Override
    public boolean isFullyReplicated(String stream) throws QueryFault {
        ClusterSnapshot snapshot = cluster.lookWithComparedReplicas();
        return snapshot.stream(account, stream)
                .filter(state -> state.live().leader() != null
                        && state.live().replicas().size() == state.config().replicas()
                        && state.members().stream()
                                .allMatch(member -> member.live().current())
                        && ReplicaAgreement.of(snapshot, state) == ReplicaAgreement.COMPLETE)
                .isPresent();
    }

    @Override
    public boolean isCopied(String stream) throws QueryFault {
        ClusterSnapshot snapshot = cluster.look();
        Optional<StreamState> state = snapshot.stream(account, stream);
        return HiddenConsumers.exist(cluster.system(), snapshot, state.orElseThrow(() -> unreadable(stream)))
                || state.get().consumers().stream()
                        .anyMatch(consumer -> new StreamSettings(consumer.json()).has("sourcing"));
    }

    /**
     * The leader checks the expected sequence against all messages that it has received, also those that it has not stored
     * yet. It checks the rollup header later, and always rejects this one (2.12.15, 2.15.4).
     */
    @Override
    public boolean endsAt(String stream, long sequence) throws QueryFault {
        RawHeaders probe = RawHeaders.NONE
                .plus("Nats-Expected-Last-Sequence", Long.toString(sequence))
                .plus("Nats-Rollup", "?");
        return new JnatsRawStream(client(), stream)
                .publish(StreamForms.parkedSubject(stream), probe, new byte[0])
                .hasError(ErrorCode.ROLLUP_FAILED);
    }

    @Override
    public StoredSequences readSequences(String stream) throws QueryFault {
        return new SequenceListing(reader(stream), client()).read();
    }

    @Override
    public OptionalLong findUncopied(String stream, StreamId copy, long first, long last) throws QueryFault {
        if (first > last) {
            return OptionalLong.empty();
        }
        // A copy in another account is restored under a name that is not hidden.
        JetStreamClient ofCopy =
                copy.account().equals(account) ? client() : cluster.accounts().client(copy.account());
        UnaryOperator<String> subjectInCopy = BucketRename.between(stream, copy.name())
                .<UnaryOperator<String>>map(rename -> rename::apply)
                .orElse(UnaryOperator.identity());
        return new StreamComparer(client())
                .findUncopied(stream, new JnatsRawStream(ofCopy, copy.name()), subjectInCopy, first, last);
    }

    @Override
    public List<String> listConsumers(String stream) throws QueryFault {
        var names = new ArrayList<String>();
        while (true) {
            JsonNode page = ask(
                            "CONSUMER.NAMES." + stream,
                            JsonText.toLine(
                                    JsonNodeFactory.instance.objectNode().put("offset", names.size())))
                    .orElseThrow();
            List<String> listed = JsonText.texts(page.path("consumers"));
            names.addAll(listed);
            if (listed.isEmpty() || names.size() >= page.path("total").asInt()) {
                return names;
            }
        }
    }

    /** A consumer without a leader is reported without its position. */
    @Override
    public Optional<ConsumerReading> findConsumer(String stream, String consumer) throws QueryFault {
        long deadline = clock.nanos() + RETRY_TIMEOUT.toNanos();
        while (true) {
            JsonNode info = ask("CONSUMER.INFO." + stream + "." + consumer, "", ErrorCode.CONSUMER_NOT_FOUND)
                    .orElse(null);
            if (info == null) {
                return Optional.empty();
            }
            if (!info.at("/cluster/leader").asText().isEmpty()
                    || client().clusterName().isEmpty()) {
                return Optional.of(toReading(info));
            }
            if (clock.nanos() - deadline > 0) {
                throw QueryFault.lost(Messages.format("consumer `%s` of stream `%s` has no leader", consumer, stream));
            }
            query().pause(RETRY_INTERVAL);
        }
    }

    private static ConsumerReading toReading(JsonNode info) {
        JsonNode config = info.path("config");
        ConsumerState.Live position = StreamDetailParser.parsePosition(
                new ServerName(info.at("/cluster/leader").asText()), info);
        var state = new ConsumerState(
                info.path("name").asText(),
                config.path("durable_name").isTextual(),
                config.path("num_replicas").asInt(),
                JsonText.toLine(config),
                List.of(),
                position);
        boolean isDurable = state.durable() && !ReplacementForm.isInternalConsumer(state.name(), state.json());
        return new ConsumerReading(SiteConsumer.of(state), isDurable, position.ackPending() > 0);
    }

    @Override
    public void create(ReplacementForm stream) throws ApplyFailure, QueryFault {
        change("STREAM.CREATE." + stream.name(), stream.json());
    }

    @Override
    public void update(ReplacementForm stream) throws ApplyFailure, QueryFault {
        change("STREAM.UPDATE." + stream.name(), stream.json());
    }

    @Override
    public void delete(String stream) throws ApplyFailure, QueryFault {
        change("STREAM.DELETE." + stream, "", ErrorCode.STREAM_NOT_FOUND);
    }

    @Override
    public void removeMessages(String stream, SequenceSet unwanted, SequenceSet stored)
            throws ApplyFailure, QueryFault {
        CallGuard.checkLock(cluster);
        new MessageRemoval(client(), reader(stream)).remove(unwanted, stored);
    }

    @Override
    public void purge(String stream, String filter, long lastSequence) throws ApplyFailure, QueryFault {
        CallGuard.checkLock(cluster);
        new JnatsRawStream(client(), stream).purge(filter, lastSequence);
    }

    @Override
    public RecentIds readMessageIds(String copy, String origin) throws QueryFault {
        return registration(copy, origin).readAhead();
    }

    @Override
    public Optional<String> registerMessageIds(String copy, String origin, RecentIds known, long minLastSequence)
            throws ApplyFailure, QueryFault {
        CallGuard.checkLock(cluster);
        return registration(copy, origin).run(known, minLastSequence);
    }

    private MessageIdRegistration registration(String copy, String origin) throws QueryFault {
        return new MessageIdRegistration(client(), reader(copy), reader(origin), StreamForms.parkedSubject(copy), 1);
    }

    @Override
    public void createConsumer(String stream, String consumer, String config) throws ApplyFailure, QueryFault {
        change(
                "CONSUMER.CREATE." + stream + "." + consumer,
                ConsumerRequests.creating(stream, config),
                ErrorCode.CONSUMER_ALREADY_EXISTS);
    }

    /** An update keeps the pause that the consumer has, so that needs a request of its own. */
    @Override
    public void updateConsumer(String stream, SiteConsumer consumer, String config) throws ApplyFailure, QueryFault {
        String target = stream + "." + consumer.name();
        List<String> settings = StreamSettingChange.between(consumer.config(), config).stream()
                .map(StreamSettingChange::setting)
                .toList();
        if (settings.stream().anyMatch(setting -> !setting.equals(ConsumerEdit.PAUSE_UNTIL))) {
            change(
                    "CONSUMER.CREATE." + target,
                    ConsumerRequests.updating(stream, config),
                    ErrorCode.CONSUMER_DOES_NOT_EXIST);
        }
        if (settings.contains(ConsumerEdit.PAUSE_UNTIL)) {
            change("CONSUMER.PAUSE." + target, ConsumerRequests.pausing(config), ErrorCode.CONSUMER_NOT_FOUND);
        }
    }

    @Override
    public void resetConsumer(String stream, String consumer, long ackFloor) throws ApplyFailure, QueryFault {
        change("CONSUMER.RESET." + stream + "." + consumer, ConsumerRequests.resetting(ackFloor));
    }

    @Override
    public void deleteConsumer(String stream, String consumer) throws ApplyFailure, QueryFault {
        change("CONSUMER.DELETE." + stream + "." + consumer, "", ErrorCode.CONSUMER_NOT_FOUND);
    }

    private void change(String endpoint, String body, ErrorCode... tolerated) throws ApplyFailure, QueryFault {
        CallGuard.checkLock(cluster);
        ask(endpoint, body, tolerated);
    }

    /** Returns the response; empty if it is one of the tolerated errors. */
    @CanIgnoreReturnValue
    private Optional<JsonNode> ask(String endpoint, String body, ErrorCode... tolerated) throws QueryFault {
        long deadline = clock.nanos() + RETRY_TIMEOUT.toNanos();
        while (true) {
            JsonNode response =
                    query().ask(api + "." + endpoint, body, REQUEST_TIMEOUT).tree();
            JetStreamApiError error = response.isObject()
                    ? JetStreamApiError.from(response).orElse(null)
                    : JetStreamApiError.unavailable("no response");
            if (error == null) {
                return Optional.of(response);
            }
            if (Stream.of(tolerated).anyMatch(error::is)) {
                return Optional.empty();
            }
            if (!error.isUnavailable() || clock.nanos() - deadline > 0) {
                throw QueryFault.lost(Messages.format("the request `%s` failed: ", endpoint)
                        + Messages.sanitizeSentence(error.text()));
            }
            query().pause(RETRY_INTERVAL);
        }
    }

    private static QueryFault unreadable(String stream) {
        return QueryFault.lost(Messages.format("no server reports stream `%s`", stream));
    }

    private MessageReader reader(String stream) throws QueryFault {
        return new MessageReader(query(), api, stream, RETRY_TIMEOUT);
    }

    private ClusterQuery query() throws QueryFault {
        return cluster.accounts().query(account);
    }

    private JetStreamClient client() throws QueryFault {
        return new JetStreamClient(cluster.accounts().client(account).connection(), api);
    }
}
