package io.stretchc.backups.store;

import java.io.IOException;
import java.time.Duration;

/** Transfers the archives of streams over a connection to one account. Thread-safe. */
public interface Transfer extends AutoCloseable {
    /** Receives an archive chunk by chunk. An exception ends the transfer. */
    interface Sink {
        void accept(byte[] chunk) throws IOException;
    }

    /** Provides an archive chunk by chunk. An empty chunk marks the end. */
    interface Source {
        byte[] nextChunk(int maxBytes) throws IOException;
    }

    /** What an archive is to contain. */
    enum Scope {
        MESSAGES_AND_CONSUMERS,
        MESSAGES_ONLY
    }

    /**
     * Requests an archive with {@code STREAM.SNAPSHOT}, and acknowledges each chunk as it arrives.
     *
     * @param windowBytes how many unacknowledged bytes the server may send
     * @param chunkTimeout how long to wait for the next chunk
     * @return the server's response to the request
     */
    String snapshot(String stream, Scope scope, int chunkBytes, int windowBytes, Duration chunkTimeout, Sink sink)
            throws TransferException, IOException;

    /**
     * Sends an archive with {@code STREAM.RESTORE}.
     *
     * @param request the configuration and the state of the stream, as JSON
     * @param unpackTimeout how long the server may take after the last chunk
     * @return the server's final response
     */
    String restore(String stream, String request, Duration unpackTimeout, Source source)
            throws TransferException, IOException;

    @Override
    void close();
}
