package io.stretchc;

import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.compile.Templates;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.read.TopologyReader;
import io.stretchc.language.schema.TopologySchema;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.YamlReader;
import io.stretchc.language.topology.Topology;
import io.stretchc.recovery.plan.Plan;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Sample topologies, and shortcuts from their text to the result of each compiler stage. */
public final class Topologies {
    /** Six servers over two sites, an arbiter in each, replacements for one, streams over both sites. */
    public static final String STRETCH = """
            format: 1
            cluster:
              name: STRETCH
              domain: hub
              server_version: 2.10.27
            defaults:
              host: 127.0.0.1
              store_dir: ./data/{server}
              sync_interval: always
            sites:
              - name: us
                dc: 1
                replacements: 1
                servers:
                  - { name: us_1, ports: { client: 4220, cluster: 4240, monitor: 8220 }, tags: ["ha:1"] }
                  - { name: us_2, ports: { client: 4221, cluster: 4241, monitor: 8221 }, tags: ["ha:1"] }
                  - { name: us_3, ports: { client: 4222, cluster: 4242, monitor: 8222 }, tags: ["ha:2"] }
                arbiters:
                  - { name: us_4, ports: { client: 4227, cluster: 4247, monitor: 8227 }, dc: nope, tags: ["ha:nope"] }
              - name: emea
                dc: 2
                preferred_leader: true
                servers:
                  - { name: emea_1, ports: { client: 4223, cluster: 4243, monitor: 8223 }, tags: ["ha:1"] }
                  - { name: emea_2, ports: { client: 4224, cluster: 4244, monitor: 8224 }, tags: ["ha:2"] }
                  - { name: emea_3, ports: { client: 4225, cluster: 4245, monitor: 8225 }, tags: ["ha:2"] }
                arbiters:
                  - { name: emea_4, ports: { client: 4226, cluster: 4246, monitor: 8226 }, dc: nope, tags: ["ha:nope"] }
            placements:
              - { name: ha1, tags: ["ha:1"], preferred_site: emea }
            accounts:
              - name: SYS
                system: true
                users:
                  - { user: admin, password: { env: NATS_ADMIN }, context: { name: admin } }
              - name: APP
                users:
                  - { user: app, password: { env: NATS_APP } }
            streams:
              - { name: foo, account: APP, subjects: ["foo.>"], replicas: 3, placement: ha1 }
            accept:
              - { code: NW201, reason: All sites are on one loopback interface. }
              - { code: QM101, reason: Two sites of three. }
              - { code: PL116, reason: Two sites of three. }
            """;

    /** Shared, because loading the schema takes longer than most checks. */
    /** The schema of a complete topology, from which that for editors is generated. */
    public static final Path KEYS_FILE = Path.of("src/main/resources/io/stretchc/language/topology-keys.json");

    private static final TopologySchema SCHEMA = TopologySchema.of(resource("language/topology-keys.json"));

    private static final Templates TEMPLATES = new Templates(name -> resource("compiler/compile/" + name + ".j2"));

    private Topologies() {}

    public static SourceDocument document(String yaml) {
        return Objects.requireNonNull(YamlReader.read("topology.yaml", yaml).value(), "not YAML");
    }

    public static Topology read(String yaml) {
        return TopologyReader.read(document(yaml).root(), null);
    }

    /** Reads a topology and fills in its defaults. */
    public static ResolvedTopology resolve(String yaml) {
        return Objects.requireNonNull(checked(yaml).topology(), "not YAML");
    }

    /** Returns the source that a plan records for a file {@code topology.yaml} with this text. */
    public static Plan.Source source(String yaml) {
        return new Plan.Source("topology.yaml", checked(yaml).hash());
    }

    private static CheckedTopology checked(String yaml) {
        return CheckedTopology.of(Topologies::schema, "topology.yaml", yaml, null);
    }

    /** Returns all diagnostics, including those that the topology suppresses. */
    public static List<Diagnostic> check(String yaml) {
        CheckedTopology checked = checked(yaml);
        var all = new ArrayList<>(checked.diagnostics());
        all.addAll(checked.accepted());
        return all.stream().sorted().toList();
    }

    public static List<Code> codes(String yaml) {
        return check(yaml).stream().map(Diagnostic::code).toList();
    }

    public static List<Diagnostic> check(String yaml, Code code) {
        return check(yaml).stream().filter(d -> d.code() == code).toList();
    }

    /** Compiles a topology and returns the text of each file by its path. */
    public static SortedMap<String, String> compile(String yaml) {
        var files = new TreeMap<String, String>();
        for (ConfigFile f : new ConfigCompiler(templates()).compile(resolve(yaml))) {
            files.put(f.path(), f.text());
        }
        return files;
    }

    public static TopologySchema schema() {
        return SCHEMA;
    }

    public static Templates templates() {
        return TEMPLATES;
    }

    public static String resource(String name) {
        try (InputStream in = Topologies.class.getResourceAsStream("/io/stretchc/" + name)) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
