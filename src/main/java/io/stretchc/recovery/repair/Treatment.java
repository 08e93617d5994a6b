package io.stretchc.recovery.repair;

import java.util.List;

/**
 * What the repair of a {@link Defect} does. Each text follows the words "apply may also".
 *
 * @param details the text for {@code show --details}, and for the note that a run prints
 * @param summary a few words for each kind of change, which every plan shows once. A deletion is called a deletion
 */
public record Treatment(String details, List<String> summary) {
    public static Treatment of(String details, String... summary) {
        return new Treatment(details, List.of(summary));
    }
}
