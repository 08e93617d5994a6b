package io.stretchc.compiler.resolve;

import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.Password;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The credentials with which an account of one mirrored site connects to the other site. nats-server takes them from the
 * URL, and a configuration cannot use a variable inside a URL, so the complete list of URLs is one variable.
 */
public record LinkCredentials(String userPrefix, AccountName account, Password.Environment password) {
    /** Stands for the password where a list of URLs is shown. */
    public static final String PLACEHOLDER = "PASSWORD";

    public String user() {
        return userPrefix + "-" + account;
    }

    /** Returns the environment variable of the server that has the URLs. */
    public String urlsVariable() {
        return password.variable() + "_"
                + account.text().toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    }

    /** Returns the value of the {@link #urlsVariable}. */
    public String urls(List<HostPort> addresses, String plainPassword) {
        String credentials = Messages.percentEncode(user(), "-_.") + ":" + Messages.percentEncode(plainPassword, "-_.");
        return addresses.stream()
                .map(address -> "\"nats-leaf://" + credentials + "@" + address + "\"")
                .collect(Collectors.joining(", ", "[", "]"));
    }
}
