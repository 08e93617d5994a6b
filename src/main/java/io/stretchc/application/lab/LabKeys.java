package io.stretchc.application.lab;

import io.stretchc.lab.process.LabSpec;
import io.stretchc.nats.KeyFiles;
import io.stretchc.nats.UserNkey;
import java.security.SecureRandom;

/** Generates the secrets of labs. */
public final class LabKeys {
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final int PASSWORD_LETTERS = 28; // of 52 letters: 159 bits

    private LabKeys() {}

    /** Generates a random password and a user nkey for leaf nodes. */
    public static LabSpec.Secrets generate() {
        // nats-server parses the value of a variable: it must not begin like a number or end like a unit
        var password = new StringBuilder("x");
        new SecureRandom()
                .ints(PASSWORD_LETTERS, 0, ALPHABET.length())
                .forEach(i -> password.append(ALPHABET.charAt(i)));
        UserNkey nkey = KeyFiles.generateUserNkey();
        return new LabSpec.Secrets(password.toString(), new LabSpec.UserKey(nkey.seed(), nkey.publicKey()));
    }
}
