package io.stretchc.cli;

import io.stretchc.application.lab.Readiness;
import io.stretchc.application.session.Console;
import io.stretchc.binary.BinaryException;
import io.stretchc.binary.BinaryFinder;
import io.stretchc.binary.WantedVersion;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.Targets;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code stretchc lab start}: starts servers again. */
final class LabStartCommand extends LabAction {
    final String help = says("""
            Start servers that do not run, with their existing stores, and wait until they are current.

              stretchc lab start us
              stretchc lab start us --server-version 2.11.17   # another release
            """);
    private final Value<Boolean> noWait = flag("--no-wait", "Do not wait until they are current.");
    private final Value<Integer> timeout = option("--timeout S", "Seconds to wait at most (default: 120).", 120);
    private final Value<@Nullable ServerVersion> version = parsed("--server-version V", """
            nats-server release that they run from now on; fetched if this machine does not have it.""", new VersionOption());

    @Override
    void act(Console console, Lab lab, List<String> named) throws LocalServerException {
        List<LocalServer> servers = new Targets(lab.state()).servers(named);
        if (version.get() != null) {
            servers = changed(console, lab, servers, version.get());
        }
        say(console, "started", lab.start(servers), "all of them are running already");
        if (!noWait.get()) {
            new Readiness(console, lab, Duration.ofSeconds(timeout.get()), List.of()).await(servers, true);
        }
    }

    private static List<LocalServer> changed(Console console, Lab lab, List<LocalServer> servers, ServerVersion version)
            throws LocalServerException {
        try {
            Path binary = new BinaryFinder(console.environment(), console::say, InstantSource.system())
                    .fetch(WantedVersion.exactly(version))
                    .executable();
            var changed = new ArrayList<LocalServer>();
            for (LocalServer server : servers) {
                changed.add(lab.change(server, version, binary));
            }
            return changed;
        } catch (BinaryException e) {
            throw LocalServerException.refused(e.line());
        }
    }
}
