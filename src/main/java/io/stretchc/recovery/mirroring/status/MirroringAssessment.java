package io.stretchc.recovery.mirroring.status;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StreamEnds;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.GuardStream;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.ApplicationStreams;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.StandbyGuards;
import io.stretchc.recovery.mirroring.state.Checkpoint;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.Promotions;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.mirroring.status.MirroringProblem.Kind;
import io.stretchc.recovery.mirroring.sync.ConsumerCopies;
import io.stretchc.recovery.mirroring.sync.DeletedOrigins;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines the {@link MirroringStatus} of two mirrored clusters. What cannot be compared is unknown, never current.
 * The health of each cluster by itself is left to the ordinary health checks.
 */
public final class MirroringAssessment {
    /** Older consumer positions mean that nothing saves them on a schedule. */
    private static final Duration MAX_CHECKPOINT_AGE = Duration.ofMinutes(5);

    private final MirroredTopology topology;
    private final MirroredState state;
    private final SiteRoles roles;
    private final SiteName standby;
    private final StreamHistory history;
    private final List<StreamSpec> declaredStreams;
    private final List<MirroringProblem> problems = new ArrayList<>();

    private MirroringAssessment(
            MirroredTopology topology, MirroredState state, SiteRoles roles, StreamHistory history) {
        this.topology = new ApplicationStreams(topology, state).addToTopology();
        this.state = state;
        this.roles = roles;
        this.standby = topology.otherSite(roles.primary());
        this.history = history;
        this.declaredStreams = this.topology.source().streams();
    }

    /**
     * Assesses an observation.
     *
     * @param ends what the leaders of the streams reported at the time of the state, by site
     */
    public static MirroringStatus assess(
            MirroredTopology topology,
            MirroredState state,
            Map<SiteName, Map<StreamId, StreamEnds>> ends,
            StreamHistory history)
            throws QueryFault {
        Optional<SiteRoles> roles = state.roles();
        return roles.isEmpty()
                ? withoutRoles(topology, state)
                : new MirroringAssessment(topology, state, roles.get(), history).assess(ends);
    }

    /** The roles are recorded in the accounts that have declared streams, so a topology without any has none. */
    private static MirroringStatus withoutRoles(MirroredTopology topology, MirroredState state) {
        List<MirrorStatus> mirrors = topology.source().streams().stream()
                .map(stream -> MirrorStatus.withoutLag(StreamId.of(stream), MirrorStatus.State.UNKNOWN))
                .toList();
        var problem = MirroringProblem.ofSites(
                Kind.NO_ROLES, "It is unknown which site is the primary: no reachable site has recorded the roles.");
        return new MirroringStatus(
                state.time(), topology.mirroring().primary(), null, mirrors, List.of(), List.of(problem));
    }

    private MirroringStatus assess(Map<SiteName, Map<StreamId, StreamEnds>> ends) throws QueryFault {
        checkSites();
        var comparison = new MirrorComparison(state, roles, standby, ends, history);
        List<MirrorComparison.Result> results = history.queryEach(checkDeletedOrigins(), comparison::compare);
        results.forEach(result -> problems.addAll(result.problems()));
        declaredStreams.stream().filter(StreamSpec::isMirrored).forEach(this::checkConsumers);
        List<MirroringStatus.SavedPositions> checkpoints = readCheckpoints();
        checkOtherStreams();
        List<MirroringProblem> unsupported = new UnsupportedStreams(
                        new StageContext(topology, SiteView.of(roles.primary(), roles), state))
                .findProblems();
        problems.addAll(unsupported);
        checkGuards();
        return new MirroringStatus(
                state.time(),
                topology.mirroring().primary(),
                roles,
                results.stream()
                        .map(result -> result.status().qualifiedBy(unsupported))
                        .sorted(Comparator.comparing(MirrorStatus::state)
                                .thenComparing(
                                        MirrorStatus::oldestMissing, Comparator.nullsLast(Comparator.naturalOrder()))
                                .thenComparing(MirrorStatus::stream))
                        .toList(),
                checkpoints,
                problems.stream()
                        .sorted(Comparator.comparing(MirroringProblem::kind).thenComparing(MirroringProblem::subject))
                        .toList());
    }

