package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.platform.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reads the subjects on which messages leave an account for others: its stream exports and its service imports.
 *
 * @param systemAccount every account imports services from it, and it has no streams
 */
public record OutboundSubjects(ClusterQuery system, String systemAccount) {

    /** Returns those of any of the servers, which may run different configurations; empty unless all report them. */
    public Optional<SortedSet<String>> read(String account, List<ServerState> servers) throws QueryFault {
        String options = JsonText.toLine(JsonNodeFactory.instance.objectNode().put("account", account));
        var replies = new ArrayList<JsonNode>();
        for (ServerState server : servers) {
            replies.add(ServerReplyParser.request(system, server, "ACCOUNTZ", options, Timeouts.DEFAULT.request())
                    .tree());
        }
        return parse(replies, systemAccount);
    }

    static Optional<SortedSet<String>> parse(List<JsonNode> replies, String systemAccount) {
        List<JsonNode> details =
                replies.stream().map(reply -> reply.at("/data/account_detail")).toList();
        if (details.isEmpty() || !details.stream().allMatch(JsonNode::isObject)) {
            return Optional.empty();
        }
        var subjects = new TreeSet<String>();
        for (JsonNode detail : details) {
            select(detail.path("exports"), "stream")
                    .forEach(export -> subjects.add(export.path("subject").asText(">")));
            select(detail.path("imports"), "service")
                    .filter(service -> !service.path("account").asText().equals(systemAccount))
                    .forEach(service ->
                            subjects.add(service.path("local_subject").asText(">")));
        }
        return Optional.of(subjects);
    }

    private static Stream<JsonNode> select(JsonNode entries, String type) {
        return entries.valueStream().filter(entry -> entry.path("type").asText().equals(type));
    }
}
