package io.stretchc.application.mirroring;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.GuardStream;
import io.stretchc.compiler.mirroring.MirrorFeed;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.ControlStreams;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;

/** Changes the control buckets and guards of the live clusters. */
record LiveControlStreams(LiveStreamHistory.AccountConnections connections, DirectChanges changes)
        implements ControlStreams {
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final String API = MessageReader.LOCAL_API + ".STREAM.";

    @Override
    public void saveRecord(SiteName site, String account, String key, String value) throws QueryFault {
        changes.permit(site);
        var bucket = new StreamId(account, ControlBucket.streamName(site));
        requireSuccess(
                connections.find(site, account).ask(ControlBucket.subjectOf(site, key), value, TIMEOUT), site, bucket);
    }

    @Override
    public void removeRecords(SiteName site, String account, String keyPattern) throws QueryFault {
        changes.permit(site);
        var bucket = new StreamId(account, ControlBucket.streamName(site));
        ObjectNode request =
                JsonNodeFactory.instance.objectNode().put("filter", ControlBucket.subjectOf(site, keyPattern));
        requireSuccess(ask("PURGE", site, bucket, JsonText.toLine(request)), site, bucket);
    }

    @Override
    public void saveFeed(SiteName site, StreamSpec stream) throws QueryFault {
        changes.permit(site);
        var id = StreamId.of(stream);
        String subject = MessageReader.LOCAL_API + ".CONSUMER.CREATE." + id.name() + "." + MirrorFeed.name(site);
        requireSuccess(
                connections.find(site, id.account()).ask(subject, MirrorFeed.creationRequest(stream, site), TIMEOUT),
                site,
                id);
    }

    @Override
    public void saveGuard(SiteName site, StreamSpec guard) throws QueryFault {
        changes.permit(site);
        var id = StreamId.of(guard);
        String config = StreamRequest.of(guard, List.of());
        ClusterQuery.Reply reply = ask("CREATE", site, id, config);
        requireSuccess(
                reply.hasError(ErrorCode.STREAM_NAME_IN_USE) ? ask("UPDATE", site, id, config) : reply, site, id);
    }

    @Override
    public void removeGuard(SiteName site, String account) throws QueryFault {
        changes.permit(site);
        var id = new StreamId(account, GuardStream.name(site));
        ClusterQuery.Reply reply = ask("DELETE", site, id, "");
        if (!reply.hasError(ErrorCode.STREAM_NOT_FOUND)) {
            requireSuccess(reply, site, id);
        }
    }

    private ClusterQuery.Reply ask(String operation, SiteName site, StreamId stream, String request) throws QueryFault {
        return connections.find(site, stream.account()).ask(API + operation + "." + stream.name(), request, TIMEOUT);
    }

    private static void requireSuccess(ClusterQuery.Reply reply, SiteName site, StreamId stream) throws QueryFault {
        if (!reply.tree().isObject() || reply.error().isPresent()) {
            throw QueryFault.lost(Messages.format(
                    "cannot change stream `%s` in site `%s`: %s",
                    stream,
                    site,
                    reply.error().map(error -> Messages.sanitize(error.text())).orElse("no response")));
        }
    }
}
