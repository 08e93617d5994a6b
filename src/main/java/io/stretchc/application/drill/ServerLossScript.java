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
        return (this == PERMANENT ? "permanent loss" : "temporary outage") + " of a server in " + target.label();
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        String server = chooseVictim(session).text();
        session.warmUpAndMark(Milestone.Kind.KILLED);
        String label = "server " + server;
        session.progress().begin(DrillPhase.KILL, label);
        session.runLabCommand("kill", "kill", server);
        if (this == PERMANENT) {
            session.progress().begin(DrillPhase.REPLACE, label);
            detectAndApply(session, DrillPlan.replacement(server));
        } else {
            session.progress().begin(DrillPhase.RE_REPLICATE, label);
            detectAndApply(session, DrillPlan.RE_REPLICATION);
            session.awaitViolations(EXPECTED_VIOLATIONS::containsAll);
            session.hold();
            session.progress().begin(DrillPhase.REJOIN, label);
            session.runLabCommand("start", "start", server);
            awaitWorkFor(session, DrillPlan.RE_REPLICATION.with("--undo"));
            session.planAndApplyFailback(DrillPlan.RE_REPLICATION.with("--undo"));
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
            throw new DrillException("This drill needs at least two servers in " + target.label()
                    + ", one of which can host the test streams. Choose another site with `--lost`.");
        }
        return candidates.get(candidates.size() - 1);
    }

    private static void detectAndApply(DrillSession session, DrillPlan plan) throws DrillException {
        awaitWorkFor(session, plan);
        session.mark(Milestone.Kind.DETECTED);
        session.planAndApply(plan);
    }

    /** Waits until the planner can see the loss or the return of the server. */
    private static void awaitWorkFor(DrillSession session, DrillPlan plan) throws DrillException {
        DrillShell.await(
                () -> session.hasWorkFor(plan) ? "" : "`" + String.join(" ", plan.command()) + "` finds no changes");
    }
}
