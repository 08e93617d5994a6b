package io.stretchc.recovery.run;

import io.stretchc.language.topology.SiteName;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the operator agreed to before the run.
 *
 * @param how how the plan was approved: {@code id}, {@code yes} or {@code terminal}
 * @param by the operating system user who runs {@code apply}
 * @param attested the sites that the operator declared lost, each with the reason given
 * @param copies who copies the stores of the surviving servers
 */
public record Consent(String how, String by, SortedMap<SiteName, String> attested, Copies copies) {
    /** An approval by plan ID, without an attestation. */
    public static final Consent BY_ID = new Consent("id", "", new TreeMap<>(), Copies.MADE);

    public Consent {
        attested = Collections.unmodifiableSortedMap(new TreeMap<>(attested));
    }

    /** Who copies the stores of the surviving servers before the quorum is forced. */
    public enum Copies {
        /** The driver copies them; if it cannot, the operator has. */
        MADE,
        /** Nobody: the operator continues without copies. */
        DECLINED,
        /** The operator has copied them, whether or not the driver could. */
        MADE_BY_OPERATOR
    }
}
