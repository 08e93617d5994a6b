package io.stretchc.importer;

import org.jspecify.annotations.Nullable;

/**
 * A secret that was found in an imported configuration.
 *
 * @param setting the setting that holds it in a file of its own; null if configurations refer to it as a variable
 * @param location the file and line of the value
 * @param isFromEnvironment whether the servers already read it from their environment
 */
public record Secret(@Nullable String setting, String value, String location, boolean isFromEnvironment) {
    /** Omits the value, so that it cannot reach a message or a log. */
    @Override
    public String toString() {
        return "the secret of " + location;
    }
}
