package io.stretchc.recovery.mirroring.simulate;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.ControlStreams;
import io.stretchc.recovery.mirroring.Ledger;
import io.stretchc.recovery.mirroring.MessageArchive;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.ReplicaAgreement;
import io.stretchc.recovery.mirroring.state.ReplicaProcesses;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Two simulated clusters with clients, a link and faults. The {@link Rules} are checked after every step. */
public class ModelSites extends SimulatedSites {
    public static final SiteName EAST = new SiteName("east");
    public static final SiteName WEST = new SiteName("west");
    public static final StreamId ORDERS = new StreamId("APP", "ORDERS");
    public static final StreamId SETTINGS = new StreamId("OPS", "KV_SETTINGS");
    public static final StreamId JOBS = new StreamId("APP", "JOBS");
    public static final StreamId FILES = new StreamId("APP", "OBJ_FILES");
    public static final List<StreamId> STREAMS = List.of(ORDERS, SETTINGS, JOBS);

    /** Sites whose servers are down, with what they have stored. */
    public final SortedMap<SiteName, SortedMap<StreamId, SimulatedStream>> stopped = new TreeMap<>();
    /** Sites that run, but that stretchc cannot reach. */
    public final Set<SiteName> hidden = new TreeSet<>();
    /** Sites whose hosts a driver reaches, so that it can fence and start their servers. */
    public final Set<SiteName> managed = new TreeSet<>();

    public final Set<StreamId> leaderless = new HashSet<>();
    /** The result of comparing the replicas of ORDERS, for each site in which they do not match. */
    public final Map<SiteName, ReplicaAgreement> replicas = new TreeMap<>();

    /** The servers with a complete replica of ORDERS, if its leader lacks messages. */
    public List<ServerName> betterLeaders = List.of();

    /** When ORDERS was created, for each site in which that matters. */
    public final Map<SiteName, Instant> creationTimes = new TreeMap<>();

    /** When the servers of a site last restarted, as far as a test says so. */
    private final Map<SiteName, Instant> restarts = new TreeMap<>();

    /** The messages of ORDERS that the servers of east report as lost. */
    public SequenceSet reportedLost = SequenceSet.EMPTY;

    /** Whether a stream has so many gaps that its leader cannot be asked for that report. */
    public boolean isLossReportTooLarge;

    /** Whether a listing omits that report unless it is asked for. */
    public boolean isLossReportSlow;

    /** The processes with a replica in east, if a test names them. The first in the alphabet leads. */
    public Set<String> replicasOfEast = Set.of();

    /** When the leaders were elected, if a test says so. */
    public Optional<Instant> election = Optional.empty();

    /** The subjects of the messages for which a test names one. */
    private final Map<Instant, String> subjects = new TreeMap<>();

    /** For each message that describes an object, the subject of its chunks. */
    private final Map<Instant, String> describedChunks = new TreeMap<>();

    /** Whether a request to remove messages succeeds without an effect. */
    public boolean ignoresRemovals;

    public OptionalInt respondingServers = OptionalInt.empty();
    public Ledger ledger = new Ledger();
    public SiteName clients = EAST;
    public boolean isLinkCut;
    /** Whether a mirror copies only one message between two observations. */
    public boolean isLagging;

    public int observationsToFail;

    /** Whether records and guards cannot be saved. */
    public boolean rejectsControlWrites;

    /** The sequences that were saved from each site before their removal. */
    public final Map<SiteName, Set<Long>> archived = new TreeMap<>();

    /** How many further messages the archive takes. */
    public int roomInArchive = Integer.MAX_VALUE;

    /** The steps that the servers refuse. */
    public Predicate<StreamAction> rejects = action -> false;

    /** Runs when a listing of subjects has found its end, and has not read a message yet. */
    public Consumer<SiteName> duringListing = site -> {};

    public StepHook hook = step -> {};
    /** The topology of the plan that is being applied. */
    public @Nullable MirroredTopology applied;

