package io.stretchc.cluster.status;

import static io.stretchc.cluster.status.Findings.text;
import static io.stretchc.cluster.status.Invariant.IV105;
import static io.stretchc.cluster.status.Invariant.IV201;
import static io.stretchc.cluster.status.Invariant.IV202;
import static io.stretchc.cluster.status.Invariant.IV203;
import static io.stretchc.cluster.status.Invariant.IV204;
import static io.stretchc.cluster.status.Invariant.IV209;
import static io.stretchc.cluster.status.Invariant.IV212;
import static io.stretchc.cluster.status.Invariant.IV405;
import static io.stretchc.cluster.status.ProblemKind.CATCHING_UP;
import static io.stretchc.cluster.status.ProblemKind.FORMER_MEMBER;
import static io.stretchc.cluster.status.ProblemKind.LIMIT_NEAR;
import static io.stretchc.cluster.status.ProblemKind.NOT_HEARD;
import static io.stretchc.cluster.status.ProblemKind.NOT_LISTED;
import static io.stretchc.cluster.status.ProblemKind.NOT_SERVED;
import static io.stretchc.cluster.status.ProblemKind.NOT_THERE;
import static io.stretchc.cluster.status.ProblemKind.NO_COPY;
import static io.stretchc.cluster.status.ProblemKind.NO_LEADER;
import static io.stretchc.cluster.status.ProblemKind.NO_ROOM;
import static io.stretchc.cluster.status.ProblemKind.OUT_OF_REACH;
import static io.stretchc.cluster.status.ProblemKind.RELEASE_TOO_OLD;
import static io.stretchc.cluster.status.ProblemKind.REPLICAS_MISSING;
import static io.stretchc.cluster.status.ProblemKind.REPLICA_SILENT;
import static io.stretchc.cluster.status.ProblemKind.REST_SILENT;
import static io.stretchc.cluster.status.ProblemKind.STAYS_BEHIND;
import static io.stretchc.cluster.status.ProblemKind.TOO_FEW_SERVERS;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.release.ApiLevel;
import io.stretchc.release.Quorum;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks that streams exist, have a leader and all their replicas, and are within their limits. */
final class StreamChecks {
    /** The fraction of a limit from which it counts as nearly reached. */
    private static final double NEARLY = 0.9;

    /** A {@code max_consumers} below this is usually meant to be reached, and is not checked. */
    private static final int MANY = 10;

    private StreamChecks() {}

    /** Checks that every declared stream is in the snapshot. */
    static void declared(CheckContext e, Findings f) {
        int silent = e.who().silent().size();
        for (StreamSpec spec : e.declared().all()) {
            String account = spec.account().text();
            String name = spec.name().text();
            if (e.now().stream(account, name).isPresent()) {
                continue;
            }
            if (e.partial()) {
                f.stream(IV201, NOT_HEARD, account, name, e.who().unheard(), e.notTold() + "it may exist.");
            } else if (silent > 0) {
                f.stream(IV201, NO_COPY, account, name, List.of(), text("""
                        The stream is declared, but no server that answers has a copy; %s [server does|servers do] not
                        answer.""", silent));
            } else {
                f.stream(IV201, NOT_THERE, account, name, List.of(), "The stream is declared, but does not exist.");
            }
        }
    }

    /** Returns whether enough of a stream was observed for the other checks to run. */
    static boolean isObserved(CheckContext e, StreamState stream) {
        return !mayHaveUnobservedLeader(e, stream) && stream.members().stream().anyMatch(e.who()::alive);
    }

    private static boolean mayHaveUnobservedLeader(CheckContext e, StreamState stream) {
        return stream.now().leader() == null
                && !e.who().unheard(stream.members()).isEmpty();
    }

