package io.stretchc.cluster.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.system.BoundedInput;
import io.stretchc.platform.system.InputFile;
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
    private static final long MOST_UNPACKED = 100;

    /** The bytes to which any archive may expand, in addition to the ratio. */
    private static final long SMALL = 16L << 20;

    /** The largest reply that is parsed into one tree. JSZ replies can be larger, and are streamed. */
    private static final long LARGEST_TREE = 4L << 20;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ZipFile zip;
    private final List<Gap> gaps = new ArrayList<>();
    private final StreamBook streams = new StreamBook();
    private final Set<List<Object>> told = new HashSet<>();

    private final AtomicLong left;

    private ArchiveReader(ZipFile zip, long size) {
        this.zip = zip;
        left = new AtomicLong(SMALL + MOST_UNPACKED * size);
    }

    /** A file of the archive, described by its tags. */
    private record Artifact(String path, String type, String server, String account) {}

    /**
     * Reads an archive. If it contains several clusters, the expected one is taken, or else that of the server to which
     * the archiver was connected.
     */
    public static ClusterSnapshot read(Path file, Expected expected) throws StretchcException {
        String why = "";
        try {
            InputFile.check(file);
            try (var zip = new ZipFile(file.toFile())) {
                return new ArchiveReader(zip, Files.size(file)).snapshot(expected);
            }
        } catch (ZipException e) {
            throw new StretchcException(StretchcException.Kind.INVALID, Messages.text("""
                    The archive `%s` is not a zip file, or is damaged; create it again with `nats audit gather`.""", file));
        } catch (InputFile.Unreadable | Odd e) {
            why = ": " + e.getMessage();
        } catch (IOException | IllegalArgumentException e) {
            // The JDK's message would not help an operator.
        }
        throw new StretchcException(
                StretchcException.Kind.INVALID, "The archive " + Messages.of(file) + " cannot be read" + why + ".");
    }

    private ClusterSnapshot snapshot(Expected expected) throws IOException {
        long declared = zip.stream().mapToLong(ZipEntry::getSize).sum();
        if (declared > left.get()) {
            throw bomb();
        }
        List<Artifact> artifacts = manifest();
        var servers = new TreeMap<String, ServerState>();
        var configurations = new TreeMap<String, JsonNode>();
        for (Artifact a : artifacts) {
            if (a.type().equals("variables")) {
                JsonNode varz = tree(a.path());
                JsonNode data = varz.path("data");
                ServerAnswer.read(varz.path("server"), data, expected, gaps).ifPresent(s -> {
                    servers.put(s.now().id(), s);
                    configurations.put(s.now().id(), data);
                });
            }
        }
        if (servers.isEmpty()) {
            throw new Odd("it contains no answers of servers; gather it with --server-endpoints");
        }
        String here = zip.getEntry(METADATA) == null
                ? ""
                : tree(METADATA).path("connected_server_name").asText("");
        String cluster = expected.cluster(servers.values(), s -> s.name().text().equals(here));
        Set<ServerName> members = servers.values().stream()
                .filter(s -> s.cluster().equals(cluster))
                .map(ServerState::name)
                .collect(Collectors.toSet());
        var jetstream = new TreeMap<String, JsonNode>();
        for (Artifact a : artifacts) {
            if (a.type().equals("jetstream_info")) {
                jetstream(a, members, jetstream);
            }
        }
        for (Artifact a : artifacts) {
            if (a.type().equals("stream_info") && members.contains(new ServerName(a.server()))) {
                stream(a);
            }
        }
        var seen = new ArrayList<Seen>();
        servers.forEach((id, server) -> {
            JsonNode answer = jetstream.getOrDefault(id, MissingNode.getInstance());
            if (answer.isMissingNode() && server.cluster().equals(cluster)) {
                gaps.add(Gap.ofServer(server.name(), "the archive contains nothing about its JetStream"));
            }
            JsonNode varz = Objects.requireNonNull(configurations.get(id));
            seen.add(ServerReplies.fromArchive(server, answer, varz).toReport());
        });
        expected.missing(servers.values()).forEach(n -> gaps.add(Gap.ofServer(n, "is not in the archive")));
        for (String account : streams.accounts()) {
            gaps.add(Gap.ofAccount(account, "an archive does not show which streams the meta leader lists"));
        }
        gaps.addAll(streams.gaps());
        String domain = Observer.domain(servers.values(), cluster);
        List<ServerState> states = seen.stream().map(Seen::state).toList();
        return new ClusterSnapshot(
                cluster, domain, states, GroupReader.meta(seen, domain), streams.states(Listed.NOTHING), gaps);
    }

    private void jetstream(Artifact a, Set<ServerName> members, SortedMap<String, JsonNode> jetstream) throws Odd {
        var name = new ServerName(a.server());
        try (var text = new InputStreamReader(open(a.path()), StandardCharsets.UTF_8)) {
            JsonNode answer = JetStreamAnswer.read(text, name, s -> {
                if (members.contains(name)) {
                    told.add(key(s));
                    streams.add(s);
                }
            });
            jetstream.putIfAbsent(answer.path("server").path("id").asText(""), answer);
        } catch (IOException e) {
            whole();
            gaps.add(Gap.ofServer(new ServerName(a.server()), "its JetStream data in the archive is damaged"));
        }
    }

    /** Reads a replica that the server's JSZ reply lacks, as in archives gathered without server endpoints. */
    private void stream(Artifact a) throws Odd {
        try {
            StreamReport report = StreamDetailReader.read(new ServerName(a.server()), a.account(), tree(a.path()));
            if (told.add(key(report))) {
                streams.add(report);
            }
        } catch (IOException e) {
            whole();
            gaps.add(
                    Gap.ofServer(new ServerName(a.server()), "its stream data in the archive is damaged: " + a.path()));
        }
    }

    private static List<Object> key(StreamReport s) {
        return List.of(s.account(), s.name(), s.server());
    }

    private List<Artifact> manifest() throws IOException {
        if (zip.getEntry(MANIFEST) == null) {
            throw new Odd("it has no manifest, so it was not made by `nats audit gather`");
        }
        return tree(MANIFEST, left.get()).properties().stream()
                .filter(e -> zip.getEntry(e.getKey()) != null)
                .map(e -> artifact(e.getKey(), e.getValue()))
                .sorted(Comparator.comparing(Artifact::path))
                .toList();
    }

    private static Artifact artifact(String path, JsonNode list) {
        var tags = new TreeMap<String, String>();
        list.forEach(t -> tags.put(t.path("Name").asText(), t.path("Value").asText()));
        return new Artifact(
                path,
                tags.getOrDefault("artifact_type", ""),
                tags.getOrDefault("server", ""),
                tags.getOrDefault("account", ""));
    }

    private JsonNode tree(String path) throws IOException {
        return tree(path, LARGEST_TREE);
    }

    private JsonNode tree(String path, long largest) throws IOException {
        try (InputStream in = new BoundedInput(
                open(path), largest, () -> new Odd(Messages.of(path) + " in it is larger than such an answer"))) {
            JsonNode tree = JSON.readTree(in);
            if (tree == null || !tree.isObject()) {
                throw new Odd(Messages.of(path) + " in it is not a JSON object");
            }
            return tree;
        } catch (JsonProcessingException e) {
            throw new Odd(Messages.of(path) + " in it is not JSON, or is cut off");
        }
    }

    private InputStream open(String path) throws IOException {
        ZipEntry entry = zip.getEntry(path);
        if (entry == null) {
            throw new Odd(Messages.of(path) + " is missing in it");
        }
        return new BoundedInput(zip.getInputStream(entry), left, ArchiveReader::bomb);
    }

    /** Rethrows the zip bomb error, which must not be mistaken for one damaged file. */
    private void whole() throws Odd {
        if (left.get() < 0) {
            throw bomb();
        }
    }

    private static Odd bomb() {
        return new Odd("it unpacks to more than " + MOST_UNPACKED + " times its size, as no archive of a cluster does");
    }

    /** A defect of the archive, with a message for the operator. */
    private static final class Odd extends IOException {
        Odd(String message) {
            super(message);
        }
    }
}
