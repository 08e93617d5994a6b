package io.stretchc.application.mirroring;

import io.stretchc.application.apply.ApplyCluster;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawStream;
import io.stretchc.cluster.observe.monitoring.OutboundSubjects;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.JnatsRawStream;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.Promotions;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.tail.ReplayOutcome;
import io.stretchc.recovery.mirroring.tail.ReplayReport;
import io.stretchc.recovery.mirroring.tail.Republishing;
import io.stretchc.recovery.mirroring.tail.TailReplay;
import io.stretchc.recovery.replay.Replay;
import io.stretchc.recovery.replay.RepublishedCopies;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.mirroring.TextReplay;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Runs {@code stretchc replay}. It holds the lock of the primary, which keeps out a switchover and a second replay, but
 * not {@code checkpoint}.
 */
public record ReplayRun(Console console, Connection connection, MirroredFile file, Request request) {
    /**
     * The options of the command.
     *
     * @param streams the streams whose saved messages to replay, or saved streams, as {@code ACCOUNT/STREAM}; empty for all
     * @param allowsDuplicates whether a saved stream is replayed although the primary may then get a message twice
     */
    public record Request(
            List<String> streams, Replay.Choices choices, Mode mode, boolean noLock, boolean allowsDuplicates) {}

    public enum Mode {
        DRY_RUN,
        ASK,
        APPROVED
    }

    public ExitCode run() throws ApplyFailure, QueryFault {
        try (var connections = new SiteConnections(console, connection, file.topology(), "")) {
            console.showActivity("Querying the clusters");
            MirroredState state = connections.observe(file.topology().sites());
            SiteName primary = findPrimary(state);
            if (request.mode() != Mode.DRY_RUN && !request.noLock()) {
                connections.cluster(primary).lock();
                state = connections.observe(file.topology().sites()); // The previous holder may have changed them.
                if (!findPrimary(state).equals(primary)) {
                    throw ApplyFailure.refused(
                            ApplyFailure.Reason.ROLES_CHANGED,
                            "nothing was replayed: the primary has just changed\n\nRun this command again.");
                }
            }
            return replayAll(connections, new TailReplay(file.topology(), state, primary, arguments()));
        }
    }

    private String arguments() {
        return DisplayedArgument.quote(file.name()) + connection.toArguments();
    }

    /** A site that is unreachable may have taken over, unless the other one has recorded its loss. */
    private SiteName findPrimary(MirroredState state) throws ApplyFailure, QueryFault {
        Optional<SiteRoles> roles = state.roles();
        for (var site : state.unreachable().entrySet()) {
            if (roles.filter(found -> found.isStandbyLost() && !found.primary().equals(site.getKey()))
                    .isEmpty()) {
                throw QueryFault.unreachable(Messages.format(
                        "nothing was replayed: site `%s` is unreachable\n\n%s", site.getKey(), site.getValue()));
            }
        }
        return roles.map(SiteRoles::primary)
                .orElseThrow(() -> ApplyFailure.refused(ApplyFailure.Reason.ROLES_CHANGED, """
                        nothing was replayed: it is unknown which site is the primary

                        No site has recorded the roles. Check the sites: stretchc status %s""", arguments()));
    }

