package io.stretchc.recovery.plan.failback;

import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.PlacementWarnings;
import io.stretchc.recovery.plan.builder.StreamMoves.Goal;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.context.TagLists;
import io.stretchc.recovery.plan.warning.HomeObstacleWarning;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Plans how streams move back to their declared placement, their <i>home</i>, and how temporary tags are removed. A
 * stream that cannot have all its replicas at home yet stays where it is, and its servers keep their temporary tags.
 *
 * <ol>
 *   <li>Check that the survivors are reachable.
 *   <li>Remove the temporary tags. That moves no stream, and comes first so that no later move can choose a server
 *       that matches only by such a tag.
 *   <li>Move each stream home, or off the servers that no longer match its tags.
 *   <li>Unless the plan only undoes a fallback: wait for lagging replicas, and resume stalled mirrors and sources.
 *   <li>Move leaders to their preferred sites, and verify the cluster.
 * </ol>
 */
public final class HomePlanner extends AbstractScenarioPlanner {
    /** A copying stream normally contacts its origin again within 19 s (2.10.27 to 2.15.3). */
    private static final Duration STALLED_COPY_THRESHOLD = Duration.ofMinutes(1);

    private static final int MAX_REFUSALS = 5;

    private enum Scope {
        /** All streams and leaders that are not at home. */
        EVERYTHING,
        /** Only what a fallback may have changed. */
        UNDO_FALLBACK
    }

    private final Scope scope;
    private final List<StreamAssessment> selectedStreams;
    private final SortedMap<ServerName, List<String>> temporaryTags;
    private final Map<StreamAssessment, Goal> goals = new LinkedHashMap<>();
    private final SortedSet<ServerName> serversKeepingTags = new TreeSet<>();

    /** One for each stream that cannot move home yet. */
    private final List<HomeObstacleWarning> obstacles = new ArrayList<>();

    private HomePlanner(
            PlanningContext context, Scenario scenario, Scope scope, List<StreamAssessment> selectedStreams) {
        super(context, scenario, hostTagsWithoutTemporaryTags(context));
        this.scope = scope;
        this.selectedStreams = selectedStreams;
        temporaryTags = findTemporaryTags(context);
    }

    public static HomePlanner forAllStreams(PlanningContext context, Scenario.Home scenario) {
        return new HomePlanner(context, scenario, Scope.EVERYTHING, context.streams());
    }

    public static HomePlanner undoingFallback(PlanningContext context, Scenario.Fallback scenario) {
        return new HomePlanner(context, scenario, Scope.UNDO_FALLBACK, context.streams(scenario.streams()));
    }

    /** A tag is temporary if a server runs with it, the topology does not give it that tag, and a placement uses it. */
    private static SortedMap<ServerName, List<String>> findTemporaryTags(PlanningContext context) {
        List<String> placementTags = context.topology().placements().stream()
                .flatMap(placement -> Tag.normalizeAll(placement.tags()).stream())
                .toList();
        var temporaryTags = new TreeMap<ServerName, List<String>>();
        for (ServerName server : context.survivors()) {
            List<String> running = context.tagsOf(server);
            List<String> declared = context.model(server).map(ServerModel::tags).orElse(running);
            List<String> temporary = TagLists.missing(declared, running).stream()
                    .filter(placementTags::contains)
                    .toList();
            if (!temporary.isEmpty()) {
                temporaryTags.put(server, temporary);
            }
        }
        return temporaryTags;
    }

    private static SortedMap<ServerName, List<String>> hostTagsWithoutTemporaryTags(PlanningContext context) {
        SortedMap<ServerName, List<String>> hosts = context.hostTags();
        for (ServerName server : findTemporaryTags(context).keySet()) {
            hosts.put(server, context.model(server).orElseThrow().tags());
        }
        return hosts;
    }

    @Override
    protected void decide() {
        selectedStreams.forEach(this::decideGoal);
        resolveConflictsWithKeptTags();
        if (scope == Scope.UNDO_FALLBACK
                && goals.isEmpty()
                && serversLosingTags().isEmpty()) {
            obstacles.stream()
                    .limit(MAX_REFUSALS)
                    .forEach(obstacle -> findings.addRefusal(new Refusal(
                            Reason.NOT_READY_TO_REJOIN,
                            obstacle.text(),
                            "Start the servers of its placement, then run this command again.")));
        }
    }

