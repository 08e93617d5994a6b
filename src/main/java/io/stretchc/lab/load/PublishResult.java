package io.stretchc.lab.load;

/** The result of sending a message to a stream. */
public sealed interface PublishResult {
    /** The message is stored. */
    record Stored(String stream, long sequence, boolean duplicate) implements PublishResult {}

    /** No answer came in time, or the connection broke meanwhile; the message may be stored. */
    record NoResponse() implements PublishResult {}

    /** The message was refused or could not be sent, so it is not stored. */
    record Refused(String reason) implements PublishResult {}
}
