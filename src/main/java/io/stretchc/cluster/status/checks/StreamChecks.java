package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV105;
import static io.stretchc.cluster.status.Invariant.IV201;
import static io.stretchc.cluster.status.Invariant.IV202;
import static io.stretchc.cluster.status.Invariant.IV203;
import static io.stretchc.cluster.status.Invariant.IV204;
import static io.stretchc.cluster.status.Invariant.IV209;
import static io.stretchc.cluster.status.Invariant.IV212;
import static io.stretchc.cluster.status.Invariant.IV405;
import static io.stretchc.cluster.status.ProblemKind.CATCHING_UP;
import static io.stretchc.cluster.status.ProblemKind.LIMIT_NEAR;
import static io.stretchc.cluster.status.ProblemKind.NOT_LISTED;
import static io.stretchc.cluster.status.ProblemKind.NOT_SERVED;
import static io.stretchc.cluster.status.ProblemKind.NO_LEADER;
import static io.stretchc.cluster.status.ProblemKind.NO_RAFT_GROUP;
import static io.stretchc.cluster.status.ProblemKind.NO_REACHABLE_REPLICA;
import static io.stretchc.cluster.status.ProblemKind.ONLY_EMPTY_REPLICAS_REACHABLE;
import static io.stretchc.cluster.status.ProblemKind.PARTIALLY_OBSERVED;
import static io.stretchc.cluster.status.ProblemKind.REPLICAS_INACCESSIBLE;
import static io.stretchc.cluster.status.ProblemKind.REPLICAS_MISSING;
import static io.stretchc.cluster.status.ProblemKind.REPLICA_STORAGE_FULL;
import static io.stretchc.cluster.status.ProblemKind.REPLICA_STUCK;
import static io.stretchc.cluster.status.ProblemKind.REPLICA_UNREACHABLE;
import static io.stretchc.cluster.status.ProblemKind.STALE_PEER;
import static io.stretchc.cluster.status.ProblemKind.STREAM_MISSING;
import static io.stretchc.cluster.status.ProblemKind.TOO_FEW_SERVERS;
import static io.stretchc.cluster.status.ProblemKind.VERSION_TOO_OLD;
import static io.stretchc.cluster.status.checks.FindingCollector.text;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.SiteLink;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.membership.ConnectedClusters;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.cluster.status.membership.OfflineClusters;
import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ApiLevel;
import io.stretchc.release.Quorum;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks that streams exist, have a leader and all their replicas, and are within their limits. */
public final class StreamChecks {
    /** The fraction of a limit from which it counts as nearly reached. */
    private static final double NEAR_LIMIT_FRACTION = 0.9;

    /** A {@code max_consumers} below this is usually meant to be reached, and is not checked. */
    private static final int MIN_CHECKED_CONSUMER_LIMIT = 10;

    private StreamChecks() {}