    private void decideGoal(StreamAssessment stream) {
        boolean changesPlacement = needsOtherPlacement(stream);
        List<ServerName> peersToLeave = changesPlacement
                ? List.of()
                : placements.forStream(stream).peersOutside(placements.filterHosts(stream.peers()), stream.tags());
        if (!changesPlacement && peersToLeave.isEmpty()) {
            return;
        }
        List<String> tags = changesPlacement ? placements.homeTags(stream) : stream.tags();
        List<ServerName> candidates = placements.forStream(stream).candidates(tags);
        boolean lacksServers = changesPlacement
                ? candidates.size() < stream.replicas()
                : placements
                                .forStream(stream)
                                .spareCandidates(tags, stream.peers())
                                .size()
                        < peersToLeave.size();
        if (!stream.hasQuorum()) {
            obstacles.add(new HomeObstacleWarning.NoQuorum(stream.id()));
        } else if (lacksServers) {
            obstacles.add(
                    new HomeObstacleWarning.TooFewServers(stream.id(), tags, candidates.size(), stream.replicas()));
        } else if (placements.forStream(stream).matchesUnavailableServer(tags)) {
            obstacles.add(new HomeObstacleWarning.UnreachableCandidate(stream.id(), tags));
        } else if (!changesPlacement && stream.isDegraded()) {
            obstacles.add(new HomeObstacleWarning.UnreachableReplicas(stream.id()));
        } else {
            String cause = changesPlacement
                    ? "The stream returns to its preferred placement"
                    : "The stream's placement no longer matches " + Messages.quoteAll(peersToLeave);
            String reason = Messages.format("%s. The move transfers %s bytes per replica.", cause, stream.bytes());
            goals.put(stream, new Goal(tags, stream.replicas(), peersToLeave, reason));
        }
    }

    /** Undoing a fallback leaves a stream alone whose declared placement has no fallback with its current tags. */
    private boolean needsOtherPlacement(StreamAssessment stream) {
        if (Tag.areEquivalent(stream.tags(), placements.homeTags(stream))) {
            return false;
        }
        Optional<Placement> declared = context.declarationOf(stream).flatMap(placements::findPlacement);
        return scope == Scope.EVERYTHING
                || declared.isEmpty()
                || placements.fallbacksOf(declared.get()).stream()
                        .anyMatch(fallback -> Tag.areEquivalent(fallback.tags(), stream.tags()));
    }

    /**
     * A server keeps its temporary tags while a stream that stays depends on them. That can block the move of another
     * stream, which then stays too and may pin further servers, so this repeats until nothing changes.
     */
    private void resolveConflictsWithKeptTags() {
        context.streams(stream -> !goals.containsKey(stream)).forEach(this::keepTagsFor);
        Optional<StreamAssessment> blocked = findBlockedStream();
        while (blocked.isPresent()) {
            StreamAssessment stream = blocked.get();
            goals.remove(stream);
            obstacles.add(
                    new HomeObstacleWarning.CandidateWithTemporaryTags(stream.id(), List.copyOf(serversKeepingTags)));
            keepTagsFor(stream);
            blocked = findBlockedStream();
        }
    }

    private void keepTagsFor(StreamAssessment stayingStream) {
        for (ServerName peer : stayingStream.peers()) {
            if (temporaryTags.containsKey(peer) && matchesOnlyByTemporaryTags(peer, stayingStream.tags())) {
                serversKeepingTags.add(peer);
            }
        }
    }

