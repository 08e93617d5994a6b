package io.stretchc.platform.text;

/** The name of a stream in messages, reports and options: {@code ACCOUNT/STREAM}. */
public final class StreamPath {
    private StreamPath() {}

    /**
     * Returns the path, which is not sanitized.
     *
     * @param account empty if it is unknown, as with credentials that name no account; the path is then the bare name
     */
    public static String of(String account, String stream) {
        return account.isEmpty() ? stream : account + "/" + stream;
    }
}
