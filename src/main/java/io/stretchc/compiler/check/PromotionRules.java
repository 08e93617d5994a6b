package io.stretchc.compiler.check;

import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.Presence;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Checks that the mirror of a stream can take the place of its origin. */
record PromotionRules(StreamSpec stream, Path path, Diagnostics diagnostics) {

    static void check(Topology topology, Diagnostics diagnostics) {
        topology.streamsByPath().forEach((path, stream) -> {
            var rules = new PromotionRules(stream, path, diagnostics);
            rules.checkAccountAndSubjects(topology);
            if (stream.isMirrored()) {
                rules.checkSettings();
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
        switch (stream.config().retention()) {
            case "workqueue" ->
                reject("retention", "the mirror of a work queue keeps finished jobs, and cannot become a work queue");
            case "interest" ->
                reject(
                        "retention",
                        "the mirror of an interest stream keeps the messages that its consumers have acknowledged");
            default -> {}
        }
        rejectIfSet("allow_msg_counter", "nats-server enables counters neither on a mirror nor at its promotion");
        rejectIfSet("allow_msg_schedules", "a mirror does not track schedules");
        rejectIfSet("sealed", "a sealed stream can be neither parked nor promoted");
        rejectIfSet("first_seq", "a mirror cannot have a first sequence, and no update can add one");
        rejectIfSet("mirror", "it is a mirror itself, and no update can change the origin of a mirror");
        rejectIfSet("sources", "its sources would continue to write after it is parked");
    }

    private void rejectIfSet(String setting, String cause) {
        if (stream.config().settings().isSet(setting)) {
            reject(setting, cause);
        }
    }

    private void reject(String setting, String cause) {
        diagnostics.add(
                Code.MR102,
                path.child(stream.config().settings().keyOf(setting)),
                """
                The standby could not take over stream `%s`: %s.

                Remove `%s`, or set `mirroring: false` on the stream to keep its messages in one site.""",
                stream.qualifiedName(),
                cause,
                stream.config().settings().keyOf(setting));
    }

    /** The limit of an account applies to each of its streams. */
    private void checkConsumerLimit(Topology topology) {
        long accountLimit = topology.access().accounts().stream()
                .filter(account -> account.name().equals(stream.account()))
                .flatMap(account -> Stream.ofNullable(account.jetstream().maxConsumers()))
                .findFirst()
                .orElse(0);
        int declared = stream.presentConsumers().size();
        if (LongStream.of(accountLimit, stream.config().settings().number("max_consumers"))
                .anyMatch(limit -> limit > 0 && limit <= declared)) {
            diagnostics.add(Code.MR102, path.child("consumers").key(), """
                    Stream `%s` could store duplicates after a promotion: `max_consumers` leaves no room for the consumer that reads its recent message IDs.

                    Raise `max_consumers` of the stream and its account to at least %s.""", stream.qualifiedName(), declared + 1);
        }
    }

    private void checkConsumers() {
        path.child("consumers").forEachItem(stream.consumers(), (consumer, consumerPath) -> {
            String policy = consumer.settings().text("deliver_policy");
            if (consumer.presence() == Presence.PRESENT && !ConsumerSpec.canBeReset(policy)) {
                diagnostics.add(
                        Code.MR102,
                        consumerPath.child(consumer.settings().keyOf("deliver_policy")),
                        """
                        Consumer `%s` could not resume as declared after a promotion: nats-server cannot reset a consumer \
                        with `deliver_policy: %s`.

                        Use `all`, `by_start_sequence` or `by_start_time`.""",
                        consumer.name(),
                        policy);
            }
        });
    }
}
