package io.stretchc.cli.lab;

import io.stretchc.application.lab.Readiness;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.binary.BinaryException;
import io.stretchc.binary.BinaryFinder;
import io.stretchc.binary.WantedVersion;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.VersionConverter;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.ServerSelector;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stretchc lab start}: starts stopped servers with their existing stores. */
@Command(
        name = "start",
        description = {"Start stopped servers.", "They keep their existing stores. Waits until they have caught up."},
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {"  stretchc lab start us", "  stretchc lab start us --server-version 2.11.17   # change the version"})
final class LabStartCommand extends AbstractCommand {
    @Mixin
    private final LabServerArguments arguments = new LabServerArguments();

    @Option(names = "--no-wait", description = "Do not wait for the servers to catch up.")
    private boolean noWait;

    @Option(names = "--timeout", paramLabel = "S", description = "Timeout in seconds (default: 120).")
    private int timeoutSeconds = 120;

    @Option(
            names = "--server-version",
            paramLabel = "V",
            converter = VersionConverter.class,
            description = "Switch the servers to this nats-server version. Downloaded if missing.")
    private @Nullable ServerVersion version;

    @Override
    protected ExitCode run(Console console) throws LocalServerException {
        SelectedLab selected = arguments.select(console);
        try (Lab lab = selected.open(console)) {
            List<LocalServer> servers = new ServerSelector(lab.state()).servers(selected.arguments());
            if (version != null) {
                servers = switchVersion(console, lab, servers, version);
            }
            LabOutput.printServers(console, "Started", lab.start(servers), "These servers are already running.");
            if (!noWait) {
                new Readiness(console, lab, Duration.ofSeconds(timeoutSeconds), List.of()).awaitStarted(servers);
            }
        }
        return ExitCode.OK;
    }

    private static List<LocalServer> switchVersion(
            Console console, Lab lab, List<LocalServer> servers, ServerVersion version) throws LocalServerException {
        try {
            Path binary = new BinaryFinder(console.environment(), console::say, InstantSource.system())
                    .fetch(WantedVersion.exactly(version))
                    .executable();
            var switched = new ArrayList<LocalServer>();
            for (LocalServer server : servers) {
                switched.add(lab.changeVersion(server, version, binary));
            }
            return switched;
        } catch (BinaryException e) {
            throw LocalServerException.refused(e.oneLine());
        }
    }
}
