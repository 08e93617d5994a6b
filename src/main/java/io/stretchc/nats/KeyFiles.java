package io.stretchc.nats;

import io.nats.client.NKey;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads credential files: creds files as {@code nsc} writes them, nkey seeds and passwords. */
public final class KeyFiles {
    private static final Pattern JWT =
            Pattern.compile("-----BEGIN NATS USER JWT-----\\s+(\\S+)\\s+-+END NATS USER JWT-+");
    private static final Pattern SEED = Pattern.compile("\\bSU[A-Z2-7]{56}\\b");

    private KeyFiles() {}

    static Credentials parseCreds(String text, String path) throws CredentialsException {
        Matcher jwt = JWT.matcher(text);
        Matcher seed = SEED.matcher(text);
        if (!jwt.find()) {
            throw CredentialFile.unreadable("creds file", path, "it contains no NATS USER JWT block");
        }
        return new Credentials.UserJwt(jwt.group(1), seed.find() ? seed.group() : null);
    }

    static Credentials parseNkey(String text, String path) throws CredentialsException {
        Matcher seed = SEED.matcher(text);
        if (!seed.find()) {
            throw CredentialFile.unreadable("nkey file", path, "it contains no user seed (starting with SU)");
        }
        return new Credentials.NkeySeed(seed.group());
    }

    public static UserNkey generateUserNkey() {
        try {
            NKey key = NKey.createUser(new SecureRandom());
            return new UserNkey(new String(key.getSeed()), new String(key.getPublicKey()));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("every Java makes keys", e);
        }
    }

    /** Reads a password from the first line of a file. */
    public static String readPassword(String path) throws CredentialsException {
        String line =
                CredentialFile.read("password file", path).lines().findFirst().orElse("");
        if (line.isEmpty()) {
            throw CredentialFile.unreadable("password file", path, "its first line is empty");
        }
        return line;
    }
}
