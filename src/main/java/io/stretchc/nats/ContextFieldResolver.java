package io.stretchc.nats;

import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.text.Messages;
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
 * @param subject the source of the fields, as error messages name it
 */
record ContextFieldResolver(String subject, Map<String, String> environment) {
    /** The remedy for a context that uses an unsupported feature. */
    static final String USE_OPTIONS =
            "Pass the server and the credentials as options instead, such as --server and --creds.";
    /** Omits the environment, which contains secrets. */
    @Override
    public String toString() {
        return subject;
    }

    /** Reads the credentials, with the CLI's precedence: user, creds, nkey, JWT, token. */
    Credentials readCredentials(UnaryOperator<String> field) throws CredentialsException {
        String user = field.apply("user");
        if (!user.isEmpty()) {
            return new Credentials.UserPassword(user, resolveValue("password", field.apply("password")));
        }
        String creds = field.apply("creds");
        if (!creds.isEmpty()) {
            return KeyFiles.parseCreds(resolveFile("creds file", "creds", creds), forDisplay(creds));
        }
        String nkey = field.apply("nkey");
        if (!nkey.isEmpty()) {
            return KeyFiles.parseNkey(resolveFile("nkey file", "nkey", nkey), forDisplay(nkey));
        }
        String jwt = resolveValue("user_jwt", field.apply("user_jwt"));
        if (!jwt.isEmpty()) {
            String seed = resolveValue("user_seed", field.apply("user_seed"));
            return new Credentials.UserJwt(jwt, seed.isEmpty() ? null : seed);
        }
        String token = resolveValue("token", field.apply("token"));
        return token.isEmpty() ? new Credentials.None() : new Credentials.Token(token);
    }

    /** Returns a literal value, or resolves a reference. */
    String resolveValue(String field, String reference) throws CredentialsException {
        return switch (scheme(reference)) {
            case "env" -> stripLineBreaks(readVariable(field, reference.substring("env://".length())));
            case "file" -> stripLineBreaks(CredentialFile.read(field + " file", expandPath(reference)));
            case "data" -> stripLineBreaks(decodeData(field, reference));
            case "op", "nsc" -> throw unsupportedScheme(field, scheme(reference));
            default -> reference;
        };
    }

    /** Removes trailing line breaks, but not spaces, which can be part of a password. */
    private static String stripLineBreaks(String text) {
        return text.replaceFirst("[\\r\\n]+$", "");
    }

    /** Reads a field whose literal value is a path. */
    String resolveFile(String fileKind, String field, String reference) throws CredentialsException {
        return switch (scheme(reference)) {
            case "" -> CredentialFile.read(fileKind, expandPath(reference));
            default -> resolveValue(field, reference);
        };
    }

    /** Returns a reference for display, without inline data. */
    static String forDisplay(String reference) {
        return reference.regionMatches(true, 0, "data:", 0, 5) ? "data:..." : reference;
    }

    /** Expands a path, which may begin with {@code file://}. */
    String expandPath(String reference) {
        return CredentialFile.expand(
                scheme(reference).equals("file") ? reference.substring("file://".length()) : reference, environment);
    }

    private String readVariable(String field, String name) throws CredentialsException {
        String value = environment.getOrDefault(name, "");
        if (value.isEmpty()) {
            throw invalid("environment variable " + Messages.quote(name) + " for its " + field + " is not set");
        }
        return value;
    }

    private String decodeData(String field, String reference) throws CredentialsException {
        int comma = reference.indexOf(',');
        try {
            if (comma > 0
                    && List.of(reference.substring(0, comma).split("[:; ]+")).contains("base64")) {
                return new String(
                        Base64.getMimeDecoder().decode(reference.substring(comma + 1)), StandardCharsets.UTF_8);
            }
        } catch (IllegalArgumentException e) {
            throw invalid("its " + field + " is not valid Base64");
        }
        throw invalid("its " + field + " is a data URL without Base64, which is not supported");
    }

    private CredentialsException unsupportedScheme(String field, String scheme) {
        return invalid("its " + field + " uses " + scheme + "://, which is not supported\n\n" + USE_OPTIONS);
    }

    CredentialsException invalid(String reason) {
        return new CredentialsException(StretchcException.Kind.INVALID, "cannot use " + subject + ": " + reason);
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
