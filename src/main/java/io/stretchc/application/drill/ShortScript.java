package io.stretchc.application.drill;

import io.stretchc.application.session.ExitCode;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.drill.codec.TopologyDraft;
import io.stretchc.drill.random.TopologyChange;
import io.stretchc.drill.report.Mark;
import io.stretchc.language.topology.ServerName;
import io.stretchc.release.KnownReleases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A script that loads the usual streams.
 *
 * @param words what follows the scenario's name in titles, with {@code %s} for the site
 * @param draft the change of the topology with which the lab starts; null for none
 */
record ShortScript(String words, @Nullable TopologyChange draft, Actions actions) implements DrillScript {
    /** What is done while clients write. */
    interface Actions {
        void play(DrillSession night) throws DrillException;
    }

    ShortScript(String words, Actions actions) {
        this(words, null, actions);
    }

    @Override
    public String about(DrillStage stage) {
        return words.replace("%s", stage.lost().text());
    }

    @Override
    public void play(DrillSession night) throws DrillException {
        actions.play(night);
    }

    /** The cluster changes to a topology with this change. */
    static DrillScript change(TopologyChange change) {
        return new ShortScript(
                "in %s",
                night -> {
                    night.begin(Mark.Kind.CHANGED);
                    night.change(change);
                    night.planned("converge");
                });
    }

    /** The cluster changes to the topology that the user names. */
    static void converge(DrillSession night) throws DrillException {
        night.begin(Mark.Kind.CHANGED);
        if (night.options().to() == null) {
            throw new DrillException("The topology that the cluster changes to is missing; name it with --to.");
        }
        night.declared().use(night.options().to());
        night.planned("converge");
    }

    /** The site gets another server, which then leaves again. */
    static void shrink(DrillSession night) throws DrillException {
        change(TopologyChange.GROW).play(night);
        night.declared().changeBack();
        night.back("converge");
    }

    /** All servers are upgraded to the newest release, one at a time. */
    static void upgrade(DrillSession night) throws DrillException {
        night.begin(Mark.Kind.CHANGED);
        night.planned("upgrade", "--to", KnownReleases.newest().toString());
    }

    /** The site is evacuated, stopped for some seconds and gets everything back. */
    static void evacuate(DrillSession night) throws DrillException {
        String site = night.stage().lost().text();
        night.gather();
        night.begin(Mark.Kind.CHANGED);
        night.planned("evacuate", "--site", site);
        night.shell().must("ok to stop", night.words(List.of("ok-to-stop"), "--site", site));
        night.lab("stop", "stop", site);
        DrillShell.pause(DrillSession.AFTER_MILLIS);
        night.lab("start", "start", site);
        night.mark(Mark.Kind.STARTED);
        night.back("failback");
    }

    /** A server is killed and removed from the meta group, as by mistake, and becomes a member again under its own name. */
    static void readmit(DrillSession night) throws DrillException {
        ServerName server = night.stage().servers().get(0);
        night.begin(Mark.Kind.KILLED);
        night.lab("loss", "kill", server.text());
        night.shell().say("removing " + server + " from the meta group");
        DrillCluster cluster = night.cluster();
        cluster.remove(server);
        cluster.settled(server);
        night.mark(Mark.Kind.DETECTED);
        night.planned("readmit", server.text());
    }

    /**
     * A server was stopped and deleted from the topology, and nobody removed it from the cluster: the meta group and streams
     * still count it.
     */
    static void scaledDown(DrillSession night) throws DrillException {
        night.begin(Mark.Kind.KILLED);
        night.lab("scaled down", "kill", night.stage().servers().get(0) + TopologyDraft.NEW);
        night.declared().changeBack();
        night.awaitBroken(b -> b.contains("IV102"));
        night.mark(Mark.Kind.DETECTED);
        night.planned("purge");
        night.home();
    }

    /**
     * The disk of a server is full, upon which nats-server switches its JetStream off. Nobody removed the server, so nothing
     * may readmit it, which would empty its store: with room on the disk, it goes on with what it has.
     */
    static void diskFull(DrillSession night) throws DrillException {
        String server = ServerScript.victim(night).text();
        night.begin(Mark.Kind.CHANGED);
        night.lab("disk full", "kill", server);
        night.lab("disk full", "fill", server);
        night.lab("disk full", "start", server, "--no-wait");
        night.awaitBroken(b -> b.contains("IV106"));
        night.mark(Mark.Kind.DETECTED);
        int refused = ExitCode.REFUSED.number();
        List<String> readmit = night.words(List.of("plan", "readmit", server));
        if (night.shell().run("readmit", List.of(refused), readmit).exit() != refused) {
            throw new DrillException(
                    "`plan readmit` did not refuse " + server + ", which is a member and whose disk is full.", true);
        }
        night.lab("room again", "kill", server);
        night.lab("room again", "fill", "--undo", server);
        night.lab("room again", "start", server);
        night.mark(Mark.Kind.STARTED);
        night.home();
    }

    /**
     * Former servers leave traces: an arbiter that runs, one that is dead, and a dead replacement on which streams have members, while the server that it replaced is back. The topology declares none of them, and in the end no trace of them is left.
     */
    static void purge(DrillSession night) throws DrillException {
        List<ServerName> arbiters = reserves(night, Role.ARBITER, false);
        List<ServerName> replacements = reserves(night, Role.REPLACEMENT, true);
        if (arbiters.size() < 2 || replacements.isEmpty()) {
            throw new DrillException(
                    "The topology declares too few reserves for this drill, which needs two arbiters outside the site "
                            + night.stage().lost() + " and a replacement in it.");
        }
        ServerName server = night.stage().servers().get(0);
        ServerName replacement = replacements.get(0);
        started(night, arbiters.get(0));
        started(night, arbiters.get(1));
        night.lab("trace", "kill", server.text()); // the replacement uses the same ports
        started(night, replacement);
        night.cluster().handOver(server, replacement);
        night.begin(Mark.Kind.KILLED);
        night.lab("loss", "kill", arbiters.get(1).text(), replacement.text());
        night.lab("trace", "start", server.text());
        night.mark(Mark.Kind.DETECTED);
        night.planned("purge");
    }

    private static void started(DrillSession night, ServerName server) throws DrillException {
        night.lab("trace", "start", server.text(), "--no-wait");
        night.cluster().joined(server);
    }

    private static List<ServerName> reserves(DrillSession night, Role role, boolean here) {
        return night.topology().backbone().reserves(role).stream()
                .filter(r -> here == night.stage().lost().equals(r.site()))
                .map(ServerModel::name)
                .sorted()
                .toList();
    }
}
