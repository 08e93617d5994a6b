package io.stretchc.application.drill;

import java.util.Optional;

/** The drill of mirrored clusters; see {@link MirroredDrill}. */
record MirroredScript() implements DrillScript {
    @Override
    public String subtitle(DrillTarget target) {
        return "switchover, failover and failback of mirrored clusters";
    }

    @Override
    public void prepare(DrillSession session) throws DrillException {
        DrillContents.declareStreams(session);
    }

    @Override
    public boolean usesLoad() {
        return false;
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        try (DrillContents contents = DrillContents.startOnSites(session)) {
            new MirroredDrill(session, Optional.ofNullable(contents)).run();
        }
    }
}
