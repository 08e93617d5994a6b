package io.stretchc.recovery.run.watch;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.observe.flow.FlowProbe;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.OriginProgress;
import io.stretchc.cluster.snapshot.SiteLink;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.EndCheck;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that the mirrors and sources that the approved plan creates or changes copy messages. It serves all plans of
 * a run, because a successor lacks the steps that are done. A failover verifies none: an origin may be in the lost site.
 */
public final class CopyVerification {
    private final Engine.Setup approved;

    /** For each stream, selects its new or changed origins by name. */
    private final Map<StreamId, Predicate<String>> changedOrigins = new LinkedHashMap<>();

    private @Nullable ClusterSnapshot start;
    private List<String> unverified = List.of();

    private record Copy(StreamId stream, OriginProgress progress) {
        boolean isBroken() {
            return switch (progress.state()) {
                case STALLED, RECONNECTING, DISCONNECTED, AHEAD, ORIGIN_REPLACED -> true;
                case CURRENT, CATCHING_UP, FALLING_BEHIND, UNKNOWN ->
                    progress.reported().missesHeartbeats();
            };
        }

        boolean keepsUp() {
            return progress.state() == OriginProgress.State.CURRENT
                    || progress.state() == OriginProgress.State.CATCHING_UP;
        }

        boolean isComplete() {
            return Objects.equals(progress.missing(), 0L);
        }

        String explain() {
            StreamState.Origin origin = progress.reported();
            return (origin.missesHeartbeats() && origin.error() == null)
                    ? Messages.format(
                            "Not even heartbeats arrive from `%s`. Check that its consumer API and the delivery subjects are reachable.",
                            origin.name())
                    : progress.evidence();
        }

        /** The text has no changing numbers, so that the wait for an unchanged violation ends. */
        String describeDefect() {
            return switch (progress.state()) {
                case AHEAD, ORIGIN_REPLACED ->
                    Messages.format(
                            "The stream skips messages of its origin `%s`, which was replaced.",
                            progress.reported().name());
                default ->
                    Messages.format(
                            "The stream does not copy from its origin `%s`.",
                            progress.reported().name());
            };
        }
    }

    public CopyVerification(Engine.Setup approved) {
        this.approved = approved;
        if (!approved.plan().isFailover()) {
            approved.plan().steps().forEach(step -> addChanges(step.action()));
        }
    }

    private void addChanges(Action action) {
        StreamId stream = action.stream();
        if (stream == null) {
            return;
        }
        if (action.is(Trait.CREATES_STREAM) && !action.is(Trait.RECREATES_STREAM)) {
            changedOrigins.put(stream, origin -> true);
        }
        action.settingChanges().stream()
                .filter(change -> change.field().equals("sources"))
                .forEach(change -> changedOrigins.merge(
                        stream, origin -> change.setting().equals("sources." + origin), Predicate::or));
    }

    /** Keeps the first snapshot of the run. */
    public void recordSnapshot(ClusterSnapshot snapshot) {
        start = Objects.requireNonNullElse(start, snapshot);
    }

    /** Returns the check of everything else. */
    public EndCheck narrow(EndCheck endCheck) {
        return start == null ? endCheck : endCheck.since(start, changedOrigins.keySet());
    }

    /**
     * Returns a sentence for each mirror or source that does not copy. One that lacks flow control or its delivery
     * subjects starts well, so an incomplete or external one is probed again when that must have shown.
     */
    public List<String> findViolations(ClusterSnapshot snapshot) {
        List<StreamState> streams = changedOrigins.keySet().stream()
                .flatMap(id -> id.in(snapshot).stream())
                .filter(stream -> stream.config().mirror().isPresent()
                        || !stream.config().sources().isEmpty())
                .toList();
        if (streams.isEmpty()) {
            return List.of();
        }
        try {
            List<Copy> copies = probe(snapshot, streams, this::isChanged);
            boolean mayStop = !copies.stream().allMatch(Copy::isComplete)
                    || streams.stream()
                            .anyMatch(stream -> stream.config().parsed().hasExternalOrigin());
            if (mayStop && !copies.stream().allMatch(Copy::isBroken)) {
                approved.cluster().system().pause(StreamState.Origin.HEARTBEAT_TIMEOUT);
                copies = keepBroken(copies, probe(snapshot, streams, this::isChanged));
            }
            unverified = copies.stream()
                    .filter(copy -> copy.isBroken() || copy.progress().state() != OriginProgress.State.CURRENT)
                    .map(copy -> "Warning: " + approved.plan().displayName(copy.stream()) + ": " + copy.explain())
                    .toList();
            return copies.stream()
                    .filter(Copy::isBroken)
                    .map(copy -> Invariant.IV211.describeViolation(
                            "stream " + approved.plan().displayName(copy.stream()), copy.describeDefect()))
                    .distinct()
                    .toList();
        } catch (QueryFault e) {
            return List.of(Invariant.IV211.describeViolation("not verified", Messages.toOneLine(e.getMessage())));
        }
    }

