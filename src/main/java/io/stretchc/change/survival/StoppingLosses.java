package io.stretchc.change.survival;

import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Searches the smallest sets of sites whose loss costs a group its quorum. Half of 50 sites can be chosen in 10^14 ways,
 * so the search ends at a limit, and follows no choice that the remaining sites cannot complete.
 */
final class StoppingLosses {
    private final int peersToStop;
    private final int limit;
    private final List<Candidate> candidates;
    private final List<LossCase> found = new ArrayList<>();

    /** A site, with the indices of the slots that are up and have a server in it. */
    private record Candidate(LossCase loss, BitSet slots) {
        BitSet addTo(BitSet lostSlots) {
            var union = (BitSet) lostSlots.clone();
            union.or(slots);
            return union;
        }
    }

    private StoppingLosses(RaftGroup group, List<LossCase> sites, int limit) {
        this.limit = limit;
        peersToStop = group.peersToStop();
        candidates = sites.stream()
                .map(site -> new Candidate(site, findSlots(group, site.servers())))
                .filter(candidate -> peersToStop == 0 || !candidate.slots().isEmpty())
                .toList();
    }

    /** Returns the first {@code limit} sets in the order of the sites. All have the same size. */
    static List<LossCase> find(RaftGroup group, List<LossCase> sites, int limit) {
        return group.size() == 0 ? List.of() : new StoppingLosses(group, sites, limit).findSmallest();
    }

    private static BitSet findSlots(RaftGroup group, Set<ServerName> servers) {
        var slots = new BitSet();
        for (int i = 0; i < group.slots().size(); i++) {
            Set<ServerName> slot = group.slots().get(i);
            slots.set(i, !group.isDown(slot) && !Collections.disjoint(servers, slot));
        }
        return slots;
    }

    private List<LossCase> findSmallest() {
        // Each site of a smallest set takes at least one peer.
        for (int size = 1; size <= Math.min(candidates.size(), Math.max(1, peersToStop)) && found.isEmpty(); size++) {
            complete(new ArrayList<>(), new BitSet(), 0, size);
        }
        return List.copyOf(found);
    }

    /** Finds the sets that have {@code missing} further sites, from the candidate {@code first} on. */
    private void complete(List<LossCase> chosen, BitSet lostSlots, int first, int missing) {
        if (countLostAtMost(lostSlots, first, missing) < peersToStop) {
            return;
        }
        if (missing == 0) {
            found.add(LossCase.ofAll(chosen));
            return;
        }
        for (int next = first; next < candidates.size() && found.size() < limit; next++) {
            chosen.add(candidates.get(next).loss());
            complete(chosen, candidates.get(next).addTo(lostSlots), next + 1, missing - 1);
            chosen.remove(chosen.size() - 1);
        }
    }

    private int countLostAtMost(BitSet lostSlots, int first, int missing) {
        int lost = lostSlots.cardinality();
        return missing == 0
                ? lost
                : lost
                        + IntStream.range(first, candidates.size())
                                .mapToObj(
                                        i -> candidates.get(i).addTo(lostSlots).cardinality() - lost)
                                .sorted(Comparator.reverseOrder())
                                .limit(missing)
                                .reduce(0, Integer::sum);
    }
}
