package io.stretchc.recovery.plan;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A reason why there is no plan. Programs act on the reason and the servers; the texts are for display.
 *
 * @param sentence the problem, with its names and numbers
 * @param wayOut the remedy; empty if the description of the problem contains it
 * @param serversWithoutStandIn the lost servers for which the topology must declare stand-ins before there can be a
 *     plan; empty if the refusal is about something else
 */
public record Refusal(Reason reason, String sentence, String wayOut, List<ServerName> serversWithoutStandIn) {
    private static final Pattern COMMAND = Pattern.compile("`(stretchc (?:plan|status)(?: [^`]*)?)`");

    public Refusal(Reason reason, String sentence, String wayOut) {
        this(reason, sentence, wayOut, List.of());
    }

    /**
     * Creates a refusal from a template, which is filled in by {@link Messages#text}.
     *
     * @param text the problem, then an empty line, then the remedy
     */
    @FormatMethod
    public static Refusal of(Reason reason, @FormatString String text, @Nullable Object... values) {
        String[] parts = Messages.text(text, values).split("\n\n", 2);
        return new Refusal(reason, parts[0], parts.length == 1 ? "" : parts[1]);
    }

    public Refusal withServersWithoutStandIn(List<ServerName> servers) {
        return new Refusal(reason, sentence, wayOut, servers);
    }

    /**
     * Returns this refusal with complete commands in its remedy, which the operator can paste into a shell.
     *
     * @param arguments what every command for this cluster ends with: the topology file and the connection options
     */
    public Refusal typed(String arguments) {
        String completed = COMMAND.matcher(wayOut)
                .replaceAll(match -> Matcher.quoteReplacement("`" + appendOnce(match.group(1), " " + arguments) + "`"));
        return new Refusal(reason, sentence, completed, serversWithoutStandIn);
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
        SPLIT,
        /** A server of a site that was called lost answers. */
        LOST_ANSWERS,
        /** The site was not given up yet, or the plan that gives it up was not finished. */
        UNFINISHED,
        /** A server of the site that is to come back does not answer as it should. */
        NOT_BACK,
        /** It is unknown which servers are members, which process has a name, or when a server read its configuration. */
        MEMBERS_UNCLEAR,
        /** A server answers that the topology does not declare. */
        STRANGER,
        /** The versions are too old, or cannot be reached from those that run. */
        VERSIONS,
        /** The servers run versions that need different procedures. */
        MIXED_VERSIONS,
        /** The technique does not work on this version, or not for this scenario. */
        TECHNIQUE,
        /** Arbiters, stand-ins or replacements are missing in the topology. */
        RESERVES_MISSING,
        /** A member switched its JetStream off, and has its data. */
        SWITCHED_OFF,
        /** Servers have streams that their release does not serve. */
        NOT_SERVED,
        /** Survivors are missing. */
        SURVIVORS_MISSING,
        /** A stream without a majority has no other place. */
        NOWHERE_TO_GO,
        /** The servers that a stream is to move to have no room for what it reserves. */
        NO_ROOM,
        /** The leader of a stream lacks messages that another copy has. */
        LEADER_BEHIND,
        /** There is no meta leader, and the scenario needs one. */
        NO_LEADER,
        /** The snapshot contains something that no nats-server can have. */
        NOT_BELIEVABLE,
        /** All servers of a site are silent, which needs another plan. */
        WHOLE_SITE,
        /** There is no such stream. */
        UNKNOWN_STREAM,
        /** The topology has no such server. */
        UNKNOWN_SERVER,
        /** In the simulator, the plan does not reach its end from the present state. */
        UNPROVED,
        /** A running cluster cannot take the change of the topology. */
        CHANGE
    }
}
