package io.stretchc.lab.ledger;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The payload of a message of a load, which identifies the message.
 *
 * @param counter the number of the message among those of its writer, from 1
 */
public record Payload(String run, String writer, long counter) {
    private static final Pattern FORMAT = Pattern.compile("load ([a-z0-9]{1,40}) ([a-z0-9]{1,40}) ([1-9][0-9]{0,17})");

    public String text() {
        return "load " + run + " " + writer + " " + counter;
    }

    /** Returns the {@code Nats-Msg-Id}, which is the same for every attempt. */
    public String messageId() {
        return run + "-" + writer + "-" + counter;
    }

    /**
     * Returns the message's key in a {@link StreamKind#LATEST} stream, which is a token of its subject.
     *
     * @param keys the number of keys of each writer, at least 1
     */
    public String key(int keys) {
        return writer + "-" + counter % keys;
    }

    /** Parses a payload; empty if the message is not from a load. */
    public static Optional<Payload> parse(String text) {
        Matcher matcher = FORMAT.matcher(text);
        return matcher.matches()
                ? Optional.of(new Payload(matcher.group(1), matcher.group(2), Long.parseLong(matcher.group(3))))
                : Optional.empty();
    }
}
