package io.stretchc.application.mirroring;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.LocalCluster;
import io.stretchc.application.session.LostServerCheck;
import io.stretchc.application.session.MirroredFile;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.RecentIds;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.ManualDriver;
import io.stretchc.driver.ManualInstructions;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.nats.MessageIdRegistration;
import io.stretchc.nats.MessageRemoval;
import io.stretchc.nats.StreamComparer;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.mirroring.ControlStreams;
import io.stretchc.recovery.mirroring.KeptBackups;
import io.stretchc.recovery.mirroring.MessageArchive;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StagePlans;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.mirroring.state.Checkpoint;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.ProgressListener;
import io.stretchc.recovery.run.Recorder;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The two live clusters, for the coordinator and the planner. */
final class LiveSites implements Sites {
    /** The steps of a stage move no data between servers, except for restores, which come in batches. */
    private static final int MAX_CONCURRENT_STREAMS = 128;

    /** An undo must see the effects of the calls that were under way when a stage failed, or it leaves streams parked. */
    private static final Duration CALLS_IN_FLIGHT_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration MOVE_CLIENTS_TIMEOUT = Duration.ofMinutes(5);

    /** How long an update that nobody confirms waits for a rejection by the meta leader. */
    private static final Duration REJECTION_TIMEOUT = Duration.ofSeconds(1);

    private final Console console;
    private final Connection connection;
    private final MirroredFile file;
    private final SiteConnections connections;
    private final LiveStreamHistory history;
    private final Writes writes;
    private final DirectChanges directChanges;
    private int nextStepNumber = 1;

    /** Applies the plan of one cluster. */
    interface SitePlans {
        void apply(Stage stage) throws ApplyFailure, QueryFault, RecorderFault;
    }

    /**
     * What a command needs in order to change the sites.
     *
     * @param backupDirectory where a demotion keeps its backups
     */
    record Writes(Recorder journal, SitePlans sitePlans, String backupDirectory) {
        /** For commands that keep no journal, and have no stage that needs the rest. */
        static final Writes WITHOUT_PLAN = new Writes(
                entry -> {},
                stage -> {
                    throw new IllegalStateException("only apply runs the plan of a site");
                },
                "");
    }

    private final DemotionBackups backups;
    private final MessageArchive archive;
    private final Set<StepId> checkedStages = new HashSet<>();

    LiveSites(Console console, Connection connection, MirroredFile file, SiteConnections connections, Writes writes) {
        this.console = console;
        this.connection = connection;
        this.file = file;
        this.connections = connections;
        this.history = new LiveStreamHistory(connections);
        this.writes = writes;
        this.directChanges = new DirectChanges(connections::cluster, console.clock());
        this.backups = new DemotionBackups(connections, console.clock(), writes.backupDirectory());
        this.archive =
                new LiveMessageArchive(console, connections, file.topology().name());
    }

    @Override
    public MirroredState observe(List<SiteName> sites) throws ApplyFailure, QueryFault {
        directChanges.stopIfRefused();
        return connections.observe(sites);
    }

    @Override
    public StreamHistory history() {
        return history;
    }

    @Override
    public ControlStreams control() {
        return new LiveControlStreams(history.connections(), directChanges);
    }

    @Override
    public MessageArchive archive() {
        return archive;
    }

