package io.stretchc.application.drill;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.drill.report.Milestone;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import java.util.List;
import java.util.Set;

/**
 * One server of a site is lost, on which the load has streams: they fall back until it returns, or another server takes its role for good.
 *
 * @param forGood whether another server replaces it
 */
record ServerLossScript(boolean forGood) implements DrillScript {
    /** Invariants that are broken on purpose while streams have fallen back: a server is silent, tags are lent, placements have changed. */
    private static final Set<String> EXPECTED_VIOLATIONS =
            Set.of("IV102", "IV103", "IV106", "IV108", "IV109", "IV205", "IV207", "IV208");

    @Override
    public String subtitle(DrillTarget target) {
        return "with one server of " + target.site() + (forGood ? " lost for good" : " away");
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        ServerName server = chooseVictim(session);
        session.warmUpAndMark(Milestone.Kind.KILLED);
        session.runLabCommand("loss", "kill", server.text());
        String[] planArguments = forGood ? new String[] {"replace", server.text()} : new String[] {"fallback"};
        awaitPlan(session, planArguments);
        session.mark(Milestone.Kind.DETECTED);
        session.planAndApply(planArguments);
        if (!forGood) {
            session.awaitViolations(EXPECTED_VIOLATIONS::containsAll);
            DrillShell.pause(DrillSession.HOLD_MILLIS);
            session.runLabCommand("server back", "start", server.text());
            awaitPlan(session, "fallback", "--undo");
            session.planAndApplyFailback("fallback", "--undo");
        }
        session.restorePlacement();
    }

    /** Chooses the last of the site's servers with the tags of the load, so that another server of the site goes on. */
    static ServerName chooseVictim(DrillSession session) throws DrillException {
        List<ServerName> siteServers = session.target().servers();
        List<ServerName> candidates = session.topology().backbone().voters().stream()
                .filter(v -> siteServers.contains(v.name())
                        && Tag.matches(v.tags(), session.target().minorityElsewhereTags()))
                .map(ServerModel::name)
                .toList();
        if (candidates.isEmpty() || siteServers.size() < 2) {
            throw new DrillException("The site " + session.target().site()
                    + " has no server that can be lost while another one of the site goes on.");
        }
        return candidates.get(candidates.size() - 1);
    }

    /** Waits until the loss or the return shows in everything that the planner looks at. */
    private static void awaitPlan(DrillSession session, String... planArguments) throws DrillException {
        DrillShell.await(() -> session.hasWorkFor(planArguments)
                ? ""
                : "there is nothing to do for `" + String.join(" ", planArguments) + "`");
    }
}
