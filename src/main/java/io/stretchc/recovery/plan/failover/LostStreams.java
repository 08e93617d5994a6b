package io.stretchc.recovery.plan.failover;

import io.stretchc.compiler.compile.StreamHome;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Technique;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The streams that the loss of a site affects, and what becomes of each of them; nothing is done about the others. */
abstract class LostStreams extends QuorumRecoveryPlanner {
    final Order order;
    /** Streams that move to a placement that survivors fill, with its tags. */
    final Map<StreamAssessment, List<String>> moves = new LinkedHashMap<>();
    /** Streams that stay where they are, and get their missing replicas there. */
    final List<StreamAssessment> refills = new ArrayList<>();

    final List<Scale> scales = new ArrayList<>();
    final List<Anew> anew = new ArrayList<>();

    /** The orders in which a plan treats members and streams. */
    enum Order {
        /** Stand-ins vote for the lost members, so nothing has to hurry, and no member is removed. */
        STAND_INS,
        /** Dead members are removed before streams move. */
        REMOVALS_FIRST,
        /** Streams move before dead members are removed. */
        MOVES_FIRST
    }

    /**
     * Too few servers are left for a stream: it is scaled to those that hold it, and then to all that can.
     *
     * @param held the number of members that hold it; one more if the stream has that number of replicas, since only a change
     * takes the others off
     * @param most the number of servers left that can hold it
     */
    record Scale(StreamAssessment stream, int held, int most) {}

    /**
     * A stream has no copy left, and is created anew or restored.
     *
     * @param backup the backup that it comes back from; null if there is none
     * @param byRemovals whether the removals would bring it back empty, so that this comes before them
     */
    record Anew(
            StreamId stream,
            int replicas,
            List<String> tags,
            @Nullable Backup backup,
            boolean byRemovals) {}

    LostStreams(PlanningContext facts, Scenario scenario) {
        super(facts, scenario, facts.hostTagsIncludingEvacuated());
        order = choice.uses(Technique.STAND_INS)
                ? Order.STAND_INS
                : ServerFact.UPDATES_NEED_QUORUM.isTrueFor(facts.version) ? Order.REMOVALS_FIRST : Order.MOVES_FIRST;
    }

    /** Decides about streams without a leader first, then about the others, then about those that the snapshot does not show. */
    @Override
    public void decide() {
        facts.streams(f -> f.isDegraded() && f.minority()).forEach(this::minority);
        facts.streams(f -> !f.minority() && (f.isDegraded() || f.isMovingToUnfillablePlacement(facts)))
                .forEach(f -> {
                    if (f.hasNoSurvivor()) {
                        gone(f);
                    } else {
                        led(f);
                    }
                });
        List<StreamSpec> unseen = facts.missingStreams();
        unseen.forEach(this::unseen);
        if (facts.snapshot.meta().now().leader() == null
                || facts.snapshot.gaps().stream().anyMatch(g -> g.subject().startsWith("account "))) {
            facts.input.backups().forEach((stream, backup) -> {
                if (stream.in(facts.snapshot).isEmpty()
                        && unseen.stream().noneMatch(s -> StreamId.of(s).equals(stream))) {
                    mentioned(stream, backup.replicas());
                }
            });
        }
    }

    /** Some copies are left, but too few to elect a leader. */
    private void minority(StreamAssessment fate) {
        losses.add(LossReport.entry(fate, false));
        List<ServerName> away = order == Order.REMOVALS_FIRST ? facts.unreachableOutsideSite(fate.peers()) : List.of();
        if (!away.isEmpty()) {
            refuse(Reason.SURVIVORS_MISSING, """
                    %s and nats-server %s does not answer an update of it before %s [is|are] back or removed.

                    Start [it|them] first.""", left(fate), facts.version, away);
            return;
        }
        // a stream that is being moved takes no other placement (400/10124), and has one that survivors fill
        Optional<List<String>> refuge =
                order == Order.MOVES_FIRST && fate.isMoving() && fits(fate) ? Optional.empty() : refuge(fate);
        if (refuge.isPresent()) {
            moves.put(fate, refuge.get());
        } else if (order == Order.STAND_INS) {
            warn("The %s has no other place on the survivors, and stays on the stand-ins.", fate.label());
        } else if (!scaled(fate)) {
            refuse(Reason.NOWHERE_TO_GO, """
                    %s but no fallback of its placement and no surviving site has %s live servers with distinct unique
                    tags that no silent server shares.

                    Give its placement a fallback with enough servers, or start such servers.""", left(fate), fate.replicas());
        }
    }

