package io.stretchc.cluster.status.checks;

import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether an invariant holds when no check has found a violation. That takes the replies that would have shown
 * one. An invariant that is not named here needs all of them.
 */
public record Coverage(CheckContext context) {
    /** What the checks of an invariant read. Each includes the previous ones. */
    private enum Input {
        PINGS,
        SERVER_REPORTS,
        STREAMS
    }

    private static Input inputOf(Invariant invariant) {
        return switch (invariant) {
            case IV107, IV109, IV402 -> Input.PINGS;
            case IV101, IV102, IV103, IV104, IV106, IV108, IV403, IV404, IV409 -> Input.SERVER_REPORTS;
            default -> Input.STREAMS;
        };
    }

    private static boolean needsRaftGroups(Invariant invariant) {
        return invariant == Invariant.IV105 || invariant == Invariant.IV411;
    }

    /** Returns yes if the snapshot would show a violation of the invariant, and otherwise what it lacks. */
    CheckResult evidenceFor(Invariant invariant) {
        return evidenceFor(invariant, ofStreams(invariant));
    }

    private CheckResult evidenceFor(Invariant invariant, CheckResult ofStreams) {
        var evidence = new Evidence(context.snapshot());
        CheckResult serverReports =
                evidence.ofPings().and(evidence.ofRunningServers()).and(evidence.ofMetaGroup());
        return switch (inputOf(invariant)) {
            case PINGS -> evidence.ofPings();
            case SERVER_REPORTS -> invariant == Invariant.IV409 ? serverReports.and(ofAccounts()) : serverReports;
            case STREAMS ->
                serverReports
                        .and(ofStreams)
                        .and(ofListings())
                        .and(needsRaftGroups(invariant) ? ofRaftGroups() : CheckResult.YES);
        };
    }

    /**
     * Returns whether the requests were answered whose replies can show that a cluster is not healthy. A version that
     * reports less has answered, and so has a snapshot from before stretchc asked.
     */
    public CheckResult ofRepliesNeededForHealth() {
        boolean needsSettings = !context.declaredCluster().tls().blocks().isEmpty() || isInOperatorMode();
        return ofListings().and(ofAccounts()).and(ofRaftGroups()).and(needsSettings ? ofSettings() : CheckResult.YES);
    }

    /** Returns whether the connected servers have reported their streams, settings and accounts. */
    CheckResult ofRepliesNeededForComparison() {
        return new Evidence(context.snapshot())
                .ofConnectedServers()
                .and(ofSettings())
                .and(ofAccounts())
                .and(ofListings())
                .and(ofRaftGroups());
    }

    /** Returns whether an invariant is unknown only for the state of some streams, which other checks report. */
    boolean hasRepliesFor(Invariant invariant) {
        return evidenceFor(invariant, CheckResult.YES).unknownReason().isEmpty();
    }

    /** Returns what a passed check does not cover, because it is down or needs credentials. */
    List<String> describeNotChecked(Invariant invariant) {
        var parts = new ArrayList<String>();
        List<ServerName> unreachable = context.membership().unreachable();
        if (!unreachable.isEmpty() && invariant != Invariant.IV102) {
            parts.add(Messages.format("%s, which [is|are] unreachable", unreachable));
        }
        List<String> accounts = context.snapshot().accountsWithoutCredentials().stream()
                .map(context.snapshot()::accountName)
                .toList();
        if (!accounts.isEmpty() && (invariant == Invariant.IV201 || invariant == Invariant.IV210)) {
            parts.add(Messages.format(
                    "streams and consumers without a reachable replica in %s, for lack of credentials", accounts));
        }
        context.snapshot().gaps().stream()
                .filter(gap -> gap.isDeniedRaftGroups() && needsRaftGroups(invariant))
                .forEach(gap -> parts.add("Raft groups, because " + Messages.sanitizeSentence(gap.reason())));
        return parts;
    }

    private CheckResult ofRaftGroups() {
        return Evidence.ofRaftGroups(context.snapshot().gaps());
    }

    /** Returns whether the meta leader has listed the accounts that can have streams. The others reject the request. */
    CheckResult ofListings() {
        return new Evidence(context.snapshot()).ofListings(this::mayHaveStreams);
    }

    private boolean mayHaveStreams(String id) {
        ClusterSnapshot snapshot = context.snapshot();
        if (isInOperatorMode()) {
            return snapshot.accounts().isEmpty()
                    || snapshot.account(id).filter(AccountState::isActive).isPresent();
        }
        return context.topology().source().access().accounts().stream()
                .filter(account -> account.name().text().equals(id))
                .allMatch(account -> account.jetstream().enabled() && !account.system());
    }

    /** Only VARZ shows the operator mode, in which the observer reads the accounts. */
    private CheckResult ofAccounts() {
        Optional<Gap> gap = context.snapshot().gaps().stream()
                .filter(Gap::isAboutAllAccounts)
                .findFirst();
        if (gap.isPresent()) {
            return CheckResult.unknown(Messages.sanitizeSentence(gap.get().reason()));
        }
        return isInOperatorMode() ? ofSettings() : CheckResult.YES;
    }

    private boolean isInOperatorMode() {
        return context.topology().source().access().operator() != null;
    }

    private CheckResult ofSettings() {
        List<ServerName> servers = context.membership()
                .respondingNames(
                        server -> server.live().links() != null && server.live().settings() == null);
        return servers.isEmpty()
                ? CheckResult.YES
                : CheckResult.unknown(Messages.format("%s did not report [its|their] settings", servers));
    }

    private CheckResult ofStreams(Invariant invariant) {
        ClusterSnapshot snapshot = context.snapshot();
        if (invariant == Invariant.IV105 && snapshot.meta().live().leader() == null && !snapshot.hasNoMetaGroup()) {
            return CheckResult.unknown("only a meta leader knows which peers were removed");
        }
        long unchecked = snapshot.streams().stream()
                .filter(stream -> !canBeChecked(stream, invariant))
                .count();
        return unchecked == 0
                ? CheckResult.YES
                : CheckResult.unknown(Messages.format("%s [stream|streams] could not be checked", unchecked));
    }

    /** Only leaders report lags, origins and the positions of consumers. */
    private boolean canBeChecked(StreamState stream, Invariant invariant) {
        if (invariant == Invariant.IV201 || invariant.needsBaseline()) {
            return true;
        }
        if (!StreamChecks.canRunStreamChecks(context, stream) || AccountChecks.explains(context.snapshot(), stream)) {
            return false;
        }
        boolean hasLeader = stream.live().leader() != null;
        return switch (invariant) {
            case IV203, IV208, IV405, IV407 -> hasLeader;
            case IV210 -> hasLeader || stream.consumers().stream().noneMatch(ConsumerState::mayBeDurable);
            case IV211 ->
                hasLeader
                        || (stream.config().mirror().isEmpty()
                                && stream.config().sources().isEmpty());
            case IV406 ->
                stream.consumers().stream()
                        .filter(ConsumerState::mayBeDurable)
                        .allMatch(consumer -> hasLeader && consumer.live() != null);
            default -> true;
        };
    }
}
