package io.stretchc.cluster.observe;

import io.stretchc.cluster.observe.StreamReport.ConsumerReport;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.JsonRedaction;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Assembles streams from the reports of all servers about their copies. Where reports differ, that of the server
 * claiming to be leader counts; without a leader, the one with the most members, then the first by name, so that the
 * order of the answers has no effect. A configuration is kept once per stream, however many copies there are.
 */
final class StreamBook {
    private static final BinaryOperator<StreamReport> STREAM =
            believed(StreamReport::leads, StreamReport::members, StreamReport::server);
    private static final BinaryOperator<ConsumerReport> CONSUMER =
            believed(c -> c.state().now() != null, c -> c.state().members(), c -> c.at().leader());

    private final Map<Key, Entry> entries = new HashMap<>();

    private record Key(String account, String stream) {}

    /** Adds the report of a server; a second page may repeat it. */
    synchronized void add(StreamReport report) {
        entries.computeIfAbsent(new Key(report.account(), report.name()), k -> new Entry(report))
                .add(report);
    }

    /** The accounts in which a stream was seen. */
    synchronized SortedSet<String> accounts() {
        var accounts = new TreeSet<String>();
        entries.keySet().forEach(k -> accounts.add(k.account()));
        return accounts;
    }

    /** The streams of an account of which a copy was seen. */
    synchronized SortedSet<String> streams(String account) {
        var names = new TreeSet<String>();
        entries.keySet().stream().filter(k -> k.account().equals(account)).forEach(k -> names.add(k.stream()));
        return names;
    }

    /** The streams of an account with a member that is not one of these peers. */
    synchronized SortedSet<String> streamsBeyond(String account, Set<String> peers) {
        var names = new TreeSet<String>();
        entries.forEach((key, entry) -> {
            if (key.account().equals(account)
                    && entry.told.members().stream().anyMatch(m -> !peers.contains(m.peer()))) {
                names.add(key.stream());
            }
        });
        return names;
    }

    /**
     * The leaders of streams of which another copy ends later. While messages arrive, that is normal: servers are asked
     * one after the other.
     */
    synchronized SortedSet<ServerName> overtaken() {
        var names = new TreeSet<ServerName>();
        entries.values().stream().filter(Entry::overtaken).forEach(e -> names.add(e.leaders.first()));
        return names;
    }

    /**
     * Takes the copies of these leaders from a later reading. They were asked last then, so that one that still has
     * less than another copy really lacks messages.
     */
    synchronized void renew(StreamBook later) {
        later.entries.forEach((key, entry) ->
                Optional.ofNullable(entries.get(key)).filter(Entry::overtaken).ifPresent(e -> e.renew(entry)));
    }

    /** All streams, including those that the meta leader lists although no server has a copy. */
    synchronized List<StreamState> states(Listed listed) {
        var states = new ArrayList<StreamState>();
        entries.forEach(
                (key, entry) -> states.add(entry.state(key.account(), key.stream(), listed, origins(key, entry))));
        listed.all()
                .forEach((account, names) -> names.stream()
                        .filter(n -> !entries.containsKey(new Key(account, n)))
                        .map(n -> new StreamState(account, n, UNKNOWN, List.of(), List.of(), listed.unseen(account, n)))
                        .forEach(states::add));
        return states;
    }

    /**
     * Returns the origins of a stream, with a corrected lag. On 2.10.27, a leader can report no lag although it copies
     * nothing. For a mirror, or a stream with one unfiltered source in the same account, this method therefore also compares
     * the two streams. It ignores differences below 1 %, because the servers answer at different moments.
     */
    private List<StreamState.Origin> origins(Key key, Entry entry) {
        String config = entry.told.config().json();
        return entry.origins.stream()
                .map(o -> {
                    Optional<StreamState.Copy> from = Optional.ofNullable(entries.get(new Key(key.account(), o.name())))
                            .flatMap(Entry::led);
                    boolean mirror = config.contains("\"mirror\":{\"name\":\"" + o.name() + "\"}");
                    boolean only = config.contains("\"sources\":[{\"name\":\"" + o.name() + "\"}]");
                    long has = entry.led().map(StreamState.Copy::lastSequence).orElse(Long.MAX_VALUE);
                    long wanted = from.filter(f -> mirror || only)
                            .map(f -> mirror ? f.lastSequence() : f.messages())
                            .orElse(0L);
                    return has < wanted - wanted / 100
                            ? new StreamState.Origin(o.name(), Math.max(o.lag(), wanted - has), o.heard(), o.error())
                            : o;
                })
                .toList();
    }

