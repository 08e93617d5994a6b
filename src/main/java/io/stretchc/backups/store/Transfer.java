package io.stretchc.backups.store;

import java.io.IOException;
import java.time.Duration;

/** Transfers archives of streams over a connection to one account. Several threads may use it at a time. */
public interface Transfer extends AutoCloseable {
    /** Receives an archive piece by piece. A fault that it throws ends the transfer. */
    interface Sink {
        void more(byte[] chunk) throws IOException;
    }

    /** Provides an archive piece by piece, each of limited size; an empty piece marks the end. */
    interface Source {
        byte[] more(int maxBytes) throws IOException;
    }

    /** What an archive is to contain. */
    enum Scope {
        MESSAGES_AND_CONSUMERS,
        MESSAGES_ONLY
    }

    /**
     * Lets the server make an archive ({@code STREAM.SNAPSHOT}) and acknowledges each piece when it arrives.
     *
     * @param chunkBytes size of a piece in bytes
     * @param windowBytes number of bytes that may be under way
     * @param chunkTimeout how long to wait for the next piece
     * @return the server's answer to the request
     */
    String snapshot(String stream, Scope scope, int chunkBytes, int windowBytes, Duration chunkTimeout, Sink sink)
            throws TransferException, IOException;

    /**
     * Restores an archive ({@code STREAM.RESTORE}).
     *
     * @param request configuration and state
     * @param unpackTimeout how long the server may take to unpack the archive after the last piece
     * @return the server's last answer
     */
    String restore(String stream, String request, Duration unpackTimeout, Source source)
            throws TransferException, IOException;

    @Override
    void close();
}
