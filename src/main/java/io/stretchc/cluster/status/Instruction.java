package io.stretchc.cluster.status;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One thing that the operator is asked to do. The options and arguments of commands are quoted for a shell. */
public sealed interface Instruction {
    /**
     * Returns the text, or a command line that the operator can paste into a shell.
     *
     * @param clusterArguments the topology file and the connection options, quoted for a shell; empty to leave them out
     */
    String render(String clusterArguments);

    /**
     * A stretchc command for the cluster that the advice is about.
     *
     * @param options the words between the subcommand and the topology file
     * @param outputFile the value of {@code -o}; null for none
     */
    record Stretchc(
            String subcommand,
            List<String> options,
            @Nullable String outputFile) implements Instruction {
        public static final Stretchc VERIFY = new Stretchc("verify", List.of(), null);

        public Stretchc {
            options = List.copyOf(options);
        }

        public static Stretchc status(String... options) {
            return new Stretchc("status", List.of(options), null);
        }

        public static Stretchc plan(String... options) {
            return new Stretchc("plan", List.of(options), null);
        }

        public Stretchc withOutputFile(String file) {
            return new Stretchc(subcommand, options, file);
        }

        @Override
        public String render(String clusterArguments) {
            var words = new ArrayList<>(List.of("stretchc", subcommand));
            words.addAll(options);
            if (!clusterArguments.isEmpty()) {
                words.add(clusterArguments);
            }
            if (outputFile != null) {
                words.addAll(List.of("-o", outputFile));
            }
            return String.join(" ", words);
        }
    }

    /** A command of the nats CLI, which connects as the operator's current context says. */
    record Nats(String subcommand, List<String> arguments) implements Instruction {
        public Nats {
            arguments = List.copyOf(arguments);
        }

        public static Nats of(String subcommand, String... arguments) {
            return new Nats(subcommand, List.of(arguments));
        }

        @Override
        public String render(String clusterArguments) {
            return "nats " + subcommand + " " + String.join(" ", arguments);
        }
    }

    /** What the operator must do or decide without a command, or the words around a command. */
    record Manual(String text) implements Instruction {
        @Override
        public String render(String clusterArguments) {
            return text;
        }
    }
}
