package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.KubernetesSettings;
import io.stretchc.language.topology.SiteName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where the Secret of one cluster in one site is. Every Secret of a super-cluster lists all of them, so that a plan finds
 * the pods of a cluster that the topology no longer has.
 *
 * @param hosts those of its regular servers
 */
record KnownSite(
        @JsonProperty("cluster") String cluster,
        @JsonProperty("site") String site,
        @JsonProperty("former_name") @Nullable String formerName,
        @JsonProperty("context") @Nullable String context,
        @JsonProperty("namespace") @Nullable String namespace,
        @JsonProperty("hosts") List<String> hosts) {

    /** Returns the places of the regular servers of a super-cluster; none for a single cluster. */
    static List<KnownSite> listOf(ClusterModel cluster, KubernetesSettings settings) {
        if (!cluster.isSuperCluster()) {
            return List.of();
        }
        var places = new LinkedHashMap<List<String>, List<ServerModel>>();
        for (ServerModel server : cluster.servers()) {
            if (server.isDeclared()) {
                places.computeIfAbsent(
                                List.of(server.cluster(), String.valueOf(server.declaredSite())),
                                place -> new ArrayList<>())
                        .add(server);
            }
        }
        return places.values().stream().map(servers -> of(servers, settings)).toList();
    }

    private static KnownSite of(List<ServerModel> servers, KubernetesSettings settings) {
        SiteName site = Objects.requireNonNull(servers.get(0).declaredSite());
        KubernetesSettings.Target target = settings.targetOf(site);
        return new KnownSite(
                servers.get(0).cluster(),
                site.text(),
                target.formerName(),
                target.context(),
                target.namespace(),
                servers.stream().map(ServerModel::host).sorted().toList());
    }

    KubernetesSettings.Target target() {
        return new KubernetesSettings.Target(context, namespace, formerName);
    }

    /** Returns whether this describes the same pods as an earlier record, even if their site was renamed. */
    boolean replaces(KnownSite earlier) {
        return (cluster.equals(earlier.cluster) && site.equals(earlier.site))
                || !Collections.disjoint(hosts, earlier.hosts);
    }
}
