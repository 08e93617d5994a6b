package io.stretchc.application.drill;

import io.stretchc.drill.codec.TopologyDraft;
import io.stretchc.drill.random.TopologyChange;
import io.stretchc.drill.report.Milestone;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A site is lost with all leaders in it, the cluster goes on without it, and the site comes back.
 *
 * @param failoverScenario the scenario of the plan for the time without the site
 * @param failbackArguments the words of the plan for the way back: its scenario, and options besides the site
 * @param initialChange the change of the topology with which the lab starts; null for none
 * @param saved whether a stream lives only in the site, and comes back from an earlier backup: messages acknowledged after
 *     the backup are lost, as the loss report says
 */
record SiteLossScript(
        String failoverScenario,
        List<String> failbackArguments,
        @Nullable TopologyChange initialChange,
        boolean saved) implements DrillScript {
    private static final long WRITES_AFTER_BACKUP_MILLIS = 2000;

    @Override
    public String subtitle(DrillTarget target) {
        return "without " + target.site()
                + (saved ? ", from a backup" : failbackArguments.size() > 1 ? ", and back under its old names" : "");
    }

    @Override
    public List<String> createStreams(DrillStreams streams) throws DrillException {
        List<String> names = new ArrayList<>(streams.create(saved));
        if (initialChange == TopologyChange.FIVE_REPLICAS) {
            names.add(TopologyDraft.FIVE_REPLICA_STREAM);
        }
        return names;
    }

    @Override
    public void run(DrillSession session) throws DrillException {
        String site = session.target().site().text();
        session.moveLeadersIntoSite();
        session.warmUp();
        var failover = new ArrayList<>(List.of(failoverScenario, "--lost", site));
        if (saved) {
            String backups = session.backupDirectory().toString();
            failover.addAll(List.of("--backups", backups));
            session.shell().runOrFail("backup", session.commandLine(List.of("backup"), "--out", backups));
            DrillShell.pause(WRITES_AFTER_BACKUP_MILLIS);
        }
        session.killSite();
        if (!session.planAndApply(failover.toArray(String[]::new))) {
            startSiteManually(session, site);
            return;
        }
        DrillShell.pause(DrillSession.HOLD_MILLIS);
        var failback = new ArrayList<>(failbackArguments);
        failback.addAll(List.of("--site", site));
        boolean hasReplacements = session.target().servers().stream()
                .noneMatch(s ->
                        session.topology().backbone().replacements(s.text()).isEmpty());
        if (failbackArguments.equals(List.of("restore")) && !hasReplacements) {
            failback.add("--same-names"); // no new names are declared
        }
        session.planAndApplyFailback(failback.toArray(String[]::new));
    }

    /** Starts the site with its data, which is all that can be done when an absence cannot be bridged. */
    static void startSiteManually(DrillSession session, String site) throws DrillException {
        session.shell()
                .report("nats-server " + session.version() + " cannot bridge an absence: the site is started by hand");
        DrillShell.pause(DrillSession.HOLD_MILLIS);
        session.runLabCommand("site back by hand", "start", site);
        session.mark(Milestone.Kind.STARTED_MANUALLY);
    }
}
