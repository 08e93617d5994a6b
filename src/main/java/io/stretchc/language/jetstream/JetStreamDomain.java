package io.stretchc.language.jetstream;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The API has no field for the domain of a mirror or source: a domain is the API prefix in {@code external}. */
public final class JetStreamDomain {
    private static final Pattern API_PREFIX = Pattern.compile("\\$JS\\.([^.]+)\\.API");

    private JetStreamDomain() {}

    public static String apiPrefix(String domain) {
        return "$JS." + domain + ".API";
    }

    /** Returns the domain that an API prefix names; empty if it is the prefix of another account. */
    public static Optional<String> ofApiPrefix(String prefix) {
        Matcher matcher = API_PREFIX.matcher(prefix);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }
}