    private ExitCode replayAll(SiteConnections connections, TailReplay advice) throws ApplyFailure, QueryFault {
        boolean isIncomplete = warnOfUnseenStreams(advice.state());
        var replayable = new ArrayList<SavedTail>();
        long toPublish = 0;
        var republishing = new Republishing(advice.state(), advice.primary());
        List<SavedTail> all = SavedTail.findAll(advice.state());
        List<SavedTail> selected = select(all);
        var omitted = new ArrayList<>(all);
        omitted.removeAll(selected);
        for (SavedTail tail : republishing.sortForReplay(selected)) {
            Optional<String> obstacle = advice.findObstacle(tail);
            if (tail.state() == SavedTail.ReplayState.COMPLETE) {
                print(advice.deletionOf(tail));
            } else if (obstacle.isPresent()) {
                console.printError(Messages.format("cannot replay `%s`\n\n%s", tail.tail(), obstacle.get()));
                omitted.add(tail);
                isIncomplete = true;
            } else {
                Replay replay = prepare(connections, advice.primary(), tail);
                ReplayReport preview = replay.preview();
                if (refuses(connections, advice, tail, replay, preview, omitted)) {
                    omitted.add(tail);
                    isIncomplete = true;
                    continue;
                }
                console.print(new TextReplay(tail, preview).describePreview(advice.primary()));
                toPublish += preview.count(ReplayOutcome.REPLAYED);
                replayable.add(tail);
            }
        }
        if (replayable.isEmpty()) {
            console.say(isIncomplete ? "Nothing was replayed." : "Nothing to do: no saved messages await a replay.");
            return isIncomplete ? ExitCode.REFUSED : ExitCode.OK;
        }
        if (request.mode() == Mode.DRY_RUN) {
            console.say("Dry run complete. No changes were made.");
            return ExitCode.OK;
        }
        obtainApproval(toPublish, advice.primary());
        return replay(connections, advice, replayable, omitted) && !isIncomplete ? ExitCode.OK : ExitCode.DIFFERENT;
    }

    /**
     * Returns whether messages of a tail could arrive twice, and prints why.
     *
     * @param omitted the tails that this run does not replay
     */
    private boolean refuses(
            SiteConnections connections,
            TailReplay advice,
            SavedTail tail,
            Replay replay,
            ReplayReport preview,
            List<SavedTail> omitted)
            throws QueryFault {
        long toPublish = preview.count(ReplayOutcome.REPLAYED);
        if (request.allowsDuplicates() || toPublish == 0) {
            return false;
        }
        var promotions = new Promotions(advice.state(), advice.primary(), connections.history());
        Optional<SavedTail> sender =
                new Republishing(advice.state(), advice.primary()).findUnfinishedSender(tail, omitted);
        Optional<String> risk =
                findRiskOfDuplicates(replay, toPublish, promotions.findSequencesWithoutCopy(tail), sender);
        if (risk.isEmpty()) {
            risk = findRiskToReceivers(connections, promotions, tail, replay);
        }
        if (risk.isEmpty()) {
            risk = findRiskToOtherAccounts(connections, advice, tail.stream());
        }
        risk.ifPresent(cause -> console.printError(Messages.format(
                "cannot replay `%s`: messages could arrive twice\n\n%s To accept duplicates, add `--allow-duplicates`.",
                tail.tail(), cause)));
        return risk.isPresent();
    }

    /** Returns the cause, as sentences. */
    private Optional<String> findRiskOfDuplicates(
            Replay replay, long toPublish, SequenceSet placeholders, Optional<SavedTail> sender) throws QueryFault {
        long untraceable = Math.min(toPublish, replay.countUntraceable());
        if (untraceable > 0) {
            return Optional.of(Messages.format("""
                    An interrupted replay may have published the next %s [message|messages], and the primary has removed \
                    messages since.""", untraceable));
        }
        long possiblyRemoved = replay.countPossiblyRemoved(placeholders);
        if (possiblyRemoved > 0) {
            return Optional.of(Messages.format("""
                    The primary has gaps in its sequences, from removed messages or from a later failover or switchover. \
                    Removed messages may include copies of %s saved [message|messages], from publishers that sent them \
                    again or from the mirror.""", possiblyRemoved));
        }
        return sender.map(other -> Messages.format(
                "Stream `%s` republishes its own saved messages to this stream. %s",
                other.stream(),
                isSelected(other)
                        ? "Resolve its error above first."
                        : Messages.format(
                                "Replay both: add `--stream %s`.",
                                DisplayedArgument.quote(other.stream().path()))));
    }

