package io.stretchc.cluster.status.report;

import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A row in the table of sites.
 *
 * @param up how many of the site's own servers are running in the cluster; stand-ins do not count
 * @param notable the servers that are anything but simply up, by their condition
 */
public record SiteOverview(SiteName name, int up, int declared, SortedMap<Condition, List<ServerName>> notable) {
    /** What is notable about a server, the worst first. */
    public enum Condition {
        PARTITIONED("partitioned"),
        UNREACHABLE("unreachable"),
        JETSTREAM_DISABLED("JetStream disabled"),
        NOT_A_PEER("not in the meta group"),
        PARTIALLY_OBSERVED("incomplete response"),
        DECLARED_LOST("declared lost"),
        DRAINED("drained"),
        HOSTED_STAND_IN("hosts stand-ins"),
        HOSTED_ARBITER("hosts arbiters"),
        HOSTED_REPLACEMENT("hosts replacements");

        private final String title;

        Condition(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    public static SiteOverview of(SiteName site, StatusInputs inputs) {
        List<ServerName> declared =
                ServerModel.names(inputs.context().declaredCluster().serversIn(site));
        var notable = new TreeMap<Condition, List<ServerName>>();
        int up = 0;
        for (ServerStatus server : inputs.servers()) {
            var conditions = new ArrayList<Condition>();
            if (declared.contains(server.name())) {
                conditionOf(server, inputs).ifPresent(conditions::add);
                boolean isRunning = server.isReachable() || server.isPartiallyObserved();
                up += isRunning && server.role() != Role.STAND_IN ? 1 : 0;
            }
            if (site.equals(server.site())) {
                standbyConditionOf(server).ifPresent(conditions::add);
            }
            conditions.forEach(
                    c -> notable.computeIfAbsent(c, unused -> new ArrayList<>()).add(server.name()));
        }
        return new SiteOverview(site, up, declared.size(), notable);
    }

    private static Optional<Condition> conditionOf(ServerStatus server, StatusInputs inputs) {
        if (server.isPartitioned()) {
            return Optional.of(Condition.PARTITIONED);
        }
        if (inputs.intended().lost().contains(server.name())) {
            return Optional.of(Condition.DECLARED_LOST);
        }
        if (server.isPartiallyObserved()) {
            return Optional.of(Condition.PARTIALLY_OBSERVED);
        }
        if (!server.isReachable()) {
            return Optional.of(Condition.UNREACHABLE);
        }
        if (inputs.serversWith(ProblemKind.JETSTREAM_OFF).contains(server.name())) {
            return Optional.of(Condition.JETSTREAM_DISABLED);
        }
        if (inputs.meta().leftOut().contains(server.name())) {
            return Optional.of(Condition.NOT_A_PEER);
        }
        return server.isDrained() ? Optional.of(Condition.DRAINED) : Optional.empty();
    }

    private static Optional<Condition> standbyConditionOf(ServerStatus server) {
        Role role = server.role();
        if (role == null || !server.isReachable()) {
            return Optional.empty();
        }
        return switch (role) {
            case SERVER -> Optional.empty();
            case STAND_IN -> Optional.of(Condition.HOSTED_STAND_IN);
            case ARBITER -> Optional.of(Condition.HOSTED_ARBITER);
            case REPLACEMENT -> Optional.of(Condition.HOSTED_REPLACEMENT);
        };
    }
}
