package io.stretchc.application.lab;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.lab.load.LoadSite;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabState;
import io.stretchc.nats.ConnectionSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Groups the server addresses of a load by site. */
public final class LoadSites {
    private LoadSites() {}

    /** Uses the sites of the lab, or else those of the topology. If neither knows the addresses, they form one site. */
    public static List<LoadSite> of(
            Optional<LabState> lab, @Nullable ResolvedTopology topology, ConnectionSettings credentials) {
        var urlsBySite = new TreeMap<String, List<String>>();
        if (lab.isPresent()) {
            for (LocalServer server : Lab.members(lab.get())) {
                if (server.cluster().equals(lab.get().backbone().name())) {
                    urlsBySite
                            .computeIfAbsent(server.location(), unused -> new ArrayList<>())
                            .add(server.url());
                }
            }
        } else if (topology != null) {
            ClusterModel cluster = topology.backbone();
            for (ServerModel server : cluster.servers()) {
                String url = cluster.clientUrl(server);
                String site =
                        server.site() == null ? cluster.name() : server.site().text();
                if (credentials.urls().contains(url)) {
                    urlsBySite
                            .computeIfAbsent(site, unused -> new ArrayList<>())
                            .add(url);
                }
            }
        }
        if (urlsBySite.isEmpty()) {
            return List.of(new LoadSite("all", credentials.urls()));
        }
        return urlsBySite.entrySet().stream()
                .map(site -> new LoadSite(site.getKey(), site.getValue()))
                .toList();
    }
}
