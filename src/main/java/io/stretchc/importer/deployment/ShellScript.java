package io.stretchc.importer.deployment;

import io.stretchc.compiler.conf.ConfException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Follows the assignments in a script that starts a server, and collects its other commands. */
final class ShellScript {
    private static final Predicate<String> IS_ASSIGNMENT =
            Pattern.compile("(?s)[A-Za-z_]\\w*=.*").asMatchPredicate();
    private static final Predicate<String> IS_NAME =
            Pattern.compile("[A-Za-z_]\\w*").asMatchPredicate();

    private final ServerEnvironment environment;
    private final Predicate<List<String>> startsServer;
    private final Map<String, String> assigned = new HashMap<>();
    private final List<List<String>> commands = new ArrayList<>();
    private boolean hasStartedServer;

    /**
     * Creates a reader for one script.
     *
     * @param environment receives the variables that the script passes to the server
     */
    ShellScript(ServerEnvironment environment, Predicate<List<String>> startsServer) {
        this.environment = environment;
        this.startsServer = startsServer;
    }

    /** Returns the commands with their variables expanded, without the assignments that were followed. */
    List<List<String>> read(String script, ReadContext context, String file) throws ConfException {
        CommandSplitter.splitScript(script, new Interpolation(context, file, this::variable), this::follow);
        return commands;
    }

    private @Nullable String variable(String name) {
        return assigned.containsKey(name) ? assigned.get(name) : environment.get(name);
    }

    private void follow(List<String> words) {
        List<String> assignments = words.stream().takeWhile(IS_ASSIGNMENT).toList();
        List<String> command = words.subList(assignments.size(), words.size());
        if (command.isEmpty()) {
            EnvFile.readAssignments(assignments).forEach(this::assign);
        } else if (!hasStartedServer && isExport(command)) {
            export(command.subList(1, command.size()));
        } else {
            if (startsServer.test(command)) {
                export(assignments);
                hasStartedServer = true;
            }
            commands.add(command);
        }
    }

    private static boolean isExport(List<String> command) {
        return command.get(0).equals("export") && command.stream().allMatch(IS_NAME.or(IS_ASSIGNMENT));
    }

    /** A variable that came from the environment stays exported. */
    private void assign(String name, String value) {
        assigned.put(name, value);
        if (environment.get(name) != null && !hasStartedServer) {
            environment.set(name, value);
        }
    }

    private void export(List<String> namesAndAssignments) {
        assigned.putAll(EnvFile.readAssignments(namesAndAssignments));
        for (String word : namesAndAssignments) {
            String name = word.split("=", 2)[0];
            String value = variable(name);
            if (value != null) {
                environment.set(name, value);
            }
        }
    }
}
