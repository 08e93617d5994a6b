package io.stretchc.recovery.mirroring.simulate;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.cluster.snapshot.StreamSource;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.ControlStreams;
import io.stretchc.recovery.mirroring.MessageArchive;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.mirroring.state.Checkpoint;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.ReplicaProcesses;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.AssetIdentity;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Two clusters as far as mirroring concerns them. A mirror catches up whenever the sites are observed. */
public abstract class SimulatedSites implements Sites, StreamHistory, Clock {

    private final MirroredTopology topology;

    private final SortedMap<SiteName, SortedMap<StreamId, SimulatedStream>> running = new TreeMap<>();
    private final Set<SiteName> denyingWrites = new TreeSet<>();
    private final Map<StreamId, SimulatedStream> backups = new HashMap<>();
    private final Map<List<String>, Checkpoint> checkpoints = new HashMap<>();
    private Instant now;

    SimulatedSites(MirroredTopology topology, Instant start) {
        this.topology = topology;
        this.now = start;
    }

    /** Is called after the effect of each step on a stream or consumer. */
    public abstract void afterStep(SiteName site, StreamAction action) throws ApplyFailure;

    MirroredTopology topology() {
        return topology;
    }

    /** Returns the sites whose clients may not publish. The set may be changed. */
    public Set<SiteName> denyingWrites() {
        return denyingWrites;
    }

    /** Returns the sites that run, with their streams. Both maps may be changed. */
    public SortedMap<SiteName, SortedMap<StreamId, SimulatedStream>> running() {
        return running;
    }

    public Optional<SimulatedStream> find(SiteName site, StreamId stream) {
        return Optional.ofNullable(running.get(site)).map(streams -> streams.get(stream));
    }

    public boolean acceptsWrites(SiteName site, StreamId stream) {
        return !denyingWrites.contains(site)
                && find(site, stream)
                        .filter(found -> found.describe().acceptsWrites())
                        .isPresent();
    }

    OptionalInt countRespondingServers(SiteName site) {
        return OptionalInt.empty();
    }

    Map<StreamId, ReplicaProcesses> describeProcesses(SiteName site) {
        return Map.of();
    }

    /** Returns whether mirrors reach the other site. */
    boolean isLinked() {
        return running.size() == 2;
    }

    @Override
    public MirroredState observe(List<SiteName> sites) throws QueryFault {
        now = now.plusMillis(1);
        var observed = new TreeMap<SiteName, SiteState>();
        var unreachable = new TreeMap<SiteName, String>();
        for (SiteName site : sites) {
            if (running.containsKey(site)) {
                var streams = new TreeMap<StreamId, SiteStream>();
                streamsOf(site).forEach((id, stream) -> streams.put(id, stream.describe(catchUp(site, stream))));
                var identities = new HashMap<StreamId, AssetIdentity>();
                streamsOf(site).forEach((id, stream) -> identities.put(id, stream.identifyAt(now)));
                observed.put(
                        site,
                        new SiteState(
                                site,
                                /* hasMetaLeader= */ true,
                                streams,
                                CheckResult.YES,
                                identities,
                                describeProcesses(site),
                                countRespondingServers(site),
                                Set.of()));
            } else {
                unreachable.put(site, "");
            }
        }
        return new MirroredState(now, observed, unreachable);
    }

    /** Returns whether the stream is a mirror that reaches its origin. */
    private boolean catchUp(SiteName site, SimulatedStream stream) {
        StreamSource source = stream.form().mirror();
        if (source == null || (source.isExternal() && !isLinked())) {
            return false;
        }
        Optional<SimulatedStream> origin = find(
                source.isExternal() ? topology.otherSite(site) : site,
                new StreamId(stream.id.account(), source.name()));
        origin.ifPresent(found -> follow(stream, found, source.startSequence()));
        return origin.isPresent();
    }

    /** Copies the messages after the end of a mirror. It never notices that its earlier ones differ. */
    public void follow(SimulatedStream mirror, SimulatedStream origin, long startSequence) {
        mirror.append(origin.messages.tailMap(Math.max(mirror.lastSequence + 1, startSequence)));
    }

    private SortedMap<StreamId, SimulatedStream> streamsOf(SiteName site) {
        return Objects.requireNonNull(running.get(site));
    }

    public SimulatedStream get(SiteName site, StreamId stream) {
        return find(site, stream).orElseThrow();
    }

