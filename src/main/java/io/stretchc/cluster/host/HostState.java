package io.stretchc.cluster.host;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What one host has of a cluster.
 *
 * @param stores the stores of the declared and the installed servers, by {@link ServerLocation#instance}
 * @param lossEpochs the epoch in which a server of any host was last declared lost, by instance
 * @param listeningPorts the TCP ports on which any process listens
 */
public record HostState(
        List<InstalledServer> servers,
        Map<String, StoreDirectory> stores,
        Map<String, Long> lossEpochs,
        Set<Integer> listeningPorts) {}