    /** Returns the streams that are left to compare. */
    private List<StreamSpec> checkDeletedOrigins() throws QueryFault {
        var orphans = new HashSet<StreamId>();
        for (DeletedOrigins.Orphan orphan :
                new DeletedOrigins(new StageContext(topology, SiteView.of(standby, roles), state), history).find()) {
            StreamId id = orphan.mirror().id();
            orphans.add(id);
            long messages = orphan.mirror().stored().messages();
            if (!orphan.isProven()) {
                problems.add(new MirroringProblem(
                        Kind.DIVERGED,
                        id,
                        messages,
                        Messages.format(
                                "The mirror in site `%s` may have the last copy of its messages: %s.",
                                standby, orphan.toObstacle().describe())));
            } else if (state.find(roles.primary(), id).isPresent()) {
                problems.add(
                        MirroringProblem.ofStream(
                                Kind.MIRROR_MISSING,
                                id,
                                "A failover would lose all messages: the stream was created again, and its mirror is that of the former one."));
            } else {
                problems.add(new MirroringProblem(
                        Kind.DELETIONS_NOT_MIRRORED,
                        id,
                        messages,
                        "The stream was deleted. A failover before the next checkpoint brings it back."));
            }
        }
        return declaredStreams.stream()
                .filter(stream -> !orphans.contains(StreamId.of(stream)))
                .toList();
    }

    private void checkSites() {
        if (state.site(roles.primary()).isEmpty()) {
            addOfSites(Kind.PRIMARY_UNREACHABLE, Messages.format("The primary `%s` is unreachable.", roles.primary()));
        }
        if (roles.isStandbyLost()) {
            addOfSites(
                    Kind.NO_STANDBY,
                    Messages.format(
                            "There is no standby: site `%s` was declared lost, and has not rejoined.", standby));
        } else if (state.site(standby).isEmpty()) {
            addOfSites(Kind.STANDBY_UNREACHABLE, Messages.format("The standby `%s` is unreachable.", standby));
        }
        for (SiteState site : state.sites().values()) {
            boolean isLost = roles.isStandbyLost() && site.site().equals(standby);
            if (!isLost && site.hasMetaLeader() && !site.roles().equals(Optional.of(roles))) {
                addOfSites(
                        Kind.ROLES_DIFFER,
                        Messages.format(
                                "Site `%s` has not recorded the current roles: a deployment, switchover or failback has not finished.",
                                site.site()));
            }
        }
        if (topology.mirroring().primary().equals(standby)) {
            addOfSites(
                    Kind.SWITCHOVER_PENDING,
                    Messages.format(
                            "A switchover is pending: site `%s` is the primary, but the topology names `%s`.",
                            roles.primary(), standby));
        }
    }

    private void addOfSites(Kind kind, String text) {
        problems.add(MirroringProblem.ofSites(kind, text));
    }

    private void checkGuards() {
        boolean isSettled = state.site(standby)
                .filter(site -> site.evidence().isYes() && site.roles().equals(Optional.of(roles)))
                .isPresent();
        if (!isSettled) {
            return;
        }
        var context = new StageContext(topology, SiteView.of(standby, roles), state);
        for (AccountName account : new StandbyGuards(context).findUnguarded()) {
            addOfSites(Kind.UNGUARDED, Messages.format("""
                    An application could open streams of account `%s` in the standby: `%s` is missing or outdated. The \
                    next plan updates it, if `max_streams` and `max_ha_assets` leave room.""", account, GuardStream.name(standby)));
        }
    }