    @Override
    public void apply(Stage stage, StreamChanges changes) throws ApplyFailure {
        for (StreamAction action : changes.actions()) {
            apply(stage.site(), action, changes);
        }
    }

    private void apply(SiteName site, StreamAction action, StreamChanges changes) throws ApplyFailure {
        StreamId id = action.stream();
        if (action.consumerAction().isPresent()) {
            find(site, id)
                    .ifPresent(stream -> stream.apply(action.consumerAction().orElseThrow()));
        } else if (action.backup() != null) {
            SimulatedStream restored = Objects.requireNonNull(backups.remove(id));
            restored.setConfig(changes.restoredConfig(id, restored.form().config()));
            streamsOf(site).put(id, restored);
        } else if (action.is(Trait.CREATES_STREAM)) {
            streamsOf(site).computeIfAbsent(id, absent -> SimulatedStream.of(changes.declarationOf(id)));
        } else if (action.is(Trait.DELETES_STREAM)) {
            streamsOf(site).remove(id);
        } else {
            find(site, id)
                    .ifPresent(stream ->
                            stream.setConfig(StreamEdit.apply(stream.form().config(), action.settingChanges())));
        }
        afterStep(site, action);
    }

    @Override
    public void updateWithoutLeader(SiteName site, StreamId stream, String config) throws QueryFault {
        get(site, stream).setConfig(config);
    }

    @Override
    public void applySitePlan(Stage stage) throws ApplyFailure {
        SiteName site = stage.site();
        if (stage.kind() == Stage.Kind.FENCE) {
            running.remove(site);
            return;
        }
        running.computeIfAbsent(site, stopped -> start(stage.view()));
        if (stage.view().deniesWrites()) {
            denyingWrites.add(site);
        } else {
            denyingWrites.remove(site);
        }
        Plan plan = stage.plan();
        if (plan == null) {
            return;
        }
        Map<StreamId, StreamSpec> forms = topology().resolve(stage.view()).source().streams().stream()
                .collect(Collectors.toMap(StreamId::of, stream -> stream));
        var declared = new StreamChanges(List.of(), forms, List.of());
        for (Step step : plan.steps()) {
            StreamAction action = step.action().streamAction().orElse(null);
            if (action != null && action.backup() == null) {
                apply(site, action, declared);
            }
        }
    }

    /** Returns the streams with which a site starts that was down. */
    abstract SortedMap<StreamId, SimulatedStream> start(SiteView view);

    @Override
    public void checkStopped(SiteName site) throws ApplyFailure {
        if (running.containsKey(site)) {
            throw ApplyFailure.refused(ApplyFailure.Reason.LOST_SERVER_RESPONDS, "site `%s` is running", site);
        }
    }

    @Override
    public void removeMessages(SiteName site, StreamId stream, SequenceSet unwanted, SequenceSet stored) {
        get(site, stream).messages.keySet().removeIf(unwanted::contains);
    }

    /** A simulated message has no content to save. */
    @Override
    public MessageArchive archive() {
        return new MessageArchive() {
            @Override
            public Optional<Part> saveNewest(SiteName site, StreamId stream, SequenceSet messages, long minBytes) {
                return Optional.empty();
            }

            @Override
            public void announce(StreamId stream, List<Part> parts) {}
        };
    }

    @Override
    public Optional<StoredMessage> findFirst(SiteName site, StreamId stream, String filter) {
        return findNext(site, stream, 1);
    }

    @Override
    public Optional<Set<String>> listSubjects(SiteName site, StreamId stream) {
        return Optional.empty();
    }

    /** A simulated message has no subject. */
    @Override
    public Set<String> listUnreferencedChunks(SiteName site, StreamId store) {
        return Set.of();
    }

    @Override
    public Map<String, String> listChunksByObject(SiteName site, StreamId store) {
        return Map.of();
    }

    @Override
    public SequenceSet listFormerObjectNames(SiteName site, StreamId store) {
        return SequenceSet.EMPTY;
    }

    @Override
    public void listMessages(SiteName site, StreamId id, long first, long last, Consumer<StoredMessage> action) {
        get(site, id)
                .messages
                .subMap(first, true, last, true)
                .forEach((sequence, time) ->
                        action.accept(new StoredMessage(sequence, "", time, /* provenance= */ null)));
    }

    @Override
    public boolean hasMessagesAfter(SiteName site, StreamId stream, String subject, long sequence, long count) {
        return subject.isEmpty()
                && get(site, stream).messages.tailMap(sequence, false).size() >= count;
    }

