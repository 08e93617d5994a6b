package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.simulate.Meta;
import io.stretchc.recovery.simulate.Node;
import io.stretchc.recovery.simulate.SnapshotProjection;
import io.stretchc.recovery.simulate.StatePreconditions;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.Worlds;
import io.stretchc.recovery.steps.StreamId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plans random, ordinary changes of the example topologies for healthy clusters. Each must give a plan, nothing to do,
 * or a refusal with a remedy.
 */
@org.junit.jupiter.api.Tag("slow")
class RandomChangesTest {
    private static final List<String> FILES = List.of("stretch", "three-site", "cross-region");
    private static final List<String> VERSIONS = List.of("2.9.25", "2.10.27", "2.12.15", "2.15.3");
    private static final Pattern SERVER = Pattern.compile("      - \\{ name: (\\w+), tags: \\[(.*?)\\], ports: .*");
    private static final Pattern PLACEMENT = Pattern.compile("  - \\{ name: (\\w+), tags: .*");

    @TempDir
    private Path home = Path.of("");

    private int planned;

    @Test
    void everyRandomChangeGivesAPlanOrARemedy() throws Exception {
        int number = Integer.getInteger("changes", 40);
        var failures = new ArrayList<String>();
        for (int seed = 0; seed < number; seed++) {
            planRandomChange(seed, failures);
        }
        assertThat(failures).isEmpty();
        assertThat(planned).as("of %s changes", number).isGreaterThan(number / 3);
    }

    private void planRandomChange(int seed, List<String> failures) throws Exception {
        var random = new Random(seed * 0x9E3779B97F4A7C15L); // consecutive seeds would give similar first numbers
        String version = pick(VERSIONS, random);
        String file = pick(FILES, random);
        List<String> before = streams(
                Files.readString(Path.of("topologies/" + file + ".yaml"))
                        .replaceFirst("server_version: .*", "server_version: " + version)
                        .lines()
                        .toList(),
                random);
        var after = new ArrayList<>(before);
        var edits = new ArrayList<String>();
        for (int edit = random.nextInt(3); edit >= 0; edit--) {
            edits.add(edit(after, 9 - edit, random));
        }
        Path old = Files.writeString(home.resolve("old.yaml"), String.join("\n", before) + "\n");
        Path now = Files.writeString(home.resolve("new.yaml"), String.join("\n", after) + "\n");
        if (Invocation.of("validate", now.toString()).exit() != 0) {
            return; // the edits made the topology invalid
        }
        Path snapshot = home.resolve("snapshot.json");
        try (var out = Files.newOutputStream(snapshot)) {
            new SnapshotCodec().write(healthy(Topologies.resolve(Files.readString(old)), random), out);
        }

        Invocation run = Invocation.of(
                "plan",
                "converge",
                "--from",
                old.toString(),
                now.toString(),
                "--snapshot",
                snapshot.toString(),
                "-o",
                home.resolve("plan.yaml").toString());

        if (run.exit() == 0) {
            planned++;
        } else if (run.exit() != 4 || isRefusedBySimulation(run)) {
            failures.add("seed " + seed + ", " + file + " " + version + ", " + edits + ": " + run.err());
        }
    }

    /** Adds streams with random replica counts and placements. */
    private static List<String> streams(List<String> lines, Random random) {
        var all = new ArrayList<>(lines);
        String account = lines.stream().anyMatch(l -> l.contains("account: acc1")) ? "acc1" : "APP";
        for (int i = 0; i < 5; i++) {
            all.add(
                    all.indexOf("streams:") + 1,
                    "  - { name: S" + i + ", account: " + account + ", subjects: [\"s" + i + "\"], replicas: "
                            + (1 + random.nextInt(3)) + placement(lines, random) + " }");
        }
        return all;
    }

    private static String placement(List<String> lines, Random random) {
        List<String> names = lines.stream()
                .map(PLACEMENT::matcher)
                .filter(Matcher::matches)
                .map(m -> m.group(1))
                .toList();
        return random.nextInt(4) == 0 ? "" : ", placement: " + pick(names, random);
    }

