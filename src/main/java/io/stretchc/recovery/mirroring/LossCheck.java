package io.stretchc.recovery.mirroring;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks that the approval of a plan still holds: the sites would lose no more than the plan shows. More messages in the same
 * places, and streams and consumers that applications create or delete, make no difference.
 *
 * <p>A plan that has changed the roles, or parked the primary, is not refused any more: clients wait for its end.
 */
record LossCheck(Coordinator.Setup setup, Observations observations, SitePlanner sitePlanner) {
    /** Covers the election of a consumer, and a request that fails during that of a stream. */
    private static final Duration PATIENCE = Duration.ofSeconds(12);

    /** A failover cannot begin without a meta leader, so this wait delays nothing. */
    private static final Duration SURVIVOR_PATIENCE = Duration.ofSeconds(60);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Returns the state in which the approval holds, or refuses. */
    MirroredState run() throws ApplyFailure, QueryFault {
        awaitSurvivor();
        long deadline = setup.clock().nanos() + PATIENCE.toNanos();
        Predicate<String> hasNeverHadLeader = consumer -> true;
        while (true) {
            boolean isLastAttempt = setup.clock().nanos() - deadline >= 0;
            try {
                MirroredState state = observations.current();
                if (hasBegun(state)) {
                    return state;
                }
                refuseIfAny(findDifferences(state));
                List<String> atRisk = findNewConsumersAtRisk(state).stream()
                        .filter(hasNeverHadLeader)
                        .toList();
                if (atRisk.isEmpty()) {
                    return state;
                }
                if (isLastAttempt) {
                    refuseIfAny(atRisk.stream()
                            .map(consumer -> Messages.format(
                                    "consumer `%s` has no leader, so its position cannot be copied", consumer))
                            .toList());
                }
                hasNeverHadLeader = Set.copyOf(atRisk)::contains;
            } catch (QueryFault e) {
                if (isLastAttempt || e.reason() != QueryFault.Reason.LOST) {
                    throw e;
                }
            }
            StageRun.pause(setup.clock(), POLL_INTERVAL);
            observations.discard();
        }
    }

    /** No stage compares the mirrors with the plan, so a failover must not begin while they are unknown. */
    private void awaitSurvivor() throws ApplyFailure, QueryFault {
        long deadline = setup.clock().nanos() + SURVIVOR_PATIENCE.toNanos();
        while (setup.plan().lostSite() != null) {
            try {
                requireSurvivor(observations.current());
                return;
            } catch (QueryFault e) {
                if (setup.clock().nanos() - deadline >= 0 || e.reason() != QueryFault.Reason.LOST) {
                    throw e;
                }
                setup.listener().waits(Messages.toOneLine(e.getMessage()));
            }
            StageRun.pause(setup.clock(), POLL_INTERVAL);
            observations.discard();
        }
    }

    private void requireSurvivor(MirroredState state) throws QueryFault {
        List<SiteName> survivors = setup.plan().stages().stream()
                .filter(stage -> stage.kind() == Stage.Kind.PROMOTE)
                .map(Stage::site)
                .toList();
        List<String> obstacles = Observations.findUnavailable(state, survivors);
        if (!obstacles.isEmpty()) {
            throw QueryFault.lost("cannot compare the mirrors with the plan: " + obstacles.get(0));
        }
    }

    private static void refuseIfAny(List<String> differences) throws ApplyFailure {
        if (!differences.isEmpty()) {
            throw ApplyFailure.stale(ApplyFailure.Reason.PLAN_STALE, differences);
        }
    }

    private boolean hasBegun(MirroredState state) {
        SiteRoles planned = setup.plan().roles();
        if (planned == null || !state.roles().equals(Optional.of(planned))) {
            return true; // Before the first deployment, nothing can be lost.
        }
        return setup.plan().lostSite() == null
                && new StageContext(setup.topology(), SiteView.of(planned.primary(), planned), state)
                        .hasParkedStreams();
    }

    private List<String> findDifferences(MirroredState state) throws QueryFault {
        var differences = new ArrayList<String>();
        if (setup.plan().lostSite() != null) {
            requireSurvivor(state);
            findStage(Stage.Kind.PROMOTE, state).ifPresent(survivor -> differences.addAll(compareFailover(survivor)));
            return differences;
        }
        Optional<StageContext> rejoining = findStage(Stage.Kind.PARK, state)
                .filter(context -> !context.isUndecided() && !isStartedByPlan(context.site()));
        if (rejoining.isPresent()) {
            differences.addAll(compareRejoin(rejoining.get()));
        }
        findSuccessor(state).ifPresent(successor -> differences.addAll(findVanishedMirrors(successor)));
        return differences;
    }

    /** Returns the context of the first stage of a kind, if its site is reachable. Otherwise that stage waits for it. */
    private Optional<StageContext> findStage(Stage.Kind kind, MirroredState state) {
        return setup.plan().stages().stream()
                .filter(stage -> stage.kind() == kind)
                .findFirst()
                .filter(stage -> state.site(stage.site())
                        .filter(SiteState::hasMetaLeader)
                        .isPresent())
                .map(stage -> new StageContext(setup.topology(), stage.view(), state));
    }

    /** Returns the site that takes over, if the plan has a switchover that begins with the mirrors as they are. */
    private Optional<StageContext> findSuccessor(MirroredState state) {
        return findStage(Stage.Kind.PROMOTE, state).filter(StageContext::isUndecided);
    }

    /** The plan then says that the unmirrored messages of the site are unknown. */
    private boolean isStartedByPlan(SiteName site) {
        return setup.plan().stages().stream()
                .anyMatch(stage -> stage.site().equals(site) && stage.view().deniesWrites());
    }

