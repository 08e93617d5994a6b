package io.stretchc.lab.load;

/** The result of one attempt to publish a message to a stream. */
public sealed interface PublishResult {
    /** The stream acknowledged the message. */
    record Stored(String stream, long sequence, boolean duplicate) implements PublishResult {}

    /** No response came in time, or the connection broke. The message may be stored. */
    record NoResponse() implements PublishResult {}

    /** The message was refused or could not be sent, so it is not stored. */
    record Refused(String reason) implements PublishResult {}
}
