package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LossEntry.Impact;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Checks that the loss report of a recovery names every stream that lost its quorum, and agrees with what the survivors
 * hold.
 */
final class LossReportCheck extends SafetyCheck {
    LossReportCheck(SimulationTrace trace) {
        super(trace);
    }

    @Override
    void check() {
        if (!trace.expected().isPermanentLoss()) {
            return;
        }
        SortedSet<ServerName> reachable = trace.start().reachableServers();
        for (StreamGroup stream : trace.start().streams().values()) {
            LossEntry entry = trace.losses().get(stream.id());
            // A reachable peer without a replica holds nothing, although it can vote.
            SortedMap<ServerName, Replica> survivingReplicas = stream.replicasWithData(reachable);
            if (entry == null && !Quorum.isReached(survivingReplicas.size(), groupSize(stream))) {
                report(
                        ViolationCause.LOSS_NOT_REPORTED,
                        stream.id() + " lost its quorum, but is not listed as data at risk");
            } else if (entry != null) {
                checkEntry(stream, survivingReplicas, entry);
            }
        }
        checkBackups();
    }

    private void checkEntry(StreamGroup stream, SortedMap<ServerName, Replica> survivingReplicas, LossEntry entry) {
        Impact actual = Impact.of(survivingReplicas.size(), groupSize(stream));
        if (entry.impact() != actual && !matchesBackup(entry, actual)) {
            reportMismatch("the loss report says " + entry.impact() + " of " + stream.id() + ", but it is " + actual);
        }
        long highestSequence = survivingReplicas.values().stream()
                .mapToLong(Replica::lastSequence)
                .max()
                .orElse(0);
        if (entry.lastSequence() > highestSequence) {
            reportMismatch("the loss report claims " + stream.id() + " up to " + entry.lastSequence()
                    + ", but the surviving replicas end at " + highestSequence);
        }
    }

    /** If a stream is gone with its configuration, only its backup shows how many replicas it had. */
    private static boolean matchesBackup(LossEntry entry, Impact actual) {
        Backup backup = entry.backup();
        return backup != null && actual.hasNoSurvivor() && entry.impact() == Impact.of(0, backup.replicas());
    }

    /** The steps and the loss report must agree on the streams that are restored from backups. */
    private void checkBackups() {
        var restored = new TreeMap<StreamId, Backup>();
        for (Action action : trace.actions()) {
            if (action.stream() != null && action.backup() != null) {
                restored.put(action.stream(), action.backup());
            }
        }
        trace.losses().forEach((id, entry) -> {
            Backup reported = entry.backup();
            Backup restoredFrom = restored.remove(id);
            if (reported != null && !reported.equals(restoredFrom)) {
                reportMismatch(
                        "the loss report says that " + id + " is restored from a backup, but no step restores it");
            }
            if (reported == null && restoredFrom != null) {
                reportMismatch(id + " is restored from a backup, but the loss report does not say so");
            }
        });
        restored.keySet()
                .forEach(id -> reportMismatch(id + " is restored from a backup, but the loss report does not name it"));
    }

    /** Returns the number of replicas that the quorum of a stream is measured against. */
    private static int groupSize(StreamGroup stream) {
        return Math.max(stream.peers().size(), stream.replicas());
    }

    private void reportMismatch(String sentence) {
        report(ViolationCause.LOSS_MISREPORTED, sentence);
    }
}
