package io.stretchc.lab.load;

import io.stretchc.language.diag.StretchcException;
import java.time.Duration;

/**
 * The requests of the {@link Applications}. Each is sent once, and fails if the cluster rejects it or does not respond.
 * Several threads can send requests at once.
 */
public interface ApplicationTransport {
    /** Reads the last message of a stream through a new ephemeral consumer, which expires after that much idle time. */
    void readLast(String stream, Duration inactiveThreshold) throws StretchcException;

    /** Starts to watch all keys of a bucket. */
    Cleanup watch(String bucket) throws StretchcException;

    void createDurable(String stream, String consumer) throws StretchcException;

    /** Succeeds also if the consumer or its stream does not exist. */
    void deleteConsumer(String stream, String consumer) throws StretchcException;

    /** Creates a stream without a placement, and publishes a message to it. */
    void createAndPublish(String stream, int replicas) throws StretchcException;

    /** Succeeds also if the stream does not exist. */
    void deleteStream(String stream) throws StretchcException;

    /** Ends what an application has started. */
    interface Cleanup {
        void run() throws StretchcException;
    }
}
