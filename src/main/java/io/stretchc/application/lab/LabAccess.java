package io.stretchc.application.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.LocalCluster;
import io.stretchc.compiler.resolve.HiddenStream;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.Binaries;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.driver.LabDriver;
import io.stretchc.lab.process.LabHome;
import io.stretchc.lab.process.LabOperator;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Credentials;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.system.Directories;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.stages.replace.FormerName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Presents a lab to the core as a {@link LocalCluster}. */
public final class LabAccess implements LocalCluster {
    private final LabHome home;
    private final LabState lab;
    private final Map<String, String> environment;

    LabAccess(LabHome home, LabState lab, Map<String, String> environment) {
        this.home = home;
        this.lab = lab;
        this.environment = environment;
    }

    /** Returns the stored state of a cluster that {@link LabDirectory} found. */
    public static LabState stateOf(LocalCluster cluster) {
        return ((LabAccess) cluster).lab;
    }

    /** Returns the credentials for a cluster of a lab, with the addresses of its servers and running standbys. */
    public static ClusterConnectionSettings connectionSettingsFor(LabState lab, LabState.Cluster cluster) {
        Set<LocalServer> running = Processes.findRunning(lab.servers()).keySet();
        List<String> urls = lab.servers().stream()
                .filter(server -> server.cluster().equals(cluster.name()))
                .filter(server -> server.role() == Role.SERVER || running.contains(server))
                .map(LocalServer::url)
                .toList();
        var anonymous = new ConnectionSettings(urls, (String) null, null);
        var accounts = new TreeMap<String, ConnectionSettings>();
        for (String account : cluster.accounts()) {
            accounts.put(account, anonymous.with(credentialsOf(lab, cluster, account)));
        }
        ConnectionSettings system = anonymous.with(credentialsOf(lab, cluster, cluster.systemAccount()));
        return new ClusterConnectionSettings(system, accounts, "the lab " + Messages.quote(lab.name()));
    }

    /**
     * Returns the connection settings of the applications in an account of the backbone. Unlike other commands, they
     * have credentials for every tenant.
     *
     * @param account its name or, in a lab with tenants, its public key
     * @return empty if the lab has no such account
     */
    public static Optional<ConnectionSettings> findApplicationSettings(LabState lab, String account) {
        ClusterConnectionSettings settings = connectionSettingsFor(lab, lab.backbone());
        LabOperator operator = lab.backbone().operator();
        return operator == null
                ? Optional.ofNullable(settings.accounts().get(account))
                : operator.findAccount(account).map(found -> settings.system().with(found.credentials()));
    }

    private static Credentials credentialsOf(LabState lab, LabState.Cluster cluster, String account) {
        LabOperator operator = cluster.operator();
        return operator == null
                ? Credentials.of(cluster.userIn(account), lab.password())
                : operator.findAccount(account).orElseThrow().credentials();
    }

    @Override
    public String backboneName() {
        return lab.backbone().name();
    }

    @Override
    public List<LocalServer> servers() {
        return lab.servers();
    }

    @Override
    public LocalCluster selectSite(SiteName site) throws CredentialsException {
        return new LabAccess(
                home,
                lab.findSite(site).orElseThrow(() -> new CredentialsException(describeMissingSite(lab, site))),
                environment);
    }

    /** Returns the message for a site that is not among the mirrored ones of a lab. */
    public static String describeMissingSite(LabState lab, SiteName site) {
        String remedy = lab.mirroredSites().isEmpty()
                ? "It was created from a topology without `cluster.mirroring`."
                : Messages.format("Its sites are %s.", lab.mirroredSites());
        return Messages.format("lab `%s` has no mirrored site `%s`\n\n", lab.name(), site) + remedy;
    }

    @Override
    public Path topologyFile() {
        return lab.topology();
    }

    @Override
    public Optional<Path> findAppliedTopology() {
        return Optional.of(home.topologyCopy(lab.name(), lab.backbone())).filter(Files::isRegularFile);
    }

    @Override
    public List<Path> findBegunTopologies() {
        return Directories.list(home.begunTopologies(lab.name(), lab.backbone())).stream()
                .filter(file -> !file.equals(home.hiddenStreams(lab.name(), lab.backbone())))
                .toList();
    }

    @Override
    public List<HiddenStream> findHiddenStreams() {
        Path file = home.hiddenStreams(lab.name(), lab.backbone());
        try {
            return (Files.exists(file) ? Files.readAllLines(file) : List.<String>of())
                    .stream()
                            .flatMap(line -> FormerName.parse(line).stream())
                            .map(stream -> new HiddenStream(stream.account(), stream.name()))
                            .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public ClusterConnectionSettings credentials(Collection<String> plannedAccounts) {
        LabState.Cluster backbone = lab.backbone();
        if (backbone.operator() != null) {
            return connectionSettingsFor(lab, backbone);
        }
        var accounts = new TreeSet<>(backbone.accounts());
        accounts.addAll(plannedAccounts);
        return connectionSettingsFor(
                lab,
                new LabState.Cluster(
                        backbone.name(), backbone.userPrefix(), backbone.systemAccount(), List.copyOf(accounts), null));
    }

    @Override
    public ResolvedTopology translateAccounts(ResolvedTopology topology) {
        LabOperator operator = lab.backbone().operator();
        return operator == null ? topology : operator.translate(topology);
    }

    @Override
    public String substitutePassword(String configuration) {
        return lab.substitutePassword(configuration);
    }

    @Override
    public ServerRuntime createDriver(String clusterName, Path copiesDirectory, Binaries binaries) {
        return new LabDriver(home, lab.name(), clusterName, environment, copiesDirectory, binaries);
    }

    @Override
    public void beginChange(Console console, LiveTopology topology, Path file) throws LocalServerException {
        new LabChange(console, lab).begin(topology, file);
    }

    @Override
    public void completeChange(Console console, LiveTopology topology, Path file) throws LocalServerException {
        new LabChange(console, lab).finish(topology, file);
    }
}
