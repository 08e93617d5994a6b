package io.stretchc.application.drill;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.drill.report.TenantReport;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;

/**
 * Loses a site of a cluster whose streams belong to tenants, fails over, restores the site, and loses another one. The
 * applications of the tenants take the place of the load.
 */
record TenantsScript() implements DrillScript {
    private interface PlanApplication {
        void run() throws DrillException;
    }

    @Override
    public String subtitle(DrillTarget target) {
        return "permanent loss of " + target.label() + " and then of another site, with tenants";
    }

    @Override
    public List<String> labOptions(DrillRequest request) {
        return List.of("--tenants", String.valueOf(request.workload().tenants()));
    }

    @Override
    public boolean usesLoad() {
        return false;
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        DrillSession second = session.withTarget(findOtherSite(session));
        var tenants = new TenantDrill(session);
        try {
            tenants.populate();
            DrillApplications.runDuring(session, tenants.managedAccount(), DrillApplications.EndState.DEGRADED, () -> {
                failOver(session, tenants);
                session.beginInTarget(DrillPhase.REBUILD);
                failBack(session);
                tenants.checkPlan(TenantReport.Event.RESTORED, session.target());
                failOverIfPossible(second, tenants);
            });
        } finally {
            tenants.recordResults();
        }
    }

    /** {@code plan} chooses the scenario itself, and chooses another one if the failover has left work undone. */
    private static void failBack(DrillSession session) throws DrillException {
        continueAfterViolation(session, () -> session.planAndApplyFailback(DrillPlan.NEXT));
        if (!areAllServersRunning(session)) {
            throw DrillException.violation(Messages.format(
                    "The plan after the failover did not rebuild %s.",
                    session.target().label()));
        }
    }

    private static boolean areAllServersRunning(DrillSession session) throws DrillException {
        ClusterModel cluster = session.topology().backbone();
        long running = Processes.findRunning(session.labState().servers()).keySet().stream()
                .filter(server -> server.cluster().equals(cluster.name())
                        && !server.role().votesOnly())
                .count();
        return running >= cluster.servers().size();
    }

    private static DrillTarget findOtherSite(DrillSession session) throws DrillException {
        List<ServerName> lost = session.target().servers();
        return session.topology().backbone().voters().stream()
                .filter(voter -> !lost.contains(voter.name()))
                .flatMap(voter -> DrillTarget.of(session.topology(), String.valueOf(voter.site())).stream())
                .findFirst()
                .orElseThrow(() ->
                        new DrillException("Cannot lose a second site: no other site has a server with JetStream."));
    }

    /** The plan gets a snapshot from before the loss, since only that shows what has no surviving replica. */
    private static void failOver(DrillSession session, TenantDrill tenants) throws DrillException {
        String site = session.target().site().text();
        String baseline = session.outputDirectory()
                .resolve("before-loss-of-" + site + ".json")
                .toString();
        session.shell().runOrFail("observe", session.commandLine(List.of("observe"), "-o", baseline));
        tenants.killSiteWhileWriting(session);
        session.beginInTarget(DrillPhase.FAIL_OVER);
        continueAfterViolation(
                session, () -> session.planAndApply(DrillPlan.without(site).with("--since", baseline)));
        tenants.checkPlan(TenantReport.Event.FAILED_OVER, session.target());
    }

    /**
     * A plan whose final check fails has run all its steps. That fails the drill, but its other results still count.
     */
    private static void continueAfterViolation(DrillSession session, PlanApplication application)
            throws DrillException {
        try {
            application.run();
        } catch (DrillException e) {
            if (!e.isViolation()) {
                throw e;
            }
            session.results().recordFailure(e);
        }
    }

    /** A topology need not provide for the loss of both sites, so a refusal is a result. */
    private static void failOverIfPossible(DrillSession session, TenantDrill tenants) throws DrillException {
        try {
            failOver(session, tenants);
        } catch (DrillException e) {
            if (!e.isRefusedPlan()) {
                throw e;
            }
            session.progress().notice(e.getMessage());
            tenants.probeWithoutPlan(TenantReport.Event.REFUSED, session.target());
        }
    }
}
