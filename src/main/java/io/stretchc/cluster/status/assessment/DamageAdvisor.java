package io.stretchc.cluster.status.assessment;

import static io.stretchc.cluster.status.DisplayedArgument.quote;

import io.stretchc.cluster.snapshot.BlockedPeers;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.OriginProgress;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.DisplayedNames;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Instruction.Nats;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.checks.ConsumerChecks;
import io.stretchc.cluster.status.checks.LoadFailures;
import io.stretchc.cluster.status.checks.ReplicaChecks;
import io.stretchc.cluster.status.report.StatusInputs;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Says how to repair the replicas, consumers and mirrors that no plan repairs. Each kind of damage gets one step, for
 * the first stream that has it. There are none while a server is missing, which may hold what seems to be lost.
 */
record DamageAdvisor(StatusInputs inputs) {
    List<NextStep> steps() {
        var steps = new ArrayList<NextStep>();
        if (inputs.intended().lost().containsAll(inputs.membership().unreachable())
                && inputs.membership().partiallyObserved().isEmpty()) {
            List<ServerName> withoutGroups = inputs.serversWith(ProblemKind.NO_RAFT_GROUP);
            if (!withoutGroups.isEmpty()) {
                steps.add(NextStep.manual(Messages.format("""
                    Restart %s, one at a time. Servers do not create the Raft groups of an account that becomes usable
                    again while they run.""", withoutGroups)));
            }
            List<ServerName> withInactiveStreams = inputs.membership()
                    .respondingNames(server -> !ServerHealth.inactiveStreamsOn(
                                    server.name(), inputs.context().snapshot())
                            .isEmpty());
            if (!withInactiveStreams.isEmpty()) {
                steps.add(NextStep.manual(Messages.format("""
                    To make the streams on %s accept writes, restart [that server|those servers, one at a time]. A
                    restart deletes messages that are only in memory there.%s""", withInactiveStreams, describeAlternativeToRestart())));
            }
            List<ServerName> blocked = BlockedPeers.in(inputs.context().snapshot());
            if (!blocked.isEmpty()) {
                steps.add(NextStep.manual(Messages.format("""
                    Restart %s. On this version, a server can start in a state in which it sends no Raft messages,
                    and then never catches up.""", blocked)));
            }
            adviseFirst(ProblemKind.REPLICAS_DIFFER, this::removeAcknowledgedMessages)
                    .ifPresent(steps::add);
            adviseFirst(ProblemKind.CONSUMER_UNAVAILABLE, this::deleteLostConsumer)
                    .ifPresent(steps::add);
            adviseFirst(ProblemKind.CONSUMER_NOT_INTACT, this::recreateConsumer).ifPresent(steps::add);
            adviseFirst(ProblemKind.COPYING_STALLED, this::resumeCopying).ifPresent(steps::add);
            adviseFirst(ProblemKind.AHEAD_OF_ORIGIN, this::replaceCopy)
                    .or(() -> adviseFirst(ProblemKind.ORIGIN_REPLACED, this::replaceCopy))
                    .ifPresent(steps::add);
        }
        return steps;
    }

    /** In operator mode, the cause may be the account, and then only a restart helps. */
    private String describeAlternativeToRestart() {
        return inputs.context().snapshot().accounts().isEmpty()
                ? " A second replica makes them accept writes too."
                : "";
    }

    private Optional<NextStep> adviseFirst(ProblemKind kind, Function<StreamState, Optional<NextStep>> advice) {
        return inputs.problems().stream()
                .filter(problem -> problem.kind() == kind)
                .flatMap(problem -> inputs.context().snapshot().stream(problem.account(), problem.stream()).stream())
                .flatMap(stream -> advice.apply(stream).stream())
                .findFirst();
    }

    /** Replicas that differ in any other way are rebuilt by a plan. */
    private Optional<NextStep> removeAcknowledgedMessages(StreamState stream) {
        List<ServerName> holders = ReplicaChecks.compare(inputs.context(), stream)
                .filter(comparison -> ReplicaDamage.from(inputs.context().snapshot(), stream, comparison)
                        .isEmpty())
                .map(ComparedReplicas::serversWithAcknowledgedMessages)
                .orElse(List.of());
        if (holders.isEmpty()) {
            return Optional.empty();
        }
        if (inputs.context().snapshot().keepsCopiedWorkOnFollowers(stream)) {
            return Optional.of(NextStep.manual(
                    Messages.format("""
                The followers of work queue %s keep the messages that a mirror or source has taken, and a new leader
                offers them again. Rebuilding a replica does not prevent that. Upgrade nats-server to %s or
                later.""", pathOf(stream), ServerFact.COPIED_WORK_LEAVES_ALL_REPLICAS.since())));
        }
        // A replica that has removed a message is no proof that it was acknowledged. The ack floors are.
        OptionalLong ackFloor = stream.consumers().stream()
                .map(ConsumerState::live)
                .mapToLong(position -> position == null ? 0 : position.ackFloor())
                .min();
        long firstNeeded = Math.min(
                stream.maxOverReplicas(StreamState.Replica::startSequence), ackFloor.orElse(Long.MAX_VALUE - 1) + 1);
        String text = Messages.format(
                "%s has acknowledged messages on %s, which a new consumer could receive again.",
                pathOf(stream), holders);
        return Optional.of(asOwner(
                stream, text, Nats.of("stream purge", "--force", "--seq=" + firstNeeded, quote(stream.name()))));
    }

