package io.stretchc.compiler.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.compile.ConsumerLimits;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.SettingConstraint;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.jetstream.WorkQueueFilters;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.Presence;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownVersions;
import java.util.List;
import java.util.Objects;

/** Checks for settings of consumers that nats-server rejects or overrides, by themselves or on their stream. */
final class ConsumerRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        ServerVersion version =
                Objects.requireNonNullElse(topology.source().cluster().version(), KnownVersions.newest());
        topology.source().streamsByPath().forEach((streamPath, stream) -> {
            var workQueueFilters = new WorkQueueFilters();
            streamPath.child("consumers").forEachItem(stream.consumers(), (consumer, path) -> {
                if (consumer.presence() == Presence.ABSENT) {
                    return;
                }
                String subject = Messages.format("Consumer `%s` of `%s`", consumer.name(), stream.qualifiedName());
                var checks = new ApiSettingChecks(subject, consumer.settings(), path, diagnostics);
                checks.checkConstraints(SettingConstraint.OF_CONSUMERS);
                checks.checkTimes(SettingTable.CONSUMER);
                checks.checkExtra(SettingTable.CONSUMER, version);
                checks.checkMinimum("idle_heartbeat", "100ms");
                checks.checkMinimum("max_expires", "1ms");
                checkFilters(consumer, checks);
                new VersionedRules(version)
                        .checkConsumerValues(consumer.settings())
                        .forEach(checks::reject);
                checks.checkTextSizes();
                checkBackoff(checks);
                checkFlowControlAcks(checks);
                checkDelivery(stream, consumer, checks);
                checks.checkDestination("deliver_subject", consumer.settings().text("deliver_subject"), version);
                checkReplicas(stream, checks);
                checkStreamLimits(stream, checks);
                if (stream.config().retention().equals("workqueue")) {
                    checkWorkQueueConsumer(consumer, workQueueFilters, checks);
                }
            });
            checkCount(stream, streamPath, diagnostics);
        });
    }

    private static void checkFilters(ConsumerSpec consumer, ApiSettingChecks checks) {
        List<String> filters = consumer.filters();
        if (filters.isEmpty() && consumer.settings().text("deliver_policy").equals("last_per_subject")) {
            checks.reject(
                    "deliver_policy", "`last_per_subject` requires a filter", "Set `filter_subject`, such as `>`.");
        }
    }

    private static void checkFlowControlAcks(ApiSettingChecks checks) {
        DeclaredSettings settings = checks.settings();
        if (!settings.text("ack_policy").equals("flow_control")) {
            return;
        }
        if (settings.number("max_ack_pending") < 0) {
            checks.reject(
                    "max_ack_pending",
                    "`ack_policy: flow_control` requires a limit on pending acks",
                    "Remove `max_ack_pending`.");
        }
    }

    private static void checkBackoff(ApiSettingChecks checks) {
        DeclaredSettings settings = checks.settings();
        JsonNode backoff = settings.get("backoff");
        if (backoff.isEmpty()) {
            return;
        }
        if (backoff.get(0).asLong() == 0) {
            checks.reject(
                    "backoff",
                    "its first delay is zero, but it also serves as `ack_wait`",
                    "Use a longer first delay.");
        } else if (settings.isSet("ack_wait")
                && settings.number("ack_wait") != backoff.get(0).asLong()) {
            checks.reject(
                    "ack_wait",
                    "nats-server would replace `ack_wait` with the first delay of `backoff`",
                    "Remove `ack_wait`.");
        }
    }

    private static void checkDelivery(StreamSpec stream, ConsumerSpec consumer, ApiSettingChecks checks) {
        if (!consumer.isPush()) {
            return;
        }
        DeclaredSettings settings = consumer.settings();
        String target = settings.text("deliver_subject");
        if (Subjects.hasWildcard(target)) {
            checks.reject("deliver_subject", "it cannot deliver to a subject with wildcards", "Use a literal subject.");
        } else if (stream.storedSubjects().stream().anyMatch(stored -> Subjects.covers(stored, target))) {
            checks.reject(
                    "deliver_subject",
                    "its stream would store the messages that it delivers",
                    "Use a subject outside the subjects of the stream.");
        }
        if (!settings.isSet("ack_policy") && settings.number("max_ack_pending") > 0) {
            checks.reject(
                    "max_ack_pending",
                    "a push consumer with `ack_policy: none` has no pending acks",
                    "Remove `max_ack_pending`.");
        }
    }

    private static void checkReplicas(StreamSpec stream, ApiSettingChecks checks) {
        long replicas = checks.settings().number(StreamRequest.REPLICAS);
        String fix = "Remove the key, so that the consumer has as many replicas as its stream.";
        if (replicas > stream.replicas()) {
            checks.reject(StreamRequest.REPLICAS, "it has more replicas than its stream", fix);
        } else if (replicas != 0
                && replicas != stream.replicas()
                && stream.config().settings().isSet("retention")) {
            checks.reject(StreamRequest.REPLICAS, "it has fewer replicas than its interest or work-queue stream", fix);
        }
    }

    private static void checkStreamLimits(StreamSpec stream, ApiSettingChecks checks) {
        ConsumerLimits.findExceeded(stream, checks.settings()::get)
                .forEach(setting -> checks.reject(
                        setting,
                        Messages.format("`%s` exceeds the `consumer_limits` of its stream", setting),
                        "Lower it, or raise the limit."));
    }

    private static void checkWorkQueueConsumer(
            ConsumerSpec consumer, WorkQueueFilters filters, ApiSettingChecks checks) {
        DeclaredSettings settings = consumer.settings();
        if (!List.of("explicit", "flow_control").contains(settings.text("ack_policy"))) {
            checks.reject("ack_policy", "a work queue requires `ack_policy: explicit`", "Remove the key.");
        }
        if (settings.isSet("deliver_policy")) {
            checks.reject("deliver_policy", "a work queue requires `deliver_policy: all`", "Remove the key.");
        }
        filters.add(consumer.name(), consumer.filters())
                .ifPresent(other -> checks.reject(
                        ConsumerSpec.DURABLE_NAME,
                        Messages.format(
                                "a work queue delivers each message to one consumer, and `%s` gets some of the same",
                                other),
                        "Give the consumers filters that do not overlap."));
    }

    private static void checkCount(StreamSpec stream, Path path, Diagnostics diagnostics) {
        long limit = stream.config().settings().number("max_consumers");
        int count = stream.presentConsumers().size();
        if (limit > 0 && count > limit) {
            diagnostics.add(Code.ST101, path.child("max_consumers"), """
                    Not all consumers of stream `%s` can be created: it declares %s, but allows %s.

                    Raise `max_consumers`.""", stream.qualifiedName(), count, limit);
        }
    }
}
