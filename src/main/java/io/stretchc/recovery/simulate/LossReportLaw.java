package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LossEntry.Fate;
import io.stretchc.recovery.simulate.StreamGroup.Copy;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Checks the loss report of a recovery: for each stream that lost its majority, it must agree with what the servers hold. */
final class LossReportLaw extends Laws {
    LossReportLaw(Trace trace) {
        super(trace);
    }

    @Override
    void check() {
        if (!trace.target().forGood()) {
            return;
        }
        SortedSet<ServerName> here = trace.start().here();
        for (StreamGroup stream : trace.start().streams().values()) {
            LossEntry entry = trace.losses().get(stream.id());
            // a member that answers without a copy has nothing, even where it can vote
            SortedMap<ServerName, Copy> held = stream.held(here);
            if (entry == null && held.size() < Quorum.of(Math.max(1, group(stream)))) {
                wrong(stream.id() + " lost its majority, but the loss report does not name it");
            } else if (entry != null) {
                check(stream, held, entry);
            }
        }
        backups();
    }

    private void check(StreamGroup stream, SortedMap<ServerName, Copy> held, LossEntry entry) {
        Fate fate = Fate.of(held.size(), group(stream)); // of a stream that the leader only names, nobody knows more
        if (entry.fate() != fate && !asItsBackupSays(entry, fate)) {
            wrong("the loss report says " + entry.fate() + " of " + stream.id() + ", but it is " + fate);
        }
        long most = held.values().stream().mapToLong(Copy::last).max().orElse(0);
        if (entry.lastSequence() > most) {
            wrong("the loss report promises " + stream.id() + " up to " + entry.lastSequence()
                    + ", but survivors hold it up to " + most);
        }
    }

    /** For a stream that is gone with its configuration, only the backup shows how many replicas it had. */
    private static boolean asItsBackupSays(LossEntry entry, Fate guessed) {
        Backup backup = entry.backup();
        return backup != null && guessed.gone() && entry.fate() == Fate.of(0, backup.replicas());
    }

    /** Streams that come back from a backup must be in the loss report, and those in it must come back. */
    private void backups() {
        var restored = new TreeMap<StreamId, Backup>();
        for (Action action : trace.plan()) {
            if (action.stream() != null && action.backup() != null) {
                restored.put(action.stream(), action.backup());
            }
        }
        trace.losses().forEach((id, entry) -> {
            Backup said = entry.backup();
            Backup used = restored.remove(id);
            if (said != null && !said.equals(used)) {
                wrong("the loss report says that " + id + " comes back from a backup, but no step restores it");
            }
            if (said == null && used != null) {
                wrong(id + " is restored from a backup, but the loss report does not say so");
            }
        });
        restored.keySet().forEach(id -> wrong(id + " is restored from a backup, but the loss report does not name it"));
    }

    /** The copies that the stream should have: what is acknowledged by fewer members was never meant to be safe. */
    private static int group(StreamGroup stream) {
        return Math.max(stream.copies().size(), stream.replicas());
    }

    private void wrong(String sentence) {
        broken(SafetyRule.LOSS_REPORT, sentence);
    }
}
