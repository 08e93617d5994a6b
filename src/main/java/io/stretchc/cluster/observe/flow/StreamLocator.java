package io.stretchc.cluster.observe.flow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.observe.monitoring.ServerReplyParser;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.jetstream.JetStreamDomain;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the origins of mirrors and sources, and the connections over which the messages of streams can be read. */
final class StreamLocator {
    private static final Pattern API_PREFIX = Pattern.compile("(.+?)\\.(?:CONSUMER\\.|>$)");

    private final ClusterQuery system;
    private final Map<String, ClusterQuery> accounts;
    private final Timeouts timeouts;
    private final ClusterSnapshot snapshot;
    private final Map<String, JsonNode> importsByAccount = new HashMap<>();
    private final Map<Api, ClusterQuery> connections = new HashMap<>();

    /**
     * The ways to read a stream.
     *
     * @param observed null if it is not in the observed cluster
     * @param reader null without credentials
     */
    record Location(
            @Nullable StreamState observed, @Nullable MessageReader reader) {}

    /** A JetStream API, as an account addresses it. */
    private record Api(String account, String prefix) {}

    StreamLocator(
            ClusterQuery system, Map<String, ClusterQuery> accounts, Timeouts timeouts, ClusterSnapshot snapshot) {
        this.system = system;
        this.accounts = accounts;
        this.timeouts = timeouts;
        this.snapshot = snapshot;
    }

    @Nullable
    MessageReader readerOf(StreamState stream) {
        return reader(new Api(stream.account(), MessageReader.LOCAL_API), stream.name());
    }

    /**
     * Follows the imports of accounts to the origin. No request is sent to a prefix that is not known to be an API,
     * because a stream or an application might receive it.
     */
    Location locateOrigin(StreamState copy, CopyLink link) throws QueryFault {
        var api = new Api(copy.account(), link.apiPrefix());
        var visited = new HashSet<Api>();
        while (!api.prefix().equals(MessageReader.LOCAL_API) && visited.add(api)) {
            api = findExporter(api, copy, link).orElse(api);
        }
        Optional<String> domain = JetStreamDomain.ofApiPrefix(api.prefix());
        if (api.prefix().equals(MessageReader.LOCAL_API)
                || domain.filter(name -> name.equals(snapshot.domain())).isPresent()) {
            return new Location(
                    snapshot.stream(api.account(), link.originName()).orElse(null),
                    reader(new Api(api.account(), MessageReader.LOCAL_API), link.originName()));
        }
        return new Location(null, domain.isPresent() ? reader(api, link.originName()) : null);
    }

    /** Finds the import through which the link creates or resets its consumer. */
    private Optional<Api> findExporter(Api api, StreamState copy, CopyLink link) throws QueryFault {
        String request = api.prefix() + ".CONSUMER.*." + link.originName();
        for (JsonNode imported : importsOf(api.account(), copy)) {
            String local = imported.path("local_subject").asText();
            if (imported.path("type").asText().equals("service")
                    && local.startsWith(api.prefix() + ".")
                    && (Subjects.overlap(local, request) || Subjects.overlap(local, request + ".>"))) {
                Matcher exported = API_PREFIX.matcher(imported.path("subject").asText());
                if (exported.lookingAt()) {
                    return Optional.of(new Api(imported.path("account").asText(), exported.group(1)));
                }
            }
        }
        return Optional.empty();
    }

    /** Asks the leader of the copying stream, which has loaded the account. */
    private JsonNode importsOf(String account, StreamState copy) throws QueryFault {
        Optional<ServerState> leader = Optional.ofNullable(copy.live().leader()).flatMap(snapshot::server);
        if (!importsByAccount.containsKey(account) && leader.isPresent()) {
            String options =
                    JsonText.toLine(JsonNodeFactory.instance.objectNode().put("account", account));
            importsByAccount.put(
                    account,
                    ServerReplyParser.request(system, leader.get(), "ACCOUNTZ", options, timeouts.request())
                            .tree()
                            .at("/data/account_detail/imports"));
        }
        return importsByAccount.getOrDefault(account, MissingNode.getInstance());
    }

    private @Nullable MessageReader reader(Api api, String stream) {
        ClusterQuery account = accounts.get(api.account());
        if (account == null) {
            return null;
        }
        ClusterQuery connection =
                connections.computeIfAbsent(api, key -> new UntilTimeout(account, new AtomicBoolean()));
        return new MessageReader(connection, api.prefix(), stream, timeouts.shortRequest());
    }

    /** Sends nothing after a timeout, so that a dead link or a missing permission costs only one. */
    private record UntilTimeout(ClusterQuery connection, AtomicBoolean hasTimedOut) implements ClusterQuery {
        @Override
        public Reply ask(String subject, String payload, Duration deadline) throws QueryFault {
            Reply reply = hasTimedOut.get() ? new Reply.TimedOut() : connection.ask(subject, payload, deadline);
            if (reply instanceof Reply.TimedOut) {
                hasTimedOut.set(true);
            }
            return reply;
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline)
                throws QueryFault {
            return connection.askAll(subject, payload, quiet, deadline);
        }

        @Override
        public void close() {}
    }
}
