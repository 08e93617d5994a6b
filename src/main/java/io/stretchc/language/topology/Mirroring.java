package io.stretchc.language.topology;

import java.util.List;

/**
 * The block {@code cluster.mirroring}: each site is a cluster of its own, and one mirrors the streams of the other.
 *
 * @param primary the site that the topology wants as the primary; the clusters record which one is
 * @param user the first part of the names of the link's users
 * @param moveClients the command that sends clients to a new primary; empty if the operator does that
 */
public record Mirroring(SiteName primary, String user, Password.Environment password, List<String> moveClients) {}
