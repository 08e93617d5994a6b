package io.stretchc.cluster.observe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.ServerState.Links;
import io.stretchc.cluster.snapshot.ServerState.MetaLog;
import io.stretchc.cluster.snapshot.ServerState.Usage;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.system.Threads;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * Asks each server about its JetStream, a few servers at a time, page by page.
 *
 * @param configurations whether servers are also asked about the configuration that they run
 * @param cluster the cluster whose streams are read
 * @param domain the domain whose meta group is read
 * @param together shared by requests that are under way together; one that broke the connection is repeated alone
 */
record JetStreamReader(
        ClusterQuery system,
        Timeouts patience,
        InstantSource clock,
        boolean configurations,
        String cluster,
        @Nullable String domain,
        Collection<Gap> gaps,
        ReadWriteLock together) {
    /**
     * The number of accounts in one answer. nats-server (2.9 to 2.15) pages JSZ by account and never within one, so an
     * answer is always at least as large as its largest account.
     */
    private static final int PAGE = 20;

    private static final JsonNode NOTHING = MissingNode.getInstance();

    /**
     * A server with what it told.
     *
     * @param meta how it shows the meta group; missing if it did not
     */
    record Seen(ServerState state, JsonNode meta) {
        /**
         * Puts together what a server told, each part of which may be missing.
         *
         * @param ping what it says about itself
         * @param told whether it told all its streams
         * @param jsz its answer about JetStream
         * @param varz what it reports about the configuration that it runs
         * @param accounts its accounts, and whether each has JetStream
         * @param leafs the servers that are connected to it as leaf nodes; null if it did not tell
         * @param routes its routes
         */
        static Seen of(
                ServerState ping,
                boolean told,
                JsonNode jsz,
                JsonNode varz,
                SortedMap<String, Boolean> accounts,
                @Nullable List<String> leafs,
                JsonNode routes,
                @Nullable MetaLog log) {
            JsonNode data = jsz.path("data");
            JsonNode meta = data.path("meta_cluster");
            JetStream state = !told || jsz.has("error")
                    ? JetStream.UNKNOWN
                    : data.path("disabled").asBoolean() ? JetStream.DISABLED : JetStream.ENABLED;
            var now = new ServerState.Now(
                    ping.now().id(),
                    ping.now().started(),
                    varz.path("config_digest").textValue(),
                    varz.path("config_load_time").textValue(),
                    meta.isMissingNode() ? null : GroupReader.view(meta, log),
                    new Usage(
                            data.path("storage").asLong(),
                            data.path("memory").asLong(),
                            data.path("config").path("max_storage").asLong(),
                            data.path("config").path("max_memory").asLong()),
                    ReportedSettings.of(varz, accounts),
                    links(ping.now().links(), varz, leafs, routes));
            return new Seen(ping.with(state, now), meta);
        }

        private static @Nullable Links links(
                @Nullable Links ping, JsonNode varz, @Nullable List<String> leafs, JsonNode routes) {
            if (ping == null) {
                return null;
            }
            List<String> ends = varz.findValuesAsText("tls_cert_not_after");
            String first = ends.isEmpty() ? null : Collections.min(ends);
            JsonNode slow = varz.path("slow_consumer_stats");
            long closed = slow.path("routes").asLong() + slow.path("gateways").asLong();
            return new Links(
                    ping.at(), ping.routes(), ping.gateways(), leafs, first, closed, ServerAnswer.trips(routes));
        }
    }

    /** What to ask of a server: as little as is needed, since thousands of streams make long answers. */
    enum Wanted {
        /** Everything about its streams and their consumers. */
        ALL("\"accounts\":true,\"streams\":true,\"consumer\":true,\"config\":true"),
        /** Only how many messages its copies have, and who leads. */
        COPIES("\"accounts\":true,\"streams\":true");

        private final String options;

        Wanted(String options) {
            this.options = options;
        }
    }

    /**
     * Asks all servers, and adds the streams of the cluster to the book. Leaders with less than another copy are asked again:
     * while messages arrive, that is no fault of theirs.
     */
    List<Seen> read(List<ServerState> servers, StreamBook streams) throws QueryFault {
        List<Seen> seen = read(servers, Wanted.ALL, streams);
        SortedSet<ServerName> overtaken = streams.overtaken();
        if (!overtaken.isEmpty()) {
            var later = new StreamBook();
            read(servers.stream().filter(s -> overtaken.contains(s.name())).toList(), Wanted.COPIES, later);
            streams.renew(later);
        }
        return seen;
    }

    /** Reads the streams of connected clusters: they have the same meta group, which lists these streams, too. */
    StreamBook elsewhere(List<ServerState> servers) throws QueryFault {
        var streams = new StreamBook();
        var tasks = new ArrayList<Callable<Seen>>();
        servers.stream()
                .filter(s -> !s.cluster().equals(cluster) && Objects.equals(s.domain(), domain))
                .forEach(s -> tasks.add(() -> read(s, true, Wanted.COPIES, streams, List.of())));
        atOnce(tasks, patience.parallel());
        return streams;
    }

    private List<Seen> read(List<ServerState> servers, Wanted wanted, StreamBook streams) throws QueryFault {
        var tasks = new ArrayList<Callable<Seen>>();
        List<ServerName> here = servers.stream().map(ServerState::name).toList();
        for (ServerState server : servers) {
            boolean member = server.cluster().equals(cluster);
            boolean ours = member || Objects.equals(server.domain(), domain);
            tasks.add(() -> ours ? read(server, member, wanted, streams, here) : new Seen(server, NOTHING));
        }
        return atOnce(tasks, patience.parallel());
    }

    /** Asks several servers at the same time; the results are in the order of the tasks. */
    static <T> List<T> atOnce(List<Callable<T>> tasks, int parallel) throws QueryFault {
        return Threads.together(
                "observe",
                parallel,
                tasks,
                QueryFault.class,
                () -> QueryFault.lost("Interrupted while asking the servers."));
    }

    private Seen read(ServerState server, boolean member, Wanted wanted, StreamBook streams, List<ServerName> here)
            throws QueryFault {
        JsonNode first = page(server, 0, member ? wanted : null, streams, gaps);
        if (first.isMissingNode()) {
            boolean less = member && wanted == Wanted.ALL; // what it says about the meta group fits into any link
            JsonNode group = less ? page(server, 0, null, streams, new ArrayList<>()) : first;
            return Seen.of(server, false, group, NOTHING, new TreeMap<>(), null, NOTHING, null);
        }
        var jetstream = new TreeSet<>(JetStreamAnswer.accounts(first));
        boolean told = !member || rest(server, first, wanted, jetstream, streams);
        if (wanted == Wanted.COPIES) {
            return new Seen(server, NOTHING);
        }
        Instant end = clock.instant().plus(patience.server());
        JsonNode varz = configurations ? data(server, "VARZ", "{}", end) : NOTHING;
        var accounts = new TreeMap<String, Boolean>();
        if (!varz.isEmpty() && !ReportedSettings.operated(varz)) {
            JsonNode all = data(server, "ACCOUNTZ", "{}", end).path("accounts");
            all.forEach(a -> accounts.put(a.asText(), jetstream.contains(a.asText())));
            varz = all.isMissingNode() ? NOTHING : varz; // a part would look like settings that were removed
        }
        JsonNode linked = varz.path("leafnodes").asInt() > 0 ? data(server, "LEAFZ", "{}", end) : varz;
        List<String> leafs = linked.isEmpty() ? null : ServerAnswer.names(linked.path("leafs"));
        JsonNode routes = varz.path("routes").asInt() > 0
                ? data(server, "ROUTEZ", "{}", end).path("routes")
                : NOTHING;
        JsonNode meta = first.path("data").path("meta_cluster");
        JsonNode group = group(server, meta, here, end);
        GroupReader.complete(meta, group);
        return Seen.of(server, told, first, varz, accounts, leafs, routes, log(server, group));
    }

    /**
     * Reads the pages after the first. Accounts can come and go meanwhile, so if some are missing, reading starts over
     * once.
     *
     * @param accounts those that were read, to which the others are added
     * @return whether all were told
     */
    private boolean rest(
            ServerState server, JsonNode first, Wanted wanted, SortedSet<String> accounts, StreamBook streams)
            throws QueryFault {
        JsonNode last = first;
        int rounds = 0;
        int offset = PAGE;
        while (accounts.size() < inAll(last) && rounds < 2) {
            if (JetStreamAnswer.accounts(last).size() < PAGE) {
                offset = 0;
                rounds++;
            }
            last = page(server, offset, wanted, streams, gaps);
            if (last.isMissingNode()) {
                return false;
            }
            accounts.addAll(JetStreamAnswer.accounts(last));
            offset += PAGE;
        }
        if (accounts.size() < inAll(last)) {
            String text = "reported only " + accounts.size() + " of its " + inAll(last) + " accounts, repeatedly";
            gaps.add(new Gap("server " + server.name(), text));
        }
        return accounts.size() >= inAll(last);
    }

    /** The number of accounts with JetStream on a server, of which an answer contains one page. */
    private static int inAll(JsonNode answer) {
        return answer.path("data").path("accounts").asInt();
    }

    /**
     * Reads one page; missing if it could not be read.
     *
     * @param wanted null if only the meta group matters, which makes a short answer
     * @param unread where to say that
     */
    private JsonNode page(
            ServerState server, int offset, @Nullable Wanted wanted, StreamBook streams, Collection<Gap> unread)
            throws QueryFault {
        String payload =
                wanted == null ? "{}" : "{" + wanted.options + ",\"offset\":" + offset + ",\"limit\":" + PAGE + "}";
        Duration limit = wanted == null ? patience.known() : patience.answer();
        Reply reply = ask(together.readLock(), server, payload, limit);
        if (reply instanceof Reply.Lost) {
            reply = ask(together.writeLock(), server, payload, limit);
        }
        String fault;
        if (reply instanceof Reply.Answer answer) {
            try {
                JsonNode page = JetStreamAnswer.read(new StringReader(answer.text()), server.name(), streams::add);
                JsonNode error = page.path("error");
                if (page.has("error")) {
                    String why = error.path("description").asText(error.asText("an error"));
                    unread.add(new Gap("server " + server.name(), "reports nothing about its JetStream: " + why));
                }
                String id = page.path("server").path("id").asText();
                if (page.has("error") || id.equals(server.now().id())) {
                    return page;
                }
                fault = "its answer names another server";
            } catch (IOException e) {
                fault = "its answer about JetStream is not from a nats-server, or is cut off";
            }
        } else {
            fault = reply instanceof Reply.Lost
                    ? "the connection broke twice under its answer about its JetStream: the link is bad, or the"
                            + " answer is larger than `max_pending` of the connected server"
                    : "answered the census, but not the request about its JetStream";
        }
        unread.add(new Gap("server " + server.name(), fault));
        return NOTHING;
    }

    private Reply ask(Lock turn, ServerState server, String payload, Duration limit) throws QueryFault {
        turn.lock();
        try {
            return ServerAnswer.ask(system, server, "JSZ", payload, limit);
        } finally {
            turn.unlock();
        }
    }

    /** What a server answers until then; missing if it does not. */
    private JsonNode data(ServerState server, String what, String payload, Instant end) throws QueryFault {
        Duration left = Duration.between(clock.instant(), end);
        if (left.isNegative() || left.isZero()) {
            return NOTHING;
        }
        Duration limit = left.compareTo(patience.answer()) < 0 ? left : patience.answer();
        return ServerAnswer.ask(system, server, what, payload, limit).tree().path("data");
    }

    /**
     * The meta group as the raft group itself sees it, where that matters: entries are not saved yet, or there is no
     * leader; missing otherwise, and up to 2.9. Followers name a dead leader for some seconds.
     */
    private JsonNode group(ServerState server, JsonNode meta, List<ServerName> here, Instant end) throws QueryFault {
        ServerName leader = GroupReader.leader(meta);
        boolean matters = !meta.isMissingNode()
                && (leader == null
                        || !here.contains(leader)
                        || meta.path("snapshot").path("pending_entries").asLong() > 0);
        return matters ? data(server, "RAFTZ", "{\"group\":\"_meta_\"}", end).findPath("_meta_") : NOTHING;
    }

    /** The log of the group. Up to 2.11, an empty server votes like any other, and nothing depends on the log. */
    private static @Nullable MetaLog log(ServerState server, JsonNode group) {
        if (!group.isObject() || !ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(server.version())) {
            return null;
        }
        long saved = Math.max(0, group.path("wal").path("first_seq").asLong() - 1);
        long unsaved = Math.max(0, group.path("applied").asLong() - saved);
        return new MetaLog(group.path("pindex").asLong(), unsaved);
    }
}