    /** Reports the most likely reason why a stream was not observed. */
    static void reportUnobserved(CheckContext e, StreamState stream, Findings f) {
        List<Member> members = stream.members();
        String refused = stream.now().refused();
        List<ServerName> off = possibleHolders(e.now().switchedOff(), members);
        List<ServerName> partitioned = possibleHolders(e.census().cutOff(), members);
        boolean mayBelongToConnectedCluster = members.isEmpty()
                && e.cluster().gateway() != null
                && e.declared().of(stream).isEmpty()
                && e.now().meta().members().stream().anyMatch(m -> !e.who().known(m.peer()));
        if (mayHaveUnobservedLeader(e, stream)) {
            List<ServerName> unobserved = e.who().unheard(members);
            f.stream(IV201, NOT_HEARD, stream.account(), stream.name(), unobserved, text("""
                    %s can have a copy and lead the stream, but [has not told its|have not told their]
                    streams.""", unobserved));
        } else if (refused == null && mayBelongToConnectedCluster) {
            f.stream(IV201, NOT_HEARD, stream, members, """
                    The topology does not declare the stream, and no server of this cluster has a copy: it may belong to
                    a connected cluster that does not answer.""");
        } else if (refused != null) {
            f.stream(IV212, NOT_SERVED, stream, List.of(), """
                    Servers have the stream but do not serve it: `%s`. Its copies are in their
                    stores.%s""", refused, older(e.who()));
        } else if (!off.isEmpty()) {
            String where = off.size() == 1 && e.who().silent().isEmpty() ? "its copy is" : "a copy can be";
            f.stream(IV201, OUT_OF_REACH, stream.account(), stream.name(), off, text("""
                    No other server has a copy: %s on %s, [whose|each of whose] JetStream is off.""", where, off));
        } else if (!partitioned.isEmpty()) {
            f.stream(IV201, OUT_OF_REACH, stream.account(), stream.name(), partitioned, text("""
                    %s [runs, but is|run, but are] cut off from this side: [it|they] can have a copy, and serve clients
                    there.""", partitioned));
        } else if (members.isEmpty()) {
            f.stream(IV201, NO_COPY, stream, members, """
                    The meta group knows the stream, but no server that answers has a copy.""");
        } else {
            f.stream(IV204, NO_COPY, stream, members, """
                    The meta group knows the stream, but none of its members answers: %s.""", members);
        }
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
    private static String older(MembershipView who) {
        TreeMap<ServerVersion, List<ServerName>> all = who.answering().stream()
                .collect(groupingBy(ServerState::version, TreeMap::new, mapping(ServerState::name, toList())));
        return all.size() < 2 ? "" : " " + text("""
                %s [runs|run] nats-server %s, older than the others.""", all.firstEntry().getValue(), all.firstKey());
    }

    static void checkListed(CheckContext e, StreamState stream, Findings f) {
        if (Boolean.FALSE.equals(stream.now().listed())) {
            f.stream(
                    IV201,
                    NOT_LISTED,
                    stream,
                    stream.members(),
                    "Copies exist, but the meta leader does not list the stream.");
        }
    }

    /** Checks for a leader. Without one, a stream accepts and delivers nothing, and replica states are unknown. */
    static void led(CheckContext e, StreamState stream, Findings f) {
        if (stream.now().leader() != null) {
            return;
        }
        List<Member> alive = stream.members().stream().filter(e.who()::alive).toList();
        int members = stream.members().size();
        String why = explainMissingLeader(e, stream);
        String answer = alive.size() == 1 ? "answers" : "answer";
        String copies = stream.now().copies().stream()
                .map(c -> Messages.of(c.server()) + " with " + Messages.count(c.messages(), "message"))
                .reduce((one, other) -> one + ", " + other)
                .orElse("no copies");
        f.stream(IV204, NO_LEADER, stream, alive, """
                %s of %s replicas %s (%s), %s""", alive.size(), members, answer, copies, why);
        f.unknown(IV209, CheckContext.subject(stream), "The stream has no leader that could tell.");
        List<Member> silent = stream.members().stream().filter(e.who()::silent).toList();
        if (!silent.isEmpty()) {
            f.follows(IV203, stream, "%s [does|do] not answer.", silent);
        }
    }

    private static String explainMissingLeader(CheckContext e, StreamState stream) {
        if (!e.who().quorate(stream)) {
            List<ServerName> partitioned = possibleHolders(e.census().cutOff(), stream.members());
            String needed = Quorum.of(stream.members().size()) + " are needed.";
            return partitioned.isEmpty()
                    ? needed
                    : needed + " " + text("%s [is|are] cut off, and can serve it there.", partitioned);
        }
        List<Member> full = withFullStorage(e, stream, stream.members());
        if (full.isEmpty()) {
            return "which is enough; an election takes up to 20 s.";
        }
        return text(
                "which is enough, but the storage of %s is full, and a server with full storage leads no stream.",
                full);
    }

    private static List<Member> withFullStorage(CheckContext e, StreamState stream, List<Member> members) {
        return e.who()
                .on(members, server -> server.now().usage().full(stream.config().storage()));
    }

    /** Checks the number of members. Too many mean a move in progress; too few, that no server was found for the rest. */
    static void whole(CheckContext e, StreamState stream, Findings f) {
        List<Member> members = stream.members();
        int wanted = stream.config().replicas();
        int has = members.size();
        if (has < wanted) {
            ProblemKind kind = REPLICAS_MISSING;
            String cause = "";
            if (e.who().able(stream) < wanted - has) {
                kind = TOO_FEW_SERVERS;
                cause = " Too few other servers with its tags answer.";
            } else if (stream.now().changing() != null) {
                cause = " Its leader says: " + Messages.of(stream.now().changing()) + ".";
            }
            f.stream(
                    IV202,
                    kind,
                    stream,
                    members,
                    "The stream has %s of %s replicas: %s.%s",
                    has,
                    wanted,
                    members,
                    cause);
        } else if (has > wanted) {
            f.stream(IV202, stream.now().leader() == null ? NO_LEADER : CATCHING_UP, stream, members, """
                    The stream is being moved: it has %s members for %s [replica|replicas].""", has, wanted);
        }
    }

    static void checkFormerMembers(CheckContext e, StreamState stream, Findings f) {
        List<Member> former = stream.members().stream().filter(e.who()::gone).toList();
        if (!former.isEmpty()) {
            f.stream(IV105, FORMER_MEMBER, stream, former, """
                    The stream counts former members: %s.""", former);
        }
    }

    static void checkUnreachableReplicas(CheckContext e, StreamState stream, Findings f) {
        if (stream.now().leader() == null) {
            return;
        }
        int has = stream.members().size();
        List<Member> silent = stream.members().stream()
                .filter(m -> e.who().silent(m) && !e.who().gone(m))
                .toList();
        if (!silent.isEmpty()) {
            int left = has - silent.size();
            boolean off = silent.stream().allMatch(m -> e.who().server(m).isPresent());
            String which = off
                    ? text("%s [has its|have their] JetStream off", silent)
                    : text("%s [does|do] not answer", silent);
            String rest = left < Quorum.of(has)
                    ? "too few to accept anything: " + Quorum.of(has) + " are needed."
                    : (left - Quorum.of(has)) + " more may fail.";
            f.stream(IV203, REPLICA_SILENT, stream, silent, """
                    %s; %s of %s replicas are left, %s""", which, left, has, rest);
            // Members that restarted empty never heard from the unreachable ones; those of a new stream have.
            if (stream.now().copies().stream().allMatch(c -> c.lastSequence() == 0)
                    && silent.stream().allMatch(m -> m.now().active().isZero())) {
                f.stream(IV203, REST_SILENT, stream, silent, """
                        The copies that answer never held a message. If the stream had any, only %s can have them:
                        servers that come back empty elect a leader and begin anew.""", silent);
            }
        }
    }

    static void checkLaggingReplicas(CheckContext e, StreamState stream, Findings f) {
        // A leader that is behind a follower is reported elsewhere, and its view of the followers is meaningless.
        if (stream.now().leader() == null || stream.ahead().isPresent()) {
            return;
        }
        List<Member> behind = stream.members().stream().filter(e.who()::lags).toList();
        List<Member> full = withFullStorage(e, stream, behind);
        List<Member> stuck = behind.stream()
                .filter(m -> e.before(stream).filter(b -> still(b, stream, m)).isPresent())
                .toList();
        if (!full.isEmpty()) {
            f.stream(IV203, NO_ROOM, stream, full, """
                    %s The storage of JetStream is at its limit there, so nothing more is stored.""", behind(full));
        } else if (!stuck.isEmpty()) {
            f.stream(IV203, STAYS_BEHIND, stream, stuck, """
                    %s It was behind in the earlier snapshot, too, and has received nothing since. Look at the log and
                    the disk of the server, and restart it with its store.""", behind(stuck));
        } else if (!behind.isEmpty()) {
            f.stream(IV203, CATCHING_UP, stream, behind, "%s", behind(behind));
        }
    }

    /** Returns whether a member was behind in the baseline snapshot, and has received nothing since. */
    private static boolean still(StreamState before, StreamState now, Member member) {
        return before.members().stream().anyMatch(m -> m.peer().equals(member.peer()) && !m.keepsUp())
                && before.copy(member.name())
                        .map(StreamState.Copy::lastSequence)
                        .equals(now.copy(member.name()).map(StreamState.Copy::lastSequence));
    }

    private static String behind(List<Member> members) {
        return members.stream()
                .map(m -> Messages.of(m.label())
                        + (m.now().lag() > 0 ? " is " + m.now().lag() + " behind" : " is not current"))
                .collect(Collectors.joining(", ", "", "."));
    }

    /** Checks the limits at which a stream rejects consumers or, with {@code discard: new}, messages. */
    static void limits(CheckContext e, StreamState stream, Findings f) {
        ParsedStreamConfig config = stream.config().parsed();
        if (config.maxConsumers() >= MANY) {
            String refusesConsumers =
                    ", and refuses further consumers. Raise the limit, or delete consumers that nobody uses.";
            checkLimit(stream, "max_consumers", stream.consumers().size(), config.maxConsumers(), refusesConsumers, f);
        }
        StreamState.Copy replica = stream.copy(stream.now().leader()).orElse(null);
        if (replica != null && config.discardsNew()) {
            String refusesMessages =
                    ", and refuses messages at this limit (`discard: new`). Raise the limit, or remove messages.";
            checkLimit(stream, "max_msgs", replica.messages(), config.maxMessages(), refusesMessages, f);
            checkLimit(stream, "max_bytes", replica.bytes(), config.maxBytes(), refusesMessages, f);
        }
    }

    private static void checkLimit(
            StreamState stream, String setting, long used, long limit, String impact, Findings f) {
        if (limit > 0 && used >= limit * NEARLY) {
            f.stream(
                    IV405,
                    LIMIT_NEAR,
                    stream,
                    List.of(),
                    "The stream has used %s of `%s` %s%s",
                    used,
                    setting,
                    limit,
                    impact);
        }
    }

    /**
     * Checks that each member's version supports the stream and its consumers. If not, it keeps but does not serve
     * them.
     */
    static void checkApiLevels(CheckContext e, StreamState stream, Findings f) {
        checkApiLevel(e, stream, "The stream", stream.config().json(), stream.members(), f);
        for (ConsumerState c : stream.consumers()) {
            checkApiLevel(e, stream, "The consumer " + Messages.of(c.name()), c.json(), c.members(), f);
        }
    }

    private static void checkApiLevel(
            CheckContext e, StreamState stream, String what, String json, List<Member> members, Findings f) {
        int level = ApiLevel.neededBy(json);
        List<Member> old = e.who().on(members, s -> !ApiLevel.has(s.version(), level));
        if (!old.isEmpty()) {
            String since = ApiLevel.since(level)
                    .map(v -> "nats-server " + v + " or later")
                    .orElse("a later nats-server");
            f.stream(IV212, RELEASE_TOO_OLD, stream, old, """
                    %s needs %s (API level %s), which %s [does|do] not run: the copy there is kept, but not
                    served.""", what, since, level, old);
        }
    }
}