    /** Returns why a stream that stores what the replay makes its stream republish could get a message twice. */
    private static Optional<String> findRiskToReceivers(
            SiteConnections connections, Promotions promotions, SavedTail tail, Replay replay) throws QueryFault {
        var republishing = new Republishing(promotions.state(), promotions.site());
        List<SiteStream> receivers = republishing.findReceivers(tail.stream());
        if (receivers.isEmpty()) {
            return Optional.empty();
        }
        RepublishedCopies copies = replay.findRepublished(republishing.findFilter(tail.stream()));
        for (SiteStream receiver : copies.isEmpty() ? List.<SiteStream>of() : receivers) {
            if (!receiver.hasLeader()) {
                return Optional.of(Messages.format("""
                        Stream `%s` stores what `%s` republishes, and has no leader, so its messages cannot be \
                        compared. Run this command again when it has one.""", receiver.id(), tail.stream()));
            }
            var tails = new ArrayList<RawStream>();
            for (SavedTail saved : SavedTail.findAll(promotions.state())) {
                if (saved.stream().equals(receiver.id()) && saved.state() != SavedTail.ReplayState.UNKNOWN) {
                    tails.add(open(connections, saved.site(), saved.tail()));
                }
            }
            long count = copies.countIn(
                    open(connections, promotions.site(), receiver.id()),
                    promotions.findPossiblyMirrored(tail, receiver),
                    tails);
            if (count > 0) {
                return Optional.of(Messages.format("""
                        Stream `%s` stores what `%s` republishes. It already has, or may have had and removed, \
                        copies of %s saved [message|messages].""", receiver.id(), tail.stream(), count));
            }
        }
        return Optional.empty();
    }

    /** The servers are asked, and not the topology, whose exports and imports may not be applied yet. */
    private static Optional<String> findRiskToOtherAccounts(
            SiteConnections connections, TailReplay advice, StreamId stream) throws QueryFault {
        var republishing = new Republishing(advice.state(), advice.primary());
        if (!republishing.mayHaveReceiversInOtherAccounts(stream)) {
            return Optional.empty();
        }
        ApplyCluster cluster = connections.cluster(advice.primary());
        String systemAccount =
                advice.topology().source().access().systemAccountName().orElse("");
        Optional<SortedSet<String>> outbound = new OutboundSubjects(cluster.system(), systemAccount)
                .read(stream.account(), cluster.look().ownClusterServers());
        if (outbound.isEmpty()) {
            return Optional.of(Messages.format("""
                    It is unknown whether streams of other accounts store these messages too: a server of site `%s` has \
                    not reported the exports and imports of account `%s`. Run this command again when all respond.""", advice.primary(), stream.account()));
        }
        return republishing.findReached(stream, outbound.get()).map(subject -> Messages.format("""
                Messages of `%s`, or their republished copies, reach other accounts through the export or import of \
                `%s`. A stream there may already have them, or get them from its own saved stream.""", stream, subject));
    }

    /** Returns whether a reachable site may have saved streams that were not listed. */
    private boolean warnOfUnseenStreams(MirroredState state) {
        state.unreachable()
                .keySet()
                .forEach(site -> console.say(Messages.format(
                        "Warning: site `%s` is lost, so any saved messages that it has are not replayed.", site)));
        List<SiteState> incomplete = state.sites().values().stream()
                .filter(site -> !site.evidence().isYes())
                .toList();
        incomplete.forEach(site -> console.say(Messages.format(
                "Warning: saved streams of site `%s` may be missing: %s.",
                site.site(), site.evidence().unknownReason().orElse("its streams could not be listed"))));
        return !incomplete.isEmpty();
    }

    private List<SavedTail> select(List<SavedTail> tails) {
        for (String wanted : request.streams()) {
            if (tails.stream().noneMatch(tail -> isNamed(tail, wanted))
                    && file.topology().applicationAccounts().stream()
                            .noneMatch(account -> wanted.startsWith(account + "/"))
                    && file.topology().source().streams().stream()
                            .noneMatch(declared -> StreamId.of(declared).path().equals(wanted))) {
                throw new CommandExitException(
                        ExitCode.USAGE,
                        Messages.format(
                                """
                                `--stream` names no declared or saved stream: `%s`

                                Use the form ACCOUNT/STREAM. Streams with saved messages: %s.""",
                                wanted,
                                tails.stream().map(SavedTail::stream).distinct().toList()));
            }
        }
        return tails.stream().filter(this::isSelected).toList();
    }

