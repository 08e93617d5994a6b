package io.stretchc.cluster.status;

import static io.stretchc.platform.text.Messages.format;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Determines the state of a cluster, and explains it in one sentence. */
record Headline(StatusInputs inputs) {
    /** The headline names at most this many unreachable servers; the table of sites shows all. */
    private static final int MAX_NAMED_SERVERS = 2;

    ClusterState state() {
        MetaStatus meta = inputs.meta();
        if (inputs.splitBrain() != null || inputs.census().hasSeveralMetaLeaders()) {
            return ClusterState.SPLIT;
        }
        if (meta.size() > 0 && !meta.hasQuorum()) {
            return ClusterState.NO_META_QUORUM;
        }
        if (inputs.hasProblem(ProblemKind.LEADER_BEHIND)) {
            return ClusterState.DEGRADED;
        }
        if (meta.rescue()) {
            return ClusterState.RESCUED;
        }
        if (!inputs.membership().partiallyObserved().isEmpty() && inputs.hasNoDegradingProblem()) {
            return ClusterState.UNCLEAR;
        }
        boolean catchingUp = inputs.hasNoDegradingProblem()
                && (inputs.countCatchingUp() > 0 || !meta.lagging().isEmpty());
        boolean hasLeader = meta.size() == 0 || meta.leader() != null;
        if (hasLeader && (catchingUp || !inputs.membership().runningStandbys().isEmpty())) {
            return ClusterState.RESTORING;
        }
        return inputs.hasNoDegradingProblem() ? ClusterState.HEALTHY : ClusterState.DEGRADED;
    }

    String sentence() {
        SplitBrain split = inputs.splitBrain();
        if (split != null) {
            return "split-brain: " + split.summary();
        }
        ClusterState state = state();
        List<ServerName> claims = inputs.census().metaLeaderClaims();
        String reason = switch (state) {
            case HEALTHY -> describeHealthy();
            case UNCLEAR -> describeUnclear();
            case DEGRADED -> describeDegraded();
            case RESTORING -> describeRestoring();
            case RESCUED -> describeRescued();
            case NO_META_QUORUM -> describeNoQuorum();
            case SPLIT -> format("%s servers claim to be the leader of the meta group, %s", claims.size(), claims);
        };
        boolean isInMaintenance = state == ClusterState.RESTORING && inputs.hasProblem(ProblemKind.DRAINED);
        return (isInMaintenance ? "in maintenance" : state.title()) + ": " + reason;
    }

    private String describeUnclear() {
        long streams = inputs.countStreamsWith(t -> t.kind().isInconclusive());
        String streamNote = streams == 0 ? "" : format(", so %s [stream is|streams are] not fully seen", streams);
        return format("""
                %s [runs, but has|run, but have] not told everything%s; nothing wrong was
                seen""", inputs.membership().partiallyObserved(), streamNote);
    }

    /** Also counts the servers of each version if there are several, as during an upgrade. */
    private String describeHealthy() {
        String streams = switch (inputs.streamCount()) {
            case 0 -> "there are no streams";
            case 1 -> "the only stream is intact";
            default -> "all " + inputs.streamCount() + " streams are intact";
        };
        SortedMap<ServerVersion, Long> versions = inputs.membership().responding().stream()
                .collect(Collectors.groupingBy(ServerState::version, TreeMap::new, Collectors.counting()));
        String versionCounts = versions.entrySet().stream()
                .map(e -> e.getValue() + " on " + e.getKey())
                .collect(Collectors.joining(", "));
        return describeServers() + describeMetaLeader() + ", " + streams
                + (versions.size() < 2 ? "" : "; servers by release: " + versionCounts);
    }

    private String describeServers() {
        List<ServerName> unreachable = inputs.membership().unreachable();
        long partiallyObserved = inputs.servers().stream()
                .filter(s -> s.isPartiallyObserved() && !s.isReachable())
                .count();
        String names = unreachable.isEmpty() || unreachable.size() > MAX_NAMED_SERVERS
                ? ""
                : " (not " + Messages.quoteAll(unreachable) + ")";
        long standIns = runningStandbys().getOrDefault(Role.STAND_IN, List.of()).stream()
                .filter(n -> inputs.context().declaredCluster().server(n).isPresent())
                .count();
        long responding = inputs.declaredServerCount() - unreachable.size() - partiallyObserved - standIns;
        return format("%s of %s [server answers|servers answer]%s", responding, inputs.declaredServerCount(), names);
    }

    private String describeMetaLeader() {
        MetaStatus meta = inputs.meta();
        if (meta.size() == 0) {
            return "";
        }
        if (meta.leader() != null) {
            return format(", `%s` leads the meta group of %s", meta.leader(), meta.size());
        }
        List<ServerName> empty = inputs.membership().respondingNames(ServerState::hasEmptyMetaLog);
        if (empty.isEmpty() || meta.liveMembers() == meta.size()) {
            return format("""
                , the meta group has no leader although %s of %s members answer and %s are enough (an election takes up
                to 20 s)""", meta.liveMembers(), meta.size(), meta.quorum());
        }
        return format("""
                , the meta group has no leader: %s came back empty, and such votes count only when all %s members
                vote""", empty, meta.size());
    }

