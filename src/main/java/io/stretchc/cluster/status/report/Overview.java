package io.stretchc.cluster.status.report;

import java.util.List;

/**
 * What an operator needs to know about a cluster, in the order in which {@code status} shows it.
 *
 * @param cause the reason for the health, as clauses without a final full stop
 * @param impact what clients notice, in sentences
 * @param streams the streams with a problem that is not intended, the worst first
 * @param intended sentences about the deviations that a failover or a drain has made on purpose
 */
public record Overview(
        Health health,
        String cause,
        String impact,
        List<SiteOverview> sites,
        List<StreamStatus> streams,
        List<String> intended) {}
