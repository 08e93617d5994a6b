package io.stretchc.cluster.observe;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.JetStreamList.Unlisted;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.system.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks the meta leader, over connections to accounts, which streams exist. Only the meta leader knows streams of which
 * no answering server has a copy. Streams can come and go meanwhile, so if the lists and the copies differ, both are
 * read once more.
 */
final class AccountLists {
    /** The error of a stream that a server has but does not serve. */
    private static final int OFFLINE = 10194;

    /** Enough that thousands of streams are asked about in seconds, however far away the meta leader is. */
    private static final int AT_A_TIME = 32;

    /** Long enough for a leader that is being elected. */
    private static final Duration LEADERLESS = Duration.ofSeconds(1);

    private final SortedMap<String, ClusterQuery> accounts;
    private final Duration answer;
    private final Duration longest;

    /**
     * Prepares the lists.
     *
     * @param led whether a server claims to be the meta leader. Without a leader nobody answers, and every second of
     * waiting would prolong the outage
     */
    AccountLists(SortedMap<String, ClusterQuery> accounts, Timeouts patience, boolean led) {
        this.accounts = accounts;
        this.answer = led || patience.answer().compareTo(LEADERLESS) < 0 ? patience.answer() : LEADERLESS;
        this.longest = patience.server();
    }

    /** Reads all copies again. */
    interface Again {
        StreamBook read() throws QueryFault;
    }

    /** Copies and lists that belong together. */
    record Look(StreamBook copies, Listed listed) {}

    /**
     * Reads the lists.
     *
     * @param here peer ids of the servers that answered; null if nobody needs the consumers that only the meta leader
     * knows, which take one request for each stream with a silent member
     */
    Look read(StreamBook first, @Nullable Set<String> here, Collection<Gap> gaps, Again again) throws QueryFault {
        StreamBook book = first;
        var found = new ArrayList<Gap>();
        SortedMap<String, SortedSet<String>> all = lists(found);
        if (all.entrySet().stream().anyMatch(e -> !e.getValue().equals(first.streams(e.getKey())))) {
            book = again.read();
            found.clear();
            SortedMap<String, SortedSet<String>> before = all;
            all = lists(found);
            settle(before, all, book);
        }
        gaps.addAll(found);
        for (String account : book.accounts()) {
            if (!accounts.containsKey(account)) {
                gaps.add(new Gap(
                        "account " + account,
                        "there is no login to this account, so its streams and consumers that no answering server"
                                + " holds cannot be seen"));
            }
        }
        var consumers = new TreeMap<String, SortedMap<String, SortedSet<String>>>();
        var refused = new TreeMap<String, SortedMap<String, String>>();
        if (here != null) {
            for (var account : all.entrySet()) {
                String name = account.getKey();
                consumers.put(name, consumers(name, book.streamsBeyond(name, here), gaps));
                var without = new TreeSet<>(account.getValue());
                without.removeAll(book.streams(name));
                refused.put(name, refused(name, List.copyOf(without)));
            }
        }
        return new Look(book, new Listed(all, consumers, refused));
    }

    /**
     * Leaves out what came and went while the copies were read: a stream that is only on the later list need not have had a
     * copy then, and one that is only on the earlier list was deleted since.
     */
    private static void settle(
            SortedMap<String, SortedSet<String>> before, SortedMap<String, SortedSet<String>> after, StreamBook book) {
        after.forEach((account, names) -> {
            SortedSet<String> held = book.streams(account);
            SortedSet<String> earlier = before.getOrDefault(account, names);
            names.removeIf(n -> !held.contains(n) && !earlier.contains(n));
            var both = new TreeSet<>(earlier);
            both.retainAll(held);
            names.addAll(both);
        });
    }

    /** A question about a stream. */
    private interface Question<T> {
        T ask(ClusterQuery account, String stream) throws QueryFault, Unlisted;
    }

    /** Asks about streams, many at a time, for as long as one server may take; those without an answer are missing. */
    private <T> SortedMap<String, T> each(String account, Collection<String> streams, Question<T> question) {
        ClusterQuery query = Objects.requireNonNull(accounts.get(account));
        var told = new ConcurrentSkipListMap<String, T>();
        var tasks = new ArrayList<Callable<Boolean>>();
        streams.forEach(s -> tasks.add(() -> told.putIfAbsent(s, question.ask(query, s)) == null));
        ExecutorService threads = Threads.pool("lists", AT_A_TIME);
        try {
            threads.invokeAll(tasks, longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            threads.shutdownNow();
        }
        return new TreeMap<>(told);
    }

    /**
     * Asks why no server reports a copy of these streams. Servers answer at once for a stream that they have but do not
     * serve, as after a return to an older release (2.12.15); for a stream without a copy nobody answers. So this ends
     * with the first streams of which none is refused.
     */
    private SortedMap<String, String> refused(String account, List<String> streams) {
        var reasons = new TreeMap<String, String>();
        for (int from = 0; from < streams.size() && from <= reasons.size() * AT_A_TIME; from += AT_A_TIME) {
            List<String> some = streams.subList(from, Math.min(streams.size(), from + AT_A_TIME));
            reasons.putAll(each(account, some, AccountLists::refusal));
            reasons.values().removeIf(String::isEmpty);
        }
        return reasons;
    }

    /** The error with which servers answer for a stream that they do not serve; empty if they do not say so. */
    private static String refusal(ClusterQuery account, String stream) throws QueryFault {
        JsonNode error = account.ask("$JS.API.STREAM.INFO." + stream, "", LEADERLESS)
                .tree()
                .path("error");
        return error.path("err_code").asInt() == OFFLINE
                ? error.path("description").asText()
                : "";
    }

    private SortedMap<String, SortedSet<String>> consumers(
            String account, SortedSet<String> streams, Collection<Gap> gaps) {
        SortedMap<String, SortedSet<String>> all = each(
                account, streams, (query, s) -> JetStreamList.names(query, "CONSUMER.NAMES." + s, "consumers", answer));
        int unknown = streams.size() - all.size();
        if (unknown > 0) {
            gaps.add(new Gap(
                    "account " + account,
                    "the consumers of " + Messages.count(unknown, "stream")
                            + " with a silent replica could not be listed, so those without a copy on an answering"
                            + " server cannot be seen"));
        }
        return all;
    }

    private SortedMap<String, SortedSet<String>> lists(Collection<Gap> gaps) {
        var all = new TreeMap<String, SortedSet<String>>();
        for (var account : accounts.entrySet()) {
            try {
                all.put(account.getKey(), JetStreamList.names(account.getValue(), "STREAM.NAMES", "streams", answer));
            } catch (QueryFault | Unlisted e) {
                gaps.add(new Gap(
                        "account " + account.getKey(), "its list of streams could not be read: " + e.getMessage()));
            }
        }
        return all;
    }
}
