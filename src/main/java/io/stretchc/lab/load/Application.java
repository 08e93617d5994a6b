package io.stretchc.lab.load;

import java.time.Duration;

/** The kinds of clients that keep creating and deleting consumers and streams. */
public enum Application {
    /** Reads the last message of a stream through an ephemeral consumer, and leaves the consumer to expire. */
    READERS("readers", Duration.ofSeconds(2), Duration.ofSeconds(30)),
    /** Watches a key-value bucket for a while. */
    WATCHERS("watchers", Duration.ofSeconds(5), Duration.ofSeconds(10)),
    /** Creates a durable consumer, and deletes it later. */
    SESSIONS("sessions", Duration.ofSeconds(5), Duration.ofSeconds(20)),
    /** Creates a replicated stream, publishes to it, and deletes it later. */
    JOBS("jobs", Duration.ofSeconds(10), Duration.ofSeconds(30));

    private final String title;
    private final Duration interval;
    private final Duration lifetime;

    Application(String title, Duration interval, Duration lifetime) {
        this.title = title;
        this.interval = interval;
        this.lifetime = lifetime;
    }

    public String title() {
        return title;
    }

    /** Returns the time between the starts of two instances. */
    public Duration interval() {
        return interval;
    }

    /** Returns how long an instance keeps its consumer or stream. */
    public Duration lifetime() {
        return lifetime;
    }
}
