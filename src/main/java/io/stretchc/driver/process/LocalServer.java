package io.stretchc.driver.process;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Stored;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A nats-server that runs, or can run, as a process on this machine. A stand-in has the name of its original; only the
 * configuration tells them apart.
 *
 * @param cluster the name of its cluster; in a super-cluster, the name that the topology gives the whole
 * @param site null in a leaf cluster
 * @param binary the nats-server executable
 * @param configuration an absolute path, which identifies the process
 * @param client the client port
 * @param ports all ports that it listens on
 * @param namespace its network namespace; null if it uses the loopback interface
 * @param memberCluster its cluster in a lab of a super-cluster; otherwise null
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
        @JsonProperty("namespace") @Nullable String namespace,

        @JsonProperty("member_cluster") @Stored(optional = true) @Nullable
        String memberCluster) {

    private static final int END_OF_LOG_BYTES = 1 << 20;

    /** Creates a server without a member cluster. */
    public LocalServer(
            ServerName name,
            Role role,
            String cluster,
            @Nullable SiteName site,
            ServerVersion version,
            Path binary,
            Path configuration,
            Path store,
            Path log,
            String host,
            int client,
            List<Integer> ports,
            @Nullable String namespace) {
        this(
                name,
                role,
                cluster,
                site,
                version,
                binary,
                configuration,
                store,
                log,
                host,
                client,
                ports,
                namespace,
                null);
    }

    /** Returns the name of the cluster that the server reports. */
    public String reportedCluster() {
        return Objects.requireNonNullElse(memberCluster, cluster);
    }
    /** Returns the command line of the server's process. No other process has exactly these arguments. */
    List<String> command() {
        return List.of(binary.toString(), "-c", configuration.toString());
    }

    /** Returns a name for messages that distinguishes a stand-in from its original. */
    public String label() {
        return role == Role.STAND_IN ? "stand-in " + name : name.text();
    }

    /**
     * Returns whether this server has the name and the role. A replacement and an ordinary server match each other,
     * since a replacement becomes an ordinary server when the topology declares it as one.
     */
    public boolean matches(ServerName otherName, Role otherRole) {
        return name.equals(otherName) && (role == otherRole || !(role.votesOnly() || otherRole.votesOnly()));
    }

    /** Returns the name of the site, or of the cluster if that has no sites. */
    public String location() {
        return site == null ? cluster : site.text();
    }

    /** Returns the last lines of the log; nothing if it cannot be read. */
    public String readEndOfLog() {
        try (InputStream in = Files.newInputStream(log)) {
            long skipped = Math.max(0, Files.size(log) - END_OF_LOG_BYTES);
            in.skipNBytes(skipped);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns the URL for clients. */
    public String url() {
        return "nats://" + host + ":" + client;
    }

    /** Returns this server with another nats-server version. */
    public LocalServer withVersion(ServerVersion newVersion, Path newBinary) {
        return new LocalServer(
                name,
                role,
                cluster,
                site,
                newVersion,
                newBinary,
                configuration,
                store,
                log,
                host,
                client,
                ports,
                namespace,
                memberCluster);
    }

    /** Returns this server with a store that is relative to its working directory made absolute. */
    public LocalServer runningIn(Path directory) {
        return new LocalServer(
                name,
                role,
                cluster,
                site,
                version,
                binary,
                configuration,
                directory.resolve(store),
                log,
                host,
                client,
                ports,
                namespace,
                memberCluster);
    }

    /** Returns this server with another configuration file. */
    public LocalServer withConfiguration(Path file) {
        return new LocalServer(
                name,
                role,
                cluster,
                site,
                version,
                binary,
                file,
                store,
                log,
                host,
                client,
                ports,
                namespace,
                memberCluster);
    }
}
