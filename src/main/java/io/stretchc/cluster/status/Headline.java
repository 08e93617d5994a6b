package io.stretchc.cluster.status;

import static io.stretchc.language.diag.Messages.text;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Determines the state of a cluster, and explains it in one sentence. */
record Headline(Situation at) {
    /** The headline names at most this many unreachable servers; the table of sites shows all. */
    private static final int NAMED = 2;

    ClusterState state() {
        MetaStatus meta = at.meta();
        if (at.splitBrain() != null || at.census().twoLeaders()) {
            return ClusterState.SPLIT;
        }
        if (meta.size() > 0 && !meta.quorate()) {
            return ClusterState.NO_META_QUORUM;
        }
        if (at.has(ProblemKind.LEADER_BEHIND)) {
            return ClusterState.DEGRADED;
        }
        if (meta.rescue()) {
            return ClusterState.RESCUED;
        }
        if (!at.who().unheard().isEmpty() && at.onlyPassing()) {
            return ClusterState.UNCLEAR;
        }
        boolean catchingUp =
                at.onlyPassing() && (at.catchingUp() > 0 || !meta.behind().isEmpty());
        boolean led = meta.size() == 0 || meta.leader() != null;
        if (led && (catchingUp || !at.who().guests().isEmpty())) {
            return ClusterState.RESTORING;
        }
        return at.onlyPassing() ? ClusterState.HEALTHY : ClusterState.DEGRADED;
    }

    String sentence() {
        SplitBrain split = at.splitBrain();
        if (split != null) {
            return "split-brain: " + split.summary();
        }
        ClusterState state = state();
        List<ServerName> claims = at.census().claims();
        String reason = switch (state) {
            case HEALTHY -> healthy();
            case UNCLEAR -> unclear();
            case DEGRADED -> degraded();
            case RESTORING -> restoring();
            case RESCUED -> rescued();
            case NO_META_QUORUM -> noQuorum();
            case SPLIT -> text("%s servers claim to be the leader of the meta group, %s", claims.size(), claims);
        };
        boolean isInMaintenance = state == ClusterState.RESTORING && at.has(ProblemKind.EVACUATED);
        return (isInMaintenance ? "in maintenance" : state.title()) + ": " + reason;
    }

    private String unclear() {
        long streams = at.streamsWith(t -> t.reason().unclear());
        String unseen = streams == 0 ? "" : text(", so %s [stream is|streams are] not fully seen", streams);
        return text("""
                %s [runs, but has|run, but have] not told everything%s; nothing wrong was
                seen""", at.who().unheard(), unseen);
    }

    /** Also counts the servers of each version if there are several, as during an upgrade. */
    private String healthy() {
        String streams = switch (at.streams()) {
            case 0 -> "there are no streams";
            case 1 -> "the only stream is intact";
            default -> "all " + at.streams() + " streams are intact";
        };
        SortedMap<ServerVersion, Long> releases = at.who().answering().stream()
                .collect(Collectors.groupingBy(ServerState::version, TreeMap::new, Collectors.counting()));
        String all = releases.entrySet().stream()
                .map(e -> e.getValue() + " on " + e.getKey())
                .collect(Collectors.joining(", "));
        return servers() + leader() + ", " + streams + (releases.size() < 2 ? "" : "; servers by release: " + all);
    }

    private String servers() {
        List<ServerName> silent = at.who().silent();
        long late =
                at.servers().stream().filter(s -> s.unheard() && !s.answers()).count();
        String who = silent.isEmpty() || silent.size() > NAMED ? "" : " (not " + Messages.all(silent) + ")";
        long standIns = reserves().getOrDefault(Role.STAND_IN, List.of()).stream()
                .filter(n -> at.evidence().cluster().server(n).isPresent())
                .count();
        long answering = at.expected() - silent.size() - late - standIns;
        return text("%s of %s [server answers|servers answer]%s", answering, at.expected(), who);
    }

    private String leader() {
        MetaStatus meta = at.meta();
        if (meta.size() == 0) {
            return "";
        }
        if (meta.leader() != null) {
            return text(", `%s` leads the meta group of %s", meta.leader(), meta.size());
        }
        List<ServerName> empty = at.who().answering(ServerState::emptyVoter);
        return empty.isEmpty() || meta.live() == meta.size()
                ? text("""
                , the meta group has no leader although %s of %s members answer and %s are enough (an election takes up
                to 20 s)""", meta.live(), meta.size(), meta.needed())
                : text("""
                , the meta group has no leader: %s came back empty, and such votes count only when all %s members
                vote""", empty, meta.size());
    }

