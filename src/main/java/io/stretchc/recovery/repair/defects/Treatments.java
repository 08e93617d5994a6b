package io.stretchc.recovery.repair.defects;

/** The wording of the repairs that several defects share, so that a plan announces each once. */
final class Treatments {
    static final String ELECT = "trigger a leader election";
    static final String RESCALE = "scale a stream or consumer down and up again";
    static final String RESEND = "resend the configuration of a stream or consumer";

    private Treatments() {}
}