    private Optional<StreamAssessment> findBlockedStream() {
        return goals.entrySet().stream()
                .filter(entry -> serversKeepingTags.stream()
                        .anyMatch(server -> canEndUpOn(server, entry.getKey(), entry.getValue())))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns whether a stream would stay on a server that keeps its temporary tags, or could be given that server. */
    private boolean canEndUpOn(ServerName server, StreamAssessment stream, Goal goal) {
        if (!matchesOnlyByTemporaryTags(server, goal.tags())) {
            return false;
        }
        return goal.peersToLeave().isEmpty()
                ? stream.peers().contains(server)
                : !goal.peersToLeave().equals(List.of(server));
    }

    private boolean matchesOnlyByTemporaryTags(ServerName server, List<String> tags) {
        return Tag.matches(context.tagsOf(server), tags) && !Tag.matches(placements.tagsOf(server), tags);
    }

    private List<ServerName> serversLosingTags() {
        return Lists.without(temporaryTags.keySet(), serversKeepingTags);
    }

    @Override
    protected PlanResult buildSteps() {
        steps.cluster().addPreflightCheck(context.survivors());
        serversLosingTags().forEach(this::removeTemporaryTags);
        goals.forEach(moves::moveToGoal);
        Optional<PlanWarning> unknownHomes = Optional.empty();
        if (scope == Scope.EVERYTHING) {
            awaitStreams(
                    selectedStreams.stream().filter(this::mustCatchUpBeforeLeaderMove),
                    "The replicas in the preferred site must be current before the leader moves there.");
            resumeStalledCopies();
            unknownHomes = PlacementWarnings.describeUnknownHomes(context, placements, selectedStreams);
        }

        obstacles.forEach(findings::warn);
        unknownHomes.ifPresent(findings::warn);
        for (ServerName server : serversKeepingTags) {
            findings.warn(
                    new PlacementWarning.TemporaryTagsKept(server, temporaryTags.getOrDefault(server, List.of())));
        }
        String strategy = "The meta group and every stream that moves have a quorum.";
        LeaderScope leaders = scope == Scope.EVERYTHING ? LeaderScope.ALL : LeaderScope.INVOLVED_STREAMS;
        return finishWithLeadersAndVerification(leaders, strategy, explainNothingToDo(unknownHomes));
    }

    private void removeTemporaryTags(ServerName server) {
        ServerModel model = context.model(server).orElseThrow();
        steps.servers()
                .retag(model, model.tags(), "add the temporary tags again")
                .addWithReason(
                        "Removes the temporary tags " + Messages.quoteAll(temporaryTags.getOrDefault(server, List.of()))
                                + ", which restores the compiled configuration. No stream moves in this step.");
    }

    private boolean mustCatchUpBeforeLeaderMove(StreamAssessment stream) {
        return !steps.projected().isInvolved(stream)
                && stream.isBehind()
                && !stream.isDegraded()
                && isLedOutsidePreferredSite(stream);
    }

    private boolean isLedOutsidePreferredSite(StreamAssessment stream) {
        ServerName leader = stream.leader();
        Optional<SiteName> preferredSite =
                placements.findPlacement(stream.state()).map(Placement::preferredSite);
        return leader != null
                && preferredSite.isPresent()
                && !context.declaredSiteOf(leader).equals(preferredSite.get().text());
    }

    /** Resumes mirrors and sourcing streams that receive nothing although their origin has a leader. */
    private void resumeStalledCopies() {
        var copyingStreamsByOrigin = new LinkedHashMap<StreamId, List<String>>();
        for (StreamAssessment stream : selectedStreams) {
            if (!context.hasCredentialsFor(stream.id())) {
                continue;
            }
            List<StreamState> lostOrigins = context.snapshot().disconnectedOrigins(stream.state());
            if (stream.state().members().size() != 1) {
                lostOrigins.forEach(origin -> copyingStreamsByOrigin
                        .computeIfAbsent(StreamId.of(origin), id -> new ArrayList<>())
                        .add(stream.name()));
            } else if (!lostOrigins.isEmpty() && !steps.projected().isInvolved(stream) && hasStoppedRetrying(stream)) {
                // A stream that the plan moves gets a new leader anyway, which contacts the origin.
                moves.resumeStalledSingleReplica(stream);
            }
        }
        copyingStreamsByOrigin.forEach(steps.streams()::addResumeStalledCopies);
    }

    private static boolean hasStoppedRetrying(StreamAssessment stream) {
        return stream.state().live().origins().stream()
                .flatMap(origin -> Stream.ofNullable(origin.sinceContact()))
                .anyMatch(sinceLastContact -> sinceLastContact.compareTo(STALLED_COPY_THRESHOLD) >= 0);
    }

    private String explainNothingToDo(Optional<PlanWarning> unknownHomes) {
        String remark = unknownHomes.map(warning -> " " + warning.text()).orElse("");
        if (!obstacles.isEmpty()) {
            return "No stream can be moved back yet. " + summarize(obstacles) + remark;
        }
        if (scope == Scope.UNDO_FALLBACK) {
            return "No stream is on a fallback placement, and no server has temporary tags.";
        }
        String streams = unknownHomes.isEmpty() ? "Every stream" : "Every declared stream";
        return streams + " and leader is in its preferred placement, and no server has temporary tags." + remark;
    }
}
