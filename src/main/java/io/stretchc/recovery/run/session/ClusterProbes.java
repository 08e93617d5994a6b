package io.stretchc.recovery.run.session;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamList;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.monitoring.RaftGroupReader;
import io.stretchc.cluster.observe.probe.RaftGroupProbe.Undercount;
import io.stretchc.cluster.served.ClientDeletion;
import io.stretchc.cluster.served.Removals;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.repair.Probes;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.calls.JetStreamApi;
import io.stretchc.recovery.run.schedule.ChainQueue;
import io.stretchc.recovery.steps.ConsumerAction.ResetConsumer;
import io.stretchc.recovery.steps.RepairAction.RepeatConsumerDeletion;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Answers the probes of detectors from the cluster, and from the state of the run. */
final class ClusterProbes implements Probes {
    private static final Duration LISTING_INTERVAL = Duration.ofSeconds(3);

    /** A replica that counts as current applies a request within this time. */
    private static final Duration APPLY_TIME = Duration.ofSeconds(5);

    private final ApplySession session;
    private final Map<StreamId, Listing> listings = new HashMap<>();

    /** The threads of the listings update it. */
    private final Set<StreamId> streamsWithUnreachableConsumers = ConcurrentHashMap.newKeySet();

    private boolean hasWarnedOfDenial;
    private @Nullable ElapsedTimer sinceDeletionsSampled;
    private Map<StreamId, List<ClientDeletion>> sampledDeletions = Map.of();
    private Map<StreamId, List<ClientDeletion>> appliedDeletions = Map.of();

    private record Listing(CompletableFuture<Reply> reply, ElapsedTimer age) {}

    private interface Query<T> {
        T run() throws QueryFault;
    }

    ClusterProbes(ApplySession session) {
        this.session = session;
    }

    /** Runs a query on the engine's thread. */
    private <T> T ask(Query<T> query) throws NoAnswerException {
        try {
            return query.run();
        } catch (QueryFault e) {
            throw new NoAnswerException(e);
        } finally {
            session.poller.recordActivity();
        }
    }

    private <T> T askOrElse(Query<T> query, T nothing) {
        try {
            return ask(query);
        } catch (NoAnswerException e) {
            session.say("  Warning: a check could not run: " + Messages.toOneLine(e.getMessage()));
            return nothing;
        }
    }

    @Override
    public ClusterSnapshot withEnlargedGroups(ClusterSnapshot snapshot) throws NoAnswerException {
        return ask(() -> {
            ClusterSnapshot probed = session.setup.cluster().withEnlargedGroups(snapshot);
            requireAnswers(probed.gaps());
            return probed;
        });
    }

    @Override
    public List<ReplicaGroup> findUndercountedGroups(List<ReplicaGroup> groups, ClusterSnapshot snapshot)
            throws NoAnswerException {
        return ask(() -> {
            Undercount undercount = session.setup.cluster().countPeers(groups, snapshot);
            requireAnswers(undercount.gaps());
            return undercount.groups();
        });
    }

    /** Asking again cannot make up for a missing permission, so that gives one warning. */
    private void requireAnswers(List<Gap> gaps) throws QueryFault {
        Optional<Gap> denied = gaps.stream().filter(Gap::isDeniedRaftGroups).findFirst();
        if (denied.isPresent() && !hasWarnedOfDenial) {
            hasWarnedOfDenial = true;
            session.say("  Warning: this run does not check whether all replicas count their peers, because "
                    + denied.get().reason() + ". Allow that, then run `stretchc verify`.");
        }
        RaftGroupReader.requireAnswers(gaps);
    }

    @Override
    public boolean hasCredentialsFor(StreamId stream) {
        return askOrElse(() -> session.setup.cluster().account(stream.account()).isPresent(), false);
    }

