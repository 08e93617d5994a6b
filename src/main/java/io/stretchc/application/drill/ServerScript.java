package io.stretchc.application.drill;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.drill.report.Mark;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import java.util.List;
import java.util.Set;

/**
 * One server of a site is lost, on which the load has streams: they fall back until it returns, or another server takes its role for good.
 *
 * @param forGood whether another server replaces it
 */
record ServerScript(boolean forGood) implements DrillScript {
    /** Invariants that are broken on purpose while streams have fallen back: a server is silent, tags are lent, placements have changed. */
    private static final Set<String> MEANT =
            Set.of("IV102", "IV103", "IV106", "IV108", "IV109", "IV205", "IV207", "IV208");

    @Override
    public String about(DrillStage stage) {
        return "with one server of " + stage.lost() + (forGood ? " lost for good" : " away");
    }

    @Override
    public void play(DrillSession night) throws DrillException {
        ServerName server = victim(night);
        night.begin(Mark.Kind.KILLED);
        night.lab("loss", "kill", server.text());
        String[] words = forGood ? new String[] {"replace", server.text()} : new String[] {"fallback"};
        awaitPlan(night, words);
        night.mark(Mark.Kind.DETECTED);
        night.planned(words);
        if (!forGood) {
            night.awaitBroken(MEANT::containsAll);
            DrillShell.pause(DrillSession.AFTER_MILLIS);
            night.lab("server back", "start", server.text());
            awaitPlan(night, "fallback", "--undo");
            night.back("fallback", "--undo");
        }
        night.home();
    }

    /** Chooses the last of the site's servers with the tags of the load, so that another server of the site goes on. */
    static ServerName victim(DrillSession night) throws DrillException {
        List<ServerName> site = night.stage().servers();
        List<ServerName> some = night.topology().backbone().voters().stream()
                .filter(v -> site.contains(v.name())
                        && Tag.matches(v.tags(), night.stage().tags()))
                .map(ServerModel::name)
                .toList();
        if (some.isEmpty() || site.size() < 2) {
            throw new DrillException("The site " + night.stage().lost()
                    + " has no server that can be lost while another one of the site goes on.");
        }
        return some.get(some.size() - 1);
    }

    /** Waits until the loss or the return shows in everything that the planner looks at. */
    private static void awaitPlan(DrillSession night, String... words) throws DrillException {
        DrillShell.await(() -> night.due(words) ? "" : "there is nothing to do for `" + String.join(" ", words) + "`");
    }
}
