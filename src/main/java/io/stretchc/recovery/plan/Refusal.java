package io.stretchc.recovery.plan;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A reason why there is no plan. Programs act on the reason and the servers; the texts are for display.
 *
 * @param problem the problem, with its names and numbers
 * @param remedy the remedy; empty if the description of the problem contains it
 * @param serversWithoutStandIn the lost servers for which the topology must declare stand-ins before there can be a
 *     plan; empty if the refusal is about something else
 */
public record Refusal(Reason reason, String problem, String remedy, List<ServerName> serversWithoutStandIn) {
    private static final Pattern COMMAND = Pattern.compile("`(stretchc (?:plan|status)(?: [^`]*)?)`");

    public Refusal(Reason reason, String problem, String remedy) {
        this(reason, problem, remedy, List.of());
    }

    /**
     * Creates a refusal from a template, which is filled in by {@link Messages#format}.
     *
     * @param text the problem, then an empty line, then the remedy
     */
    @FormatMethod
    public static Refusal of(Reason reason, @FormatString String text, @Nullable Object... values) {
        String[] parts = Messages.format(text, values).split("\n\n", 2);
        return new Refusal(reason, parts[0], parts.length == 1 ? "" : parts[1]);
    }

    public Refusal withServersWithoutStandIn(List<ServerName> servers) {
        return new Refusal(reason, problem, remedy, servers);
    }

    /**
     * Returns this refusal with complete commands in its remedy, which the operator can paste into a shell.
     *
     * @param arguments what every command for this cluster ends with: the topology file and the connection options
     */
    public Refusal withCommandArguments(String arguments) {
        String completed = COMMAND.matcher(remedy)
                .replaceAll(match -> Matcher.quoteReplacement("`" + appendOnce(match.group(1), " " + arguments) + "`"));
        return new Refusal(reason, problem, completed, serversWithoutStandIn);
    }

    private static String appendOnce(String command, String suffix) {
        return command.endsWith(suffix) ? command : command + suffix;
    }

    /** The kinds of reasons. */
    public enum Reason {
        /** The topology has no such site. */
        UNKNOWN_SITE,
        /** The snapshot is of another cluster, or of more than one. */
        OTHER_CLUSTER,
        /** More than one server claims to be the leader. */
        SPLIT_BRAIN,
        /** A server that was declared lost is running. */
        LOST_SERVER_RUNNING,
        /** An earlier failover, move or change must be finished first. */
        UNFINISHED,
        /** A server that must rejoin is not in the required state. */
        NOT_READY_TO_REJOIN,
        /**
         * It is unknown which servers are members, which process has a name, or when a server read its configuration.
         */
        MEMBERS_UNCLEAR,
        /** A running server is not declared in the topology. */
        UNDECLARED_SERVER,
        /** The versions are too old, or cannot be reached from those that run. */
        VERSIONS,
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
        /** The leader of a stream lacks messages that a follower has. */
        LEADER_BEHIND,
        /** There is no meta leader, and the scenario needs one. */
        NO_LEADER,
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
        /** A running cluster cannot take the change of the topology. */
        UNSUPPORTED_CHANGE
    }
}
