package io.stretchc.recovery.steps;

import java.util.regex.Pattern;

/**
 * The words of a plan that tell the operator how to reload a server, and the two variants of them that {@code apply}
 * shows.
 *
 * <p>A plan file stores manual instructions only as text, so the variants have to be cut out of that text. This class
 * is the only one that knows the wording. Saved plans contain it: when it changes, the former wording must still be
 * recognised.
 */
public final class ReloadInstructions {
    /**
     * The placeholder for the server id in the reload request. The id changes at every start, so no plan contains it.
     */
    static final String SERVER_ID = "SERVER_ID";

    /** The subject of the reload request, with the placeholder for the server id. */
    public static final String REQUEST_SUBJECT = "$SYS.REQ.SERVER." + SERVER_ID + ".RELOAD";

    private static final String ID_LOOKUP_INTRO = ", where " + SERVER_ID + " is on the first line of ";

    /** The part of {@link #byRequest} that says how to find the server id, in its present and its former wording. */
    private static final Pattern ID_LOOKUP =
            Pattern.compile(", where " + SERVER_ID + " (is on|stands in) the first line of `[^`]*`");

    /** All of {@link #byRequest}, and the words that join it to the instructions for deploying the file. */
    private static final Pattern RELOAD_REQUEST = Pattern.compile("[;,] then `nats request .*", Pattern.DOTALL);

    private ReloadInstructions() {}

    /**
     * Returns the instructions for a version that can be reloaded by a request. They must come last in the instructions
     * of a step, after {@code "; then "} or {@code ", then "}.
     *
     * @param requestCommand the {@code nats request} command for {@link #REQUEST_SUBJECT}
     * @param infoCommand the {@code nats server info} command that prints the server id
     */
    public static String byRequest(String requestCommand, String infoCommand) {
        return "`" + requestCommand + "`" + ID_LOOKUP_INTRO + "`" + infoCommand
                + "`. If it returns an error, restore the previous file";
    }

    /** Returns the instructions for a version that can only be reloaded by a signal. */
    public static String bySignal() {
        return "`nats-server --signal reload` on that host. If the log shows an error, restore the" + " previous file";
    }

    /** Returns the instructions of a step with the server id filled in, and without the part on how to find it. */
    public static String withServerId(String instructions, String serverId) {
        return ID_LOOKUP.matcher(instructions).replaceFirst("").replace(SERVER_ID, serverId);
    }

    /** Returns the instructions of a step without the reload request, for when {@code apply} sends it. */
    public static String withoutRequest(String instructions) {
        return RELOAD_REQUEST.matcher(instructions).replaceFirst("");
    }
}
