package io.stretchc.application.drill;

import io.stretchc.application.session.ExitCode;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.drill.codec.TopologyDraft;
import io.stretchc.drill.random.TopologyChange;
import io.stretchc.drill.report.Milestone;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.KnownReleases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A script that loads the usual streams.
 *
 * @param subtitleTemplate what follows the scenario's name in titles, with {@code %s} for the site
 * @param initialChange the change of the topology with which the lab starts; null for none
 */
record SimpleScript(String subtitleTemplate, @Nullable TopologyChange initialChange, Actions actions)
        implements DrillScript {
    /** What is done while clients write. */
    interface Actions {
        void run(DrillSession session) throws DrillException;
    }

    SimpleScript(String subtitleTemplate, Actions actions) {
        this(subtitleTemplate, null, actions);
    }

    @Override
    public String subtitle(DrillTarget target) {
        return subtitleTemplate.replace("%s", target.site().text());
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        actions.run(session);
    }

    /** The cluster changes to a topology with this change. */
    static DrillScript ofChange(TopologyChange change) {
        return new SimpleScript(
                "in %s",
                session -> {
                    session.warmUpAndMark(Milestone.Kind.CHANGE_STARTED);
                    session.changeTopology(change);
                    session.planAndApply("converge");
                });
    }

    /** The cluster changes to the topology that the user names. */
    static void converge(DrillSession session) throws DrillException {
        session.warmUpAndMark(Milestone.Kind.CHANGE_STARTED);
        if (session.options().targetTopology() == null) {
            throw new DrillException("The topology that the cluster changes to is missing; name it with --to.");
        }
        session.topologyFile().use(session.options().targetTopology());
        session.planAndApply("converge");
    }

    /** The site gets another server, which then leaves again. */
    static void shrink(DrillSession session) throws DrillException {
        ofChange(TopologyChange.GROW).run(session);
        session.topologyFile().useOriginal();
        session.planAndApplyFailback("converge");
    }

    /** All servers are upgraded to the newest release, one at a time. */
    static void upgrade(DrillSession session) throws DrillException {
        session.warmUpAndMark(Milestone.Kind.CHANGE_STARTED);
        session.planAndApply("upgrade", "--to", KnownReleases.newest().toString());
    }

    /** The site is evacuated, stopped for some seconds and gets everything back. */
    static void evacuate(DrillSession session) throws DrillException {
        String site = session.target().site().text();
        session.moveLeadersIntoSite();
        session.warmUpAndMark(Milestone.Kind.CHANGE_STARTED);
        session.planAndApply("evacuate", "--site", site);
        session.shell().runOrFail("ok to stop", session.commandLine(List.of("ok-to-stop"), "--site", site));
        session.runLabCommand("stop", "stop", site);
        DrillShell.pause(DrillSession.HOLD_MILLIS);
        session.runLabCommand("start", "start", site);
        session.mark(Milestone.Kind.STARTED_MANUALLY);
        session.planAndApplyFailback("failback");
    }

    /** A server is killed and removed from the meta group, as by mistake, and becomes a member again under its own name. */
    static void readmit(DrillSession session) throws DrillException {
        ServerName server = session.target().servers().get(0);
        session.warmUpAndMark(Milestone.Kind.KILLED);
        session.runLabCommand("loss", "kill", server.text());
        session.shell().report("removing " + server + " from the meta group");
        DrillCluster cluster = session.cluster();
        cluster.removeMetaPeer(server);
        cluster.awaitStreamsCurrentExcept(server);
        session.mark(Milestone.Kind.DETECTED);
        session.planAndApply("readmit", server.text());
    }

    /**
     * A server was stopped and deleted from the topology, and nobody removed it from the cluster: the meta group and streams
     * still count it.
     */
    static void scaledDown(DrillSession session) throws DrillException {
        session.warmUpAndMark(Milestone.Kind.KILLED);
        session.runLabCommand(
                "scaled down", "kill", session.target().servers().get(0) + TopologyDraft.NEW_SERVER_SUFFIX);
        session.topologyFile().useOriginal();
        session.awaitViolations(b -> b.contains("IV102"));
        session.mark(Milestone.Kind.DETECTED);
        session.planAndApply("purge");
        session.restorePlacement();
    }

    /**
     * The disk of a server is full, upon which nats-server switches its JetStream off. Nobody removed the server, so nothing
     * may readmit it, which would empty its store: with room on the disk, it goes on with what it has.
     */
    static void diskFull(DrillSession session) throws DrillException {
        String server = ServerLossScript.chooseVictim(session).text();
        session.warmUpAndMark(Milestone.Kind.CHANGE_STARTED);
        session.runLabCommand("disk full", "kill", server);
        session.runLabCommand("disk full", "fill", server);
        session.runLabCommand("disk full", "start", server, "--no-wait");
        session.awaitViolations(b -> b.contains("IV106"));
        session.mark(Milestone.Kind.DETECTED);
        int refused = ExitCode.REFUSED.number();
        List<String> readmit = session.commandLine(List.of("plan", "readmit", server));
        if (session.shell().run("readmit", List.of(refused), readmit).exitCode() != refused) {
            throw new DrillException(
                    "`plan readmit` did not refuse " + server + ", which is a member and whose disk is full.", true);
        }
        session.runLabCommand("room again", "kill", server);
        session.runLabCommand("room again", "fill", "--undo", server);
        session.runLabCommand("room again", "start", server);
        session.mark(Milestone.Kind.STARTED_MANUALLY);
        session.restorePlacement();
    }

    /**
     * Former servers leave traces: an arbiter that runs, one that is dead, and a dead replacement on which streams have members, while the server that it replaced is back. The topology declares none of them, and in the end no trace of them is left.
     */
    static void purge(DrillSession session) throws DrillException {
        List<ServerName> arbiters = standbys(session, Role.ARBITER, false);
        List<ServerName> replacements = standbys(session, Role.REPLACEMENT, true);
        if (arbiters.size() < 2 || replacements.isEmpty()) {
            throw new DrillException(
                    "The topology declares too few reserves for this drill, which needs two arbiters outside the site "
                            + session.target().site() + " and a replacement in it.");
        }
        ServerName server = session.target().servers().get(0);
        ServerName replacement = replacements.get(0);
        startAndAwaitJoin(session, arbiters.get(0));
        startAndAwaitJoin(session, arbiters.get(1));
        session.runLabCommand("trace", "kill", server.text()); // the replacement uses the same ports
        startAndAwaitJoin(session, replacement);
        session.cluster().moveReplicas(server, replacement);
        session.warmUpAndMark(Milestone.Kind.KILLED);
        session.runLabCommand("loss", "kill", arbiters.get(1).text(), replacement.text());
        session.runLabCommand("trace", "start", server.text());
        session.mark(Milestone.Kind.DETECTED);
        session.planAndApply("purge");
    }

    private static void startAndAwaitJoin(DrillSession session, ServerName server) throws DrillException {
        session.runLabCommand("trace", "start", server.text(), "--no-wait");
        session.cluster().awaitCurrentMetaPeer(server);
    }

    private static List<ServerName> standbys(DrillSession session, Role role, boolean here) {
        return session.topology().backbone().reserves(role).stream()
                .filter(r -> here == session.target().site().equals(r.site()))
                .map(ServerModel::name)
                .sorted()
                .toList();
    }
}
