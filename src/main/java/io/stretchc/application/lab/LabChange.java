package io.stretchc.application.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.Labs;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.Resources;
import io.stretchc.application.session.SourceText;
import io.stretchc.binary.Origin;
import io.stretchc.binary.ServerBinary;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabPlan;
import io.stretchc.lab.process.LabState;
import java.nio.file.Path;
import java.util.Comparator;

/** Changes a lab to another topology of its cluster, as `compile` and a copy to the hosts do elsewhere. */
public record LabChange(Console console, LabState lab) {
    /** Gives the lab the new configurations and servers; what runs goes on until it reloads or restarts. */
    public void begin(LiveTopology topology, Path file) throws LocalServerException {
        var compiler = new ConfigCompiler(Resources.templates());
        var spec = new LabPlan(
                lab.name(),
                file.toAbsolutePath().normalize(),
                topology.topology(),
                null,
                lab.network() != null,
                lab.distance(),
                this::binaryFor,
                compiler::compile,
                LabKeys.fresh());
        try (Lab openLab = open()) {
            openLab.changeTopology(spec);
        }
    }

    /** Remembers that all servers run the topology. */
    public void end(LiveTopology topology, Path file) throws LocalServerException {
        try (Lab openLab = open()) {
            settle(console, openLab, file.toString(), topology.topology());
        }
    }

    /** Remembers the topology that a lab runs, from which `plan converge` tells what changes; standard input is read only once. */
    public static void settle(Console console, Lab lab, String file, ResolvedTopology topology)
            throws LocalServerException {
        String text =
                file.equals("-") ? null : SourceText.read(file, console.in()).text();
        if (text != null) {
            lab.recordRunningTopology(text, topology);
        }
    }

    private Lab open() throws LocalServerException {
        return Lab.open(Labs.of(console.environment()).home(), lab.name(), console.environment());
    }

    /** A server keeps its release; a new one gets the oldest that runs. */
    private ServerBinary binaryFor(ServerModel server) {
        LocalServer model = lab.servers().stream()
                .filter(s -> s.name().equals(server.name()) && s.role() == server.role())
                .findFirst()
                .or(() -> lab.servers().stream().min(Comparator.comparing(LocalServer::version)))
                .orElseThrow();
        return new ServerBinary(model.binary(), model.version(), Origin.CACHE);
    }
}
