package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Something that could not be seen.
 *
 * @param subject what could not be seen, such as {@code account ORDERS} or {@code server us_1}
 * @param reason the reason in a few words
 */
public record Gap(
        @JsonProperty("subject") String subject,
        @JsonProperty("reason") String reason) implements Comparable<Gap> {
    @Override
    public int compareTo(Gap other) {
        int bySubject = subject.compareTo(other.subject);
        return bySubject != 0 ? bySubject : reason.compareTo(other.reason);
    }
}
