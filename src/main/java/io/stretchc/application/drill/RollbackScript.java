package io.stretchc.application.drill;

import io.stretchc.drill.report.Mark;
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
    public String about(DrillStage stage) {
        return "of " + stage.lost() + " to an older release";
    }

    @Override
    public void prepare(DrillSession night) throws DrillException {
        older(night.version());
    }

    @Override
    public List<String> streams(DrillStreams all) throws DrillException {
        return all.create(true, batched(all.night().version()) ? "allow_batched" : "allow_atomic");
    }

    @Override
    public void play(DrillSession night) throws DrillException {
        night.begin(Mark.Kind.CHANGED);
        restarted(night, older(night.version()), "--no-wait"); // it never becomes whole
        night.awaitBroken(b -> b.contains("IV212"));
        night.mark(Mark.Kind.DETECTED);
        restarted(night, night.version(), "--timeout=120");
        night.mark(Mark.Kind.STARTED);
        night.home();
    }

    private static ServerVersion older(ServerVersion version) throws DrillException {
        return KnownReleases.newestWithout(batched(version) ? ServerFact.API_LEVEL_4 : ServerFact.API_LEVEL_2, version)
                .orElseThrow(() -> new DrillException("Every release that may run beside nats-server " + version
                        + " serves all of its streams. Rehearse it with `--server-version 2.12.15`."));
    }

    private static boolean batched(ServerVersion version) {
        return ServerFact.API_LEVEL_4.isTrueFor(version);
    }

    private static void restarted(DrillSession night, ServerVersion version, String wait) throws DrillException {
        String site = night.stage().lost().text();
        night.lab("stop", "stop", site);
        night.lab(version.toString(), "start", site, "--server-version", version.toString(), wait);
    }
}
