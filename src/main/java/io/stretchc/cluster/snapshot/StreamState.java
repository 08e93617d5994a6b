package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Key;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A stream.
 *
 * @param members members of its raft group reported by its leader, including the leader; without a leader, the longest
 * list reported by a server with a copy; empty if no server that answered has a copy
 */
public record StreamState(
        @JsonProperty("account") String account,
        @JsonProperty("name") String name,
        StreamConfig config,
        @JsonProperty("members") List<Member> members,
        @JsonProperty("consumers") List<ConsumerState> consumers,
        @JsonProperty("now") @Key(passing = true) Now now) {
    private static final Pattern HOLES = Pattern.compile(
            "\"max_msgs_per_subject\":[1-9]|\"allow_msg_ttl\":true|\"subject_delete_marker_ttl\":[1-9]");

    private static final Comparator<ConsumerState> CONSUMERS = Comparator.comparing(ConsumerState::name);
    private static final Comparator<Copy> COPIES =
            Comparator.comparing(c -> c.server().text());
    private static final Comparator<Origin> ORIGINS = Comparator.comparing(Origin::name);

    public StreamState {
        members = InOrder.of(members, Member.BY_PEER);
        consumers = InOrder.of(consumers, CONSUMERS);
    }

    /** Returns this stream without the values that look like secrets in its and its consumers' configurations. */
    public StreamState redacted() {
        List<ConsumerState> redactedConsumers =
                consumers.stream().map(ConsumerState::redacted).toList();
        return new StreamState(account, name, config.redacted(), members, redactedConsumers, now);
    }

    /** The same stream with other groups and values. */
    public StreamState with(List<Member> group, List<ConsumerState> others, Now values) {
        return new StreamState(account, name, config, group, others, values);
    }

    /** Returns whether the name of a member of its raft group, or that of a consumer, is unknown. */
    boolean nameless() {
        boolean nameless = Member.nameless(members);
        for (ConsumerState consumer : consumers) {
            nameless |= Member.nameless(consumer.members());
        }
        return nameless;
    }

    /**
     * The copy of a member that ends after the copy of the leader; the fullest if there are several. The leader never
     * takes what is missing from such a copy: empty members elect a leader while the only server with the messages is
     * silent or stalls (seen from 2.10.27 to 2.15.1), and once it is back, it is overwritten or left behind for good.
     */
    public Optional<Copy> ahead() {
        Optional<Copy> leading = copy(now.leader());
        return leading.flatMap(l -> now.copies().stream()
                .filter(c -> c.lastSequence() > l.lastSequence())
                .filter(c -> members.stream().anyMatch(m -> m.is(c.server())))
                .max(Comparator.comparing(Copy::lastSequence)
                        .thenComparing(c -> c.server().text(), Comparator.reverseOrder())));
    }

    /** The only copy with messages, if it is kept in memory: they are lost when its server stops or restarts. */
    public Optional<Copy> onlyInMemory() {
        List<Copy> held = now.copies().stream().filter(c -> c.messages() > 0).toList();
        return config.storage().equals("memory") && held.size() == 1 ? Optional.of(held.get(0)) : Optional.empty();
    }

    /**
     * How the stream went back since an earlier look, as a sentence. Its last sequence never goes back by itself, whatever is
     * deleted or expires. The number of messages does: limits move the first sequence, and work queues, interest, a limit
     * for each subject and message TTLs leave holes. It is only compared where none of these can be the cause.
     */
    public Optional<String> wentBack(StreamState before) {
        Optional<Copy> then = before.standing();
        Optional<Copy> now = standing();
        if (then.isEmpty()) {
            return Optional.empty();
        }
        Copy had = then.get();
        if (now.isEmpty()) {
            return Optional.of("The stream held messages up to " + had.lastSequence() + ", but no copy is left.");
        }
        Copy has = now.get();
        if (has.lastSequence() < had.lastSequence()) {
            return Optional.of("The stream ends at " + has.lastSequence() + ", but ended at " + had.lastSequence()
                    + " before: acknowledged messages may be lost.");
        }
        return has.messages() < had.messages()
                        && has.firstSequence() == had.firstSequence()
                        && before.config().retention().equals("limits")
                        && !HOLES.matcher(before.config().json()).find()
                ? Optional.of("The stream holds " + has.messages() + " messages, but held " + had.messages()
                        + " before, from the same first sequence on: acknowledged messages may be lost.")
                : Optional.empty();
    }

    /** The leader's copy, which is authoritative; without a leader, the copy that reaches furthest. */
    private Optional<Copy> standing() {
        return now.copies().stream()
                .max(Comparator.comparing((Copy c) -> c.server().equals(now.leader()))
                        .thenComparing(Copy::lastSequence)
                        .thenComparing(Copy::messages)
                        .thenComparing(c -> c.server().text()));
    }

    /** The bytes of its fullest copy. */
    public long bytes() {
        return most(Copy::bytes);
    }

    /** The greatest of these numbers of its copies. */
    public long most(ToLongFunction<Copy> number) {
        long most = 0;
        for (Copy copy : now.copies()) {
            most = Math.max(most, number.applyAsLong(copy));
        }
        return most;
    }

    /** Returns whether a server is a member. */
    public boolean on(ServerName server) {
        return members.stream().anyMatch(m -> m.is(server));
    }

    /** The copy of a server. */
    public Optional<Copy> copy(@Nullable ServerName server) {
        return now.copies().stream().filter(c -> c.server().equals(server)).findFirst();
    }

    /**
     * The values that change by themselves.
     *
     * @param listed whether the meta leader lists it; null if that could not be asked, since it requires a login to the
     *     account
     * @param leader the server that claims to be the leader
     * @param copies the copies of the servers that answered
     * @param refused the reason that servers give for not serving the stream although they have it; null if they serve it
     * @param origins the streams that it copies from, as a mirror or by its sources, as its leader sees them
     * @param changing what the change of its members waits for, as its leader says; null if none is under way (from 2.15 on)
     */
    public record Now(
            @JsonProperty("listed") @Nullable Boolean listed,
            @JsonProperty("leader") @Nullable ServerName leader,
            @JsonProperty("copies") List<Copy> copies,
            @JsonProperty("refused") @Nullable String refused,
            @JsonProperty("origins") @Key(optional = true) List<Origin> origins,
            @JsonProperty("changing") @Nullable String changing) {
        public Now {
            copies = InOrder.of(copies, COPIES);
            origins = InOrder.of(origins, ORIGINS);
        }

        /** A stream that is listed and served, and copies from no other. */
        public Now(@Nullable ServerName leader, List<Copy> copies) {
            this(true, leader, copies, null, List.of());
        }

        /** A stream whose members do not change. */
        public Now(
                @Nullable Boolean listed,
                @Nullable ServerName leader,
                List<Copy> copies,
                @Nullable String refused,
                List<Origin> origins) {
            this(listed, leader, copies, refused, origins, null);
        }
    }

    /**
     * A stream that another copies from.
     *
     * @param lag number of its messages that were not copied when it was last heard of
     * @param heard time since it was last heard of; null if the present leader never heard of it
     * @param error the error that it answered, or null
     */
    public record Origin(
            @JsonProperty("name") String name,
            @JsonProperty("lag") long lag,
            @JsonProperty("heard_ns") @Nullable Duration heard,
            @JsonProperty("error") @Nullable String error) {
        /** A leader hears of an origin every few seconds, and asks again by itself after 10 s of silence. */
        private static final Duration SILENCE = Duration.ofSeconds(15);

        /** A smaller lag is normal while messages arrive. */
        public static final long LAG = 1000;

        /** Returns whether the stream gets nothing from it. */
        public boolean silent() {
            return heard == null || heard.compareTo(SILENCE) > 0;
        }

        /** Returns whether so many messages are not copied yet that they would be missed if it were lost. */
        public boolean behind() {
            return lag >= LAG;
        }

        /** Its state as a sentence about the stream that copies from it. */
        public String sentence() {
            String answer = error == null ? "" : " Its answer was: " + Messages.of(error) + ".";
            if (!silent()) {
                return Messages.text("The stream `%s` has %s messages that were not copied yet.%s", name, lag, answer);
            }
            String since = heard == null ? "yet" : "for " + heard.toSeconds() + " s";
            return Messages.text("""
                    The stream copies from `%s`, but its leader has not heard of it %s.%s""", name, since, answer);
        }
    }

    /** The copy of one server, as that server reports it. */
    public record Copy(
            @JsonProperty("server") ServerName server,
            @JsonProperty("messages") long messages,
            @JsonProperty("bytes") long bytes,
            @JsonProperty("first_sequence") long firstSequence,
            @JsonProperty("last_sequence") long lastSequence) {}
}