    @Override
    public void apply(Stage stage, StreamChanges changes) throws ApplyFailure, RecorderFault {
        if (!checkedStages.contains(stage.id())) {
            new DemotionPreflight(console, file.topology(), connections).check(stage);
            checkedStages.add(stage.id());
        }
        ResolvedTopology site = connections.topologyOf(stage.site()).withStreams(changes.declarations());
        Plan plan = new StagePlans(site, file.source()).create(stage, changes, nextStepNumber);
        nextStepNumber += plan.steps().size();
        var setup = new Engine.Setup(
                plan,
                site,
                new StageCluster(stage.site(), connections.cluster(stage.site()), changes, backups),
                new ManualDriver(plan, ManualInstructions.AS_PLANNED, question -> false),
                this::journalStep,
                console.clock(),
                new StepProgress(console),
                (snapshot, earlier, without) -> List.of(),
                new Consent("id", "", new TreeMap<>(), Consent.Copies.DECLINED),
                MAX_CONCURRENT_STREAMS,
                Long.MAX_VALUE);
        ExecutorService threads = Threads.growingPool("apply");
        try {
            new Engine(setup, new Progress(), threads).runWithIndependentConsumers();
        } finally {
            Threads.shutDown(threads, CALLS_IN_FLIGHT_TIMEOUT);
            backups.close();
        }
    }

    /** The end of one stage is not the end of the plan. */
    private void journalStep(Entry entry) throws RecorderFault {
        if (!(entry instanceof Entry.Finished)) {
            writes.journal().write(entry);
        }
    }

    /** A stage can have thousands of steps. The journal has them, and so has {@code --verbose}. */
    private record StepProgress(Console console) implements ProgressListener {
        private static final Logger LOG = LoggerFactory.getLogger(LiveSites.class);

        @Override
        public void say(String line) {
            LOG.debug("{}", line);
        }

        @Override
        public void waits(String what) {
            console.waits(what);
        }
    }

    @Override
    public void updateWithoutLeader(SiteName site, StreamId stream, String config) throws QueryFault {
        directChanges.permit(site);
        Optional<JetStreamApiError> rejection = history.connections()
                .find(site, stream.account())
                .ask(MessageReader.LOCAL_API + ".STREAM.UPDATE." + stream.name(), config, REJECTION_TIMEOUT)
                .error();
        if (rejection.isPresent()) {
            throw QueryFault.lost(Messages.format(
                    "cannot change stream `%s` in site `%s`: %s",
                    stream, site, Messages.sanitize(rejection.get().text())));
        }
    }

    @Override
    public void applySitePlan(Stage stage) throws ApplyFailure, QueryFault, RecorderFault {
        // That run takes the lock of its cluster. The lock of the other site still keeps a second apply out.
        connections.release(stage.site());
        writes.sitePlans().apply(stage);
    }

    @Override
    public void checkStopped(SiteName site) throws ApplyFailure, QueryFault {
        ResolvedTopology topology = connections.topologyOf(site);
        Console siteConsole = console.withSiteView(SiteView.ofServers(site));
        Connection siteConnection = connection.forSite(site);
        Optional<String> refusal;
        try {
            var live = new LiveTopology(
                    topology, null, file.hash(), List.of(), siteConnection.findLocalCluster(siteConsole, topology));
            refusal = new LostServerCheck(live, siteConnection.findCredentialsQuietly(siteConsole, topology))
                    .findRefusal(
                            new TreeSet<>(List.of(site)),
                            topology.backbone().name(),
                            ClusterSnapshot.ofStoppedCluster(topology.backbone()));
        } catch (CredentialsException e) {
            throw QueryFault.login(e.getMessage());
        }
        if (refusal.isPresent()) {
            throw ApplyFailure.refused(ApplyFailure.Reason.LOST_SERVER_RESPONDS, "%s", refusal.get());
        }
    }

    @Override
    public void removeMessages(SiteName site, StreamId stream, SequenceSet unwanted, SequenceSet stored)
            throws QueryFault {
        directChanges.permit(site);
        new MessageRemoval(connections.accounts(site).client(stream.account()), history.reader(site, stream))
                .remove(unwanted, stored);
    }

    @Override
    public void purgeUnreferencedChunks(SiteName site, StreamId store) throws QueryFault {
        directChanges.permit(site);
        JetStreamClient account = connections.accounts(site).client(store.account());
        for (String subject : history.listUnreferencedChunks(site, store)) {
            account.purgeSubject(store.name(), subject);
        }
    }

