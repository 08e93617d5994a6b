package io.stretchc.application.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.Resources;
import io.stretchc.application.session.TopologyFiles;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.binary.Origin;
import io.stretchc.binary.ServerBinary;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabSpec;
import io.stretchc.lab.process.LabState;
import io.stretchc.recovery.steps.StreamId;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Deploys a new topology to a lab. On real hosts, {@code compile} and copying its output do this. */
public record LabChange(Console console, LabState lab) {
    /**
     * Writes the new configurations and adds new servers. Running servers are unaffected until they reload or restart.
     */
    public void begin(LiveTopology topology, Path file) throws LocalServerException {
        boolean isOneSite = !lab.mirroredSites().isEmpty();
        ClusterModel cluster = topology.topology().backbone();
        var compiler = new ConfigCompiler(Resources.templates());
        var spec = new LabSpec(
                lab.name(),
                file.toAbsolutePath().normalize(),
                isOneSite ? withOtherSite(cluster, file) : topology.topology(),
                null,
                lab.network() != null,
                lab.distance(),
                this::binaryFor,
                compiler::compile,
                LabKeys.generate());
        try (Lab openLab = open()) {
            String text = readAgain(console, file.toString());
            if (text != null) {
                openLab.recordBegunTopology(text, topology.topology());
                recordHiddenStreams(openLab);
            }
            if (isOneSite) {
                openLab.changeSite(spec, cluster);
            } else {
                openLab.changeTopology(spec);
            }
        }
    }

    private void recordHiddenStreams(Lab openLab) throws LocalServerException {
        IntermediateConfiguration intermediate = console.view().intermediate();
        if (intermediate != null && !intermediate.hiddenStreams().isEmpty()) {
            openLab.recordHiddenStreams(intermediate.hiddenStreams().stream()
                    .map(stream -> new StreamId(stream.account(), stream.name()).path())
                    .toList());
        }
    }

    /** The configurations of a site need the addresses that the other site has in the lab. */
    private ResolvedTopology withOtherSite(ClusterModel changed, Path file) {
        ResolvedTopology both = TopologyLoader.read(console.withSiteView(null), file.toString(), changed.version());
        List<ClusterModel> clusters = both.clusters().stream()
                .map(cluster -> cluster.name().equals(changed.name()) ? changed : cluster)
                .toList();
        return new ResolvedTopology(both.source(), clusters.get(0), List.of(clusters.get(1)), both.doubts());
    }

    /** Records that all servers now run the topology. */
    public void finish(LiveTopology topology, Path file) throws LocalServerException {
        try (Lab openLab = open()) {
            recordRunningTopology(console, openLab, file.toString(), topology.topology());
        }
    }

    /**
     * Keeps a copy of the topology that a lab runs, against which {@code plan} computes later changes. A topology from
     * standard input cannot be read again, and is not kept.
     */
    public static void recordRunningTopology(Console console, Lab lab, String file, ResolvedTopology topology)
            throws LocalServerException {
        String text = readAgain(console, file);
        if (text != null) {
            lab.recordRunningTopology(text, topology);
        }
    }

    private static @Nullable String readAgain(Console console, String file) {
        return file.equals("-")
                ? null
                : TopologyFiles.read(file, console.in()).toSingleText().orElse(null);
    }

    private Lab open() throws LocalServerException {
        return Lab.open(LabCatalog.of(console.environment()).home(), lab.name(), console.environment());
    }

    /** An existing server keeps its binary, and a new one gets the oldest version in the lab. */
    private ServerBinary binaryFor(ServerModel server) {
        LocalServer model = lab.servers().stream()
                .filter(s -> s.name().equals(server.name()) && s.role() == server.role())
                .findFirst()
                .or(() -> lab.servers().stream().min(Comparator.comparing(LocalServer::version)))
                .orElseThrow();
        return new ServerBinary(model.binary(), model.version(), Origin.CACHE);
    }
}
