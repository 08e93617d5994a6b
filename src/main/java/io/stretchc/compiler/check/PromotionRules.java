package io.stretchc.compiler.check;

import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.mirroring.RequiredLimits;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.compiler.mirroring.UnsupportedSetting;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.Presence;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import java.util.Set;

/** Checks that the mirror of a stream can take the place of its origin. */
record PromotionRules(StreamSpec stream, Path path, Diagnostics diagnostics) {

    /** The unsupported settings that are errors. The others are warnings, since topologies with them can be deployed. */
    private static final Set<String> REJECTED_SETTINGS = Set.of(
            "retention",
            "allow_msg_counter",
            "allow_msg_schedules",
            "sealed",
            "first_seq",
            "mirror",
            "sources",
            "consumer_limits.max_ack_pending",
            "consumer_limits.inactive_threshold");

    /** {@link MirroringRules} rejects the first on every stream, and {@link StreamRules} the second without a mirror. */
    private static final Set<String> REPORTED_ELSEWHERE = Set.of(StreamRequest.PLACEMENT_CLUSTER, "mirror_direct");

    static void check(Topology topology, Diagnostics diagnostics) {
        topology.streamsByPath().forEach((path, stream) -> {
            var rules = new PromotionRules(stream, path, diagnostics);
            rules.checkAccountAndSubjects(topology);
            if (stream.isMirrored()) {
                rules.checkSettings();
                new RequiredLimits(topology).findEvicting(stream).ifPresent(rules::warnOfStream);
                rules.checkConsumers();
                rules.checkConsumerLimit(topology);
            }
        });
    }

    private void checkAccountAndSubjects(Topology topology) {
        if (stream.account().equals(AccountName.GLOBAL)) {
            diagnostics.add(Code.MR101, path.child("account"), """
                    Stream `%s` is in the global account, which cannot be linked to the other site.

                    Declare an account for it.""", stream.name());
        }
        // Only a subject that begins with a wildcard or with the reserved token can overlap, so most streams cost
        // nothing.
        stream.storedSubjects().stream()
                .filter(subject -> Subjects.overlap(subject, StreamForms.parkedSubject("*")))
                .filter(subject -> topology.streams().stream()
                        .filter(other -> other.account().equals(stream.account()))
                        .anyMatch(other -> Subjects.overlap(
                                subject, StreamForms.parkedSubject(other.name().text()))))
                .forEach(subject -> diagnostics.add(
                        Code.MR101, path.child("subjects"), """
                        The subject `%s` overlaps with `%s`, which a switchover gives to streams to stop their writes.

                        Begin the subject with another literal token.""", subject, StreamForms.parkedSubject("*")));
    }

    private void checkSettings() {
        DeclaredSettings settings = stream.config().settings();
        for (UnsupportedSetting unsupported : UnsupportedSetting.ofStream(settings.toTree())) {
            String key = settings.keyOf(unsupported.name());
            if (REJECTED_SETTINGS.contains(unsupported.name())
                    || StreamForms.LIMIT_SETTINGS.contains(unsupported.name())) {
                diagnostics.add(
                        Code.MR102,
                        pathOf(path, key),
                        """
                        The standby could not take over stream `%s`: %s.

                        %s, or set `mirroring: false` on the stream to keep its messages in one site.""",
                        stream.qualifiedName(),
                        unsupported.cause(),
                        describeRemedy(key));
            } else if (!REPORTED_ELSEWHERE.contains(unsupported.name())) {
                warnOfStream(unsupported);
            }
        }
    }

    private static String describeRemedy(String key) {
        return key.equals("retention")
                ? "Use `retention: interest` with a declared consumer, which also deletes finished jobs"
                : Messages.format("Remove `%s`", key);
    }

    private static Path pathOf(Path parent, String setting) {
        Path path = parent;
        for (String key : setting.split("\\.", 2)) {
            path = path.child(key);
        }
        return path;
    }

    private void warnOfStream(UnsupportedSetting unsupported) {
        warn(Messages.format("stream `%s`", stream.qualifiedName()), path, unsupported);
    }

    private void warn(String subject, Path parent, UnsupportedSetting unsupported) {
        diagnostics.add(
                Code.MR103, pathOf(parent, unsupported.name()), """
                A switchover is refused while %s has this `%s`: %s.

                Change or remove it, or set `mirroring: false` on the stream to keep its messages in one site.""", subject, unsupported.name(), unsupported.cause());
    }

    private void checkConsumerLimit(Topology topology) {
        int declared = stream.presentConsumers().size();
        long limit = stream.config().settings().number("max_consumers");
        if (UnsupportedSetting.leavesNoConsumer(topology, stream.account(), limit, declared)) {
            diagnostics.add(Code.MR102, path.child("consumers").key(), """
                    Stream `%s` could store duplicates after a promotion: `max_consumers` leaves no room for the consumer that reads its recent message IDs.

                    Raise `max_consumers` of the stream and its account to at least %s.""", stream.qualifiedName(), declared + 1);
        }
    }

    private void checkConsumers() {
        path.child("consumers").forEachItem(stream.consumers(), (consumer, consumerPath) -> {
            if (consumer.presence() == Presence.PRESENT) {
                UnsupportedSetting.ofConsumer(consumer.settings().toTree())
                        .forEach(unsupported -> report(consumer, consumerPath, unsupported));
            }
        });
    }

    private void report(ConsumerSpec consumer, Path consumerPath, UnsupportedSetting unsupported) {
        if (unsupported.name().equals("deliver_policy")) {
            diagnostics.add(
                    Code.MR102, consumerPath.child(unsupported.name()), """
                    Consumer `%s` could not resume as declared after a promotion: %s.

                    Use `all`, `by_start_sequence` or `by_start_time`.""", consumer.name(), unsupported.cause());
        } else {
            warn(Messages.format("consumer `%s`", consumer.name()), consumerPath, unsupported);
        }
    }
}