    /** Each attempt to reconnect counts as contact, so a broken link looks well for a moment. */
    private static List<Copy> keepBroken(List<Copy> first, List<Copy> second) {
        return IntStream.range(0, first.size())
                .mapToObj(i -> first.get(i).isBroken() ? first.get(i) : second.get(i))
                .toList();
    }

    private List<Copy> probe(
            ClusterSnapshot snapshot, List<StreamState> streams, BiPredicate<StreamState, String> isSelected)
            throws QueryFault {
        var accounts = new TreeMap<String, ClusterQuery>();
        for (StreamState stream : streams) {
            approved.cluster()
                    .account(stream.account())
                    .ifPresent(connection -> accounts.put(stream.account(), connection));
        }
        return new FlowProbe(approved.cluster().system(), accounts, Timeouts.DEFAULT)
                .probeCopies(snapshot, isSelected).streams().stream()
                        .flatMap(stream -> stream.live().originProgress().stream()
                                .map(progress -> new Copy(StreamId.of(stream), progress)))
                        .toList();
    }

    private boolean isChanged(StreamState stream, String origin) {
        return changedOrigins.getOrDefault(StreamId.of(stream), name -> false).test(origin);
    }

    /** Describes the changed copies that are not current, and the others that were behind before the run and still are. */
    public List<String> describeWarnings(ClusterSnapshot snapshot) {
        var warnings = new ArrayList<>(unverified);
        List<String> inherited = Stream.ofNullable(start)
                .flatMap(before -> before.streams().stream())
                .filter(this::hasUnchangedBrokenOrigin)
                .map(StreamId::of)
                .filter(id ->
                        id.in(snapshot).filter(this::hasUnchangedBrokenOrigin).isPresent())
                .map(approved.plan()::displayName)
                .toList();
        if (!inherited.isEmpty()) {
            warnings.add(Messages.format("""
                    Warning: %s [does not keep up with its origin|do not keep up with their origins], as before this
                    run. `stretchc status` shows why.""", inherited));
        }
        if (!approved.plan().isFailover()) {
            describeOtherCopies(snapshot).ifPresent(warnings::add);
        }
        return warnings;
    }

    /**
     * Probes the mirrors and sources that the plan has not changed, and whose leaders report nothing wrong. Nothing
     * shows whether they worked before the run, so they do not fail it.
     */
    private Optional<String> describeOtherCopies(ClusterSnapshot snapshot) {
        List<StreamState> streams = snapshot.streams().stream()
                .filter(stream -> !stream.live().origins().isEmpty())
                .filter(stream -> !SiteLink.isMirror(snapshot, stream) && !hasUnchangedBrokenOrigin(stream))
                .toList();
        if (streams.isEmpty()) {
            return Optional.empty();
        }
        Set<StreamId> selected = streams.stream().map(StreamId::of).collect(Collectors.toSet());
        Stream<StreamId> unconfirmed;
        try {
            unconfirmed = probe(
                            snapshot,
                            streams,
                            (stream, origin) -> selected.contains(StreamId.of(stream)) && !isChanged(stream, origin))
                    .stream()
                    .filter(copy -> !copy.keepsUp())
                    .map(Copy::stream);
        } catch (QueryFault e) {
            unconfirmed = streams.stream().map(StreamId::of);
        }
        List<String> names =
                unconfirmed.distinct().map(approved.plan()::displayName).toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(Messages.format("""
                Warning: %s [is not known to keep up with its origin|are not known to keep up with their origins].
                `stretchc verify` shows why.""", names));
    }

    private boolean hasUnchangedBrokenOrigin(StreamState stream) {
        return stream.live().origins().stream()
                .anyMatch(
                        origin -> (origin.isDisconnected() || origin.isLagging()) && !isChanged(stream, origin.name()));
    }
}
