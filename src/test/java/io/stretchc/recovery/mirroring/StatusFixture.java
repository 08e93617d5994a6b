package io.stretchc.recovery.mirroring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.Topologies;
import io.stretchc.change.survival.FaultTolerance;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.cluster.snapshot.StreamEnds;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.state.Checkpoint;
import io.stretchc.recovery.mirroring.state.Fork;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.mirroring.status.MirroredStatus;
import io.stretchc.recovery.mirroring.status.MirroringAssessment;
import io.stretchc.recovery.mirroring.status.MirroringStatus;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.render.status.MetricsMirroredStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Two mirrored clusters as {@code status} observes them. Site east is the primary, and ORDERS has three messages. */
public final class StatusFixture implements StreamHistory {
    public static final SiteName EAST = new SiteName("east");
    public static final SiteName WEST = new SiteName("west");
    public static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    public static final StreamId ORDERS = new StreamId("APP", "ORDERS");
    public static final StreamId JOBS = new StreamId("APP", "JOBS");

    static final StreamId GUARD = new StreamId("APP", "stretchc_guard_west");

    private static final String TOPOLOGY = """
            format: 1
            cluster:
              name: SHOP
              server_version: 2.15.4
              mirroring: { primary: %s, authorization: { user: link, password: { env: LINK_PASSWORD } } }
            defaults: { store_dir: /var/lib/nats }
            sites:
              - { name: east, servers: [{ name: east_1, host: e1.example.net }] }
              - { name: west, servers: [{ name: west_1, host: w1.example.net }] }
            accounts:
              - { name: SYS, system: true, users: [{ user: admin, password: { env: ADMIN_PASSWORD } }] }
              - { name: APP, users: [{ user: app, password: { env: APP_PASSWORD }, context: { name: app } }] }
            streams:
              - { name: ORDERS, account: APP, subjects: ["orders.>"], consumers: [{ name: billing }] }
              - { name: JOBS, account: APP, subjects: ["jobs.>"], retention: workqueue, mirroring: false }
            """;

    private final SortedMap<SiteName, SortedMap<StreamId, Stored>> sites = new TreeMap<>();
    private final Set<SiteName> unreachable = new TreeSet<>();
    private SiteName declaredPrimary = EAST;
    public Optional<Checkpoint> checkpoint = Optional.of(new Checkpoint(0, NOW.minusSeconds(8), new TreeMap<>()));
    public boolean rejectsRequests;
    public int messageRequests;

    /** A stream in one site. */
    public static final class Stored {
        public final ObjectNode config = JsonNodeFactory.instance.objectNode();
        public final NavigableMap<Long, Instant> messages = new TreeMap<>();
        public final List<SiteConsumer> consumers = new ArrayList<>();
        public boolean hasContact;
        public boolean hasLeader = true;

        /** Appends a message for each age, in seconds. */
        public void append(long... ages) {
            LongStream.of(ages).forEach(age -> messages.put(lastSequence() + 1, NOW.minusSeconds(age)));
        }

        public void listenOn(String subject) {
            config.remove("mirror");
            config.putArray("subjects").add(subject);
        }

        public void addConsumer(String name, String config) {
            consumers.add(new SiteConsumer(name, config, OptionalLong.of(0)));
        }

        long firstSequence() {
            return messages.isEmpty() ? 0 : messages.firstKey();
        }

        long lastSequence() {
            return messages.isEmpty() ? 0 : messages.lastKey();
        }

        SiteStream observe(StreamId id) {
            var contents = new SiteStream.Contents(firstSequence(), lastSequence(), messages.size(), 0);
            return new SiteStream(id, config.toString(), hasLeader ? contents : null, hasContact, consumers);
        }
    }

    private StatusFixture() {}

    public static StatusFixture healthy() {
        var fixture = new StatusFixture();
        Stream.of(EAST, WEST).forEach(site -> fixture.recordRoles(site, SiteRoles.initial(EAST)));
        fixture.stream(EAST, JOBS).listenOn("jobs.>");
        fixture.stream(WEST, GUARD)
                .config
                .putArray("subjects")
                .add("jobs._stretchc_guard")
                .add("orders._stretchc_guard");
        Stored origin = fixture.origin();
        origin.listenOn("orders.>");
        origin.append(300, 200, 100);
        origin.addConsumer("billing", "{}");
        Stored mirror = fixture.mirror();
        mirror.config
                .putObject("mirror")
                .put("name", "ORDERS")
                .putObject("external")
                .put("api", "$JS.east.API");
        mirror.append(300, 200, 100);
        mirror.hasContact = true;
        mirror.addConsumer("billing", origin.consumers.get(0).configOfCopy(NOW));
        return fixture;
    }