    private final Rules rules = new Rules(this);

    /** Runs after the effect of each step, so a failure that it throws is that of a request whose reply was lost. */
    public interface StepHook {
        void after(String step) throws ApplyFailure;
    }

    public ModelSites(MirroredTopology topology) {
        super(topology, Instant.parse("2030-01-01T12:00:00Z"));
    }

    /** Creates a copy without the hook. */
    public ModelSites(ModelSites original) {
        super(original.topology(), original.now());
        original.running().forEach((site, streams) -> running().put(site, copyOf(streams)));
        original.stopped.forEach((site, streams) -> stopped.put(site, copyOf(streams)));
        denyingWrites().addAll(original.denyingWrites());
        managed.addAll(original.managed);
        ledger = original.ledger.copy();
        clients = original.clients;
        isLinkCut = original.isLinkCut;
        isLagging = original.isLagging;
        rules.noteSplitStreams();
    }

    private static SortedMap<StreamId, SimulatedStream> copyOf(SortedMap<StreamId, SimulatedStream> streams) {
        var copies = new TreeMap<StreamId, SimulatedStream>();
        streams.forEach((id, stream) -> {
            SimulatedStream copy = stream.copyWithoutConsumers();
            copy.consumers.putAll(stream.consumers);
            copies.put(id, copy);
        });
        return copies;
    }

    public Rules rules() {
        return rules;
    }

    /** Returns the streams of a site, whether or not it runs. */
    public SortedMap<StreamId, SimulatedStream> stored(SiteName site) {
        return running().getOrDefault(site, stopped.getOrDefault(site, new TreeMap<>()));
    }

    // What clients do

    /** Publishes a message if the site accepts it. */
    public void publish(SiteName site, StreamId id) {
        if (acceptsWrites(site, id)) {
            pause(Duration.ofMillis(1));
            SimulatedStream stream = get(site, id);
            stream.messages.put(++stream.lastSequence, now());
            ledger.acknowledge(id, now());
        }
    }

    public void publish(SiteName site, StreamId id, int count) {
        IntStream.range(0, count).forEach(i -> publish(site, id));
    }

    public void publish(SiteName site, StreamId id, String subject) {
        publish(site, id);
        subjects.put(now(), subject);
    }

    /** Stores the description of an object in FILES. */
    public void describeObject(SiteName site, String name, String chunks) {
        publish(site, FILES, name);
        describedChunks.put(now(), chunks);
    }

    /** Lets each consumer that is not paused receive and acknowledge its next message. */
    public void consume(SiteName site, StreamId id) {
        find(site, id)
                .ifPresent(stream -> stream.consumers.replaceAll((name, consumer) -> {
                    Map.Entry<Long, Instant> next =
                            stream.messages.higherEntry(consumer.ackFloor().orElse(Long.MAX_VALUE));
                    if (next == null || consumer.isPausedAt(now())) {
                        return consumer;
                    }
                    ledger.receive(name, next.getValue());
                    return new SiteConsumer(name, consumer.config(), OptionalLong.of(next.getKey()));
                }));
    }

    /** Publishes and consumes wherever that is possible. */
    public void runClients() {
        for (SiteName site : running().keySet()) {
            for (StreamId stream : STREAMS) {
                publish(site, stream);
                consume(site, stream);
            }
        }
    }

    public void deleteMessages(SiteName site, long... sequences) {
        LongStream.of(sequences)
                .forEach(sequence -> ledger.delete(
                        Objects.requireNonNull(get(site, ORDERS).messages.remove(sequence))));
    }

    public void deleteLastMessage(SiteName site, StreamId id) {
        Optional.ofNullable(get(site, id).messages.pollLastEntry()).ifPresent(last -> ledger.delete(last.getValue()));
    }

    // Faults

    public void lose(SiteName site) {
        Optional.ofNullable(running().remove(site)).ifPresent(streams -> stopped.put(site, streams));
    }