    /** Checks that every declared stream is in the snapshot. */
    static void checkDeclaredStreamsExist(CheckContext context, FindingCollector findings) {
        int unreachable = context.membership().unreachable().size();
        Set<StreamSpec> mayBeIntact = new ConnectedClusters(context.topology(), context.snapshot()).hasUnobservedPeers()
                ? Set.copyOf(context.declaredStreams().findPossiblyLost(context.snapshot()))
                : Set.of();
        Set<String> listedAccounts = DeclaredStreamIndex.findListedAccounts(context.snapshot());
        for (StreamSpec spec : context.declaredStreams().all()) {
            String account = spec.account().text();
            String name = spec.name().text();
            if (context.snapshot().stream(account, name).isPresent()
                    || context.unloaded().includes(account, name)) {
                continue;
            }
            String otherCluster = context.snapshot()
                    .connectedStream(account, name)
                    .map(ConnectedStream::cluster)
                    .orElse(null);
            boolean isListed = context.snapshot().knowsStream(account, name);
            if (otherCluster != null) {
                findings.addStreamProblem(
                        IV201,
                        STREAM_MISSING,
                        account,
                        name,
                        List.of(),
                        text("The stream is declared here, but runs in cluster `%s`.", otherCluster));
            } else if (context.isPartiallyObserved()) {
                findings.addStreamProblem(
                        IV201,
                        PARTIALLY_OBSERVED,
                        account,
                        name,
                        context.membership().partiallyObserved(),
                        context.uncertaintyPrefix() + "the stream may exist.");
            } else if (mayBeIntact.contains(spec)) {
                findings.addStreamProblem(IV201, PARTIALLY_OBSERVED, account, name, List.of(), text("""
                        The stream is declared, but no reachable server has a replica. It may be intact in a connected
                        cluster that is unreachable."""));
            } else if (unreachable == 0 || (listedAccounts.contains(account) && !isListed)) {
                findings.addStreamProblem(
                        IV201, STREAM_MISSING, account, name, List.of(), "The stream is declared, but does not exist.");
            } else if (context.hasSeenStream(account, name)) {
                findings.addStreamProblem(
                        IV201, NO_REACHABLE_REPLICA, account, name, List.of(), text("""
                        The stream is declared, but no reachable server has a replica. %s [server is|servers are]
                        unreachable.""", unreachable));
            } else {
                findings.addStreamProblem(
                        IV201, NO_REACHABLE_REPLICA, account, name, List.of(), text("""
                        The stream is declared, but no reachable server has a replica. %s [server is|servers are]
                        unreachable, so it is unknown whether the stream was ever created.""", unreachable));
            }
        }
    }

    /** Returns whether enough of a stream was observed for the other checks to run. */
    static boolean canRunStreamChecks(CheckContext context, StreamState stream) {
        return !mayHaveUnobservedLeader(context, stream)
                && !runsWithoutRaftGroup(stream)
                && stream.members().stream().anyMatch(context.membership()::isAlive);
    }

    private static boolean mayHaveUnobservedLeader(CheckContext context, StreamState stream) {
        return stream.live().leader() == null
                && !context.membership().partiallyObserved(stream.members()).isEmpty();
    }

    /** Reports the most likely reason why a stream was not observed. */
    static void reportUnobserved(CheckContext context, StreamState stream, FindingCollector findings) {
        List<Member> members = stream.members();
        if (members.isEmpty() && !context.unloaded().serversOf(stream).isEmpty()) {
            return; // LoadFailures has reported it
        }
        String offlineReason = stream.live().offlineReason();
        List<ServerName> jetStreamOff = possibleHolders(context.snapshot().metaMembersWithJetStreamDisabled(), members);
        List<ServerName> partitioned = possibleHolders(context.census().partitioned(), members);
        var connected = new ConnectedClusters(context.topology(), context.snapshot());
        var offline = OfflineClusters.of(context.topology(), context.snapshot());
        if (runsWithoutRaftGroup(stream)) {
            List<ServerName> servers = stream.live().replicas().stream()
                    .map(StreamState.Replica::server)
                    .toList();
            findings.addStreamProblem(
                    IV204, NO_RAFT_GROUP, stream.account(), stream.name(), servers, text("""
                %s each run the stream without a Raft group, so it accepts no writes.""", servers));
        } else if (mayHaveUnobservedLeader(context, stream)) {
            List<ServerName> unobserved = context.membership().partiallyObserved(members);
            findings.addStreamProblem(
                    IV201, PARTIALLY_OBSERVED, stream.account(), stream.name(), unobserved, text("""
                    The leader may be on %s, which did not report [its|their] streams.""", unobserved));
        } else if (offline.mayHold(stream)) {
            findings.addStreamProblem(
                    IV201, NO_REACHABLE_REPLICA, stream, members, "%s", describeOffline(context, offline, stream));
        } else if (connected.mayBeIntact(stream)) {
            findings.addStreamProblem(IV201, PARTIALLY_OBSERVED, stream, members, """
                    No reachable server has a replica. The stream may be intact in a connected cluster that is
                    unreachable.""");
        } else if (offlineReason != null) {
            findings.addStreamProblem(
                    IV212,
                    NOT_SERVED,
                    stream,
                    List.of(),
                    """
                    The servers refuse to load the stream: `%s`. Its data is still in their stores.%s""",
                    offlineReason,
                    describeOldestServers(context.membership()));
        } else if (!jetStreamOff.isEmpty()) {
            String where = jetStreamOff.size() == 1
                            && context.membership().unreachable().isEmpty()
                    ? "Its only replica is"
                    : "Its replicas may be";
            findings.addStreamProblem(
                    IV201,
                    REPLICAS_INACCESSIBLE,
                    stream.account(),
                    stream.name(),
                    jetStreamOff,
                    text("%s on %s, where JetStream is disabled.", where, jetStreamOff));
        } else if (!partitioned.isEmpty()) {
            findings.addStreamProblem(
                    IV201, REPLICAS_INACCESSIBLE, stream.account(), stream.name(), partitioned, text("""
                    %s [is|are] partitioned. The stream may have replicas there, and serve clients on that side.""", partitioned));
        } else if (context.unloaded().isSuspected(stream)) {
            findings.addStreamProblem(
                    IV201,
                    NO_REACHABLE_REPLICA,
                    stream,
                    members,
                    "The meta leader lists the stream, but no server runs it. %s",
                    LoadFailures.IF_SUSPECTED);
        } else if (members.isEmpty()) {
            findings.addStreamProblem(
                    IV201,
                    NO_REACHABLE_REPLICA,
                    stream,
                    members,
                    "The meta leader lists the stream, but no reachable server has a replica.");
        } else {
            findings.addStreamProblem(
                    IV204, NO_REACHABLE_REPLICA, stream, members, "All replicas are unreachable: %s.", members);
        }
    }

