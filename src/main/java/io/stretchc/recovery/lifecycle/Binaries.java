package io.stretchc.recovery.lifecycle;

import io.stretchc.lab.process.LocalServerException;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;

/** Finds nats-server binaries on this machine, or fetches them. */
public interface Binaries {
    /** The binary of this release. */
    Path of(ServerVersion version) throws LocalServerException;
}
