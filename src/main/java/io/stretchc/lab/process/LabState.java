package io.stretchc.lab.process;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.driver.process.LocalServer;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a lab that is stored between commands.
 *
 * @param topology absolute path of the file that it was made from
 * @param digest of all configurations, so that a changed topology is noticed
 * @param password of the lab's users; because of this secret only the owner can read the file
 * @param leafKey public key of leaf nodes that log in with a key
 * @param variables environment variables that the configurations read, in addition to the password
 * @param network the first three numbers of its addresses and the dot, {@code 10.213.0.}; null on the loopback
 *     interface
 * @param distance between its sites; null if all servers are in one place
 * @param clusters the backbone first
 * @param servers servers and reserves of all clusters
 * @param cuts pairs of servers, by {@link LocalServer#label}, that cannot reach each other
 */
public record LabState(
        @JsonProperty("name") LabName name,
        @JsonProperty("topology") Path topology,
        @JsonProperty("digest") String digest,
        @JsonProperty("password") String password,
        @JsonProperty("leaf_key") String leafKey,
        @JsonProperty("variables") List<String> variables,
        @JsonProperty("network") @Nullable String network,
        @JsonProperty("distance") @Nullable Distance distance,
        @JsonProperty("clusters") List<Cluster> clusters,
        @JsonProperty("servers") List<LocalServer> servers,
        @JsonProperty("cuts") List<List<String>> cuts) {
    /**
     * The users of a cluster.
     *
     * @param user the prefix of the lab's user names in every account
     * @param system the system account
     * @param accounts the other accounts
     */
    public record Cluster(
            @JsonProperty("name") String name,
            @JsonProperty("user") String user,
            @JsonProperty("system") String system,
            @JsonProperty("accounts") List<String> accounts) {
        /** Returns the lab's user in an account. */
        public String userIn(String account) {
            return LabTopology.userIn(user, account);
        }
    }

    /**
     * Returns the words before a command that make it a client in every site: it reaches each server from beside it. None are
     * needed without a distance.
     */
    public List<String> clientCommandPrefix() {
        return network == null || distance == null
                ? List.of()
                : List.of("ip", "netns", "exec", Namespaces.clientNamespace(network));
    }

    /** Returns the text of a configuration with the password in place of its variable. */
    public String filled(String configuration) {
        return configuration.replace("$" + LabTopology.PASSWORD_VARIABLE, "\"" + password + "\"");
    }

    /** Returns the backbone cluster, which the topology describes. */
    public Cluster backbone() {
        return clusters.get(0);
    }

    /** Returns the same lab with other cuts. */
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

    /** Returns the same lab with servers that run other releases. */
    LabState withServers(List<LocalServer> newServers) {
        return new LabState(
                name, topology, digest, password, leafKey, variables, network, distance, clusters, newServers, cuts);
    }

    /** Hides the password. */
    @Override
    public String toString() {
        return "LabState[" + name + ", " + topology + "]";
    }
}
