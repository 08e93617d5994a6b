package io.stretchc.nats;

import io.stretchc.platform.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The identity of a client. No implementation reveals its secret in {@code toString()}. */
public sealed interface Credentials {
    /** Returns a user and password, or {@link None} if either is missing. */
    static Credentials of(@Nullable String user, @Nullable String password) {
        return user == null || password == null ? new None() : new UserPassword(user, password);
    }

    /** No credentials; a client certificate or the URL may still identify the client. */
    record None() implements Credentials {
        @Override
        public String toString() {
            return "no credentials";
        }
    }

    /** The passwords that servers may still have while a user's password is rotated. */
    interface Rotation {
        /** Looks them up. It is called only after a server has rejected the new password. */
        List<String> findFormerPasswords();

        /** Says how to provide them, in sentences. */
        String describeProcedure();
    }

    /** A user and its password; without a rotation, no other password is tried. */
    record UserPassword(
            String user, String password, @Nullable Rotation rotation) implements Credentials {
        public UserPassword(String user, String password) {
            this(user, password, null);
        }

        @Override
        public String toString() {
            return "user " + user;
        }
    }

    record Token(String token) implements Credentials {
        @Override
        public String toString() {
            return "a token";
        }
    }

    record NkeySeed(String seed) implements Credentials {
        @Override
        public String toString() {
            return "an nkey";
        }
    }

    /** A JWT, and the seed of the nkey that it was issued to; a bearer token has no seed. */
    record UserJwt(String jwt, @Nullable String seed) implements Credentials {
        private static final Duration EXPIRY_WARNING_PERIOD = Duration.ofDays(30);

        /** Returns a warning if the JWT expires within 30 days. */
        public Optional<String> expiryWarning(Instant now) {
            long expiry;
            try {
                byte[] claims = Base64.getUrlDecoder().decode(jwt.replaceFirst("^[^.]*[.]?([^.]*).*$", "$1"));
                expiry = JsonText.parseOrMissing(new String(claims, StandardCharsets.UTF_8))
                        .path("exp")
                        .asLong();
            } catch (IllegalArgumentException e) {
                return Optional.empty(); // the server will reject a malformed JWT with its own message
            }
            return expiry == 0 || expiry > now.plus(EXPIRY_WARNING_PERIOD).getEpochSecond()
                    ? Optional.empty()
                    : Optional.of("Warning: these credentials expire at " + Instant.ofEpochSecond(expiry)
                            + ". Renew them: stretchc cannot monitor or recover the cluster without them.");
        }

        @Override
        public String toString() {
            return "a JWT";
        }
    }
}
