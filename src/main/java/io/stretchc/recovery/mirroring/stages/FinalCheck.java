package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.status.MirroringAssessment;
import io.stretchc.recovery.mirroring.status.MirroringProblem;
import io.stretchc.recovery.mirroring.status.MirroringProblem.Kind;
import io.stretchc.recovery.mirroring.status.MirroringStatus;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StreamOutlook;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the sites after the last stage as {@code verify} does, apart from what the plan intends or does not concern. The
 * plan of a site has verified that cluster itself.
 *
 * <p>One observation without a problem is enough for each stream: among many busy ones, some always have an election.
 *
 * @param warnings receives sentences for the operator
 */
record FinalCheck(Coordinator.Setup setup, Observations observations, Consumer<String> warnings) {
    /** Longer than an election, and than a mirror takes to reconnect after the restart of a server. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    /** For problems that only a change ends. A server can report a change somewhat later than it confirms it. */
    private static final Duration PATIENCE_WITH_DRIFT = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** The plans of single sites keep the roles and the mirrors as they are, and can break only this. */
    private static final Set<Kind> CONCERNS_OF_SITE_PLANS = EnumSet.of(Kind.PRIMARY_UNREACHABLE, Kind.DISCONNECTED);

    /**
     * A check that has not passed.
     *
     * @param stream null if it is about a whole site, whose streams are then unchecked
     * @param canPass whether waiting can end it
     */
    private record Unmet(@Nullable StreamId stream, String text, boolean canPass) {}

    Verification run() throws ApplyFailure {
        if (setup.plan().finalRoles().isEmpty()) {
            return new Verification(
                    observations.lastSeen(), List.of()); // It only starts servers, and has no roles to check.
        }

        List<StreamId> leftOut = findLeftOutWithoutLeader();
        if (!leftOut.isEmpty()) {
            warnings.accept(Messages.format(
                    "%s [has|have] no leader, and [was|were] left out. `stretchc status` shows the cause.", leftOut));
        }
        Clock clock = setup.clock();
        long progressNanos = clock.nanos();
        int fewest = Integer.MAX_VALUE;
        Predicate<StreamId> isUnconfirmed = stream -> true;
        while (true) {
            List<Unmet> unmet = findUnmet(isUnconfirmed);
            if (unmet.stream().allMatch(check -> check.stream() != null)) {
                isUnconfirmed = unmet.stream().map(Unmet::stream).collect(Collectors.toSet())::contains;
            }
            if (unmet.size() < fewest) {
                fewest = unmet.size();
                progressNanos = clock.nanos();
            }
            Duration patience = unmet.stream().anyMatch(Unmet::canPass) ? PATIENCE : PATIENCE_WITH_DRIFT;
            if (unmet.isEmpty() || clock.nanos() - progressNanos > patience.toNanos()) {
                return new Verification(
                        observations.lastSeen(),
                        Stream.concat(unmet.stream().map(Unmet::text), describeUnpromoted().stream())
                                .toList());
            }
            setup.listener().waits(unmet.get(0).text());
            StageRun.pause(clock, POLL_INTERVAL);
        }
    }

    private List<Unmet> findUnmet(Predicate<StreamId> isUnconfirmed) throws ApplyFailure {
        try {
            observations.discard();
            MirroredState state = observations.current();
            MirroringStatus status = MirroringAssessment.assess(
                    setup.topology(), state, Map.of(), setup.sites().history());
            Set<StreamId> inScope = findStreamsInScope();
            Stream<Unmet> problems = status.problems().stream()
                    .filter(this::isViolation)
                    .filter(problem -> problem.stream() == null
                            || (inScope.contains(problem.stream()) && isUnconfirmed.test(problem.stream())))
                    .map(FinalCheck::toUnmet);
            return Stream.concat(problems, findIncompleteSites(state)).toList();
        } catch (QueryFault e) {
            return List.of(unknown(null, "the sites cannot be compared: " + Messages.toOneLine(e.getMessage())));
        }
    }

