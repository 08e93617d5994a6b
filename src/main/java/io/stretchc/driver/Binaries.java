package io.stretchc.driver;

import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;

/** Finds nats-server binaries on this machine, or fetches them. */
public interface Binaries {
    /** The binary of this release. */
    Path of(ServerVersion version) throws LocalServerException;
}