    /** Starts a site without a plan, as when its power returns. */
    public void bringBack(SiteName site) {
        Optional.ofNullable(stopped.remove(site)).ifPresent(streams -> running().put(site, streams));
        rules.noteSplitStreams();
    }

    /** Restarts all servers of a site, whose stores then lack these messages of ORDERS. */
    public void restart(SiteName site, long... lost) {
        pause(Duration.ofMillis(1));
        restarts.put(site, now());
        reportedLost = SequenceSet.EMPTY;
        LongStream.of(lost).forEach(sequence -> get(site, ORDERS).messages.remove(sequence));
    }

    /** Takes the last sequences of a stream, which it then uses again, as after a power failure. */
    public void rollBack(SiteName site, StreamId id, int sequences) {
        SimulatedStream stream = Objects.requireNonNull(stored(site).get(id));
        stream.lastSequence = Math.max(0, stream.lastSequence - sequences);
        Map<Long, Instant> lost = stream.messages.tailMap(stream.lastSequence + 1);
        SimulatedStream other = stored(topology().otherSite(site)).get(id);
        lost.values().stream()
                .filter(message -> other == null || !other.messages.containsValue(message))
                .forEach(ledger::delete);
        lost.clear();
        stream.consumers.replaceAll((name, consumer) -> new SiteConsumer(
                name,
                consumer.config(),
                OptionalLong.of(
                        Math.min(stream.lastSequence, consumer.ackFloor().orElseThrow()))));
    }

    /** Lets the mirrors copy, as they do at each observation. */
    public void letMirrorsCopy() throws QueryFault {
        super.observe(topology().sites());
    }

    // The simulation

    @Override
    public MirroredTopology topology() {
        return Objects.requireNonNullElse(applied, super.topology());
    }

    @Override
    OptionalInt countRespondingServers(SiteName site) {
        return respondingServers;
    }

    @Override
    Map<StreamId, ReplicaProcesses> describeProcesses(SiteName site) {
        Optional<Instant> restart = Optional.ofNullable(restarts.get(site));
        Set<String> ids = site.equals(EAST) && !replicasOfEast.isEmpty()
                ? replicasOfEast
                : Set.of("1 " + restart, "2 " + restart);
        var processes = new ReplicaProcesses(ids, ids.stream().sorted().findFirst(), restart);
        return Map.of(ORDERS, processes, FILES, processes);
    }

    @Override
    public StoredSequences readSequences(SiteName site, StreamId id) {
        return list(site, id, findLossReport(site, id).filter(report -> !isLossReportSlow));
    }

    @Override
    public Optional<StoredSequences> findSequencesWithLosses(SiteName site, StreamId id) {
        return findLossReport(site, id).map(report -> list(site, id, Optional.of(report)));
    }

    private Optional<SequenceSet> findLossReport(SiteName site, StreamId id) {
        SequenceSet lost = site.equals(EAST) && id.equals(ORDERS) ? reportedLost : SequenceSet.EMPTY;
        return isLossReportTooLarge ? Optional.empty() : Optional.of(lost);
    }

    private StoredSequences list(SiteName site, StreamId id, Optional<SequenceSet> lost) {
        StoredSequences listed = super.readSequences(site, id);
        return new StoredSequences(
                listed.stored(), lost, election, listed.lastSequence(), listed.usage(), listed.time());
    }

    @Override
    public void listMessages(SiteName site, StreamId id, long first, long last, Consumer<StoredMessage> action) {
        List<Long> sequences = List.copyOf(
                get(site, id).messages.subMap(first, true, last, true).keySet());
        duringListing.accept(site);
        for (long sequence : sequences) {
            Optional.ofNullable(get(site, id).messages.get(sequence))
                    .ifPresent(
                            message -> action.accept(new StoredMessage(sequence, subjectOf(message), message, null)));
        }
    }

    @Override
    public boolean hasMessagesAfter(SiteName site, StreamId id, String subject, long sequence, long count) {
        return get(site, id).messages.tailMap(sequence, false).values().stream()
                        .filter(message -> subjectOf(message).equals(subject))
                        .count()
                >= count;
    }

