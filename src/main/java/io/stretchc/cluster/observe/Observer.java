package io.stretchc.cluster.observe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.cluster.observe.ClusterQuery.Doorkeeper;
import io.stretchc.cluster.observe.JetStreamReader.Seen;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Observes a live cluster over the system account: first a roll-call of all servers, then the answer of each server
 * about its JetStream and its copies of streams, then, for accounts with a login, the streams that the meta leader
 * lists. Anything that cannot be seen is recorded as a gap; only a cluster that cannot be asked at all is a fault.
 * Changes nothing.
 */
public final class Observer {
    private final ClusterQuery system;
    private final SortedMap<String, ClusterQuery> accounts;
    private final InstantSource clock;
    private boolean configurations = true;
    private Timeouts patience;

    /**
     * An observer.
     *
     * @param system a connection to the system account
     * @param accounts connections to other accounts, by name
     */
    public Observer(
            ClusterQuery system, SortedMap<String, ClusterQuery> accounts, Timeouts patience, InstantSource clock) {
        this.system = system;
        this.accounts = new TreeMap<>(accounts);
        this.patience = patience;
        this.clock = clock;
    }

    /**
     * Makes the observer ask neither servers about their configuration (one more request to each, with a long answer) nor
     * the meta leader for consumers without a copy on an answering server (one more request for each stream with a silent
     * member). A caller that polls for something else needs neither.
     */
    public Observer withoutConfigurations() {
        configurations = false;
        return this;
    }

    /**
     * Observes the cluster that the topology names, or else the one of the connected server. If a server does not answer
     * although the meta leader just heard of it, this looks once more, over another server, when the leader would have
     * heard again: the server may have died a moment ago. Who polls looks again anyway, and does not wait.
     */
    public ClusterSnapshot observe(Expected expected) throws QueryFault {
        ClusterSnapshot seen = timed(expected);
        // how long the meta leader may go on counting servers that do not answer
        Duration doubt = seen.meta().members().stream()
                .filter(m -> m.name() != null
                        && seen.server(m.name()).filter(s -> !s.greetedOnly()).isEmpty())
                .map(m -> seen.meta().countsOn(m))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        if (doubt.isZero()) {
            return seen;
        }
        boolean elsewhere = system.switchServer();
        if (configurations) {
            system.pause(doubt);
        }
        if (!elsewhere && !configurations) {
            return seen;
        }
        ClusterSnapshot again = timed(expected);
        return again.servers().size() < seen.servers().size() ? seen : again;
    }

    /** Returns whether a server says which accounts it has, and this one is not among them. */
    public static boolean lacks(ServerState server, String account) {
        String settings = server.now().settings();
        JsonNode accounts = JsonText.tree(settings == null ? "{}" : settings).path("accounts");
        return !accounts.isEmpty() && !accounts.has(account);
    }

    /** Looks, and waits less from then on if somebody did not answer: each further look would take as long again. */
    private ClusterSnapshot timed(Expected expected) throws QueryFault {
        Instant begun = clock.instant();
        ClusterSnapshot seen = look(expected);
        if (Duration.between(begun, clock.instant()).compareTo(patience.answer()) > 0) {
            patience = patience.shorter();
        }
        return seen;
    }

    private ClusterSnapshot look(Expected expected) throws QueryFault {
        var gaps = new ConcurrentLinkedQueue<Gap>();
        List<ServerState> answered = rollCall(expected, gaps);
        if (answered.isEmpty()) {
            throw nobody();
        }
        List<Doorkeeper> doors = system.doorkeepers();
        answered.addAll(late(others(doors, answered), expected, gaps));
        expected.missing(answered).forEach(n -> gaps.add(new Gap("server " + n, "did not answer")));
        String here = system.serverId();
        String cluster = expected.cluster(answered, s -> s.now().id().equals(here));
        String domain = domain(answered, cluster);
        var streams = new StreamBook();
        var reader = new JetStreamReader(
                system, patience, clock, configurations, cluster, domain, gaps, new ReentrantReadWriteLock(true));
        var seen = new ArrayList<>(reader.read(answered, streams));
        seen.removeIf(s -> system.gone(s.state().now().id()));
        boolean led = !GroupReader.meta(seen, domain).now().claims().isEmpty();
        Set<String> peers = seen.stream().map(s -> s.state().peer()).collect(Collectors.toSet());
        var lists = new AccountLists(accounts, patience, led);
        AccountLists.Look look = lists.read(streams, led && configurations ? peers : null, gaps, () -> {
            var again = new StreamBook();
            List<Seen> later = reader.read(answered, again);
            seen.clear(); // who told everything before may not have done so now
            later.stream().filter(s -> !system.gone(s.state().now().id())).forEach(seen::add);
            return again;
        });
        gaps.addAll(look.copies().gaps());
        List<ServerState> servers = Stream.concat(
                        seen.stream().map(Seen::state), apart(others(doors, answered), expected, gaps).stream())
                .toList();
        Listed listed =
                look.listed().beyond(look.copies()) ? look.listed().without(reader.elsewhere(answered)) : look.listed();
        List<StreamState> found = look.copies().states(listed);
        return new LaterLook(system, patience)
                .judge(new ClusterSnapshot(
                        cluster, domain, servers, GroupReader.meta(seen, domain), found, List.copyOf(gaps)));
    }

