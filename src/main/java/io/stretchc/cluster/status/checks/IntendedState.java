package io.stretchc.cluster.status.checks;

import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.DisplayedNames;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.ServerPhrase;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.cluster.status.membership.OfflineClusters;
import io.stretchc.cluster.status.membership.RunningStandbys;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The deviations from the topology that a failover or a drain has made on purpose, and that last until the failback.
 *
 * @param lost the declared servers that were removed, for which a stand-in runs, or whose whole cluster was lost
 * @param standIns those of them for which a stand-in runs
 */
public record IntendedState(
        CheckContext context, List<ServerName> lost, List<ServerName> standIns, List<ServerName> drained) {
    public static IntendedState of(CheckContext context, List<ServerName> removed) {
        List<ServerName> standIns = RunningStandbys.findStandIns(context.declaredCluster(), context.snapshot()).stream()
                .map(ServerModel::name)
                .filter(name -> context.declaredCluster().server(name).isPresent())
                .toList();
        Stream<ServerName> stopped = context.membership().unreachable().stream().filter(removed::contains);
        List<ServerName> lost =
                Stream.concat(standIns.stream(), stopped).sorted().toList();
        return new IntendedState(context, lost, standIns, context.snapshot().drainedServers(context.declaredCluster()));
    }

    /** Returns this state if only the selected servers may remain lost or drained. */
    IntendedState limitedTo(Predicate<ServerName> servers) {
        return new IntendedState(
                context,
                lost.stream().filter(servers).toList(),
                standIns.stream().filter(servers).toList(),
                drained.stream().filter(servers).toList());
    }

    /** Returns whether the problem is an intended result of the failover or the drain. */
    public boolean explains(Problem problem) {
        if (lost.isEmpty() && drained.isEmpty()) {
            return false;
        }
        Optional<StreamState> stream = context.snapshot().stream(problem.account(), problem.stream());
        return switch (problem.kind()) {
            case SERVER_UNREACHABLE, SERVER_LEFT_OUT ->
                !problem.servers().isEmpty() && lost.containsAll(problem.servers());
            case NO_REACHABLE_REPLICA ->
                context.snapshot()
                        .connectedStream(problem.account(), problem.stream())
                        .filter(ConnectedStream::isParked)
                        .isPresent();
            case DRAINED -> drained.containsAll(problem.servers());
            case WRONG_PLACEMENT -> !problem.servers().isEmpty() && standIns.containsAll(problem.servers());
            case META_LEADER_MISPLACED, LEADER_MISPLACED, ON_FALLBACK, ON_TEMPORARY_TAGS -> true;
            case TAGS_DIFFER -> problem.servers().stream().allMatch(this::hasOnlyIntendedTags);
            case SETTINGS_DIFFER ->
                problem.servers().stream()
                        .allMatch(server -> hasOnlyIntendedTags(server)
                                && context.configurations().differsOnlyInTags(server));
            case STANDBY_RUNNING -> !lost.isEmpty() || areArbiters(problem.servers());
            case QUORUM_IN_ONE_SITE -> !lost.isEmpty();
            case ONE_SITE ->
                !phrase(lost).sites().isEmpty() || !phrase(drained).sites().isEmpty();
            case CONFIG_DIFFERS ->
                stream.filter(s -> PlacementChecks.differsOnlyInPlacement(context, s))
                        .isPresent();
            // A stream that a plan scaled down has all the peers that its configuration asks for.
            case REPLICAS_MISSING ->
                stream.filter(s -> s.members().size() >= s.config().replicas()).isPresent();
            default -> false;
        };
    }

    /** Returns whether a server has its declared tags, and besides them only those of a drain or a failover. */
    private boolean hasOnlyIntendedTags(ServerName name) {
        MembershipView membership = context.membership();
        return membership
                .server(name)
                .filter(server -> membership.missingTags(server).isEmpty())
                .map(membership::extraTags)
                .filter(extra -> !extra.isEmpty() && extra.stream().allMatch(tag -> isIntendedTag(tag, name)))
                .isPresent();
    }

    private boolean isIntendedTag(String tag, ServerName server) {
        if (tag.equals(Tag.NO_STREAMS)) {
            return drained.contains(server);
        }
        boolean isPlacementTag = context.topology().source().placements().stream()
                .anyMatch(placement -> Tag.normalizeAll(placement.tags()).contains(tag));
        return !lost.isEmpty()
                && isPlacementTag
                && Tag.canBeTemporary(tag, context.declaredCluster().uniqueTag().prefix());
    }

    private boolean areArbiters(List<ServerName> servers) {
        MembershipView membership = context.membership();
        List<ServerName> arbiters = membership.respondingNames(
                server -> membership.isDeclaredAs(server, model -> model.role() == Role.ARBITER));
        return !servers.isEmpty() && arbiters.containsAll(servers);
    }

    /**
     * Returns the violations that are intended. One that merely follows from other problems of its stream is intended
     * if those are.
     */
    public Set<Finding> findExplained(List<Finding> findings) {
        Map<Finding.Subject, List<Finding>> bySubject =
                findings.stream().collect(Collectors.groupingBy(Finding::about));
        return findings.stream()
                .filter(finding -> finding.verdict() == Verdict.BROKEN)
                .filter(finding -> {
                    List<Problem> causes = findCauses(finding, bySubject.getOrDefault(finding.about(), List.of()));
                    return !causes.isEmpty() && causes.stream().allMatch(this::explains);
                })
                .collect(Collectors.toSet());
    }

    /** Replicas outside the declared placement follow only from the placement that the stream is configured with. */
    private static List<Problem> findCauses(Finding finding, List<Finding> ofItsSubject) {
        Problem own = finding.problem();
        if (own != null) {
            return List.of(own);
        }
        return ofItsSubject.stream()
                .filter(other -> finding.invariant() != Invariant.IV207 || other.invariant() == Invariant.IV205)
                .flatMap(other -> Stream.ofNullable(other.problem()))
                .toList();
    }

    /** Describes the intended deviations, one sentence for each kind. */
    public List<String> describe(List<Problem> problems) {
        List<Problem> intended = problems.stream().filter(this::explains).toList();
        var sentences = new ArrayList<String>();
        if (!standIns.isEmpty()) {
            sentences.add(
                    "Stand-ins have taken the place of " + phrase(standIns).text() + " in the meta group.");
        }
        var offline = OfflineClusters.of(context.topology(), context.snapshot());
        if (offline.peers().stream().anyMatch(lost::contains)) {
            sentences.add("The servers of " + offline.describe() + " stay peers of the meta group until they return.");
        }
        List<ServerName> removed = lost.stream()
                .filter(server -> !standIns.contains(server) && !offline.peers().contains(server))
                .toList();
        if (!removed.isEmpty()) {
            sentences.add("The meta group no longer includes " + phrase(removed).text() + ".");
        }
        List<ServerName> retagged = Problem.affectedServers(intended, ProblemKind.TAGS_DIFFER);
        if (!retagged.isEmpty()) {
            sentences.add(Messages.format("%s [has|have] temporary tags.", retagged));
        }
        addStreams(sentences, intended, ProblemKind.NO_REACHABLE_REPLICA, "replaced, and parked");
        addStreams(sentences, intended, ProblemKind.ON_FALLBACK, "on a fallback placement");
        addStreams(sentences, intended, ProblemKind.ON_TEMPORARY_TAGS, "placed with temporary tags");
        addStreams(sentences, intended, ProblemKind.CONFIG_DIFFERS, "moved or scaled down");
        addStreams(sentences, intended, ProblemKind.REPLICAS_MISSING, "scaled down");
        addStreams(sentences, intended, ProblemKind.ONE_SITE, "in a single site");
        addStreams(sentences, intended, ProblemKind.QUORUM_IN_ONE_SITE, "dependent on one site for a quorum");
        if (Problem.containsKind(intended, ProblemKind.META_LEADER_MISPLACED)
                || Problem.containsKind(intended, ProblemKind.LEADER_MISPLACED)) {
            sentences.add("Leaders are outside their preferred site.");
        }
        return sentences;
    }

    private static void addStreams(List<String> sentences, List<Problem> problems, ProblemKind kind, String state) {
        List<String> streams = problems.stream()
                .filter(problem -> problem.kind() == kind)
                .map(problem -> StreamPath.of(problem.accountName(), problem.stream()))
                .distinct()
                .toList();
        if (!streams.isEmpty()) {
            sentences.add(Messages.format(
                    "%s [stream is|streams are] %s: %s.", streams.size(), state, DisplayedNames.list(streams)));
        }
    }

    private ServerPhrase phrase(List<ServerName> servers) {
        return ServerPhrase.of(context.topology(), servers);
    }
}
