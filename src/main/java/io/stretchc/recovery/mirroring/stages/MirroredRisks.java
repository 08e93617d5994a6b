package io.stretchc.recovery.mirroring.stages;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.tail.RejoinOutlooks;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.run.approval.ApprovalCheck;
import io.stretchc.recovery.run.approval.Risks;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.stages.StreamOutlook;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the data that a {@link StagedPlan} puts at risk, as entries of a loss report for the {@link ApprovalCheck}: those
 * that its outlooks show, and those of the sites as they are now.
 */
record MirroredRisks(Coordinator.Setup setup, MirroredState state) {
    /** Returns the check with the risks that a plan shows. */
    static ApprovalCheck approvalOf(StagedPlan plan, MirroredTopology topology) {
        List<LossEntry> losses = plan.outlooks().stream()
                .flatMap(outlook -> toLoss(outlook, "").stream())
                .toList();
        List<ConsumerLoss> consumers = plan.consumersAtRisk().stream()
                .map(MirroredRisks::withoutLeader)
                .toList();
        return new ApprovalCheck(Risks.ofData(losses, consumers), ApprovalLimits.EXACT, topology.source());
    }

    /** An entry has the last sequence that the primary keeps. The later messages of a tail are only saved. */
    private static Optional<LossEntry> toLoss(StreamOutlook outlook, String reason) {
        return switch (outlook.outcome()) {
            case CUT -> Optional.of(keptUpTo(outlook.stream(), outlook.sequence(), reason));
            case TAIL_SAVED -> Optional.of(keptUpTo(outlook.stream(), Math.max(0, outlook.sequence() - 1), reason));
            case NOT_MIRRORED, REOPENED, UNDECLARED, UNAVAILABLE, DELETIONS_UNDONE, COPIED_AGAIN -> Optional.empty();
        };
    }

    private static LossEntry keptUpTo(StreamId stream, long sequence, String reason) {
        return new LossEntry(
                stream.account(), stream.name(), LossEntry.Impact.ONE_COPY_ALIVE, List.of(), 0, sequence, reason, null);
    }

    private static LossEntry nothingKept(StreamId stream, String reason) {
        return new LossEntry(
                stream.account(), stream.name(), LossEntry.Impact.NONE_ALIVE, List.of(), 0, 0, reason, null);
    }

    private static ConsumerLoss lostPosition(StreamId stream, String consumer, String reason) {
        return new ConsumerLoss(stream.account(), stream.name(), List.of(consumer), ConsumerLoss.Outcome.LOST, reason);
    }

    /** A plan names such a consumer as {@code ACCOUNT/STREAM/CONSUMER}. Only the account can contain a slash. */
    private static ConsumerLoss withoutLeader(String path) {
        int consumerStart = path.lastIndexOf('/');
        int streamStart = path.lastIndexOf('/', consumerStart - 1);
        return withoutLeader(
                new StreamId(path.substring(0, streamStart), path.substring(streamStart + 1, consumerStart)),
                path.substring(consumerStart + 1));
    }

    private static ConsumerLoss withoutLeader(StreamId stream, String consumer) {
        return lostPosition(stream, consumer, "It has no leader, so its position cannot be copied.");
    }

    /** For a failover, this sends no request, so that no stream without a leader can delay it. */
    List<LossEntry> findLosses() throws QueryFault {
        if (setup.plan().lostSite() != null) {
            return findStage(Stage.Kind.PROMOTE).stream()
                    .flatMap(survivor -> setup.plan().outlooks().stream()
                            .flatMap(planned -> findFailoverLoss(planned, survivor.site()).stream()))
                    .toList();
        }
        var losses = new ArrayList<LossEntry>();
        Optional<StageContext> rejoining = findStage(Stage.Kind.PARK)
                .filter(context -> !context.isUndecided() && !isStartedByPlan(context.site()));
        if (rejoining.isPresent()) {
            losses.addAll(findTails(rejoining.get()));
        }
        findStage(Stage.Kind.PROMOTE)
                .filter(StageContext::isUndecided)
                .ifPresent(successor -> losses.addAll(findVanishedMirrors(successor)));
        return losses;
    }

    /** Returns the context of the first stage of a kind, if its site is reachable. Otherwise that stage waits for it. */
    private Optional<StageContext> findStage(Stage.Kind kind) {
        return setup.plan().stages().stream()
                .filter(stage -> stage.kind() == kind)
                .findFirst()
                .filter(stage -> state.site(stage.site())
                        .filter(SiteState::hasMetaLeader)
                        .isPresent())
                .map(stage -> new StageContext(setup.topology(), stage.view(), state));
    }

