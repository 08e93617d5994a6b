package io.stretchc.platform.text;

import java.util.Locale;
import java.util.regex.Pattern;

/** Recognizes values that must not be shown: nkey seeds, private keys, and credentials in URLs. */
public final class Secrets {
    private static final int MAX_KEY_LENGTH = 63;
    private static final Pattern NKEY_SEED = Pattern.compile("S[UAOCNX][A-Z2-7]{56}");
    private static final Pattern PUBLIC_NKEY = Pattern.compile("[A-RT-Z][A-Z2-7]{55}");

    private static final Pattern URL_WITH_CREDENTIALS = Pattern.compile("://[^/@\\s]++@");

    /** The start of a URL whose user is only a login name. In those of NATS, HTTP and others, it may be a token. */
    private static final Pattern URL_WITH_LOGIN_NAME = Pattern.compile(
            "(?i)\\b(ssh|git|s?ftps?|scp|rsync|svn|smb|postgres(ql)?|mysql|mongodb|amqps?|abfss?|wasbs?)://[\\w.-]++@");

    /** The start of the address from which some Git hosts offer a clone. A token is longer, or has digits. */
    private static final Pattern CLONE_URL_WITH_LOGIN_NAME =
            Pattern.compile("https://[a-z._-]{1,19}@(?=\\S{1,200}(\\.git\\b|/_git/))");

    private static final Pattern SECRET_KEY_NAME = Pattern.compile(
            "(.*_)?(password|passwd|pass|token|secret|seed|credential)s?|(prev_)?((encryption_)?key|ek)");

    private Secrets() {}

    /** Returns whether the text contains a PEM block, an nkey seed, or a URL with credentials. */
    public static boolean looksLikeSecret(String text) {
        return text.contains("-----BEGIN") || NKEY_SEED.matcher(text).find() || hasUrlWithCredentials(text);
    }

    private static boolean hasUrlWithCredentials(String text) {
        if (!text.contains("@")) {
            return false;
        }
        String withoutLogins = URL_WITH_LOGIN_NAME.matcher(text).replaceAll("://");
        return URL_WITH_CREDENTIALS
                .matcher(CLONE_URL_WITH_LOGIN_NAME.matcher(withoutLogins).replaceAll("://"))
                .find();
    }

    /** Returns whether a value is public even if its key suggests a secret: a public nkey, or a credentials file. */
    public static boolean isPublicValue(String key, String text) {
        boolean isCredentialsFile =
                key.toLowerCase(Locale.ROOT).startsWith("cred") && (text.contains("/") || text.endsWith(".creds"));
        return isCredentialsFile || PUBLIC_NKEY.matcher(text).matches();
    }

    /** Returns whether a key with this name usually holds a secret. */
    public static boolean isSecretKey(String key) {
        String name = key.toLowerCase(Locale.ROOT);
        return key.length() <= MAX_KEY_LENGTH
                && !name.startsWith("max_")
                && SECRET_KEY_NAME.matcher(name).matches();
    }
}
