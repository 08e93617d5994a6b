package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The one list of what is checked in a cluster. {@code status}, {@code verify}, the metrics and the end of each plan ask
 * here, and show what they find in different detail.
 */
public final class Invariants {
    /** Looks at one stream. */
    private interface StreamCheck {
        void judge(CheckContext evidence, StreamState stream, Findings findings);
    }

    private static final List<BiConsumer<CheckContext, Findings>> CLUSTER = List.of(
            MetaChecks::judge,
            ServerChecks::present,
            ServerChecks::versions,
            ServerChecks::tags,
            ServerChecks::configurations,
            ServerChecks::storage,
            ServerChecks::accounts,
            ServerChecks::groups,
            LinkChecks::routes,
            LinkChecks::clusters,
            LinkChecks::certificates,
            StreamChecks::declared);

    private static final List<StreamCheck> STREAMS = List.of(
            StreamChecks::led,
            StreamChecks::whole,
            StreamChecks::current,
            StreamChecks::served,
            StreamChecks::limits,
            ThresholdChecks::judge,
            CopyChecks::alike,
            CopyChecks::origins,
            CopyChecks::beyond,
            ConsumerChecks::intact,
            PlacementChecks::declared,
            PlacementChecks::placed,
            PlacementChecks::apart,
            PlacementChecks::home);

    private Invariants() {}

    private static Findings all(CheckContext evidence) {
        var findings = new Findings(evidence);
        CLUSTER.forEach(c -> c.accept(evidence, findings));
        for (StreamState stream : evidence.now().streams()) {
            int before = findings.troubles().size();
            if (StreamChecks.seen(evidence, stream, findings)) {
                STREAMS.forEach(c -> c.judge(evidence, stream, findings));
            }
            if (findings.troubles().size() == before) {
                PlacementChecks.spread(evidence, stream, findings);
            }
        }
        if (evidence.since() != null) {
            ServerChecks.since(evidence, findings);
            CopyChecks.since(evidence, findings);
        }
        return findings;
    }

    /** The problems, the worst first. */
    public static List<Problem> troubles(CheckContext evidence) {
        return all(evidence).troubles().stream().distinct().sorted().toList();
    }

    /** Returns whether something is broken about which {@code status} knows more: one look shows it, and a plan can mend it. */
    public static boolean needPlan(ResolvedTopology topology, ClusterSnapshot seen) {
        return judge(new CheckContext(topology, seen, null, null, Configurations.UNKNOWN)).stream()
                .anyMatch(f -> f.verdict() == Verdict.BROKEN && f.invariant().planned());
    }

    /**
     * The findings about each invariant, at least one each, broken ones first. Invariants that compare over time are
     * judged only if there is an earlier snapshot.
     */
    public static List<Finding> judge(CheckContext evidence) {
        Findings found = all(evidence);
        var all = new ArrayList<Finding>(found.findings());
        boolean unseen = found.troubles().stream().anyMatch(t -> t.reason().unclear());
        String checked = Messages.count(evidence.who().answering().size(), "server") + " and "
                + Messages.count(evidence.now().streams().size(), "stream") + " checked.";
        for (Invariant invariant : Invariant.values()) {
            if ((invariant.overTime() && evidence.since() == null)
                    || found.findings().stream().anyMatch(f -> f.invariant() == invariant)) {
                continue;
            }
            boolean unknown = unseen && invariant.ofStreams();
            all.add(new Finding(
                    invariant,
                    "cluster",
                    unknown ? Verdict.UNKNOWN : Verdict.HOLDS,
                    unknown ? evidence.notTold() + "not every stream was seen." : checked));
        }
        return all.stream().sorted().toList();
    }
}
