package io.stretchc.lab.process;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.driver.process.LocalServer;
import java.nio.file.Path;
import java.util.List;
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
     */
    public record Cluster(
            @JsonProperty("name") String name,
            @JsonProperty("user") String userPrefix,
            @JsonProperty("system") String systemAccount,
            @JsonProperty("accounts") List<String> accounts,
            @JsonProperty("operator") @Nullable LabOperator operator) {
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
        return configuration.replace("$" + LabTopology.PASSWORD_VARIABLE, "\"" + password + "\"");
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

    LabState withServers(List<LocalServer> newServers) {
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