    @Override
    public void replicateFirstSequence(SiteName site, SiteStream stream) throws QueryFault {
        directChanges.permit(site);
        StreamId id = stream.id();
        connections
                .accounts(site)
                .client(id.account())
                .purgeBefore(id.name(), stream.stored().firstSequence());
    }

    @Override
    public Optional<String> registerMessageIds(SiteName site, SiteStream stream, long minLastSequence)
            throws QueryFault {
        directChanges.permit(site);
        StreamId id = stream.id();
        return new MessageIdRegistration(
                        connections.accounts(site).client(id.account()),
                        history.reader(site, id),
                        history.reader(site, id),
                        StreamForms.parkedSubject(id.name()),
                        countConcurrentStreams(id.account()))
                .run(RecentIds.NONE, minLastSequence);
    }

    private int countConcurrentStreams(String account) {
        long declared = file.topology().source().streams().stream()
                .filter(stream -> stream.account().text().equals(account))
                .count();
        boolean hasOthers = file.topology().applicationAccounts().contains(new AccountName(account));
        return (int) Math.min(hasOthers ? Long.MAX_VALUE : declared, LiveStreamHistory.MAX_CONCURRENT_QUERIES);
    }

    @Override
    public OptionalLong countIfSaved(SiteName site, StreamId stream, long firstSequence, StreamId tail)
            throws QueryFault {
        return new StreamComparer(connections.accounts(site).client(stream.account()))
                .countIfCopied(
                        stream.name(), firstSequence, lastStored(site, stream), tail.name(), lastStored(site, tail));
    }

    private long lastStored(SiteName site, StreamId stream) throws QueryFault {
        return history.findLast(site, stream).map(StoredMessage::sequence).orElse(0L);
    }

    @Override
    public Backup backUp(SiteName site, StreamId stream) throws QueryFault {
        return backups.take(site, stream);
    }

    @Override
    public KeptBackups keptBackups() {
        return backups;
    }

    @Override
    public void moveClients(SiteName site) throws ApplyFailure {
        directChanges.permitOrStop(site);
        console.say(Messages.format("Site `%s` accepts writes.", site));
        Optional<LocalCluster> lab = findLab(site);
        if (lab.isPresent()) {
            // The command would move the clients of the real clusters.
            console.say("  A lab does not run `move_clients`. Send the clients there now: "
                    + String.join(",", lab.get().credentials(List.of()).system().urls()));
            return;
        }
        List<String> command = file.topology().mirroring().moveClients().stream()
                .map(argument -> argument.replace("{site}", site.text()))
                .toList();
        if (command.isEmpty()) {
            console.say("  Send the clients there now: "
                    + String.join(",", connections.topologyOf(site).backbone().clientUrls()));
            return;
        }
        ProcessResult result = new ProcessRunner(console.environment())
                .run(command, Path.of("").toAbsolutePath(), MOVE_CLIENTS_TIMEOUT);
        if (!result.isSuccess()) {
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.CALL_FAILED, """
                    clients may not reach the new primary `%s`: the command `move_clients` failed

                    `%s`: %s

                    Fix the cause, then run this command again to resume.""", site, command.get(0), result.failureReason());
        }
    }

    private Optional<LocalCluster> findLab(SiteName site) throws ApplyFailure {
        try {
            return connection.forSite(site).findLocalCluster(console, connections.topologyOf(site));
        } catch (CredentialsException e) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.CALL_FAILED, "%s", e.getMessage());
        }
    }

    @Override
    public void saveCheckpoint(SiteName site, String account, Checkpoint checkpoint) throws QueryFault {
        directChanges.permit(site);
        JetStreamClient client = connections.accounts(site).client(account);
        client.retry("The checkpoint of account " + Messages.quote(account), Duration.ZERO, () -> {
            client.publish(ControlBucket.checkpointSubject(site), checkpoint.toJson());
            return checkpoint;
        });
    }
}
