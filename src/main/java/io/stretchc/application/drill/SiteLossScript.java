package io.stretchc.application.drill;

import io.stretchc.drill.codec.TopologyDraft;
import io.stretchc.drill.random.TopologyChange;
import io.stretchc.drill.report.Milestone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Kills the site that has all leaders, fails over, and fails back.
 *
 * @param initialChange a change of the topology before the lab starts; null for none
 * @param withBackup whether a stream exists only in the lost site and is restored from a backup. Messages acknowledged
 *     after the backup are lost, as the loss report says.
 */
record SiteLossScript(Failback failback, @Nullable TopologyChange initialChange, boolean withBackup)
        implements DrillScript {
    private static final Duration WRITE_TIME_AFTER_BACKUP = Duration.ofSeconds(2);

    /** How the site comes back. */
    enum Failback {
        /** With its data, after a temporary failover. */
        REJOIN,
        /** Empty, under the names of its replacements; under its old names if the topology declares none. */
        REBUILD,
        /** Empty, under its old names. */
        REBUILD_WITH_SAME_NAMES
    }

    static SiteLossScript temporary() {
        return new SiteLossScript(Failback.REJOIN, null, /* withBackup= */ false);
    }

    static SiteLossScript permanent(Failback failback) {
        return new SiteLossScript(failback, null, /* withBackup= */ false);
    }

    static SiteLossScript permanentWithBackup() {
        return new SiteLossScript(Failback.REBUILD, null, /* withBackup= */ true);
    }

    static SiteLossScript permanentWithFiveReplicas() {
        return new SiteLossScript(Failback.REBUILD, TopologyChange.FIVE_REPLICAS, /* withBackup= */ false);
    }

    @Override
    public String subtitle(DrillTarget target) {
        if (failback == Failback.REJOIN) {
            return "temporary outage of " + target.label();
        }
        String loss = "permanent loss of " + target.label();
        if (withBackup) {
            return loss + ", restore from a backup";
        }
        if (initialChange == TopologyChange.FIVE_REPLICAS) {
            return loss + ", with an R5 stream";
        }
        return failback == Failback.REBUILD_WITH_SAME_NAMES ? loss + ", rebuilt with the same names" : loss;
    }

    @Override
    public List<String> createStreams(DrillStreams streams) throws DrillException {
        var names = new ArrayList<>(withBackup ? streams.createWithSiteLocalStream() : streams.createDefaults());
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
        DrillPlan failover =
                failback == Failback.REJOIN ? DrillPlan.temporaryFailover(site) : DrillPlan.permanentFailover(site);
        if (withBackup) {
            session.progress().begin(DrillPhase.BACK_UP);
            String backups = session.backupDirectory().toString();
            failover = failover.with("--backups", backups);
            session.shell().runOrFail("backup", session.commandLine(List.of("backup"), "--out", backups));
            DrillShell.pause(WRITE_TIME_AFTER_BACKUP);
        }
        session.killSite();
        session.beginInTarget(DrillPhase.FAIL_OVER);
        if (!session.planAndApply(failover)) {
            startSiteManually(session, site);
            return;
        }
        session.hold();
        session.beginInTarget(failback == Failback.REJOIN ? DrillPhase.REJOIN : DrillPhase.REBUILD);
        if (failback == Failback.REJOIN) {
            session.planAndApplyFailback(DrillPlan.returnOf(site));
        } else if (failback == Failback.REBUILD && hasReplacements(session)) {
            session.planAndApplyFailback(DrillPlan.rebuild(site));
        } else {
            session.planAndApplyFailback(DrillPlan.rebuild(site).with("--same-names"));
        }
    }

    private static boolean hasReplacements(DrillSession session) {
        return session.target().servers().stream()
                .noneMatch(server -> session.topology()
                        .backbone()
                        .replacementsOf(server.text())
                        .isEmpty());
    }

    /** Starts the site with its data, which is the only remedy on a version without temporary failover. */
    static void startSiteManually(DrillSession session, String site) throws DrillException {
        session.beginInTarget(DrillPhase.START_WITHOUT_FAILOVER);
        session.hold();
        session.runLabCommand("start", "start", site);
        session.mark(Milestone.Kind.STARTED_MANUALLY);
    }
}
