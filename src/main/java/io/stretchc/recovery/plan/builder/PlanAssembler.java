package io.stretchc.recovery.plan.builder;

import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;
import static io.stretchc.recovery.steps.Trait.DISTURBS_LEADERS;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.StreamState.Replica;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.MoveCapacity;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.SiteSpread;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.flow.MessageForecast;
import io.stretchc.recovery.plan.flow.SkippedSources;
import io.stretchc.recovery.plan.flow.StreamContents;
import io.stretchc.recovery.plan.limits.StepLimits;
import io.stretchc.recovery.plan.risk.MemoryLosses;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.RecordedValues;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.recovery.steps.UnsafeMove;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the steps of a scenario planner into a plan. It adds what follows from the steps, whatever the scenario: steps
 * that complete new streams and keep mirrors and sourcing streams copying, warnings, further entries of the loss report, and the point of no
 * return. It refuses steps that a damaged replica makes unsafe, or that a limit would reject.
 */
final class PlanAssembler {
    private static final long BYTES_PER_GIGABYTE = 1_000_000_000;

    private final PlanningContext context;
    private final Scenario scenario;
    private final PlanFindings findings;
    private final PlanBuilder builder;
    private final StepSequence sequence;
    private final StreamSteps streamSteps;
    private final ProjectedState projected;
    private final CopyingStreams copyingStreams;
    private final EarlierSnapshotLosses earlierLosses;

    PlanAssembler(PlanningContext context, Scenario scenario, PlanBuilder builder, PlanFindings findings) {
        this.context = context;
        this.scenario = scenario;
        this.findings = findings;
        this.builder = builder;
        sequence = builder.sequence();
        streamSteps = builder.streams();
        projected = builder.projected();
        copyingStreams = new CopyingStreams(context.snapshot());
        earlierLosses = new EarlierSnapshotLosses(context, scenario);
    }

    PlanResult assemble(Strategy strategy) {
        var accounts = new PlanAccounts(context, findings);
        accounts.leaveStreamsOfInactiveAccounts(scenario);
        insertStepsForNewStreams();
        insertResumeCopyingSteps();
        insertLeaderMovesForCopyingStreams();
        new OriginsFirst(context, builder).reorderLeaderMoves();
        new UnsavedStreams(context, scenario, builder).insertStoreBackup();
        Map<StepId, MemoryLosses> inMemory = MemoryLosses.ofSteps(sequence.steps(), context.snapshot());
        List<Step> steps = withholdUnsafeCommands(completeIrreversibleSteps(inMemory.keySet()));
        var damagedStreams = new DamagedStreams(context, scenario, steps);
        var offlineStreams = new OfflineStreams(context, scenario, steps);
        var haltedStreams = new HaltedStreams(context, steps);
        haltedStreams.leaveToOwners(findings);
        List<Refusal> refusals = Lists.concat(
                Lists.concat(offlineStreams.findRefusals(), haltedStreams.findRefusals()),
                Lists.concat(damagedStreams.findRefusals(), StepLimits.findRefusals(context, scenario, steps)));
        if (!refusals.isEmpty()) {
            return new PlanResult.Refused(refusals);
        }
        var consumerLosses = new ConsumerLosses(context, scenario, steps);
        StepId pointOfNoReturn = steps.stream()
                .filter(step -> step.risk() == Risk.IRREVERSIBLE)
                .map(Step::id)
                .findFirst()
                .orElse(null);
        List<PlanWarning> warnings = Lists.concat(
                Lists.concat(offlineStreams.findWarnings(), damagedStreams.findWarnings()), collectWarnings());
        offlineStreams
                .findLosses(findings.losses().stream().map(LossEntry::id).collect(Collectors.toSet()))
                .forEach(findings::addLoss);
        haltedStreams.findLosses().forEach(findings::addLoss);
        List<LossEntry> losses = buildLossReport(damagedStreams, inMemory.values());
        var interestStreams = new InterestStreams(context, scenario, projected);
        List<ConsumerLoss> consumers = Stream.of(
                        findings.consumerLosses().stream(),
                        consumerLosses.find().stream(),
                        interestStreams.findConsumersAtRisk().stream(),
                        inMemory.values().stream()
                                .flatMap(lost -> lost.consumers().stream())
                                .distinct())
                .flatMap(entries -> entries)
                .toList();
        var plan = new Plan(
                scenario,
                context.cluster().name(),
                context.version(),
                context.input().source(),
                context.input().fingerprint(),
                strategy,
                losses,
                Lists.concat(consumers, earlierLosses.findConsumers(consumers)),
                pointOfNoReturn,
                warnings.stream().map(PlanWarning::text).toList(),
                steps,
                accounts.collect(steps, losses));
        var forecast = new MessageForecast(context.input(), StreamContents.Provider.SNAPSHOT);
        return new PlanResult.Planned(
                forecast.addTo(addConfirmations(interestStreams.coverNewStreams(plan))), warnings);
    }

