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
 * Resolves the fields of a context as the {@code nats} CLI does. Instead of a secret, a field may hold {@code
 * env://NAME}, {@code file://PATH} or a {@code data:} URL.
 *
 * @param subject the source of the fields, as the subject of error messages
 */
record References(String subject, Map<String, String> environment) {
    /** Omits the environment, which contains secrets. */
    @Override
    public String toString() {
        return subject;
    }

    /** Reads the credentials, with the CLI's precedence: user, creds, nkey, JWT, token. */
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

    /** Returns a literal value, or resolves a reference. */
    String value(String field, String reference) throws CredentialsException {
        return switch (scheme(reference)) {
            case "env" -> line(variable(field, reference.substring("env://".length())));
            case "file" -> line(TextFile.read(field + " file", path(reference)));
            case "data" -> line(data(field, reference));
            case "op", "nsc" -> throw elsewhere(field, scheme(reference));
            default -> reference;
        };
    }

    /** Removes trailing line breaks, but not spaces, which can be part of a password. */
    private static String line(String text) {
        return text.replaceFirst("[\\r\\n]+$", "");
    }

    /** Reads a field whose literal value is a path. */
    String file(String what, String field, String reference) throws CredentialsException {
        return switch (scheme(reference)) {
            case "" -> TextFile.read(what, path(reference));
            default -> value(field, reference);
        };
    }

    /** Returns a reference for display, without inline data. */
    static String shown(String reference) {
        return reference.regionMatches(true, 0, "data:", 0, 5) ? "data:..." : reference;
    }

    /** Expands a path, which may begin with {@code file://}. */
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
