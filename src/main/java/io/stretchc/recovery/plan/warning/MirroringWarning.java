package io.stretchc.recovery.plan.warning;

import io.stretchc.compiler.mirroring.GuardStream;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.ByteCounts;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** What a plan for mirrored clusters interrupts, cannot carry over to the other site, or leaves to a later plan. */
public sealed interface MirroringWarning extends PlanWarning {
    record StartsOnlyFencedServers(SiteName site) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format(
                    "This plan only starts the fenced servers of site `%s`. Run `plan` again afterwards.", site);
        }
    }

    record StartsOnlyPrimary() implements MirroringWarning {
        @Override
        public String text() {
            return "This plan only starts the primary. Run `plan` again afterwards.";
        }
    }

    record RolesUnknownUntilStarted() implements MirroringWarning {
        @Override
        public String text() {
            return Messages.joinLines("""
                The streams accept no writes yet, because the roles of the sites are unknown until they run. Run
                `plan` again afterwards.""");
        }
    }

    record FailbackDeferred(SiteName standby, SiteName primary) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                Site `%s` is unreachable, so the primary `%s` has no standby. The failback, and the changes of that
                site, are deferred until it returns.""", standby, primary);
        }
    }

    record FurtherChangesDeferred(String problem) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("Further changes need another plan. %s", problem);
        }
    }

    record WritesPause(SiteName formerPrimary, SiteName newPrimary) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                Writes are rejected from when the streams in site `%s` are parked until those in site `%s` are
                opened. Publishers that do not wait for acknowledgements lose messages in that time.""", formerPrimary, newPrimary);
        }
    }

    record BackupsPassThroughApply(long bytes, SiteName formerPrimary) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s of messages pass through the machine that runs `apply`, to become the mirrors in site `%s`. Run
                it there, so that they do not cross the link.""", ByteCounts.formatMegabytes(bytes), formerPrimary);
        }
    }

    record DeliverPolicyChanges(List<String> consumers) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s will have `deliver_policy: by_start_sequence`, because nats-server cannot reset a consumer with
                its present one. An application that creates such a consumer again gets an error, and must bind to
                it.""", consumers);
        }
    }

    record AcknowledgedMessagesRepeat(String consumer, long messages) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                    Consumer `%s` receives up to %s acknowledged [message|messages] again: it resumes at its oldest
                    unacknowledged one.""", consumer, messages);
        }
    }

    record ConsumersExpireWithoutClients(List<String> consumers) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                    %s [has|have] an `inactive_threshold`. nats-server deletes such a consumer unless its clients reach the new
                    primary within that time after the opening.""", consumers);
        }
    }

    record MessagesCopiedAgain(StreamId stream, List<StreamId> origins, SiteName site) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                    Stream `%s` in site `%s` copies the messages of %s again, possibly from the first one, and even those that
                    it has. Its consumers receive them again, so a work queue repeats finished jobs.""", stream, site, origins);
        }
    }

    record MessageIdsNotRegistered(StreamId stream, List<StreamId> readers) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                    Stream `%s` may store a message again that a publisher repeats: its message IDs are not registered, because
                    %s would copy the placeholders. A `filter_subject` on the mirror or source avoids that.""", stream, readers);
        }
    }

    record BatchesMayBeCut(List<StreamId> streams) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format(
                    "%s may end with a part of an atomic batch: a mirror copies a batch message by message.", streams);
        }
    }

    record ConsumersLackLeader(List<String> consumers) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s [has|have] no leader. Such a consumer resumes at the position that was last saved, and is lost if
                none was and the topology does not declare it.""", consumers);
        }
    }

    record ReopenedSiteMayBeOutdated(SiteName survivor, SiteName lost) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                Site `%s` accepts writes again with the messages that it has. If site `%s` took over while it was
                stopped, the messages written since are missing, and that site is the primary again when it returns.""", survivor, lost);
        }
    }

    record StandbyChangesDeferred(SiteName primary, SiteName standby) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format(
                    "Site `%s` has no standby. The changes of site `%s` are deferred.", primary, standby);
        }
    }

    record StartsOnlySurvivor(SiteName survivor) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                This plan only starts site `%s`, with writes denied. Run the same `plan` command again afterwards.""", survivor);
        }
    }

    record CannotFence(SiteName lost) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                stretchc cannot fence site `%s` with this `lifecycle`. Keep its servers stopped, or its clients
                away, until the failback has parked its streams: they accept writes as soon as they start.""", lost);
        }
    }

    record NoStandbyUntilFailback(SiteName lost) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                There is no standby until site `%s` rejoins. The failback then saves the messages that only it has.""", lost);
        }
    }

    record ConsumersResumeAtCheckpoint(Instant time) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                The consumer positions were saved at %s. Messages that were acknowledged later are delivered again,
                and consumers that were created later start as their applications define.""", time.truncatedTo(ChronoUnit.SECONDS));
        }
    }

    record CheckpointTimeUnknown() implements MirroringWarning {
        @Override
        public String text() {
            return "It is unknown when the consumer positions were saved.";
        }
    }

    record PromotedStreamsDiffer(SiteName lost) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                Streams that no checkpoint has mirrored are missing. Messages that were deleted or purged in site `%s`
                since the last checkpoint reappear. New messages reuse the sequences of the lost ones.""", lost);
        }
    }

    record UnclaimedMessagesDiscarded(List<StreamId> streams) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
        With interest retention, %s [keeps|keep] only the messages that the listed consumers have yet to acknowledge.
        Those that only a newer consumer needs are discarded.""", streams);
        }
    }

    record LimitsDiscardAtOpening(List<StreamId> streams) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                    The mirrors of %s exceed `max_msgs` or `max_bytes`, so the oldest messages are discarded when they open. The
                    primary still had some of these if applications have deleted newer ones since the last checkpoint.""", streams);
        }
    }

    record LimitsRejectAtOpening(List<StreamId> streams) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                    The mirrors of %s exceed `max_msgs` or `max_bytes` with messages that were deleted since the last checkpoint.
                    They reject writes until those are deleted again.""", streams);
        }
    }

    record UnreferencedChunksPurged(List<StreamId> streams) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                    The mirrors of %s are nearly full, so the chunks that belong to no object are purged before they open.""", streams);
        }
    }

    record FormerObjectNamesRemoved(List<StreamId> streams) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                    Objects in %s that were renamed since the last checkpoint lose their former names after the clients are moved.""", streams);
        }
    }

    record PromotedReplicasDiffer(List<StreamId> streams) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                    A replica of the mirrors of %s lacks messages, or could not be compared. Clients may miss these until it is
                    repaired: run `plan` again after the failover.""", streams);
        }
    }

    record DamagedStreamsReplaced(SiteName standby, List<StreamId> streams) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                    In site `%s`, %s [has|have] a replica that lacks messages. `apply` moves the leader to a complete one
                    before it saves messages. Changes of the topology in that site need another plan.""", standby, streams);
        }
    }

    record GuardsChange(SiteName standby) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format(
                    "This plan updates the streams `%s`, which keep applications from opening streams in the standby.",
                    GuardStream.name(standby));
        }
    }

    record RecordsMove(SiteName primary) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                    The records of stretchc move from the metadata of the streams in site `%s` to its control bucket. \
                    The streams stay open.""", primary);
        }
    }

    record TailsStillCopy(List<StreamId> tails) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s [is|are] left from an interrupted failback, and will copy every new message without a limit. The
                original streams have the saved messages too, so delete these copies after the failover.""", tails);
        }
    }

    record UnmirroredMessagesUnknown(SiteName formerPrimary, String tailName) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                Site `%s` is stopped, so it is unknown which messages only it has. They are saved there, in streams
                named `%s`, and are not replayed.""", formerPrimary, tailName);
        }
    }

    record UndeclaredStreamsOpenInBothSites(List<StreamId> streams, SiteName standby) implements MirroringWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s [accepts|accept] writes in both sites: stretchc leaves streams alone that the topology does not
                declare. Declare each, so that its messages in site `%s` are saved and it becomes a mirror there, or
                delete it there.""", streams, standby);
        }
    }
}
