package io.stretchc.application.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.backups.archive.DamagedArchiveException;
import io.stretchc.backups.codec.BackupFile;
import io.stretchc.backups.store.TransferException;
import io.stretchc.backups.store.TransientArchive;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.nats.JnatsRawStream;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.session.CallGuard;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import io.stretchc.recovery.stages.replace.run.StreamTransfer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Takes streams of the live cluster from one account to another, through this machine. */
record LiveStreamTransfer(ApplyCluster cluster, String formerAccount, String account) implements StreamTransfer {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);

    @Override
    public List<String> copy(ReplacementForm stream) throws ApplyFailure, QueryFault {
        try (var archive = new TransientArchive()) {
            TransientArchive.Received received =
                    archive.receive(cluster.accounts().transfer(formerAccount), stream.name());
            CallGuard.checkLock(cluster);
            archive.restore(
                    cluster.accounts().transfer(account),
                    new BackupFile(
                            JsonText.parseOrMissing(stream.json()).deepCopy(),
                            received.description().state()));
            return List.copyOf(received.contents().consumers());
        } catch (TransferException e) {
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.CALL_FAILED, "the transfer of its archive failed: %s", e.getMessage());
        } catch (DamagedArchiveException e) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.CALL_FAILED, "its archive %s", e.getMessage());
        } catch (IOException e) {
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.CALL_FAILED,
                    "its archive cannot be written to `%s`. Check that this directory has room for the stream",
                    System.getProperty("java.io.tmpdir"));
        }
    }

    @Override
    public Duration findLifeOfRemovedIds(String stream) throws QueryFault {
        JsonNode info = new JnatsRawStream(cluster.accounts().client(formerAccount), stream).readInfo();
        JsonNode state = info.path("state");
        if (!new ReplacementForm(JsonText.toLine(info.path("config"))).removesAcknowledged()
                || state.path("messages").asLong() == state.path("last_seq").asLong()) {
            return Duration.ZERO;
        }
        Instant now = ApiValues.parseTime(info.path("ts").asText()).orElseThrow();
        Instant last = ApiValues.parseTime(state.path("last_ts").asText())
                .filter(Instant.EPOCH::isBefore)
                .orElse(now);
        Instant end = last.plusNanos(info.at("/config/duplicate_window").asLong());
        return end.isAfter(now) ? Duration.between(now, end) : Duration.ZERO;
    }

    /** {@code STREAM.INFO} does not find such a stream. */
    @Override
    public boolean isAssigned(String stream) throws QueryFault {
        String request = JsonText.toLine(
                JsonNodeFactory.instance.objectNode().put("subject", StreamForms.parkedSubject(stream)));
        JsonNode names = cluster.accounts()
                .query(account)
                .ask(MessageReader.LOCAL_API + ".STREAM.NAMES", request, REQUEST_TIMEOUT)
                .tree();
        return !names.has("total")
                || names.has("error")
                || JsonText.texts(names.path("streams")).contains(stream);
    }

    @Override
    public long findReplicatedEnd(String stream) throws QueryFault {
        return cluster.look().stream(account, stream)
                .filter(state ->
                        state.live().replicas().size() == state.config().replicas())
                .flatMap(state -> state.live().replicas().stream()
                        .map(StreamState.Replica::lastSequence)
                        .min(Long::compare))
                .orElse(0L);
    }
}
