package io.stretchc.cluster.snapshot;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A message of a stream, without its payload.
 *
 * @param provenance null unless a source has copied the message
 */
public record StoredMessage(
        long sequence,
        String subject,
        Instant time,
        @Nullable Provenance provenance) {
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
