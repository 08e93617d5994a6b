package io.stretchc.bench;

import io.nats.client.Connection;
import java.io.IOException;
import java.util.List;

/** Running servers in two sites, with {@code topology.yaml} in their directory. Each stream has its name as its subject. */
interface TwoSites extends AutoCloseable {
    String PASSWORD = "benchmark";

    List<String> streams();

    /** Returns the URL that applications use before the loss. */
    String clientUrl();

    /** Connects to a server that survives the loss. The connection is closed with the servers. */
    Connection connect(String user);

    /** Kills the servers of the site that has all leaders, and returns its name. */
    String loseSite() throws IOException, InterruptedException;

    /** Starts a command in the directory, with its output in {@code NAME.log} and the launcher in {@code $STRETCHC}. */
    Process run(String name, String... command) throws IOException;

    @Override
    void close();
}