    private static String left(StreamAssessment fate) {
        return "The " + fate.label() + " has " + fate.holders().size() + " of " + fate.groupSize() + " copies left,";
    }

    /**
     * Scales a stream for which too few servers are left to those that hold it. That gives up its other members, so it is only for members of the site. A member that came back empty could stay in the place of one that holds it.
     */
    private boolean scaled(StreamAssessment fate) {
        if (!facts.unreachableOutsideSite(fate.peers()).isEmpty() || fate.hasEmptyPeer(facts)) {
            return false;
        }
        var able = new TreeSet<>(homes.candidates(fate.tags()));
        able.addAll(fate.holders());
        int replicas = fate.replicas();
        int most = Math.min(replicas, able.size());
        int held = fate.holders().size();
        scales.add(new Scale(fate, held == replicas ? held + 1 : held, most));
        if (most < replicas) {
            String next = facts.declaredStreams.of(fate.stream()).isPresent() || StreamHome.noted(false, facts.version)
                    ? "`stretchc plan restore` scales it back."
                    : "The topology does not declare it, so no plan scales it back: when the site is back, use `nats stream edit"
                            + " --replicas=" + replicas + "`.";
            warn("""
                    The %s is scaled from %s to %s, since no placement has more servers without the site.
                    %s""", fate.label(), replicas, Messages.count(most, "replica"), next);
        }
        return true;
    }

    /** A majority is alive, or its only copy. */
    private void led(StreamAssessment fate) {
        losses.add(LossReport.entry(fate, false));
        if (order == Order.STAND_INS
                || (fate.impact() == LossEntry.Fate.SINGLE_ALIVE && !fate.isMovingToUnfillablePlacement(facts))) {
            return;
        }
        Optional<List<String>> refuge = refuge(fate);
        List<ServerName> away = facts.unreachableOutsideSite(fate.peers());
        if (fits(fate) && away.isEmpty()) {
            refills.add(fate); // removals make the meta leader refill it
        } else if (fits(fate)) {
            warn("The %s accepts writes, but will not be whole before %s [answers|answer].", fate.label(), away);
        } else if (refuge.isPresent()) {
            moves.put(fate, refuge.get());
        } else if (!scaled(fate)) {
            warn("""
                    The %s keeps %s of %s replicas: no fallback of its placement and no surviving site has enough
                    servers.""", fate.label(), fate.holders().size(), fate.replicas());
        }
    }

    private boolean fits(StreamAssessment fate) {
        return homes.fits(fate.tags(), fate.replicas());
    }

    private Optional<List<String>> refuge(StreamAssessment fate) {
        return homes.refuge(homes.placement(fate.stream()).orElse(null), fate.replicas());
    }

    private void gone(StreamAssessment fate) {
        Placement placement = homes.placement(fate.stream()).orElse(null);
        // where no server that answers has its configuration, the declared tags count
        List<String> tags = fate.stream().config().replicas() > 0 ? fate.tags() : tags(placement);
        withoutCopy(new NoCopy(
                LossReport.entry(fate, false),
                fate.replicas(),
                placement,
                facts.declaredStreams.of(fate.stream()).isPresent(),
                fate.hasEmptyPeer(facts) || refills(tags, fate.replicas()),
                facts.unreachableOutsideSite(fate.peers())));
    }

    private void unseen(StreamSpec spec) {
        Placement placement = homes.placement(spec).orElse(null);
        boolean refills = refills(tags(placement), spec.replicas());
        withoutCopy(new NoCopy(LossReport.unseen(spec, false), spec.replicas(), placement, true, refills, List.of()));
    }