    private static String describeOffline(CheckContext context, OfflineClusters offline, StreamState stream) {
        boolean isParked = context.snapshot()
                .connectedStream(stream.account(), stream.name())
                .filter(ConnectedStream::isParked)
                .isPresent();
        return "The stream is " + (isParked ? "parked, and " : "") + "offline until " + offline.describe()
                + " returns. Do not delete it: its messages are in the stores there.";
    }

    /** Returns those of the servers that are members of a group; all of them if its members are unknown. */
    private static List<ServerName> possibleHolders(List<ServerName> servers, List<Member> members) {
        return servers.stream()
                .filter(name -> members.isEmpty() || members.stream().anyMatch(m -> m.is(name)))
                .toList();
    }

    /**
     * Returns a sentence about the servers on the oldest version, which were probably downgraded; empty if all agree.
     */
    private static String describeOldestServers(MembershipView membership) {
        TreeMap<ServerVersion, List<ServerName>> serversByVersion = membership.responding().stream()
                .collect(groupingBy(ServerState::version, TreeMap::new, mapping(ServerState::name, toList())));
        if (serversByVersion.size() < 2) {
            return "";
        }
        ServerVersion oldest = serversByVersion.firstKey();
        return " " + text("%s [runs|run] nats-server %s, older than the others.", serversByVersion.get(oldest), oldest);
    }

    static void checkListed(CheckContext context, StreamState stream, FindingCollector findings) {
        if (Boolean.FALSE.equals(stream.live().listed())) {
            findings.addStreamProblem(
                    IV201,
                    NOT_LISTED,
                    stream,
                    stream.members(),
                    "Replicas exist, but the meta leader does not list the stream.");
        }
    }

    /** Checks for a leader. Without one, a stream accepts and delivers nothing, and replica states are unknown. */
    static void checkLeader(CheckContext context, StreamState stream, FindingCollector findings) {
        if (stream.live().leader() != null) {
            return;
        }
        List<Member> alive =
                stream.members().stream().filter(context.membership()::isAlive).toList();
        int members = stream.members().size();
        String cause = explainMissingLeader(context, stream);

        String replicas = stream.live().replicas().stream()
                .map(c -> Messages.quote(c.server()) + " has " + Messages.formatCount(c.messages(), "message"))
                .reduce((one, other) -> one + ", " + other)
                .orElse("no data");
        findings.addStreamProblem(
                IV204,
                NO_LEADER,
                stream,
                alive,
                "No leader: %s/%s replicas are up (%s). %s",
                alive.size(),
                members,
                replicas,
                cause);
        findings.addInconclusive(IV209, context.subject(stream), "Cannot be checked without a stream leader.");
        List<Member> unreachable = stream.members().stream()
                .filter(context.membership()::isDownOrJetStreamDisabled)
                .toList();
        if (!unreachable.isEmpty()) {
            findings.addConsequence(IV203, stream, "%s [is|are] unreachable.", unreachable);
        }
    }