    private static String edit(List<String> lines, int number, Random random) {
        List<Integer> servers = IntStream.range(0, lines.size())
                .filter(i -> SERVER.matcher(lines.get(i)).matches())
                .boxed()
                .toList();
        List<Integer> streams = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).contains("subjects: ["))
                .boxed()
                .toList();
        int server = pick(servers, random);
        String line = lines.get(server);
        String name = SERVER.matcher(line).replaceFirst("$1");
        String other = lines.get(pick(servers, random));
        String tags = SERVER.matcher(other).replaceFirst("$2");
        int stream = pick(streams, random);
        switch (random.nextInt(7)) {
            case 0 -> {
                lines.set(
                        server,
                        withOtherPorts(line, number).replace("name: " + name + ",", "name: new_" + number + ","));
                lines.replaceAll(l -> l.replace("for: " + name + ",", "for: new_" + number + ","));
                return "rename " + name;
            }
            case 1 -> {
                lines.remove(server);
                lines.removeIf(l -> l.contains("for: " + name + ","));
                return "remove " + name;
            }
            case 2 -> {
                lines.add(
                        server + 1,
                        withOtherPorts(line, number)
                                .replace("name: " + name + ",", "name: new_" + number + ",")
                                .replaceFirst("tags: \\[.*?\\]", "tags: [" + tags + "]"));
                return "add one with [" + tags + "] beside " + name;
            }
            case 3 -> {
                String own = SERVER.matcher(line).replaceFirst("$2");
                lines.set(lines.indexOf(other), other.replace("tags: [" + tags, "tags: [" + own));
                lines.set(server, line.replace("tags: [" + own, "tags: [" + tags));
                return "exchange the tags of " + name + " and "
                        + SERVER.matcher(other).replaceFirst("$1");
            }
            case 4 -> {
                lines.set(server, line.replaceFirst("tags: \\[.*?\\]", "tags: [" + tags + "]"));
                return "give " + name + " [" + tags + "]";
            }
            case 5 -> {
                int replicas = 1 + random.nextInt(3);
                lines.set(stream, lines.get(stream).replaceFirst("replicas: \\d", "replicas: " + replicas));
                return replicas + " replicas: " + lines.get(stream).strip();
            }
            default -> {
                lines.set(
                        stream,
                        lines.get(stream).replaceFirst("(, placement: \\w+)? }$", placement(lines, random) + " }"));
                return "placement: " + lines.get(stream).strip();
            }
        }
    }

    private static String withOtherPorts(String server, int number) {
        return server.replaceFirst(
                "ports: \\{.*?}",
                "ports: { client: 390" + number + ", cluster: 391" + number + ", monitor: 392" + number + " }");
    }

    private static <T> T pick(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    /** The cluster that a topology describes, with its streams where a meta leader could have placed them. */
    private static ClusterSnapshot healthy(ResolvedTopology topology, Random random) {
        ServerVersion version =
                java.util.Objects.requireNonNull(topology.backbone().version());
        var nodes = new TreeMap<ServerName, Node>();
        for (ServerModel s : topology.backbone().voters()) {
            List<String> tags = s.tags().stream().map(Tag::normalize).toList();
            nodes.put(
                    s.name(),
                    new Node(s.name(), s.site(), version, tags, Role.SERVER, Node.State.UP, "N" + s, "start"));
        }
        var names = new ArrayList<>(nodes.keySet());
        var streams = new TreeMap<StreamId, StreamGroup>();
        for (StreamSpec spec : topology.source().streams()) {
            List<String> tags = topology.source().placementTags(spec);
            Collections.shuffle(names, random);
            var copies = new TreeMap<ServerName, StreamGroup.Replica>();
            names.stream()
                    .filter(n -> Tag.matches(
                            java.util.Objects.requireNonNull(nodes.get(n)).tags(), tags))
                    .limit(spec.replicas())
                    .forEach(n -> copies.put(n, new StreamGroup.Replica(5)));
            var id = StreamId.of(spec);
            ServerName leader = pick(List.copyOf(copies.keySet()), random);
            streams.put(
                    id,
                    new StreamGroup(
                            id,
                            spec.replicas(),
                            tags,
                            copies,
                            leader,
                            /* recreated= */ false,
                            StreamGroup.PeerChange.NONE));
        }
        var peers = new TreeSet<>(nodes.keySet());
        boolean wasRescued = false;
        var meta = new Meta(peers, peers.size(), peers, new TreeMap<>(), wasRescued, pick(names, random));
        ClusterSnapshot projected = SnapshotProjection.of(
                Worlds.world(
                        "unique:", nodes, List.of(), meta, streams, new TreeSet<>(), new TreeSet<>(), new TreeSet<>()),
                topology.backbone().name());
        return new ClusterSnapshot(
                projected.cluster(),
                projected.domain(),
                projected.servers(),
                projected.meta(),
                projected.streams().stream().map(s -> configured(s, topology)).toList(),
                projected.gaps());
    }

    private static StreamState configured(StreamState s, ResolvedTopology topology) {
        StreamSpec spec = topology.source().streams().stream()
                .filter(d -> d.name().text().equals(s.name()))
                .findFirst()
                .orElseThrow();
        var config = new StreamConfig(
                spec.replicas(),
                null,
                s.config().placementTags(),
                spec.config().subjects(),
                "file",
                "limits",
                StreamRequest.of(spec, topology.source().placementTags(spec)));
        return new StreamState(s.account(), s.name(), config, s.members(), s.consumers(), s.live());
    }

    /** Returns whether a plan was made, but failed its simulation. On a healthy cluster, that is a bug. */
    private static boolean isRefusedBySimulation(Invocation run) {
        return StatePreconditions.problems().stream().anyMatch(run.err()::contains);
    }
}
