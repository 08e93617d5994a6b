package io.stretchc.nats;

import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Collects the errors of a connection, which the library would otherwise write to the terminal. */
final class ConnectionErrorListener implements ErrorListener {
    private static final int MAX_EXCEPTIONS = 20;
    private static final Pattern DENIAL = Pattern.compile("(?i)permissions violation for publish to \"([^\"]+)\"");

    /** Completes with the connection, or with the reason why there is none. */
    final CompletableFuture<Connection> outcome = new CompletableFuture<>();

    private final List<Exception> exceptions = new ArrayList<>();

    /** For each subject, the {@link System#nanoTime} at which a server last refused a message for lack of permission. */
    private final Map<String, Long> denials = new HashMap<>();

    private String lastError = "";
    private boolean hasTimedOut;

    @Override
    public synchronized void errorOccurred(Connection connection, String error) {
        lastError = error;
        hasTimedOut |= error.toLowerCase(Locale.ROOT).contains("authentication timeout");
        Matcher denial = DENIAL.matcher(error);
        if (denial.find()) {
            denials.put(denial.group(1), System.nanoTime());
        }
        if (isRejected()) {
            outcome.completeExceptionally(new IOException("refused"));
        }
    }

    @Override
    public synchronized void exceptionOccurred(Connection connection, Exception e) {
        if (exceptions.size() < MAX_EXCEPTIONS) {
            exceptions.add(e);
        }
    }

    /** Returns whether a server has refused a message to the subject since a {@link System#nanoTime}. */
    synchronized boolean hasDenied(String subject, long sinceNanos) {
        Long latest = denials.get(subject);
        return latest != null && latest - sinceNanos >= 0;
    }

    /** Returns whether a server has refused any message since a {@link System#nanoTime}. */
    synchronized boolean hasDeniedAny(long sinceNanos) {
        return denials.keySet().stream().anyMatch(subject -> hasDenied(subject, sinceNanos));
    }

    synchronized boolean isRejected() {
        return isRejection(lastError);
    }

    /** Returns whether a server stopped waiting for the credentials. An authorization violation may follow that. */
    synchronized boolean hasTimedOut() {
        return hasTimedOut;
    }

    /** Returns whether a server's {@code -ERR} rejects the credentials. "Authentication Timeout" does not. */
    static boolean isRejection(String error) {
        String text = error.toLowerCase(Locale.ROOT);
        return text.contains("authorization violation")
                || (text.contains("authentication") && !text.contains("timeout"));
    }

    synchronized String describeLastError() {
        return lastError.isEmpty() ? "" : " (server error: " + Messages.sanitize(lastError) + ")";
    }

    synchronized @Nullable SSLException findTlsFailure(@Nullable Throwable cause) {
        return Stream.concat(exceptions.stream(), Stream.ofNullable(cause))
                .flatMap(t -> Stream.iterate(t, Objects::nonNull, Throwable::getCause))
                .filter(SSLException.class::isInstance)
                .map(SSLException.class::cast)
                .findFirst()
                .orElse(null);
    }
}
