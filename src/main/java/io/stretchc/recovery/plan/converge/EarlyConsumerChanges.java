package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.ConsumerLimits;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.ConsumerDifference;
import io.stretchc.release.ServerFact;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects the changes of consumers that precede the edit of their stream.
 *
 * <ul>
 *   <li>Wider filters precede new subjects and sources, so that no consumer moves past their first messages.
 *   <li>The new consumers of an interest stream precede whatever brings it messages, or ends the interest in them.
 *   <li>Lower values precede the {@code consumer_limits} that need them.
 * </ul>
 */
record EarlyConsumerChanges(
        StreamState stream,
        StreamSpec spec,
        List<ConsumerDifference> differences,
        StreamEditPlanner edit,
        Collection<ServerVersion> versions) {
    List<ConsumerDifference> findEarly() {
        return differences.stream()
                .flatMap(difference -> findEarlyPart(difference).stream())
                .toList();
    }

    List<ConsumerDifference> findRemaining() {
        return differences.stream()
                .flatMap(difference -> findEarlyPart(difference)
                        .map(early -> Stream.of(difference.withChanges(
                                        change -> !early.changes().contains(change)))
                                .filter(rest -> !rest.changes().isEmpty()))
                        .orElseGet(() -> Stream.of(difference)))
                .toList();
    }

    private Optional<ConsumerDifference> findEarlyPart(ConsumerDifference difference) {
        return switch (difference.kind()) {
            case UPDATE ->
                Optional.of(difference.withChanges(change -> findExceeded(difference)
                                        .contains(change.setting())
                                || (ConsumerEdit.FILTERS.contains(change.setting()) && widensFirst(difference))))
                        .filter(part -> !part.changes().isEmpty());
            case DELETE, RECREATE ->
                Optional.of(difference).filter(whole -> !findExceeded(whole).isEmpty());
            case CREATE -> Optional.of(difference).filter(this::isCreatedFirst);
            case UNKNOWN -> Optional.empty();
        };
    }

    private List<String> findExceeded(ConsumerDifference difference) {
        return stream.consumer(difference.name())
                .filter(running -> edit.changes(ConsumerLimits.SETTING))
                .map(running -> ConsumerLimits.findExceeded(spec, new StreamSettings(running.json())::get))
                .orElse(List.of());
    }

    /** In a work queue, a wider filter may have to wait until another consumer has released its subjects. */
    private boolean widensFirst(ConsumerDifference difference) {
        boolean mayOverlap = stream.config().isWorkQueue() && releasesSubjects();
        return edit.changesInput() && !difference.narrowsFilter() && !mayOverlap && acceptsAnyFilter();
    }

    private boolean releasesSubjects() {
        return differences.stream().anyMatch(other -> other.kind().losesPosition() || other.narrowsFilter());
    }

    private boolean acceptsAnyFilter() {
        return versions.stream().allMatch(ServerFact.FILTERS_INDEPENDENT_OF_SUBJECTS::isTrueFor);
    }

    /** The stream must accept the consumer as it is now. */
    private boolean isCreatedFirst(ConsumerDifference difference) {
        long limit = stream.config().parsed().maxConsumers();
        long created = differences.stream()
                .filter(other -> other.kind() == ConsumerDifference.Kind.CREATE)
                .count();
        long replicas = difference.declared().settings().number(StreamRequest.REPLICAS);
        return spec.config().retention().equals("interest")
                && (edit.changesInput() || edit.changes("retention") || releasesSubjects())
                && acceptsAnyFilter()
                && !edit.changes(ConsumerLimits.SETTING)
                && (limit <= 0 || stream.consumers().size() + created <= limit)
                && (replicas == 0 || spec.replicas() == stream.config().replicas());
    }
}
