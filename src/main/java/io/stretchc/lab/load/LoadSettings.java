package io.stretchc.lab.load;

import java.time.Duration;
import java.util.List;

/**
 * The settings of a load.
 *
 * @param run the id of the run, in lower-case letters and digits
 * @param writers the number of writers for each site and stream
 * @param rate messages per second, of all writers together
 * @param duration how long new messages are sent
 * @param publishTimeout how long an attempt waits for its ack
 * @param retryTimeout how long after its first attempt a message is still retried. Writers cap it at half of the
 *     stream's duplicate window (two minutes by default), because a later retry could be stored twice.
 * @param drainTimeout how long to wait for the messages in flight after the last new one
 */
public record LoadSettings(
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
