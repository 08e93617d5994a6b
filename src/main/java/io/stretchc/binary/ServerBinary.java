package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;

/**
 * A nats-server executable that was asked for its version.
 *
 * @param executable absolute path
 * @param version the answer to {@code --version}
 * @param origin where it was found
 */
public record ServerBinary(Path executable, ServerVersion version, Origin origin) {}