    @Override
    public Map<String, String> listChunksByObject(SiteName site, StreamId store) {
        var chunks = new TreeMap<String, String>();
        get(site, store).messages.values().stream()
                .filter(describedChunks::containsKey)
                .forEach(message -> chunks.put(subjects.get(message), describedChunks.get(message)));
        return chunks;
    }

    @Override
    public SequenceSet listFormerObjectNames(SiteName site, StreamId store) {
        var seen = new HashSet<String>();
        return SequenceSet.of(get(site, store).messages.descendingMap().entrySet().stream()
                .filter(message -> describedChunks.containsKey(message.getValue()))
                .filter(message -> !seen.add(describedChunks.get(message.getValue())))
                .mapToLong(Map.Entry::getKey)
                .sorted());
    }

    @Override
    boolean isLinked() {
        return super.isLinked() && !isLinkCut;
    }

    @Override
    public void follow(SimulatedStream mirror, SimulatedStream origin, long startSequence) {
        if (isLagging) {
            Optional.ofNullable(origin.messages.ceilingEntry(Math.max(mirror.lastSequence + 1, startSequence)))
                    .ifPresent(next -> mirror.append(Map.ofEntries(next)));
        } else {
            super.follow(mirror, origin, startSequence);
        }
    }

    @Override
    public MirroredState observe(List<SiteName> sites) throws QueryFault {
        if (observationsToFail > 0) {
            observationsToFail--;
            throw QueryFault.lost("a server has not reported all its streams");
        }
        MirroredState state = super.observe(sites);
        for (SiteName site : hidden) {
            if (state.sites().remove(site) != null) {
                state.unreachable().put(site, "");
            }
        }
        for (SiteState site : state.sites().values()) {
            Optional.ofNullable(replicas.get(site.site()))
                    .ifPresent(result ->
                            site.streams().computeIfPresent(ORDERS, (id, stream) -> withReplicas(stream, result)));
            leaderless.forEach(id -> site.streams()
                    .computeIfPresent(
                            id,
                            (key, stream) ->
                                    new SiteStream(id, stream.form(), null, /* hasOriginContact= */ false, List.of())));
        }
        return state;
    }

    private SiteStream withReplicas(SiteStream stream, ReplicaAgreement result) {
        SiteStream.Contents stored = stream.stored();
        var contents = new SiteStream.Contents(
                stored.firstSequence(),
                stored.lastSequence(),
                stored.messages(),
                stored.bytes(),
                stored.lastSequence(),
                result,
                result == ReplicaAgreement.LEADER_INCOMPLETE ? betterLeaders : List.of());
        return new SiteStream(stream.id(), stream.form(), contents, stream.hasOriginContact(), stream.consumers());
    }

    @Override
    public void removeMessages(SiteName site, StreamId stream, SequenceSet unwanted, SequenceSet stored) {
        if (!ignoresRemovals) {
            super.removeMessages(site, stream, unwanted, stored);
        }
    }

    /** Each message takes 1 MiB. */
    @Override
    public MessageArchive archive() {
        return new MessageArchive() {
            @Override
            public Optional<Part> saveNewest(SiteName site, StreamId id, SequenceSet messages, long minBytes)
                    throws Unwritable {
                var newest = new TreeMap<Long, String>();
                get(site, id).messages.descendingMap().entrySet().stream()
                        .filter(message -> messages.contains(message.getKey()))
                        .limit(minBytes >> 20)
                        .forEach(message -> newest.put(message.getKey(), subjectOf(message.getValue())));
                if (newest.size() > roomInArchive) {
                    throw new Unwritable("the disk is full");
                }
                roomInArchive -= newest.size();
                archived.computeIfAbsent(site, absent -> new TreeSet<>()).addAll(newest.keySet());
                return Optional.ofNullable(newest.firstEntry())
                        .map(first -> new Part(first.getKey(), newest.size(), Set.copyOf(newest.values()), "file"));
            }

            @Override
            public void announce(StreamId stream, List<Part> parts) {}
        };
    }

