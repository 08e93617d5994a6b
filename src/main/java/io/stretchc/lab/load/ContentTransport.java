package io.stretchc.lab.load;

import io.stretchc.lab.ledger.ApplicationCall;
import io.stretchc.lab.ledger.CallResult;
import io.stretchc.lab.ledger.ReadMessage;
import io.stretchc.language.diag.StretchcException;
import java.util.List;
import java.util.SortedMap;

/** The client library, as one of the {@link CheckedApplications} uses it. Each request is sent once. For one thread. */
public interface ContentTransport {

    /** Turns to the current primary. Returns whether the connection is another one than at the last call. */
    boolean reconnect();

    /** Fails unless the stream has a leader, and is neither parked nor a mirror. */
    void requireOpen() throws StretchcException;

    CallResult send(ApplicationCall call);

    /** Returns the values of the next few messages of the consumer. They stay unacknowledged. */
    List<Long> fetch() throws StretchcException;

    /** Returns whether the consumer has nothing to deliver, and awaits no acknowledgement. */
    boolean isConsumerDone() throws StretchcException;

    /** Reads all messages from the leader of the stream. */
    List<ReadMessage> readMessages() throws StretchcException;

    /** Fails unless the keys or objects that the client library finds are those in these messages. */
    void requireReadable(List<ReadMessage> messages) throws StretchcException;

    /** Returns the settings of the stream and its consumer that the application controls, by name. */
    SortedMap<String, String> readSettings() throws StretchcException;
}
