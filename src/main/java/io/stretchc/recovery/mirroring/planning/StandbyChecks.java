package io.stretchc.recovery.mirroring.planning;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.mirroring.sync.MirrorBarrier;
import io.stretchc.recovery.mirroring.sync.PromotionReadiness;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what is wrong with the streams of the standby, and what no plan can put right. */
record StandbyChecks(StageContext standby, StreamHistory history) {

    /** Refuses for each mirror with messages that a plan would otherwise discard, or bury under an empty origin. */
    List<Refusal> findEndangeredMirrors() throws QueryFault {
        List<StreamId> orphans = standby.declaredStreams().stream()
                .filter(declared ->
                        declared.isMirrored() && standby.there(declared).isEmpty())
                .flatMap(declared -> standby.here(declared).stream())
                .filter(stream -> stream.isMirror()
                        && (!stream.hasLeader() || stream.stored().lastSequence() > 0))
                .map(SiteStream::id)
                .toList();
        List<StreamId> diverged = MirrorBarrier.findDiverged(standby, history);
        List<Refusal> refusals = Lists.concat(
                refuse(orphans, "no longer exists"), refuse(diverged, "has other messages under the same sequences"));
        boolean isSwitchoverWanted = standby.topology().mirroring().primary().equals(standby.site());
        return refusals.isEmpty() && isSwitchoverWanted ? findInexactMirrors() : refusals;
    }

    /** The plan of a site repairs a damaged replica, and the switchover compares the replicas again after it. */
    private List<Refusal> findInexactMirrors() throws QueryFault {
        return new PromotionReadiness(standby, history)
                .findObstacles().stream()
                        .filter(obstacle -> !obstacle.isTemporary() && !obstacle.isDamage())
                        .map(obstacle -> Refusal.ofLiteral(
                                Refusal.Reason.PRECONDITION_UNMET,
                                """
                        A switchover could lose or bring back messages: %s.

                        %s""",
                                obstacle.describe(),
                                obstacle.describeRemedy(standby)))
                        .toList();
    }

    private List<Refusal> refuse(List<StreamId> streams, String cause) {
        if (streams.isEmpty()) {
            return List.of();
        }
        var commands = new CliCommands(
                standby.topology().resolve(SiteView.ofServers(standby.site())).backbone());
        SiteName primary = standby.otherSite();
        return streams.stream()
                .map(stream -> Refusal.ofLiteral(
                        Refusal.Reason.PRECONDITION_UNMET,
                        """
                Site `%s` may have the last copy of messages of `%s`: the stream in the primary `%s` %s.

                If the primary has lost its data, stop its servers, and fail over with `--lost %s`. Otherwise back up \
                what you need of the stream in the standby, and delete it there: `%s`.""",
                        standby.site(),
                        stream,
                        primary,
                        cause,
                        primary,
                        commands.forStream(stream, "rm")))
                .toList();
    }

    /** Returns the open streams of the primary whose settings, or those of a consumer, a plan would change. */
    List<StreamId> findDifferingFromDeclaration() {
        return standby.declaredStreams().stream()
                .filter(declared -> !StreamForms.isOfApplication(declared))
                .filter(declared -> standby.there(declared)
                        .filter(origin -> origin.acceptsWrites() && differs(origin, declared))
                        .isPresent())
                .map(StreamId::of)
                .toList();
    }

    private static boolean differs(SiteStream origin, StreamSpec declared) {
        return !StreamEdit.changes(origin.config(), declared, List.of()).isEmpty()
                || declared.presentConsumers().stream()
                        .anyMatch(consumer -> origin.consumer(consumer.name())
                                .filter(live -> !ConsumerEdit.changes(live.config(), declared, consumer, List.of())
                                        .isEmpty())
                                .isPresent());
    }

    /**
     * Refuses for each declaration that would delete messages of the primary. An application may have raised that limit, and
     * a change of roles keeps both its settings and its messages.
     */
    List<Refusal> findDeletingDeclarations() {
        return standby.declaredStreams().stream()
                .filter(declared -> !StreamForms.isOfApplication(declared))
                .flatMap(declared ->
                        standby.there(declared).filter(SiteStream::hasLeader).filter(SiteStream::acceptsWrites).stream()
                                .flatMap(origin -> findDeletingChanges(declared, origin)
                                        .map(change -> refuse(origin.id(), change))))
                .toList();
    }

    private static Stream<SettingChange> findDeletingChanges(StreamSpec declared, SiteStream origin) {
        return StreamEdit.changes(origin.config(), StreamForms.origin(declared), List.of()).stream()
                .flatMap(change -> change.details().stream())
                .filter(change -> StreamUpdateRules.mayDeleteMessages(
                        change, origin.stored().messages(), origin.stored().bytes()));
    }

    private Refusal refuse(StreamId stream, SettingChange change) {
        return Refusal.of(
                Refusal.Reason.PRECONDITION_UNMET,
                """
                The declared `%s` of `%s` is lower than that in the primary `%s`, and can delete messages. A \
                        failback does not make that change.

                To keep the messages, declare the value that `stretchc drift TOPOLOGY` shows. To delete them, set `primary: %s`, and apply that plan first.""",
                change.name(),
                stream,
                standby.otherSite(),
                standby.otherSite());
    }

    /** Refuses a switchover that would only stop the writes, wait for the mirrors, and be undone. */
    Optional<Refusal> findDisconnectedMirrors() {
        List<StreamId> disconnected = standby.mirrors().stream()
                .map(StageContext.Pair::mirror)
                .filter(mirror -> !mirror.hasOriginContact())
                .map(SiteStream::id)
                .toList();
        if (disconnected.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Refusal.of(Refusal.Reason.PARTITIONED, """
                Cannot switch over: the mirrors of %s have no contact with their origins.

                Restore the link between the sites, then run this command again.""", disconnected));
    }

    /** Returns a warning if streams that no plan parks accept writes in both sites. */
    Optional<MirroringWarning> findSplitUndeclaredStreams() {
        Set<StreamId> declared = standby.topology().source().streamEntries().stream()
                .map(StreamId::of)
                .collect(Collectors.toSet());
        List<StreamId> split = standby.state().site(standby.site()).stream()
                .flatMap(site -> site.streams().keySet().stream())
                .filter(stream -> !declared.contains(stream) && standby.state().acceptsWritesInBoth(stream))
                .toList();
        if (split.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new MirroringWarning.UndeclaredStreamsOpenInBothSites(split, standby.site()));
    }
}
