package io.stretchc.application.drill;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.drill.report.Milestone;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import java.util.List;
import java.util.Set;

/** Kills one server of the target site that holds replicas of the load's streams. */
enum ServerLossScript implements DrillScript {
    /** The streams are re-replicated on other servers until the server returns. */
    TEMPORARY,
    /** Another server replaces it. */
    PERMANENT;

    /** The invariants that a fallback violates: a server is unreachable, and tags and placements are temporary. */
    private static final Set<String> EXPECTED_VIOLATIONS =
            Set.of("IV102", "IV103", "IV106", "IV108", "IV109", "IV205", "IV207", "IV208");

    @Override
    public String subtitle(DrillTarget target) {
        return "with one server of " + target.site() + (this == PERMANENT ? " lost for good" : " away");
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        String server = chooseVictim(session).text();
        session.warmUpAndMark(Milestone.Kind.KILLED);
        session.runLabCommand("loss", "kill", server);
        if (this == PERMANENT) {
            detectAndApply(session, "replace", server);
        } else {
            detectAndApply(session, "fallback");
            session.awaitViolations(EXPECTED_VIOLATIONS::containsAll);
            session.hold();
            session.runLabCommand("server back", "start", server);
            awaitWorkFor(session, "fallback", "--undo");
            session.planAndApplyFailback("fallback", "--undo");
        }
        session.restorePlacement();
    }

    /** Chooses the last server of the target site that has the tags of the load. The site must have another server. */
    static ServerName chooseVictim(DrillSession session) throws DrillException {
        DrillTarget target = session.target();
        List<ServerName> candidates = session.topology().backbone().voters().stream()
                .filter(voter -> target.servers().contains(voter.name()))
                .filter(voter -> Tag.matches(voter.tags(), target.minorityElsewhereTags()))
                .map(ServerModel::name)
                .toList();
        if (candidates.isEmpty() || target.servers().size() < 2) {
            throw new DrillException("The site " + target.site()
                    + " has no server that can be lost while another one of the site goes on.");
        }
        return candidates.get(candidates.size() - 1);
    }

    private static void detectAndApply(DrillSession session, String... planArguments) throws DrillException {
        awaitWorkFor(session, planArguments);
        session.mark(Milestone.Kind.DETECTED);
        session.planAndApply(planArguments);
    }

    /** Waits until the planner can see the loss or the return of the server. */
    private static void awaitWorkFor(DrillSession session, String... planArguments) throws DrillException {
        DrillShell.await(() -> session.hasWorkFor(planArguments)
                ? ""
                : "there is nothing to do for `" + String.join(" ", planArguments) + "`");
    }
}
