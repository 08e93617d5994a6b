package io.stretchc.cluster.status.partition;

import io.stretchc.cluster.host.FailureDomains;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.cluster.status.membership.StandbyClassifier;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides whether a stopped server may start without an operator. It needs one of two kinds of evidence that it is
 * still a member, and no partition may contradict it:
 *
 * <ul>
 *   <li>A server of its own site lists it as a member, and has been running since before it stopped. The site then was
 *       never down as a whole, which is the precondition for declaring it lost.
 *   <li>A meta leader with a quorum lists it as a member, and no unreachable site can have failed over from it.
 * </ul>
 *
 * The servers of a lost site can give each other neither, even if they are a majority and someone starts them. A lost
 * cluster of a super-cluster keeps its peers, so there the meta leader must also reach another server of the cluster.
 */
public final class BootCheck {
    public enum Outcome {
        /** The server is still a member. */
        START,
        /** There is no evidence yet; a later check may find some. */
        WAIT,
        /** The server has been replaced or removed. Only {@code apply} or an operator may start it. */
        FENCED
    }

    /**
     * An outcome with its cause.
     *
     * @param reason one or more sentences
     */
    public record Decision(Outcome outcome, String reason) {}

    /**
     * The server that is to start.
     *
     * @param tags the tags in its configuration file, in lower case
     * @param lastActive when it last wrote its Raft state, and so was certainly running
     */
    public record Candidate(ServerName name, List<String> tags, Instant lastActive) {}

    private final Survey survey;
    private final Candidate candidate;
    private final StandbyClassifier standbys;

    /** The site that has the candidate's name; empty for an arbiter, and for a server that the topology lacks. */
    private final Optional<SiteName> site;

    private final boolean isStandby;

    private BootCheck(Survey survey, Candidate candidate) {
        this.survey = survey;
        this.candidate = candidate;
        this.standbys = new StandbyClassifier(survey.topology().backbone());
        this.site = siteOf(candidate.name());
        this.isStandby = standbys.isStandIn(candidate.name(), candidate.tags())
                || standbys.isArbiter(candidate.name(), candidate.tags());
    }

    public static Decision decide(Survey survey, Candidate candidate) {
        return new BootCheck(survey, candidate).decide();
    }

    private Decision decide() {
        return inAnyPartition(this::fenceIfNameInUse)
                .or(() -> inAnyPartition(this::fenceIfRemoved))
                .or(() -> inAnyPartition(this::fenceIfSiteReplaced))
                .or(() -> inAnyPartition(this::waitIfUnsettled))
                .or(this::waitIfSurveyIncomplete)
                .or(() -> inAnyPartition(BootCheck::waitIfReportMissing))
                .or(() -> inAnyPartition(this::startIfSiteKeptRunning))
                .or(() -> inAnyPartition(this::startIfLeaderConfirms))
                .orElseGet(() -> new Decision(Outcome.WAIT, Messages.format("""
                        Its site may have been declared lost. No reachable server of that site stayed up while it
                        was down, and no meta leader can rule out a failover.""")));
    }

    private Optional<Decision> inAnyPartition(Function<Partition, Optional<Decision>> rule) {
        return survey.partitions().stream().flatMap(p -> rule.apply(p).stream()).findFirst();
    }

    private Optional<Decision> fenceIfNameInUse(Partition partition) {
        return partition.snapshot().ownClusterServers().stream()
                .filter(s -> s.name().equals(candidate.name()))
                .findFirst()
                .map(s -> standbys.isStandIn(s)
                        ? "A stand-in is running under its name."
                        : "A server is already running under its name.")
                .map(reason -> new Decision(Outcome.FENCED, reason));
    }

    private Optional<Decision> fenceIfRemoved(Partition partition) {
        return partition
                .metaLeader()
                .filter(leader -> !partition.snapshot().meta().hasMember(candidate.name()))
                .map(leader -> new Decision(
                        Outcome.FENCED,
                        Messages.format(
                                "It was removed from the cluster: the meta leader `%s` does not list it as a peer.",
                                leader)));
    }

    /** Stand-ins start one by one, so the candidate's own may not be running yet. */
    private Optional<Decision> fenceIfSiteReplaced(Partition partition) {
        return partition.servers().stream()
                .filter(s -> !isStandby && standbys.isStandIn(s) && inSameSite(s.name()) && !outlastedCandidate(s))
                .findFirst()
                .map(s -> new Decision(
                        Outcome.FENCED,
                        Messages.format(
                                "Its site was declared lost while it was down: a stand-in is running for `%s`.",
                                s.name())));
    }

    private Optional<Decision> waitIfUnsettled(Partition partition) {
        if (partition.snapshot().meta().hasRecentHeartbeat(candidate.name())) {
            return waitBecause("The meta leader just received a heartbeat from a server with its name.");
        }
        return partition.isRescueActive()
                ? waitBecause("A failover is in progress: the quorum of the meta group is lowered.")
                : Optional.empty();
    }

