package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.platform.json.JsonText;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Asks servers about their Raft groups, from any thread, and keeps a {@link Gap} for each missing answer. A version without
 * the endpoint is not asked.
 */
public final class RaftGroupReader {
    private final ClusterQuery system;
    private final Duration timeout;
    private final SortedSet<Gap> gaps = new ConcurrentSkipListSet<>();

    public RaftGroupReader(ClusterQuery system, Duration timeout) {
        this.system = system;
        this.timeout = timeout;
    }

    /** Returns the data of the response; a missing node if there is none. */
    public JsonNode read(ServerState server, String endpoint, ObjectNode options) throws QueryFault {
        if (endpoint.equals("RAFTZ") && !ServerFact.RAFT_GROUPS_REPORTED.isTrueFor(server.version())) {
            return MissingNode.getInstance();
        }
        Reply reply = ServerReplyParser.request(system, server, endpoint, JsonText.toLine(options), timeout);
        JsonNode data = reply.tree().path("data");
        if (reply instanceof Reply.Denied) {
            gaps.add(Gap.ofDeniedRaftGroups(endpoint));
        } else if (!data.isObject()) {
            gaps.add(Gap.ofUnreportedRaftGroups(server.name()));
        }
        return data;
    }

    public List<Gap> gaps() {
        return List.copyOf(gaps);
    }

    /** Fails if one of the gaps is that of a server which owes an answer. */
    public static void requireAnswers(List<Gap> gaps) throws QueryFault {
        Optional<String> reason = Evidence.ofRaftGroups(gaps).unknownReason();
        if (reason.isPresent()) {
            throw QueryFault.lost(reason.get() + ".");
        }
    }
}