    private boolean isSelected(SavedTail tail) {
        return request.streams().isEmpty() || request.streams().stream().anyMatch(wanted -> isNamed(tail, wanted));
    }

    private static boolean isNamed(SavedTail tail, String path) {
        return tail.stream().path().equals(path) || tail.tail().path().equals(path);
    }

    private Replay prepare(SiteConnections connections, SiteName primary, SavedTail tail) throws QueryFault {
        console.showActivity(Messages.format("Comparing `%s` with the primary", tail.tail()));
        return new Replay(
                open(connections, tail.site(), tail.tail()),
                open(connections, primary, tail.stream()),
                request.choices(),
                console.clock());
    }

    private static RawStream open(SiteConnections connections, SiteName site, StreamId stream) throws QueryFault {
        return new JnatsRawStream(connections.accounts(site).client(stream.account()), stream.name());
    }

    private void obtainApproval(long messages, SiteName primary) throws ApplyFailure {
        if (request.mode() == Mode.APPROVED) {
            return;
        }
        if (!console.isInteractive()) {
            throw ApplyFailure.refused(ApplyFailure.Reason.CONSENT_MISSING, """
                    the replay needs your approval, and there is no terminal to ask for it

                    No changes were made. To approve it, run this command again with `--yes`.""");
        }
        String question = Messages.format(
                "Publish %s [message|messages] in site `%s`, and record the replay? Type `yes` to approve.",
                messages, primary);
        if (!console.ask(question, "Answer").equals("yes")) {
            throw ApplyFailure.refused(
                    ApplyFailure.Reason.WRONG_ANSWER,
                    "replay cancelled: you did not type `yes`\n\nNo changes were made.");
        }
    }

    /**
     * Returns whether nothing is missing. Each tail is compared again: an earlier one may have the same messages, and
     * publishers may have repeated some while the question was open. A stream that fails holds up only those that
     * it republishes to.
     */
    private boolean replay(
            SiteConnections connections, TailReplay advice, List<SavedTail> tails, List<SavedTail> omittedBefore)
            throws ApplyFailure {
        boolean isComplete = true;
        var stopped = new TreeSet<StreamId>();
        var omitted = new ArrayList<>(omittedBefore);
        for (SavedTail tail : tails) {
            if (stopped.contains(tail.stream())) {
                continue;
            }
            try {
                Replay replay = prepare(connections, advice.primary(), tail);
                if (refuses(connections, advice, tail, replay, replay.preview(), omitted)) {
                    omitted.add(tail);
                    isComplete = false;
                } else {
                    isComplete &= !publish(connections, advice, tail, replay).has(ReplayOutcome::isFailure);
                }
            } catch (ApplyFailure | QueryFault e) {
                console.printError(e.getMessage());
                stopped.add(tail.stream());
                omitted.add(tail);
            }
        }
        if (!stopped.isEmpty()) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.CALL_FAILED, """
                    the replay to %s has not finished

                    The saved streams are kept. Run this command again to resume.""", stopped);
        }
        return isComplete;
    }

    private ReplayReport publish(SiteConnections connections, TailReplay advice, SavedTail tail, Replay replay)
            throws ApplyFailure, QueryFault {
        ReplayReport report = replay.run(pending -> {
            requireLock(connections.cluster(advice.primary()));
            console.showActivity(Messages.format("Replaying `%s`: %s [message|messages] left", tail.tail(), pending));
        });
        console.print(new TextReplay(tail, report).describeResult());
        if (report.has(ReplayOutcome::isLeftOut)) {
            console.say(Messages.format("Stream `%s` keeps the messages that were left out.", tail.tail()));
        } else {
            print(advice.deletionOf(tail));
        }
        return report;
    }

    private static void requireLock(ApplyCluster cluster) throws ApplyFailure, QueryFault {
        Optional<String> other = cluster.otherRun();
        if (other.isPresent()) {
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.LOCK_HELD,
                    "the replay stopped: another run holds the cluster lock\n\nLock holder: %s.",
                    Messages.sanitizeSentence(other.get()));
        }
    }

    private void print(NextStep step) {
        console.say(step.text() + "\n    " + step.command());
    }
}