    private String describeDegraded() {
        var parts = new ArrayList<>(List.of(describeServers() + describeMetaLeader()));
        long behind = inputs.countStreamsWith(t -> t.kind() == ProblemKind.LEADER_BEHIND);
        if (behind > 0) {
            parts.add(format(
                    "%s [stream is|streams are] led by a copy that lacks messages which another copy has", behind));
        }
        int size = inputs.meta().size();
        int membersDown = size
                - inputs.meta().liveMembers()
                - inputs.serversWith(ProblemKind.JETSTREAM_OFF).size();
        if (membersDown
                > inputs.membership().unreachable().size()) { // standby servers, which the count of servers omits
            List<ServerName> standbysDown = inputs.context().snapshot().meta().members().stream()
                    .filter(m -> !inputs.membership().isAlive(m))
                    .flatMap(m -> inputs.membership().nameOf(m).stream())
                    .filter(n -> !inputs.membership().unreachable().contains(n))
                    .toList();
            parts.add(format(
                            "%s of its %s %s not answer",
                            membersDown, size, membersDown == 1 ? "members does" : "members do")
                    + (standbysDown.isEmpty() ? "" : " (" + Messages.quoteAll(standbysDown) + ")"));
        }
        for (ProblemKind reason : ProblemKind.values()) {
            if (reason.isListedInHeadline() && inputs.hasProblem(reason)) {
                List<ServerName> servers = inputs.serversWith(reason);
                parts.add(reason.title() + (servers.isEmpty() ? "" : ": " + Messages.quoteAll(servers)));
            }
        }
        long unhealthy = inputs.countUnhealthyStreams();
        if (unhealthy > 0) {
            parts.add("problems in " + unhealthy + " of " + Math.max(inputs.streamCount(), unhealthy) + " streams");
        }
        return String.join(", ", parts);
    }

    /** Says whether clients can work again, which is the first question after an outage. */
    private String describeClientImpact() {
        long stopped = inputs.context().snapshot().streams().stream()
                .filter(s -> s.now().leader() == null || !inputs.membership().hasQuorum(s))
                .count();
        return stopped > 0
                ? format("stopped: %s of %s streams", stopped, inputs.streamCount())
                : "clients can write to all streams and read them";
    }

    private String describeRestoring() {
        var parts = new ArrayList<>(List.of(describeServers()));
        if (inputs.streamCount() > 0
                && inputs.membership().partiallyObserved().isEmpty()
                && !inputs.hasProblem(ProblemKind.NO_REACHABLE_REPLICA)) {
            parts.add(describeClientImpact());
        }
        runningStandbys()
                .forEach((role, names) -> parts.add("running as " + role.title() + ": " + Messages.quoteAll(names)));
        if (inputs.countCatchingUp() > 0) {
            parts.add("catching up: " + inputs.countCatchingUp() + " of " + inputs.streamCount() + " streams");
        }
        if (!inputs.meta().lagging().isEmpty()) {
            parts.add("behind in the meta group: "
                    + Messages.quoteAll(inputs.meta().lagging()));
        }
        if (inputs.hasProblem(ProblemKind.DRAINED)) {
            parts.add("evacuated: " + Messages.quoteAll(inputs.serversWith(ProblemKind.DRAINED)));
        }
        return String.join(", ", parts);
    }

    /** Returns the running standby servers by role. */
    private SortedMap<Role, List<ServerName>> runningStandbys() {
        return inputs.servers().stream()
                .filter(s -> s.isReachable() && s.role() != null && s.role() != Role.SERVER)
                .collect(Collectors.groupingBy(
                        s -> Objects.requireNonNull(s.role()),
                        TreeMap::new,
                        Collectors.mapping(ServerStatus::name, Collectors.toList())));
    }

    private String describeRescued() {
        List<String> stopped = inputs.problems().stream()
                .filter(t -> t.kind() == ProblemKind.NO_LEADER || t.kind() == ProblemKind.NO_REACHABLE_REPLICA)
                .map(Problem::stream)
                .distinct()
                .toList();
        return format(
                "streams can be managed for at most 5 more minutes; %s of %s members answer%s",
                inputs.meta().liveMembers(),
                inputs.meta().size(),
                stopped.isEmpty() ? "" : "; still stopped: " + Messages.quoteAll(stopped));
    }

    private String describeNoQuorum() {
        MetaStatus meta = inputs.meta();
        if (meta.isolated()) {
            return format("""
                    `%s` claims to be the leader but reaches too few of the %s members; %s are
                    needed""", meta.leader(), meta.size(), meta.quorum());
        }
        int partitioned = inputs.census().partitioned().size();
        String verb = meta.liveMembers() == 1 ? "answers" : "answer";
        String partitionNote =
                partitioned == 0 ? "" : format("; %s more [is|are] alive but cut off from here", partitioned);
        String leader = meta.leader() == null
                ? ""
                : format("; `%s` still claims to be the leader, but cannot decide anything", meta.leader());
        return format(
                "%s of %s members %s, %s are needed%s%s",
                meta.liveMembers(), meta.size(), verb, meta.quorum(), partitionNote, leader);
    }
}
