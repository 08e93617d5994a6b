package io.stretchc.lab.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Plants random faults in the replicas of random runs. Every failure message has the seed; {@code -Dseed} repeats it.
 */
class AuditPropertyTest {
    private static final int RUNS = 400;

    @Test
    void auditFindsExactlyThePlantedFaults() throws LedgerException {
        long seed = Long.getLong("seed", System.nanoTime());
        for (int i = 0; i < RUNS; i++) {
            check(seed + i);
        }
    }

    private static void check(long seed) throws LedgerException {
        var random = new Random(seed);
        var run = new Ledgers(StreamKind.LOG);
        var stored = new ArrayList<String>();
        var acked = new TreeSet<String>();
        var unacknowledged = new TreeSet<String>();
        int firstCounter = 0;
        int secondCounter = 0;
        int messages = 1 + random.nextInt(60);
        for (int i = 0; i < messages; i++) {
            boolean first = random.nextBoolean();
            String writer = first ? "w1" : "w2";
            int n = first ? ++firstCounter : ++secondCounter;
            run.attempt(writer, n);
            if (random.nextInt(8) == 0) {
                run.timeout(writer, n);
                unacknowledged.add(writer + ":" + n);
                if (random.nextBoolean()) {
                    stored.add(writer + ":" + n);
                }
            } else {
                run.ack(writer, n);
                acked.add(writer + ":" + n);
                stored.add(writer + ":" + n);
            }
        }
        run.end();

        var lost = new TreeSet<String>();
        for (String message : List.copyOf(stored)) {
            if (acked.contains(message) && random.nextInt(10) == 0) {
                stored.remove(message);
                lost.add(message);
            }
        }
        var duplicated = new TreeSet<String>();
        for (String message : List.copyOf(stored)) {
            if (random.nextInt(15) == 0) {
                stored.add(message);
                duplicated.add(message);
            }
        }
        var other = new ArrayList<>(stored);
        boolean diverged =
                other.size() > 1 && random.nextBoolean() && !other.get(0).equals(other.get(1));
        if (diverged) {
            Collections.swap(other, 0, 1);
        }

        StreamAudit audit = run.audit(
                run.replica("us_1", stored.toArray(String[]::new)), run.replica("us_2", other.toArray(String[]::new)));

        var found = new TreeSet<String>();
        audit.lost().values().forEach(l -> found.addAll(expand(l)));
        assertThat(found).as("lost, seed %d", seed).isEqualTo(lost);
        assertThat(expand(audit.duplicated())).as("twice, seed %d", seed).isEqualTo(duplicated);
        assertThat(audit.divergences()).as("diverged, seed %d", seed).hasSize(diverged ? 1 : 0);
        assertThat(audit.counts().recovered() + audit.counts().unknown())
                .as("open, seed %d", seed)
                .isEqualTo(unacknowledged.size());
        assertThat(audit.counts().ok() + audit.counts().unknown() + audit.lostMessages())
                .as("all, seed %d", seed)
                .isEqualTo(messages);
        assertThat(audit.rpoNanos() > 0).as("rpo, seed %d", seed).isEqualTo(!lost.isEmpty());
    }

    private static Set<String> expand(Intervals intervals) {
        var all = new TreeSet<String>();
        for (Interval i : intervals.list()) {
            for (long n = i.first(); n <= i.last(); n++) {
                all.add(i.writer() + ":" + n);
            }
        }
        return all;
    }
}