    private Optional<Decision> waitIfSurveyIncomplete() {
        if (!isStandby && site.isEmpty()) {
            return waitBecause("The topology on this host does not declare it. Install the current topology.");
        }
        return survey.unqueried().stream()
                .findFirst()
                .flatMap(s -> waitBecause(
                        Messages.format("`%s` is running, but could not be queried. %s", s.name(), s.reason())));
    }

    /** The server that has not reported may be a meta leader that has removed the candidate, or may be in a rescue. */
    private static Optional<Decision> waitIfReportMissing(Partition partition) {
        return new Evidence(partition.snapshot())
                .ofMetaGroup()
                .unknownReason()
                .flatMap(reason -> waitBecause("A failover cannot be ruled out: " + reason + "."));
    }

    private Optional<Decision> startIfSiteKeptRunning(Partition partition) {
        if (!partition.snapshot().meta().hasMember(candidate.name())) {
            return Optional.empty();
        }
        return partition.servers().stream()
                .filter(s -> s.jetstream() == ServerState.JetStream.ENABLED)
                .filter(s -> isNeighbour(s) && outlastedCandidate(s))
                .findFirst()
                .map(s -> new Decision(
                        Outcome.START,
                        Messages.format("It is still a peer, and `%s` kept running while it was down.", s.name())));
    }

    /** A standby server runs among the survivors: in any site but the one whose name it has. */
    private boolean isNeighbour(ServerState server) {
        boolean regular = siteOf(server.name()).isPresent() && !standbys.isStandIn(server);
        return regular
                && (isStandby ? !inSameSite(server.name()) : inSameSite(server.name()) && !canBeLostWithout(server));
    }

    private boolean canBeLostWithout(ServerState other) {
        return standbys.findRegular(candidate.name())
                .flatMap(self -> standbys.findRegular(other.name())
                        .filter(model -> FailureDomains.canBeLostWithout(standbys.cluster(), self, model)))
                .isPresent();
    }

    private boolean mayBeInLostCluster(Partition partition) {
        if (isStandby || !standbys.cluster().isSuperCluster()) {
            return false;
        }
        Optional<String> cluster = standbys.findRegular(candidate.name()).map(ServerModel::cluster);
        return partition.servers().stream()
                .filter(server -> !standbys.isStandIn(server) && !standbys.isArbiter(server))
                .noneMatch(server -> cluster.equals(Optional.of(server.cluster())));
    }

    private Optional<Decision> startIfLeaderConfirms(Partition partition) {
        return partition
                .metaLeader()
                .filter(leader -> !isFailoverVisible(partition) && !otherSiteMayHaveFailedOver(partition))
                .filter(leader -> !mayBeInLostCluster(partition))
                .map(leader -> new Decision(
                        Outcome.START,
                        Messages.format("The meta leader `%s` has a quorum and lists it as a peer.", leader)));
    }

    /** An arbiter that started meanwhile, or a removed peer of the same site, is the beginning of a failover. */
    private boolean isFailoverVisible(Partition partition) {
        if (isStandby) {
            return false;
        }
        ClusterSnapshot snapshot = partition.snapshot();
        Stream<ServerModel> voters =
                ReplacementResolver.of(survey.topology(), snapshot).topology().backbone().voters().stream();
        return partition.servers().stream().anyMatch(s -> standbys.isArbiter(s) && !outlastedCandidate(s))
                || voters.anyMatch(s -> inSameSite(s.name()) && !snapshot.meta().hasMember(s.name()));
    }

    /** A quorum within the candidate's own site says nothing about what the members beyond a partition have done. */
    private boolean otherSiteMayHaveFailedOver(Partition partition) {
        MetaGroup meta = partition.snapshot().meta();
        boolean isOtherSiteReachable = partition.servers().stream()
                .map(ServerState::name)
                .anyMatch(name -> meta.hasMember(name) && siteOf(name).isPresent() && !inSameSite(name));
        List<ServerName> sameSite = standbys.cluster()
                .all()
                .map(ServerModel::name)
                .filter(this::inSameSite)
                .toList();
        return !isOtherSiteReachable && !meta.members().stream().allMatch(m -> m.isAnyOf(sameSite));
    }

    private boolean outlastedCandidate(ServerState server) {
        String started = server.live().started();
        return started != null && OffsetDateTime.parse(started).toInstant().isBefore(candidate.lastActive());
    }

    private boolean inSameSite(ServerName name) {
        return site.isPresent() && site.equals(siteOf(name));
    }

    private Optional<SiteName> siteOf(ServerName name) {
        return standbys.findRegular(name).map(ServerModel::declaredSite);
    }

    private static Optional<Decision> waitBecause(String reason) {
        return Optional.of(new Decision(Outcome.WAIT, reason));
    }
}
