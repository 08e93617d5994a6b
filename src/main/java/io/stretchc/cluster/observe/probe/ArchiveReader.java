package io.stretchc.cluster.observe.probe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.cluster.observe.ExpectedCluster;
import io.stretchc.cluster.observe.ObservedClusters;
import io.stretchc.cluster.observe.monitoring.JszParser;
import io.stretchc.cluster.observe.monitoring.RaftGroupParser;
import io.stretchc.cluster.observe.monitoring.ServerReplies;
import io.stretchc.cluster.observe.monitoring.ServerReplyParser;
import io.stretchc.cluster.observe.monitoring.ServerReport;
import io.stretchc.cluster.observe.monitoring.StreamCollector;
import io.stretchc.cluster.observe.monitoring.StreamDetailParser;
import io.stretchc.cluster.observe.monitoring.StreamListing;
import io.stretchc.cluster.observe.monitoring.StreamReport;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.system.BoundedInput;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Reads an archive of {@code nats audit gather}. It contains the same server replies as a live observation, and so
 * gives the same snapshot. The manifest says what each file is; paths have no other meaning, and nothing is extracted
 * to disk. The reader uses the artifacts {@code variables} (VARZ), {@code jetstream_info} (JSZ) and, for replicas that
 * JSZ lacks, {@code stream_info}.
 */
public final class ArchiveReader {
    private static final String MANIFEST = "capture/misc/manifest.json";
    private static final String METADATA = "capture/misc/audit_gather_metadata.json";

    /** Guards against zip bombs, which expand up to 1,000 times. Archives of real clusters expand 10 to 50 times. */
    private static final long MAX_EXPANSION_RATIO = 100;

    /** The bytes to which any archive may expand, in addition to the ratio. */
    private static final long BASE_UNPACKED_BYTES = 16L << 20;

    /** The largest reply that is parsed into one tree. JSZ replies can be larger, and are streamed. */
    private static final long MAX_TREE_BYTES = 4L << 20;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ZipFile zip;
    private final List<Gap> gaps = new ArrayList<>();
    private final StreamCollector streams = new StreamCollector();
    private final Set<List<Object>> knownReplicas = new HashSet<>();

    private final AtomicLong remainingBytes;

    private ArchiveReader(ZipFile zip, long size) {
        this.zip = zip;
        remainingBytes = new AtomicLong(BASE_UNPACKED_BYTES + MAX_EXPANSION_RATIO * size);
    }

    /** A file of the archive, described by its tags. */
    private record Artifact(String path, String type, String server, String account) {}

    /**
     * Reads an archive. If it contains several clusters, the expected one is taken, or else that of the server to which
     * the archiver was connected.
     */
    public static ClusterSnapshot read(Path file, ExpectedCluster expected) throws StretchcException {
        String detail = "";
        try {
            InputFile.check(file);
            try (var zip = new ZipFile(file.toFile())) {
                return new ArchiveReader(zip, Files.size(file)).readSnapshot(expected);
            }
        } catch (ZipException e) {
            throw new StretchcException(
                    StretchcException.Kind.INVALID,
                    "the archive " + Messages.quote(file)
                            + " is damaged or is not a zip file\n\nCreate it again with `nats audit gather`.");
        } catch (InputFile.UnreadableException | InvalidArchiveException e) {
            detail = ": " + e.getMessage();
        } catch (IOException | IllegalArgumentException e) {
            // The JDK's message would not help an operator.
        }
        throw new StretchcException(
                StretchcException.Kind.INVALID, "cannot read the archive " + Messages.quote(file) + detail);
    }

    private ClusterSnapshot readSnapshot(ExpectedCluster expected) throws IOException {
        long declaredBytes = zip.stream().mapToLong(ZipEntry::getSize).sum();
        if (declaredBytes > remainingBytes.get()) {
            throw zipBombException();
        }
        List<Artifact> artifacts = readManifest();
        var servers = new TreeMap<String, ServerState>();
        var varzByServerId = new TreeMap<String, JsonNode>();
        for (Artifact artifact : artifacts) {
            if (artifact.type().equals("variables")) {
                JsonNode varz = readTree(artifact.path());
                JsonNode data = varz.path("data");
                ServerReplyParser.parseServer(varz.path("server"), data, expected, gaps)
                        .ifPresent(s -> {
                            servers.put(s.live().id(), s);
                            varzByServerId.put(s.live().id(), data);
                        });
            }
        }
        if (servers.isEmpty()) {
            throw new InvalidArchiveException(
                    "it contains no server data\n\nCreate it again with `nats audit gather --server-endpoints`.");
        }
        String connectedServer = zip.getEntry(METADATA) == null
                ? ""
                : readTree(METADATA).path("connected_server_name").asText("");
        ObservedClusters clusters =
                expected.selectClusters(servers.values(), s -> s.name().text().equals(connectedServer));
        Set<ServerName> members = servers.values().stream()
                .filter(clusters::contains)
                .map(ServerState::name)
                .collect(Collectors.toSet());
        var jszByServerId = new TreeMap<String, JsonNode>();
        for (Artifact artifact : artifacts) {
            if (artifact.type().equals("jetstream_info")) {
                readJsz(artifact, members, jszByServerId);
            }
        }
        for (Artifact artifact : artifacts) {
            if (artifact.type().equals("stream_info") && members.contains(new ServerName(artifact.server()))) {
                readStreamInfo(artifact);
            }
        }
        var reports = new ArrayList<ServerReport>();
        servers.forEach((id, server) -> {
            JsonNode jsz = jszByServerId.getOrDefault(id, MissingNode.getInstance());
            if (jsz.isMissingNode() && clusters.contains(server)) {
                gaps.add(Gap.ofServer(server.name(), "the archive has no JetStream data for it"));
            }
            JsonNode varz = Objects.requireNonNull(varzByServerId.get(id));
            reports.add(ServerReplies.fromArchive(server, jsz, varz).toReport());
        });
        expected.findMissing(servers.values()).forEach(n -> gaps.add(Gap.ofServer(n, "not in the archive")));
        for (String account : streams.accounts()) {
            gaps.add(Gap.ofAccount(account, "archives do not include the meta leader's list of streams"));
        }
        gaps.addAll(streams.gaps());
        String domain = Observer.findDomain(servers.values(), clusters);
        List<ServerState> states = reports.stream().map(ServerReport::state).toList();
        return new ClusterSnapshot(
                        clusters.name(),
                        domain,
                        states,
                        RaftGroupParser.assembleMetaGroup(reports, domain),
                        streams.toStates(StreamListing.EMPTY),
                        gaps)
                .withMemberClusters(clusters.members());
    }

