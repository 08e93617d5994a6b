package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.language.jetstream.WorkQueueFilters;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.ConsumerDifference;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds why an existing stream cannot get its declared consumers, which {@code validate} cannot know. */
record ConsumerChangeRules(
        StreamState stream, StreamSpec spec, ConsumerOrder order, Collection<ServerVersion> versions) {
    List<Refusal> findRefusals() {
        return Stream.of(
                        refuseTooManyConsumers().stream(),
                        refuseOverlappingFilters(),
                        refuseLossOfInterest(),
                        refuseDeadlock().stream())
                .flatMap(refusals -> refusals)
                .toList();
    }

    private Optional<Refusal> refuseTooManyConsumers() {
        long limit = spec.config().settings().number("max_consumers");
        long created = count(ConsumerDifference.Kind.CREATE);
        long total = stream.consumers().size() + created - count(ConsumerDifference.Kind.DELETE);
        if (created == 0 || limit <= 0 || total <= limit) {
            return Optional.empty();
        }
        return Optional.of(Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                Stream `%s` cannot get its new consumers: with the undeclared ones, it would have %s, but allows %s.

                Raise its `max_consumers`, or declare other consumers absent.""", StreamId.of(stream), total, limit));
    }

    private Stream<Refusal> refuseLossOfInterest() {
        return order.differences().stream()
                .filter(difference -> spec.config().retention().equals("interest") && skipsFollowers(difference))
                .map(difference ->
                        Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                    A new filter of consumer `%s` could lose messages of the interest stream `%s`. On this version of
                    nats-server, all replicas but one would discard the new messages that only this consumer needs.

                    Declare this consumer absent, and one with the new filter under another name.
                    `stretchc explain --versions` lists the affected versions.""", difference.name(), StreamId.of(stream)));
    }

    boolean skipsFollowers(ConsumerDifference difference) {
        return difference.kind() == ConsumerDifference.Kind.UPDATE
                && difference.changes().stream().anyMatch(change -> ConsumerEdit.FILTERS.contains(change.setting()))
                && spec.replicas() > 1
                && stream.consumer(difference.name()).orElseThrow().replicas() != 1
                && versions.stream().anyMatch(ServerFact.FILTER_UPDATE_SKIPS_FOLLOWERS::isTrueFor);
    }

    private Optional<Refusal> refuseDeadlock() {
        return order.deadlocked().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
        Work queue `%s` would reject the new filters of %s: each overlaps the old filter of another.

        Declare one of them absent, and again under a new name. A work queue keeps its unacknowledged messages.""", StreamId.of(stream), order.deadlocked()));
    }

    private long count(ConsumerDifference.Kind kind) {
        return order.differences().stream()
                .filter(difference -> difference.kind() == kind)
                .count();
    }

    private Stream<Refusal> refuseOverlappingFilters() {
        if (!spec.config().retention().equals("workqueue")) {
            return Stream.empty();
        }
        var filters = new WorkQueueFilters();
        stream.consumers().stream()
                .filter(consumer -> spec.consumer(consumer.name()).isEmpty() && !consumer.isListedOnly())
                .forEach(consumer ->
                        filters.add(consumer.name(), ConsumerSpec.filtersOf(new StreamSettings(consumer.json())::get)));
        var refusals = new ArrayList<Refusal>();
        for (ConsumerDifference difference : order.differences()) {
            if (difference.kind() != ConsumerDifference.Kind.DELETE) {
                filters.add(difference.name(), difference.declared().filters())
                        .ifPresent(other -> refusals.add(Refusal.of(
                                Refusal.Reason.UNSUPPORTED_CHANGE,
                                """
                                Work queue `%s` would reject consumer `%s`: the undeclared consumer `%s` gets some of the same messages.

                                Change its filter, or declare the other consumer absent.""",
                                StreamId.of(stream),
                                difference.name(),
                                other)));
            }
        }
        return refusals.stream();
    }
}
