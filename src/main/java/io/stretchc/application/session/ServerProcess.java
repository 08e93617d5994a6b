package io.stretchc.application.session;

import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What can be read of a nats-server process on this machine.
 *
 * @param file its configuration, or a copy of it
 * @param variables its environment, which has secrets; empty if that cannot be read
 * @param directory its working directory; null if that is unknown or on another host
 */
record ServerProcess(
        Path file, Map<String, String> variables, @Nullable Path directory) {
    @Override
    public String toString() {
        return file.toString();
    }
}
