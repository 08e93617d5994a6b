package io.stretchc.language.jetstream;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The filters of the consumers of a work queue, which delivers each message to only one of them. */
public final class WorkQueueFilters {
    private final SubjectTrie<String> claimed = new SubjectTrie<>();

    /**
     * Adds a consumer, and returns an earlier one that gets some of the same messages.
     *
     * @param filters empty for a consumer of all messages
     */
    @CanIgnoreReturnValue
    public Optional<String> add(String consumer, List<String> filters) {
        List<String> subjects = filters.isEmpty() ? List.of(">") : filters;
        Optional<String> other = subjects.stream()
                .flatMap(subject -> Stream.ofNullable(claimed.findOverlap(subject)))
                .findFirst();
        subjects.forEach(subject -> claimed.add(subject, consumer));
        return other;
    }
}
