package io.stretchc.lab.ledger;

import io.stretchc.lab.ledger.ApplicationEntry.Called;
import io.stretchc.lab.ledger.ApplicationEntry.Reading;
import io.stretchc.lab.ledger.ContentViolation.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Follows the entries of one application in the order of their times, and checks each of its readings. */
final class ApplicationAudit {

    private static final long NOTHING_LOST = Long.MAX_VALUE;

    private final List<ApplicationEntry> entries;
    private final List<ContentViolation> violations = new ArrayList<>();

    /** The calls so far, from which the contents are derived again when a loss puts some in doubt. */
    private final List<AppliedCall> calls = new ArrayList<>();

    private final List<ExpectedMessage> written = new ArrayList<>();
    private final List<Reading> readings = new ArrayList<>();
    private final Map<String, String> firstSettings = new TreeMap<>();

    /** The values that the application has acknowledged, or has tried to. */
    private final Set<Long> processed = new HashSet<>();

    /** The values that the consumer was done with, and since when. */
    private final Map<Long, Long> belowAckFloor = new HashMap<>();

    private final RecentRemovals recentRemovals = new RecentRemovals();

    private ExpectedContents expected;
    private ExpectedReplay pendingReplay = ExpectedReplay.NOTHING;

    private record AppliedCall(Called called, ExpectedContents before) {}

    ApplicationAudit(ApplicationEntry.Began began, List<ApplicationEntry> entries) {
        this.entries = entries;
        this.expected = new ExpectedContents(began, List.of());
    }

    List<ContentViolation> findViolations() {
        for (ApplicationEntry entry : entries) {
            if (entry instanceof Called called) {
                apply(called);
            } else if (entry instanceof Reading reading) {
                check(reading);
            } else if (entry instanceof ApplicationEntry.Received received) {
                if (belowAckFloor.remove(received.value()) != null) {
                    report(Kind.DELIVERED_AGAIN, entry, List.of("value " + received.value()));
                }
            } else if (entry instanceof ApplicationEntry.PrimaryLost loss) {
                losePrimary(loss);
            } else if (entry instanceof ApplicationEntry.QuorumLost) {
                long lastKept = findLastKeptWrite(entry);
                deriveAgain(lastKept, lastKept);
                belowAckFloor.clear();
            } else if (entry instanceof ApplicationEntry.Replay) {
                replay(entry.at());
            }
        }
        return violations;
    }

    private void apply(Called called) {
        ApplicationCall.Kind kind = called.call().kind();
        boolean mustSucceed = kind == ApplicationCall.Kind.START_UP || kind == ApplicationCall.Kind.COMPARE_AND_SET;
        if (mustSucceed && called.result().is(CallResult.Outcome.REJECTED)) {
            report(Kind.REJECTED, called, List.of(called.result().reason()));
        }
        if (kind == ApplicationCall.Kind.ACKNOWLEDGE) {
            processed.add(called.call().value());
        }
        if (kind == ApplicationCall.Kind.START_UP) {
            expected = recentRemovals.putInDoubt(expected);
        }
        calls.add(new AppliedCall(called, expected));
        written.addAll(expected.writesOf(called));
        recentRemovals.add(called, expected);
        expected = expected.after(called, NOTHING_LOST, NOTHING_LOST);
    }

    private void check(Reading reading) {
        expected = recentRemovals.applyBefore(reading, expected);
        ExpiryTolerance tolerance = ExpiryTolerance.of(expected.limits(), readings, reading);
        var comparison = new ReadingComparison(expected, reading, tolerance, written);
        comparison.differences().forEach((kind, examples) -> report(kind, reading, examples));
        expected = comparison.contents();
        readings.add(reading);
        if (reading.isBetweenOperations()) {
            checkSettings(reading);
        }
        if (reading.isConsumerDone()) {
            checkConsumer(reading);
        }
    }

    private void checkSettings(Reading reading) {
        if (firstSettings.isEmpty()) {
            firstSettings.putAll(reading.settings());
        }
        List<String> changed = Stream.concat(firstSettings.keySet().stream(), reading.settings().keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(
                        firstSettings.get(name), reading.settings().get(name)))
                .map(name -> name + " is " + reading.settings().getOrDefault(name, "unset"))
                .toList();
        report(Kind.SETTINGS_CHANGED, reading, changed);
    }

    private void checkConsumer(Reading reading) {
        List<String> skipped = reading.messages().stream()
                .filter(read -> !processed.contains(read.value()))
                .map(read -> ReadingComparison.describe(read.subject(), read.value()))
                .toList();
        report(Kind.SKIPPED, reading, skipped);
        for (ReadMessage read : reading.messages()) {
            processed.add(read.value());
            belowAckFloor.putIfAbsent(read.value(), reading.endedAt());
        }
    }

    /** A mirror copies messages in their order, so the last one that it has separates the mirrored from the others. */
    private void losePrimary(ApplicationEntry.PrimaryLost loss) {
        long lastBeforeCheckpoint = calls.stream()
                .map(AppliedCall::called)
                .filter(called -> called.endedAt() <= loss.checkpointAt())
                .mapToLong(Called::endedAt)
                .max()
                .orElse(0);
        long lastMirrored = Math.max(findLastKeptWrite(loss), lastBeforeCheckpoint);
        // Until a message is known to be missing, a marker may be one that was mirrored.
        long firstMissing = written.stream()
                .filter(write -> write.position() > lastMirrored && write.isUnique())
                .filter(write -> write.isCertain() && !write.expires())
                .mapToLong(ExpectedMessage::position)
                .min()
                .orElse(Long.MAX_VALUE);
        List<ExpectedMessage> unmirrored = expected.messages().stream()
                .filter(message -> message.position() > lastMirrored)
                .map(message -> message.position() < firstMissing ? message.inDoubt() : message)
                .toList();
        pendingReplay = new ExpectedReplay(loss.at(), lastMirrored, unmirrored);
        deriveAgain(lastMirrored, loss.checkpointAt());
        belowAckFloor.values().removeIf(since -> since > loss.checkpointAt());
    }

    /** Returns the position of the last write before a loss that the first reading after it has; 0 if there is none. */
    private long findLastKeptWrite(ApplicationEntry loss) {
        List<ReadMessage> next = entries.stream()
                .filter(entry -> entry.at() > loss.at() && entry instanceof Reading)
                .findFirst()
                .map(entry -> ((Reading) entry).messages())
                .orElse(List.of());
        return written.stream()
                .filter(write -> write.isUnique() && next.stream().anyMatch(write::matches))
                .mapToLong(ExpectedMessage::position)
                .max()
                .orElse(0);
    }

    private void deriveAgain(long writesKeptUntil, long removalsKeptUntil) {
        recentRemovals.clear();
        List<AppliedCall> inDoubt = calls.stream()
                .dropWhile(call -> call.called().endedAt() <= Math.min(writesKeptUntil, removalsKeptUntil))
                .toList();
        if (!inDoubt.isEmpty()) {
            expected = inDoubt.get(0).before();
            inDoubt.forEach(call -> expected = expected.after(call.called(), writesKeptUntil, removalsKeptUntil));
        }
    }

    private void replay(long at) {
        expected = pendingReplay.applyTo(expected, written, at);
        pendingReplay.unmirrored().forEach(message -> processed.remove(message.value()));
        pendingReplay = ExpectedReplay.NOTHING;
    }

    private void report(Kind kind, ApplicationEntry entry, List<String> examples) {
        if (!examples.isEmpty()) {
            violations.add(new ContentViolation(kind, entry.stream(), entry.at(), examples));
        }
    }
}
