package io.stretchc.lab.load;

import io.stretchc.lab.ledger.ApplicationCall;
import io.stretchc.lab.ledger.ApplicationCall.Kind;
import io.stretchc.lab.ledger.ApplicationEntry;
import io.stretchc.lab.ledger.CallResult;
import io.stretchc.lab.ledger.ReadMessage;
import io.stretchc.language.diag.StretchcException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The application of one {@link CheckedStream}. It makes one call at a time, and records each in the ledger. After a
 * reconnect it runs its start-up code. Then, after a call without an answer, and at intervals, it reads its stream.
 */
final class CheckedApplication {

    private static final int CALLS_PER_READING = 30;

    /** The number of calls between two fetches of a consumer. */
    private static final int CALLS_PER_FETCH = 4;

    /** Leaves room for the replayed messages within the limits of the stream. */
    private static final int MAX_CALLS_DURING_REPLAY = 6;

    /** The number of steps between two of those calls. */
    private static final int REPLAY_CALL_SPACING = 8;

    private final CheckedStream stream;
    private final ContentTransport transport;
    private final CallChooser chooser;
    private final Consumer<ApplicationEntry> ledger;
    private final LongSupplier clock;
    private final Set<Long> unacknowledged = new LinkedHashSet<>();
    private final AtomicInteger requestedChecks = new AtomicInteger();
    private final AtomicInteger acknowledgedCalls = new AtomicInteger();

    private volatile int completedChecks;
    private volatile String obstacle = "";

    /** The check for which the start-up code has last run. */
    private int startedCheck;

    private boolean needsStartUp = true;
    private boolean needsReading = true;
    private boolean isReplayRunning;
    private int steps;

    CheckedApplication(
            CheckedStream stream,
            ContentTransport transport,
            SplittableRandom random,
            Consumer<ApplicationEntry> ledger,
            LongSupplier clock) {
        this.stream = stream;
        this.transport = transport;
        this.chooser = new CallChooser(stream, random);
        this.ledger = ledger;
        this.clock = clock;
        ledger.accept(stream.beginAt(clock.getAsLong()));
    }

    CheckedStream stream() {
        return stream;
    }

    int acknowledgedCalls() {
        return acknowledgedCalls.get();
    }

    /** Returns why the last step failed; empty if it did not. */
    String obstacle() {
        return obstacle;
    }

    /** Asks it to start again, to let its consumer finish, and to read everything, including the settings. */
    void requestCheck() {
        requestedChecks.incrementAndGet();
    }

    boolean hasCompletedChecks() {
        return completedChecks == requestedChecks.get();
    }

    /** From now on it only writes to new subjects, since their order relative to replayed messages does not matter. */
    synchronized void beginReplay() {
        isReplayRunning = true;
        steps = 0;
        ledger.accept(new ApplicationEntry.Replay(clock.getAsLong(), stream.streamName()));
    }

    synchronized void endReplay() {
        isReplayRunning = false;
        needsReading = true;
    }

    /** Does the next piece of work. */
    synchronized void step() {
        try {
            work();
            obstacle = "";
        } catch (StretchcException e) {
            obstacle = e.getMessage();
        }
    }

    private void work() throws StretchcException {
        int check = requestedChecks.get();
        if (transport.reconnect()) {
            restartAfterReconnect();
        }
        if (check != startedCheck) {
            startedCheck = check;
            restart();
        }
        if (isReplayRunning) {
            if (++steps % REPLAY_CALL_SPACING == 0 && steps / REPLAY_CALL_SPACING <= MAX_CALLS_DURING_REPLAY) {
                call(chooser.nextNote());
            }
        } else if (needsStartUp) {
            call(ApplicationCall.of(Kind.START_UP, "", 0));
            needsStartUp = false;
        } else if (needsReading) {
            readMessages();
        } else if (completedChecks != check) {
            completeCheck(check);
        } else {
            call(chooser.next());
            needsReading |= ++steps % CALLS_PER_READING == 0;
            if (stream.hasConsumer() && steps % CALLS_PER_FETCH == 0) {
                fetch();
                acknowledge(chooser.chooseAcknowledgements(unacknowledged));
            }
        }
    }

    private void restartAfterReconnect() {
        chooser.learnReconnect();
        restart();
    }

    private void restart() {
        needsStartUp = true;
        needsReading = true;
        unacknowledged.clear();
    }

    /** Erases a message in a stream that accepts no writes. That is only binding until the clients are moved. */
    private void cleanUp(ApplicationCall erasure) {
        long start = clock.getAsLong();
        CallResult result = transport.send(erasure);
        if (transport.reconnect()) {
            restartAfterReconnect();
            result = CallResult.unanswered("the application was moved during the call");
        }
        recordCall(start, erasure, result);
        if (result.is(CallResult.Outcome.ACKNOWLEDGED)) {
            chooser.learnErasedWhileParked(erasure.value());
        }
    }

    private void recordCall(long start, ApplicationCall call, CallResult result) {
        ledger.accept(new ApplicationEntry.Called(start, clock.getAsLong(), stream.streamName(), call, result));
        chooser.learn(call, result);
    }

    /** The stream applies calls in their order, so once a further write is acknowledged, no earlier one is under way. */
    private void readMessages() throws StretchcException {
        try {
            transport.requireOpen();
        } catch (StretchcException e) {
            chooser.nextCleanUp().ifPresent(this::cleanUp);
            throw e;
        }
        call(chooser.nextNote());
        long start = clock.getAsLong();
        List<ReadMessage> messages = transport.readMessages();
        transport.requireOpen();
        recordReading(new ApplicationEntry.Reading(
                start, clock.getAsLong(), stream.streamName(), messages, new TreeMap<>(), /* isConsumerDone= */ false));
        needsReading = false;
    }

    private void completeCheck(int check) throws StretchcException {
        if (stream.hasConsumer() && !transport.isConsumerDone()) {
            fetch();
            acknowledge(List.copyOf(unacknowledged));
            throw new StretchcException(StretchcException.Kind.STOPPED, "its consumer has unacknowledged messages");
        }
        long start = clock.getAsLong();
        List<ReadMessage> messages = transport.readMessages();
        transport.requireReadable(messages);
        SortedMap<String, String> settings = transport.readSettings();
        recordReading(new ApplicationEntry.Reading(
                start, clock.getAsLong(), stream.streamName(), messages, settings, stream.hasConsumer()));
        completedChecks = check;
    }

    private void recordReading(ApplicationEntry.Reading reading) {
        ledger.accept(reading);
        chooser.learn(reading.messages());
    }

    private void fetch() throws StretchcException {
        for (long value : transport.fetch()) {
            ledger.accept(new ApplicationEntry.Received(clock.getAsLong(), stream.streamName(), value));
            unacknowledged.add(value);
        }
    }

    private void acknowledge(List<Long> values) throws StretchcException {
        for (long value : values) {
            unacknowledged.remove(value);
            call(ApplicationCall.of(Kind.ACKNOWLEDGE, "", value));
        }
    }

    /** Makes a call, and fails if it gets no answer. */
    private void call(ApplicationCall call) throws StretchcException {
        long start = clock.getAsLong();
        CallResult result = transport.send(call);
        recordCall(start, call, result);
        if (result.is(CallResult.Outcome.ACKNOWLEDGED)) {
            acknowledgedCalls.incrementAndGet();
            return;
        }
        needsReading = true;
        if (result.is(CallResult.Outcome.UNANSWERED)) {
            throw new StretchcException(StretchcException.Kind.UNREACHABLE, result.reason());
        }
    }
}
