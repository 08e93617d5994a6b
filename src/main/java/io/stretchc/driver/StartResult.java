package io.stretchc.driver;

/** What a driver has seen of a server that it started. If it could not see that, it throws a {@link HostException}. */
public sealed interface StartResult {
    /** The server listens for clients. */
    record Up() implements StartResult {}

    /** The server has ended, or hangs. The end of its log is indented, and has no secrets. */
    record Down(String log) implements StartResult {
        /** Describes the failure, with what was done about it in sentences. */
        HostException toException(String server, String consequence) {
            String summary = ("The " + server + " did not come up. " + consequence).strip();
            return new HostException(log.isBlank() ? summary : summary + " The end of its log:\n" + log);
        }
    }

    /** Throws unless the server is up. */
    default void requireUp(String server) throws HostException {
        if (this instanceof Down down) {
            throw down.toException(server, "");
        }
    }
}