    @Override
    public long readSize(SiteName site, StreamId stream, long sequence) {
        return 1;
    }

    @Override
    public void purgeUnreferencedChunks(SiteName site, StreamId store) {}

    /** A simulated stream has no followers. */
    @Override
    public void replicateFirstSequence(SiteName site, SiteStream stream) throws QueryFault {}

    @Override
    public Optional<String> registerMessageIds(SiteName site, SiteStream stream, long minLastSequence)
            throws QueryFault {
        SimulatedStream promoted = get(site, stream.id());
        promoted.lastSequence = Math.max(promoted.lastSequence, minLastSequence);
        return Optional.empty();
    }

    @Override
    public Backup backUp(SiteName site, StreamId stream) {
        SimulatedStream backup = get(site, stream).copyWithoutConsumers();
        backups.put(stream, backup);
        return new Backup(stream.path(), "", "", 0, 1, backup.messages.size(), backup.lastSequence);
    }

    @Override
    public void moveClients(SiteName site) throws ApplyFailure {}

    @Override
    public void saveCheckpoint(SiteName site, String account, Checkpoint checkpoint) {
        checkpoints.put(List.of(site.text(), account), checkpoint);
    }

    @Override
    public ControlStreams control() {
        return new SimulatedControlStreams(this);
    }

    // The history of the streams

    @Override
    public StreamHistory history() {
        return this;
    }

    @Override
    public Optional<StoredMessage> findNext(SiteName site, StreamId id, long sequence) {
        SimulatedStream stream = get(site, id);
        return stream.find(stream.messages.ceilingEntry(sequence));
    }

    @Override
    public Optional<StoredMessage> findAfter(SiteName site, StreamId id, Instant time) {
        SimulatedStream stream = get(site, id);
        return stream.messages.entrySet().stream()
                .filter(message -> message.getValue().isAfter(time))
                .findFirst()
                .flatMap(stream::find);
    }

    @Override
    public Optional<StoredMessage> findLast(SiteName site, StreamId id) {
        SimulatedStream stream = get(site, id);
        return stream.find(stream.messages.lastEntry());
    }

    @Override
    public long readLastSequence(SiteName site, StreamId stream) {
        return get(site, stream).lastSequence;
    }

    @Override
    public StoredSequences readSequences(SiteName site, StreamId id) {
        SimulatedStream stream = get(site, id);
        SiteStream.Contents contents = stream.describe().stored();
        return new StoredSequences(
                SequenceSet.of(stream.messages.keySet().stream().mapToLong(Long::longValue)),
                Optional.of(SequenceSet.EMPTY),
                Optional.empty(),
                stream.lastSequence,
                new StoredSequences.Usage(contents.startSequence(), contents.messages(), contents.bytes()),
                now);
    }

    /** A simulated stream is older than all its messages. */
    @Override
    public Instant readCreationTime(SiteName site, StreamId stream) {
        return Instant.EPOCH;
    }

    @Override
    public boolean awaitSequence(SiteName site, StreamId id, long sequence) {
        SimulatedStream mirror = get(site, id);
        long earlier = -1;
        while (mirror.lastSequence < sequence && mirror.lastSequence > earlier) {
            earlier = mirror.lastSequence;
            catchUp(site, mirror);
        }
        return mirror.lastSequence >= sequence;
    }

    @Override
    public Optional<Checkpoint> findCheckpoint(SiteName site, String account) {
        return Optional.ofNullable(checkpoints.get(List.of(site.text(), account)));
    }

    @Override
    public Optional<String> findRecord(SiteName site, String account, String key) throws QueryFault {
        return Optional.ofNullable(
                new SimulatedControlStreams(this).records(site, account).get(key));
    }

    @Override
    public List<String> listRecords(SiteName site, String account, String keyPattern) throws QueryFault {
        return new SimulatedControlStreams(this).listRecords(site, account, keyPattern);
    }

    @Override
    public <T, R> List<R> queryEach(List<T> items, Query<T, R> query) throws QueryFault {
        var results = new ArrayList<R>();
        for (T item : items) {
            results.add(query.run(item));
        }
        return results;
    }

    // Simulated time

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public long nanos() {
        return ChronoUnit.NANOS.between(Instant.EPOCH, now);
    }

    @Override
    public void pause(Duration duration) {
        now = now.plus(duration);
    }
}
