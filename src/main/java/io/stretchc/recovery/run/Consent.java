package io.stretchc.recovery.run;

import io.stretchc.language.topology.SiteName;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The consent of the operator.
 *
 * @param how the plan was approved: {@code id}, {@code yes} or {@code terminal}
 * @param by the user who runs {@code apply}, as the machine knows them
 * @param attested the sites that are gone, and how that is known
 * @param copies what was agreed about copies of the survivors' stores
 */
public record Consent(String how, String by, SortedMap<SiteName, String> attested, Copies copies) {
    public Consent {
        attested = Collections.unmodifiableSortedMap(new TreeMap<>(attested));
    }

    /** The decisions about the stores of survivors before the quorum is forced. */
    public enum Copies {
        /** The driver copies them; if it cannot, the operator has. */
        MADE,
        /** The operator goes on without copies. */
        DECLINED,
        /** The operator has copied them, whether or not the driver could. */
        MADE_BY_OPERATOR
    }
}
