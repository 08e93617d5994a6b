package io.stretchc.nats;

/**
 * The nkey pair of a NATS user.
 *
 * @param seed the private seed, {@code SU...}
 * @param publicKey the public key, {@code U...}
 */
public record UserNkey(String seed, String publicKey) {
    /** Omits the seed, so that it cannot reach a log. */
    @Override
    public String toString() {
        return "UserNkey[" + publicKey + "]";
    }
}
