package io.stretchc.language.read;

import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.ClusterSpec;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.KubernetesSettings;
import io.stretchc.language.topology.LeafCluster;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.Limits;
import io.stretchc.language.topology.Mirroring;
import io.stretchc.language.topology.Monitoring;
import io.stretchc.language.topology.Password;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.PlacementName;
import io.stretchc.language.topology.Ports;
import io.stretchc.language.topology.Recovery;
import io.stretchc.language.topology.RouteCredentials;
import io.stretchc.language.topology.RouteSeeds;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSettings;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.SshSettings;
import io.stretchc.language.topology.Tls;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.language.topology.Topology;
import io.stretchc.language.topology.UniqueTag;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Topology} from a source tree. It reports nothing, since the schema check does that: an invalid value
 * counts as absent, lists keep their length so that paths stay correct, and a missing name is empty.
 */
public final class TopologyReader {
    private static final int DEFAULT_SEEDS_PER_SITE = 2;

    private TopologyReader() {}

    /**
     * Reads the topology of a document.
     *
     * @param versionOverride the nats-server version to use instead of the declared one; null to use the declared one
     */
    public static Topology read(SourceNode root, @Nullable ServerVersion versionOverride) {
        var fields = new Fields(root);
        return new Topology(
                readCluster(fields.child("cluster"), versionOverride),
                readServerSettings(fields.child("defaults"), null),
                fields.getObjects("sites", TopologyReader::readSite),
                fields.getObjects("placements", TopologyReader::readPlacement),
                AccessReader.read(fields),
                fields.child("leaf_listener").getName("account", AccountName::new),
                fields.getObjects("streams", StreamSpecReader::read),
                fields.getObjects("leaf_clusters", TopologyReader::readLeafCluster),
                fields.getObject("gateway", TopologyReader::readGateway),
                readTls(fields.child("tls")),
                readLifecycle(fields.child("lifecycle")),
                fields.getObjects("accept", accepted -> accepted.getRequiredString("code")));
    }

    private static ClusterSpec readCluster(Fields fields, @Nullable ServerVersion versionOverride) {
        return new ClusterSpec(
                fields.getRequiredString("name"),
                fields.getString("domain"),
                versionOverride != null ? versionOverride : readVersion(fields),
                readUniqueTag(fields),
                readRouteSeeds(fields.child("routes")),
                fields.child("routes").getObject("authorization", TopologyReader::readRouteCredentials),
                readRecovery(fields),
                fields.getBoolean("fencing"),
                fields.getObject("mirroring", TopologyReader::readMirroring));
    }

    private static Mirroring readMirroring(Fields fields) {
        Fields authorization = fields.child("authorization");
        return new Mirroring(
                new SiteName(fields.getRequiredString("primary")),
                authorization.getRequiredString("user"),
                new Password.Environment(authorization.child("password").getRequiredString("env")),
                fields.getStrings("move_clients"));
    }

    /** The schema rejects the key {@code version}, but its value still serves the checks that depend on the version. */
    private static @Nullable ServerVersion readVersion(Fields cluster) {
        String key = cluster.has("version") ? "version" : "server_version";
        return ServerVersion.parse(cluster.getRequiredString(key)).orElse(null);
    }

    private static UniqueTag readUniqueTag(Fields cluster) {
        String prefix = cluster.getString("unique_tag", "unique:");
        return switch (cluster.getString("unique_value", "server_name")) {
            case "none" -> UniqueTag.NONE;
            case "tags" -> new UniqueTag(prefix, /* generated= */ false);
            default -> new UniqueTag(prefix, /* generated= */ true);
        };
    }

    private static RouteSeeds readRouteSeeds(Fields routes) {
        if (routes.getString("mode", "full_mesh").equals("seeds")) {
            return new RouteSeeds(routes.getInteger("seeds_per_site", DEFAULT_SEEDS_PER_SITE));
        }
        return new RouteSeeds(null);
    }

