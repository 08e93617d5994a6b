package io.stretchc.recovery.stages.replace.simulate;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import io.stretchc.recovery.stages.replace.ReplacementRules;
import io.stretchc.recovery.stages.replace.run.ReplacementRun;
import io.stretchc.recovery.stages.replace.run.ReplacementSession;
import io.stretchc.recovery.stages.replace.run.StreamTransfer;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs the code that replaces a stream on a {@link SimulatedParts}. In the end, only the declared stream may exist, with its
 * planned settings, all messages, and the durable consumers at their positions.
 */
public final class ReplacementSimulation {
    private final PendingReplacement planned;
    private final ServerVersion version;
    private final SimulatedParts cluster;
    private final Map<String, SiteConsumer> originalConsumers;
    private final Clock clock = new SimulatedClock();

    private static final class SimulatedClock implements Clock {
        private static final Instant START = Instant.parse("2000-01-01T00:00:00Z");
        private long nanos;

        @Override
        public Instant now() {
            return START.plusNanos(nanos);
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void pause(Duration duration) {
            nanos += duration.toNanos();
        }
    }

    ReplacementSimulation(PendingReplacement planned, ServerVersion version, Runnable afterChange) {
        this.planned = planned;
        this.version = version;
        cluster = new SimulatedParts(planned, version, afterChange);
        originalConsumers =
                new TreeMap<>(Objects.requireNonNull(cluster.streams().get(StreamId.of(planned.source()))).consumers);
        originalConsumers
                .values()
                .removeIf(consumer -> ReplacementForm.isInternalConsumer(consumer.name(), consumer.config()));
    }

    /** Refuses a replacement that fails in the simulation. Nothing may keep one from completing whose copy has the writes. */
    public static Optional<Refusal> findRefusal(PendingReplacement pending, ServerVersion version) {
        if (pending.isCommitted()) {
            return Optional.empty();
        }
        return new ReplacementSimulation(pending, version, () -> {})
                .findViolation(Optional.of(pending))
                .map(violation -> ReplacementRules.refuse(
                        Refusal.Reason.UNSUPPORTED_CHANGE,
                        pending.replacement(),
                        "that has failed in a simulation: " + violation,
                        "Revert the change in the topology. " + ReplacementRules.BY_HAND));
    }

    SimulatedParts cluster() {
        return cluster;
    }

    /**
     * Does what is left of the replacement, and returns the first thing that has gone wrong, as a clause.
     *
     * @param left empty if only the consumers may still be paused
     */
    Optional<String> findViolation(Optional<PendingReplacement> left) {
        try {
            ReplacementRun.complete(planned.replacement(), left, this::createSession, this::createTransfer);
        } catch (ApplyFailure | QueryFault e) {
            cluster.violations().add(Messages.toOneLine(e.getMessage()));
        }
        return cluster.violations().stream().findFirst().or(this::findWrongResult);
    }

    private ReplacementSession createSession(String account) {
        return new ReplacementSession(
                new SimulatedAccount(cluster, account, clock), version, clock, line -> {}, () -> false);
    }

    private StreamTransfer createTransfer(String formerAccount, String account) {
        return new SimulatedTransfer(cluster, formerAccount, account);
    }

    private Optional<String> findWrongResult() {
        StreamId id = planned.replacement().stream();
        SimulatedPart result = cluster.streams().get(id);
        if (result == null || cluster.streams().size() > 1) {
            return Optional.of(Messages.format(
                    "it leaves the streams %s", cluster.streams().keySet()));
        }
        Stream<String> settings = StreamSettingChange.between(
                        result.form.json(), planned.result().json())
                .stream()
                .map(change -> Messages.format("it leaves another `%s` than planned", change.setting()));
        Stream<String> consumers = originalConsumers.values().stream()
                .filter(original -> !continues(result, original))
                .map(original -> Messages.format("consumer `%s` does not continue at its position", original.name()));
        Stream<String> others = result.consumers.keySet().stream()
                .filter(name -> !originalConsumers.containsKey(name))
                .map(name -> Messages.format("it leaves consumer `%s`", name));
        return Stream.of(settings, consumers, others)
                .flatMap(clauses -> clauses)
                .findFirst();
    }

    /** A work queue has only the messages that its consumers still need, so they have no position. */
    private boolean continues(SimulatedPart result, SiteConsumer original) {
        SiteConsumer copy = result.consumers.get(original.name());
        boolean needsPosition =
                !result.form.isWorkQueue() && !planned.replacement().isWorkQueue();
        return copy != null
                && !copy.isPausedAsStandby()
                && (!needsPosition || copy.ackFloor().equals(original.ackFloor()));
    }
}
