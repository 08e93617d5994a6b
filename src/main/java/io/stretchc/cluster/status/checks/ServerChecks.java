package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV106;
import static io.stretchc.cluster.status.Invariant.IV107;
import static io.stretchc.cluster.status.Invariant.IV108;
import static io.stretchc.cluster.status.Invariant.IV109;
import static io.stretchc.cluster.status.Invariant.IV401;
import static io.stretchc.cluster.status.ProblemKind.DRAINED;
import static io.stretchc.cluster.status.ProblemKind.DUPLICATE_SERVER;
import static io.stretchc.cluster.status.ProblemKind.JETSTREAM_OFF;
import static io.stretchc.cluster.status.ProblemKind.LINKS_SLOW;
import static io.stretchc.cluster.status.ProblemKind.MANY_GROUPS;
import static io.stretchc.cluster.status.ProblemKind.RESTARTED;
import static io.stretchc.cluster.status.ProblemKind.SERVER_PARTITIONED;
import static io.stretchc.cluster.status.ProblemKind.SERVER_UNKNOWN;
import static io.stretchc.cluster.status.ProblemKind.SERVER_UNREACHABLE;
import static io.stretchc.cluster.status.ProblemKind.SETTINGS_DIFFER;
import static io.stretchc.cluster.status.ProblemKind.STANDBY_RUNNING;
import static io.stretchc.cluster.status.ProblemKind.STORAGE_FULL;
import static io.stretchc.cluster.status.ProblemKind.STORAGE_LOW;
import static io.stretchc.cluster.status.ProblemKind.TAGS_DIFFER;
import static io.stretchc.cluster.status.ProblemKind.VERSIONS_DIFFER;
import static io.stretchc.cluster.status.checks.FindingCollector.SERVERS;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.cluster.status.membership.ReachabilityText;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Checks the servers: their presence, versions, tags, configurations and capacity. */
final class ServerChecks {
    /** From this many Raft groups on one server, restarts and elections become slow. */
    private static final int MANY_RAFT_GROUPS = 1000;

    private ServerChecks() {}

    /**
     * Checks that each declared server responds exactly once, with JetStream enabled, and that no other server does.
     */
    static void checkPresence(CheckContext context, FindingCollector findings) {
        MembershipView membership = context.membership();
        Census census = context.census();
        findings.addProblemOfServers(IV106, DUPLICATE_SERVER, census.duplicates(), ReachabilityText.DUPLICATES);
        findings.addProblemOfServers(IV106, SERVER_PARTITIONED, census.partitioned(), ReachabilityText.PARTITIONED);
        findings.addProblemOfServers(IV106, SERVER_UNKNOWN, census.undeclared(), ReachabilityText.UNDECLARED);
        membership.responding().forEach(s -> checkRenamed(membership, s, findings));
        findings.addProblemOfServers(IV106, SERVER_UNREACHABLE, membership.unreachable(), ReachabilityText.MISSING);
        List<ServerName> standbys = names(membership.runningStandbys());
        findings.addProblemOfServers(IV106, STANDBY_RUNNING, standbys, "Standby servers are running: ");
        List<ServerName> selfDisabled = context.snapshot().metaMembersWithJetStreamDisabled();
        List<ServerName> disabled = ServerModel.names(context.declaredCluster().voters()).stream()
                .filter(n -> membership.server(n).map(ServerState::jetstream).equals(Optional.of(JetStream.DISABLED)))
                .toList();
        findings.addProblemOfServers(
                IV106,
                JETSTREAM_OFF,
                disabled.stream().filter(selfDisabled::contains).toList(),
                """
                JetStream has shut down, usually because of a full disk. The data is still in the stores of""");
        List<ServerName> removed =
                disabled.stream().filter(n -> !selfDisabled.contains(n)).toList();
        findings.addProblemOfServers(
                IV106,
                JETSTREAM_OFF,
                removed,
                "JetStream is disabled, probably after a removal from the meta group, on");
        if (context.isPartiallyObserved()) {
            findings.addUnknown(
                    IV106, SERVERS, "%s", ReachabilityText.describePartiallyObserved(membership.partiallyObserved()));
        }
    }

    private static List<ServerName> names(List<ServerState> servers) {
        return servers.stream().map(ServerState::name).toList();
    }