    /** The plan then says that the unmirrored messages of the site are unknown. */
    private boolean isStartedByPlan(SiteName site) {
        return setup.plan().stages().stream()
                .anyMatch(stage -> stage.site().equals(site) && stage.view().deniesWrites());
    }

    private Optional<LossEntry> findFailoverLoss(StreamOutlook planned, SiteName survivor) {
        StreamId id = planned.stream();
        if (state.find(survivor, id).isEmpty() && planned.keepsMessages()) {
            return Optional.of(nothingKept(id, Messages.format("Site `%s` no longer has it.", survivor)));
        }
        return findMirror(planned, survivor).map(mirror -> {
            long end = mirror.stored().lastSequence();
            boolean isEmptied = planned.bytes() > 0 && mirror.stored().messages() == 0 && !canExpire(mirror);
            return isEmptied && end > 0
                    ? nothingKept(id, "Its mirror no longer has any message.")
                    : keptUpTo(
                            id,
                            end,
                            Messages.format("Its mirror ends at sequence %s, not %s.", end, planned.sequence()));
        });
    }

    private Optional<SiteStream> findMirror(StreamOutlook planned, SiteName survivor) {
        return state.find(survivor, planned.stream())
                .filter(found ->
                        planned.outcome() == StreamOutlook.Outcome.CUT && found.isMirror() && found.hasLeader());
    }

    private static boolean canExpire(SiteStream stream) {
        JsonNode config = JsonText.parseOrMissing(stream.config());
        return config.path("max_age").asLong() > 0
                || config.path("allow_msg_ttl").asBoolean();
    }

    private List<LossEntry> findTails(StageContext rejoining) throws QueryFault {
        List<StreamOutlook> outlooks =
                new RejoinOutlooks(rejoining, setup.sites().history()).find();
        return outlooks.stream()
                .filter(outlook -> outlook.sequence() > 0)
                .flatMap(outlook -> toLoss(
                        outlook,
                        Messages.format(
                                "It has unmirrored messages in site `%s`, from sequence %s.",
                                rejoining.site(), outlook.sequence()))
                        .stream())
                .toList();
    }

    private List<LossEntry> findVanishedMirrors(StageContext successor) {
        boolean createsMirrorsFirst = setup.plan().stages().stream()
                .anyMatch(stage -> stage.kind() == Stage.Kind.CREATE_MIRRORS
                        && stage.site().equals(successor.site()));
        return successor.declaredStreams().stream()
                .filter(declared -> !createsMirrorsFirst
                        && declared.isMirrored()
                        && !StreamForms.isOfApplication(declared)
                        && successor.there(declared).isPresent()
                        && successor.here(declared).filter(SiteStream::isMirror).isEmpty())
                .map(declared -> nothingKept(
                        StreamId.of(declared),
                        Messages.format("It no longer has a mirror in site `%s`.", successor.site())))
                .toList();
    }

    /** Returns the consumers that a failover could not resume where its plan says. */
    List<ConsumerLoss> findLostPositions() {
        return findStage(Stage.Kind.PROMOTE).stream()
                .flatMap(survivor -> setup.plan().outlooks().stream()
                        .flatMap(planned -> findMirror(planned, survivor.site()).stream()
                                .flatMap(mirror -> findLostPositions(planned, mirror))))
                .toList();
    }

    private static Stream<ConsumerLoss> findLostPositions(StreamOutlook planned, SiteStream mirror) {
        return planned.consumers().stream()
                .filter(consumer -> consumer.resumesAt() > 0
                        && mirror.consumer(consumer.name())
                                .filter(copy -> copy.ackFloor().isEmpty()
                                        || copy.ackFloor().getAsLong() + 1 >= consumer.resumesAt())
                                .isEmpty())
                .map(consumer -> lostPosition(
                        mirror.id(), consumer.name(), "Its copy has lost the position at which the plan resumes it."));
    }

    /** Returns the consumers whose positions a switchover could not copy now. */
    List<ConsumerLoss> findConsumersWithoutLeader() {
        StagedPlan plan = setup.plan();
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
                        .map(consumer -> withoutLeader(origin.id(), consumer.name())))
                .toList();
    }
}
