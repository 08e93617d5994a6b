package io.stretchc.compiler.compile;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.JsonText;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Computes the digest that nats-server (2.11 to 2.15) reports for a configuration in VARZ and with {@code -t}: the
 * SHA-256 of its content as JSON in Go's encoding. Comments, order and layout do not affect it; included files do.
 */
public final class ConfigDigest {
    private ConfigDigest() {}

    /** Returns the digest of a compiled configuration, or empty if it uses an environment variable. */
    public static Optional<String> of(String server, String accounts) {
        return of(server, accounts, variable -> null);
    }

    /**
     * Returns the digest of a compiled server configuration.
     *
     * @param accounts the text that it includes as {@code accounts.conf}
     * @param environment gives the value that a variable has on the server, or null if that is unknown
     * @return empty if the digest depends on an unknown variable or included file, or cannot be computed exactly
     */
    public static Optional<String> of(String server, String accounts, UnaryOperator<@Nullable String> environment) {
        try {
            var reader = ConfReader.forCompiled(accounts, environment);
            return of(reader.read("", server), reader);
        } catch (ConfException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the digest of a configuration that this reader has read; empty unless the result {@linkplain
     * ConfReader#isExact is exact}.
     */
    public static Optional<String> of(ConfBlock configuration, ConfReader reader) {
        return reader.isExact()
                ? Optional.of(Sha256.prefixedHex(JsonText.escapeLikeGo(JsonResult.line(configuration)) + "\n"))
                : Optional.empty();
    }
}
