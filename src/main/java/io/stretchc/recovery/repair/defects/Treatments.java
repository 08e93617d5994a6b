package io.stretchc.recovery.repair.defects;

import io.stretchc.recovery.repair.Treatment;

/** The wording of the repairs that several defects share, so that a plan announces each once. */
final class Treatments {
    static final String RESCALING = "scale down and up";
    static final String CANCELLATION = "cancel moves";
    static final String FINISH = "finish an interrupted repair";

    static final Treatment ELECT = Treatment.of("trigger a leader election", "elect leaders");
    static final Treatment RESCALE = Treatment.of("scale a stream or consumer down and up again", RESCALING);
    static final Treatment RESEND =
            Treatment.of("resend the configuration of a stream or consumer", "resend configurations");

    private Treatments() {}
}