    private void readJsz(Artifact artifact, Set<ServerName> members, SortedMap<String, JsonNode> jszByServerId)
            throws InvalidArchiveException {
        var name = new ServerName(artifact.server());
        try (var text = new InputStreamReader(open(artifact.path()), StandardCharsets.UTF_8)) {
            JsonNode jsz = JszParser.parse(text, name, s -> {
                if (members.contains(name)) {
                    knownReplicas.add(replicaKey(s));
                    streams.add(s);
                }
            });
            jszByServerId.putIfAbsent(jsz.path("server").path("id").asText(""), jsz);
        } catch (IOException e) {
            checkUnpackedSize();
            gaps.add(Gap.ofServer(new ServerName(artifact.server()), "its JetStream data in the archive is damaged"));
        }
    }

    /** Reads a replica that the server's JSZ reply lacks, as in archives gathered without server endpoints. */
    private void readStreamInfo(Artifact artifact) throws InvalidArchiveException {
        try {
            StreamReport report = StreamDetailParser.parse(
                    new ServerName(artifact.server()), artifact.account(), readTree(artifact.path()));
            if (knownReplicas.add(replicaKey(report))) {
                streams.add(report);
            }
        } catch (IOException e) {
            checkUnpackedSize();
            gaps.add(Gap.ofServer(
                    new ServerName(artifact.server()),
                    "its stream data in the archive is damaged: " + artifact.path()));
        }
    }

    private static List<Object> replicaKey(StreamReport s) {
        return List.of(s.account(), s.name(), s.server());
    }

    private List<Artifact> readManifest() throws IOException {
        if (zip.getEntry(MANIFEST) == null) {
            throw new InvalidArchiveException("it has no manifest, so it was not created by `nats audit gather`");
        }
        return readTree(MANIFEST, remainingBytes.get()).properties().stream()
                .filter(e -> zip.getEntry(e.getKey()) != null)
                .map(e -> parseArtifact(e.getKey(), e.getValue()))
                .sorted(Comparator.comparing(Artifact::path))
                .toList();
    }

    private static Artifact parseArtifact(String path, JsonNode tagList) {
        var tags = new TreeMap<String, String>();
        tagList.forEach(t -> tags.put(t.path("Name").asText(), t.path("Value").asText()));
        return new Artifact(
                path,
                tags.getOrDefault("artifact_type", ""),
                tags.getOrDefault("server", ""),
                tags.getOrDefault("account", ""));
    }

    private JsonNode readTree(String path) throws IOException {
        return readTree(path, MAX_TREE_BYTES);
    }

    private JsonNode readTree(String path, long maxBytes) throws IOException {
        try (InputStream in = new BoundedInput(
                open(path),
                maxBytes,
                () -> new InvalidArchiveException(Messages.quote(path) + " is too large for a server response"))) {
            JsonNode tree = JSON.readTree(in);
            if (tree == null || !tree.isObject()) {
                throw new InvalidArchiveException(Messages.quote(path) + " is not a JSON object");
            }
            return tree;
        } catch (JsonProcessingException e) {
            throw new InvalidArchiveException(Messages.quote(path) + " is truncated or is not JSON");
        }
    }

    private InputStream open(String path) throws IOException {
        ZipEntry entry = zip.getEntry(path);
        if (entry == null) {
            throw new InvalidArchiveException(Messages.quote(path) + " is missing");
        }
        return new BoundedInput(zip.getInputStream(entry), remainingBytes, ArchiveReader::zipBombException);
    }

    /** Rethrows the zip bomb error, which must not be mistaken for one damaged file. */
    private void checkUnpackedSize() throws InvalidArchiveException {
        if (remainingBytes.get() < 0) {
            throw zipBombException();
        }
    }

    private static InvalidArchiveException zipBombException() {
        return new InvalidArchiveException(
                "it unpacks to more than " + MAX_EXPANSION_RATIO + " times its size, which suggests a zip bomb");
    }

    /** A defect of the archive, with a message for the operator. */
    private static final class InvalidArchiveException extends IOException {
        InvalidArchiveException(String message) {
            super(message);
        }
    }
}
