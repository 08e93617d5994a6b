package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.Connection;
import io.nats.client.Options;
import io.stretchc.Topologies;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.driver.LinkVariables;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.Yaml;

/** Two mirrored sites on loopback, whose servers start from compiled files. The commands run in this process. */
public final class MirroredPair implements AutoCloseable {
    public static final String EAST = "east";
    public static final String WEST = "west";

    private static final String PASSWORD = "mirrored";
    private static final String TEMPLATE = """
            format: 1
            cluster:
              name: SHOP
              server_version: %s
              mirroring: { primary: east, authorization: { user: link, password: { env: PW } } }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "./data/{server}" }
            sites: [{ name: east, servers: [%s] }, { name: west, servers: [%s] }]
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: PW }, context: { name: sys } }] }
              - { name: APP, users: [{ user: app, password: { env: PW }, context: { name: app } }] }
            streams:
            %s""";

    private final Path home;
    private final String version;
    private final MirroredTopology topology;
    private final Path compiled;
    private final Map<String, RealCluster> running = new TreeMap<>();
    private final List<TestClient> clients = new ArrayList<>();

    /**
     * Compiles the topology.
     *
     * @param firstPort the first of 30 ports
     * @param streams the items of the list of streams
     */
    public MirroredPair(Path home, String version, int serversPerSite, int firstPort, String streams)
            throws IOException {
        this.home = home;
        this.version = version;
        String text = TEMPLATE.formatted(
                version,
                declareServers(EAST, serversPerSite, firstPort),
                declareServers(WEST, serversPerSite, firstPort + 5),
                streams.indent(2));
        this.topology = MirroredTopology.of(Topologies.read(text)).orElseThrow();
        this.compiled = CompiledTopologies.compileText("t.yaml", text, home).resolve("SHOP");
    }

    private static String declareServers(String site, int count, int firstPort) {
        return IntStream.range(0, count)
                .mapToObj(index -> "{ name: %s_%d, ports: { client: %d, cluster: %d%s } }"
                        .formatted(
                                site,
                                index + 1,
                                firstPort + index,
                                firstPort + 10 + index,
                                site.equals(EAST) ? ", leaf: " + (firstPort + 20 + index) : ""))
                .collect(Collectors.joining(", "));
    }

    /** Starts both sites, and creates the streams and their mirrors. */
    public void deploy() throws IOException {
        boot(EAST);
        boot(WEST);
        awaitJetStream(EAST);
        awaitJetStream(WEST);
        planAndApply();
    }

    /** Starts the servers of a site. It does not wait for their elections. */
    public void boot(String site) throws IOException {
        var environment = new HashMap<>(Map.of("PW", PASSWORD));
        environment.putAll(LinkVariables.derive(clusterOf(site), environment));
        running.put(site, RealCluster.boot(Binaries.of(version), compiled.resolve(site), home, environment));
    }

    private void awaitJetStream(String site) {
        RealCluster servers = Objects.requireNonNull(running.get(site));
        if (servers.names().size() == 1) {
            connect(site); // A standalone server accepts clients only after it has started JetStream.
            return;
        }
        try (var view = SystemView.connect(optionsFor(site, "sys"))) {
            servers.awaitMetaGroup(view, servers.names());
        }
    }

    private ClusterModel clusterOf(String site) {
        return topology.resolve(SiteView.ofServers(new SiteName(site))).backbone();
    }

    private Options optionsFor(String site, String user) {
        return RealCluster.clientOptions(clusterOf(site).clientUrls().toArray(String[]::new))
                .userInfo(user, PASSWORD)
                .build();
    }

    /** Returns a connection of the application, which is closed with the pair. */
    public Connection connect(String site) {
        TestClient client = TestClient.connect(optionsFor(site, "app"));
        clients.add(client);
        return client.connection();
    }

    public void kill(String site) {
        Objects.requireNonNull(running.remove(site)).close();
    }