    /**
     * The configuration of a stream without a copy: no server reports it, not even on a request for the stream itself.
     */
    private static final StreamConfig UNKNOWN = new StreamConfig(0, null, List.of(), List.of(), "", "", "{}");

    /** Reports that contradict each other, and values that were left out. */
    synchronized List<Gap> gaps() {
        var gaps = new ArrayList<Gap>();
        entries.forEach((key, entry) -> {
            String subject = "stream " + key.account() + "/" + key.stream();
            if (entry.leaders.size() > 1) {
                gaps.add(new Gap(subject, "more than one server claims to be its leader: " + join(entry.leaders)));
            }
            if (entry.containsSecret()) {
                gaps.add(new Gap(
                        subject,
                        "its configuration has a value that looks like a secret, which is redacted in output"));
            }
        });
        return gaps;
    }

    private static String join(SortedSet<ServerName> names) {
        return String.join(", ", names.stream().map(ServerName::text).toList());
    }

    /** One stream. */
    private static final class Entry {
        private final SortedSet<ServerName> leaders = new TreeSet<>();
        private final List<StreamState.Copy> copies = new ArrayList<>();
        private final TreeMap<String, ConsumerReport> consumers = new TreeMap<>();
        private StreamReport told;
        private List<StreamState.Origin> origins = List.of();
        private @Nullable String changing;

        Entry(StreamReport first) {
            told = first;
        }

        void add(StreamReport report) {
            if (!copies.contains(report.copy())) {
                copies.add(report.copy());
            }
            if (report.leads()) {
                leaders.add(report.server());
                origins = report.origins();
                changing = report.changing();
            }
            told = STREAM.apply(told, report);
            report.consumers().forEach(c -> consumers.merge(c.state().name(), c, CONSUMER));
        }

        /** The leader's copy. */
        Optional<StreamState.Copy> led() {
            return leaders.size() == 1
                    ? copies.stream()
                            .filter(c -> c.server().equals(leaders.first()))
                            .findFirst()
                    : Optional.empty();
        }

        boolean containsSecret() {
            return JsonRedaction.containsSecret(told.config().json())
                    || consumers.values().stream()
                            .anyMatch(
                                    c -> JsonRedaction.containsSecret(c.state().json()));
        }

        boolean overtaken() {
            return led().filter(l -> copies.stream().anyMatch(c -> c.lastSequence() > l.lastSequence()))
                    .isPresent();
        }

        void renew(Entry later) {
            later.copies.stream()
                    .filter(c -> c.server().equals(leaders.first()))
                    .forEach(c -> copies.replaceAll(old -> old.server().equals(c.server()) ? c : old));
        }

        StreamState state(String account, String name, Listed listed, List<StreamState.Origin> from) {
            ServerName leader = leaders.size() == 1 ? leaders.first() : null;
            Stream<ConsumerState> unseen = listed.unseen(account, name, consumers).stream();
            List<ConsumerState> all = Stream.concat(consumers.values().stream().map(ConsumerReport::state), unseen)
                    .toList();
            List<StreamState.Origin> copied = leader == null ? List.of() : from;
            var now = new StreamState.Now(listed.lists(account, name), leader, copies, null, copied, changing);
            return new StreamState(account, name, told.config(), told.members(), all, now);
        }
    }

    /** Chooses of two reports about a group. */
    private static <T> BinaryOperator<T> believed(
            Predicate<T> leads, Function<T, List<Member>> members, Function<T, ServerName> server) {
        return BinaryOperator.minBy(Comparator.comparing((T r) -> !leads.test(r))
                .thenComparing(r -> leads.test(r) ? 0 : -members.apply(r).size())
                .thenComparing(server));
    }
}
