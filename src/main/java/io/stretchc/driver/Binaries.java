package io.stretchc.driver;

import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;

/** Finds nats-server binaries on this machine, or fetches them. */
public interface Binaries {
    /** Returns the path of the executable for a version. */
    Path of(ServerVersion version) throws LocalServerException;
}