    /**
     * Returns whether several servers each run a replicated stream without a Raft group. They do so when its account
     * becomes usable again, until they restart (2.10.27, 2.12.15, 2.15.4).
     */
    public static boolean runsWithoutRaftGroup(StreamState stream) {
        return stream.live().leader() == null
                && stream.config().replicas() > 1
                && stream.members().size() == 1
                && stream.live().replicas().size() > 1;
    }

    private static String explainMissingLeader(CheckContext context, StreamState stream) {
        if (!context.membership().hasQuorum(stream)) {
            List<ServerName> partitioned = possibleHolders(context.census().partitioned(), stream.members());
            String needed = "The quorum is " + Quorum.of(stream.members().size()) + ".";
            return partitioned.isEmpty()
                    ? needed
                    : needed + " "
                            + text("%s [is|are] partitioned, and may serve the stream on that side.", partitioned);
        }
        int alive = (int)
                stream.members().stream().filter(context.membership()::isAlive).count();
        if (!Quorum.isReached(alive, stream.raftGroupSize())) {
            return text(
                    "The quorum is %s, because the Raft group counts a former peer.",
                    Quorum.of(stream.raftGroupSize()));
        }
        List<ServerName> unloaded = context.unloaded().serversOf(stream);
        if (!unloaded.isEmpty()) {
            return text("That is a quorum, but %s [has|have] not loaded the stream.", unloaded);
        }
        List<Member> stopped = stream.members().stream()
                .filter(member -> ServerHealthChecks.hasStopped(context, stream, member))
                .toList();
        if (!stopped.isEmpty()) {
            return text("That is a quorum, but %s [has|have] stopped the stream after a write error.", stopped);
        }
        List<Member> full = withFullStorage(context, stream, stream.members());
        if (full.isEmpty()) {
            return "That is a quorum; an election takes up to 20 s." + new KnownCauses(context).ofMissingLeader(stream);
        }
        return text("That is a quorum, but storage is full on %s, and a server with full storage cannot lead.", full);
    }

    private static List<Member> withFullStorage(CheckContext context, StreamState stream, List<Member> members) {
        return context.membership()
                .filterByServer(
                        members,
                        server -> server.live().usage().isFull(stream.config().storage()));
    }

    /**
     * Checks the number of members. Too many mean a move in progress; too few, that no server was found for the rest.
     */
    static void checkReplicaCount(CheckContext context, StreamState stream, FindingCollector findings) {
        List<Member> members = stream.members();
        int wanted = stream.config().replicas();
        int actual = members.size();
        if (actual < wanted) {
            ProblemKind kind = REPLICAS_MISSING;
            String cause = "";
            if (context.membership().countSpareServers(stream) < wanted - actual) {
                kind = TOO_FEW_SERVERS;
                cause = " Too few reachable servers match its placement.";
            } else if (stream.live().pendingChange() != null) {
                cause = " Its leader reports: " + Messages.quote(stream.live().pendingChange()) + ".";
            }
            findings.addStreamProblem(
                    IV202,
                    kind,
                    stream,
                    members,
                    "The stream has %s of %s replicas: %s.%s",
                    actual,
                    wanted,
                    members,
                    cause);
        } else if (actual > wanted) {
            findings.addStreamProblem(
                    IV202,
                    stream.live().leader() == null ? NO_LEADER : CATCHING_UP,
                    stream,
                    members,
                    "The stream is being moved: it has %s peers for %s [replica|replicas].",
                    actual,
                    wanted);
        }
    }

