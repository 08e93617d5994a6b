package io.stretchc.application.mirroring;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.observe.messages.ObjectLeftovers;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamName;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.nats.SequenceListing;
import io.stretchc.nats.SubjectListing;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.Checkpoint;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads single messages of the live clusters, with the credentials of their accounts. */
record LiveStreamHistory(AccountConnections connections) implements StreamHistory {
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    static final int MAX_CONCURRENT_QUERIES = 128;
    private static final String ALL_SUBJECTS = ">";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** A mirror that has not advanced in so many polls has lost its origin. */
    private static final int MAX_IDLE_POLLS = 100;

    /** A mirror that copies a whole stream can advance for hours, and must not hold up a checkpoint for that long. */
    private static final int MAX_POLLS = 400;

    /** Without a consumer, each message takes a request. */
    private static final int MAX_SINGLE_READS = 10_000;

    /** Provides the connection to an account in a site. */
    interface AccountConnections {
        ClusterQuery find(SiteName site, String account) throws QueryFault;

        /** Returns a client that can create consumers; null for a command that changes nothing. */
        default @Nullable JetStreamClient findClient(SiteName site, String account) throws QueryFault {
            return null;
        }
    }

    LiveStreamHistory(SiteConnections sites) {
        this(new SiteAccounts(sites));
    }

    private record SiteAccounts(SiteConnections sites) implements AccountConnections {
        @Override
        public ClusterQuery find(SiteName site, String account) throws QueryFault {
            return sites.accounts(site).query(account);
        }

        @Override
        public JetStreamClient findClient(SiteName site, String account) throws QueryFault {
            return sites.accounts(site).client(account);
        }
    }

    MessageReader reader(SiteName site, StreamId stream) throws QueryFault {
        return new MessageReader(
                connections.find(site, stream.account()), MessageReader.LOCAL_API, stream.name(), TIMEOUT);
    }

    @Override
    public Optional<StoredMessage> findNext(SiteName site, StreamId stream, long sequence) throws QueryFault {
        return reader(site, stream).findNext(ALL_SUBJECTS, sequence);
    }

    @Override
    public Optional<StoredMessage> findFirst(SiteName site, StreamId stream, String filter) throws QueryFault {
        return reader(site, stream).findNext(filter, 1);
    }

    @Override
    public Optional<Set<String>> listSubjects(SiteName site, StreamId stream) throws QueryFault {
        return reader(site, stream).countBySubject(ALL_SUBJECTS).map(Map::keySet);
    }

    @Override
    public Optional<StoredMessage> findAfter(SiteName site, StreamId stream, Instant time) throws QueryFault {
        return reader(site, stream).findSince(time.plusNanos(1));
    }

    @Override
    public Optional<StoredMessage> findLast(SiteName site, StreamId stream) throws QueryFault {
        return reader(site, stream).findLastStored();
    }

    @Override
    public long readLastSequence(SiteName site, StreamId stream) throws QueryFault {
        return reader(site, stream).readInfo().path("state").path("last_seq").asLong();
    }

    @Override
    public StoredSequences readSequences(SiteName site, StreamId stream) throws QueryFault {
        return new SequenceListing(reader(site, stream), connections.findClient(site, stream.account())).read();
    }

    @Override
    public Optional<StoredSequences> findSequencesWithLosses(SiteName site, StreamId stream) throws QueryFault {
        return new SequenceListing(reader(site, stream), null).findWithLosses();
    }

    @Override
    public Set<String> listUnreferencedChunks(SiteName site, StreamId store) throws QueryFault {
        return leftoversOf(site, store).listUnreferencedChunks();
    }

    @Override
    public Map<String, String> listChunksByObject(SiteName site, StreamId store) throws QueryFault {
        return leftoversOf(site, store).listChunksByObject();
    }

    @Override
    public SequenceSet listFormerObjectNames(SiteName site, StreamId store) throws QueryFault {
        return leftoversOf(site, store).listFormerNames();
    }

    private ObjectLeftovers leftoversOf(SiteName site, StreamId store) throws QueryFault {
        return new ObjectLeftovers(reader(site, store), new StreamName(store.name()).bucketName());
    }

