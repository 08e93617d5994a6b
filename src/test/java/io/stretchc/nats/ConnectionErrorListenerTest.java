package io.stretchc.nats;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConnectionErrorListenerTest {
    @ParameterizedTest
    @ValueSource(strings = {"Authorization Violation", "User Authentication Expired"})
    void authorizationErrorsAreRejections(String error) {
        assertThat(ConnectionErrorListener.isRejection(error)).isTrue();
    }

    @Test
    void authenticationTimeoutIsNotARejection() {
        assertThat(ConnectionErrorListener.isRejection("Authentication Timeout"))
                .isFalse();
    }
}
