package io.stretchc.application.drill;

import io.stretchc.drill.report.Milestone;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.KnownReleases;
import io.stretchc.release.ServerFact;
import java.util.List;

/**
 * A site returns to an older release, whose servers keep the copies of a stream with a newer feature and do not serve it.
 * Nothing is lost, and the stream is back with the former release.
 */
record RollbackScript() implements DrillScript {
    @Override
    public String subtitle(DrillTarget target) {
        return "of " + target.site() + " to an older release";
    }

    @Override
    public void prepare(DrillSession session) throws DrillException {
        olderVersion(session.version());
    }

    @Override
    public List<String> createStreams(DrillStreams streams) throws DrillException {
        return streams.create(
                true, supportsBatchedPublish(streams.session().version()) ? "allow_batched" : "allow_atomic");
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        session.warmUpAndMark(Milestone.Kind.CHANGE_STARTED);
        restartSiteOn(session, olderVersion(session.version()), "--no-wait"); // it never becomes whole
        session.awaitViolations(b -> b.contains("IV212"));
        session.mark(Milestone.Kind.DETECTED);
        restartSiteOn(session, session.version(), "--timeout=120");
        session.mark(Milestone.Kind.STARTED_MANUALLY);
        session.restorePlacement();
    }

    private static ServerVersion olderVersion(ServerVersion version) throws DrillException {
        return KnownReleases.newestWithout(
                        supportsBatchedPublish(version) ? ServerFact.API_LEVEL_4 : ServerFact.API_LEVEL_2, version)
                .orElseThrow(() -> new DrillException("Every release that may run beside nats-server " + version
                        + " serves all of its streams. Rehearse it with `--server-version 2.12.15`."));
    }

    private static boolean supportsBatchedPublish(ServerVersion version) {
        return ServerFact.API_LEVEL_4.isTrueFor(version);
    }

    private static void restartSiteOn(DrillSession session, ServerVersion version, String waitOption)
            throws DrillException {
        String site = session.target().site().text();
        session.runLabCommand("stop", "stop", site);
        session.runLabCommand(version.toString(), "start", site, "--server-version", version.toString(), waitOption);
    }
}