    /** Kills the servers of a site and starts them again. It does not wait for their elections. */
    public void restart(String site) throws IOException {
        kill(site);
        boot(site);
    }

    /** Restarts one server, and waits for the meta group of its site. */
    public void restartServer(String site, String server) {
        Objects.requireNonNull(running.get(site)).restartWithoutStartRace(server);
        awaitJetStream(site);
    }

    /** Restarts a server without the Raft log of a stream, as the advice for a halted one says. */
    public void restartWithoutRaftLog(String site, String server, String group) throws IOException {
        RealCluster servers = Objects.requireNonNull(running.get(site));
        servers.shutDown(server);
        Files.move(
                home.resolve("data/" + server + "/jetstream/SYS/_js_/" + group),
                Files.createTempDirectory(home, server).resolve(group));
        servers.start("servers/" + server + ".conf");
        awaitJetStream(site);
    }

    /** Restarts a server without one block file of a stream in the account {@code APP}. */
    public void restartWithoutBlock(String site, String server, String stream, int block) throws IOException {
        RealCluster servers = Objects.requireNonNull(running.get(site));
        servers.shutDown(server);
        Files.delete(home.resolve("data/%s/jetstream/APP/streams/%s/msgs/%d.blk".formatted(server, stream, block)));
        servers.start("servers/" + server + ".conf");
        awaitJetStream(site);
    }

    public void setPrimary(String site) throws IOException {
        Path file = home.resolve("t.yaml");
        Files.writeString(file, Files.readString(file).replaceFirst("primary: \\w+", "primary: " + site));
    }

    /** Runs a command on the topology. */
    public CommandRun run(String command, String... options) {
        return stretchc(Lists.concat(List.of(command, home.resolve("t.yaml").toString()), List.of(options)));
    }

    /** Applies the next plan, and returns the run of {@code plan}. */
    @CanIgnoreReturnValue
    public CommandRun planAndApply() throws IOException {
        return planAndApply(List.of(), List.of());
    }

    /** Fails over, and returns the run of {@code plan}. */
    @CanIgnoreReturnValue
    public CommandRun failOverFrom(String lost) throws IOException {
        return planAndApply(List.of("--lost", lost), List.of("--attest-lost", lost, "--reason", "killed"));
    }

    /** Plans, and returns the run of {@code apply}, whatever its result. */
    public CommandRun tryNextPlan() throws IOException {
        String file = newPlanFile();
        plan(file, List.of());
        return apply(file, List.of());
    }

    private CommandRun planAndApply(List<String> planOptions, List<String> applyOptions) throws IOException {
        String file = newPlanFile();
        CommandRun plan = plan(file, planOptions);
        CommandRun apply = apply(file, applyOptions);
        assertThat(apply.code()).as("%s", apply).isZero();
        return plan;
    }

    private String newPlanFile() throws IOException {
        return Files.createTempDirectory(home, "plan").resolve("plan.yaml").toString();
    }

    @CanIgnoreReturnValue
    private CommandRun plan(String file, List<String> options) {
        CommandRun plan = run("plan", Lists.concat(options, List.of("-o", file)).toArray(String[]::new));
        assertThat(plan.code()).as("%s", plan).isZero();
        return plan;
    }

    private CommandRun apply(String file, List<String> options) throws IOException {
        String id = new Yaml()
                .<Map<String, String>>load(Files.readString(Path.of(file)))
                .get("id");
        return stretchc(Lists.concat(
                List.of("apply", file, "--topology", home.resolve("t.yaml").toString(), "--approve", id), options));
    }

    private CommandRun stretchc(List<String> arguments) {
        return CommandRun.run(
                Map.of("PW", PASSWORD, "HOME", home.toString(), "STRETCHC_STATE", home + "/state"),
                arguments.toArray(String[]::new));
    }

    @Override
    public void close() {
        clients.forEach(TestClient::close);
        running.values().forEach(RealCluster::close);
    }
}
