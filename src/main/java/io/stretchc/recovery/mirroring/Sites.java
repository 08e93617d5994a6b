package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.stages.Coordinator;
import io.stretchc.recovery.mirroring.state.Checkpoint;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** What the {@link Coordinator} needs of the two clusters. The simulator has an implementation of its own. */
public interface Sites {

    /** Observes these sites. Those that do not respond are listed as unreachable. */
    MirroredState observe(List<SiteName> sites) throws ApplyFailure, QueryFault;

    StreamHistory history();

    ControlStreams control();

    MessageArchive archive();

    /** Has the engine apply changes in the site of a stage, and returns when they are made. */
    void apply(Stage stage, StreamChanges changes) throws ApplyFailure, QueryFault, RecorderFault;

    /**
     * Sends the configuration of a stream that has no leader. The meta group stores it, and each replica applies it. Only
     * a leader would confirm that, so the next observation must (2.14.11, 2.15.4).
     */
    void updateWithoutLeader(SiteName site, StreamId stream, String config) throws QueryFault;

    /** Applies the plan of one cluster, as {@code apply} does. */
    void applySitePlan(Stage stage) throws ApplyFailure, QueryFault, RecorderFault;

    /** Refuses if a server of the site accepts connections. */
    void checkStopped(SiteName site) throws ApplyFailure, QueryFault;

    /**
     * Removes messages from a stream, as far as its settings allow.
     *
     * @param stored all messages that it has
     */
    void removeMessages(SiteName site, StreamId stream, SequenceSet unwanted, SequenceSet stored) throws QueryFault;

    /** Purges the chunks that belong to no object from an object store to which no client writes. */
    void purgeUnreferencedChunks(SiteName site, StreamId store) throws QueryFault;

    /** Purges the sequences before the first one of a stream. That removes no message, and brings all replicas to it. */
    void replicateFirstSequence(SiteName site, SiteStream stream) throws QueryFault;

    /**
     * Makes a promoted stream recognize the message IDs of its duplicate window, which a mirror in a cluster does not
     * track. Each ID is published again in an empty placeholder on the parked subject, and the placeholders are purged.
     *
     * @param minLastSequence further placeholders bring the last sequence up to this
     * @return why it is incomplete, as a clause; empty on success
     */
    Optional<String> registerMessageIds(SiteName site, SiteStream stream, long minLastSequence) throws QueryFault;

    /**
     * Reads a stream from a sequence on, and compares each message with the one in another stream of the site.
     *
     * @return the number of messages; empty if the other stream lacks one, or has another
     */
    OptionalLong countIfSaved(SiteName site, StreamId stream, long firstSequence, StreamId tail) throws QueryFault;

    /** Takes and verifies a backup of the messages of a stream, for a later {@link #apply} that restores it. */
    Backup backUp(SiteName site, StreamId stream) throws QueryFault;

    /** Returns the backups that were taken and not restored, also by an earlier run. */
    default KeptBackups keptBackups() {
        return KeptBackups.NONE;
    }

    /** Runs the command that moves the clients, or tells the operator to move them. */
    void moveClients(SiteName site) throws ApplyFailure;

    void saveCheckpoint(SiteName site, String account, Checkpoint checkpoint) throws QueryFault;
}