    /** In an outage, the printed command must not be refused for lack of an option. */
    private Plan addConfirmations(Plan plan) {
        Lifecycle lifecycle = context.topology().lifecycle();
        if (!plan.isFailover() || lifecycle.kind() != Lifecycle.Kind.COMMAND) {
            return plan;
        }
        List<Action> actions = plan.steps().stream().map(Step::action).toList();
        Plan confirmed = plan;
        if (lifecycle.setAside().isEmpty() && actions.stream().anyMatch(Action::needsEmptyStore)) {
            confirmed = confirmed.withAllowance(ApprovalLimits.Allowance.CONFIRMED_EMPTY_STORES);
        }
        if (lifecycle.copy().isEmpty()
                && actions.stream().anyMatch(action -> !action.serversToCopy().isEmpty())) {
            confirmed = confirmed.withAllowance(ApprovalLimits.Allowance.CONFIRMED_STORE_BACKUPS);
        }
        return confirmed;
    }

    /** Marks the steps that are irreversible only because of the data that they meet, and records the targets of all. */
    private List<Step> completeIrreversibleSteps(Set<StepId> discardingMemory) {
        Set<StepId> skippingSources = SkippedSources.ofSteps(sequence.steps(), context.snapshot(), context.version())
                .keySet();
        var steps = new ArrayList<Step>();
        for (Step step : sequence.steps()) {
            if (discardingMemory.contains(step.id())) {
                steps.add(step.asIrreversible("It discards the data at risk that is only in memory there."));
            } else if (skippingSources.contains(step.id())) {
                steps.add(step.asIrreversible("The stream can skip messages from its sources meanwhile."));
            } else {
                steps.add(RecordedValues.recordTarget(step, context.snapshot()));
            }
        }
        return List.copyOf(steps);
    }

    private List<Step> withholdUnsafeCommands(List<Step> steps) {
        return steps.stream()
                .map(UnsafeMove.withholdingCommands(steps, context.version()))
                .toList();
    }

    /**
     * Completes each declared stream that the plan creates empty. Its consumers come at once, because an interest stream
     * discards messages until it has them.
     */
    private void insertStepsForNewStreams() {
        sequence.insertAfterEach(step -> {
            StreamId stream = step.action().stream();
            if (stream != null
                    && step.action().is(Trait.CREATES_STREAM)
                    && step.action().backup() == null) {
                context.declaredStreams()
                        .find(stream.account(), stream.name())
                        .ifPresent(spec -> completeNewStream(spec, step.action()));
            }
        });
    }

    private void completeNewStream(StreamSpec stream, Action creation) {
        for (ConsumerSpec consumer : stream.presentConsumers()) {
            builder.consumers()
                    .create(StreamId.of(stream), consumer)
                    .addWithReason("The topology declares this consumer.");
        }
        if (creation.suspendsRetention()) {
            streamSteps.addInterestRetention(StreamId.of(stream));
        }
        if (stream.config().settings().isSet(StreamRequest.SEALED)) {
            streamSteps.addSealing(stream);
        }
    }

    // Steps for mirrors and sourcing streams

    /**
     * After the last wait for each moved origin, makes the streams that copy from it step down. Those with one replica
     * are left out, because they have no other leader.
     */
    private void insertResumeCopyingSteps() {
        var lastWaitByOrigin = new HashMap<StreamId, Step>();
        for (Step step : sequence.steps()) {
            StreamId stream = step.action().stream();
            if (stream != null
                    && step.action().is(WAITS)
                    && projected.isMovedOrScaled(stream)
                    && context.hasCredentialsFor(stream)) {
                lastWaitByOrigin.put(stream, step);
            }
        }
        sequence.insertAfterEach(step -> {
            StreamId origin = step.action().stream();
            if (origin == null || !step.equals(lastWaitByOrigin.get(origin))) {
                return;
            }
            List<String> replicated = copyingStreams.copyingFrom(origin).stream()
                    .filter(stream -> stream.config().replicas() > 1)
                    .map(StreamState::name)
                    .toList();
            if (!replicated.isEmpty()) {
                streamSteps
                        .resumeCopying(origin, replicated)
                        .ensures(step.after())
                        .addWithReason(
                                "These streams mirror or source the moved stream. A new leader reconnects immediately;"
                                        + " the current one can take up to 19 s.");
            }
        });
    }

