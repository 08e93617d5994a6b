package io.stretchc.cluster.status.assessment;

import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.checks.AccountChecks;
import io.stretchc.cluster.status.partition.SplitBrain;
import io.stretchc.cluster.status.report.StatusInputs;
import io.stretchc.cluster.status.report.StreamStatus.Condition;
import io.stretchc.cluster.status.report.StreamStatus.Writable;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Says what the clients of a cluster notice, which is the first question in an incident. */
record ImpactText(StatusInputs inputs) {
    String describe() {
        SplitBrain split = inputs.splitBrain();
        if (split != null) {
            return split.impact();
        }
        var sentences = new ArrayList<String>();
        long atRisk = inputs.countStreams(Condition.DATA_AT_RISK);
        if (atRisk > 0) {
            sentences.add(Messages.format("Data is at risk in %s [stream|streams].", atRisk));
        }
        List<AccountState> unusable = AccountChecks.withStreams(inputs.context()).stream()
                .filter(account -> !account.isActive())
                .toList();
        if (unusable.isEmpty()) {
            sentences.add(describeWrites());
        } else {
            sentences.add(describeWritesBeside(unusable));
        }
        long withStoppedConsumers = inputs.countStreamsWith(p -> p.kind() == ProblemKind.CONSUMER_UNAVAILABLE);
        if (withStoppedConsumers > 0) {
            sentences.add(Messages.format(
                    "%s [stream has|streams have] consumers that deliver no messages.", withStoppedConsumers));
        }
        long incomplete = inputs.violations().stream()
                .filter(finding -> finding.invariant() == Invariant.IV211)
                .map(Finding::about)
                .distinct()
                .count();
        if (incomplete > 0) {
            sentences.add(Messages.format(
                    "%s [stream does not follow its origin|streams do not follow their origins].", incomplete));
        }
        long stranded = inputs.countStreamsWith(p -> p.kind() == ProblemKind.MESSAGES_STRANDED);
        if (stranded > 0) {
            sentences.add(Messages.format(
                    "%s [work queue holds|work queues hold] messages that no consumer will receive.", stranded));
        }
        long unseen = inputs.countStreams(Condition.EXISTENCE_UNKNOWN);
        if (unseen > 0) {
            sentences.add(Messages.format(
                    "%s declared [stream is|streams are] either on unreachable servers or not created yet.", unseen));
        }
        long missing = inputs.countStreams(Condition.MISSING);
        if (missing > 0) {
            sentences.add(Messages.format("%s declared [stream does|streams do] not exist.", missing));
        }
        if (!inputs.meta().hasQuorum() || inputs.hasProblem(ProblemKind.META_LEADERLESS)) {
            sentences.add("Streams and consumers cannot be created or changed.");
        }
        return String.join(" ", sentences);
    }

    /** The streams of an expired account keep running, but no client reaches them. */
    private String describeWritesBeside(List<AccountState> unusable) {
        Set<String> ids = unusable.stream().map(AccountState::id).collect(Collectors.toSet());
        long others = countAllStreams()
                - inputs.context().snapshot().streams().stream()
                        .filter(stream -> ids.contains(stream.account()))
                        .count();
        String refused = Messages.format("Clients cannot use the streams of %s [account|accounts].", ids.size());
        if (inputs.countStreams(Writable.NO) + inputs.countStreams(Writable.UNKNOWN) > 0) {
            return refused + " " + describeWrites();
        }
        return others == 0
                ? refused
                : refused + " " + Messages.format("%s other [stream accepts|streams accept] writes.", others);
    }

    private String describeWrites() {
        long total = countAllStreams();
        long rejecting = inputs.countStreams(Writable.NO);
        long unknown = inputs.countStreams(Writable.UNKNOWN);
        if (total == 0) {
            return "No streams were found.";
        }
        if (rejecting == 0 && unknown == 0) {
            return total == 1
                    ? "1 of 1 stream accepts writes."
                    : "All streams accept writes (" + total + " of " + total + ").";
        }
        String all = Messages.formatCount(total, "stream");
        var sentences = new ArrayList<String>();
        if (rejecting > 0) {
            sentences.add(rejecting + " of " + all + (rejecting == 1 ? " rejects" : " reject") + " writes.");
        }
        if (unknown > 0) {
            sentences.add(unknown + " of " + all + " may reject writes.");
        }
        return String.join(" ", sentences);
    }

    /** Counts the observed streams, and the declared ones that may exist on servers that were not observed. */
    private long countAllStreams() {
        ClusterSnapshot snapshot = inputs.context().snapshot();
        long unobserved = inputs.countStreamsWith(problem -> (problem.kind() == ProblemKind.NO_REACHABLE_REPLICA
                        || problem.kind().isInconclusive())
                && snapshot.stream(problem.account(), problem.stream()).isEmpty());
        return snapshot.streams().size() + unobserved;
    }
}