    static void checkFormerMembers(CheckContext context, StreamState stream, FindingCollector findings) {
        List<Member> stale = stream.members().stream()
                .filter(context.membership()::isRemovedOrUndeclared)
                .toList();
        if (!stale.isEmpty()) {
            findings.addStreamProblem(IV105, STALE_PEER, stream, stale, "The stream has stale peers: %s.", stale);
        }
        for (EnlargedGroup group : stream.live().enlargedGroups()) {
            String owner = group.isOfStream() ? "The stream" : "Consumer " + Messages.quote(group.consumer());
            findings.addStreamProblem(
                    IV105,
                    STALE_PEER,
                    stream.account(),
                    stream.name(),
                    List.of(),
                    text("""
                    %s needs %s of %s votes, because its Raft group still counts a former peer. A replaced server rejoins
                    the group when it starts with its old store.""", owner, Quorum.of(group.size()), group.size()));
        }
    }

    static void checkUnreachableReplicas(CheckContext context, StreamState stream, FindingCollector findings) {
        if (stream.live().leader() == null) {
            return;
        }
        int total = stream.members().size();
        List<Member> unreachable = stream.members().stream()
                .filter(m -> context.membership().isDownOrJetStreamDisabled(m)
                        && !context.membership().isRemovedOrUndeclared(m))
                .toList();
        if (!unreachable.isEmpty()) {
            int remaining = total - unreachable.size();
            boolean isJetStreamOff = unreachable.stream()
                    .allMatch(m -> context.membership().server(m).isPresent());
            String cause = isJetStreamOff
                    ? text("JetStream is disabled on %s", unreachable)
                    : text("%s [is|are] unreachable", unreachable);
            String tolerance = Quorum.isReached(remaining, total)
                    ? "fault tolerance " + Quorum.margin(remaining, total)
                    : "no quorum";
            findings.addStreamProblem(
                    IV203,
                    REPLICA_UNREACHABLE,
                    stream,
                    unreachable,
                    "%s: %s/%s replicas are up, %s.",
                    cause,
                    remaining,
                    total,
                    tolerance);
            // Members that restarted empty never heard from the unreachable ones; those of a new stream have.
            // A control bucket has the roles in its metadata, and is empty in a primary. A guard is always empty.
            if (!SiteLink.isControlBucket(context.snapshot(), stream)
                    && !SiteLink.isGuard(context.snapshot(), stream)
                    && stream.live().replicas().stream().allMatch(c -> c.lastSequence() == 0)
                    && unreachable.stream()
                            .allMatch(m -> m.live().sinceLastContact().isZero())) {
                findings.addStreamProblem(IV203, ONLY_EMPTY_REPLICAS_REACHABLE, stream, unreachable, """
                        The reachable replicas never held a message. If the stream had messages, only %s can have
                        them: servers that restart empty elect a leader and reset the stream.""", unreachable);
            }
        }
    }

    static void checkLaggingReplicas(CheckContext context, StreamState stream, FindingCollector findings) {
        // A leader that is behind a follower is reported elsewhere, and its view of the followers is meaningless.
        if (stream.live().leader() == null || stream.findReplicaAheadOfLeader().isPresent()) {
            return;
        }
        List<Member> lagging = stream.members().stream()
                .filter(context.membership()::isLagging)
                .filter(m -> !m.isAnyOf(stream.findRenumberedServers()))
                .filter(m -> !ServerHealthChecks.hasStopped(context, stream, m))
                .toList();
        List<Member> full = withFullStorage(context, stream, lagging);
        List<Member> stuck = lagging.stream()
                .filter(m -> context.findInBaseline(stream)
                        .filter(b -> isStuck(b, stream, m))
                        .isPresent())
                .toList();
        if (!full.isEmpty()) {
            findings.addStreamProblem(
                    IV203,
                    REPLICA_STORAGE_FULL,
                    stream,
                    full,
                    "%s JetStream storage is full there, so the replica cannot catch up.",
                    describeLag(full));
        } else if (!stuck.isEmpty()) {
            findings.addStreamProblem(IV203, REPLICA_STUCK, stream, stuck, """
                    %s The replica has made no progress since the earlier snapshot. Check the server's log and disk,
                    then restart it with its store.""", describeLag(stuck));
        } else if (!lagging.isEmpty()) {
            findings.addStreamProblem(
                    IV203,
                    CATCHING_UP,
                    stream,
                    lagging,
                    "%s%s",
                    describeLag(lagging),
                    new KnownCauses(context).ofLag(stream));
        }
    }