    @Override
    public Map<StreamId, List<ClientDeletion>> clientDeletions() {
        var deletions = new TreeMap<StreamId, List<ClientDeletion>>();
        session.setup
                .cluster()
                .removals()
                .deletions()
                .forEach(
                        (stream, requests) -> deletions.put(new StreamId(stream.account(), stream.stream()), requests));
        return deletions;
    }

    @Override
    public Map<StreamId, List<ClientDeletion>> appliedClientDeletions() {
        if (sinceDeletionsSampled == null || sinceDeletionsSampled.exceeds(APPLY_TIME)) {
            appliedDeletions = sampledDeletions;
            sampledDeletions = clientDeletions();
            sinceDeletionsSampled = new ElapsedTimer(session.clock());
        }
        return appliedDeletions;
    }

    @Override
    public boolean overhearsClients() {
        return session.setup.cluster().removals().coverage() == Removals.Coverage.COMPLETE;
    }

    @Override
    public boolean hasMetaBacklog(ClusterSnapshot snapshot) {
        return session.poller.exceedsMetaBacklog(ChainQueue.MAX_META_BACKLOG_IN_RECOVERY, snapshot);
    }

    @Override
    public boolean hasUnreachableConsumers(StreamState stream) {
        StreamId id = StreamId.of(stream);
        boolean isKnown = streamsWithUnreachableConsumers.contains(id);
        Listing latest = listings.get(id);
        if (!isKnown
                && (latest == null || (latest.reply().isDone() && latest.age().exceeds(LISTING_INTERVAL)))) {
            var listing = new Call("list the consumers of " + id, LISTING_INTERVAL, () -> listConsumers(stream));
            listings.put(
                    id,
                    new Listing(session.submit(listing, session.clock().nanos()), new ElapsedTimer(session.clock())));
        }
        return isKnown;
    }

    private Reply listConsumers(StreamState stream) throws QueryFault {
        try {
            ClusterQuery account =
                    session.setup.cluster().account(stream.account()).orElseThrow();
            if (JetStreamList.readNames(
                            account, "CONSUMER.NAMES." + stream.name(), "consumers", JetStreamApi.REQUEST_TIMEOUT)
                    .stream()
                    .anyMatch(name -> stream.consumer(name).isEmpty())) {
                streamsWithUnreachableConsumers.add(StreamId.of(stream));
            }
            return Reply.success("listed");
        } catch (JetStreamList.ListingException e) {
            return Reply.transientFailure(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public List<RepeatConsumerDeletion> findUndoneDeletions(Set<StreamId> streams, ClusterSnapshot snapshot) {
        return askOrElse(() -> new ReturnedConsumers(session).findRepeatable(streams, snapshot), List.of());
    }

    @Override
    public boolean isBlockedByMove(StreamId stream) {
        return session.streamsBlockedByMove.contains(stream);
    }

    @Override
    public boolean lacksReplacement(StreamId stream) {
        return session.streamsWithoutReplacement.contains(stream);
    }

    @Override
    public boolean wasPeerBeforeMove(StreamId stream, Member peer) {
        return session.formerPeers.includes(stream, peer);
    }

    @Override
    public List<StreamId> streamsWithUnrestoredConsumers() {
        return session.consumerRepairs.pendingStreams();
    }

    @Override
    public Optional<String> findScaledConsumer(StreamId stream, ClusterSnapshot snapshot) {
        return session.consumerRepairs.findScaled(stream, snapshot);
    }

    @Override
    public Optional<String> findDeletedConsumer(StreamId stream, ClusterSnapshot snapshot) {
        return session.consumerRepairs.findDeleted(stream, snapshot);
    }

    @Override
    public boolean hasUndecidedPosition(Step step, ClusterSnapshot snapshot) {
        return session.positionCheck.isUndecided(step, snapshot);
    }

    @Override
    public List<ResetConsumer> findConsumerResets(Step step, ClusterSnapshot snapshot) {
        return session.positionCheck.findResets(step, snapshot);
    }
}