    /** Returns the sites after a failover to west. Site east is back, with its streams as they were. */
    public static StatusFixture failedOver() {
        StatusFixture fixture = healthy();
        fixture.recordRoles(WEST, SiteRoles.initial(EAST).afterFailoverTo(WEST));
        fixture.streamsOf(WEST).remove(GUARD);
        Stored promoted = fixture.mirror();
        promoted.listenOn("orders.>");
        promoted.consumers.clear();
        ObjectNode metadata = promoted.config.putObject("metadata").put(SiteRoles.EPOCH_KEY, "1");
        new Fork(3, NOW.minusSeconds(100), 3).toMetadata().forEach(metadata::put);
        return fixture;
    }

    public StatusFixture declaringPrimary(SiteName site) {
        declaredPrimary = site;
        return this;
    }

    public StatusFixture without(SiteName site) {
        unreachable.add(site);
        mirror().hasContact = false;
        return this;
    }

    public StatusFixture withoutMirror() {
        streamsOf(WEST).remove(ORDERS);
        return this;
    }

    public void recordRoles(SiteName site, SiteRoles roles) {
        StreamSpec bucket = topology().controlBuckets(site, roles).get(0);
        stream(site, StreamId.of(bucket))
                .config
                .set("metadata", bucket.config().settings().get("metadata"));
    }

    /** Returns a stream, which is created if the site lacks it. */
    public Stored stream(SiteName site, StreamId id) {
        return streamsOf(site).computeIfAbsent(id, unused -> new Stored());
    }

    public SortedMap<StreamId, Stored> streamsOf(SiteName site) {
        return sites.computeIfAbsent(site, unused -> new TreeMap<>());
    }

    public Stored origin() {
        return stream(EAST, ORDERS);
    }

    public Stored mirror() {
        return stream(WEST, ORDERS);
    }

    public MirroredTopology topology() {
        return MirroredTopology.of(Topologies.read(TOPOLOGY.formatted(declaredPrimary)))
                .orElseThrow();
    }

    public MirroredState state() {
        var observed = new TreeMap<SiteName, SiteState>();
        var failures = new TreeMap<SiteName, String>();
        sites.forEach((site, streams) -> {
            var states = new TreeMap<StreamId, SiteStream>();
            streams.forEach((id, stream) -> states.put(id, stream.observe(id)));
            if (unreachable.contains(site)) {
                failures.put(site, "connection refused");
            } else {
                observed.put(site, new SiteState(site, /* hasMetaLeader= */ true, states));
            }
        });
        return new MirroredState(NOW, observed, failures);
    }

    public MirroringStatus assess() throws QueryFault {
        var ends = new TreeMap<SiteName, Map<StreamId, StreamEnds>>();
        sites.forEach((site, streams) -> streams.forEach((id, stream) -> {
            if (stream.hasLeader && !unreachable.contains(site)) {
                ends.computeIfAbsent(site, unused -> new TreeMap<>())
                        .put(
                                id,
                                new StreamEnds(
                                        stream.firstSequence(),
                                        stream.lastSequence(),
                                        stream.messages.size(),
                                        stream.messages.get(stream.firstSequence()),
                                        stream.messages.get(stream.lastSequence())));
            }
        }));
        return MirroringAssessment.assess(topology(), state(), ends, this);
    }

    /** Returns the status, in which the healthy {@link ClusterFixture} stands for each reachable site. */
    public MirroredStatus status() throws QueryFault {
        MirroredTopology topology = topology();
        List<MirroredStatus.Site> statuses = topology.sites().stream()
                .map(site -> new MirroredStatus.Site(
                        site,
                        topology.clusterName(site),
                        IntStream.rangeClosed(
                                        1,
                                        ClusterFixture.TOPOLOGY
                                                .backbone()
                                                .servers()
                                                .size())
                                .mapToObj(number -> new ServerName(site + "_" + number))
                                .toList(),
                        unreachable.contains(site)
                                ? null
                                : ClusterFixture.healthy().status(),
                        unreachable.contains(site) ? "connection refused" : "",
                        "t.yaml --in-site " + site))
                .toList();
        return MirroredStatus.of(topology, state(), assess(), statuses, "t.yaml");
    }

