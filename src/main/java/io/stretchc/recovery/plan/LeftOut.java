package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import java.util.List;

/**
 * What the topology still needs after a plan.
 *
 * @param changes a phrase for each, such as {@code create stream `APP/ORDERS`}
 * @param obstacle why the plan cannot include them, in sentences; empty if it was asked to do only a part
 */
public record LeftOut(
        @JsonProperty("changes") List<String> changes,
        @JsonProperty("obstacle") @Stored(optional = true) String obstacle) {
    private static final int MAX_LISTED = 10;

    /** Stands for the changes that a plan has not looked for, because that would delay it or needs a running cluster. */
    public static final LeftOut ANY_EDITS = new LeftOut(List.of("any edits of the topology"), "");

    /** Returns whether the plan was meant to do everything, so that {@code apply} must not end with success. */
    public boolean isForced() {
        return !obstacle.isEmpty();
    }

    public String describe() {
        String sentence = "This plan leaves out: " + Messages.joinAbbreviated(changes, MAX_LISTED, MAX_LISTED) + ".";
        return isForced() ? sentence + " " + obstacle : sentence;
    }
}
