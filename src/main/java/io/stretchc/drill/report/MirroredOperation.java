package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.lab.ledger.ClientView;
import io.stretchc.lab.ledger.MirroredAudit;
import io.stretchc.lab.ledger.StreamTimeline;
import io.stretchc.language.topology.SiteName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * An operation on mirrored clusters, as the clients of a drill saw it. Times are in nanoseconds.
 *
 * @param rto the longest time in which a stream acknowledged no message
 * @param effects null if the drill ended before the audit
 */
public record MirroredOperation(
        Period period, StreamTimeline.Outage rto, @Nullable Effects effects) {

    /** The operations that change the primary. */
    public enum Kind {
        @JsonProperty("switchover")
        SWITCHOVER,
        @JsonProperty("failover")
        FAILOVER,
        @JsonProperty("failback")
        FAILBACK;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * When an operation took place, since the load began.
     *
     * @param primary the site that it makes the primary
     */
    public record Period(Kind kind, SiteName primary, long from, long to) {
        public String title() {
            return kind.word() + " to " + primary;
        }
    }

    /**
     * What an operation did to the messages.
     *
     * @param missing the acknowledged messages that their streams lack
     * @param saved how many of those the failback saved
     * @param rpo the time from sending the first missing message to the ack of the last one
     */
    public record Effects(long missing, long saved, long rpo, long redelivered) {
        static Effects of(MirroredAudit audit, LongPredicate isDuring) {
            List<MirroredAudit.MissingMessage> missing = audit.missing().stream()
                    .filter(message -> isDuring.test(message.ackedAt()))
                    .toList();
            long firstSent = missing.stream()
                    .mapToLong(MirroredAudit.MissingMessage::sentAt)
                    .min()
                    .orElse(0);
            long lastAcked = missing.stream()
                    .mapToLong(MirroredAudit.MissingMessage::ackedAt)
                    .max()
                    .orElse(0);
            return new Effects(
                    missing.size(),
                    missing.stream()
                            .filter(MirroredAudit.MissingMessage::isSaved)
                            .count(),
                    lastAcked - firstSent,
                    audit.redeliveries().stream().filter(isDuring::test).count());
        }
    }

    /**
     * Measures consecutive operations. Each answers for the messages since the end of the one before it, and the last
     * one also for those after its own end.
     */
    public static List<MirroredOperation> measure(
            List<Period> periods, ClientView clients, @Nullable MirroredAudit audit) {
        var operations = new ArrayList<MirroredOperation>();
        for (int i = 0; i < periods.size(); i++) {
            Period period = periods.get(i);
            long after = i == 0 ? Long.MIN_VALUE : periods.get(i - 1).to();
            long until = i == periods.size() - 1 ? Long.MAX_VALUE : period.to();
            StreamTimeline.Outage rto = clients.streams(period.from(), period.to()).stream()
                    .map(StreamTimeline::longestOutage)
                    .max(Comparator.comparingLong(StreamTimeline.Outage::nanos))
                    .orElseThrow();
            operations.add(new MirroredOperation(
                    period, rto, audit == null ? null : Effects.of(audit, at -> at > after && at <= until)));
        }
        return operations;
    }

    /** Returns the number of missing messages that violate a guarantee. Only a failover may lose any, and they must be saved. */
    long lostUnexpectedly() {
        if (effects == null) {
            return 0;
        }
        return period.kind() == Kind.FAILOVER ? effects.missing() - effects.saved() : effects.missing();
    }
}
