package io.stretchc.release;

import io.stretchc.language.jetstream.Subjects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The formats of strings that nats-server parses when it starts (2.9 to 2.15). */
public final class TextFormats {
    private static final Pattern URL = Pattern.compile(
            "(?s)(?<scheme>[A-Za-z][A-Za-z0-9+.-]*:)?(//([^/?#]*@)?(?<host>[^/?#]*))?(?<path>[^?#]*).*");
    private static final Pattern URL_HOST = Pattern.compile("\\[[^\\]]*](:\\d*)?|[^\\s:\\[]*|[^\\s\\[]*:\\d*");
    private static final Pattern INVALID_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final int ED25519_KEY_LENGTH = 56;

    private TextFormats() {}

    /** Returns whether nats-server can parse a URL. It need not be able to connect to it. */
    public static boolean isUrl(String text) {
        Matcher url = URL.matcher(text.strip());
        if (!url.matches() || INVALID_ESCAPE.matcher(url.group("path")).find()) {
            return false;
        }
        if (url.group("host") != null) {
            return URL_HOST.matcher(url.group("host")).matches();
        }
        return url.group("scheme") != null
                || !url.group("path").split("/", -1)[0].contains(":");
    }

    /** Returns whether the text is a subject, a space, and the name of a queue group. */
    static boolean isQueueSubscription(String text) {
        String[] parts = text.strip().split("\\s+", -1);
        return parts.length == 2 && Stream.of(parts).allMatch(TextFormats::isSubject);
    }

    /** Unlike {@link Subjects#isValid}, accepts the spaces outside ASCII, as nats-server does. */
    static boolean isSubject(String text) {
        return Subjects.isValid(text.replaceAll("\\P{ASCII}", "x"));
    }

    /**
     * Returns whether the text is a public nkey that starts with one of these letters. Of the longer keys of other
     * algorithms than Ed25519, only the alphabet is checked.
     */
    static boolean isPublicKey(String text, String firstLetters) {
        if (!text.matches("[A-Z2-7]+") || text.length() < ED25519_KEY_LENGTH) {
            return false;
        }
        return text.length() > ED25519_KEY_LENGTH
                || (firstLetters.indexOf(text.charAt(0)) >= 0 && !PublicNkey.hasWrongChecksum(text));
    }
}
