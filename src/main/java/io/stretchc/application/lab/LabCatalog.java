package io.stretchc.application.lab;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabHome;
import io.stretchc.lab.process.LabName;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Selects one of the labs of this machine. */
public record LabCatalog(LabHome home) {
    /** Opens the catalog in the state directory that the environment names. */
    public static LabCatalog of(Map<String, String> environment) throws LocalServerException {
        return new LabCatalog(LabHome.of(environment));
    }

    /**
     * Selects a lab by its name or, without a name, as {@link #selectOnly} does among all labs.
     *
     * @throws LocalServerException if there is no such lab, or if the choice is ambiguous
     */
    public LabState select(@Nullable String name) throws LocalServerException {
        if (name == null) {
            return selectOnly(home.all());
        }
        LabName parsed = LabName.parse(name)
                .orElseThrow(() -> LocalServerException.invalid("invalid lab name " + Messages.quote(name)));
        return home.find(parsed)
                .orElseThrow(() -> LocalServerException.invalid(
                        "lab " + Messages.quote(name) + " not found\n\nList the labs with `stretchc lab status`."));
    }

    /**
     * Selects the only running lab or, if none is running, the only lab.
     *
     * @throws LocalServerException if there is no lab, or if the choice is ambiguous
     */
    public static LabState selectOnly(List<LabState> labs) throws LocalServerException {
        List<LabState> running = labs.stream().filter(LabCatalog::isRunning).toList();
        List<LabState> candidates = running.isEmpty() ? labs : running;
        if (candidates.isEmpty()) {
            throw LocalServerException.invalid("no lab found\n\nStart one with `stretchc lab up TOPOLOGY`.");
        }
        if (candidates.size() > 1) {
            throw LocalServerException.invalid("more than one lab found: "
                    + Messages.quoteAll(candidates.stream().map(LabState::name).toList())
                    + "\n\nSelect one with `--lab NAME`.");
        }
        return candidates.get(0);
    }

    /**
     * Finds the lab of a topology by the names of its cluster and servers. If no lab has these server names, a running
     * lab of the same cluster matches: its servers may have been renamed, as by {@code plan --rebuild}. The topology of one mirrored site finds that site alone.
     *
     * @throws LocalServerException if several labs match
     */
    Optional<LabState> findByTopology(ResolvedTopology topology) throws LocalServerException {
        ClusterModel backbone = topology.backbone();
        Set<ServerName> declaredNames = Set.copyOf(ServerModel.names(backbone.servers()));
        List<LabState> sameCluster = home.all().stream()
                .filter(lab -> partFor(lab, backbone).backbone().name().equals(backbone.name()))
                .toList();
        List<LabState> matches = sameCluster.stream()
                .filter(lab -> declaredNames.equals(backboneMemberNames(partFor(lab, backbone))))
                .toList();
        if (matches.isEmpty()) {
            matches = sameCluster.stream().filter(LabCatalog::isRunning).toList();
        }
        if (matches.isEmpty()) {
            return Optional.empty();
        }
        LabState lab = selectOnly(matches);
        return Optional.of(topology.isMirrored() ? lab : partFor(lab, backbone));
    }

    /** Returns the mirrored site that runs a cluster, or else the whole lab. */
    private static LabState partFor(LabState lab, ClusterModel cluster) {
        return lab.mirroredSites().stream()
                .flatMap(site -> lab.findSite(site).stream())
                .filter(site -> site.backbone().name().equals(cluster.name()))
                .findFirst()
                .orElse(lab);
    }

    private static boolean isRunning(LabState lab) {
        return !Processes.findRunning(lab.servers()).isEmpty();
    }

    private static Set<ServerName> backboneMemberNames(LabState lab) {
        return Lab.members(lab).stream()
                .filter(server -> server.cluster().equals(lab.backbone().name()))
                .map(LocalServer::name)
                .collect(Collectors.toSet());
    }
}