    private static List<String> tags(@Nullable Placement placement) {
        return placement == null ? List.of() : placement.tags();
    }

    /**
     * Decides about a stream that only its backup mentions. Without a meta leader no server lists streams, so it may exist.
     * With one, a stream that it does not list is gone, and stays so.
     */
    private void mentioned(StreamId stream, int replicas) {
        // its future servers are unknown
        if (restored(new NoCopy(LossEntry.gone(stream, replicas, ""), replicas, null, false, true, List.of()))) {
            warn("""
                    Only a backup mentions the stream `%s` of `%s`, since no server lists streams now. If it was
                    deleted since, move the backup away, and make a new plan.""", stream.name(), stream.account());
        }
    }

    /**
     * A stream of which no server that answers has a copy.
     *
     * @param refills whether the removals would bring it back empty: the places of removed members go to other servers, and with most of its places these elect a leader (2.9.10, 2.10.27, 2.15.1)
     * @param holders members outside the site that do not answer, and have a copy
     */
    private record NoCopy(
            LossEntry loss,
            int replicas,
            @Nullable Placement placement,
            boolean declared,
            boolean refills,
            List<ServerName> holders) {}

    private boolean refills(List<String> tags, int replicas) {
        return homes.fits(tags, Quorum.of(Math.max(1, replicas)));
    }

    private void withoutCopy(NoCopy stream) {
        if (restored(stream)) {
            return;
        }
        LossEntry loss = stream.loss();
        List<String> refuge =
                homes.refuge(stream.placement(), stream.replicas()).orElse(null);
        boolean recreated = stream.declared()
                && refuge != null
                && facts.unreachableOutsideSite().isEmpty();
        boolean comesBack = stream.refills() && !recreated;
        if (order == Order.STAND_INS) {
            losses.add(loss.because(
                    loss.why() + " With the stand-ins it comes back EMPTY and accepts writes, without any warning."));
            return;
        }
        losses.add(
                comesBack
                        ? loss.because(
                                loss.why()
                                        + " When the lost servers are removed, it comes back EMPTY on other servers and accepts writes, without any warning.")
                        : loss);
        String label = "stream " + Messages.of(loss.stream()) + " of " + Messages.of(loss.account());
        if (order == Order.MOVES_FIRST && !stream.holders().isEmpty() && stream.refills()) {
            refuse(Reason.SURVIVORS_MISSING, """
                    No server that answers has a copy of the %s, and %s [has|have] one. Removing the lost servers
                    would give their places to empty servers, which elect a leader without that copy.

                    Start %s first.""", label, stream.holders(), stream.holders());
        } else if (recreated && refuge != null) {
            anew.add(new Anew(loss.id(), stream.replicas(), refuge, null, stream.refills()));
        } else {
            String why = !stream.declared()
                    ? "the topology does not declare it. Delete it, and restore it from a backup."
                    : refuge == null
                            ? "too few servers are left for it."
                            : "servers outside the site do not answer, but may hold a copy.";
            String then = comesBack
                    ? "Once the lost servers are removed, it comes back EMPTY and accepts writes. Stop its writers before that, if"
                            + " you want to restore it."
                    : "Until then it does not answer.";
            warn("The %s has no copy left and is not created anew: %s %s", label, why, then);
        }
    }

    /** Restores the stream from a backup, but only when no server that may come back can have a copy of it. */
    private boolean restored(NoCopy stream) {
        Optional<Backup> backup = Optional.ofNullable(
                        facts.input.backups().get(stream.loss().id()))
                .filter(b -> facts.unreachableOutsideSite().isEmpty());
        Optional<List<String>> tags = homes.refuge(stream.placement(), stream.replicas());
        if (backup.isEmpty() || tags.isEmpty()) {
            return false;
        }
        losses.add(stream.loss().from(backup.get()));
        anew.add(new Anew(stream.loss().id(), stream.replicas(), tags.get(), backup.get(), stream.refills()));
        return true;
    }
}
