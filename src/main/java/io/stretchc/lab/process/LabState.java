package io.stretchc.lab.process;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Stored;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a lab that is stored between commands.
 *
 * @param topology the absolute path of the file from which the lab was created
 * @param digest a hash of all configurations, which detects a changed topology
 * @param password the password of the lab's users; because of it, only the owner can read the state file
 * @param leafKey the public nkey of the leaf nodes that authenticate with a key
 * @param variables the environment variables that the configurations read, besides the password
 * @param network the first three octets of the lab's addresses, such as {@code 10.213.0.}; null on the loopback
 *     interface
 * @param distance the simulated network between the sites; null for none
 * @param clusters all clusters, the backbone first
 * @param servers the servers and standbys of all clusters
 * @param partitions the pairs of servers, by {@link LocalServer#label}, that are partitioned from each other
 */
public record LabState(
        @JsonProperty("name") LabName name,
        @JsonProperty("topology") Path topology,
        @JsonProperty("digest") String digest,
        @JsonProperty("password") String password,
        @JsonProperty("leaf_key") String leafKey,
        @JsonProperty("variables") List<String> variables,
        @JsonProperty("network") @Nullable String network,
        @JsonProperty("distance") @Nullable WanProfile distance,
        @JsonProperty("clusters") List<Cluster> clusters,
        @JsonProperty("servers") List<LocalServer> servers,
        @JsonProperty("cuts") List<List<String>> partitions) {
    /**
     * The accounts of a cluster, in each of which the lab has a user.
     *
     * @param userPrefix the prefix of the lab's user names
     * @param systemAccount the system account
     * @param accounts the other accounts for which commands get credentials
     * @param operator null unless the cluster runs in operator mode
     * @param mirroredSite its site; null unless the lab has mirrored clusters
     * @param linkUrls the URLs of the link to the other mirrored site, by variable. They contain the password
     */
    public record Cluster(
            @JsonProperty("name") String name,
            @JsonProperty("user") String userPrefix,
            @JsonProperty("system") String systemAccount,
            @JsonProperty("accounts") List<String> accounts,
            @JsonProperty("operator") @Nullable LabOperator operator,

            @JsonProperty("mirrored_site") @Stored(optional = true) @Nullable
            SiteName mirroredSite,

            @JsonProperty("link_urls") @Stored(optional = true)
            SortedMap<String, String> linkUrls) {

        /** Creates a cluster that is not mirrored. */
        public Cluster(
                String name,
                String userPrefix,
                String systemAccount,
                List<String> accounts,
                @Nullable LabOperator operator) {
            this(name, userPrefix, systemAccount, accounts, operator, null, new TreeMap<>());
        }

        /** Hides the password. */
        @Override
        public String toString() {
            return name;
        }

        /** Returns the lab's user in an account. */
        public String userIn(String account) {
            return LabTopology.userIn(userPrefix, account);
        }
    }

    /**
     * Returns the prefix that runs a command in the client namespace, from which every server is reached without delay.
     * Empty if the lab has no distance.
     */
    public List<String> clientCommandPrefix() {
        return network == null || distance == null
                ? List.of()
                : List.of("ip", "netns", "exec", Namespaces.clientNamespace(network));
    }

    /** Returns the text of a configuration with the password in place of its variable. */
    public String substitutePassword(String configuration) {
        String text = configuration;
        // These come first, because their names begin with that of the password.
        for (Map.Entry<String, String> variable : linkVariables().entrySet()) {
            text = text.replace("$" + variable.getKey() + "\n", variable.getValue() + "\n");
        }
        return text.replace("$" + LabTopology.PASSWORD_VARIABLE, "\"" + password + "\"");
    }

    /** Returns the environment variables for the link between mirrored sites. */
    SortedMap<String, String> linkVariables() {
        var variables = new TreeMap<String, String>();
        clusters.forEach(cluster -> variables.putAll(cluster.linkUrls()));
        return variables;
    }

    /** Returns the sites of mirrored clusters; none for any other lab. */
    public List<SiteName> mirroredSites() {
        return clusters.stream()
                .flatMap(cluster -> Stream.ofNullable(cluster.mirroredSite()))
                .toList();
    }

    /** Returns a lab that has only the cluster of this mirrored site, for reading; empty if there is no such site. */
    public Optional<LabState> findSite(SiteName site) {
        return clusters.stream()
                .filter(cluster -> site.equals(cluster.mirroredSite()))
                .findFirst()
                .map(cluster -> withClusters(List.of(cluster)).withServers(serversOf(cluster)));
    }

    /** Returns the clusters of a super-cluster, in the order of the topology; none for any other cluster. */
    public List<String> memberClustersOf(Cluster cluster) {
        return serversOf(cluster).stream()
                .flatMap(server -> Stream.ofNullable(server.memberCluster()))
                .distinct()
                .toList();
    }

    List<LocalServer> serversOf(Cluster cluster) {
        return servers.stream()
                .filter(server -> server.cluster().equals(cluster.name()))
                .toList();
    }

    /** Keeps one mirrored cluster, and takes the other one with its servers from another state. */
    LabState withOtherClustersOf(LabState other, String keptCluster) {
        List<Cluster> merged = Stream.concat(
                        clusters.stream().filter(cluster -> cluster.name().equals(keptCluster)),
                        other.clusters.stream()
                                .filter(cluster -> !cluster.name().equals(keptCluster)))
                .sorted(Comparator.comparing(Cluster::name))
                .toList();
        return withClusters(merged)
                .withServers(merged.stream()
                        .flatMap(cluster ->
                                (cluster.name().equals(keptCluster) ? this : other).serversOf(cluster).stream())
                        .toList());
    }

    private LabState withClusters(List<Cluster> newClusters) {
        return new LabState(
                name,
                topology,
                digest,
                password,
                leafKey,
                variables,
                network,
                distance,
                newClusters,
                servers,
                partitions);
    }

    /** Returns the backbone cluster, which the topology describes. */
    public Cluster backbone() {
        return clusters.get(0);
    }

    LabState withPartitions(List<List<String>> newPartitions) {
        return new LabState(
                name,
                topology,
                digest,
                password,
                leafKey,
                variables,
                network,
                distance,
                clusters,
                servers,
                newPartitions);
    }

    /** Returns the same lab with other servers. */
    public LabState withServers(List<LocalServer> newServers) {
        return new LabState(
                name,
                topology,
                digest,
                password,
                leafKey,
                variables,
                network,
                distance,
                clusters,
                newServers,
                partitions);
    }

    /** Hides the password. */
    @Override
    public String toString() {
        return "LabState[" + name + ", " + topology + "]";
    }
}
