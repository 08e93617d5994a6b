package io.stretchc.nats;

import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.StretchcException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Reads the fields of a login as the {@code nats} CLI does: in place of a secret, they may contain {@code env://NAME}, a
 * file, or {@code data:}.
 *
 * @param subject what has the fields, as the subject of a sentence
 */
record References(String subject, Map<String, String> environment) {
    /** Without the environment, which has secrets. */
    @Override
    public String toString() {
        return subject;
    }

    /** The credentials, in the order of the CLI: user, creds, nkey, JWT, token. */
    Credentials credentials(UnaryOperator<String> field) throws CredentialsException {
        String user = field.apply("user");
        if (!user.isEmpty()) {
            return new Credentials.UserPassword(user, value("password", field.apply("password")));
        }
        String creds = field.apply("creds");
        if (!creds.isEmpty()) {
            return KeyFiles.creds(file("creds file", "creds", creds), shown(creds));
        }
        String nkey = field.apply("nkey");
        if (!nkey.isEmpty()) {
            return KeyFiles.nkey(file("nkey file", "nkey", nkey), shown(nkey));
        }
        String jwt = value("user_jwt", field.apply("user_jwt"));
        if (!jwt.isEmpty()) {
            String seed = value("user_seed", field.apply("user_seed"));
            return new Credentials.UserJwt(jwt, seed.isEmpty() ? null : seed);
        }
        String token = value("token", field.apply("token"));
        return token.isEmpty() ? new Credentials.None() : new Credentials.Token(token);
    }

    /** A value, or the value that it refers to. */
    String value(String field, String reference) throws CredentialsException {
        return switch (scheme(reference)) {
            case "env" -> line(variable(field, reference.substring("env://".length())));
            case "file" -> line(TextFile.read(field + " file", path(reference)));
            case "data" -> line(data(field, reference));
            case "op", "nsc" -> throw elsewhere(field, scheme(reference));
            default -> reference;
        };
    }

    /** A text without the end of its last line; blanks belong to a password. */
    private static String line(String text) {
        return text.replaceFirst("[\\r\\n]+$", "");
    }

    /** The content of the file that a field names, or that its reference resolves to. */
    String file(String what, String field, String reference) throws CredentialsException {
        return switch (scheme(reference)) {
            case "" -> TextFile.read(what, path(reference));
            default -> value(field, reference);
        };
    }

    /** The reference in a form that a message may show. */
    static String shown(String reference) {
        return reference.regionMatches(true, 0, "data:", 0, 5) ? "data:..." : reference;
    }

    /** The path of a file, which may begin with {@code file://}. */
    String path(String reference) {
        return TextFile.expand(
                scheme(reference).equals("file") ? reference.substring("file://".length()) : reference, environment);
    }

    private String variable(String field, String name) throws CredentialsException {
        String value = environment.getOrDefault(name, "");
        if (value.isEmpty()) {
            throw odd("its " + field + " is in the variable " + Messages.of(name) + ", which is not set");
        }
        return value;
    }

    private String data(String field, String reference) throws CredentialsException {
        int comma = reference.indexOf(',');
        try {
            if (comma > 0
                    && List.of(reference.substring(0, comma).split("[:; ]+")).contains("base64")) {
                return new String(
                        Base64.getMimeDecoder().decode(reference.substring(comma + 1)), StandardCharsets.UTF_8);
            }
        } catch (IllegalArgumentException e) {
            throw odd("its " + field + " is not Base64");
        }
        throw odd("its " + field + " has a form that stretchc does not support");
    }

    private CredentialsException elsewhere(String field, String scheme) {
        return odd("its " + field + " is kept in another program (" + scheme
                + "://), which stretchc does not read; pass the login with flags");
    }

    /** A fault of the login, which is the subject of the sentence. */
    CredentialsException odd(String why) {
        return new CredentialsException(StretchcException.Kind.INVALID, subject + " cannot be used: " + why + ".");
    }

    private static String scheme(String reference) {
        String text = reference.toLowerCase(Locale.ROOT);
        for (String known : new String[] {"env", "file", "op", "nsc"}) {
            if (text.startsWith(known + "://")) {
                return known;
            }
        }
        return text.startsWith("data:") ? "data" : "";
    }
}