    /**
     * Moves the leaders that step down to resume copying back to their preferred site, after the last step that could
     * displace them again. Streams whose peers or leader the plan changes anyway are left to those steps.
     */
    private void insertLeaderMovesForCopyingStreams() {
        var changedStreams = new HashSet<StreamId>();
        var removedServers = new HashSet<ServerName>();
        for (Step step : sequence.steps()) {
            Action action = step.action();
            if (action.stream() != null
                    && (action.is(MOVES_LEADER) || action.is(CHANGES_REPLICAS) || action.removedStreamPeer() != null)) {
                changedStreams.add(action.stream());
            }
            Peer removed = action.removedMetaPeer();
            if (removed != null && removed.name() != null) {
                removedServers.add(removed.name());
            }
        }
        List<StreamState> steppedDown = sequence.steps().stream()
                .flatMap(step -> step.action().sourcingStreams().stream())
                .distinct()
                .filter(stream -> !changedStreams.contains(stream))
                .flatMap(stream -> stream.in(context.snapshot()).stream())
                .toList();
        PlacementSearch placements = PlacementSearch.amongSurvivors(context);
        Step lastDisturbance = findLastLeaderDisturbance();
        sequence.insertAfterEach(step -> {
            if (step.equals(lastDisturbance)) {
                steppedDown.forEach(stream -> addLeaderMove(stream, placements, removedServers));
            }
        });
    }

    /** Returns the last step that can displace leaders, or the last wait for a stream after it. */
    private @Nullable Step findLastLeaderDisturbance() {
        Step last = null;
        for (Step step : sequence.steps()) {
            Action action = step.action();
            boolean waitsAfterDisturbance = last != null && action.is(WAITS) && action.stream() != null;
            if (action.is(DISTURBS_LEADERS) || waitsAfterDisturbance) {
                last = step;
            }
        }
        return last;
    }

    private void addLeaderMove(StreamState stream, PlacementSearch placements, Set<ServerName> removedServers) {
        List<ServerName> holders =
                stream.live().replicas().stream().map(Replica::server).toList();
        List<ServerName> preferred = Lists.without(placements.inPreferredSite(stream, holders), removedServers);
        boolean getsStandIn = sequence.steps().stream()
                .map(Step::action)
                .filter(action -> action.role() == Role.STAND_IN)
                .flatMap(action -> Stream.ofNullable(action.startedServer()))
                .anyMatch(stream::hasMember);
        if (!preferred.isEmpty() && (preferred.size() < holders.size() || getsStandIn)) {
            streamSteps
                    .moveLeader(StreamId.of(stream), preferred)
                    .addWithReason("The topology sets this site as the preferred one for the stream's leader.");
        }
    }

    // The loss report

    private List<LossEntry> buildLossReport(DamagedStreams damagedStreams, Collection<MemoryLosses> inMemory) {
        var losses = new ArrayList<>(findings.losses());
        losses.addAll(findUnreportedLosses());
        Set<StreamId> reported = losses.stream().map(LossEntry::id).collect(Collectors.toSet());
        earlierLosses.findStreams().stream()
                .filter(loss -> !reported.contains(loss.id()))
                .forEach(losses::add);
        boolean isTemporaryFailover = scenario.lost() != null && !scenario.assumesPermanentLoss();
        if (!isTemporaryFailover) {
            losses.replaceAll(loss -> copyingStreams.mentionSurvivingCopies(loss, context.version()));
        }
        losses.addAll(damagedStreams.findLosses());
        losses.addAll(new UnsavedStreams(context, scenario, builder).findLosses());
        inMemory.stream().flatMap(lost -> lost.streams().stream()).distinct().forEach(losses::add);
        losses.sort(LossEntry.LARGEST_FIRST);
        return List.copyOf(losses);
    }

    /** Finds streams that the planner did not report, but that have an orphaned replica or end up less redundant. */
    private List<LossEntry> findUnreportedLosses() {
        Set<StreamId> reported = findings.losses().stream()
                .filter(loss -> loss.deleted() == null)
                .map(LossEntry::id)
                .collect(Collectors.toSet());
        var finalPlacements = new PlacementSearch(context, projected.hostTags());
        var losses = new ArrayList<LossEntry>();
        for (StreamAssessment stream : context.streams()) {
            if (reported.contains(stream.id())) {
                continue;
            }
            Optional<Replica> orphaned = stream.orphanedReplica();
            if (orphaned.isPresent()) {
                losses.add(LossReport.forOrphanedReplica(stream, orphaned.get()));
            } else if (scenario.lost() == null && projected.hasPeerChanges(stream) && !projected.keepsSites(stream)) {
                findReducedRedundancy(stream, finalPlacements).ifPresent(losses::add);
            }
        }
        return losses;
    }

