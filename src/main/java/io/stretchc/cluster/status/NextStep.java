package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A remedy that {@code status} suggests. Programs act on the kind, command and servers; the text is for display.
 *
 * @param text when and why to take the step
 * @param command the command line to run; null for a manual step
 * @param servers the servers that need a stand-in, for {@link Kind#DECLARE_STAND_INS}; otherwise empty
 * @param advice the parts of the text if it ends with a remedy; otherwise null
 * @param choice the parts of the text if this step is one of several alternatives; otherwise null
 */
public record NextStep(
        @JsonProperty("kind") Kind kind,
        @JsonProperty("text") String text,
        @JsonProperty("command") @Nullable String command,
        @JsonProperty("servers") List<ServerName> servers,
        @JsonIgnore @Nullable Advice advice,
        @JsonIgnore @Nullable Choice choice) {
    /**
     * One answer to a question that only the operator can decide.
     *
     * @param question what to find out; the same in all alternatives
     * @param label the answer, in a few words
     * @param instruction what to do in that case
     */
    public record Choice(String question, String label, String instruction) {}
    /**
     * A remedy and what leads up to it. Its commands can be rendered again for other arguments.
     *
     * @param cause the sentences before the remedy; may be empty
     */
    public record Advice(String cause, Remedy remedy) {
        public String render(Function<Instruction, String> renderer) {
            return (cause + " " + remedy.instructions().stream().map(renderer).collect(Collectors.joining())).strip();
        }
    }

    /** What the operator is asked to do. */
    public enum Kind {
        /** Create the plan that brings the cluster to its declared state. */
        @JsonProperty("plan")
        PLAN,
        /** Create a plan with {@code --unavailable}, if the unreachable servers will return with their disks. */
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

    /**
     * Creates a step that stretchc can take.
     *
     * @param clusterArguments the topology file and the connection options, quoted for a shell
     */
    public static NextStep run(Kind kind, String text, Instruction.Stretchc command, String clusterArguments) {
        return new NextStep(kind, text, command.render(clusterArguments), List.of(), null, null);
    }

    /** Creates a step for the nats CLI. Each command runs only if the one before it has succeeded. */
    public static NextStep runNats(String text, Instruction.Nats... commands) {
        String commandLine =
                Stream.of(commands).map(command -> command.render("")).collect(Collectors.joining(" && "));
        return new NextStep(Kind.MANUAL, text, commandLine, List.of(), null, null);
    }

    public static NextStep manual(String text) {
        return new NextStep(Kind.MANUAL, text, null, List.of(), null, null);
    }
    /**
     * Creates a manual step that ends with a remedy.
     *
     * @param clusterArguments the topology file and the connection options, quoted for a shell
     */
    public static NextStep manual(Advice advice, String clusterArguments) {
        return new NextStep(
                Kind.MANUAL, advice.render(part -> part.render(clusterArguments)), null, List.of(), advice, null);
    }

    public static NextStep declareStandIns(String text, List<ServerName> servers) {
        return new NextStep(Kind.DECLARE_STAND_INS, text, null, servers, null, null);
    }

    /** Returns this step as what to do for one answer to a question. */
    public NextStep asChoice(String question, String label) {
        String answer = question + " " + label + ":";
        Advice fullAdvice =
                advice == null ? null : new Advice((answer + " " + advice.cause()).strip(), advice.remedy());
        return new NextStep(kind, answer + " " + text, command, servers, fullAdvice, new Choice(question, label, text));
    }

    public boolean suggests(Remedy remedy) {
        return advice != null && advice.remedy().equals(remedy);
    }
}
