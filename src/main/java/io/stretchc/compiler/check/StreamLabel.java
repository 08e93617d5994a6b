package io.stretchc.compiler.check;

import io.stretchc.language.topology.StreamSpec;

/** Names declared streams in findings. */
final class StreamLabel {
    private StreamLabel() {}

    /** Returns {@code ACCOUNT/STREAM}, or only the name if the stream lacks its account. */
    static String of(StreamSpec stream) {
        return stream.account().text().isEmpty() ? stream.name().text() : stream.account() + "/" + stream.name();
    }
}
