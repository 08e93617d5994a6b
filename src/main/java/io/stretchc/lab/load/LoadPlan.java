package io.stretchc.lab.load;

import java.time.Duration;
import java.util.List;

/**
 * The settings of a load.
 *
 * @param run its id, lower-case letters and digits
 * @param writers number of writers for each site and stream
 * @param rate messages per second of all writers together
 * @param duration how long new messages are sent
 * @param publishTimeout how long an attempt waits for its answer
 * @param retryTimeout how long after its first attempt a message is sent again. It is at most half of the window in which the
 *     stream recognises a {@code Nats-Msg-Id}, two minutes by default, since the stream would store the message twice after
 *     that.
 * @param drainTimeout how long to wait for open messages after the last new one
 */
public record LoadPlan(
        String run,
        String account,
        List<LoadSite> sites,
        List<StreamSetup> streams,
        int writers,
        int rate,
        Duration duration,
        Duration publishTimeout,
        Duration retryTimeout,
        Duration drainTimeout) {}
