package io.stretchc.recovery.run.calls;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.ByteCounts;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.ProgressListener;
import java.time.Duration;

/** Tells the operator how far a long copy of a store has come, how fast it is, and when it will end. */
public record CopyReporter(Clock clock, ProgressListener listener) {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Returns the receiver for the progress of a copy that begins now. */
    public Driver.CopyProgress begin(ServerName server) {
        var sinceBegin = new ElapsedTimer(clock);
        var sinceReport = new ElapsedTimer(clock);
        return (copiedBytes, totalBytes) -> {
            if (sinceReport.exceeds(INTERVAL) && copiedBytes > 0 && copiedBytes < totalBytes) {
                sinceReport.restart();
                double bytesPerSecond = copiedBytes / (sinceBegin.elapsed().toMillis() / 1e3);
                listener.say(Messages.format(
                        "Copying the store of server `%s`: %s.",
                        server, ByteCounts.describeTransfer(copiedBytes, totalBytes, bytesPerSecond)));
            }
        };
    }
}