    private Optional<NextStep> deleteLostConsumer(StreamState stream) {
        return ConsumerChecks.findLost(inputs.context(), stream).stream()
                .findFirst()
                .map(consumer -> adviseOnLostConsumer(stream, consumer));
    }

    private NextStep adviseOnLostConsumer(StreamState stream, ConsumerState consumer) {
        if (inputs.context().unloaded().isSuspected(stream, consumer)) {
            return NextStep.manual(Messages.format(
                    "No server runs consumer `%s` of %s. %s Otherwise a restart of the servers of its stream creates it again.",
                    consumer.name(), pathOf(stream), LoadFailures.IF_SUSPECTED));
        }
        return asOwner(stream, Messages.format("""
                    Consumer `%s` of %s must be deleted, and then created again by its application.""", consumer.name(), pathOf(stream)), removeConsumer(stream, consumer));
    }

    private Optional<NextStep> recreateConsumer(StreamState stream) {
        return stream.consumers().stream()
                .filter(consumer -> hasViolation(Invariant.IV210, stream, consumer))
                .filter(consumer -> ConsumerChecks.hasImpossiblePosition(stream, consumer))
                .findFirst()
                .map(consumer -> asOwner(
                        stream,
                        Messages.format("""
                            Consumer `%s` of %s skips messages until it is recreated. It then starts again by its
                            deliver policy.""", consumer.name(), pathOf(stream)),
                        Nats.of(
                                "consumer info",
                                quote(stream.name()),
                                quote(consumer.name()),
                                "--json",
                                "> consumer.json"),
                        removeConsumer(stream, consumer),
                        Nats.of("consumer add", quote(stream.name()), "--config", "consumer.json")));
    }

    private boolean hasViolation(Invariant invariant, StreamState stream, ConsumerState consumer) {
        Finding.Subject subject = inputs.context().subject(stream, consumer);
        return inputs.violations().stream()
                .anyMatch(finding ->
                        finding.invariant() == invariant && finding.about().equals(subject));
    }

    private Optional<NextStep> resumeCopying(StreamState stream) {
        if (stream.live().originProgress().stream().noneMatch(copy -> copy.state() == OriginProgress.State.STALLED)) {
            return electAnotherLeader(stream);
        }
        return Optional.of(NextStep.manual(
                Messages.format("""
        %s reaches its origin, but stores nothing. Across accounts or domains, check that the delivery subjects
        and `$JS.FC.>` are shared. Check that its limits accept the next message: `%s` logs what it rejects.""", pathOf(stream), stream.live().leader())));
    }

    /** A plan does this where it has credentials. */
    private Optional<NextStep> electAnotherLeader(StreamState stream) {
        if (stream.members().size() < 2 || !lacksCredentials(stream)) {
            return Optional.empty();
        }
        String text = pathOf(stream) + " needs another leader, which reconnects to its origin.";
        return Optional.of(asOwner(stream, text, Nats.of("stream cluster step-down", quote(stream.name()))));
    }

    private boolean lacksCredentials(StreamState stream) {
        return inputs.context().snapshot().accountsWithoutCredentials().contains(stream.account());
    }

    private Optional<NextStep> replaceCopy(StreamState stream) {
        if (stream.config()
                .parsed()
                .mirror()
                .filter(mirror -> !mirror.hasOptions())
                .isPresent()) {
            return replaceMirror(stream);
        }
        String text = Messages.format("""
        %s has messages that its origin has lost, and does not go back for those that took their sequences.
        Create a new stream that copies from the start, and delete the old one when they are saved.""", pathOf(stream));
        // The subjects of a second stream would overlap.
        return Optional.of(
                stream.config().subjects().isEmpty()
                        ? asOwner(
                                stream,
                                text,
                                Nats.of("stream copy", quote(stream.name()), quote(stream.name() + "_NEW")))
                        : NextStep.manual(text));
    }

    private Optional<NextStep> replaceMirror(StreamState stream) {
        return stream.config()
                .mirror()
                .map(origin -> asOwner(
                        stream,
                        Messages.format("""
                            Mirror %s has messages that its origin has lost. Create a new mirror, and delete the old
                            one when they are saved.""", pathOf(stream)),
                        Nats.of(
                                "stream add",
                                quote(stream.name() + "_NEW"),
                                "--mirror",
                                quote(origin),
                                "--replicas",
                                String.valueOf(stream.config().replicas()),
                                "--defaults")));
    }

    private NextStep asOwner(StreamState stream, String text, Nats... commands) {
        return NextStep.runNats(text + " " + describeWhoRuns(stream), commands);
    }

    private String describeWhoRuns(StreamState stream) {
        String account = Messages.quote(inputs.context().snapshot().accountName(stream.account()));
        return lacksCredentials(stream)
                ? "Ask the owner of account " + account + " to run:"
                : "As a user of account " + account + ", run:";
    }

    private String pathOf(StreamState stream) {
        return DisplayedNames.stream(inputs.context().snapshot().accountName(stream.account()), stream.name());
    }

    private static Nats removeConsumer(StreamState stream, ConsumerState consumer) {
        return Nats.of("consumer rm", "--force", quote(stream.name()), quote(consumer.name()));
    }
}