    private void checkConsumers(StreamSpec declared) {
        var id = StreamId.of(declared);
        SiteStream origin = state.find(roles.primary(), id).orElse(null);
        SiteStream mirror = state.find(standby, id).filter(SiteStream::isMirror).orElse(null);
        if (origin == null || mirror == null || !mirror.hasLeader()) {
            return;
        }
        for (SiteConsumer original : origin.consumers()) {
            Kind kind =
                    declared.consumer(original.name()).isPresent() ? Kind.CONSUMER_DIFFERS : Kind.CONSUMER_NOT_SAVED;
            if (original.ackFloor().isEmpty()) {
                problems.add(MirroringProblem.ofStream(
                        Kind.CONSUMER_NOT_SAVED,
                        id,
                        Messages.format(
                                "The position of consumer `%s` cannot be saved while it has no leader.",
                                original.name())));
            } else {
                describeDifference(original, mirror)
                        .ifPresent(text -> problems.add(MirroringProblem.ofStream(kind, id, text)));
            }
            if (!original.canBeReset()) {
                problems.add(MirroringProblem.ofStream(
                        Kind.CONSUMER_POLICY_REPLACED, id, Messages.format("""
                        After a failover, consumer `%s` has `deliver_policy: by_start_sequence`, because
                        nats-server cannot reset it with its present one. Its application must then bind to it.""", original.name())));
            }
        }
    }

    private Optional<String> describeDifference(SiteConsumer original, SiteStream mirror) {
        SiteConsumer copy = mirror.consumer(original.name()).orElse(null);
        if (copy == null) {
            return Optional.of(Messages.format(
                    "A failover would lose the position of consumer `%s`: it has no copy in site `%s`.",
                    original.name(), standby));
        }
        if (original.startTime().isPresent() && copy.hasReplacedDeliverPolicy()) {
            return Optional.empty(); // It is reported as unsupported.
        }
        String wanted = ConsumerCopies.asResettable(original, mirror).configOfCopy(state.time());
        List<String> settings = StreamSettingChange.between(copy.config(), wanted).stream()
                .map(StreamSettingChange::setting)
                .toList();
        return settings.isEmpty()
                ? Optional.empty()
                : Optional.of(Messages.format(
                        "The copy of consumer `%s` in site `%s` differs in %s.", original.name(), standby, settings));
    }

    /** The checkpoint of an account, or why it could not be read. */
    private record Reading(String account, Optional<Checkpoint> checkpoint, Optional<String> failure) {}

    private List<MirroringStatus.SavedPositions> readCheckpoints() throws QueryFault {
        if (roles.isStandbyLost() || state.site(standby).isEmpty()) {
            return List.of();
        }
        List<StreamId> mirrored = declaredStreams.stream()
                .filter(StreamSpec::isMirrored)
                .map(StreamId::of)
                .toList();
        List<String> accounts =
                mirrored.stream().map(StreamId::account).distinct().sorted().toList();
        Set<String> needingCheckpoints = mirrored.stream()
                .filter(id -> hasPositions(id) || hasUncopiedDeletions(id))
                .map(StreamId::account)
                .collect(Collectors.toSet());
        var saved = new ArrayList<MirroringStatus.SavedPositions>();
        for (Reading reading : history.queryEach(accounts, this::readCheckpoint)) {
            if (reading.failure().isPresent()) {
                addOfSites(
                        Kind.NOT_COMPARED,
                        Messages.format(
                                "The age of the saved consumer positions of account `%s` is unknown: %s",
                                reading.account(), reading.failure().get()));
                continue;
            }
            Instant time = reading.checkpoint().map(Checkpoint::time).orElse(null);
            saved.add(new MirroringStatus.SavedPositions(reading.account(), time));
            if (needingCheckpoints.contains(reading.account())
                    && (time == null || time.plus(MAX_CHECKPOINT_AGE).isBefore(state.time()))) {
                addOfSites(
                        Kind.CHECKPOINT_STALE, Messages.format("""
                        The consumer positions and deletions of account `%s` were not saved in the last %s minutes. A failover
                        repeats what was acknowledged since, and brings back what was deleted.""", reading.account(), MAX_CHECKPOINT_AGE.toMinutes()));
            }
        }
        return saved;
    }

    private boolean hasUncopiedDeletions(StreamId id) {
        return problems.stream()
                .anyMatch(problem -> problem.kind() == Kind.DELETIONS_NOT_MIRRORED && id.equals(problem.stream()));
    }

    private boolean hasPositions(StreamId id) {
        return topology.sites().stream()
                .flatMap(site -> state.find(site, id).stream())
                .anyMatch(stream -> !stream.consumers().isEmpty());
    }

