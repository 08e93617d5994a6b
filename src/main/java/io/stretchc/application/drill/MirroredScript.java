package io.stretchc.application.drill;

/** The drill of mirrored clusters; see {@link MirroredDrill}. */
record MirroredScript() implements DrillScript {
    @Override
    public String subtitle(DrillTarget target) {
        return "switchover, failover and failback of mirrored clusters";
    }

    @Override
    public boolean usesLoad() {
        return false;
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        new MirroredDrill(session).run();
    }
}
