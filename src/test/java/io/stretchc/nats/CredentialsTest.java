package io.stretchc.nats;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** The warning about a JWT that expires soon. */
final class CredentialsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private static Credentials.UserJwt jwt(String claims) {
        String part = Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(StandardCharsets.UTF_8));
        return new Credentials.UserJwt("e30." + part + ".c2ln", null);
    }

    private static Credentials.UserJwt expiringAt(String end) {
        return jwt("{\"name\":\"admin\",\"exp\":" + Instant.parse(end).getEpochSecond() + "}");
    }

    @Test
    void jwtExpiringWithinAMonthHasAWarning() {
        assertThat(expiringAt("2026-01-20T00:00:00Z").expiryWarning(NOW).orElseThrow())
                .contains("2026-01-20");
        assertThat(expiringAt("2026-03-01T00:00:00Z").expiryWarning(NOW)).isEmpty();
    }

    @Test
    void jwtWithoutReadableExpiryHasNoWarning() {
        assertThat(jwt("{}").expiryWarning(NOW)).isEmpty();
        assertThat(new Credentials.UserJwt("no JWT", null).expiryWarning(NOW)).isEmpty();
        assertThat(new Credentials.UserJwt("a.b.c", null).expiryWarning(NOW)).isEmpty();
    }
}
