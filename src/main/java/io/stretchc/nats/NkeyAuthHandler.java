package io.stretchc.nats;

import io.nats.client.AuthHandler;
import io.nats.client.NKey;
import java.io.IOException;
import java.security.GeneralSecurityException;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates by signing the server's nonce.
 *
 * @param key null for a bearer token, which signs nothing
 * @param jwt null for a user that the server knows by its public key
 */
record NkeyAuthHandler(@Nullable NKey key, @Nullable String jwt) implements AuthHandler {
    static NKey parseSeed(String seed) throws CredentialsException {
        try {
            return NKey.fromSeed(seed.strip().toCharArray());
        } catch (IllegalArgumentException e) {
            throw new CredentialsException("invalid nkey seed: expected a complete user seed, starting with SU");
        }
    }

    @Override
    public byte[] sign(byte[] nonce) {
        try {
            return key == null ? new byte[0] : key.sign(nonce);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("an nkey always signs", e);
        }
    }

    @Override
    public char[] getID() {
        try {
            return key == null ? new char[0] : key.getPublicKey();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("an nkey has a public part", e);
        }
    }

    @Override
    public char @Nullable [] getJWT() {
        return jwt == null ? null : jwt.toCharArray();
    }

    @Override
    public String toString() {
        return "a key, not shown";
    }
}
