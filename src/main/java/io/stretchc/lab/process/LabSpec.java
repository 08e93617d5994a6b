package io.stretchc.lab.process;

import io.stretchc.binary.ServerBinary;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.LinkVariables;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.Setting;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is needed to create a lab, or to change its topology.
 *
 * @param firstPort the first port to use; null for the ports of the topology
 * @param useNamespaces whether every server gets a network namespace
 * @param distance the simulated network between the sites; null for none
 * @param binaries chooses the nats-server binary of each server
 * @param compiler generates the configurations
 * @param secrets used only if the lab is new
 */
public record LabSpec(
        LabName name,
        Path topologyFile,
        ResolvedTopology topology,
        @Nullable Integer firstPort,
        boolean useNamespaces,
        @Nullable WanProfile distance,
        Function<ServerModel, ServerBinary> binaries,
        Function<ResolvedTopology, List<ConfigFile>> compiler,
        Secrets secrets) {
    /** The first port when the topology's ports cannot be used. */
    static final int FALLBACK_FIRST_PORT = 14_000;

    private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^ *#.*\n");

    /**
     * The secrets of a new lab.
     *
     * @param password letters, then letters and digits, so that nats-server reads it as text
     * @param leafKey for leaf nodes
     * @param operator null unless the lab has tenants
     */
    public record Secrets(
            String password, UserKey leafKey, @Nullable LabOperator operator) {
        /** Creates the secrets of a lab without tenants. */
        public Secrets(String password, UserKey leafKey) {
            this(password, leafKey, null);
        }

        public Secrets withOperator(LabOperator issued) {
            return new Secrets(password, leafKey, issued);
        }

        /** Hides the password. */
        @Override
        public String toString() {
            return "Secrets";
        }
    }

    /** The nkey of a user. */
    public record UserKey(String seed, String publicKey) {
        /** Hides the seed. */
        @Override
        public String toString() {
            return publicKey;
        }
    }

    /**
     * The state and the configuration files of a lab.
     *
     * @param notes how the lab differs from the topology, one sentence each
     */
    record Compiled(LabState state, List<ConfigFile> files, List<String> notes) {

        /** Returns the change of one mirrored cluster. The other one stays as it is in the existing lab. */
        Compiled limitTo(ClusterModel cluster, LabState existing) {
            return new Compiled(
                    state.withOtherClustersOf(existing, cluster.name()),
                    files.stream()
                            .filter(file -> file.path().startsWith(cluster.directory() + "/"))
                            .toList(),
                    notes);
        }
    }

    /** Computes a new lab in a directory, or recomputes an existing one from its secrets and its network. */
    Compiled compile(
            Path directory, String password, String leafKey, @Nullable LabOperator operator, @Nullable String network)
            throws LocalServerException {
        var notes = new ArrayList<>(LabTopology.findOmissions(topology, networking(network), operator).stream()
                .map(LabOmission::note)
                .toList());
        return compile(directory, password, leafKey, operator, network, chooseLayout(network, notes), notes);
    }

    /**
     * Computes an existing lab after its change to this topology. Its servers keep their endpoints, and it keeps its
     * secrets.
     */
    Compiled compileChange(Path directory, LabState existing) throws LocalServerException {
        Layout layout = Layout.afterChange(existing, topology.clusters());
        LabOperator operator = existing.backbone().operator();
        if (operator != null) {
            checkAccountsIssued(operator);
        }
        return compile(
                directory,
                existing.password(),
                existing.leafKey(),
                operator,
                existing.network(),
                layout,
                new ArrayList<>());
    }

    private void checkAccountsIssued(LabOperator operator) throws LocalServerException {
        for (String account : topology.backbone().access().clientAccountNames()) {
            if (operator.findAccount(account).isEmpty()) {
                throw LocalServerException.refused(Messages.format("""
                        cannot add account `%s`: a lab with tenants issues its accounts only when it is created

                        Remove the lab with `stretchc lab down --lab %s`, and create it again.""", account, name));
            }
        }
    }

    private Compiled compile(
            Path directory,
            String password,
            String leafKey,
            @Nullable LabOperator operator,
            @Nullable String network,
            Layout layout,
            List<String> notes)
            throws LocalServerException {
        ResolvedTopology labTopology = LabTopology.of(topology, layout, directory, leafKey, operator);
        List<ConfigFile> files = compiler.apply(labTopology);
        var servers = new ArrayList<LocalServer>();
        var clusters = new ArrayList<LabState.Cluster>();
        for (ClusterModel cluster : labTopology.clusters()) {
            Access access = topology.clusters().get(clusters.size()).access();
            clusters.add(new LabState.Cluster(
                    cluster.name(),
                    LabTopology.userPrefix(access),
                    cluster.access().systemAccountName().orElseThrow(),
                    cluster.access().clientAccountNames(),
                    clusters.isEmpty() ? operator : null,
                    topology.isMirrored() ? cluster.servers().get(0).site() : null,
                    LinkVariables.derive(cluster, Map.of(LabTopology.PASSWORD_VARIABLE, password))));
            for (ServerModel server : cluster.all().toList()) {
                servers.add(toLocalServer(cluster, server, directory, networking(network)));
            }
        }
        String digest = digest(files);
        List<String> variables = referencedVariables(labTopology);
        var state = new LabState(
                name,
                topologyFile,
                digest,
                password,
                leafKey,
                variables,
                network,
                distance,
                clusters,
                servers,
                List.of());
        return new Compiled(state, files, notes);
    }

    /** Prefers the ports of the topology. If it is written for several hosts and they clash, uses consecutive ports. */
    private Layout chooseLayout(@Nullable String network, List<String> notes) throws LocalServerException {
        List<ClusterModel> clusters = topology.clusters();
        if (network != null) {
            return Layout.withNamespaces(network, clusters);
        }
        if (firstPort != null) {
            return Layout.withPortsFrom(firstPort, clusters);
        }
        if (Layout.isAllLoopback(clusters)) {
            return Layout.withDeclaredPorts(clusters);
        }
        try {
            Layout declared = Layout.withDeclaredPorts(clusters);
            notes.add("All servers listen on 127.0.0.1, on the topology's ports.");
            return declared;
        } catch (LocalServerException e) {
            notes.add("All servers listen on 127.0.0.1, on ports from " + FALLBACK_FIRST_PORT
                    + ", because the topology's ports would conflict on one machine.");
            return Layout.withPortsFrom(FALLBACK_FIRST_PORT, clusters);
        }
    }

    private LocalServer toLocalServer(ClusterModel cluster, ServerModel server, Path directory, Networking networking)
            throws LocalServerException {
        ServerBinary binary = binaries.apply(server);
        String id = server.role().directory() + "-" + server.name().text();
        try {
            return new LocalServer(
                    server.name(),
                    server.role(),
                    cluster.name(),
                    server.site(),
                    binary.version(),
                    binary.executable().toRealPath(),
                    directory
                            .resolve("configuration")
                            .resolve(cluster.directory())
                            .resolve(server.configPath()),
                    Path.of(server.storeDir()),
                    directory.resolve("logs").resolve(cluster.name() + "-" + id + ".log"),
                    server.host(),
                    server.ports().client(),
                    List.copyOf(server.ports().byPurpose().values()),
                    networking == Networking.NAMESPACES ? Namespaces.namespaceOf(server.host()) : null,
                    topology.source().namesClusters() && server.site() != null ? server.cluster() : null);
        } catch (IOException e) {
            throw LocalServerException.unreachable("nats-server binary " + binary.executable() + " not found");
        }
    }

    /** Hashes configurations without their comment lines, which an upgrade of stretchc may reword. */
    static String digest(List<ConfigFile> files) {
        MessageDigest sha = Sha256.newDigest();
        for (ConfigFile file : files) {
            String settings = COMMENT_LINE.matcher(file.text()).replaceAll("");
            sha.update((file.path() + "\0" + settings + "\0").getBytes(StandardCharsets.UTF_8));
        }
        return Sha256.hex(sha);
    }

    private static List<String> referencedVariables(ResolvedTopology topology) {
        var names = new TreeSet<String>();
        topology.clusters().forEach(c -> c.all().forEach(s -> collectVariables(s.extra(), names)));
        return List.copyOf(names);
    }

    private static void collectVariables(Setting setting, Set<String> names) {
        if (setting instanceof Setting.Variable variable) {
            names.add(variable.name());
        } else if (setting instanceof Setting.Sequence list) {
            list.items().forEach(i -> collectVariables(i, names));
        } else if (setting instanceof Setting.Block block) {
            block.entries().forEach(e -> collectVariables(e.value(), names));
        }
    }

    private static Networking networking(@Nullable String network) {
        return network == null ? Networking.LOOPBACK : Networking.NAMESPACES;
    }
}
