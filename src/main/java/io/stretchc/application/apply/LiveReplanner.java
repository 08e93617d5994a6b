package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveAccounts;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.RequiredCredentials;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.run.PlannedEnd;
import io.stretchc.recovery.run.resume.Replanner;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Plans the rest of an approved plan from the live cluster. */
record LiveReplanner(Console console, Plan approved, LiveTopology topology, ApplyCluster cluster, ApplyBackups backups)
        implements Replanner {
    @Override
    public PlanInput observe() throws QueryFault {
        return inputFor(cluster.lookWithListings());
    }

    /** Returns the input with which the approved plan was created, but with another snapshot. */
    PlanInput inputFor(ClusterSnapshot observed) throws QueryFault {
        ClusterSnapshot snapshot = cluster.withComparedGaps(observed, approved);
        var input = new PlanInput(
                topology.topology(),
                approved.topology(),
                snapshot,
                new SnapshotCodec().fingerprint(snapshot),
                approved.strategy().technique(),
                backups.plannedBackups(),
                List.of());
        return input.withoutCredentialsFor(findAccountsWithoutCredentials(snapshot));
    }

    /** A successor can meet accounts in which the approved plan had nothing to do. */
    private SortedSet<String> findAccountsWithoutCredentials(ClusterSnapshot snapshot) throws QueryFault {
        var accounts = new TreeSet<>(approved.accountsWithoutCredentials());
        LiveAccounts live = cluster.accounts();
        SortedSet<String> required = RequiredCredentials.accounts(approved.steps());
        snapshot.streams().stream()
                .map(StreamState::account)
                .distinct()
                .filter(account -> !required.contains(account) && !live.hasCredentials(account))
                .forEach(accounts::add);
        return accounts;
    }

    @Override
    public PlannedEnd endCheckFor(Plan plan) {
        return new PlannedEnd(topology.topology(), plan, new CompiledComparison(topology, console));
    }
}
