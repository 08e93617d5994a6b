package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;

/**
 * A nats-server executable that has reported its version.
 *
 * @param executable an absolute path
 */
public record ServerBinary(Path executable, ServerVersion version, Origin origin) {}
