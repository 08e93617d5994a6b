package io.stretchc.cli;

import io.stretchc.application.drill.DrillRequest;
import io.stretchc.application.drill.DrillScenario;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.KnownReleases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The options that a drill and a matrix of drills share. */
final class DrillOptions extends Options {
    final Value<@Nullable String> lost = text("--lost SITE", "Site to lose (default: the preferred site of leaders).");
    final Value<Boolean> killApply = flag("--kill-apply", """
            Kill `apply` (SIGKILL) after every step and in the middle of every step, and start it again.""");
    final Value<Integer> rate =
            option("--rate N", "Messages per second, of all writers together (default: ${DEFAULT-VALUE}).", 200);
    final Value<@Nullable String> to =
            text("--to NEW", "The topology that the cluster changes to, for --scenario converge: nothing is lost.");
    final DrillPlace place = with(new DrillPlace());

    /** The options as a request. */
    DrillRequest request() throws LocalServerException {
        return place.request(to.get(), lost.get(), killApply.get(), rate.get());
    }

    /** Refuses a scenario without what it needs, and an option that none of them uses. */
    void check(List<DrillScenario> scenarios, List<ServerVersion> versions) {
        if (scenarios.contains(DrillScenario.upgrade) && versions.contains(KnownReleases.newest())) {
            throw misuse("--scenario upgrade upgrades the servers to " + KnownReleases.newest()
                    + ", so they must start with an older release.");
        }
        if (scenarios.contains(DrillScenario.converge) != (to.get() != null)) {
            throw misuse("--scenario converge needs the new topology, --to NEW, and no other scenario uses it.");
        }
        if (scenarios.contains(DrillScenario.readdress) && place.network.ports.get() != null) {
            throw misuse("--scenario readdress changes the ports of the topology, so it cannot be used with --ports.");
        }
    }
}
