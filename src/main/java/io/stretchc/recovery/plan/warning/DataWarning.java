package io.stretchc.recovery.plan.warning;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.ByteCounts;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.stream.Collectors;

/** Messages that a plan deletes, may lose or cannot recover. */
public sealed interface DataWarning extends PlanWarning {
    record StreamsNotRecovered(List<StreamId> streams) implements DataWarning {
        @Override
        public String text() {
            return Messages.format("""
                This plan does not recover %s: no replica survives. While [it is|they are] listed, `verify` fails. Delete
                [it|each] with `nats stream rm -f STREAM`. Then restore [it|them] from a backup; otherwise the next plan
                creates declared streams empty.""", streams);
        }
    }

    record OriginDeleted(List<StreamId> copies, StreamId origin) implements DataWarning {
        @Override
        public String text() {
            return Messages.format(
                    "%s [copies|copy] from stream `%s`, which this plan deletes. Check that nothing is left to copy.",
                    copies, origin);
        }
    }

    record StreamsCreatedEmpty(List<StreamId> streams) implements DataWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s will be created empty. To restore a deleted stream instead, create the plan with `--backups DIR`:
                a backup cannot be restored over an existing stream.""", streams);
        }
    }

    record MessagesDeleted(StreamId stream) implements DataWarning {
        @Override
        public String text() {
            return Messages.format("""
                Applying this plan deletes the messages of stream `%s` that its new settings do not retain. To be
                able to restore them, run `stretchc backup` first.""", stream);
        }
    }

    /** The account does not allow the two replicas with which a scale-up begins; {@code excess} says why in a clause. */
    record SubjectsDropped(StreamId stream, List<String> subjects) implements DataWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stream `%s` will no longer store all messages on %s. Publishers get an error unless another stream
                covers these subjects.""", stream, subjects);
        }
    }

    /** A volume is too small for a backup and the limit of its server, or else was not measured. */
    record BackupMayFillVolume(ServerName server, long backupBytes, boolean isMeasured) implements DataWarning {
        @Override
        public String text() {
            return Messages.format(
                    """
                    The store backup of `%s` can fill its volume, which stops JetStream there. It keeps up to %s that
                    nats-server does not count, and %s. Delete it with `plan --prune` once you have checked the
                    streams, or apply with `--no-copy-stores`.""",
                    server,
                    ByteCounts.formatMegabytes(backupBytes),
                    isMeasured
                            ? "the volume has no room for both that and `max_file_store`"
                            : "the free space could not be checked");
        }
    }

    record KeptStoresDeleted() implements DataWarning {
        @Override
        public String text() {
            return Messages.joinLines("""
                These directories may have the only copy of messages that a failover lost. Extract what you need with
                `stretchc salvage` before you apply this plan.""");
        }
    }

    /**
     * Says where the stores of lost servers are kept, and how to read a stream from the first of them.
     *
     * @param places the stores, as {@code HOST:PATH}
     * @param download the command that prints the first store as a tar archive
     * @param directory where to unpack it
     */
    record OldStoresOnHosts(
            List<String> places, String download, String directory, String exampleStream, ServerVersion version)
            implements DataWarning {
        @Override
        public String text() {
            String allPlaces = places.stream()
                    .map(place -> Messages.quoteVerbatim(Messages.escapeControls(place)))
                    .collect(Collectors.joining(", "));
            String copy = ShellWord.quote(directory);
            return Messages.format("""
                    No old store is deleted. After this plan, the data is in %s. To read a stream from one of them, fetch \
                    it with `mkdir %s && %s | tar -C %s -xf -`, then run `stretchc salvage %s --stream %s \
                    --server-version %s --out salvaged`.""", allPlaces, copy, download, copy, copy, ShellWord.quote(exampleStream), version);
        }
    }

    record OldStoresKept() implements DataWarning {
        @Override
        public String text() {
            return Messages.joinLines("""
                Servers that keep their stores vote with the state from before their removal. After a failover, omit
                `--keep-stores`: empty stores are safer.""");
        }
    }

    record LastReplicaMayBeEmptied(List<StreamId> streams) implements DataWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s may lose [its|their] last replica, and come back EMPTY and accept writes: no reachable server has
                one. Back up the old stores before you apply this plan.""", streams);
        }
    }

    record OldStoresRequired() implements DataWarning {
        @Override
        public String text() {
            return Messages.joinLines("""
                Start the returning servers with their existing stores. Empty servers can elect a stream leader
                without the data, which is then discarded.""");
        }
    }

    record OldStoresMayHoldMessages(List<ServerModel> servers) implements DataWarning {
        private static final int MAX_LISTED_STORES = 8;

        @Override
        public String text() {
            List<String> stores = servers.stream()
                    .map(server -> Messages.quote(server.storeDir()) + " on " + Messages.sanitize(server.host()))
                    .toList();
            return Messages.format("""
                Move the old stores aside and keep them before you apply this plan: %s. They may have the last
                messages acknowledged before the outage, which `stretchc salvage` can extract. You can skip this if
                `lifecycle` has a `set_aside` command, or if the cluster is a lab.""", Messages.joinAbbreviated(stores, MAX_LISTED_STORES, MAX_LISTED_STORES));
        }
    }

    record StandInsReviveStreamsEmpty() implements DataWarning {
        @Override
        public String text() {
            return Messages.joinLines("""
                If a stream had all its replicas on the lost servers, it comes back EMPTY and accepts writes. This
                plan can detect that only for declared streams, so check the message counts of the others
                afterwards, and restore empty ones from a backup.""");
        }
    }

    record BackupUnusable(String reason) implements DataWarning {
        @Override
        public String text() {
            return Messages.format("A backup is unusable, and will not be restored: %s", reason);
        }
    }

    record StreamOnlyInBackup(StreamId stream) implements DataWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stream `%s` is known only from a backup, and will be restored. If it was deleted on purpose, move
                that backup elsewhere and create a new plan.""", stream);
        }
    }

    record StreamNotRecreated(StreamId stream, Cause cause, boolean revivedByRemovals) implements DataWarning {
        /** What keeps the failover from creating the stream again. */
        public enum Cause {
            NO_CREDENTIALS,
            UNDECLARED,
            TOO_FEW_SERVERS,
            REPLICA_MAY_RETURN
        }

        @Override
        public String text() {
            String explanation = switch (cause) {
                case NO_CREDENTIALS ->
                    "there are no credentials for its account. Its owner must delete it, then create or restore it.";
                case UNDECLARED -> "it is not in the topology. Delete it, then restore it from a backup.";
                case TOO_FEW_SERVERS -> "too few servers survive. Add servers to its placement.";
                case REPLICA_MAY_RETURN -> "other unreachable servers may still have a replica. Start them.";
            };
            String consequence = revivedByRemovals
                    ? "Once the lost peers are removed, it comes back EMPTY and accepts writes, so stop its"
                            + " publishers first if you want to restore it."
                    : "Until then, it is unavailable.";
            return Messages.format(
                    "Stream `%s` has no surviving replica and is not recreated: %s %s",
                    stream, explanation, consequence);
        }
    }

    record StandInsMayElectEmptyLeader(List<StreamId> streams) implements DataWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stop the publishers of %s until the failover is complete. The surviving servers had not persisted
                [its|their] creation when they stopped, so the stand-ins will probably elect an empty leader.
                `apply` then stops. Apply the repair that `stretchc plan TOPOLOGY` creates, which keeps the
                surviving messages, and resume this plan.""", streams);
        }
    }

    record DeletionsNotRepeatable(List<String> accounts) implements DataWarning {
        @Override
        public String text() {
            return Messages.format("""
                A server can miss purges and deletions when it stops, and `apply` cannot repeat those in %s without
                credentials. Unless the replicas match after a restart, it stops there. To avoid that, pass the
                credentials with `--account-context`.""", accounts);
        }
    }

    record GapsNotComparable(List<StreamId> streams) implements DataWarning {
        @Override
        public String text() {
            return Messages.format("""
                Not checked before replicas of %s are discarded: whether their gaps are at the same sequences. Counts and
                sizes are compared. Listing a replica needs the account's credentials, limits retention without message
                TTLs, room for two more consumers, and at most 2 million messages or 2 GB.""", streams);
        }
    }

    record RefillDiscardsWrites(List<StreamId> streams) implements DataWarning {
        @Override
        public String text() {
            return Messages.format("""
                Stop the publishers of %s until this plan is complete. Messages that the current leader acknowledges
                are discarded.""", streams);
        }
    }
}
