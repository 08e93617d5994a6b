package io.stretchc.compiler.conf;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The credentials in a URL of a configuration. They end at the last {@code @}, so a password may contain one. */
public final class UrlCredentials {
    private static final Pattern CREDENTIALS = Pattern.compile("(?<=//)[^/]*@");

    private UrlCredentials() {}

    /** Returns the credentials with their final {@code @}; the empty string if the URL has none. */
    public static String of(String url) {
        Matcher credentials = CREDENTIALS.matcher(url);
        return credentials.find() ? credentials.group() : "";
    }

    public static String removeFrom(String url) {
        return CREDENTIALS.matcher(url).replaceFirst("");
    }
}