    private static void checkRenamed(MembershipView membership, ServerState server, FindingCollector findings) {
        List<ServerName> former =
                membership.declarationOf(server).isPresent() ? List.of() : membership.findPossibleFormerNames(server);
        if (!former.isEmpty()) {
            findings.addClusterProblem(
                    IV106, SERVER_UNKNOWN, subject(server), List.of(server.name()), """
                    `%s` may have been renamed: it has the tags of %s, which [is|are] unreachable. A server with a
                    new name is a new peer. Restart it with its old name and its store.""", server.name(), former);
        }
    }

    /**
     * Checks the versions. The oldest server limits the cluster, and the topology was validated for one version only.
     */
    static void checkVersions(CheckContext context, FindingCollector findings) {
        ServerVersion declared = context.declaredCluster().version();
        ServerVersion unsupported = context.census().unsupportedVersion();
        if (unsupported != null) {
            findings.addClusterProblem(
                    IV107,
                    VERSIONS_DIFFER,
                    SERVERS,
                    List.of(),
                    "%s",
                    ReachabilityText.describeUnsupportedVersion(unsupported));
        }
        if (declared == null) {
            findings.addInconclusive(IV107, SERVERS, "The topology declares no nats-server version.");
            return;
        }
        List<ServerState> others = context.membership().responding().stream()
                .filter(s -> !s.version().equals(declared))
                .toList();
        if (!others.isEmpty()) {
            List<String> versions =
                    others.stream().map(s -> s.name() + " " + s.version()).toList();
            findings.addClusterProblem(
                    IV107,
                    VERSIONS_DIFFER,
                    SERVERS,
                    names(others),
                    "The topology declares nats-server %s, but these servers run another version: %s.",
                    declared,
                    versions);
        }
    }

    /** Checks the tags. They decide where streams can be placed, and a reload changes them at once (2.10 to 2.15). */
    static void checkTags(CheckContext context, FindingCollector findings) {
        for (ServerState server : context.membership().responding()) {
            List<String> missing = context.membership().missingTags(server);
            List<String> extra = context.membership().extraTags(server);
            var parts = new ArrayList<String>();
            if (!missing.isEmpty()) {
                parts.add("lacks the declared tags " + Messages.quoteAll(missing));
            }
            if (!extra.isEmpty()) {
                parts.add("has the undeclared tags " + Messages.quoteAll(extra));
            }
            if (!parts.isEmpty()) {
                boolean isDrained = missing.isEmpty() && extra.equals(List.of(Tag.NO_STREAMS));
                ProblemKind kind = isDrained ? DRAINED : TAGS_DIFFER;
                String details = String.join(" and ", parts);
                findings.addClusterProblem(
                        IV109,
                        kind,
                        subject(server),
                        List.of(server.name()),
                        "Server `%s` %s.",
                        server.name(),
                        details);
            }
        }
    }

    /**
     * Checks the storage limits. At a limit, a server stores nothing more there, and does not stand for election in
     * streams with that storage (2.10 to 2.15). A stream stops when that applies to a majority of its members.
     */
    static void checkStorage(CheckContext context, FindingCollector findings) {
        for (String storage : ServerState.STORAGE_TYPES) {
            var full = new ArrayList<ServerState>();
            var nearlyFull = new ArrayList<ServerState>();
            for (ServerState server : context.membership().responding()) {
                ServerState.Usage usage = server.live().usage();
                if (usage.isFull(storage)) {
                    full.add(server);
                } else if (usage.percentUsed(storage) >= ServerState.NEARLY_FULL_PERCENT) {
                    nearlyFull.add(server);
                }
            }
            reportStorage(STORAGE_FULL, storage, full, findings);
            reportStorage(STORAGE_LOW, storage, nearlyFull, findings);
        }
    }

    private static void reportStorage(
            ProblemKind kind, String storage, List<ServerState> servers, FindingCollector findings) {
        if (servers.isEmpty()) {
            return;
        }
        String details = servers.stream()
                .map(s -> Messages.quote(s.name()) + " " + s.live().usage().percentUsed(storage) + " %")
                .collect(Collectors.joining(", "));
        findings.addClusterProblem(IV401, kind, SERVERS, names(servers), """
                Usage of `max_%s_store`: %s. At the limit, a server stores no more messages and cannot lead streams
                with `storage: %s`.""", storage, details, storage);
    }

    /** Warns of servers in very many Raft groups. Each group has its own log, and an election after each restart. */
    static void checkRaftGroupCount(CheckContext context, FindingCollector findings) {
        SortedMap<ServerName, Integer> groups =
                JetStreamLimits.countHaAssets(context.snapshot().streams());
        groups.values().removeIf(n -> n < MANY_RAFT_GROUPS);
        if (!groups.isEmpty()) {
            findings.addClusterProblem(
                    null, MANY_GROUPS, SERVERS, groups.keySet(), """
                    Restarts and elections are slow on servers with %s or more replicated streams and consumers: %s.
                    Add servers, or use one replica for data that you can afford to lose.""", MANY_RAFT_GROUPS, groups.keySet());
        }
    }

