package io.stretchc.cluster.status;

import static io.stretchc.cluster.status.Invariant.IV407;
import static io.stretchc.cluster.status.ProblemKind.BEYOND_THRESHOLD;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Origin;
import io.stretchc.language.diag.Messages;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the thresholds that streams and consumers name in their metadata, {@code io.nats.monitor.*}. `nats server
 * check` reads the same. Those about times of deliveries, waiting requests and subjects are left to it: servers are not asked for
 * these.
 */
record ThresholdChecks(Findings findings, StreamState stream, Map<String, String> metadata) {
    private static final String PREFIX = "io.nats.monitor.";
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    static void judge(CheckContext e, StreamState stream, Findings f) {
        StreamState.Copy copy = stream.copy(stream.now().leader()).orElse(null);
        var own = new ThresholdChecks(f, stream, stream.config().parsed().metadata());
        if (copy != null) {
            List<Origin> origins = stream.now().origins();
            long lag = origins.stream().mapToLong(Origin::lag).max().orElse(0);
            long behind = stream.members().stream()
                    .mapToLong(m -> m.now().lag())
                    .max()
                    .orElse(0);
            own.judge("msgs-critical", copy.messages(), (v, t) -> v <= t, "messages");
            own.judge("min-sources", origins.size(), (v, t) -> v < t, "origins");
            own.judge("max-sources", origins.size(), (v, t) -> v > t, "origins");
            own.judge("lag-critical", lag, (v, t) -> v >= t, "messages that are not copied");
            own.judge("peer-expect", stream.members().size(), (v, t) -> !v.equals(t), "replicas");
            own.judge("peer-lag-critical", behind, (v, t) -> v > t, "entries that a replica lacks");
        }
        for (ConsumerState c : stream.consumers()) {
            ConsumerState.Now now = c.now();
            if (now != null) {
                var its = new ThresholdChecks(f, stream, c.parsedConfig().metadata());
                String whose = " of the consumer " + Messages.of(c.name());
                its.judge("outstanding-ack-critical", now.ackPending(), (v, t) -> v >= t, "open messages" + whose);
                its.judge("unprocessed-critical", now.pending(), (v, t) -> v >= t, "unread messages" + whose);
            }
        }
    }

    private void judge(String name, long value, BiPredicate<Long, Long> beyond, String what) {
        long threshold = leadingNumber(metadata.getOrDefault(PREFIX + name, ""));
        if (threshold > 0 && beyond.test(value, threshold)) {
            findings.stream(IV407, BEYOND_THRESHOLD, stream, List.of(), """
                    There are %s %s, and `%s` is %s.""", value, what, PREFIX + name, threshold);
        }
    }

    private static long leadingNumber(String text) {
        Matcher number = NUMBER.matcher(text);
        return number.lookingAt() ? Long.parseLong(number.group()) : 0;
    }
}
