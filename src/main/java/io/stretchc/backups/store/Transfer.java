package io.stretchc.backups.store;

import java.io.IOException;
import java.time.Duration;

/** Transfers archives of streams over a connection to one account. Several threads may use it at a time. */
public interface Transfer extends AutoCloseable {
    /** Receives an archive piece by piece. A fault that it throws ends the transfer. */
    interface Sink {
        void more(byte[] piece) throws IOException;
    }

    /** Provides an archive piece by piece, each of limited size; an empty piece marks the end. */
    interface Source {
        byte[] more(int most) throws IOException;
    }

    /** What an archive is to contain. */
    enum Scope {
        MESSAGES_AND_CONSUMERS,
        MESSAGES_ONLY
    }

    /**
     * Lets the server make an archive ({@code STREAM.SNAPSHOT}) and acknowledges each piece when it arrives.
     *
     * @param chunk size of a piece in bytes
     * @param window number of bytes that may be under way
     * @param quiet how long to wait for the next piece
     * @return the server's answer to the request
     */
    String snapshot(String stream, Scope scope, int chunk, int window, Duration quiet, Sink sink)
            throws TransferException, IOException;

    /**
     * Restores an archive ({@code STREAM.RESTORE}).
     *
     * @param request configuration and state
     * @param patience how long the server may take to unpack the archive after the last piece
     * @return the server's last answer
     */
    String restore(String stream, String request, Duration patience, Source source)
            throws TransferException, IOException;

    @Override
    void close();
}
