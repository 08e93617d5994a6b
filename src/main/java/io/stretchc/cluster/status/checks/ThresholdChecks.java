package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV407;
import static io.stretchc.cluster.status.ProblemKind.BEYOND_THRESHOLD;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Origin;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the thresholds that streams and consumers declare in their {@code io.nats.monitor.*} metadata, as {@code nats
 * server check} does. Thresholds for delivery times, waiting requests and subjects are not checked, because snapshots
 * lack these values.
 *
 * @param metadata that of the stream, or of one of its consumers
 */
record ThresholdChecks(FindingCollector findings, StreamState stream, Map<String, String> metadata) {
    private static final String PREFIX = "io.nats.monitor.";
    private static final Set<String> UNSUPPORTED = Set.of(
            "msgs-warn",
            "seen-critical",
            "peer-seen-critical",
            "subjects-warn",
            "subjects-critical",
            "waiting-critical",
            "last-delivery-critical",
            "last-ack-critical",
            "redelivery-critical",
            "pinned");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    static void checkThresholds(CheckContext context, StreamState stream, FindingCollector findings) {
        stream.replicaOn(stream.live().leader())
                .ifPresent(replica -> new ThresholdChecks(
                                findings, stream, stream.config().parsed().metadata())
                        .checkStream(replica));
        for (ConsumerState consumer : stream.consumers()) {
            ConsumerState.Live position = consumer.live();
            if (position != null) {
                new ThresholdChecks(findings, stream, consumer.parsedConfig().metadata())
                        .checkConsumer(consumer.name(), position);
            }
        }
    }

    private void checkStream(StreamState.Replica leader) {
        reportUnsupported();
        List<Origin> origins = stream.live().origins();
        int peers = stream.members().size();
        long originLag = origins.stream().mapToLong(Origin::lag).max().orElse(0);
        long peerLag =
                stream.members().stream().mapToLong(m -> m.live().lag()).max().orElse(0);
        check("msgs-critical", leader.messages(), "messages", threshold -> leader.messages() <= threshold);
        check("min-sources", origins.size(), "sources", threshold -> origins.size() < threshold);
        check("max-sources", origins.size(), "sources", threshold -> origins.size() > threshold);
        check("lag-critical", originLag, "messages of mirror or source lag", threshold -> originLag >= threshold);
        check("peer-expect", peers, "replicas", threshold -> peers != threshold);
        check("peer-lag-critical", peerLag, "Raft entries of replica lag", threshold -> peerLag > threshold);
    }

    private void checkConsumer(String name, ConsumerState.Live position) {
        reportUnsupported();
        String ofConsumer = " in consumer " + Messages.quote(name);
        long unacknowledged = position.ackPending();
        long pending = position.pending();
        check(
                "outstanding-ack-critical",
                unacknowledged,
                "outstanding acks" + ofConsumer,
                threshold -> unacknowledged >= threshold);
        check("unprocessed-critical", pending, "unprocessed messages" + ofConsumer, threshold -> pending >= threshold);
    }

    private void reportUnsupported() {
        metadata.keySet().stream()
                .filter(key -> key.startsWith(PREFIX) && UNSUPPORTED.contains(key.substring(PREFIX.length())))
                .sorted()
                .forEach(key -> findings.addNotChecked(IV407, "the threshold `%s`", key));
    }

    private void check(String key, long value, String unit, LongPredicate violates) {
        long threshold = leadingNumber(metadata.getOrDefault(PREFIX + key, ""));
        if (threshold > 0 && violates.test(threshold)) {
            findings.addStreamProblem(
                    IV407,
                    BEYOND_THRESHOLD,
                    stream,
                    List.of(),
                    "The stream has %s %s; the threshold `%s` is %s.",
                    value,
                    unit,
                    PREFIX + key,
                    threshold);
        }
    }

    private static long leadingNumber(String text) {
        Matcher number = NUMBER.matcher(text);
        return number.lookingAt() ? Long.parseLong(number.group()) : 0;
    }
}