    @Override
    public void listMessages(SiteName site, StreamId stream, long first, long last, Consumer<StoredMessage> action)
            throws QueryFault {
        long end = Math.min(
                last, findLast(site, stream).map(StoredMessage::sequence).orElse(0L));
        JetStreamClient client = connections.findClient(site, stream.account());
        if (client == null
                && end - first > MAX_SINGLE_READS
                && reader(site, stream).readInfo().at("/state/messages").asLong() > MAX_SINGLE_READS) {
            throw QueryFault.lost(Messages.format(
                    "stream `%s` has too many messages to tell deleted from lost ones. Run `checkpoint`, which does that",
                    stream));
        }
        if (first <= end) {
            new SubjectListing(reader(site, stream), client).forEach(first, end, action);
        }
    }

    @Override
    public boolean hasMessagesAfter(SiteName site, StreamId stream, String subject, long sequence, long count)
            throws QueryFault {
        MessageReader reader = reader(site, stream);
        long last = sequence;
        for (long found = 0; found < count; found++) {
            // A subject that looks like a wildcard matches others too.
            Optional<StoredMessage> next = reader.findNext(subject, last + 1)
                    .filter(message -> message.subject().equals(subject));
            if (next.isEmpty()) {
                return false;
            }
            last = next.get().sequence();
        }
        return true;
    }

    @Override
    public long readSize(SiteName site, StreamId stream, long sequence) throws QueryFault {
        return reader(site, stream).readSize(sequence);
    }

    @Override
    public Instant readCreationTime(SiteName site, StreamId stream) throws QueryFault {
        return ApiValues.parseTime(
                        reader(site, stream).readInfo().path("created").asText())
                .orElseThrow();
    }

    @Override
    public boolean awaitSequence(SiteName site, StreamId mirror, long sequence) throws QueryFault {
        long reached = readLastSequence(site, mirror);
        int idlePolls = 0;
        for (int poll = 0; poll < MAX_POLLS && idlePolls < MAX_IDLE_POLLS && reached < sequence; poll++) {
            connections.find(site, mirror.account()).pause(POLL_INTERVAL);
            long later = readLastSequence(site, mirror);
            idlePolls = later > reached ? 0 : idlePolls + 1;
            reached = later;
        }
        return reached >= sequence;
    }

    @Override
    public Optional<Checkpoint> findCheckpoint(SiteName site, String account) throws QueryFault {
        return reader(site, new StreamId(account, ControlBucket.streamName(site)))
                .findLastPayload(ControlBucket.checkpointSubject(site))
                .flatMap(Checkpoint::parse);
    }

    @Override
    public Optional<String> findRecord(SiteName site, String account, String key) throws QueryFault {
        return readerOfBucket(site, account).findLastPayload(ControlBucket.subjectOf(site, key));
    }

    @Override
    public List<String> listRecords(SiteName site, String account, String keyPattern) throws QueryFault {
        int keyStart = ControlBucket.subjectOf(site, "").length();
        return readerOfBucket(site, account)
                .countBySubject(ControlBucket.subjectOf(site, keyPattern))
                .orElseThrow(() -> QueryFault.lost(Messages.format(
                        "cannot list the records of account `%s` in site `%s`: there are too many", account, site)))
                .keySet()
                .stream()
                .map(subject -> subject.substring(keyStart))
                .toList();
    }

    private MessageReader readerOfBucket(SiteName site, String account) throws QueryFault {
        return reader(site, new StreamId(account, ControlBucket.streamName(site)));
    }

    @Override
    public <T, R> List<R> queryEach(List<T> items, Query<T, R> query) throws QueryFault {
        List<Callable<R>> tasks =
                items.stream().<Callable<R>>map(item -> () -> query.run(item)).toList();
        return Threads.runAll(
                "mirroring",
                Math.min(MAX_CONCURRENT_QUERIES, items.size()),
                tasks,
                QueryFault.class,
                () -> QueryFault.lost("Interrupted while querying the cluster."));
    }
}