    private String degraded() {
        var parts = new ArrayList<>(List.of(servers() + leader()));
        long behind = at.streamsWith(t -> t.reason() == ProblemKind.LEADER_BEHIND);
        if (behind > 0) {
            parts.add(text("""
                    %s [stream is|streams are] led by a copy that lacks messages which another copy has""", behind));
        }
        int size = at.meta().size();
        int dead = size - at.meta().live() - at.with(ProblemKind.JETSTREAM_OFF).size();
        if (dead > at.who().silent().size()) { // standby servers, which the count of servers omits
            List<ServerName> away = at.evidence().now().meta().members().stream()
                    .filter(m -> !at.who().alive(m))
                    .flatMap(m -> at.who().name(m).stream())
                    .filter(n -> !at.who().silent().contains(n))
                    .toList();
            parts.add(text("%s of its %s %s not answer", dead, size, dead == 1 ? "members does" : "members do")
                    + (away.isEmpty() ? "" : " (" + Messages.all(away) + ")"));
        }
        for (ProblemKind reason : ProblemKind.values()) {
            if (reason.named() && at.has(reason)) {
                List<ServerName> servers = at.with(reason);
                parts.add(reason.title() + (servers.isEmpty() ? "" : ": " + Messages.all(servers)));
            }
        }
        long troubled = at.streamsInTrouble();
        if (troubled > 0) {
            parts.add("problems in " + troubled + " of " + Math.max(at.streams(), troubled) + " streams");
        }
        return String.join(", ", parts);
    }

    /** Says whether clients can work again, which is the first question after an outage. */
    private String clients() {
        long stopped = at.evidence().now().streams().stream()
                .filter(s -> s.now().leader() == null || !at.who().quorate(s))
                .count();
        return stopped > 0
                ? text("stopped: %s of %s streams", stopped, at.streams())
                : "clients can write to all streams and read them";
    }

    private String restoring() {
        var parts = new ArrayList<>(List.of(servers()));
        if (at.streams() > 0 && at.who().unheard().isEmpty() && !at.has(ProblemKind.NO_COPY)) {
            parts.add(clients());
        }
        reserves().forEach((role, names) -> parts.add("running as " + role.title() + ": " + Messages.all(names)));
        if (at.catchingUp() > 0) {
            parts.add("catching up: " + at.catchingUp() + " of " + at.streams() + " streams");
        }
        if (!at.meta().behind().isEmpty()) {
            parts.add("behind in the meta group: " + Messages.all(at.meta().behind()));
        }
        if (at.has(ProblemKind.EVACUATED)) {
            parts.add("evacuated: " + Messages.all(at.with(ProblemKind.EVACUATED)));
        }
        return String.join(", ", parts);
    }

    /** Returns the running standby servers by role. */
    private SortedMap<Role, List<ServerName>> reserves() {
        return at.servers().stream()
                .filter(s -> s.answers() && s.role() != null && s.role() != Role.SERVER)
                .collect(Collectors.groupingBy(
                        s -> Objects.requireNonNull(s.role()),
                        TreeMap::new,
                        Collectors.mapping(ServerStatus::name, Collectors.toList())));
    }

    private String rescued() {
        List<String> stopped = at.troubles().stream()
                .filter(t -> t.reason() == ProblemKind.NO_LEADER || t.reason() == ProblemKind.NO_COPY)
                .map(Problem::stream)
                .distinct()
                .toList();
        return text(
                """
                streams can be managed for at most 5 more minutes; %s of %s members answer%s""",
                at.meta().live(),
                at.meta().size(),
                stopped.isEmpty() ? "" : "; still stopped: " + Messages.all(stopped));
    }

    private String noQuorum() {
        MetaStatus meta = at.meta();
        if (meta.isolated()) {
            return text("""
                    `%s` claims to be the leader but reaches too few of the %s members; %s are
                    needed""", meta.leader(), meta.size(), meta.needed());
        }
        int cutOff = at.census().cutOff().size();
        String answer = meta.live() == 1 ? "answers" : "answer";
        String apart = cutOff == 0 ? "" : text("; %s more [is|are] alive but cut off from here", cutOff);
        String leader = meta.leader() == null ? "" : text("""
                ; `%s` still claims to be the leader, but cannot decide anything""", meta.leader());
        return text("""
                %s of %s members %s, %s are needed%s%s""", meta.live(), meta.size(), answer, meta.needed(), apart, leader);
    }
}
