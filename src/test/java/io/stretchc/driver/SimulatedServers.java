package io.stretchc.driver;

import io.stretchc.cluster.host.ServerLocation;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Servers of the sites east and west, deployed by a driver whose calls can fail. Each starts with {@value #FIRST_LIMIT}. */
public interface SimulatedServers {
    /** The {@code max_connections} of the deployment. */
    int FIRST_LIMIT = 111;

    /** A server ends at once with this limit. */
    int FATAL_LIMIT = 666;

    /** Performs one operation in a new run of a plan, whose topology has this limit. */
    <T> T apply(String planId, int limit, Function<ServerRuntime, T> operation);

    CallFaults faults();

    List<ServerLocation> serversOfEast();

    /** Returns the limit with which a server runs; 0 if it is stopped. */
    int runningLimit(String server);

    /** Returns the limit in the configuration of a server; 0 if it has none. */
    int installedLimit(String server);

    /** Returns whether both sites have recorded the loss of a server. */
    boolean isLossRecorded(String server);

    /** Returns the limit in a configuration; 0 if it has none. */
    static int limitIn(String configuration) {
        Matcher limit = Pattern.compile("max_connections: (\\d+)").matcher(configuration);
        return limit.find() ? Integer.parseInt(limit.group(1)) : 0;
    }
}