    /** A checkpoint of an earlier epoch was saved before this site was last the primary. */
    private Reading readCheckpoint(String account) {
        try {
            return new Reading(
                    account,
                    history.findCheckpoint(standby, account).filter(checkpoint -> checkpoint.epoch() == roles.epoch()),
                    Optional.empty());
        } catch (QueryFault e) {
            return new Reading(account, Optional.empty(), Optional.of(Messages.toOneLine(e.getMessage())));
        }
    }

    private void checkOtherStreams() throws QueryFault {
        Set<StreamId> ofApplications = new ApplicationStreams(topology, state).findIds();
        Set<StreamId> declared = declaredStreams.stream().map(StreamId::of).collect(Collectors.toSet());
        for (SiteState site : state.sites().values()) {
            site.streams().values().stream()
                    .filter(stream -> !declared.contains(stream.id()) && stream.holdsApplicationData(site.site()))
                    .filter(stream -> site.site().equals(roles.primary())
                            ? !ofApplications.contains(stream.id())
                            : !stream.isMirror())
                    .forEach(stream -> problems.add(MirroringProblem.ofStream(
                            Kind.UNDECLARED,
                            stream.id(),
                            Messages.format(
                                    "The stream in site `%s` has no mirror, because the topology does not declare it.",
                                    site.site()))));
        }
        checkUndeclaredInBoth(declared);
        for (SavedTail tail : SavedTail.findAll(state)) {
            problems.add(new MirroringProblem(
                    Kind.SAVED_TAIL,
                    tail.tail(),
                    tail.messages(),
                    Messages.format(
                            "This stream in site `%s` keeps %s [message|messages] of `%s` that a failover left behind. %s",
                            tail.site(), tail.messages(), tail.stream().name(), tail.describeReplay())));
        }
    }

    /** A promotion shows that the two streams were one. Others may be meant to exist in each site. */
    private void checkUndeclaredInBoth(Set<StreamId> declared) throws QueryFault {
        List<SiteStream> inBoth = state.site(roles.primary()).stream()
                .flatMap(site -> site.streams().values().stream())
                .filter(stream -> !declared.contains(stream.id()) && state.acceptsWritesInBoth(stream.id()))
                .toList();
        history.queryEach(inBoth, this::checkPromoted).forEach(problem -> problem.ifPresent(problems::add));
    }

    private Optional<MirroringProblem> checkPromoted(SiteStream stream) {
        StreamId id = stream.id();
        if (state.find(roles.primary(), new StreamId(id.account(), ControlBucket.streamName(roles.primary())))
                .isEmpty()) {
            return Optional.empty();
        }
        try {
            return new Promotions(state, roles.primary(), history).wasEverPromoted(stream)
                    ? Optional.of(
                            MirroringProblem.ofStream(
                                    Kind.WRITABLE_IN_BOTH,
                                    id,
                                    "The stream accepts writes in both sites, and no plan parks it: the topology does not declare it."))
                    : Optional.empty();
        } catch (QueryFault e) {
            return Optional.of(MirroringProblem.ofStream(
                    Kind.NOT_COMPARED,
                    id,
                    "The stream accepts writes in both sites, and it is unknown whether it was mirrored: "
                            + Messages.toOneLine(e.getMessage())));
        }
    }

    /**
     * Returns the view against which the ordinary checks judge a site. It leaves out the streams whose form or absence
     * this assessment reports.
     */
    public static SiteView viewOf(MirroredTopology topology, MirroredState state, SiteName site) {
        SiteRoles roles = state.roles().orElse(null);
        if (roles == null) {
            return SiteView.ofServers(site);
        }
        boolean isPrimary = site.equals(roles.primary());
        Stream<StreamSpec> inOtherForm = topology.source().streams().stream()
                .filter(declared -> state.find(site, StreamId.of(declared))
                        .map(stream -> isPrimary ? stream.isMirror() || stream.isParked() : !stream.isMirror())
                        .orElse(!isPrimary));
        boolean hasCurrentRoles = state.site(site).flatMap(SiteState::roles).equals(Optional.of(roles));
        List<StreamSpec> outdatedBuckets = hasCurrentRoles ? List.of() : topology.controlBuckets(site, roles);
        return SiteView.of(site, roles)
                .omitting(Stream.concat(inOtherForm, outdatedBuckets.stream())
                        .map(StreamSpec::qualifiedName)
                        .toList());
    }
}