    @Override
    public Optional<StoredMessage> findFirst(SiteName site, StreamId id, String filter) {
        return get(site, id).messages.entrySet().stream()
                .map(message ->
                        new StoredMessage(message.getKey(), subjectOf(message.getValue()), message.getValue(), null))
                .filter(message -> Subjects.covers(filter, message.subject()))
                .findFirst();
    }

    private String subjectOf(Instant message) {
        return subjects.getOrDefault(message, "");
    }

    @Override
    public Instant readCreationTime(SiteName site, StreamId stream) {
        return creationTimes.getOrDefault(site, Instant.EPOCH);
    }

    @Override
    public void apply(Stage stage, StreamChanges changes) throws ApplyFailure {
        requireRunning(stage.site());
        if (changes.actions().stream().anyMatch(action -> action.is(Trait.MOVES_LEADER))) {
            replicas.put(stage.site(), ReplicaAgreement.FOLLOWER_INCOMPLETE);
        }
        if (changes.actions().stream().anyMatch(rejects)) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.CALL_FAILED, "a step was rejected");
        }
        super.apply(stage, changes);
    }

    @Override
    public ControlStreams control() {
        return new SimulatedControlStreams(this) {
            @Override
            public void saveRecord(SiteName site, String account, String key, String value) throws QueryFault {
                requireAccepted();
                super.saveRecord(site, account, key, value);
            }

            @Override
            public void saveGuard(SiteName site, StreamSpec guard) throws QueryFault {
                requireAccepted();
                super.saveGuard(site, guard);
            }

            private void requireAccepted() throws QueryFault {
                if (rejectsControlWrites) {
                    throw QueryFault.lost("the account has no storage left");
                }
            }
        };
    }

    private void requireRunning(SiteName site) throws ApplyFailure {
        if (!running().containsKey(site)) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.CALL_FAILED, "site `%s` is down", site);
        }
    }

    @Override
    public void applySitePlan(Stage stage) throws ApplyFailure {
        SiteName site = stage.site();
        if (stage.kind() == Stage.Kind.FENCE) {
            if (managed.contains(site)) {
                lose(site);
            }
        } else {
            if (stopped.containsKey(site)
                    && !(managed.contains(site) && stage.view().deniesWrites())) {
                requireRunning(site);
            }
            super.applySitePlan(stage);
        }
        rules.checkSingleWriter(stage.id().text());
        hook.after(stage.id().text());
    }

    @Override
    SortedMap<StreamId, SimulatedStream> start(SiteView view) {
        return Objects.requireNonNullElseGet(stopped.remove(view.site()), TreeMap::new);
    }

    @Override
    public void afterStep(SiteName site, StreamAction action) throws ApplyFailure {
        String step = site + ": " + action.describe();
        rules.checkSingleWriter(step);
        rules.checkNoConsumerSkips(step);
        hook.after(step);
        requireRunning(site);
    }

    /** Like the real registration, this uses up sequences. */
    @Override
    public Optional<String> registerMessageIds(SiteName site, SiteStream stream, long minLastSequence)
            throws QueryFault {
        if (stream.id().equals(ORDERS)) {
            get(site, ORDERS).lastSequence += 2;
        }
        return super.registerMessageIds(site, stream, minLastSequence);
    }

    @Override
    public OptionalLong countIfSaved(SiteName site, StreamId stream, long firstSequence, StreamId tail)
            throws QueryFault {
        Map<Long, Instant> unmirrored = get(site, stream).messages.tailMap(firstSequence);
        return get(site, tail).messages.entrySet().containsAll(unmirrored.entrySet())
                ? OptionalLong.of(unmirrored.size())
                : OptionalLong.empty();
    }

    @Override
    public void moveClients(SiteName site) throws ApplyFailure {
        clients = site;
        hook.after("move the clients");
    }
}
