package io.stretchc.lab.load;

import io.stretchc.lab.ledger.StreamKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A fake cluster that responds according to a script. It tests the load, and does not model nats-server. */
final class ScriptedTransport implements LoadTransport {
    /** Chooses the reply to each publish, counted from 1. */
    interface Script {
        Reply to(int publishNumber);
    }

    /** What happens to a published message. */
    enum Reply {
        STORED,
        STORED_WITHOUT_RESPONSE,
        REFUSED,
        NO_RESPONSE
    }

    private final Script script;
    private final StreamKind kind;
    private final List<String> stored = new ArrayList<>();
    private final List<String> subjects = new ArrayList<>();
    private final Map<String, Long> sequencesByMessageId = new HashMap<>();
    private int publishCount;
    private final AtomicLong deliveredCount = new AtomicLong();
    private final BlockingQueue<Delivery> undelivered = new LinkedBlockingQueue<>();

    ScriptedTransport(StreamKind kind, Script script) {
        this.kind = kind;
        this.script = script;
    }

    synchronized List<String> stored() {
        return List.copyOf(stored);
    }

    synchronized List<String> subjects() {
        return List.copyOf(subjects);
    }

    @Override
    public String cluster() {
        return "STRETCH";
    }

    @Override
    public TargetStream ensureStream(StreamSetup setup) {
        return new TargetStream(kind, 3, false, Duration.ofMinutes(2), "load.*");
    }

    @Override
    public Publisher openPublisher(LoadSite site, ConnectionListener listener) {
        listener.connected(site.name() + "_1", true);
        return this::send;
    }

    private synchronized CompletionStage<PublishResult> send(
            String stream, String subject, String messageId, String text, Duration timeout) {
        Reply reply = script.to(++publishCount);
        if (reply == Reply.REFUSED) {
            return CompletableFuture.completedFuture(new PublishResult.Refused("nobody listens (503)"));
        }
        boolean duplicate = sequencesByMessageId.containsKey(messageId);
        if (reply != Reply.NO_RESPONSE && !duplicate) {
            stored.add(text);
            subjects.add(subject);
            sequencesByMessageId.put(messageId, (long) stored.size());
            undelivered.add(new Delivery(stored.size(), text, ""));
        }
        return CompletableFuture.completedFuture(
                reply == Reply.STORED
                        ? new PublishResult.Stored(stream, sequencesByMessageId.getOrDefault(messageId, 0L), duplicate)
                        : new PublishResult.NoResponse());
    }

    @Override
    public Subscription subscribe(String stream, String consumer) {
        return new Subscription() {
            @Override
            public List<Delivery> fetch(int maxMessages, Duration timeout) {
                var deliveries = new ArrayList<Delivery>();
                try {
                    Delivery first = undelivered.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
                    if (first != null) {
                        deliveries.add(first);
                        undelivered.drainTo(deliveries, maxMessages - 1);
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                deliveredCount.addAndGet(deliveries.size());
                return deliveries;
            }

            @Override
            public void acknowledge(Delivery message) {}

            @Override
            public OptionalLong ackFloor() {
                return OptionalLong.of(deliveredCount.get());
            }
        };
    }

    @Override
    public void close() {}
}
