package io.stretchc.cluster.snapshot;

import io.stretchc.language.topology.Age;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A message of a stream, without its payload.
 *
 * @param provenance null unless a source has copied the message
 * @param ttl the value of its header {@code Nats-TTL}; empty if it has none
 */
public record StoredMessage(
        long sequence,
        String subject,
        Instant time,
        @Nullable Provenance provenance,
        String ttl) {
    private static final Pattern TTL_HEADER = Pattern.compile("\r\nNats-TTL: ?([^\r]*)");

    /** Creates a message without a TTL of its own. */
    public StoredMessage(long sequence, String subject, Instant time, @Nullable Provenance provenance) {
        this(sequence, subject, time, provenance, "");
    }

    /** Finds the TTL in the header block of a message. */
    public static String parseTtl(String headers) {
        Matcher header = TTL_HEADER.matcher(headers);
        return header.find() ? header.group(1) : "";
    }

    /** Returns what nats-server makes of a TTL: whole seconds, which are also its default unit. Zero is no TTL. */
    public static Duration durationOfTtl(String ttl) {
        return Age.parseServerSyntax(ttl)
                .or(() -> Age.parseServerSyntax(ttl + "s"))
                .map(age -> Duration.ofNanos(age.nanoseconds().longValue()).truncatedTo(ChronoUnit.SECONDS))
                .orElse(Duration.ZERO);
    }

    /** Returns when a stream removes this message for its age; empty if it never does. */
    public Optional<Instant> expiryIn(ParsedStreamConfig stream) {
        if (ttl.equalsIgnoreCase("never")) {
            return Optional.empty();
        }
        return Stream.of(durationOfTtl(ttl), stream.maxAge())
                .filter(age -> !age.isZero())
                .min(Comparator.naturalOrder())
                .map(time::plus);
    }

    /** The source that copied a message, and the sequence of the message in the origin. */
    public record Provenance(SourceIdentity source, long sequence) {
        private static final Pattern HEADER =
                Pattern.compile("\r\nNats-Stream-Source: ([^ \r]+) (\\d{1,18})(?: ([^ \r]+) ([^ \r]+))?");

        /** Finds it in the header block of a message. */
        public static Optional<Provenance> parse(String headers) {
            Matcher header = HEADER.matcher(headers);
            if (!header.find()) {
                return Optional.empty();
            }
            var source = new SourceIdentity(header.group(1), split(header.group(3)), split(header.group(4)));
            return Optional.of(new Provenance(source, Long.parseLong(header.group(2))));
        }

        private static List<String> split(@Nullable String subjects) {
            return subjects == null ? List.of() : List.of(subjects.split("\f", -1));
        }
    }
}
