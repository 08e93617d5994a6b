package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.CONFIGURES;
import static io.stretchc.recovery.steps.Trait.RETAGS;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Key;
import java.util.List;

/**
 * Gives a running server the configuration that the topology compiles to, with these tags, and makes the server use it.
 *
 * @param tags all tags that it has afterwards: those of the topology, and former ones that streams still need
 * @param restart whether it is restarted with its store; otherwise it reloads, which its release allows for all that changes
 */
@JsonTypeName("configure_server")
@Traits({RETAGS, CONFIGURES})
public record ConfigureServer(
        @JsonProperty("server") ServerName server,
        @JsonProperty("tags") @Key(mayBeEmpty = true) List<String> tags,
        @JsonProperty("restart") boolean restart)
        implements Action.OnServer {
    /** What stands for the id of a server's process in commands. */
    public static final String ID = "SERVER_ID";

    @Override
    public String title() {
        return "Give the server " + server + " its new configuration, by a " + (restart ? "restart" : "reload");
    }

    /** Puts the id of a process into what a person has to do. */
    public static String withId(String byHand, String id) {
        return byHand.replaceFirst(", where " + ID + " [^`]*`[^`]*`", "").replace(ID, id);
    }

    /** What a person has to do who leaves the request to reload to {@code apply}. */
    public static String withoutReload(String byHand) {
        return byHand.replaceFirst("[;,] then `nats request (?s:.*)", "");
    }

    @Override
    public String hint() {
        return restart
                ? ""
                : " If it was told to reload, it has refused the new configuration: its answer, or its log, says why.";
    }

    /** A server that has reloaded may have read another file than this one, so it is told to in any case. */
    @Override
    public boolean is(Trait trait) {
        return trait == Trait.RESTARTS
                ? restart
                : trait == Trait.CALLED_IN_ANY_CASE ? !restart : OnServer.super.is(trait);
    }
}
