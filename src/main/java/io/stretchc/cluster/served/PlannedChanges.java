package io.stretchc.cluster.served;

import java.util.Set;

/**
 * What a plan lets a server keep or give up.
 *
 * @param keepsJetStream whether the server is to run JetStream
 * @param accounts the accounts that are to have JetStream
 * @param routes the servers that stay in its cluster
 * @param gateways the clusters to which it is to have gateways
 * @param changedLogins the accounts whose users or passwords the plan changes
 * @param movesClientPort whether the server gets another address for clients
 * @param streamsAtRisk the streams that the plan lists under its data at risk
 */
public record PlannedChanges(
        boolean keepsJetStream,
        Set<String> accounts,
        Set<String> routes,
        Set<String> gateways,
        Set<String> changedLogins,
        boolean movesClientPort,
        Set<AssetId> streamsAtRisk) {}
