package io.stretchc.driver.process;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One configuration of a lab and the process that runs it. A stand-in has the name of the server that it stands in
 * for; only the configuration tells them apart.
 *
 * @param cluster name of its cluster
 * @param site null in a leaf cluster
 * @param binary the nats-server that runs it
 * @param configuration absolute path, by which its process is recognised
 * @param client the port for clients
 * @param ports all of its ports
 * @param namespace the network namespace that it runs in; null on the loopback interface
 */
public record LocalServer(
        @JsonProperty("name") ServerName name,
        @JsonProperty("role") Role role,
        @JsonProperty("cluster") String cluster,
        @JsonProperty("site") @Nullable SiteName site,
        @JsonProperty("version") ServerVersion version,
        @JsonProperty("binary") Path binary,
        @JsonProperty("configuration") Path configuration,
        @JsonProperty("store") Path store,
        @JsonProperty("log") Path log,
        @JsonProperty("host") String host,
        @JsonProperty("client") int client,
        @JsonProperty("ports") List<Integer> ports,
        @JsonProperty("namespace") @Nullable String namespace) {
    /** Returns the command that runs it. Its process, and no other, has exactly these arguments. */
    List<String> command() {
        return List.of(binary.toString(), "-c", configuration.toString());
    }

    /** Returns its name, which tells a stand-in from the server that it stands in for. */
    public String label() {
        return role == Role.STAND_IN ? "stand-in " + name : name.text();
    }

    /** Returns whether it is the server of that name: a replacement is an ordinary server when the topology declares it as one. */
    public boolean is(ServerName other, Role kind) {
        return name.equals(other) && (role == kind || !(role.votesOnly() || kind.votesOnly()));
    }

    /** Returns where it is: its site, or its cluster if that has no sites. */
    public String place() {
        return site == null ? cluster : site.text();
    }

    /** Returns the URL for clients. */
    public String url() {
        return "nats://" + host + ":" + client;
    }

    /** Returns the same configuration, run by another release. */
    public LocalServer on(ServerVersion release, Path program) {
        return new LocalServer(
                name, role, cluster, site, release, program, configuration, store, log, host, client, ports, namespace);
    }
}