    /** Returns whether a member was behind in the baseline snapshot, and has received nothing since. */
    private static boolean isStuck(StreamState before, StreamState now, Member member) {
        return before.members().stream().anyMatch(m -> m.peer().equals(member.peer()) && !m.keepsUp())
                && before.replicaOn(member.name())
                        .map(StreamState.Replica::lastSequence)
                        .equals(now.replicaOn(member.name()).map(StreamState.Replica::lastSequence));
    }

    private static String describeLag(List<Member> members) {
        return members.stream()
                .map(m -> Messages.quote(m.label())
                        + (m.live().lag() > 0
                                ? " is " + Messages.formatCount(m.live().lag(), "Raft entry") + " behind"
                                : " is not current"))
                .collect(Collectors.joining(", ", "", "."));
    }

    /** Checks the limits at which a stream rejects consumers or, with {@code discard: new}, messages. */
    static void checkLimits(CheckContext context, StreamState stream, FindingCollector findings) {
        ParsedStreamConfig config = stream.config().parsed();
        if (config.maxConsumers() >= MIN_CHECKED_CONSUMER_LIMIT) {
            String refusesConsumers =
                    "At the limit, it rejects new consumers. Raise the limit, or delete unused consumers.";
            checkLimit(
                    stream,
                    "max_consumers",
                    stream.consumers().size(),
                    config.maxConsumers(),
                    refusesConsumers,
                    findings);
        }
        StreamState.Replica replica = stream.replicaOn(stream.live().leader()).orElse(null);
        // A replicated mirror stores what its origin has accepted, whatever its own limits are (2.14.11, 2.15.4).
        boolean ignoresLimits = config.mirror().isPresent() && config.replicas() > 1;
        if (replica != null && config.discardsNew() && !ignoresLimits) {
            String refusesMessages =
                    "At the limit, it rejects writes (`discard: new`). Raise the limit, or purge messages.";
            checkLimit(stream, "max_msgs", replica.messages(), config.maxMessages(), refusesMessages, findings);
            checkLimit(stream, "max_bytes", replica.bytes(), config.maxBytes(), refusesMessages, findings);
        }
    }

    private static void checkLimit(
            StreamState stream, String setting, long used, long limit, String impact, FindingCollector findings) {
        if (limit > 0 && used >= limit * NEAR_LIMIT_FRACTION) {
            findings.addStreamProblem(
                    IV405,
                    LIMIT_NEAR,
                    stream,
                    List.of(),
                    "The stream is at %s of %s (`%s`). %s",
                    used,
                    limit,
                    setting,
                    impact);
        }
    }

    /**
     * Checks that each member's version supports the stream and its consumers. If not, it keeps but does not serve
     * them.
     */
    static void checkApiLevels(CheckContext context, StreamState stream, FindingCollector findings) {
        checkApiLevel(context, stream, "The stream", stream.config().json(), stream.members(), findings);
        for (ConsumerState c : stream.consumers()) {
            checkApiLevel(context, stream, "Consumer " + Messages.quote(c.name()), c.json(), c.members(), findings);
        }
    }

    private static void checkApiLevel(
            CheckContext context,
            StreamState stream,
            String subject,
            String json,
            List<Member> members,
            FindingCollector findings) {
        int level = ApiLevel.requiredBy(json);
        List<Member> outdated =
                context.membership().filterByServer(members, s -> !ApiLevel.isSupported(s.version(), level));
        if (!outdated.isEmpty()) {
            String requiredVersion = ApiLevel.since(level)
                    .map(v -> "nats-server " + v + " or later")
                    .orElse("a later nats-server");
            findings.addStreamProblem(
                    IV212, VERSION_TOO_OLD, stream, outdated, """
                    %s needs %s (API level %s), which %s [does|do] not run: the replica there keeps its data, but is
                    offline.""", subject, requiredVersion, level, outdated);
        }
    }
}