    /**
     * Warns of slow links and restarts since the baseline snapshot. Only the operator knows whether they were intended.
     */
    static void compareWithBaseline(CheckContext context, FindingCollector findings) {
        ClusterSnapshot baseline = Objects.requireNonNull(context.baseline());
        List<ServerName> slow = context.membership()
                .respondingNames(s -> s.slowLinkCount()
                        > baseline.server(s.name())
                                .map(ServerState::slowLinkCount)
                                .orElse(0L));
        if (!slow.isEmpty()) {
            findings.addClusterProblem(null, LINKS_SLOW, SERVERS, slow, """
                    Since the earlier snapshot, %s closed routes or gateways as slow consumers, which drops messages
                    in transit. Check the network between the sites.""", slow);
        }
        List<ServerName> restarted = context.membership().respondingNames(s -> hasRestarted(s, baseline));
        if (!restarted.isEmpty()) {
            long leaderChanges = context.snapshot().streams().stream()
                    .filter(s -> hasNewLeader(context, s))
                    .count();
            findings.addClusterProblem(null, RESTARTED, SERVERS, restarted, """
                    Since the earlier snapshot, %s restarted, and %s [stream|streams] elected a new leader.""", restarted, leaderChanges);
        }
    }

    /**
     * Compares the running configurations with the compiled ones. Servers report a digest of their configuration from
     * nats-server 2.11 on. Without a digest of both configurations, a match needs the fingerprints and the files of a host.
     */
    static void checkConfigurations(CheckContext context, FindingCollector findings) {
        ConfigComparison comparison = context.configurations();
        var unknown = new ArrayList<ServerName>();
        var unidentified = new ArrayList<ServerName>();
        var unrecorded = new ArrayList<ServerName>();
        var unseen = new ArrayList<ServerName>();
        for (ServerState server : context.membership().responding()) {
            ServerModel model = context.membership().declarationOf(server).orElse(null);
            if (model == null || comparison.hasCompiledDigest(model, server)) {
                continue;
            }
            Optional<String> difference = comparison.describeDifference(model, server);
            if (difference.isPresent()) {
                findings.addClusterProblem(
                        IV108, SETTINGS_DIFFER, subject(server), List.of(server.name()), "%s", difference.get());
            } else if (!comparison.differences().containsKey(server.name())) {
                unknown.add(server.name());
            } else if (!server.live().loadedFiles().identify(comparison.compiledFingerprints(model))) {
                (server.live().fingerprints() == null ? unrecorded : unidentified).add(server.name());
            } else if (!comparison.inspected().contains(server.name())) {
                unseen.add(server.name());
            }
        }
        if (!unseen.isEmpty()) {
            findings.addUnknown(
                    IV108,
                    SERVERS,
                    "No difference was found, but %s. %s",
                    UnseenSettings.describe(unseen),
                    UnseenSettings.REMEDY);
        }
        if (!unidentified.isEmpty()) {
            findings.addUnknown(IV108, SERVERS, """
                    Users, permissions and other settings may differ on %s, which [does|do] not report the fingerprints
                    of compiled files. Run `stretchc plan` and `stretchc apply` to reload [it|them].""", unidentified);
        }
        if (!unrecorded.isEmpty()) {
            findings.addUnknown(
                    IV108, SERVERS, "The snapshot does not show which files %s [has|have] loaded.", unrecorded);
        }
        if (!unknown.isEmpty()) {
            findings.addUnknown(IV108, SERVERS, "%s did not report [its|their] settings.", unknown);
        }
    }

    private static boolean hasRestarted(ServerState server, ClusterSnapshot baseline) {
        return baseline.server(server.name())
                .filter(before -> before.live().started() != null)
                .filter(before -> !before.live().id().equals(server.live().id()))
                .isPresent();
    }

    private static boolean hasNewLeader(CheckContext context, StreamState stream) {
        ServerName leader = stream.live().leader();
        ServerName formerLeader = context.findInBaseline(stream)
                .map(before -> before.live().leader())
                .orElse(null);
        return leader != null && formerLeader != null && !leader.equals(formerLeader);
    }

    private static String subject(ServerState server) {
        return "server " + Messages.sanitize(server.name().text());
    }
}
