package io.stretchc.recovery.plan;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.cluster.status.Remedy;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Issue;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A reason why there is no plan. Programs act on the reason and the servers; the texts are for display.
 *
 * @param problem the problem, with its names and numbers
 * @param suggestedRemedy the remedy; its text is empty if the description of the problem contains it
 * @param serversWithoutStandIn the lost servers for which the topology must declare stand-ins before there can be a
 *     plan; empty if the refusal is about something else
 * @param haltedStream the stream whose halt is the reason; null if there is another
 */
public record Refusal(
        Reason reason,
        String problem,
        Remedy suggestedRemedy,
        List<ServerName> serversWithoutStandIn,
        @Nullable StreamId haltedStream)
        implements Issue {
    public Refusal(Reason reason, String problem, Remedy remedy) {
        this(reason, problem, remedy, List.of(), null);
    }

    /** Creates a refusal whose remedy is always shown as it is. */
    public Refusal(Reason reason, String problem, String remedy) {
        this(reason, problem, Remedy.literal(remedy));
    }

    /**
     * Creates a refusal from a template, which is filled in by {@link Messages#format}.
     *
     * @param text the problem, then an empty line, then the remedy, whose {@code plan} and {@code status} commands end
     *     with the placeholder of {@link Remedy}
     */
    @FormatMethod
    public static Refusal of(Reason reason, @FormatString String text, @Nullable Object... values) {
        Refusal literal = ofLiteral(reason, text, values);
        return new Refusal(reason, literal.problem(), new Remedy(literal.remedy()));
    }

    /**
     * Like {@link #of}, but the remedy has no placeholder. Use it if a command in the remedy has the name of a stream,
     * or if the operator is to fill in {@code TOPOLOGY}.
     */
    @FormatMethod
    public static Refusal ofLiteral(Reason reason, @FormatString String text, @Nullable Object... values) {
        String[] parts = Messages.format(text, values).split("\n\n", 2);
        return new Refusal(reason, parts[0], parts.length == 1 ? "" : parts[1]);
    }

    /** Creates the refusal of a request that nats-server would reject. */
    public static Refusal ofRejection(Diagnostic finding) {
        return ofLiteral(Reason.UNSUPPORTED_CHANGE, "%s\n\n%s", finding.message(), finding.fix());
    }

    @Override
    public Severity severity() {
        return Severity.ERROR;
    }

    @Override
    public String text() {
        return problem;
    }

    /** Returns the remedy for a reader whose topology file and connection options are not known. */
    @Override
    public String remedy() {
        return suggestedRemedy.renderWithoutArguments();
    }

    public Refusal withServersWithoutStandIn(List<ServerName> servers) {
        return new Refusal(reason, problem, suggestedRemedy, servers, haltedStream);
    }

    public Refusal withHaltedStream(@Nullable StreamId stream) {
        return new Refusal(reason, problem, suggestedRemedy, serversWithoutStandIn, stream);
    }

    /** The kinds of reasons. */
    public enum Reason {
        /** A name is not that of a store backup or an old store that a plan can delete. */
        NOT_PRUNABLE,
        /** The topology has no such site. */
        UNKNOWN_SITE,
        /** The snapshot is of another cluster, or of more than one. */
        OTHER_CLUSTER,
        /** Only the topology of another cluster of the super-cluster can do this safely. */
        NEEDS_OTHER_TOPOLOGY,
        /** The cluster runs, but a connected cluster has removed all its servers from the meta group. */
        REMOVED_CLUSTER_RUNNING,
        /** More than one server claims to be the leader. */
        SPLIT_BRAIN,
        /** A server that was declared lost is running. */
        LOST_SERVER_RUNNING,
        /** A server that is to be replaced is running. */
        REPLACED_SERVER_RUNNING,
        /** A site is to be restored under new names, but its servers run and are still members. */
        SITE_NOT_GIVEN_UP,
        /** A site is to be restored under new names, but servers that were removed run under the former ones. */
        FORMER_NAME_RUNNING,
        /** Servers accept connections, but cannot be reached through the cluster. */
        PARTITIONED,
        /** The topology lacks the generations under which servers run, or ran. */
        OUTDATED_NAMES,
        /** A member that must return is no longer declared, so it has no configuration. */
        CONFIGURATION_UNKNOWN,
        /** A server runs with JetStream off because it was removed from the meta group. */
        REMOVED_WHILE_RUNNING,
        /** A readmission needs the restart of a follower, and every follower is needed for a quorum. */
        NO_FOLLOWER_CAN_RESTART,
        /** A server must stop, but a stream that it holds has empty peers. */
        HOLDER_STILL_NEEDED,
        /** The plan would discard the last replica that has the messages of a stream. */
        LAST_REPLICA_AT_RISK,
        /** The meta leader could give a replica to a dead peer that it has not marked as offline yet. */
        DEAD_PEER_COUNTS_AS_ALIVE,
        /** A stream is being moved, or lacks replicas. */
        STREAM_NOT_SETTLED,
        /** A stream has a quorum, but no leader. */
        STREAM_WITHOUT_LEADER,
        /** A stream of the server that is to be replaced has no quorum. */
        STREAM_WITHOUT_QUORUM,
        /** A stream of the server that is to be replaced has another unreachable peer. */
        OTHER_PEER_UNREACHABLE,
        /** A stream with two replicas needs a third during restarts, and no server can hold it. */
        NO_THIRD_REPLICA,
        /** A server does not report when it loaded its configuration, which is the only evidence of a reload. */
        RELOAD_UNVERIFIABLE,
        /** An earlier failover, move or change must be finished first. */
        UNFINISHED,
        /** A server that must rejoin is not in the required state. */
        NOT_READY_TO_REJOIN,
        /** It is unknown which servers are members, which process has a name, or what a server stores. */
        MEMBERS_UNCLEAR,
        /** A running server is not declared in the topology. */
        UNDECLARED_SERVER,
        /** The running versions are too old for stretchc, or for the topology. */
        VERSIONS,
        /** All servers run a newer version than the topology declares. */
        DECLARED_VERSION_OUTDATED,
        /** The target of an upgrade was never released. */
        NO_SUCH_VERSION,
        /** The target of an upgrade is older than a running version. */
        DOWNGRADE,
        /** The servers run versions that need different procedures. */
        MIXED_VERSIONS,
        /** The technique does not work on this version, or not for this scenario. */
        TECHNIQUE,
        /** Arbiters, stand-ins or replacements are missing in the topology. */
        STANDBYS_MISSING,
        /** A member has disabled its JetStream, but still has its data. */
        JETSTREAM_DISABLED,
        /** Servers store streams that their version refuses to serve. */
        NOT_SERVED,
        /** The plan needs servers that are unreachable. */
        SURVIVORS_MISSING,
        /** Too few servers can take over a stream, or the votes of drained servers. */
        TOO_FEW_SERVERS,
        /** The servers to which a stream must move have too little storage. */
        INSUFFICIENT_STORAGE,

        /** The limits or replica tiers of an account do not allow a change of its streams. */
        ACCOUNT_LIMIT,

        /** An account has expired, and the plan would stop or abandon its streams. */
        ACCOUNT_INACTIVE,
        /** The leader of a stream lacks messages that a follower has. */
        LEADER_BEHIND,
        /** Nothing is left to plan, except for a stream that has halted at a message which its replicas reject. */
        STREAM_HALTED,
        /** A replica lacks messages that another has, or has stopped after a write error. */
        REPLICA_DAMAGED,
        /** A limit of the servers would reject a step. */
        SERVER_LIMIT,
        /** There is no meta leader, and the scenario needs one. */
        NO_LEADER,
        /** There is no meta leader, although enough members are reachable to elect one. */
        ELECTION_PENDING,
        /** The snapshot contains something that no nats-server can have. */
        INCONSISTENT_SNAPSHOT,
        /** All servers of a site are unreachable, which needs a failover. */
        SITE_UNREACHABLE,
        /** There is no such stream. */
        UNKNOWN_STREAM,
        /** The topology has no such server. */
        UNKNOWN_SERVER,
        /** The simulator found that the present state does not meet a precondition of the plan. */
        PRECONDITION_UNMET,
        /** The plan needs a host that could not be inspected. */
        HOST_UNREACHABLE,
        /** A host has a store of a server that the driver has not installed. */
        UNMANAGED_STORE,
        /** A running cluster cannot take the change of the topology. */
        UNSUPPORTED_CHANGE
    }
}
