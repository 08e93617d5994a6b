package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A remedy that {@code status} suggests. Programs act on the kind, command and servers; the text is for display.
 *
 * @param text when and why to take the step
 * @param command the command line to run; null for a manual step
 * @param servers the servers that need a stand-in, for {@link Kind#DECLARE_STAND_INS}; otherwise empty
 * @param remedy the remedy that the text ends with, so that no later step repeats it; null if there is none
 */
public record NextStep(
        @JsonProperty("kind") Kind kind,
        @JsonProperty("text") String text,
        @JsonProperty("command") @Nullable String command,
        @JsonProperty("servers") List<ServerName> servers,
        @JsonIgnore @Nullable Remedy remedy) {
    /** What the operator is asked to do. */
    public enum Kind {
        /** Create the plan that brings the cluster to its declared state. */
        @JsonProperty("plan")
        PLAN,
        /** Create a plan with {@code --away}, if the unreachable servers will return with their disks. */
        @JsonProperty("plan_away")
        PLAN_AWAY,
        /** Create a plan with {@code --lost}, if the unreachable servers are permanently lost. */
        @JsonProperty("plan_lost")
        PLAN_LOST,
        /** Add stand-ins to the topology; no plan can restore the quorum without them. */
        @JsonProperty("declare_stand_ins")
        DECLARE_STAND_INS,
        /** Run {@code status} again, after doing what the text says or after waiting. */
        @JsonProperty("check_again")
        CHECK_AGAIN,
        /** Run {@code verify}; there is nothing else to do. */
        @JsonProperty("verify")
        VERIFY,
        /** Follow the text; stretchc has no command for it. */
        @JsonProperty("manual")
        MANUAL
    }

    public NextStep {
        servers = List.copyOf(servers);
    }

    public static NextStep run(Kind kind, String text, String command) {
        return new NextStep(kind, text, command, List.of(), null);
    }

    public static NextStep manual(String text) {
        return new NextStep(Kind.MANUAL, text, null, List.of(), null);
    }
    /** Creates a manual step whose text ends with the rendered remedy. */
    public static NextStep manual(String text, Remedy remedy) {
        return new NextStep(Kind.MANUAL, text, null, List.of(), remedy);
    }

    public static NextStep declareStandIns(String text, List<ServerName> servers) {
        return new NextStep(Kind.DECLARE_STAND_INS, text, null, servers, null);
    }
}