    private static RouteCredentials readRouteCredentials(Fields fields) {
        return new RouteCredentials(
                fields.getRequiredString("user"),
                fields.has("password")
                        ? new Password.Environment(fields.child("password").getRequiredString("env"))
                        : null,
                fields.getDecimal("timeout"));
    }

    private static Recovery readRecovery(Fields cluster) {
        return switch (cluster.getString("recovery", "auto")) {
            case "arbiter" -> Recovery.ARBITER;
            case "new_servers" -> Recovery.NEW_SERVERS;
            case "stand_ins" -> Recovery.STAND_INS;
            case "rescue" -> Recovery.RESCUE;
            default -> Recovery.AUTO;
        };
    }

    private static Site readSite(Fields fields) {
        return new Site(
                new SiteName(fields.getRequiredString("name")),
                fields.getString("dc"),
                fields.getString("region"),
                fields.isTrue("preferred_leader"),
                readServerSettings(fields.child("defaults"), fields.getString("cluster")),
                fields.getObjects("servers", TopologyReader::readServer),
                fields.getObjects("arbiters", TopologyReader::readServer),
                fields.getObjects("stand_ins", TopologyReader::readServer),
                fields.getInteger("replacements", 0));
    }

    /** Reads a server, an arbiter or a stand-in. A stand-in has no name of its own, but is {@code for} a server. */
    private static ServerSpec readServer(Fields fields) {
        return new ServerSpec(
                new ServerName(fields.getRequiredString(fields.has("name") ? "name" : "for")),
                fields.getInteger("generation", 0),
                fields.getString("dc"),
                fields.getString("region"),
                fields.getString("unique"),
                readServerSettings(fields, fields.getString("cluster")));
    }

    private static ServerSettings readServerSettings(Fields fields, @Nullable String cluster) {
        return new ServerSettings(
                cluster,
                fields.getString("host"),
                fields.getString("listen"),
                fields.getBoolean("advertise"),
                readPorts(fields.child("ports")),
                fields.getString("store_dir"),
                new Monitoring(fields.getString("monitor_listen"), fields.getString("http_base_path")),
                readLimits(fields.child("limits")),
                fields.getBoolean("jetstream"),
                fields.getString("sync_interval"),
                fields.getStrings("tags"),
                SettingReader.readExtra(fields));
    }

    private static Ports readPorts(Fields fields) {
        var ports = new HashMap<String, Integer>();
        for (String purpose : Ports.PURPOSES) {
            Integer port = fields.getInteger(purpose);
            if (port != null) {
                ports.put(purpose, port);
            }
        }
        return new Ports(ports);
    }

    private static Limits readLimits(Fields fields) {
        return new Limits(
                fields.getBytes("max_memory_store"),
                fields.getBytes("max_file_store"),
                fields.getInteger("max_connections"),
                fields.getBytes("max_payload"),
                fields.getBytes("max_pending"));
    }

    private static Placement readPlacement(Fields fields) {
        return new Placement(
                new PlacementName(fields.getRequiredString("name")),
                fields.getString("cluster"),
                fields.getStrings("tags"),
                fields.getName("preferred_site", SiteName::new),
                fields.getNames("fallbacks", PlacementName::new));
    }

    private static LeafCluster readLeafCluster(Fields fields) {
        return new LeafCluster(
                fields.getRequiredString("name"),
                fields.getString("domain"),
                readUniqueTag(fields),
                readRouteSeeds(fields.child("routes")),
                fields.child("routes").getObject("authorization", TopologyReader::readRouteCredentials),
                readServerSettings(fields.child("defaults"), null),
                fields.getObjects("servers", TopologyReader::readServer),
                AccessReader.read(fields),
                readTls(fields.child("tls")),
                fields.getObjects("remotes", TopologyReader::readLeafRemote));
    }