    /** The servers that greeted and are none of these. */
    private static List<Doorkeeper> others(List<Doorkeeper> doors, List<ServerState> answered) {
        var ids = new TreeSet<>(Set.of(""));
        answered.forEach(a -> ids.add(a.now().id()));
        return doors.stream().filter(d -> ids.add(d.id())).toList();
    }

    /**
     * Servers that greet at the addresses of the login but are not reachable through the cluster: another cluster, or a
     * part of this one that is cut off. Such a server reports neither its start time nor anything about JetStream.
     */
    private static List<ServerState> apart(List<Doorkeeper> doors, Expected expected, Collection<Gap> gaps) {
        var apart = new ArrayList<ServerState>();
        for (Doorkeeper door : doors) {
            String name = door.name().isEmpty() ? door.id() : door.name();
            gaps.add(new Gap(
                    "server " + name,
                    "it accepts connections and claims to be in cluster " + Messages.of(door.cluster())
                            + ", but does not answer through the cluster that was asked"));
            JsonNode server = JsonNodeFactory.instance
                    .objectNode()
                    .put("id", door.id())
                    .put("name", name)
                    .put("ver", door.version())
                    .put("cluster", door.cluster());
            ServerAnswer.read(server, MissingNode.getInstance(), expected, gaps).ifPresent(apart::add);
        }
        return apart;
    }

    /**
     * The reason why no server answered. A server tells every login its account, so that silence means that the connected
     * server itself does not answer any more, as while it is suspended.
     */
    private QueryFault nobody() throws QueryFault {
        ClusterQuery.Reply reply = system.ask("$SYS.REQ.USER.INFO", "", patience.answer());
        if (reply instanceof ClusterQuery.Reply.TimedOut) {
            return QueryFault.lost(
                    "No server answers, not even the connected one. It may be suspended or cut off, or the login may"
                            + " not publish to `$SYS.REQ.>`.");
        }
        String account = reply.tree().path("data").path("account").asText("");
        return QueryFault.login((account.isEmpty()
                        ? "No server answers: the login is not to the system account."
                        : "The login is to the account " + Messages.of(account)
                                + ", where no server answers system requests.")
                + " Observing a cluster requires a login to its system account. If this one comes from"
                + " `NATS_USER` in your environment, unset it.");
    }

    /** The domain of a cluster, or null. */
    static @Nullable String domain(Collection<ServerState> servers, String cluster) {
        return servers.stream()
                .filter(s -> s.cluster().equals(cluster))
                .flatMap(s -> Stream.ofNullable(s.domain()))
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /**
     * Takes the first answer of each server to a ping. It does not end with the last expected server, since a census
     * must also find servers that are not expected: an arbiter, another cluster, or a second process with the same
     * name. It only ends early for a server that is in no cluster and knows no other server.
     */
    private List<ServerState> rollCall(Expected expected, Collection<Gap> gaps) throws QueryFault {
        List<String> answers = system.askAll(
                "$SYS.REQ.SERVER.PING",
                "",
                patience.quiet(),
                patience.census(),
                a -> expected.sites().size() < 2 && ServerAnswer.alone(a));
        var byId = new TreeMap<String, ServerState>();
        for (String text : answers) {
            Optional<ServerState> server = answer(JsonText.tree(text), expected, gaps);
            if (server.isEmpty()) {
                gaps.add(new Gap("census", "an answer is not from a nats-server"));
            }
            server.ifPresent(s -> byId.putIfAbsent(s.now().id(), s));
        }
        return new ArrayList<>(byId.values());
    }

    private static Optional<ServerState> answer(JsonNode answer, Expected expected, Collection<Gap> gaps) {
        return ServerAnswer.read(answer.path("server"), answer.path("statsz"), expected, gaps);
    }

    /**
     * Asks the servers that greeted, and so run, but did not answer in time: behind a busy link, answers come late. For
     * a server that the cluster does not reach, the connected one says at once that nobody listens.
     */
    private List<ServerState> late(List<Doorkeeper> doors, Expected expected, Collection<Gap> gaps) throws QueryFault {
        var tasks = new ArrayList<Callable<JsonNode>>();
        doors.forEach(d -> tasks.add(() -> system.ask(ServerAnswer.subject(d.id(), "STATSZ"), "", patience.known())
                .tree()));
        return JetStreamReader.atOnce(tasks, doors.size()).stream()
                .flatMap(a -> answer(a, expected, gaps).stream())
                .toList();
    }
}