    /** The plan has said that it leaves the others alone. */
    private Set<StreamId> findStreamsInScope() {
        Set<StreamId> leftAlone = Set.copyOf(Lists.concat(findUnpromoted(), findLeftOutWithoutLeader()));
        return setup.topology().source().streams().stream()
                .map(StreamId::of)
                .filter(stream -> !leftAlone.contains(stream))
                .collect(Collectors.toSet());
    }

    /** See {@code HaltedSiteStreams}. */
    private List<StreamId> findLeftOutWithoutLeader() {
        Set<String> omitted = setup.plan().stages().stream()
                .filter(stage -> stage.kind() == Stage.Kind.AWAIT_MIRRORS)
                .flatMap(stage -> stage.view().omittedStreams().stream())
                .collect(Collectors.toSet());
        return observations.lastSeen().sites().values().stream()
                .flatMap(site -> site.streams().values().stream())
                .filter(stream ->
                        !stream.hasLeader() && omitted.contains(stream.id().path()))
                .map(SiteStream::id)
                .distinct()
                .toList();
    }

    private List<StreamId> findUnpromoted() {
        return setup.plan().outlooks().stream()
                .filter(outlook -> outlook.outcome() == StreamOutlook.Outcome.UNAVAILABLE)
                .map(StreamOutlook::stream)
                .toList();
    }

    /** A stream that had no leader may only have had an election, so the failover is not complete without it. */
    private Optional<String> describeUnpromoted() {
        List<StreamId> unpromoted = findUnpromoted();
        return Optional.ofNullable(setup.plan().lostSite())
                .filter(lost -> !unpromoted.isEmpty())
                .map(lost -> Messages.format(
                        "%s [rejects|reject] writes: [it|they] had no leader when the plan was created. To open [it|them], run %s.",
                        unpromoted, SuggestedCommands.plan("--lost", List.of(lost))));
    }

    private boolean isViolation(MirroringProblem problem) {
        Kind kind = problem.kind();
        if (hasOnlySitePlans()) {
            return CONCERNS_OF_SITE_PLANS.contains(kind);
        }
        return switch (kind) {
            case SWITCHOVER_PENDING -> false; // After a failover, or if the plan has left it to the next one.
            case NO_STANDBY -> !setup.plan().finalRoles().orElseThrow().isStandbyLost();
            case NOT_COMPARED -> problem.stream() != null;
            default -> kind.invariant().isPresent();
        };
    }

    private boolean hasOnlySitePlans() {
        return setup.plan().stages().stream()
                .allMatch(stage -> stage.kind().appliesPlan() || stage.kind() == Stage.Kind.MOVE_CLIENTS);
    }

    private static Unmet toUnmet(MirroringProblem problem) {
        String subject = problem.stream() == null ? "sites" : "stream " + problem.subject();
        boolean canPass = !problem.kind().isDrift() || problem.stream() == null;
        return problem.kind()
                .invariant()
                .map(invariant ->
                        new Unmet(problem.stream(), invariant.describeViolation(subject, problem.text()), canPass))
                .orElseGet(() -> unknown(problem.stream(), subject + ": " + problem.text()));
    }

    private Stream<Unmet> findIncompleteSites(MirroredState state) {
        return state.sites().values().stream()
                .filter(site -> !hasOnlySitePlans()
                        || setup.plan().stages().stream()
                                .anyMatch(stage -> stage.site().equals(site.site())))
                .flatMap(site -> site.evidence().unknownReason().stream()
                        .map(reason -> unknown(
                                null,
                                Messages.format("streams of site `%s` may be missing: %s.", site.site(), reason))));
    }

    private static Unmet unknown(@Nullable StreamId stream, String text) {
        return new Unmet(stream, "Unknown: " + text, /* canPass= */ true);
    }
}
