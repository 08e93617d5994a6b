package io.stretchc.lab.ledger;

/** Names the streams of a load in reports. */
public final class StreamLabel {
    private StreamLabel() {}

    /**
     * Returns {@code ACCOUNT/STREAM}, which is not sanitized.
     *
     * @param account empty if it is unknown, as with credentials that name no account
     */
    public static String of(String account, String stream) {
        return account.isEmpty() ? stream : account + "/" + stream;
    }
}
