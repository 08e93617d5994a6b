package io.stretchc.cluster.observe.flow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.monitoring.ServerReplyParser;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Map;

/** Asks a server for the subjects that an account maps to others. */
public final class MappedSubjects {
    private MappedSubjects() {}

    public static List<String> read(ClusterQuery system, ServerState server, String account) throws QueryFault {
        String options = JsonText.toLine(JsonNodeFactory.instance.objectNode().put("account", account));
        JsonNode detail = ServerReplyParser.request(system, server, "ACCOUNTZ", options, Timeouts.DEFAULT.request())
                .tree()
                .at("/data/account_detail");
        if (!detail.isObject()) {
            throw QueryFault.unreachable(
                    Messages.format("server `%s` has not reported account `%s`", server.name(), account));
        }
        return detail.path("mappings").propertyStream().map(Map.Entry::getKey).toList();
    }
}