    private static LeafCluster.Remote readLeafRemote(Fields fields) {
        return new LeafCluster.Remote(
                new AccountName(fields.getRequiredString("account")),
                fields.getNames("sites", SiteName::new),
                fields.getString("nkey_file"),
                fields.getString("creds_file"),
                fields.isTrue("tls"));
    }

    private static GatewaySpec readGateway(Fields fields) {
        return new GatewaySpec(
                fields.isTrue("reject_unknown_cluster"),
                fields.getObject("authorization", TopologyReader::readRouteCredentials),
                fields.getObjects("clusters", TopologyReader::readGatewayRemote));
    }

    private static GatewaySpec.Remote readGatewayRemote(Fields fields) {
        return new GatewaySpec.Remote(
                fields.getRequiredString("name"),
                fields.getStrings("hosts"),
                fields.getObject("tls", TopologyReader::readTlsBlock),
                fields.getStrings("listed_by"),
                SettingReader.readSetting(fields, "urls"));
    }

    private static Tls readTls(Fields fields) {
        var blocks = new LinkedHashMap<String, TlsBlock>();
        for (String kind : Tls.KINDS) {
            TlsBlock block = fields.getObject(kind, TopologyReader::readTlsBlock);
            if (block != null) {
                blocks.put(kind, block);
            }
        }
        return new Tls(blocks);
    }

    private static TlsBlock readTlsBlock(Fields fields) {
        boolean listsCertificates = fields.has("certs");
        return new TlsBlock(
                listsCertificates
                        ? fields.getObjects("certs", TopologyReader::readKeyPair)
                        : List.of(readKeyPair(fields)),
                listsCertificates,
                fields.getString("ca_file"),
                fields.getString("ca_bundle_file"),
                fields.isTrue("verify"),
                fields.isTrue("verify_and_map"),
                fields.getString("timeout"),
                fields.isTrue("handshake_first"),
                SettingReader.readExtra(fields));
    }

    private static TlsBlock.KeyPairFiles readKeyPair(Fields fields) {
        return new TlsBlock.KeyPairFiles(fields.getRequiredString("cert_file"), fields.getRequiredString("key_file"));
    }

    private static Lifecycle readLifecycle(Fields fields) {
        Lifecycle.Kind kind = switch (fields.getString("kind", "manual")) {
            case "process" -> Lifecycle.Kind.PROCESS;
            case "command" -> Lifecycle.Kind.COMMAND;
            case "ssh" -> Lifecycle.Kind.SSH;
            case "kubernetes" -> Lifecycle.Kind.KUBERNETES;
            default -> Lifecycle.Kind.MANUAL;
        };
        return new Lifecycle(
                kind,
                fields.getStrings("start"),
                fields.getStrings("stop"),
                fields.getStrings("copy"),
                fields.getStrings("reload"),
                fields.getStrings("deploy"),
                fields.getStrings("install"),
                fields.getStrings("revert"),
                fields.getStrings("set_aside"),
                fields.getStrings("check"),
                readSshSettings(fields),
                readKubernetesSettings(fields.child("sites")));
    }

    private static KubernetesSettings readKubernetesSettings(Fields sites) {
        var targets = new TreeMap<SiteName, KubernetesSettings.Target>();
        for (String name : sites.keys()) {
            Fields site = sites.child(name);
            targets.put(
                    new SiteName(name),
                    new KubernetesSettings.Target(
                            site.getString("context"), site.getString("namespace"), site.getString("former_name")));
        }
        return new KubernetesSettings(targets);
    }

    private static SshSettings readSshSettings(Fields fields) {
        return new SshSettings(
                fields.getString("user"),
                fields.getInteger("port"),
                fields.getString("service_user", SshSettings.DEFAULT.serviceUser()),
                fields.getString("secrets", SshSettings.DEFAULT.secrets()),
                fields.getString("binaries"),
                fields.getString("unit"));
    }
}
