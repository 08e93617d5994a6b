package io.stretchc.application.drill;

import io.stretchc.application.session.ExitCode;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.drill.codec.TopologyDraft;
import io.stretchc.drill.random.TopologyChange;
import io.stretchc.drill.report.Milestone;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownVersions;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A script with the default streams, whose actions are one of the static methods below.
 *
 * @param subtitleTemplate the subtitle, with {@code %s} for the target site
 * @param initialChange a change of the topology before the lab starts; null for none
 */
record SimpleScript(String subtitleTemplate, @Nullable TopologyChange initialChange, Actions actions)
        implements DrillScript {
    private static final String META_MEMBERS_INVARIANT = "IV102";
    private static final String SERVERS_REACHABLE_INVARIANT = "IV106";
    /** The actions of a script while the load runs. */
    interface Actions {
        void run(DrillSession session) throws DrillException;
    }

    SimpleScript(String subtitleTemplate, Actions actions) {
        this(subtitleTemplate, null, actions);
    }

    @Override
    public String subtitle(DrillTarget target) {
        return subtitleTemplate.replace("%s", target.label());
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        actions.run(session);
    }

    /** Returns a script that makes one change of the topology and applies it. */
    static DrillScript ofChange(String subtitleTemplate, TopologyChange change) {
        return new SimpleScript(subtitleTemplate, session -> applyChange(session, change));
    }

    private static void applyChange(DrillSession session, TopologyChange change) throws DrillException {
        session.warmUpAndMark(Milestone.Kind.CHANGE_STARTED);
        beginChange(session, change);
        session.changeTopology(change);
        session.planAndApply(DrillPlan.CHANGES);
    }

    private static void beginChange(DrillSession session, TopologyChange change) {
        session.progress()
                .begin(DrillPhase.CHANGE, change.describe(session.target().label()));
    }

    /** Changes the cluster to the topology given by {@code --to}. */
    static void converge(DrillSession session) throws DrillException {
        session.warmUpAndMark(Milestone.Kind.CHANGE_STARTED);
        if (session.options().targetTopology() == null) {
            throw new DrillException("This drill needs the new topology. Pass it with `--to`.");
        }
        session.progress().begin(DrillPhase.CHANGE, session.options().targetTopology());
        session.topologyFile().use(session.options().targetTopology());
        session.planAndApply(DrillPlan.CHANGES);
    }

    /** Adds a server to the site, and removes it again. */
    static void shrink(DrillSession session) throws DrillException {
        applyChange(session, TopologyChange.GROW);
        beginChange(session, TopologyChange.SHRINK);
        session.topologyFile().useOriginal();
        session.planAndApplyFailback(DrillPlan.CHANGES);
    }

    /** Makes a rolling upgrade to the newest version. */
    static void upgrade(DrillSession session) throws DrillException {
        session.warmUpAndMark(Milestone.Kind.CHANGE_STARTED);
        session.progress().begin(DrillPhase.UPGRADE, KnownVersions.newest());
        session.planAndApply(DrillPlan.upgrade(KnownVersions.newest().toString()));
    }

    /** Drains the site, stops it for a few seconds, and moves its streams back. */
    static void evacuate(DrillSession session) throws DrillException {
        String site = session.target().site().text();
        session.moveLeadersIntoSite();
        session.warmUpAndMark(Milestone.Kind.CHANGE_STARTED);
        session.beginInTarget(DrillPhase.DRAIN);
        session.planAndApply(DrillPlan.drain(site));
        session.shell().runOrFail("ok-to-stop", session.commandLine(List.of("ok-to-stop"), "--site", site));
        session.beginInTarget(DrillPhase.RESTART);
        session.runLabCommand("stop", "stop", site);
        session.hold();
        session.runLabCommand("start", "start", site);
        session.mark(Milestone.Kind.STARTED_MANUALLY);
        session.beginInTarget(DrillPhase.FAIL_BACK);
        session.planAndApplyFailback(DrillPlan.END_OF_DRAIN);
    }

    /** Kills a server and removes it from the meta group, as if by mistake, and readmits it under its own name. */
    static void readmit(DrillSession session) throws DrillException {
        ServerName server = session.target().servers().get(0);
        session.warmUpAndMark(Milestone.Kind.KILLED);
        session.progress().begin(DrillPhase.REMOVE_PEER, "server " + server);
        session.runLabCommand("kill", "kill", server.text());
        DrillCluster cluster = session.cluster();
        cluster.removeMetaPeer(server);
        cluster.awaitStreamsCurrentExcept(server);
        session.mark(Milestone.Kind.DETECTED);
        session.progress().begin(DrillPhase.READMIT, "server " + server);
        session.planAndApply(DrillPlan.rejoin(server.text()));
    }

    /**
     * Kills a server and deletes it from the topology while the meta group and streams still count it, and removes the
     * stale peer.
     */
    static void scaledDown(DrillSession session) throws DrillException {
        session.warmUpAndMark(Milestone.Kind.KILLED);
        String server = session.target().servers().get(0) + TopologyDraft.NEW_SERVER_SUFFIX;
        session.progress().begin(DrillPhase.KILL, "server " + server);
        session.runLabCommand("kill", "kill", server);
        session.topologyFile().useOriginal();
        session.awaitViolations(codes -> codes.contains(META_MEMBERS_INVARIANT));
        session.mark(Milestone.Kind.DETECTED);
        session.progress().begin(DrillPhase.REMOVE_STALE_PEERS);
        session.planAndApply(DrillPlan.STALE_PEERS);
        session.progress().begin(DrillPhase.CHANGE, "drop the routes to server " + server);
        session.planAndApplyFailback(DrillPlan.CHANGES);
        session.restorePlacement();
    }

    /**
     * Fills the disk of a server, upon which nats-server disables JetStream. The server is still a peer, so {@code plan
     * readmit} must refuse: it would empty the store. With free space, the server continues with its data.
     */
    static void diskFull(DrillSession session) throws DrillException {
        String server = ServerLossScript.chooseVictim(session).text();
        session.warmUpAndMark(Milestone.Kind.CHANGE_STARTED);
        session.progress().begin(DrillPhase.FILL_DISK, "server " + server);
        session.runLabCommand("fill disk", "kill", server);
        session.runLabCommand("fill disk", "fill", server);
        session.runLabCommand("fill disk", "start", server, "--no-wait");
        session.awaitViolations(codes -> codes.contains(SERVERS_REACHABLE_INVARIANT));
        session.mark(Milestone.Kind.DETECTED);

        List<String> readmit = session.commandLine(DrillPlan.rejoin(server).command());
        if (!session.shell().run("readmit", readmit, ExitCode.REFUSED).hasExitCode(ExitCode.REFUSED)) {
            throw DrillException.violation("`plan --rejoin` should have refused server " + Messages.quote(server)
                    + ": its disk is full, but it is still a peer of the meta group.");
        }
        session.progress().begin(DrillPhase.FREE_DISK, "server " + server);
        session.runLabCommand("free disk", "kill", server);
        session.runLabCommand("free disk", "fill", "--undo", server);
        session.runLabCommand("free disk", "start", server);
        session.mark(Milestone.Kind.STARTED_MANUALLY);
        session.restorePlacement();
    }

    /**
     * Creates three stale peers that the topology does not declare, and removes them: a running arbiter, a dead
     * arbiter, and a dead replacement that holds replicas although the server that it replaced is back.
     */
    static void purge(DrillSession session) throws DrillException {
        SiteName site = session.target().site();
        List<ServerName> arbiters = standbys(session, Role.ARBITER, standby -> !site.equals(standby.site()));
        List<ServerName> replacements = standbys(session, Role.REPLACEMENT, standby -> site.equals(standby.site()));
        if (arbiters.size() < 2 || replacements.isEmpty()) {
            throw new DrillException("The topology declares too few standby servers. This drill needs a replacement in "
                    + session.target().label() + ", and two arbiters outside it.");
        }
        ServerName server = session.target().servers().get(0);
        ServerName replacement = replacements.get(0);
        session.progress().begin(DrillPhase.CREATE_STALE_PEERS);
        startAndAwaitJoin(session, arbiters.get(0));
        startAndAwaitJoin(session, arbiters.get(1));
        session.runLabCommand("create stale peers", "kill", server.text()); // the replacement uses the same ports
        startAndAwaitJoin(session, replacement);
        session.cluster().moveReplicas(server, replacement);
        session.warmUpAndMark(Milestone.Kind.KILLED);
        session.runLabCommand("kill", "kill", arbiters.get(1).text(), replacement.text());
        session.runLabCommand("create stale peers", "start", server.text());
        session.mark(Milestone.Kind.DETECTED);
        session.progress().begin(DrillPhase.REMOVE_STALE_PEERS);
        session.planAndApply(DrillPlan.STALE_PEERS);
    }

    private static void startAndAwaitJoin(DrillSession session, ServerName server) throws DrillException {
        session.runLabCommand("create stale peers", "start", server.text(), "--no-wait");
        session.cluster().awaitCurrentMetaPeer(server);
    }

    private static List<ServerName> standbys(DrillSession session, Role role, Predicate<ServerModel> location) {
        return session.topology().backbone().standbys(role).stream()
                .filter(location)
                .map(ServerModel::name)
                .sorted()
                .toList();
    }
}
