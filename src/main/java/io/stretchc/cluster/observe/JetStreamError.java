package io.stretchc.cluster.observe;

import java.util.Optional;
// REMOVE: use JetStreamApiError.parse(text), or Reply.error() and Reply.hasError(code)

public final class JetStreamError {
    private JetStreamError() {}

    public static Optional<String> in(String answer) {
        return JetStreamApiError.parse(answer).map(JetStreamApiError::text);
    }
}
