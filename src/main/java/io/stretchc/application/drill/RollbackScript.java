package io.stretchc.application.drill;

import io.stretchc.drill.report.Milestone;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.ServerFact;
import java.util.List;

/**
 * Downgrades a site to a version that lacks a feature of one of its streams. The servers keep the replicas but do not
 * serve the stream. Nothing is lost, and the stream is served again after the upgrade.
 */
record RollbackScript() implements DrillScript {
    private static final String STREAMS_SERVED_INVARIANT = "IV212";

    @Override
    public String subtitle(DrillTarget target) {
        return "downgrade of " + target.label() + " to an older version";
    }

    @Override
    public void prepare(DrillSession session) throws DrillException {
        olderVersion(session.version()); // Fails before the lab starts if there is none.
    }

    @Override
    public List<String> createStreams(DrillStreams streams) throws DrillException {
        return streams.createWithSiteLocalStream(
                supportsBatchedPublish(streams.session().version()) ? "allow_batched" : "allow_atomic");
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        session.warmUpAndMark(Milestone.Kind.CHANGE_STARTED);
        session.progress().begin(DrillPhase.DOWNGRADE, olderVersion(session.version()));
        restartSiteOn(
                session,
                olderVersion(session.version()),
                "--no-wait"); // The site does not become ready on that version.
        session.awaitViolations(codes -> codes.contains(STREAMS_SERVED_INVARIANT));
        session.mark(Milestone.Kind.DETECTED);
        session.progress().begin(DrillPhase.UPGRADE, session.version());
        restartSiteOn(session, session.version(), "--timeout=120");
        session.mark(Milestone.Kind.STARTED_MANUALLY);
        session.restorePlacement();
    }

    private static ServerVersion olderVersion(ServerVersion version) throws DrillException {
        ServerFact feature = supportsBatchedPublish(version) ? ServerFact.API_LEVEL_4 : ServerFact.API_LEVEL_2;
        return KnownVersions.newestCompatibleWithout(feature, version)
                .orElseThrow(() -> new DrillException("This drill cannot run on nats-server " + version
                        + ": all compatible older versions support the same stream features. Pass"
                        + " `--server-version 2.12.15`."));
    }

    private static boolean supportsBatchedPublish(ServerVersion version) {
        return ServerFact.API_LEVEL_4.isTrueFor(version);
    }

    private static void restartSiteOn(DrillSession session, ServerVersion version, String waitOption)
            throws DrillException {
        String site = session.target().site().text();
        session.runLabCommand("stop", "stop", site);
        session.runLabCommand("start on " + version, "start", site, "--server-version", version.toString(), waitOption);
    }
}