    public String renderMetrics() throws QueryFault {
        var faultTolerances = new TreeMap<SiteName, FaultTolerance>();
        sites.keySet()
                .forEach(site -> faultTolerances.put(
                        site,
                        FaultTolerance.of(
                                ClusterFixture.TOPOLOGY,
                                ClusterFixture.healthy().snapshot())));
        return MetricsMirroredStatus.render(status(), faultTolerances, new TreeMap<>());
    }

    private Stream<StoredMessage> read(SiteName site, StreamId id) throws QueryFault {
        messageRequests++;
        requireAccess(site);
        return stream(site, id).messages.entrySet().stream()
                .map(message -> new StoredMessage(message.getKey(), "orders.new", message.getValue(), null));
    }

    private void requireAccess(SiteName site) throws QueryFault {
        assertThat(unreachable)
                .as("a request to an unreachable site waits for its timeout")
                .doesNotContain(site);
        if (rejectsRequests) {
            throw QueryFault.login("No credentials for account `APP`.");
        }
    }

    @Override
    public Optional<StoredMessage> findNext(SiteName site, StreamId stream, long sequence) throws QueryFault {
        return read(site, stream)
                .filter(message -> message.sequence() >= sequence)
                .findFirst();
    }

    @Override
    public Optional<StoredMessage> findFirst(SiteName site, StreamId stream, String filter) throws QueryFault {
        return findNext(site, stream, 1);
    }

    @Override
    public Optional<Set<String>> listSubjects(SiteName site, StreamId stream) {
        return Optional.empty();
    }

    @Override
    public Optional<StoredMessage> findAfter(SiteName site, StreamId stream, Instant time) throws QueryFault {
        return read(site, stream)
                .filter(message -> message.time().isAfter(time))
                .findFirst();
    }

    @Override
    public Optional<StoredMessage> findLast(SiteName site, StreamId stream) throws QueryFault {
        return read(site, stream).max(Comparator.comparingLong(StoredMessage::sequence));
    }

    @Override
    public long readLastSequence(SiteName site, StreamId stream) throws QueryFault {
        return findLast(site, stream).map(StoredMessage::sequence).orElse(0L);
    }

    @Override
    public StoredSequences readSequences(SiteName site, StreamId stream) throws QueryFault {
        SequenceSet stored = SequenceSet.of(read(site, stream).mapToLong(StoredMessage::sequence));
        long last = readLastSequence(site, stream);
        return new StoredSequences(
                stored,
                Optional.of(SequenceSet.EMPTY),
                Optional.empty(),
                last,
                new StoredSequences.Usage(stored.isEmpty() ? last + 1 : stored.first(), stored.size(), stored.size()),
                NOW);
    }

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
    public void listMessages(SiteName site, StreamId stream, long first, long last, Consumer<StoredMessage> action)
            throws QueryFault {
        read(site, stream)
                .filter(message -> message.sequence() >= first && message.sequence() <= last)
                .forEach(action);
    }

    @Override
    public boolean hasMessagesAfter(SiteName site, StreamId stream, String subject, long sequence, long count)
            throws QueryFault {
        return read(site, stream)
                        .filter(message -> message.sequence() > sequence
                                && message.subject().equals(subject))
                        .count()
                >= count;
    }

    @Override
    public long readSize(SiteName site, StreamId stream, long sequence) {
        return 1;
    }

    @Override
    public Instant readCreationTime(SiteName site, StreamId stream) {
        return Instant.EPOCH;
    }

    @Override
    public boolean awaitSequence(SiteName site, StreamId mirror, long sequence) throws QueryFault {
        return readLastSequence(site, mirror) >= sequence;
    }

    @Override
    public Optional<Checkpoint> findCheckpoint(SiteName site, String account) throws QueryFault {
        requireAccess(site);
        return checkpoint;
    }

    @Override
    public Optional<String> findRecord(SiteName site, String account, String key) throws QueryFault {
        requireAccess(site);
        return Optional.empty();
    }

    @Override
    public List<String> listRecords(SiteName site, String account, String keyPattern) throws QueryFault {
        requireAccess(site);
        return List.of();
    }

    @Override
    public <T, R> List<R> queryEach(List<T> items, Query<T, R> query) throws QueryFault {
        var results = new ArrayList<R>();
        for (T item : items) {
            results.add(query.run(item));
        }
        return results;
    }
}
