package io.stretchc.cluster.status.checks;

import io.stretchc.cluster.safety.LoadCheck;
import io.stretchc.cluster.safety.Rejection;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.UnloadedReplicas;
import io.stretchc.cluster.snapshot.UnloadedReplicas.Unloaded;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.Remedy;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The texts with which {@code status}, {@code verify} and {@code plan} report {@link UnloadedReplicas}. */
public record LoadFailures(ResolvedTopology topology, ClusterSnapshot snapshot, UnloadedReplicas unloaded) {
    private static final int MAX_DESCRIBED = 5;

    /** What to do about a stream or consumer that no server runs, if the servers do not say why. */
    public static final String IF_SUSPECTED = Messages.joinLines("""
            A server may only have failed to load it, and then still has its data. Search the logs of the servers for its
            name. If one has rejected it, return to the previous version or limit, and restart that server.""");

    /** Also reports streams that the snapshot lacks: without credentials, it has only those that a server runs. */
    static void check(CheckContext context, FindingCollector findings) {
        var failures = new LoadFailures(context.topology(), context.snapshot(), context.unloaded());
        for (List<Unloaded> replicas : failures.groupByStreamOrConsumer()) {
            Unloaded first = replicas.get(0);
            findings.addStreamProblem(
                    Invariant.IV212,
                    failures.kindOf(first),
                    first.account(),
                    first.stream(),
                    replicas.stream().map(Unloaded::server).toList(),
                    failures.describe(replicas));
        }
    }

    private List<List<Unloaded>> groupByStreamOrConsumer() {
        return Grouping.byKey(
                unloaded.all(), replica -> List.of(replica.account(), replica.stream(), replica.consumer()));
    }

    private ProblemKind kindOf(Unloaded replica) {
        Optional<StreamState> stream = snapshot.stream(replica.account(), replica.stream());
        if (replica.consumer().isEmpty()) {
            boolean hasLeader = stream.map(state -> state.live().leader()).isPresent();
            return hasLeader ? ProblemKind.REPLICAS_MISSING : ProblemKind.NOT_SERVED;
        }
        boolean delivers = stream.flatMap(state -> state.consumer(replica.consumer()))
                .map(ConsumerState::live)
                .isPresent();
        return delivers ? ProblemKind.CONSUMER_NOT_INTACT : ProblemKind.CONSUMER_UNAVAILABLE;
    }

    /** Describes the first few streams and consumers, and counts the rest. */
    public String describe() {
        List<List<Unloaded>> groups = groupByStreamOrConsumer();
        String first = groups.stream().limit(MAX_DESCRIBED).map(this::describe).collect(Collectors.joining(" "));
        return groups.size() <= MAX_DESCRIBED
                ? first
                : first + Messages.format(" %s more [is|are] not loaded.", groups.size() - MAX_DESCRIBED);
    }

    /** Describes what is not loaded, and what no server runs without saying why; empty if there is neither. */
    public List<String> describeKnownAndSuspected() {
        var texts = new ArrayList<String>();
        if (!unloaded.all().isEmpty()) {
            texts.add(describe());
        }
        for (StreamState stream : snapshot.streams()) {
            String path = StreamPath.of(snapshot.accountName(stream.account()), stream.name());
            if (unloaded.isSuspected(stream)) {
                texts.add(Messages.format("No server runs stream `%s`.", path) + " " + IF_SUSPECTED);
            }
            stream.consumers().stream()
                    .filter(consumer -> unloaded.isSuspected(stream, consumer))
                    .forEach(consumer ->
                            texts.add(Messages.format("No server runs consumer `%s`.", path + "/" + consumer.name())
                                    + " " + IF_SUSPECTED));
        }
        return texts;
    }

    private String describe(List<Unloaded> replicas) {
        Unloaded first = replicas.get(0);
        String path = StreamPath.of(snapshot.accountName(first.account()), first.stream());
        String subject = first.consumer().isEmpty()
                ? Messages.format("stream `%s`", path)
                : Messages.format("consumer `%s`", path + "/" + first.consumer());
        List<ServerName> servers = replicas.stream().map(Unloaded::server).toList();
        return Messages.format("%s [has|have] not loaded %s, but its data is kept.", servers, subject) + " "
                + explain(first);
    }

    private String explain(Unloaded replica) {
        if (!replica.error().isEmpty()) {
            return Messages.format("The server reports: %s.", Messages.sanitizeSentence(replica.error()));
        }
        return snapshot.stream(replica.account(), replica.stream())
                .filter(stream -> stream.config().isKnown())
                .flatMap(stream -> findViolatedRules(replica, stream).findFirst())
                .map(rejection -> Messages.format("It was rejected because %s.", rejection.clause()))
                .orElse("The log of the server has the reason.");
    }

    private Stream<Rejection> findViolatedRules(Unloaded replica, StreamState stream) {
        var check = new LoadCheck(topology.source(), snapshot);
        return snapshot.server(replica.server()).stream()
                .map(server -> new LoadCheck.Start(
                        server.name(), server.version(), ServerLimits.of(server, topology.backbone())))
                .flatMap(start -> replica.consumer().isEmpty()
                        ? check.checkStream(start, stream).stream()
                        : stream.consumer(replica.consumer()).stream()
                                .flatMap(consumer -> check.checkConsumer(start, stream, consumer).stream()));
    }

    /** Returns the remedy. It names the previous version if the topology or another server shows it. */
    public Remedy remedy() {
        String ofVersion = findPreviousVersion()
                .map(version -> "If the version is the cause, go back with `stretchc plan --upgrade-to " + version
                        + " TOPOLOGY`.")
                .orElse("If the version is the cause, go back to the previous one with `--upgrade-to`.");
        return new Remedy(
                "Do not delete or restore what a server has not loaded. " + ofVersion + " " + Messages.joinLines("""
                If a limit is, raise it again, and then run `stretchc plan --restart TOPOLOGY`: a server loads its store
                only when it starts."""));
    }

    private Optional<ServerVersion> findPreviousVersion() {
        List<ServerVersion> failing = unloaded.servers().stream()
                .flatMap(server -> snapshot.server(server).stream())
                .map(ServerState::version)
                .toList();
        return Stream.concat(
                        snapshot.ownClusterServers().stream().map(ServerState::version),
                        Stream.ofNullable(topology.backbone().version()))
                .filter(version -> !failing.contains(version))
                .findFirst();
    }
}