    /** Returns whether the outlook of a failover promises that the stream keeps messages. */
    static boolean keepsMessages(StreamOutlook outlook) {
        return (outlook.outcome() == StreamOutlook.Outcome.CUT && outlook.sequence() > 0)
                || (outlook.outcome() == StreamOutlook.Outcome.REOPENED && outlook.messages() > 0);
    }

    /** This sends no request, so that no stream without a leader can delay a failover. */
    private List<String> compareFailover(StageContext survivor) {
        var differences = new ArrayList<String>();
        for (StreamOutlook planned : setup.plan().outlooks()) {
            Optional<SiteStream> stream = survivor.state().find(survivor.site(), planned.stream());
            if (stream.isEmpty() && keepsMessages(planned)) {
                differences.add(Messages.format(
                        "stream `%s` would lose all its messages: site `%s` no longer has it",
                        planned.stream(), survivor.site()));
            }
            stream.filter(found ->
                            planned.outcome() == StreamOutlook.Outcome.CUT && found.isMirror() && found.hasLeader())
                    .ifPresent(mirror -> {
                        findMissingMessages(planned, mirror).ifPresent(differences::add);
                        differences.addAll(findLostPositions(planned, mirror));
                    });
        }
        return differences;
    }

    private static Optional<String> findMissingMessages(StreamOutlook planned, SiteStream mirror) {
        long end = mirror.stored().lastSequence();
        if (end < planned.sequence()) {
            return Optional.of(Messages.format(
                    "the mirror of `%s` ends at sequence %s, but the plan keeps the messages up to %s",
                    mirror.id(), end, planned.sequence()));
        }
        return planned.bytes() > 0 && mirror.stored().messages() == 0 && !canExpire(mirror)
                ? Optional.of(Messages.format("the mirror of `%s` no longer has any message", mirror.id()))
                : Optional.empty();
    }

    private static boolean canExpire(SiteStream stream) {
        JsonNode config = JsonText.parseOrMissing(stream.config());
        return config.path("max_age").asLong() > 0
                || config.path("allow_msg_ttl").asBoolean();
    }

    private static List<String> findLostPositions(StreamOutlook planned, SiteStream mirror) {
        return planned.consumers().stream()
                .filter(consumer -> consumer.resumesAt() > 0
                        && mirror.consumer(consumer.name())
                                .filter(copy -> copy.ackFloor().isEmpty()
                                        || copy.ackFloor().getAsLong() + 1 >= consumer.resumesAt())
                                .isEmpty())
                .map(consumer -> Messages.format(
                        "consumer `%s` of `%s` has lost the position at which the plan resumes it",
                        consumer.name(), mirror.id()))
                .toList();
    }

    private List<String> compareRejoin(StageContext rejoining) throws QueryFault {
        var draft = new PlanDraft(new MirroredPlanner.Input(
                setup.topology(),
                setup.plan().topology(),
                rejoining.state(),
                setup.sites(),
                sitePlanner,
                setup.clock()));
        new RejoinOutlooks(rejoining, setup.sites().history(), draft).add();
        return draft.outlooks().stream()
                .filter(outlook -> outlook.outcome() == StreamOutlook.Outcome.TAIL_SAVED
                        && outlook.sequence() > 0
                        && !isShown(outlook))
                .map(outlook -> Messages.format(
                        "stream `%s` in site `%s` has unmirrored messages from sequence %s, which the plan does not show",
                        outlook.stream(), rejoining.site(), outlook.sequence()))
                .toList();
    }

    private boolean isShown(StreamOutlook tail) {
        return setup.plan().outlooks().stream()
                .anyMatch(planned -> planned.stream().equals(tail.stream())
                        && planned.outcome() == tail.outcome()
                        && planned.sequence() <= tail.sequence());
    }

    private List<String> findVanishedMirrors(StageContext successor) {
        boolean createsMirrorsFirst = setup.plan().stages().stream()
                .anyMatch(stage -> stage.kind() == Stage.Kind.CREATE_MIRRORS
                        && stage.site().equals(successor.site()));
        return successor.declaredStreams().stream()
                .filter(declared -> !createsMirrorsFirst
                        && declared.isMirrored()
                        && successor.there(declared).isPresent()
                        && successor.here(declared).filter(SiteStream::isMirror).isEmpty())
                .map(declared -> Messages.format(
                        "stream `%s` no longer has a mirror in site `%s`", declared.qualifiedName(), successor.site()))
                .toList();
    }

    /** Returns the consumers whose positions a switchover could not copy now, and that the plan does not name. */
    private List<String> findNewConsumersAtRisk(MirroredState state) {
        MirroredPlan plan = setup.plan();
        SiteRoles before = Objects.requireNonNull(plan.roles());
        if (plan.lostSite() != null
                || plan.finalRoles()
                        .filter(last -> last.epoch() > before.epoch())
                        .isEmpty()) {
            return List.of();
        }
        var primary = new StageContext(setup.topology(), SiteView.of(before.primary(), before), state);
        return primary.declaredStreams().stream()
                .filter(StreamSpec::isMirrored)
                .flatMap(declared -> primary.here(declared).filter(SiteStream::hasLeader).stream())
                .flatMap(origin -> origin.consumers().stream()
                        .filter(consumer -> consumer.ackFloor().isEmpty())
                        .map(consumer -> origin.id().path() + "/" + consumer.name()))
                .filter(consumer -> !plan.consumersAtRisk().contains(consumer))
                .toList();
    }
}