    /** Returns an entry if a stream ends up with fewer replicas, or may end up in fewer sites. */
    private Optional<LossEntry> findReducedRedundancy(StreamAssessment stream, PlacementSearch finalPlacements) {
        var spread = new SiteSpread(context);
        List<String> tags = projected.effectiveTags(stream);
        int replicas = projected.replicas(stream);
        List<ServerName> peers =
                stream.peers().stream().filter(spread::hasKnownSite).toList();
        // After scaling, no particular peer is certain to stay.
        List<ServerName> staying = projected.isScaled(stream)
                ? List.of()
                : Lists.without(
                        Lists.without(peers, finalPlacements.forStream(stream).peersOutside(peers, tags)),
                        projected.removedPeers(stream));
        int sitesBefore = spread.countSites(peers);
        int sitesAfter = spread.countSitesInWorstCase(
                staying, finalPlacements.forStream(stream).candidates(tags, staying), replicas - staying.size());
        if (sitesAfter < sitesBefore) {
            return Optional.of(LossReport.forFewerSites(stream, replicas, sitesBefore, sitesAfter));
        }
        return replicas < stream.replicas()
                ? Optional.of(LossReport.forFewerReplicas(stream, replicas))
                : Optional.empty();
    }

    // Warnings

    private List<PlanWarning> collectWarnings() {
        var warnings = new ArrayList<>(UnknownVersions.warnings(context, sequence.steps()));
        warnings.addAll(findings.warnings());
        if (!scenario.recovers()) { // A recovery is refused if a move lacks storage.
            warnings.addAll(describeMovesWithoutStorage());
        }

        describeDerivedStandbys().ifPresent(warnings::add);
        describeTransferVolume().ifPresent(warnings::add);
        warnings.addAll(describeGatewayTransfers());
        new InterestStreams(context, scenario, projected)
                .describeMovesBetweenClusters()
                .ifPresent(warnings::add);

        return List.copyOf(warnings);
    }

    /** This is only a warning, because other streams may leave those servers first. */
    private List<PlanWarning> describeMovesWithoutStorage() {
        var capacity = new MoveCapacity(context, PlacementSearch.amongSurvivors(context));
        return projected.placementChanges().stream()
                .flatMap(move -> capacity.reserve(move.stream(), move.tags()).stream())
                .<PlanWarning>map(shortage -> new PlacementWarning.StorageMayBeInsufficient(shortage.problem()))
                .toList();
    }

    /** Says where the standbys will run that the plan starts although the topology does not declare them. */
    private Optional<PlanWarning> describeDerivedStandbys() {
        List<ServerModel> standbys = context.cluster().standbys().stream()
                .filter(standby -> standby.isDerived() && isStarted(standby))
                .toList();
        if (standbys.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ServerWarning.DerivedStandbys(standbys));
    }

    private boolean isStarted(ServerModel standby) {
        return sequence.steps().stream()
                .map(Step::action)
                .anyMatch(action ->
                        action.role() == standby.role() && standby.name().equals(action.startedServer()));
    }

    /** Returns one warning for each pair of clusters between which streams move. */
    private List<PlanWarning> describeGatewayTransfers() {
        record Link(String from, String to) {}
        var streamsByLink = new LinkedHashMap<Link, List<StreamAssessment>>();
        context.streams(projected::hasChangedCluster)
                .forEach(stream -> streamsByLink
                        .computeIfAbsent(
                                new Link(String.valueOf(stream.cluster()), String.valueOf(stream.targetCluster())),
                                link -> new ArrayList<>())
                        .add(stream));
        var warnings = new ArrayList<PlanWarning>();
        streamsByLink.forEach((link, streams) -> warnings.add(new PlacementWarning.GatewayTransfer(
                streams.stream().map(StreamAssessment::id).toList(),
                link.from(),
                link.to(),
                streams.stream()
                        .mapToLong(stream -> Math.min(stream.replicas(), projected.replicas(stream)) * stream.bytes())
                        .sum())));
        return warnings;
    }

    private Optional<PlanWarning> describeTransferVolume() {
        long bytes = projected.placementChanges().stream()
                .mapToLong(move -> move.stream().replicas() * move.stream().bytes())
                .sum();
        bytes += context.streams().stream()
                .mapToLong(stream -> projected.movedReplicas(stream.id()) * stream.bytes())
                .sum();
        long gigabytes = bytes / BYTES_PER_GIGABYTE;
        if (gigabytes <= 0) {
            return Optional.empty();
        }
        return Optional.of(new PlacementWarning.LargeTransfer(gigabytes));
    }
}
