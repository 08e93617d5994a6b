package io.stretchc.application.session;

import io.stretchc.change.survival.SiteLossTables;
import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.HostProblem;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.hosts.HostWording;
import java.util.ArrayList;
import java.util.List;

/** Checks for each site whether its failover could start now: the hosts must pass the preflight check of that plan. */
public record FailoverReadiness(LiveHosts hosts) {
    /**
     * Returns at least one finding of {@link Invariant#IV408} for each site, or one for the cluster if the topology does
     * not have the names of the running servers. A failover of those is refused.
     */
    public List<Finding> check(ReplacementResolver current) {
        if (!current.notes().isEmpty()) {
            return List.of(new Finding(Invariant.IV408, "cluster", Verdict.BROKEN, String.join(" ", current.notes())));
        }
        ResolvedTopology topology = current.topology();
        var findings = new ArrayList<Finding>();
        SiteLossTables.withPlans(LiveHosts.withDerivedStandbys(topology))
                .recoveries()
                .forEach((site, recovery) -> {
                    String subject = "loss of site " + Messages.sanitize(site.text());
                    List<String> problems = findProblems(topology, site, recovery);
                    if (problems.isEmpty()) {
                        findings.add(
                                new Finding(Invariant.IV408, subject, Verdict.HOLDS, "The failover could start now."));
                    }
                    problems.forEach(
                            problem -> findings.add(new Finding(Invariant.IV408, subject, Verdict.BROKEN, problem)));
                });
        if (findings.isEmpty()) {
            findings.add(new Finding(
                            Invariant.IV408,
                            "cluster",
                            Verdict.UNKNOWN,
                            "The topology has no failover: it needs two sites and `server_version`.")
                    .asInconclusive());
        }
        return findings;
    }

    private List<String> findProblems(ResolvedTopology topology, SiteName site, PlanResult recovery) {
        if (recovery instanceof PlanResult.Refused refused) {
            return List.of(refused.reasons().get(0).problem());
        }
        var problems = new ArrayList<String>();
        HostInventory inventory = hosts.inventory();
        for (ServerModel server : topology.backbone().servers()) {
            boolean isLost = site.equals(server.site());
            String cause = inventory.unreachable().get(server.host());
            if (!isLost && cause != null) {
                problems.add(new HostProblem(server.host(), HostProblem.Kind.ACCESS, cause).describe());
            } else if (isLost
                    && cause == null
                    && inventory
                            .find(ServerLocation.of(server))
                            .filter(InstalledServer::isManaged)
                            .isEmpty()) {
                problems.add(Messages.format(
                        "Server `%s` %s, so it would start again after its site was declared lost.",
                        server.name(), HostWording.of(topology.source()).unmanagedCause()));
            }
        }
        if (recovery instanceof PlanResult.Planned planned) {
            hosts
                    .hosts()
                    .createDriver(planned.plan(), "", "")
                    .preflight(planned.plan().steps())
                    .stream()
                    .filter(HostProblem::blocksApply)
                    .forEach(problem -> problems.add(problem.describe()));
        }
        return problems.stream().distinct().toList();
    }
}
